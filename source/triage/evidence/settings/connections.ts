/** What stands between a workload and the Services that it calls. */
import {listDenyingPolicies, listPoliciesDenyingDns} from '../../../graph/network-policies.ts';
import {hasPort, isHeadless} from '../../../graph/ports.ts';
import {getName, getNamespace, isPodActive, isPodReady, listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {compact} from '../../../shared/compact.ts';
import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatNames, formatResource, toReference} from '../../causes/cause.ts';
import {nameResolutionErrorPattern} from '../../facts/failure-kinds.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {findFormerAddress, isUnavailableError} from '../../resources/dependencies.ts';
import type {Facts, Workload, Setting} from '../../types.ts';
import {getPodOwner, getWideGraph, listCalls, referTo, type Call} from '../calls.ts';
import {getNamespaceLabels, listPodsOrTemplate} from '../outside.ts';
import {findSymptomOf, type Symptom} from '../symptoms.ts';

/** Prefers the pod that fails, because during a rollout the others have other labels and settings. */
function findClientPod(facts: Facts, workload: Workload): ApiObject {
	const symptom = findSymptomOf(facts, workload);
	const name = symptom?.pod?.name ?? symptom?.errors?.log.source.pod;
	const pods = listPodsOrTemplate(workload);
	return pods.find(pod => getName(pod) === name) ?? pods[0]!;
}

export type Denial = {
	readonly policies: readonly ApiObject[];
	/** They allow the connection, but not the lookup of the Service's name. */
	readonly isOfDns: boolean;
};

/** Finds the policies that keep a workload from every pod behind a Service, or from looking up its name. */
export function findDenial(facts: Facts, workload: Workload, {service, port, pods}: Call): Denial | null {
	const graph = getWideGraph(facts);
	// Any policy that was not read could allow the traffic.
	const policies = graph
		.list('NetworkPolicy')
		.filter(policy => graph.isListed('NetworkPolicy', getNamespace(policy)));
	const client = findClientPod(facts, workload);
	const all = listAt(service, 'spec.ports');
	const ports = port === null ? all : all.filter(item => textAt(item, 'port') === port);
	const denials = (pods ?? []).map(server =>
		listDenyingPolicies(policies, {
			client,
			server,
			ports,
			getNamespaceLabels: name => getNamespaceLabels(facts, name),
		}),
	);
	if (denials.length > 0 && denials.every(({length}) => length > 0)) {
		return {policies: denials[0]!, isOfDns: false};
	}

	const denyingDns = listPoliciesDenyingDns(policies, client);
	return denyingDns.length === 0 ? null : {policies: denyingDns, isOfDns: true};
}

/** Finds a node with a client but no ready server, from which a Service that keeps traffic local is unreachable. */
export function findNodeWithoutEndpoint({pods: clients}: Workload, {service, pods}: Call): string | undefined {
	const nodes = new Set(pods?.filter(pod => isPodReady(pod)).map(pod => textAt(pod, 'spec.nodeName')));
	if (textAt(service, 'spec.internalTrafficPolicy') !== 'Local' || isHeadless(service) || nodes.size === 0) {
		return undefined;
	}

	return clients
		?.filter(pod => isPodActive(pod))
		.flatMap(pod => textAt(pod, 'spec.nodeName') ?? [])
		.find(node => !nodes.has(node));
}

function findMismatch(facts: Facts, workload: Workload, call: Call): string | null {
	const {service, port} = call;
	if (!hasPort(service, port) && !isHeadless(service)) {
		const ports = listAt(service, 'spec.ports').flatMap(item => textAt(item, 'port') ?? []);
		return `has no port ${port}, only ${formatNames(ports)}`;
	}

	const former = findFormerAddress(findSymptomOf(facts, workload)?.messages.join('\n') ?? '', service, call.pods);
	if (former !== undefined && listCalls(facts, workload).filter(other => isHeadless(other.service)).length === 1) {
		return `has no pod at ${former}, only at ${formatNames(call.pods!.flatMap(pod => textAt(pod, 'status.podIP') ?? []))}`;
	}

	const node = findNodeWithoutEndpoint(workload, call);
	if (node !== undefined) {
		return `has internalTrafficPolicy Local, and no ready pod on the client's node ${node}`;
	}

	const denial = findDenial(facts, workload, call);
	if (denial === null) {
		return null;
	}

	const names = formatNames(denial.policies.map(policy => formatResource(referTo(policy))));
	return denial.isOfDns ? `needs DNS, and that is not allowed by ${names}` : `is not allowed by ${names}`;
}

function describeEndpoints({pods, service}: Call): string {
	if (pods === null) {
		const target = textAt(service, 'spec.externalName');
		return target === null ? 'exists' : `is an alias of ${target}`;
	}

	const ready = pods.filter(pod => isPodReady(pod));
	const owners = new Set(ready.map(pod => formatResource(getPodOwner(pod))));
	return `selects ${formatCount(ready.length, 'ready pod')}${owners.size > 1 ? `, of ${formatNames(owners)}` : ''}`;
}

const maxCallsWithoutAddress = 2;

/** An error need not name its server. A mismatch is listed even for a workload that reports no error. */
function describeWorkloadCalls(facts: Facts, workload: Workload): readonly Setting[] {
	const messages = findSymptomOf(facts, workload)?.messages ?? [];
	const calls = listCalls(facts, workload);
	const words = new Set(messages.join(' ').split(/[^\w-]+/u));
	const named = calls.filter(({isInError, service}) => isInError || words.has(referTo(service).name));
	const isUnnamedFailure = named.length === 0 && messages.some(message => isUnavailableError(message));
	const failed = isUnnamedFailure && calls.length <= maxCallsWithoutAddress ? calls : named;
	return calls.flatMap(call => {
		const mismatch = findMismatch(facts, workload, call);
		// A server that fails too is on the path under Failing, which says more.
		const isOnPath = call.workloads.some(server => findSymptomOf(facts, server));
		if (mismatch === null && (!failed.includes(call) || isOnPath)) {
			return [];
		}

		const stopped =
			call.pods?.length === 0
				? call.workloads.find(({live}) => textAt(live, 'spec.replicas') === '0')
				: undefined;
		const scale = stopped === undefined ? '' : `: ${formatResource(stopped)} has 0 replicas`;
		// An address in the configuration need not be in use.
		const verb = named.includes(call) ? 'calls' : 'is set to call';
		return {
			topic: 'call',
			resource: toReference(workload),
			summary: `${workload.name} ${verb} ${formatResource(referTo(call.service))}, which ${mismatch ?? describeEndpoints(call)}${scale}`,
			isMismatch: mismatch !== null,
			isDecisive: failed.includes(call) && (mismatch !== null || call.pods?.length === 0),
		};
	});
}

/** Says how the pods of a workload resolve names, if a lookup has failed. */
export function describeResolver(facts: Facts, {workload, messages}: Symptom): readonly Setting[] {
	const pod = findClientPod(facts, workload);
	const policy = textAt(pod, 'spec.dnsPolicy') ?? 'ClusterFirst';
	const servers = getStringList(objectAt(pod, 'spec.dnsConfig'), 'nameservers');
	const isOnHostNetwork = textAt(pod, 'spec.hostNetwork') === 'true';
	const isDefault = policy === 'ClusterFirst' && servers.length === 0 && !isOnHostNetwork;
	if (isDefault || !messages.some(message => nameResolutionErrorPattern.test(message))) {
		return [];
	}

	const parts = compact([
		`dnsPolicy ${policy}`,
		isOnHostNetwork && 'hostNetwork',
		servers.length > 0 && `nameserver ${servers.join(', ')}`,
	]);
	const summary = `It resolves names with ${joinWithAnd(parts)}`;
	return [
		{
			topic: 'resolver',
			resource: toReference(workload),
			summary,
			isMismatch: false,
			isDecisive: policy !== 'ClusterFirstWithHostNet',
		},
	];
}

/** Kubernetes gives every pod variables for the Services of its namespace, which can collide with a program's own. */
export function describeServiceLinks(facts: Facts, {workload, messages}: Symptom): readonly Setting[] {
	const hasLinks = textAt(findClientPod(facts, workload), 'spec.enableServiceLinks') !== 'false';
	return (hasLinks ? getWideGraph(facts).list('Service', workload.namespace) : []).flatMap(service => {
		const value = `tcp://${textAt(service, 'spec.clusterIP')}:`;
		const variable = `${getName(service).toUpperCase().replaceAll('-', '_')}_PORT`;
		const summary = `Kubernetes sets ${variable} to ${value}… for ${formatResource(referTo(service))}, because enableServiceLinks is not false`;
		return messages.some(message => message.includes(value))
			? {topic: 'service-link', resource: toReference(workload), summary, isMismatch: false, isDecisive: true}
			: [];
	});
}

export const describeCalls = (facts: Facts): readonly Setting[] =>
	getWorkloads(facts)
		.filter(({isHook}) => !isHook)
		.flatMap(workload => describeWorkloadCalls(facts, workload));
