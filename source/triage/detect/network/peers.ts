/** Members of a StatefulSet that wait for each other, while their Service publishes only those that are ready. */
import {isHeadless} from '../../../graph/ports.ts';
import {isPodReady, textAt, getName, timeAt} from '../../../kubernetes/fields.ts';
import {getSpec} from '../../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {createCause, formatResource, suspect, buildPatchFix} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {nameResolutionErrorPattern} from '../../facts/failure-kinds.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import type {Facts, Workload} from '../../types.ts';
import {findLogEntry} from '../dependencies/log-search.ts';
import {quoteEntries} from '../pods/crash-output.ts';
import {describeImpact} from '../pods/impact.ts';
import {unreadySymptoms} from '../pods/pods.ts';

function detectHiddenPeer(facts: Facts, workload: Workload): Cause | null {
	const [service] = getLiveGraph(facts).edgesFrom(workload.live, 'governing-service')[0]?.targets ?? [];
	const unready = (workload.pods ?? []).filter(pod => !isPodReady(pod) && textAt(pod, 'status.phase') === 'Running');
	if (service === undefined || !isHeadless(service) || getSpec(service)['publishNotReadyAddresses'] === true) {
		return null;
	}

	const hosts = unready.map(pod => `${getName(pod)}.${getName(service)}`);
	const match = findLogEntry(
		facts,
		workload,
		text => nameResolutionErrorPattern.test(text) && hosts.some(host => text.includes(host)),
	);
	// Members that start together miss each other for a moment.
	if (
		match === undefined ||
		(facts.now ?? Infinity) - Math.max(...unready.map(pod => timeAt(pod, 'metadata.creationTimestamp') ?? 0)) <
			60_000
	) {
		return null;
	}

	const resource = getLiveObjectName(service);
	return createCause({
		code: 'peers-not-published',
		rule: 'traffic-blocked',
		resource,
		confidence: 'likely',
		summary: `Pods of ${formatResource(workload)} cannot find their peers: headless ${formatResource(resource)} hides pods that are not ready (publishNotReadyAddresses)`,
		impact: describeImpact(facts, workload, []),
		evidence: quoteEntries(facts, match.log, [match.entry]),
		suspects: [suspect(resource, /publishNotReadyAddresses/u)],
		fixes: [
			buildPatchFix(facts, 'Publish the addresses of pods that are not ready', resource, [
				['spec', 'publishNotReadyAddresses'],
				true,
			]),
		],
		explains: [workload],
		symptoms: unreadySymptoms,
	});
}

export const detectHiddenPeers: Detector = facts =>
	getWorkloads(facts).flatMap(workload => detectHiddenPeer(facts, workload) ?? []);
