/** Healthy programs log errors too. A trend of errors is a failure only if something else supports that. */
import {getTemplate, groupByTemplate, type LogEntry} from './entries.ts';
import {isError, reportsFinishedWork} from './errors.ts';
import {isAboutOptionalFeature, isRoutine, type ErrorTrend} from './trends.ts';
import {unreachablePattern} from './wording.ts';

export type Support = 'requests-fail' | 'new' | 'calls-fail' | 'nothing-succeeds';

/** The error of a request handler, in a program that has no access log. */
const handlerErrorPattern =
	/\brequest\b|servlet|Internal Server Error|ASGI application|Exception on \/|panic serving/iu;

/** A database, API or disk rejects what the program asks of it. */
const rejectionPattern =
	/authentication failed|access denied|unauthorized|forbidden|permission denied|NOAUTH|WRONGPASS|x509|certificate|PKIX|(?:relation|column|table|database) \S+ (?:does(?: not|n't) exist|not found)|(?:no such|unknown) (?:table|column)|no space left|read.?only|too many (?:open|conn|clients)|out of ?memory|(?:HTTP|status|code)\D{1,8}5\d\d\b|\b50\d (?:Internal Server|Bad Gateway|Gateway Time)/iu;

/** Probes and clients that go away cause these in a healthy server. */
const hangUpPattern =
	/\bEOF\b|end of (?:file|stream|input)|hang up|reset by peer|ECONNRESET|handshake|connection (?:reset|closed|aborted)/iu;

/** How many errors an earlier log would have had at today's rate, for their absence to mean something. */
const minExpectedErrors = 3;

const getDurationMs = (entries: readonly LogEntry[]): number => (entries.at(-1)?.time ?? 0) - (entries[0]?.time ?? 0);

/** An earlier log that is short, or was rotated away, shows nothing. */
function areNew({errors, total}: ErrorTrend, earlierLogs: ReadonlyArray<readonly LogEntry[]>): boolean {
	const templates = new Set(errors.map(error => getTemplate(error)));
	const intervalMs = Math.max(1000, getDurationMs(errors) / errors.length);
	return (
		!earlierLogs.flat().some(entry => templates.has(getTemplate(entry))) &&
		earlierLogs.some(
			log =>
				Math.max(
					(log.filter(entry => !isRoutine(entry)).length * errors.length) / total,
					getDurationMs(log) / intervalMs,
				) >= minExpectedErrors,
		)
	);
}

/** The entries since the first error that report finished work. */
export const listSuccesses = ({errors}: ErrorTrend, log: readonly LogEntry[]): readonly LogEntry[] =>
	log.slice(log.indexOf(errors[0]!)).filter(entry => !isRoutine(entry) && reportsFinishedWork(entry));

/** The messages of a start report success too, but only once. */
const listRepeatedSuccesses = (log: readonly LogEntry[]): readonly LogEntry[] =>
	groupByTemplate(log.filter(entry => reportsFinishedWork(entry)))
		.toSorted((a, b) => b.length - a.length)
		.find(({length}) => length >= minExpectedErrors) ?? [];

/** `earlierLogs` are from before the latest revision. Returns null if the logs alone give no support. */
export function findSupport(
	trend: ErrorTrend,
	log: readonly LogEntry[],
	earlierLogs: ReadonlyArray<readonly LogEntry[]>,
): Support | null {
	const {errors, cause} = trend;
	if (errors[0]!.request !== null) {
		return 'requests-fail';
	}

	if (isAboutOptionalFeature(errors[0]!)) {
		return areNew(trend, earlierLogs) ? 'new' : null;
	}

	// The log itself can show the time before the first error.
	const before = log.slice(
		0,
		Math.max(
			0,
			log.findIndex(entry => getTemplate(entry) === getTemplate(errors[0]!)),
		),
	);
	if (areNew(trend, [...earlierLogs, listRepeatedSuccesses(before)])) {
		return 'new';
	}

	const successes = listSuccesses(trend, log);
	const servesRequests =
		successes.some(({request}) => request !== null) && !log.some(entry => entry.request !== null && isError(entry));
	if (servesRequests || cause === null) {
		return null;
	}

	const text = [cause.message, ...cause.context].join('\n');
	if (unreachablePattern.test(text) || rejectionPattern.test(text)) {
		return 'calls-fail';
	}

	if (cause.hasStackTrace && handlerErrorPattern.test(cause.lines[0]!)) {
		return 'requests-fail';
	}

	const isFailedWork =
		cause.hasStackTrace || /\b(?:fail|cannot|unable|could ?n.t|error \w+ing\b)/iu.test(cause.message);
	const isCertain = cause.level !== 'warning' && !hangUpPattern.test(cause.message);
	return isFailedWork && isCertain && successes.length === 0 ? 'nothing-succeeds' : null;
}
