/** Evaluates NetworkPolicies. Whatever depends on something unknown, such as an address block, counts as allowed. */
import {getLabels, getNamespace, listAt, objectAt, textAt, type Labels} from '../kubernetes/fields.ts';
import {getStringList} from '../kubernetes/object-fields.ts';
import {labelSelectorMatches} from '../kubernetes/selectors.ts';
import type {ApiObject} from '../shared/json.ts';
import {appliesTo} from './graph.ts';
import {findContainerPort, getProtocol, getTargetPort} from './ports.ts';

type Direction = 'Ingress' | 'Egress';

const isOnHostNetwork = (pod: ApiObject): boolean => textAt(pod, 'spec.hostNetwork') === 'true';

/** Whether a policy restricts the traffic of a pod in one direction. */
export const isolates = (policy: ApiObject, pod: ApiObject, direction: Direction): boolean =>
	getStringList(objectAt(policy, 'spec'), 'policyTypes').includes(direction) &&
	getNamespace(policy) === getNamespace(pod) &&
	!isOnHostNetwork(pod) &&
	appliesTo(policy, pod);

/** Whether a rule covers the port of `server` that a port of its Service sends to. */
export function coversPort(rule: ApiObject, server: ApiObject, servicePort: ApiObject): boolean {
	const declared = findContainerPort(server, servicePort);
	const number = Number(declared?.['containerPort'] ?? getTargetPort(servicePort));
	const matches = (allowed: ApiObject): boolean => {
		const first = textAt(allowed, 'port');
		return (
			getProtocol(allowed) === getProtocol(servicePort) &&
			(first === null ||
				first === declared?.['name'] ||
				(Number(first) <= number && number <= Number(allowed['endPort'] ?? first)))
		);
	};

	const ports = listAt(rule, 'ports');
	return ports.length === 0 || ports.some(item => matches(item));
}

export type Connection = {
	readonly client: ApiObject;
	readonly server: ApiObject;
	/** The ports of the server's Service that the client may use. */
	readonly ports: readonly ApiObject[];
	/** Returns null if the labels of a namespace are not known. */
	readonly getNamespaceLabels: (namespace: string | null) => Labels | null;
};

function mayMatchPeer(peer: ApiObject, policy: ApiObject, pod: ApiObject, connection: Connection): boolean {
	// Most network plugins treat a pod on the host's network as its node.
	if ('ipBlock' in peer || isOnHostNetwork(pod)) {
		return true;
	}

	const labels = connection.getNamespaceLabels(getNamespace(pod));
	const isInNamespace =
		'namespaceSelector' in peer
			? labels === null || labelSelectorMatches(objectAt(peer, 'namespaceSelector'), labels)
			: getNamespace(policy) === getNamespace(pod);
	return isInNamespace && labelSelectorMatches(objectAt(peer, 'podSelector'), getLabels(pod));
}

function listDenying(policies: readonly ApiObject[], connection: Connection, direction: Direction): ApiObject[] {
	const {client, server, ports} = connection;
	const [subject, other, rules, peersField] =
		direction === 'Ingress' ? [server, client, 'spec.ingress', 'from'] : [client, server, 'spec.egress', 'to'];
	const allows = (policy: ApiObject, rule: ApiObject): boolean => {
		const peers = listAt(rule, peersField);
		return (
			(ports.length === 0 || ports.some(port => coversPort(rule, server, port))) &&
			(peers.length === 0 || peers.some(peer => mayMatchPeer(peer, policy, other, connection)))
		);
	};

	const isolating = policies.filter(policy => isolates(policy, subject, direction));
	return isolating.some(policy => listAt(policy, rules).some(rule => allows(policy, rule))) ? [] : isolating;
}

/** Lists the policies that isolate an end of a connection, if no rule allows it. */
export const listDenyingPolicies = (policies: readonly ApiObject[], connection: Connection): readonly ApiObject[] => [
	...new Set([...listDenying(policies, connection, 'Ingress'), ...listDenying(policies, connection, 'Egress')]),
];

/** A policy sees the port of the DNS server's pod. OpenShift, Gardener and others do not use 53 there. */
const dnsPorts = [53, 1053, 5353, 8053];

/** Lists the policies that restrict the egress of a pod, if no rule allows DNS over UDP. */
export function listPoliciesDenyingDns(policies: readonly ApiObject[], pod: ApiObject): readonly ApiObject[] {
	const coversDns = (rule: ApiObject, port: number): boolean => {
		const server = {spec: {containers: [{ports: [{name: 'dns', containerPort: port, protocol: 'UDP'}]}]}};
		return coversPort(rule, server, {port, protocol: 'UDP'});
	};

	const isolating = policies.filter(policy => isolates(policy, pod, 'Egress'));
	const isAllowed = isolating
		.flatMap(policy => listAt(policy, 'spec.egress'))
		.some(rule => dnsPorts.some(port => coversDns(rule, port)));
	return isAllowed ? [] : isolating;
}
