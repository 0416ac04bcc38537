import type {EvaluatedPod} from './pods/judge-pod.ts';
import {getPodSeverity} from './pods/trouble.ts';
import type {LogSource} from './types.ts';

/** A resource whose pods may have useful logs. */
export type LogCandidate = {readonly address: string; readonly pods: readonly EvaluatedPod[]};

/** A container log to fetch, with the address of the resource it belongs to. */
type LogChoice = {readonly address: string; readonly source: LogSource};

/** Picks the least healthy current pod whose failing container has run at least once and so has a log. */
const chooseResourceLog = ({address, pods}: LogCandidate): ReadonlyArray<{readonly choice: LogChoice; readonly priority: number}> => {
	const pod = pods.find(({container, started, namespace, leftOver, current}) => container !== null && started && namespace !== null && !leftOver && current !== false);
	return pod === undefined
		? []
		: [{
			choice: {address, source: {namespace: pod.namespace!, pod: pod.name, container: pod.container!, previous: pod.previous}},
			priority: getPodSeverity(pod),
		}];
};

/**
 * Selects up to `maxLogs` logs, most severe first: one per resource and no container twice. Replicas usually crash the
 * same way, and logs are the most expensive read.
 */
export const chooseLogs = (candidates: readonly LogCandidate[], maxLogs: number): readonly LogChoice[] => {
	const seen = new Set<string>();
	return candidates
		.flatMap(candidate => chooseResourceLog(candidate))
		.toSorted((a, b) => b.priority - a.priority)
		.map(({choice}) => choice)
		.filter(({source}) => seen.size !== seen.add(JSON.stringify(source)).size)
		.slice(0, maxLogs);
};
