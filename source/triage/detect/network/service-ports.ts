import {coversPort, isolates} from '../../../graph/network-policies.ts';
import {selects} from '../../../graph/graph.ts';
import {
	findContainerPort,
	listContainerPorts,
	getProtocol,
	getTargetPort,
	isNumeric,
	isHeadless,
} from '../../../graph/ports.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import type {ApiObject} from '../../../shared/json.ts';
import type {Cause} from '../../causes/types.ts';
import {getAnnotations, getContainers, getPodTemplate, listAt, textAt} from '../../../kubernetes/fields.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {findStored, listLive, listReleaseResources} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {
	buildChartFix,
	buildPatchFix,
	createCause,
	formatNames,
	formatResource,
	observe,
	suspect,
} from '../../causes/cause.ts';
import type {Service} from './service.ts';

/** A container can listen on a port that it does not declare, so any mention of the number clears it. */
function isPortMentioned(facts: Facts, pod: ApiObject, port: string): boolean {
	const settings = getContainers(pod).map(({args, command, env, readinessProbe, livenessProbe, startupProbe}) => [
		args,
		command,
		env,
		readinessProbe,
		livenessProbe,
		startupProbe,
	]);
	const files = listReleaseResources(facts, 'ConfigMap').map(({live}) => live['data']);
	return new RegExp(String.raw`(?<![\d.])${port}(?!\d)`, 'u').test(JSON.stringify([settings, files]));
}

function isProbed(pod: ApiObject, port: ApiObject): boolean {
	const declared = findContainerPort(pod, port);
	return getContainers(pod)
		.flatMap(({readinessProbe, livenessProbe}) => [readinessProbe, livenessProbe])
		.flatMap(probe => ['httpGet', 'tcpSocket', 'grpc'].flatMap(type => textAt(probe, `${type}.port`) ?? []))
		.some(probed => [textAt(declared, 'name'), textAt(declared, 'containerPort')].includes(probed));
}

/** A scraper or mesh refers to its port in an annotation. A different name counts unless the port is evidently served. */
function hasOtherPurpose(pod: ApiObject, declared: ApiObject, port: ApiObject): boolean {
	const number = textAt(declared, 'containerPort');
	const names = [declared, port].flatMap(item => textAt(item, 'name') ?? []);
	return (
		number !== textAt(port, 'port') &&
		!isProbed(pod, {port: number}) &&
		(new Set(names).size === 2 || Object.values(getAnnotations(pod)).includes(number ?? ''))
	);
}

export function detectWrongTargetPort(facts: Facts, service: Service): Cause | null {
	const {pods, workloads, live, desired, routes} = service;
	const ports = listAt(live, 'spec.ports');
	const declared = pods.flatMap(pod => listContainerPorts(pod));
	const edges = getLiveGraph(facts).edgesFrom(live, 'target-port');
	// A container may serve a protocol that it does not declare, but a probe shows that it serves TCP.
	const isWrongProtocol = (port: ApiObject): boolean =>
		edges.some(({source, problem}) => source === port && problem === 'protocol') &&
		getProtocol(port) !== 'TCP' &&
		isProbed(pods[0]!, {...port, protocol: 'TCP'}) &&
		!ports.some(other => other !== port && getTargetPort(other) === getTargetPort(port));
	const broken = edges
		.filter(({state}) => state === 'broken')
		.map(({source}) => source)
		.filter(
			port =>
				!isNumeric(getTargetPort(port)) ||
				isWrongProtocol(port) ||
				!isPortMentioned(facts, pods[0]!, getTargetPort(port)),
		);
	const earlierPods = [...pods, ...workloads.map(workload => getPodTemplate(findStored(facts, workload)))];
	const workedBefore = (port: ApiObject): boolean =>
		[desired, findStored(facts, service)]
			.flatMap(version => listAt(version, 'spec.ports'))
			.some(
				old =>
					old['name'] === port['name'] && earlierPods.some(pod => findContainerPort(pod, old) !== undefined),
			);
	const isRouted = (port: ApiObject): boolean =>
		routes.some(({to}) => [textAt(port, 'name'), textAt(port, 'port')].includes(to.port ?? ''));
	// Charts often list ports of optional features. A declared port that no Service uses suggests a real mismatch.
	const usedPorts = listReleaseResources(facts, 'Service')
		.filter(other => !isHeadless(other.live) && selects(other.live, pods[0]!))
		.flatMap(other => listAt(other.live, 'spec.ports'));
	const listUnused = (port: ApiObject): readonly ApiObject[] =>
		listContainerPorts(pods[0]!).filter(
			candidate =>
				!usedPorts.some(used => findContainerPort(pods[0]!, used) === candidate) &&
				!hasOtherPurpose(pods[0]!, candidate, port),
		);
	const port = broken.find(
		item =>
			workedBefore(item) ||
			isWrongProtocol(item) ||
			((isRouted(item) || broken.length === ports.length) &&
				(listUnused(item).length > 0 || !isNumeric(getTargetPort(item)))),
	);
	if (port === undefined) {
		return null;
	}

	const target = getTargetPort(port);
	const isProtocol = edges.some(({source, problem}) => source === port && problem === 'protocol');
	const isProven = !isNumeric(target) || isProtocol || workedBefore(port);
	const unused = listUnused(port);
	const replacement = unused.length === 1 && getProtocol(unused[0]!) === getProtocol(port) ? unused[0] : undefined;
	const stored = listAt(desired, 'spec.ports').find(
		other => other['port'] === port['port'] && findContainerPort(pods[0]!, other) !== undefined,
	);
	const corrected = textAt(stored, 'targetPort') ?? textAt(replacement, 'containerPort');
	const value = corrected !== null && isNumeric(corrected) ? Number(corrected) : corrected;
	return createCause({
		code: 'service-target-port',
		rule: 'traffic-blocked',
		resource: service,
		confidence: isNumeric(target) ? 'likely' : 'certain',
		summary: `${formatResource(service)} sends port ${textAt(port, 'port')} to targetPort ${target}, which its pods do not declare${isProtocol ? ` for protocol ${getProtocol(port)}` : ''}`,
		impact: {
			level: isProven && (broken.length === ports.length || isRouted(port)) ? 'outage' : 'degraded',
			summary: isNumeric(target)
				? 'Connections are refused unless the application listens on that port anyway.'
				: 'The port has no endpoints, so connections to it fail.',
		},
		evidence: [
			observe(
				workloads[0] ?? service,
				'container ports: ' +
					formatNames(
						declared.map(
							item =>
								`${textAt(item, 'containerPort')}/${getProtocol(item)} (${textAt(item, 'name') ?? 'unnamed'})`,
						),
					),
			),
		],
		suspects: [suspect(service, /^spec\.ports/u), ...workloads.map(workload => suspect(workload, /\.ports\b/u))],
		fixes: [
			isWrongProtocol(port) &&
				buildPatchFix(facts, 'Set the protocol to TCP', service, [
					['spec', 'ports', ports.indexOf(port), 'protocol'],
					'TCP',
				]),
			corrected !== null &&
				!isProtocol &&
				buildPatchFix(facts, `Set targetPort to ${corrected}`, service, [
					['spec', 'ports', ports.indexOf(port), 'targetPort'],
					value,
				]),
			offerValueEdit(facts, service.name, {key: /targetPort$/iu, from: target, to: value}) ??
				buildChartFix(`Make the targetPort of ${formatResource(service)} match a container port`),
		],
	});
}

/** Clients are unknown, so this reports only a Service that no source at all may reach. */
export function detectNetworkPolicyBlock(facts: Facts, service: Service): Cause | null {
	const ports = listAt(service.live, 'spec.ports');
	const isBlocked = (servicePorts: readonly ApiObject[]): boolean =>
		service.pods.every(pod => {
			const policies = (listLive(facts, 'NetworkPolicy', service.namespace) ?? []).filter(policy =>
				isolates(policy, pod, 'Ingress'),
			);
			return (
				policies.length > 0 &&
				!policies
					.flatMap(policy => listAt(policy, 'spec.ingress'))
					.some(rule => servicePorts.some(port => coversPort(rule, pod, port)))
			);
		});
	const own = listReleaseResources(facts, 'NetworkPolicy').filter(
		({live, namespace}) => namespace === service.namespace && isolates(live, service.pods[0]!, 'Ingress'),
	);
	if (own.length === 0 || !isBlocked(ports)) {
		return null;
	}

	// A policy may close a secondary port on purpose, such as one for metrics, while another Service serves the pods.
	const graph = getLiveGraph(facts);
	const isSecondary =
		graph.edgesTo(service, 'backend', 'address').length === 0 &&
		graph
			.edgesTo(getLiveObjectName(service.pods[0]), 'selector')
			.some(({from}) => !isHeadless(from) && !isBlocked(listAt(from, 'spec.ports')));
	if (isSecondary) {
		return null;
	}

	const targets = formatNames(ports.map(port => getTargetPort(port)));
	return createCause({
		code: 'network-policy-blocks-service',
		rule: 'traffic-blocked',
		resource: own[0]!,
		confidence: 'likely',
		summary: `${formatResource(own[0]!)} blocks all traffic to ${formatResource(service)}`,
		impact: {
			level: 'degraded',
			summary:
				'Connections time out if the network plugin enforces NetworkPolicies and has no policy of its own that allows them.',
		},
		evidence: [observe(service, `no NetworkPolicy in the namespace allows ingress to pod port ${targets}`)],
		suspects: [
			...own.map(policy => suspect(policy, /^spec/u)),
			suspect(service, /^spec\.ports/u),
			...service.workloads.map(workload => suspect(workload, /\.ports\b/u)),
		],
		fixes: [
			buildChartFix(
				`Allow port ${targets} in ${formatResource(own[0]!)}`,
				'A NetworkPolicy matches the port of the pod, not that of the Service.',
			),
		],
	});
}
