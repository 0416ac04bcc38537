import {isBuiltInGroup} from '../../health/owned-pods.ts';
import {getStringList} from '../../kubernetes/object-fields.ts';
import {getApiGroup} from '../../kubernetes/resource-name.ts';
import {labelSelectorMatches} from '../../kubernetes/selectors.ts';
import type {ApiObject} from '../../shared/json.ts';
import type {Cause, Detector} from '../causes/types.ts';
import {getWorkloads, isSameResource} from '../causes/workloads.ts';
import {buildKubectlCommand} from '../options.ts';
import {
	getContainers,
	getLabels,
	getPodTemplate,
	hasLoadBalancerAddress,
	isPodActive,
	isPodReady,
	isTerminating,
	listAt,
	mapAt,
	objectAt,
	textAt,
} from '../resources/fields.ts';
import {
	findStored,
	getPreviousRevision,
	isPastGracePeriod,
	listLive,
	listManifestResources,
	listReleaseResources,
	listStored,
	listWarnings,
	type ReleaseResource,
} from '../resources/lookup.ts';
import {getReferencedPort, listReferences, type Reference} from '../resources/references.ts';
import type {Facts, Workload} from '../types.ts';
import {
	buildChartFix,
	buildDescribeCommand,
	buildInspection,
	buildPatchFix,
	createCause,
	formatLabels,
	formatNames,
	formatResource,
	observe,
	quoteEvent,
	suspect,
} from './cause.ts';

/** `pods` and `workloads` are those that the Service selects, and `routes` are the references to it. */
type Service = ReleaseResource & {
	readonly pods: readonly ApiObject[];
	readonly workloads: readonly Workload[];
	readonly routes: readonly Reference[];
};

function selects(service: ApiObject | null, pod: ApiObject): boolean {
	const selector = Object.entries(mapAt(service, 'spec.selector'));
	const labels = getLabels(pod);
	return selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
}

const isHeadless = ({live}: ReleaseResource): boolean => textAt(live, 'spec.clusterIP') === 'None';
const getTargetPort = (port: ApiObject): string => textAt(port, 'targetPort') ?? textAt(port, 'port') ?? '';
const getProtocol = (port: ApiObject): string => textAt(port, 'protocol') ?? 'TCP';
const isNumeric = (port: string): boolean => /^\d+$/v.test(port);
const listContainerPorts = (pod: ApiObject): readonly ApiObject[] =>
	getContainers(pod).flatMap(container => listAt(container, 'ports'));

const findContainerPort = (pod: ApiObject, port: ApiObject): ApiObject | undefined =>
	listContainerPorts(pod).find(
		declared =>
			getProtocol(declared) === getProtocol(port) &&
			[textAt(declared, 'name'), textAt(declared, 'containerPort')].includes(getTargetPort(port)),
	);

const exposesAnyPort = (pod: ApiObject, {live}: ReleaseResource): boolean =>
	listAt(live, 'spec.ports').some(port => findContainerPort(pod, port) !== undefined);

const listServingWorkloads = (facts: Facts, {namespace}: ReleaseResource): readonly Workload[] =>
	getWorkloads(facts).filter(
		workload => workload.namespace === namespace && !workload.isHook && !workload.kind.endsWith('Job'),
	);

/** Labels that an application or controller sets at run time, for example on the elected leader. */
const runtimeLabelPattern = /role|leader|master|primary|active|standby|pod-name|pod-index|template-hash/iv;

/** Operators use their own prefix, as in `longhorn.io/admission-webhook`. Charts set the standard ones. */
const isOperatorLabel = (key: string): boolean =>
	key.includes('/') && !/^(?:app\.kubernetes\.io|helm\.sh)\//v.test(key);

/** Whether the workload matches the selector, apart from labels that its pods probably get at run time. */
function awaitsRuntimeLabels(facts: Facts, service: Service, workload: Workload): boolean {
	const template = getPodTemplate(workload.live);
	const labels = getLabels(template);
	const chartLabels = {...getLabels(getPodTemplate(findStored(facts, workload))), ...labels};
	const selector = Object.entries(mapAt(service.live, 'spec.selector'));
	const unmatched = selector.filter(([key, value]) => labels[key] !== value);
	const isRelated =
		unmatched.length < selector.length ||
		exposesAnyPort(template, service) ||
		selects(findStored(facts, service), template);
	return (
		isRelated &&
		unmatched.every(
			([key]) =>
				!Object.hasOwn(chartLabels, key) &&
				(runtimeLabelPattern.test(key) ||
					isOperatorLabel(key) ||
					workload.pods?.some(pod => Object.hasOwn(getLabels(pod), key))),
		)
	);
}

/**
 * Finds the workloads that a Service without pods was probably meant for: those that no other Service exposes. They
 * must be ready, because some applications label their own pods after starting.
 */
function findUnexposedWorkloads(facts: Facts, service: Service): readonly Workload[] {
	const others = listReleaseResources(facts, 'Service').filter(other => !isHeadless(other));
	const unexposed = listServingWorkloads(facts, service).filter(
		({live, pods}) =>
			pods?.some(pod => isPodReady(pod)) &&
			!others.some(
				other =>
					selects(other.live, getPodTemplate(live)) &&
					listAt(other.live, 'spec.ports').some(port =>
						listAt(service.live, 'spec.ports').some(own => getTargetPort(own) === getTargetPort(port)),
					),
			),
	);
	const matching = unexposed.filter(
		({live, name}) => name === service.name || exposesAnyPort(getPodTemplate(live), service),
	);
	// An operator may create the pods later.
	const hasCustomResources = listManifestResources(facts).some(
		({apiVersion}) => !isBuiltInGroup(getApiGroup(apiVersion)),
	);
	return matching.length > 0 || hasCustomResources || others.length > 1 ? matching : unexposed;
}

/** Prefers the stored selector if it matches the pods. */
const suggestSelector = ({desired}: Service, {pods, live}: Workload): ApiObject =>
	pods?.some(pod => selects(desired, pod))
		? mapAt(desired, 'spec.selector')
		: mapAt(live, 'spec.selector.matchLabels');

function detectEmptySelector(facts: Facts, service: Service): Cause | null {
	const {live, desired, namespace, routes} = service;
	const selector = mapAt(live, 'spec.selector');
	const isAwaitingPods = listManifestResources(facts).some(
		resource =>
			resource.namespace === namespace &&
			selects(live, getPodTemplate((resource.live ?? resource.document?.value ?? null) as ApiObject | null)),
	);
	if (isAwaitingPods) {
		return null;
	}

	const workloads = listServingWorkloads(facts, service);
	const previous = findStored(facts, service);
	const formerTargets = workloads.filter(
		workload =>
			selects(previous, getPodTemplate(findStored(facts, workload))) ||
			workload.pods?.some(pod => selects(desired, pod) || selects(previous, pod)),
	);
	const removed = listStored(facts, getPreviousRevision(facts.history)).filter(
		stored => stored.namespace === namespace && selects(live, getPodTemplate(stored.document.value as ApiObject)),
	);
	const isEdited = workloads.some(({pods}) => pods?.some(pod => selects(desired, pod)));
	const elected = isEdited ? [] : workloads.filter(workload => awaitsRuntimeLabels(facts, service, workload));
	// Pods are usually labeled once they have started, so their own failure is the cause.
	if (elected.some(({health}) => health.status !== 'ready')) {
		return null;
	}

	const isRegression = formerTargets.length > 0;
	const candidates = isRegression ? formerTargets : elected.length > 0 ? [] : findUnexposedWorkloads(facts, service);
	const isRouted = routes.length > 0 && isPastGracePeriod(facts, live);
	const isOutage = candidates.length > 0 || isRouted;
	if (
		!isOutage &&
		removed.length === 0 &&
		(elected.length > 0 || isHeadless(service) || !isPastGracePeriod(facts, live))
	) {
		return null;
	}

	// Selecting every pod would send a leader's traffic to its replicas.
	const target = candidates.length === 1 && elected.length === 0 ? candidates[0] : undefined;
	const corrected = target === undefined ? {} : suggestSelector(service, target);
	const describeMismatch = (workload: Workload): string => {
		const labels = getLabels(getPodTemplate(workload.live));
		return formatNames(
			Object.keys(selector)
				.filter(key => labels[key] !== selector[key])
				.map(key => (Object.hasOwn(labels, key) ? `${key}=${labels[key]}` : `no ${key} label`)),
		);
	};

	return createCause({
		code: 'service-selects-no-pods',
		rule: 'traffic-blocked',
		resource: service,
		confidence: elected.length > 0 || (workloads.length === 0 && removed.length === 0) ? 'likely' : 'certain',
		summary: `${formatResource(service)} has no endpoints: its selector matches no pods`,
		impact: isOutage
			? {level: 'outage', summary: 'Every request to the Service fails.'}
			: {
					level: removed.length > 0 ? 'risk' : 'info',
					summary: 'Requests to it fail, which is harmless if it belongs to a disabled component.',
				},
		evidence: [
			observe(service, `selects ${formatLabels(selector)}`),
			...[...new Set([...candidates, ...elected])]
				.slice(0, 3)
				.map(workload => observe(workload, `pods have ${describeMismatch(workload)}`)),
		],
		suspects: [
			suspect(service, /^spec\.selector/v),
			...[...candidates, ...removed].map(workload => suspect(workload, /^spec\.template\.metadata\.labels/v)),
		],
		fixes: [
			...(target === undefined || Object.keys(corrected).length === 0
				? []
				: [
						buildPatchFix(facts, `Select the pods of ${formatResource(target)}`, service, [
							['spec', 'selector'],
							corrected,
						]),
					]),
			...(elected.length === 0
				? []
				: [
						buildInspection(
							'Check the operator or leader election that labels the pods',
							buildKubectlCommand(facts, ['get', 'pods', '--show-labels'], namespace),
							'The selector uses a label that is not in the pod template and may be set at run time.',
						),
					]),
			buildChartFix(`Make the selector of ${formatResource(service)} match the pod labels`),
		],
	});
}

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
	return new RegExp(String.raw`(?<![\d.])${port}(?!\d)`, 'v').test(JSON.stringify([settings, files]));
}

function detectWrongTargetPort(facts: Facts, service: Service): Cause | null {
	const {pods, workloads, live, desired, routes} = service;
	const ports = listAt(live, 'spec.ports');
	const declared = pods.flatMap(pod => listContainerPorts(pod));
	const templates = workloads.map(workload => getPodTemplate(workload.live));
	const broken = ports.filter(
		port =>
			[...pods, ...templates].every(pod => findContainerPort(pod, port) === undefined) &&
			(!isNumeric(getTargetPort(port)) ||
				(declared.length > 0 && !isPortMentioned(facts, pods[0]!, getTargetPort(port)))),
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
		routes.some(route => [textAt(port, 'name'), textAt(port, 'port')].includes(getReferencedPort(route) ?? '443'));
	// Charts often list ports of optional features. A declared port that no Service uses suggests a real mismatch.
	const usedPorts = listReleaseResources(facts, 'Service')
		.filter(other => !isHeadless(other) && selects(other.live, pods[0]!))
		.flatMap(other => listAt(other.live, 'spec.ports'));
	const unused = listContainerPorts(pods[0]!).filter(
		candidate =>
			!usedPorts.some(port => findContainerPort(pods[0]!, port) === candidate) &&
			!/metric|health|probe|prom|admin/v.test(textAt(candidate, 'name') ?? ''),
	);
	const port = broken.find(
		item =>
			workedBefore(item) ||
			((isRouted(item) || broken.length === ports.length) &&
				(unused.length > 0 || !isNumeric(getTargetPort(item)))),
	);
	if (port === undefined) {
		return null;
	}

	const target = getTargetPort(port);
	const isProven = !isNumeric(target) || workedBefore(port);
	const replacement = unused.length === 1 && getProtocol(unused[0]!) === getProtocol(port) ? unused[0] : undefined;
	const stored = listAt(desired, 'spec.ports').find(
		other => other['port'] === port['port'] && findContainerPort(pods[0]!, other) !== undefined,
	);
	const corrected = textAt(stored, 'targetPort') ?? textAt(replacement, 'containerPort');
	return createCause({
		code: 'service-target-port',
		rule: 'traffic-blocked',
		resource: service,
		confidence: isNumeric(target) ? 'likely' : 'certain',
		summary: `${formatResource(service)} sends port ${textAt(port, 'port')} to targetPort ${target}, which its pods do not declare`,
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
		suspects: [suspect(service, /^spec\.ports/v), ...workloads.map(workload => suspect(workload, /\.ports\b/v))],
		fixes: [
			...(corrected === null
				? []
				: [
						buildPatchFix(facts, `Set targetPort to ${corrected}`, service, [
							['spec', 'ports', ports.indexOf(port), 'targetPort'],
							isNumeric(corrected) ? Number(corrected) : corrected,
						]),
					]),
			buildChartFix(`Make the targetPort of ${formatResource(service)} match a container port`),
		],
	});
}

/** Pods that lack a named target port get no traffic, but a numeric one is sent to every selected pod. */
function detectOverbroadSelector(service: Service): Cause | null {
	const {workloads, live} = service;
	const port = listAt(live, 'spec.ports').find(
		item => isNumeric(getTargetPort(item)) && service.pods.some(pod => findContainerPort(pod, item)),
	);
	const unrelated = workloads.filter(
		({pods}) => pods?.some(pod => isPodReady(pod)) && !pods.some(pod => exposesAnyPort(pod, service)),
	);
	if (port === undefined || unrelated.length === 0) {
		return null;
	}

	return createCause({
		code: 'service-selects-other-pods',
		rule: 'traffic-blocked',
		resource: service,
		confidence: 'likely',
		summary:
			`${formatResource(service)} also selects pods of ` +
			`${formatNames(unrelated.map(workload => formatResource(workload)))}, which do not declare port ` +
			getTargetPort(port),
		impact: {level: 'degraded', summary: 'The share of requests that reaches those pods fails.'},
		evidence: [observe(service, `selects ${formatLabels(mapAt(live, 'spec.selector'))}`)],
		suspects: [
			suspect(service, /^spec\.selector/v),
			...unrelated.map(workload => suspect(workload, /^spec\.template\.metadata\.labels/v)),
		],
		fixes: [buildChartFix(`Add a component label to the selector of ${formatResource(service)} and to its pods`)],
	});
}

function allowsPort(policy: ApiObject, pod: ApiObject, port: ApiObject): boolean {
	const declared = findContainerPort(pod, port);
	const number = Number(declared?.['containerPort'] ?? getTargetPort(port));
	const matches = (allowed: ApiObject): boolean => {
		const first = textAt(allowed, 'port');
		return (
			getProtocol(allowed) === getProtocol(port) &&
			(first === null ||
				first === declared?.['name'] ||
				(Number(first) <= number && number <= Number(allowed['endPort'] ?? first)))
		);
	};

	return listAt(policy, 'spec.ingress').some(
		rule => listAt(rule, 'ports').length === 0 || listAt(rule, 'ports').some(item => matches(item)),
	);
}

/** Clients are unknown, so this reports only a Service that no source at all may reach. */
function detectNetworkPolicyBlock(facts: Facts, service: Service): Cause | null {
	const ports = listAt(service.live, 'spec.ports');
	const isolates = (policy: ApiObject, pod: ApiObject): boolean =>
		getStringList(objectAt(policy, 'spec'), 'policyTypes').includes('Ingress') &&
		textAt(pod, 'spec.hostNetwork') !== 'true' &&
		labelSelectorMatches(objectAt(policy, 'spec.podSelector'), getLabels(pod));
	const isBlocked = service.pods.every(pod => {
		const policies = (listLive(facts, 'NetworkPolicy', service.namespace) ?? []).filter(policy =>
			isolates(policy, pod),
		);
		return policies.length > 0 && !policies.some(policy => ports.some(port => allowsPort(policy, pod, port)));
	});
	const own = listReleaseResources(facts, 'NetworkPolicy').filter(
		({live, namespace}) => namespace === service.namespace && isolates(live, service.pods[0]!),
	);
	if (!isBlocked || own.length === 0 || service.name.includes('metrics')) {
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
			...own.map(policy => suspect(policy, /^spec/v)),
			suspect(service, /^spec\.ports/v),
			...service.workloads.map(workload => suspect(workload, /\.ports\b/v)),
		],
		fixes: [
			buildChartFix(
				`Allow port ${targets} in ${formatResource(own[0]!)}`,
				'A NetworkPolicy matches the port of the pod, not that of the Service.',
			),
		],
	});
}

export const detectBrokenServices: Detector = facts => {
	const references = listReleaseResources(facts).flatMap(resource => listReferences(resource));
	return listReleaseResources(facts, 'Service').flatMap(resource => {
		const {live, namespace} = resource;
		const pods = listLive(facts, 'Pod', namespace)?.filter(pod => selects(live, pod) && isPodActive(pod));
		if (
			pods === undefined ||
			Object.keys(mapAt(live, 'spec.selector')).length === 0 ||
			textAt(live, 'spec.type') === 'ExternalName'
		) {
			return [];
		}

		const service = {
			...resource,
			pods,
			workloads: listServingWorkloads(facts, resource).filter(workload =>
				workload.pods?.some(pod => selects(live, pod)),
			),
			routes: references.filter(reference => isSameResource(reference, resource)),
		};
		if (pods.length === 0) {
			return detectEmptySelector(facts, service) ?? [];
		}

		// Clients of a headless Service connect to pods directly, so its ports are often placeholders.
		return isHeadless(service)
			? []
			: (detectWrongTargetPort(facts, service) ??
					detectOverbroadSelector(service) ??
					detectNetworkPolicyBlock(facts, service) ??
					[]);
	});
};

export const detectPendingLoadBalancers: Detector = facts =>
	listReleaseResources(facts, 'Service').flatMap(service => {
		const {live, health} = service;
		if (
			textAt(live, 'spec.type') !== 'LoadBalancer' ||
			hasLoadBalancerAddress(live) ||
			health?.status !== 'progressing' ||
			isTerminating(live)
		) {
			return [];
		}

		const event = listWarnings(facts, service).find(({reason}) => !reason.includes('Endpoint'));
		if (event === undefined && !isPastGracePeriod(facts, live)) {
			return [];
		}

		return createCause({
			code: 'load-balancer-pending',
			rule: 'not-ready',
			resource: service,
			reason: event?.reason ?? null,
			summary: `${formatResource(service)} has no load balancer address${event === undefined ? '' : ` (${event.reason})`}`,
			impact: {
				level: 'degraded',
				summary: 'It is unreachable through a load balancer, and Helm 3 times out waiting for the address.',
			},
			evidence: [
				event === undefined
					? observe(service, 'EXTERNAL-IP is pending; the cluster may have no load balancer controller')
					: quoteEvent(event),
			],
			suspects: [suspect(service, /^(?:spec\.(?:type|loadBalancer|ports)|metadata\.annotations)/v)],
			fixes: [
				buildInspection(
					event === undefined
						? 'Check for a load balancer controller'
						: `Resolve ${event.reason} with the load balancer provider`,
					buildDescribeCommand(facts, service),
					'Shows what the controller reports. It retries by itself, so no upgrade is needed.',
				),
				buildChartFix('Use a ClusterIP or NodePort Service'),
			],
			explains: [service],
		});
	});
