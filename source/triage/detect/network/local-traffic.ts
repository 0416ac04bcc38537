import {buildChartFix, createCause, formatResource, suspect} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {getPodOwner, listCalls, referTo, type Call} from '../../evidence/calls.ts';
import {findNodeWithoutEndpoint} from '../../evidence/settings/connections.ts';
import {findSymptomOf} from '../../evidence/symptoms.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {isUnavailableError} from '../../resources/dependencies.ts';
import {isInManifest} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';

function checkCall(facts: Facts, workload: Workload, call: Call): Cause | null {
	const node = findNodeWithoutEndpoint(workload, call);
	// A server that lacks ready pods is reported itself.
	if (node === undefined || call.workloads.some(server => findSymptomOf(facts, server)?.pod)) {
		return null;
	}

	const service = referTo(call.service);
	const isFailing = findSymptomOf(facts, workload)?.messages.some(message => isUnavailableError(message)) ?? false;
	// An agent on each node is meant to get only local traffic, and many clients work without it.
	const isAgent = call.pods!.every(pod => getPodOwner(pod).kind === 'DaemonSet');
	if (isAgent && !call.isInError) {
		return null;
	}

	return createCause({
		code: 'service-not-on-node',
		rule: 'traffic-blocked',
		setting: 'call',
		resource: service,
		summary: `${formatResource(service)} has internalTrafficPolicy Local, and no ready pod on node ${node}, where ${formatResource(workload)} runs`,
		impact: {level: 'degraded', summary: 'Connections from that node to the Service are dropped.'},
		suspects: [suspect(service, /internalTrafficPolicy/u)],
		fixes: [
			!isAgent &&
				isInManifest(facts, service) &&
				buildChartFix(`Set internalTrafficPolicy of ${formatResource(service)} to Cluster`),
		],
		explains: isFailing ? [workload] : [],
	});
}

/** The node drops such connections, so the server logs nothing and its Service has ready endpoints. */
export const detectUnreachableLocalServices: Detector = facts =>
	getWorkloads(facts).flatMap(workload =>
		listCalls(facts, workload).flatMap(call => checkCall(facts, workload, call) ?? []),
	);
