/** What can still be said about a log in which no error of a release was recognized. */
import {stripVTControlCharacters} from 'node:util';
import {findChartError} from './chart-errors.ts';
import {classifyMessage} from './classify.ts';
import {cleanLog} from './clean.ts';
import {explainLog, type ExplainedLog} from './explain-log.ts';
import type {ExplainFinding, LogSegment} from './types.ts';

const helmPrefix = 'Error: UPGRADE FAILED: ';
const maxShortErrorLength = 1000;

/**
 * Texts such as "context deadline exceeded" could come from any program in a long log. If one is all that the user
 * pasted, and no other program's name precedes it, it is taken as Helm's.
 */
const explainShortError = (log: string): readonly ExplainFinding[] => {
	const lines = log.length > maxShortErrorLength ? [] : [...cleanLog(log)].filter(({text}) => text !== '');
	if (lines.length !== 1) {
		return [];
	}

	const {text, line} = lines[0]!;
	const message = helmPrefix + text.replace(/^Error: /v, '');
	const isBare = classifyMessage(message).some(({from}) =>
		/^(?:etcdserver: |net\/http: |(?:Get|Post|Put|Patch) "https.*|[a-z.]+ "[^"]+" )?$/v.test(
			message.slice(helmPrefix.length, from),
		),
	);
	return isBare ? explainLog(message).map(finding => ({...finding, confidence: 'likely', text, line})) : [];
};

/** From the strongest sign of an error to the weakest. */
const errorMarkers = [
	/\b(?:UPGRADE|INSTALLATION) FAILED/v,
	/Error:|\b(?:error|err|fatal|panic):/v,
	/\b(?:error|erro|fatal|fata)\b/iv,
	/\b(?:failed|cannot|unable to|denied|invalid|not found|timed out)\b/iv,
];

/** These lines report that something failed, or that nothing did, but not why. */
const summaryPattern =
	/exit(?:ed with)? (?:code|status):? \d+\W*$|\] Error \d+$|exited with error|\b(?:0|no) (?:\S+ )?(?:errors?|failed)|failed=0/iv;

/** A run ends soon after its error. */
const maxSearchedLines = 5000;

/** Returns the most likely line first. Among equals, that is the last one. */
const listErrorLines = (log: string): ReadonlyArray<Pick<LogSegment, 'text' | 'line'>> => {
	const lines = log.split('\n');
	const first = Math.max(lines.length - maxSearchedLines, 0);
	const candidates = lines
		.slice(first)
		.map((text, index) => ({text: stripVTControlCharacters(text).trim(), line: first + index + 1}))
		.filter(({text}) => !summaryPattern.test(text))
		.toReversed();
	return [...new Set(errorMarkers.flatMap(marker => candidates.filter(({text}) => marker.test(text))))];
};

export const explainUnrecognized = (log: string): Pick<ExplainedLog, 'findings' | 'chartError' | 'errorLine'> => {
	const findings = explainShortError(log);
	if (findings.length > 0) {
		return {findings};
	}

	const errorLines = listErrorLines(log);
	const isOneLine = !log.trim().includes('\n');
	for (const errorLine of errorLines.length === 0 && isOneLine ? [{text: log.trim(), line: 1}] : errorLines) {
		const chartError = findChartError(errorLine.text.slice(0, maxShortErrorLength));
		if (chartError !== null) {
			return {findings, chartError, errorLine};
		}
	}

	return {findings, ...(errorLines[0] !== undefined && {errorLine: errorLines[0]})};
};
