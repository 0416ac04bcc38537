/** Chooses the entries to show beside the one in a headline, which may be the wrong one. */
import type {LogEntry} from './entries.ts';
import {haveSameSubject, isError, isSpecific, isTolerated, usagePattern} from './errors.ts';
import {isWrapper, listSpecificWords, mentionsError, statesReason} from './wording.ts';

const maxAgeMs = 60_000;
const maxCandidates = 60;

/** An entry adds nothing if a smaller share of its words is new. */
const minNewWordShare = 0.25;

function rate(entry: LogEntry, headline: LogEntry, distance: number): number {
	const {message, level, hasStackTrace} = entry;
	const isComplaint = level === 'warning' || mentionsError(message);
	const severity = isError(entry) ? 4 : isComplaint ? 1.5 : 0;
	// What a program printed just before an error names the file or server, and a plain line after it goes on.
	const isNeighbor =
		(distance === -1 && /\w[/:=]\w/u.test(message)) ||
		(distance >= -2 && distance < 0 && level === null && !statesReason(headline.message)) ||
		(distance > 0 && distance <= 2 && level === null);
	if ((severity === 0 && !isNeighbor) || usagePattern.test(message)) {
		return 0;
	}

	return (
		severity +
		Number(isNeighbor) +
		Number(hasStackTrace) +
		Number(haveSameSubject(entry, headline)) +
		2 * Number(statesReason(message)) -
		3 * Number(isTolerated(entry)) -
		(severity > 0 && isWrapper(message) ? 4.5 : 0) -
		Math.abs(distance) / 100
	);
}

/** Drops the entries that only repeat an earlier one in other words or numbers. */
export function dropRepetitions(entries: readonly LogEntry[]): readonly LogEntry[] {
	const seen = new Set<string>();
	return entries.filter(({message}, index) => {
		const words = new Set(listSpecificWords(message));
		const isNew = index === 0 || [...words].filter(word => !seen.has(word)).length > words.size * minNewWordShare;
		for (const word of isNew ? words : []) {
			seen.add(word);
		}

		return isNew;
	});
}

/** The other entries near the end of a failed run that say something about it, best first. */
export function rankSupportingEntries(log: readonly LogEntry[], headline: LogEntry): readonly LogEntry[] {
	const position = log.findLastIndex(({lines}) => lines.at(-1) === headline.lines.at(-1));
	return log
		.map((entry, index) => ({entry, distance: index - position}))
		.filter(
			({entry, distance}) =>
				distance !== 0 && entry.request === null && entry.level !== 'debug' && isSpecific(entry),
		)
		.filter(({entry}) => (headline.time ?? 0) - (entry.time ?? 0) <= maxAgeMs)
		.slice(-maxCandidates)
		.map(({entry, distance}) => ({entry, score: rate(entry, headline, distance)}))
		.filter(({score}) => score > 0)
		.toSorted((a, b) => b.score - a.score)
		.map(({entry}) => entry);
}
