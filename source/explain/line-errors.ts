/** The errors of a log that match no runbook rule. */
import {stripVTControlCharacters} from 'node:util';
import {uniqueBy} from '../shared/compact.ts';
import {argoErrors} from './argo-errors.ts';
import type {ErrorCause} from './causes.ts';
import {findChartError} from './chart-errors.ts';
import {classifyMessage} from './classify.ts';
import {extractInnermostError} from './error-text.ts';
import {explainLog, type ScannedLog} from './explain-log.ts';
import type {ExplainFinding, LogSegment} from './types.ts';

type LogLine = Pick<LogSegment, 'text' | 'line'>;

/** `cause` is null if the error is not recognized. The text is not redacted. */
export type LineError = LogLine & {readonly cause: ErrorCause | null};

/** Of `otherErrors`, the one that most likely ended the run comes first. */
export type ExplainedLog = ScannedLog & {readonly otherErrors: readonly LineError[]};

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
	...argoErrors.map(({pattern}) => pattern),
];

/** These lines report that something failed, or that nothing did, but not why. */
const summaryPattern =
	/exit(?:ed with)? (?:code|status):? \d+\W*$|\] Error \d+$|exited with error|\b(?:0|no) (?:\S+ )?(?:errors?|failed)|failed=0/iu;

/** A run ends soon after its error. */
const maxSearchedLines = 5000;

const maxLineErrors = 200;
const maxWrappedLines = 12;

/** Unfolds the `message` of a condition that kubectl printed as YAML. */
function readLine(lines: readonly string[], index: number): string {
	const indent = /^[ -]*(?=message: )/u.exec(lines[index]!)?.[0].length;
	const following = indent === undefined ? [] : lines.slice(index + 1, index + maxWrappedLines);
	const end = following.findIndex(line => line.search(/\S/u) <= indent!);
	const parts = [lines[index]!, ...(end === -1 ? following : following.slice(0, end))];
	return parts.map(part => stripVTControlCharacters(part).trim()).join(' ');
}

/** Argo CD quotes a command line of many kilobytes between its own words and the reason. */
const keepEnds = (text: string): string =>
	text.length > 2 * maxShortErrorLength
		? `${text.slice(0, maxShortErrorLength)} ${text.slice(-maxShortErrorLength)}`
		: text;

/** Returns the most likely line first. Among equals, that is the last one. Errors before a success do not count. */
const listErrorLines = (lines: readonly string[]): readonly LogLine[] => {
	const first = Math.max(
		lines.length - maxSearchedLines,
		lines.findLastIndex(line => line.includes('STATUS: deployed')) + 1,
	);
	const candidates = lines
		.slice(first)
		.map((_, index) => ({text: readLine(lines, first + index), line: first + index + 1}))
		.filter(({text}) => !summaryPattern.test(text))
		.toReversed();
	return [...new Set(errorMarkers.flatMap(marker => candidates.filter(({text}) => marker.test(keepEnds(text)))))];
};

/** A finding stands for every repetition of its error, and for all the lines over which that is wrapped. */
function isPartOfFinding(
	{text, line, cause}: LineError,
	lines: readonly string[],
	findings: readonly ExplainFinding[],
): boolean {
	if (
		findings.some(finding => finding.line === line || finding.text.includes(extractInnermostError(keepEnds(text))))
	) {
		return true;
	}

	// The words that identify an error may follow its first line.
	const following = cause === null ? lines.slice(line, line + maxWrappedLines) : [];
	const next = following.findIndex(other => other.includes('Error:'));
	const message = [lines[line - 1], ...(next === -1 ? following : following.slice(0, next))].join('\n');
	return findings.length > 0 && [text, message].some(candidate => explainLog(candidate).length > 0);
}

/** Retries of one error differ in their timestamps and ports. */
const getErrorKey = ({text, cause}: LineError): string =>
	JSON.stringify([cause?.code, text.replace(/^.*?Error: /u, '').replaceAll(/[\d:.]{5,}/gu, '')]);

/** The line of a folded message is a candidate by itself too. */
const isContinuation = (error: LineError, other: LineError): boolean =>
	other.line < error.line &&
	error.line < other.line + maxWrappedLines &&
	other.text !== error.text &&
	other.text.includes(error.text);

/** Adds what the search for known release errors has left of a log. */
export function explainRemainder(
	log: string,
	findings: readonly ExplainFinding[],
): Pick<ExplainedLog, 'findings' | 'otherErrors'> & {readonly isWhole?: false} {
	const text = log.trim();
	const isShort = findings.length === 0 && text.length <= maxShortErrorLength && !text.includes('\n');
	const assumed = isShort ? explainShortError(text) : [];
	if (assumed.length > 0) {
		return {findings: assumed, otherErrors: []};
	}

	const lines = log.split('\n');
	const errorLines = listErrorLines(lines);
	const errors = (isShort && errorLines.length === 0 ? [{text, line: 1}] : errorLines)
		.map(line => ({...line, cause: findChartError((isShort ? 'Error: ' : '') + keepEnds(line.text))}))
		.filter(error => error.cause !== null || helmFailurePattern.test(error.text));
	const distinct = uniqueBy(errors, getErrorKey);
	const otherErrors = distinct
		.slice(0, maxLineErrors)
		.filter(
			error => !errors.some(other => isContinuation(error, other)) && !isPartOfFinding(error, lines, findings),
		);
	if (findings.length + otherErrors.length > 0) {
		return {findings, otherErrors, ...(distinct.length > maxLineErrors && {isWhole: false})};
	}

	return {findings, otherErrors: errorLines.slice(0, 1).map(line => ({...line, cause: null}))};
}
