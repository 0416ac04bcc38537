import type {LogEntry} from '../../../health/logs/entries.ts';
import type {ContainerLog} from '../../../health/types.ts';
import type {Facts, Workload} from '../../types.ts';
import {getLogEntries} from '../../evidence/log-entries.ts';

const maxEntryAgeMs = 15 * 60_000;

export type LogMatch = {readonly log: ContainerLog; readonly entry: LogEntry};

/** Finds the latest recent entry in a workload's logs that the graph gives a meaning to, whatever its level. */
export function findLogEntry(
	facts: Facts,
	{logs = []}: Workload,
	matches: (text: string) => boolean,
): LogMatch | undefined {
	return logs
		.filter(({purpose, lines}) => purpose !== 'baseline' && lines.some(line => matches(line)))
		.flatMap(log => getLogEntries(facts, log).map(entry => ({log, entry})))
		.findLast(
			({entry: {time, message}}) => matches(message) && (facts.now ?? 0) - (time ?? Infinity) < maxEntryAgeMs,
		);
}
