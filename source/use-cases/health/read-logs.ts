import {chooseLogs, type LogCandidate} from '../../core/health/choose-logs.ts';
import type {LogSource} from '../../core/health/types.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {Session} from '../../ports/session.ts';
import {toReadFailure, type ReadFailure} from '../unread.ts';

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
	return isEmpty && source.previous ? readContainerLog(cluster, {...source, previous: false}, signal) : {source, result};
};

const toLogReadErrors = ({source: {container, namespace, pod}, result}: LogResponse): readonly ReadFailure[] => {
	const what = `logs for container ${container} in pod ${namespace}/${pod}`;
	if (!result.ok) {
		return [toReadFailure(what, 'get pods/log', result.problem)];
	}

	return result.value === null ? [{what: `${what}: not available`, verb: null}] : [];
};

/** Reads the log tails of the least healthy containers and registers them with the redactor before returning them. */
export const readLogs = async ({cluster, redactor}: {readonly cluster: Cluster; readonly redactor: Session['redactor']}, candidates: readonly LogCandidate[], signal: AbortSignal): Promise<{readonly logs: readonly ContainerLogTail[]; readonly readErrors: readonly ReadFailure[]}> => {
	const choices = chooseLogs(candidates, maxLogContainers);
	const responses = await Promise.all(choices.map(async ({address, source}) => ({address, ...await readContainerLog(cluster, source, signal)})));
	const logs = responses.flatMap(({address, source, result}) => result.ok && result.value !== null && result.value.length > 0 ? [{address, source, lines: result.value}] : []);
	for (const log of logs) {
		redactor.learnJson({log: log.lines.join('\n')});
	}

	return {logs, readErrors: responses.flatMap(response => toLogReadErrors(response))};
};
