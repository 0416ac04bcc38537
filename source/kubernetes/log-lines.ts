import {takeLastLinesByBytes} from '../shared/format.ts';
import {stripControlCharacters} from '../shared/safe-text.ts';
import type {LogQuery} from './types.ts';

/** The kubelet always prints nine decimals, which sets its timestamps apart from those of most applications. */
const kubeletTimestampPattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}(?:Z|[+-]\d\d:\d\d)(?: |$)/u;

/** The kubelet sends status 200 before it opens the log, so its own errors arrive as the body. */
export const kubeletLogErrorPattern =
	/^(?:unable to retrieve container logs for |failed to (?:try resolving symlinks in path|open log file) "\/var\/log\/pods)/u;

/** `time` is in milliseconds since the epoch, or null if the log was saved without timestamps. */
export type LogLine = {readonly time: number | null; readonly text: string};

export function parseLogLine(line: string): LogLine {
	const prefix = kubeletTimestampPattern.exec(line)?.[0] ?? '';
	return {time: prefix === '' ? null : Date.parse(prefix.trim()), text: line.slice(prefix.length)};
}

/** Answers a query from a saved log, whose lines may have timestamps. */
export function selectLogLines(
	log: readonly string[],
	{lines, bytes, timestamps, fromStart}: LogQuery,
): readonly string[] {
	if (log.length === 1 && kubeletLogErrorPattern.test(log[0]!)) {
		return [];
	}

	const selected = fromStart === true ? log.slice(0, lines) : log.slice(-lines);
	return takeLastLinesByBytes(timestamps === true ? selected : selected.map(line => parseLogLine(line).text), bytes);
}

/** Redacts a log as one text without its timestamps, because a secret can span lines. */
export function redactLogLines(log: readonly string[], redact: (text: string) => string): readonly string[] {
	const prefixes = log.map(line => kubeletTimestampPattern.exec(line)?.[0] ?? '');
	// A progress bar overwrites its line. Only the final state is kept.
	const texts = log.map(line => stripControlCharacters(parseLogLine(line).text).split('\n').at(-1)!);
	return log.length === 0
		? log
		: redact(texts.join('\n'))
				.split('\n')
				.map((text, index) => (prefixes[index] ?? '') + text);
}
