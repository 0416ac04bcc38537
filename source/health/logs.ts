import type {Cluster} from '../kubernetes/types.ts';
import {toReadFailure, type ReadFailure} from '../session/read-errors.ts';
import type {Session} from '../session/types.ts';
import type {Result} from '../shared/result.ts';
import {getPodSeverity} from './containers.ts';
import type {EvaluatedPod} from './pods.ts';
import type {LogSource} from './types.ts';

/** A resource whose pods may have useful logs. */
export type LogCandidate = {readonly address: string; readonly pods: readonly EvaluatedPod[]};

/** A container log to fetch, with the address of the resource it belongs to. */
type LogChoice = {readonly address: string; readonly source: LogSource};

/** Picks the least healthy current pod whose failing container has run at least once and so has a log. */
const chooseResourceLog = ({
	address,
	pods,
}: LogCandidate): ReadonlyArray<{readonly choice: LogChoice; readonly priority: number}> => {
	const pod = pods.find(
		({container, started, namespace, leftOver, current}) =>
			container !== null && started && namespace !== null && !leftOver && current !== false,
	);
	return pod === undefined
		? []
		: [
				{
					choice: {
						address,
						source: {
							namespace: pod.namespace!,
							pod: pod.name,
							container: pod.container!,
							previous: pod.previous,
						},
					},
					priority: getPodSeverity(pod),
				},
			];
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

const maxLogContainers = 3;
const maxLogLines = 20;
const maxLogBytes = 16 * 1024;

/** The end of a container's log, oldest line first. */
type ContainerLogTail = {readonly address: string; readonly source: LogSource; readonly lines: readonly string[]};

type LogResponse = {readonly source: LogSource; readonly result: Result<readonly string[] | null>};

/** Falls back to the current container if the node no longer has the previous container's log. */
const readContainerLog = async (cluster: Cluster, source: LogSource, signal: AbortSignal): Promise<LogResponse> => {
	const result = await cluster.log({...source, lines: maxLogLines, bytes: maxLogBytes}, signal);
	const isEmpty = result.ok && (result.value === null || result.value.length === 0);
	return isEmpty && source.previous
		? readContainerLog(cluster, {...source, previous: false}, signal)
		: {source, result};
};

const toLogReadErrors = ({source: {container, namespace, pod}, result}: LogResponse): readonly ReadFailure[] => {
	const what = `logs for container ${container} in pod ${namespace}/${pod}`;
	if (!result.ok) {
		return [toReadFailure(what, 'get pods/log', result.problem)];
	}

	return result.value === null ? [{what: `${what}: not available`, verb: null}] : [];
};

/** Reads the log tails of the least healthy containers and registers them with the redactor before returning them. */
export const readLogs = async (
	{cluster, redactor}: {readonly cluster: Cluster; readonly redactor: Session['redactor']},
	candidates: readonly LogCandidate[],
	signal: AbortSignal,
): Promise<{readonly logs: readonly ContainerLogTail[]; readonly readErrors: readonly ReadFailure[]}> => {
	const choices = chooseLogs(candidates, maxLogContainers);
	const responses = await Promise.all(
		choices.map(async ({address, source}) => ({address, ...(await readContainerLog(cluster, source, signal))})),
	);
	const logs = responses.flatMap(({address, source, result}) =>
		result.ok && result.value !== null && result.value.length > 0 ? [{address, source, lines: result.value}] : [],
	);
	for (const log of logs) {
		redactor.learnJson({log: log.lines.join('\n')});
	}

	return {logs, readErrors: responses.flatMap(response => toLogReadErrors(response))};
};
