/** What fails: in the release, on the way to it, and beside it. */
import {isBatchKind} from '../../health/owned-pods.ts';
import {evaluatePod, labelPod, type EvaluatedPod} from '../../health/pods.ts';
import {isPodActive, isPodReady, objectAt, textAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {getDesiredPods} from '../../kubernetes/workloads.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import type {ApiObject} from '../../shared/json.ts';
import {formatShortDuration, parseTimestamp} from '../../shared/time.ts';
import {toReference} from '../causes/cause.ts';
import {getWorkloads, isSameResource, listLiveResources} from '../facts/workloads.ts';
import {findWorkload} from '../resources/lookup.ts';
import type {Facts, ResourceReference, Workload, Failure} from '../types.ts';
import {getPodOwner, getWideGraph, listCalls, referTo} from './calls.ts';
import {endedBeforeLatestRevision} from './log-entries.ts';
import {listNeighborPods} from './outside.ts';
import {perFacts} from './per-facts.ts';
import {findSymptomOf, listSymptoms, type Symptom} from './symptoms.ts';

/** Follows the callers of a workload back to where requests come in, through those that fail too. */
function findPath(facts: Facts, workload: Workload, visited: readonly Workload[] = []): readonly ResourceReference[] {
	const callers = listSymptoms(facts)
		.filter(symptom => !visited.includes(symptom.workload))
		.flatMap(({workload: other}) => {
			// A workload may be configured with more than it uses, so the Services in its errors count first.
			const calls = listCalls(facts, other);
			const named = calls.filter(({isInError}) => isInError);
			const call = (named.length > 0 ? named : calls).find(({workloads}) => workloads.includes(workload));
			return call ? {other, isInError: call.isInError} : [];
		});
	const caller = (callers.find(({isInError}) => isInError) ?? callers[0])?.other;
	if (caller !== undefined) {
		return [...findPath(facts, caller, [...visited, workload]), toReference(workload)];
	}

	const graph = getWideGraph(facts);
	const services = graph.edgesTo(workload, 'selector').map(({from}) => from);
	const [route] = services.flatMap(service => graph.edgesTo(getLiveObjectName(service), 'backend'));
	const entry = route?.from ?? services[0];
	return [...(entry && !isBatchKind(workload.kind) ? [referTo(entry)] : []), toReference(workload)];
}

export const getFailurePaths = perFacts(
	facts => new Map(listSymptoms(facts).map(({workload}) => [workload, findPath(facts, workload)])),
);

function listPodDetails(pod: EvaluatedPod, readiness: string | null): NonNullable<Failure['details']> {
	const run = pod.containers.find(({name}) => name === pod.container)?.lastRun;
	return compact([
		readiness !== null && {text: readiness},
		(readiness === null || pod.problem?.code !== 'pod-not-ready') && {text: labelPod(pod), code: pod.problem?.code},
		pod.restarts > 0 && {text: formatCount(pod.restarts, 'restart')},
		typeof run?.exitCode === 'number' && {text: `exit code ${run.exitCode}`},
		typeof run?.durationMs === 'number' && {text: `ran for ${formatShortDuration(run.durationMs / 1000)}`},
	]);
}

function describeSymptom({workload, pod, errors}: Symptom): Pick<Failure, 'status' | 'details'> {
	if (errors !== null) {
		const what = errors.errors[0]!.request === null ? 'log entries are errors' : 'requests failed';
		return {status: `ready, but ${errors.errors.length} of the last ${errors.total} ${what}`};
	}

	const ready = workload.pods?.filter(item => isPodReady(item)).length;
	const desired = getDesiredPods(workload.live);
	const count = ready === undefined || isBatchKind(workload.kind) ? null : `${ready}/${desired} ready`;
	if (pod === null) {
		const {podRejection, reason} = workload.health;
		return {
			status:
				count !== null && podRejection
					? `${count}, FailedCreate: ${podRejection}`
					: (reason ?? count ?? 'not ready'),
		};
	}

	// During a rollout, the old pods can make up the desired number.
	const isSurplus = count !== null && ready! >= desired && !pod.ready;
	const active = workload.pods?.filter(item => isPodActive(item)) ?? [];
	const unready = active.filter(item => !isPodReady(item)).length;
	const readiness = isSurplus && unready > 0 ? `${unready} of ${active.length} pods not ready` : count;
	const details = listPodDetails(pod, readiness);
	return {status: details.map(({text}) => text).join(', '), details};
}

/** The deepest come first. */
const listWorkloadFailures = (facts: Facts): readonly Failure[] =>
	listSymptoms(facts)
		.map((symptom): Failure => ({
			type: symptom.errors === null ? 'unready' : 'errors',
			path: getFailurePaths(facts).get(symptom.workload)!,
			...describeSymptom(symptom),
		}))
		.toSorted((a, b) => b.path.length - a.path.length);

/** The Services that a failing workload calls and that have no ready pod, unless their workload is listed itself. */
function listUnservedCalls(facts: Facts): readonly Failure[] {
	const calls = listSymptoms(facts)
		.flatMap(({workload}) =>
			listCalls(facts, workload).map(call => ({...call, path: getFailurePaths(facts).get(workload)!})),
		)
		.filter(
			({pods, workloads}) =>
				pods?.every(pod => !isPodReady(pod)) && !workloads.some(server => findSymptomOf(facts, server)),
		)
		.toSorted((a, b) => Number(b.isInError) - Number(a.isInError));
	return Array.from(
		Map.groupBy(calls, ({service}) => service),
		([service, [call]]) => ({
			type: 'unready',
			path: [...call!.path, referTo(service)],
			status: call!.pods!.length === 0 ? 'selects no pods' : `0/${call!.pods!.length} pods ready`,
		}),
	);
}

const listOtherResources = (facts: Facts): readonly Failure[] =>
	listLiveResources(facts)
		.filter(
			resource =>
				['failed', 'progressing'].includes(resource.health?.status ?? '') && !findWorkload(facts, resource),
		)
		.map(resource => ({
			type: 'unready',
			path: [toReference(resource)],
			status: resource.health!.reason ?? 'not ready',
		}));

const maxEventAgeMs = 15 * 60_000;

const isWorking = (facts: Facts, resource: ResourceReference): boolean =>
	findWorkload(facts, resource) !== undefined && findSymptomOf(facts, resource) === undefined;

const listWarnings = (facts: Facts): readonly Failure[] =>
	listLiveResources(facts).flatMap(resource =>
		(resource.health?.events ?? [])
			// The events of a workload include those of its pods, which say nothing new once the pods work.
			.filter(({object}) => isSameResource(object, resource) || !isWorking(facts, resource))
			.filter(({reason, time}) => {
				const at = parseTimestamp(time);
				const isPast =
					(facts.now ?? 0) - (at ?? Infinity) > maxEventAgeMs || endedBeforeLatestRevision(facts, at);
				return reason !== 'BackOff' && (!isPast || resource.health!.status !== 'ready');
			})
			.map(({reason, message, count}): Failure => ({
				type: 'event',
				path: [toReference(resource)],
				status: `${reason}: ${message}${count > 1 ? ` (${count} times)` : ''}`,
			})),
	);

/** A pod stays unready while one container has finished and another, such as a sidecar, runs on. */
function describeUnreadyPod(pod: EvaluatedPod): string | null {
	const main = pod.containers.filter(({role}) => role === 'container');
	const finished = main.find(({status}) => textAt(status, 'state.terminated.exitCode') === '0');
	const running = main.find(({status}) => 'running' in objectAt(status, 'state'));
	if (finished && running && finished.restartPolicy !== 'Always') {
		return `container ${finished.name} has finished, but ${running.name} still runs`;
	}

	return pod.problem?.code === 'pod-not-ready' ? null : labelPod(pod);
}

/** A younger pod that nothing complains about is only starting. */
const minUnreadyMs = 30_000;

/** Lists the workloads in the release's namespace that it does not own, and that have pods that are not ready. */
const listFailingNeighbors = perFacts((facts): readonly Failure[] => {
	const others = listNeighborPods(facts);
	const describe = (pods: readonly ApiObject[]): readonly Failure[] => {
		const resource = getPodOwner(pods[0]!);
		const unready = pods.filter(pod => !isPodReady(pod)).map(pod => evaluatePod(pod, [], facts.now));
		const worst = unready.find(
			({status, created}) => status === 'failed' || (facts.now ?? Infinity) - (created ?? 0) > minUnreadyMs,
		);
		if (worst === undefined || getWorkloads(facts).some(workload => isSameResource(workload, resource))) {
			return [];
		}

		// The desired number of pods is not known here, so a count of ready ones would mislead during a rollout.
		const count =
			unready.length === pods.length
				? formatCount(pods.length, 'pod')
				: `${unready.length} of ${pods.length} pods`;
		const reason = describeUnreadyPod(worst);
		return [
			{type: 'neighbor', path: [resource], status: `${count} not ready${reason === null ? '' : `: ${reason}`}`},
		];
	};

	return [...Map.groupBy(others, pod => JSON.stringify(getPodOwner(pod))).values()].flatMap(pods => describe(pods));
});

/** A status is redacted here, because the final filter cannot recognize a secret that a row has cut in two. */
export const listFailures = (facts: Facts): readonly Failure[] =>
	[
		...listUnservedCalls(facts),
		...listWorkloadFailures(facts),
		...listOtherResources(facts),
		...listWarnings(facts),
		...listFailingNeighbors(facts),
	].map(failure => ({...failure, status: facts.redactor.text(failure.status)}));
