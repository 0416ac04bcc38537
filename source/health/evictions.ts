/** Evicted pods stay until they are garbage collected. They are a failure only if their replacements are evicted too. */
import {getTransitionTime} from '../kubernetes/fields.ts';
import {findMaxOrNull} from '../shared/time.ts';
import {stableRunMs} from './containers.ts';
import type {EvaluatedPod} from './pods.ts';
import type {EventRecord} from './types.ts';

const repetitionWindowMs = 60 * 60_000;

/** A controller may create the replacement just before the kubelet reports that the containers have stopped. */
const replacementToleranceMs = 5000;

/** Spot nodes, drains and preemption stop pods routinely. */
const routineReasonPattern = /Shutdown|^Terminated$|Preempt|^DeletionBy|^EvictionByEvictionAPI$/u;

export const getEndTime = ({live, containers, created}: EvaluatedPod): number =>
	findMaxOrNull([
		created,
		getTransitionTime(live, 'DisruptionTarget'),
		getTransitionTime(live, 'Ready'),
		...containers.map(({lastRun}) => lastRun?.finishedAt ?? null),
	]) ?? 0;

export const isStoppedByNode = ({leftOver, phase}: EvaluatedPod): boolean => leftOver && phase === 'Failed';

/** The evictions are over once a pod could have clearly outlived the last evicted one. */
const isOngoing = (startedAt: number, endedAt: number, now: number): boolean =>
	now - endedAt <= stableRunMs + 2 * (endedAt - startedAt);

function listRepeatedEvictions(pods: readonly EvaluatedPod[], now: number): readonly EvaluatedPod[] {
	const evicted = pods
		.filter(
			pod =>
				isStoppedByNode(pod) &&
				pod.current !== false &&
				!routineReasonPattern.test(pod.problem?.reason ?? '') &&
				now - getEndTime(pod) < repetitionWindowMs,
		)
		.toSorted((a, b) => getEndTime(b) - getEndTime(a));
	const [last, ...earlier] = evicted;
	const created = last?.created ?? 0;
	return last !== undefined &&
		earlier.some(pod => (pod.created ?? 0) < created && getEndTime(pod) <= created + replacementToleranceMs) &&
		isOngoing(created, getEndTime(last), now)
		? evicted
		: [];
}

/** A StatefulSet deletes an evicted pod and reuses its name, so only the events of its predecessors are left. */
function applyPredecessors(pod: EvaluatedPod, events: readonly EventRecord[], now: number): EvaluatedPod {
	const [last, ...earlier] = events.filter(({reason, at}) => reason === 'Evicted' && now - at < repetitionWindowMs);
	const previous = earlier.find(({about}) => about.uid !== last?.about.uid);
	return last === undefined ||
		previous === undefined ||
		pod.status === 'failed' ||
		!isOngoing(previous.at, last.at, now)
		? pod
		: {
				...pod,
				status: 'failed',
				reason: `earlier pods of this name were evicted: ${last.message}`,
				problem: {code: 'evicted', reason: 'Evicted', detail: last.message},
				isFailing: true,
				aftermath: 'repeated',
			};
}

/** Relates the pods of one workload. `findEvents` returns the events of all pods with that name, newest first. */
export function applyEvictions(
	pods: readonly EvaluatedPod[],
	findEvents: (pod: EvaluatedPod) => readonly EventRecord[],
	now: number | null,
): readonly EvaluatedPod[] {
	const repeated = new Set(now === null ? [] : listRepeatedEvictions(pods, now));
	const newest = findMaxOrNull(pods.filter(({leftOver}) => !leftOver).map(({created}) => created)) ?? -Infinity;
	return pods.map((pod): EvaluatedPod => {
		if (repeated.has(pod)) {
			return {...pod, aftermath: 'repeated'};
		}

		if (isStoppedByNode(pod)) {
			return (pod.created ?? Infinity) <= newest ? {...pod, aftermath: 'replaced'} : pod;
		}

		return now === null ? pod : applyPredecessors(pod, findEvents(pod), now);
	});
}
