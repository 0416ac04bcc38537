import {parseLogEntries, type LogEntry} from '../../health/logs/entries.ts';
import {
	findErrorTrend,
	isApplicationError,
	rejectsEveryRequest,
	isRoutine,
	listNewlyRejected,
	type ErrorTrend,
} from '../../health/logs/trends.ts';
import type {ContainerLog} from '../../health/types.ts';
import {getContainerStartTime, getName} from '../../kubernetes/fields.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {getLastWriteTime} from '../resources/lookup.ts';
import {isRollback} from '../revisions.ts';
import type {Facts, Workload} from '../types.ts';
import {listManualEdits} from './edits.ts';

const parsedLogs = new WeakMap<ContainerLog, readonly LogEntry[]>();

/** The redacted entries of a log. */
export function getLogEntries(facts: Pick<Facts, 'redactor'>, log: ContainerLog): readonly LogEntry[] {
	const entries = parsedLogs.get(log) ?? parseLogEntries(log.lines, facts.redactor.text);
	parsedLogs.set(log, entries);
	return entries;
}

const logsWithErrors = new WeakMap<ContainerLog, boolean>();

/** Redaction costs more than parsing, and most samples have nothing to quote. */
function hasErrors(log: ContainerLog): boolean {
	const check = (entries: readonly LogEntry[]): boolean =>
		entries.some(entry => isApplicationError(entry)) ||
		rejectsEveryRequest(entries) ||
		listNewlyRejected(entries).length > 0;
	const result = logsWithErrors.get(log) ?? check(parseLogEntries(log.lines));
	logsWithErrors.set(log, result);
	return result;
}

export const getStartTime = ({pods}: Workload, {source}: ContainerLog): number | null =>
	getContainerStartTime(pods?.find(pod => getName(pod) === source.pod) ?? {}, source.container);

/** Old pods serve until Helm has finished, and then take a moment to stop. */
const shutdownMs = 3000;

/**
 * Whether something last happened before the latest revision was deployed. `began` is when its source, such as a
 * container, came to be. What that revision itself started is never from before it.
 */
export function endedBeforeLatestRevision({history}: Facts, time: number | null, began: number | null = null): boolean {
	const last = getLastRevision(history);
	const created = parseTimestamp(last?.created ?? null);
	if (last?.status !== 'deployed' || last.revision === 1 || created === null || time === null) {
		return false;
	}

	return (began ?? 0) < created && time <= created + (last.took ?? 0) * 1000 + shutdownMs;
}

export const longStandingMs = 24 * 60 * 60_000;

/** What each log of a container had before the latest upgrade, or a day ago if that is later. */
export function listEarlierLogs(
	facts: Facts,
	{logs = []}: Workload,
	container: string,
): ReadonlyArray<readonly LogEntry[]> {
	const last = getLastRevision(facts.history);
	// Errors that a rollback did not end are still an incident.
	const changedAt = last === null || isRollback(last) ? null : parseTimestamp(last.created);
	const cutoff = Math.max(changedAt ?? 0, (facts.now ?? 0) - longStandingMs);
	return logs
		.filter(({purpose, source}) => purpose !== 'failure' && source.container === container)
		.map(log => getLogEntries(facts, log).filter(({time}) => time !== null && time < cutoff));
}

/** Whether the last day saw an upgrade, a manual edit, or a write to outside configuration. An install does not count. */
function hasRecentChange(facts: Facts): boolean {
	const last = getLastRevision(facts.history);
	const configs = (facts.surroundings?.objects ?? []).filter(({kind}) => kind === 'Secret' || kind === 'ConfigMap');
	const deployed = parseTimestamp(last?.created ?? null) ?? 0;
	const times = [
		last?.revision === 1 ? 0 : deployed,
		...listManualEdits(facts).map(({blame}) => parseTimestamp(blame?.time ?? null) ?? 0),
		...configs.map(live => getLastWriteTime({live})).filter(time => time > deployed),
	];
	return (facts.now ?? 0) - Math.max(...times) < longStandingMs;
}

const minAcceptedRequests = 5;

/** Whether a log shows that the request that it ends with used to succeed. */
function wasAccepted(entries: readonly LogEntry[]): boolean {
	const requests = entries.filter(entry => !isRoutine(entry)).flatMap(({request}) => request ?? []);
	const same = requests.filter(({path}) => path === requests.at(-1)!.path);
	return same.slice(0, minAcceptedRequests).every(({status}) => status < 400);
}

/** `isPast` is set if the errors ended before the latest revision was deployed. */
export type LogTrend = ErrorTrend & {readonly log: ContainerLog; readonly isPast: boolean};

function findLogTrend(facts: Facts, workload: Workload, log: ContainerLog): LogTrend | null {
	const startedAt = getStartTime(workload, log);
	const earlierLogs = listEarlierLogs(facts, workload, log.source.container);
	const entries = getLogEntries(facts, log);
	// A server may turn clients away on purpose, so that is a failure only if it is new.
	const expectsRejections =
		!(wasAccepted(entries) || hasRecentChange(facts)) || earlierLogs.some(item => rejectsEveryRequest(item));
	const trend = findErrorTrend(entries, {now: facts.now, startedAt, earlier: earlierLogs.flat(), expectsRejections});
	return trend && {...trend, log, isPast: endedBeforeLatestRevision(facts, trend.errors.at(-1)!.time, startedAt)};
}

/** Lists the errors and failed requests of each ready container of a workload. */
export const listLogTrends = (facts: Facts, workload: Workload): readonly LogTrend[] =>
	(workload.logs ?? [])
		.filter(log => log.purpose === 'sample' && hasErrors(log))
		.flatMap(log => findLogTrend(facts, workload, log) ?? []);
