/** What can still be said about a log in which no error of a release was recognized. */
import {stripVTControlCharacters} from 'node:util';
import {findChartError} from './chart-errors.ts';
import {classifyMessage} from './classify.ts';
import {explainLog, type ExplainedLog} from './explain-log.ts';
import type {ExplainFinding, LogSegment} from './types.ts';

const helmPrefix = 'Error: UPGRADE FAILED: ';
const maxShortErrorLength = 1000;

/**
 * Texts such as "context deadline exceeded" could come from any program in a long log. If one is all that the user
 * pasted, and no other program's name precedes it, it is taken as Helm's.
 */
const explainShortError = (text: string): readonly ExplainFinding[] => {
	const message = helmPrefix + text.replace(/^Error: /u, '');
	const isBare = classifyMessage(message).some(({from}) =>
		/^(?:etcdserver: |net\/http: |(?:Get|Post|Put|Patch) "https.*|[a-z]+s(?:\.\S+)? "[^"]+" )?$/u.test(
			message.slice(helmPrefix.length, from),
		),
	);
	return isBare
		? explainLog(message).map(finding => ({
				...finding,
				confidence: finding.confidence === 'certain' ? 'likely' : finding.confidence,
				text,
				clause: finding.clause.replace(helmPrefix, ''),
			}))
		: [];
};

const helmFailurePattern = /\b(?:UPGRADE|INSTALLATION) FAILED/u;

/** From the strongest sign of an error to the weakest. */
const errorMarkers = [
	helmFailurePattern,
	/Error:|\b(?:error|err|fatal|panic):/u,
	/\b(?:error|erro|fatal|fata)\b/iu,
	/\b(?:failed|cannot|unable to|denied|invalid|not found|timed out)\b/iu,
];

/** These lines report that something failed, or that nothing did, but not why. */
const summaryPattern =
	/exit(?:ed with)? (?:code|status):? \d+\W*$|\] Error \d+$|exited with error|\b(?:0|no) (?:\S+ )?(?:errors?|failed)|failed=0/iu;

/** A run ends soon after its error. */
const maxSearchedLines = 5000;

/** Returns the most likely line first. Among equals, that is the last one. Errors before a success do not count. */
const listErrorLines = (log: string): ReadonlyArray<Pick<LogSegment, 'text' | 'line'>> => {
	const lines = log.split('\n');
	const first = Math.max(
		lines.length - maxSearchedLines,
		lines.findLastIndex(line => line.includes('STATUS: deployed')) + 1,
	);
	const candidates = lines
		.slice(first)
		.map((text, index) => ({text: stripVTControlCharacters(text).trim(), line: first + index + 1}))
		.filter(({text}) => !summaryPattern.test(text))
		.toReversed();
	return [...new Set(errorMarkers.flatMap(marker => candidates.filter(({text}) => marker.test(text))))];
};

export const explainUnrecognized = (log: string): Pick<ExplainedLog, 'findings' | 'chartError' | 'errorLine'> => {
	const text = log.trim();
	const isShort = text.length <= maxShortErrorLength && !text.includes('\n');
	const findings = isShort ? explainShortError(text) : [];
	if (findings.length > 0) {
		return {findings};
	}

	const errorLines = listErrorLines(log);
	// Helm's own last error decides. An earlier failure to get the chart may have been retried.
	const candidates = helmFailurePattern.test(errorLines[0]?.text ?? '') ? errorLines.slice(0, 1) : errorLines;
	for (const errorLine of isShort && errorLines.length === 0 ? [{text, line: 1}] : candidates) {
		const chartError = findChartError((isShort ? 'Error: ' : '') + errorLine.text.slice(0, maxShortErrorLength));
		if (chartError !== null) {
			return {findings, chartError, errorLine};
		}
	}

	return {findings, ...(errorLines[0] !== undefined && {errorLine: errorLines[0]})};
};
