/** Finds the entry of a log that explains a failure. */
import type {LogEntry} from './entries.ts';
import {errorPattern, isGeneric, isWrapper, listSpecificWords, mentionsError, statesReason} from './wording.ts';

/** Wording that is common in healthy logs too, but explains an exit. */
const complaintPattern =
	/\b(?:unknown|missing|required?s?|must|not set|no longer|incompatible|corrupt\w*|expired|bad)\b/iu;

const systemErrorPattern = /permission denied|no such file|read-only file|no space left|already in use|not permitted/iu;
const toleratedPattern = /\b(?:ignor(?:ed|ing)|continuing|skipping|falling back|using defaults?|non-?fatal)\b/iu;
const refersToLogPattern = /contains errors|(?:see|check) (?:the )?(?:above|previous|logs? for)/iu;
const retryPattern = /\b(?:retrying|will retry|trying again)\b/iu;
export const usagePattern =
	/^(?:usage\b|options\b|flags:|--|-\w+(?: |$))|^(?:try|run|see|use) .*--help|^for more (?:info|details)/iu;
const successPattern =
	/(?<!not )\b(?:(?:re)?connected|established|ready|listening|serving|started|recovered|succe\w+)\b/iu;

const completionPattern =
	/(?<!not )\b(?:succe\w+|done|ok|complete[d]?|finished|processed|handled|served|saved|sent|stored|written|synced|reconciled|flushed)\b/iu;

export const isSpecific = ({message}: LogEntry): boolean => !isGeneric(message);

const reports = (pattern: RegExp, entry: LogEntry): boolean =>
	entry.request === null
		? pattern.test(entry.message) && !isError(entry) && !mentionsError(entry.message)
		: entry.request.status < 400;

export const reportsSuccess = (entry: LogEntry): boolean => reports(successPattern, entry);
export const reportsFinishedWork = (entry: LogEntry): boolean => reports(completionPattern, entry);

/** Whether the application says that it carries on without what failed. */
export const isTolerated = ({message, level}: LogEntry): boolean => level !== 'fatal' && toleratedPattern.test(message);

export function isError(entry: LogEntry): boolean {
	const {level, request, message} = entry;
	if (request !== null) {
		return request.status >= 500;
	}

	return level === null
		? mentionsError(entry.message) && !/\bwarn|Warning\b/iu.test(message)
		: level === 'error' || level === 'fatal';
}

const maxEntriesBetweenErrors = 8;
const maxPauseBetweenErrorsMs = 5000;

export function haveSameSubject(a: LogEntry, b: LogEntry): boolean {
	const words = new Set(listSpecificWords(b.message));
	return listSpecificWords(a.message).some(word => word.length > 4 && words.has(word) && !errorPattern.test(word));
}

/**
 * Whether an entry is part of the same failure as the next error, or as the exit if there is none. An application that
 * went on working has outlived an error, unless the next one is about the same thing.
 */
function leadsTo(entry: LogEntry, next: LogEntry | undefined, isAdjacent: boolean): boolean {
	if (next === undefined) {
		return isError(entry) || (isAdjacent && entry.level === null && complaintPattern.test(entry.message));
	}

	if (isAdjacent && refersToLogPattern.test(next.message)) {
		return mentionsError(entry.message) || !progressPattern.test(entry.message);
	}

	return isError(entry)
		? isAdjacent || haveSameSubject(entry, next)
		: isAdjacent && mentionsError(entry.message) && haveSameSubject(entry, next);
}

/** Returns the errors with which a log ends. */
function listFinalErrors(entries: readonly LogEntry[]): readonly LogEntry[] {
	const errors: LogEntry[] = [];
	let progress = 0;
	for (const entry of entries.toReversed()) {
		const pauseMs = ((errors[0] ?? entries.at(-1)!).time ?? 0) - (entry.time ?? 0);
		const next = errors.find(error => isSpecific(error));
		const isDistant = pauseMs > maxPauseBetweenErrorsMs && (next !== undefined || progress > 1);
		if (
			isDistant ||
			(next !== undefined && progress > maxEntriesBetweenErrors) ||
			(errors.length > 0 && reportsSuccess(entry))
		) {
			break;
		}

		if (!isTolerated(entry) && leadsTo(entry, next, progress === 0)) {
			errors.unshift(entry);
			progress = 0;
		} else if (entry.level !== 'warning' && isSpecific(entry)) {
			progress++;
		}
	}

	return errors;
}

/** `starting`, `Loaded 3 plugins` or `web v1.2.3`. */
const progressPattern =
	/^\W*(?!missing|nothing|refusing|expected)(?:\w{3,}(?:ing|ed)|using)\b\S*(?: \S+){0,5}$|^\S+ (?:version )?v?\d+\.\d|\b(?:starting|done|ok)\W*$|\.{3}$/iu;
const maxParagraphLines = 10;
const maxParagraphDurationMs = 100;

/** A program that gives no error often prints a few plain lines at once, and starts with the cause. */
function findLastParagraph(entries: readonly LogEntry[]): LogEntry | null {
	const last = entries.at(-1);
	if (last === undefined) {
		return null;
	}

	const isPlain = ({level, message, lines, time}: LogEntry): boolean =>
		level === null &&
		lines[0]!.startsWith(message.slice(0, 3)) &&
		!progressPattern.test(message) &&
		(last.time ?? 0) - (time ?? 0) <= maxParagraphDurationMs;
	const paragraph = entries.slice(entries.findLastIndex(entry => !isPlain(entry)) + 1);
	return paragraph.length === 0 || paragraph.length > maxParagraphLines
		? last
		: {
				...last,
				message: paragraph.map(({message}) => message).join(' '),
				lines: paragraph.flatMap(({lines}) => lines),
			};
}

export type ExitExplanation = {
	readonly entry: LogEntry;
	/** False if the entry is only the last thing that the application said. */
	readonly isError: boolean;
	/** The other errors with which the log ends. */
	readonly related: readonly LogEntry[];
};

/** Picks the first specific error with which a run ended, or else its last meaningful entry. */
export function explainExit(log: readonly LogEntry[]): ExitExplanation | null {
	const entries = log.filter(({message, request}) => request === null && !usagePattern.test(message));
	const errors = listFinalErrors(entries);
	const specific = errors.filter(error => isSpecific(error));
	const meaningful = entries.filter(item => isSpecific(item) && item.level !== 'debug');
	// Some programs log the cause as a warning or notice, and only the exit as an error.
	const understated = meaningful
		.slice(-3)
		.find(item => errors.length > 0 && mentionsError(item.message) && !isTolerated(item));
	const chosen = chooseError(specific) ?? understated;
	const error = findReason(entries, chosen ?? errors[0]) ?? chosen;
	const entry = error ?? findLastParagraph(meaningful) ?? errors[0] ?? log.at(-1);
	return entry === undefined
		? null
		: {
				entry,
				isError: error !== undefined || mentionsError(entry.message),
				related: errors.filter(other => other !== entry),
			};
}

const maxConsequenceDelayMs = 1000;
const maxReasonDistance = 30;
const maxReasonDelayMs = 10_000;

/** If an error does not say why, another close to it may, even at a lower level. */
function findReason(entries: readonly LogEntry[], error: LogEntry | undefined): LogEntry | undefined {
	if (error === undefined || statesReason(error.message)) {
		return undefined;
	}

	const index = entries.indexOf(error);
	const lastSuccess = entries.slice(0, index).findLastIndex(entry => reportsSuccess(entry));
	const isWrapping = isWrapper(error.message);
	// What follows a specific error is its consequence.
	const candidates = entries
		.slice(0, isWrapping ? undefined : index)
		.filter((entry, position) => {
			const delayMs = (error.time ?? 0) - (entry.time ?? 0);
			// A supervisor can report its own progress while a worker crashes.
			const isOutlived = position < lastSuccess && !(entry.hasStackTrace && delayMs <= maxConsequenceDelayMs);
			return (
				position >= index - maxReasonDistance &&
				delayMs <= maxReasonDelayMs &&
				!isOutlived &&
				!isTolerated(entry)
			);
		})
		.filter(entry => entry !== error && (isError(entry) || mentionsError(entry.message)))
		.filter(entry =>
			isWrapping
				? !isWrapper(entry.message) && (isError(entry) || statesReason(entry.message))
				: !error.hasStackTrace &&
					entry.level !== 'warning' &&
					haveSameSubject(entry, error) &&
					statesReason([entry.message, ...entry.context].join(' ')),
		);
	return (
		candidates.find(entry => isError(entry) && statesReason(entry.message)) ??
		candidates.find(entry => isError(entry)) ??
		candidates.at(-1)
	);
}

/** The first error, unless another about the same thing adds the operating system's reason. */
const findMostSpecific = (errors: readonly LogEntry[]): LogEntry | undefined =>
	errors.find(error => systemErrorPattern.test(error.message) && haveSameSubject(error, errors[0]!)) ?? errors[0];

/** A fatal error outranks earlier ones, unless it follows one at once and is not an unrelated stack trace. */
function chooseError(errors: readonly LogEntry[]): LogEntry | undefined {
	const final = errors.filter(({message}) => !retryPattern.test(message));
	const fatal = final.find(({level}) => level === 'fatal');
	if (fatal === undefined) {
		return findMostSpecific(final) ?? errors[0];
	}

	const isCause = (error: LogEntry): boolean =>
		error.level !== null &&
		(error.time === null
			? haveSameSubject(error, fatal) || refersToLogPattern.test(fatal.message)
			: (fatal.time ?? 0) - error.time <= maxConsequenceDelayMs) &&
		(fatal.lines.length === 1 || error.lines.length > 1 || haveSameSubject(error, fatal));
	return findMostSpecific(
		final.slice(0, final.indexOf(fatal) + 1).filter(error => error === fatal || isCause(error)),
	);
}
