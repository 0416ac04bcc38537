import {parseLogEntries, type LogEntry} from '../../health/logs/entries.ts';
import {findErrorTrend, isApplicationError, rejectsEveryRequest, type ErrorTrend} from '../../health/logs/trends.ts';
import type {ContainerLog} from '../../health/types.ts';
import {getContainerStartTime, getName} from '../../kubernetes/fields.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {parseTimestamp} from '../../shared/time.ts';
import type {Facts, Workload} from '../types.ts';

const parsedLogs = new WeakMap<ContainerLog, readonly LogEntry[]>();

/** The redacted entries of a log. */
export function getLogEntries(facts: Pick<Facts, 'redactor'>, log: ContainerLog): readonly LogEntry[] {
	const entries = parsedLogs.get(log) ?? parseLogEntries(log.lines, facts.redactor.text);
	parsedLogs.set(log, entries);
	return entries;
}

const logsWithErrors = new WeakMap<ContainerLog, boolean>();

/** Redaction costs more than parsing, and most samples have nothing to quote. */
export function hasErrors(log: ContainerLog): boolean {
	const check = (entries: readonly LogEntry[]): boolean =>
		entries.some(entry => isApplicationError(entry)) || rejectsEveryRequest(entries);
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

export type OngoingErrors = ErrorTrend & {readonly log: ContainerLog};

/** Lists the ready containers of a workload that keep logging errors or failing requests. */
export const listOngoingErrors = (facts: Facts, workload: Workload): readonly OngoingErrors[] =>
	(workload.logs ?? [])
		.filter(log => log.purpose === 'sample' && hasErrors(log))
		.flatMap(log => {
			const window = {now: facts.now, startedAt: getStartTime(workload, log)};
			const trend = findErrorTrend(getLogEntries(facts, log), window);
			const lastTime = trend?.errors.at(-1)!.time ?? null;
			const isPast = endedBeforeLatestRevision(facts, lastTime, window.startedAt);
			return trend?.isSustained && !isPast ? [{...trend, log}] : [];
		});
