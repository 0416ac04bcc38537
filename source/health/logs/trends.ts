/** Decides whether the errors of a running container are a trend or noise. */
import {getTemplate, groupByTemplate, type LogEntry} from './entries.ts';
import {isError, isSpecific, isTolerated, reportsFinishedWork, reportsSuccess} from './errors.ts';
import {unreachablePattern} from './wording.ts';

const windowMs = 15 * 60_000;
const maxRecentErrors = 20;
const minErrors = 5;
/** A sample has room for only a few long stack traces. */
const minErrorLines = 100;
const minFailedRequestsInARow = 3;
const minErrorShare = 0.15;
const minDurationMs = 10_000;
const maxMeanIntervalMs = 90_000;
const burstRelevanceMs = 60_000;

/** Log times come from the node's clock, and the current time from the API server's. */
const clockToleranceMs = 10_000;

/** Servers log the mistakes of their clients, including probes and port scanners, as errors. */
const clientErrorPattern =
	/^(?!.*upstream).*(?:, client: |\[client )|\b(?:code|status|HTTP)[ =:]+404\b|\b404 not found|^Not Found: |RoutingError|TLS handshake error from|SSL handshake failure|startup packet|broken ?pipe|^ConnectionResetError|client (?:has )?(?:closed|disconnected)|^(?:role|database) "|^duplicate key|Invalid HTTP_HOST|DisallowedHost|ClientAbort|malformed request|\b(?:decod|pars|unmarshal)\w* (?:the )?(?:HTTP )?request\b/iu;

/** Programs expect these and try again. */
const expectedErrorPattern = /context cancell?ed|object has been modified|too old resource version|OptimisticLock/iu;

/** Most programs work without their telemetry and update checks. */
const optionalFeaturePattern =
	/\b(?:otel|otlp|opentelemetry|telemetry|jaeger|zipkin|tracing|statsd|sentry|profiler|usage (?:report|stats))|export\w* (?:\w+ )?(?:traces?|spans?)|traces? export|for updates?\b|update check/iu;
const probePathPattern = /(?:^|\/)_?(?:health|ready|readi|live|ping|metrics)(?:[yz]|ness|check)?(?:[/?]|$)/u;

export const isRoutine = ({level, request, lines}: LogEntry): boolean =>
	request === null ? level === 'debug' : probePathPattern.test(request.path) || lines[0]!.includes('kube-probe');

/** Clients and job runners that retry often log each failed attempt only as a warning. */
const isFailedAttempt = ({level, message, hasStackTrace}: LogEntry): boolean =>
	level === 'warning' &&
	(hasStackTrace || unreachablePattern.test(message) || /^[\w.:]+(?:Error|Exception): /u.test(message));

export const isApplicationError = (entry: LogEntry): boolean =>
	(isError(entry) || isFailedAttempt(entry)) &&
	(entry.request !== null || ![entry.message, entry.lines[0]!].some(text => clientErrorPattern.test(text)));

export const isAboutOptionalFeature = ({message}: LogEntry): boolean => optionalFeaturePattern.test(message);

export type ErrorTrend = {
	/** Whether errors are frequent and still occur. */
	readonly isSustained: boolean;
	/** Failed requests if they are the trend, and otherwise error entries. */
	readonly errors: readonly LogEntry[];
	/** The number of requests or entries since the first of `errors`. */
	readonly total: number;
	/** The error that best explains the trend. Null if the log has only failed requests. */
	readonly cause: LogEntry | null;
};

type LogWindow = {
	/** The end of the window in milliseconds since the epoch. */
	readonly now: number | null;
	readonly startedAt: number | null;
	/** What the container or its predecessor logged before the latest change. */
	readonly earlier?: readonly LogEntry[];
	/** Whether a server that rejects every request is taken to do so on purpose. */
	readonly expectsRejections?: boolean;
};

const showsRecovery = (entry: LogEntry): boolean => reportsSuccess(entry) || reportsFinishedWork(entry);

type Measurement = {
	readonly share: number;
	/** The number of errors since the program last recovered from earlier ones. */
	readonly count: number;
	readonly trailing: readonly LogEntry[];
	readonly hasPaused: boolean;
};

/** Describes the latest errors of a series by the entries between and after them. */
function measureSeries(series: readonly LogEntry[], errors: readonly LogEntry[]): Measurement {
	const positions = errors.slice(-maxRecentErrors).map(error => series.indexOf(error));
	const runs = positions.slice(1).map((position, index) => position - positions[index]! - 1);
	// The longest run may separate two incidents.
	const [longestRun = 0, usualRun = longestRun] = runs.toSorted((a, b) => b - a);
	const later = positions.slice(runs.lastIndexOf(longestRun) + 1);
	const successes = series.slice(later[0]! - longestRun, later[0]).filter(entry => showsRecovery(entry));
	const hasRecovered = runs.length >= minErrors && successes.length > 2 * (usualRun + 1);
	const trailing = series.slice(positions.at(-1)! + 1);
	const getShare = (count: number): number => count / (series.length - positions.at(-count)!);
	return {
		// An isolated error long ago must not dilute a trend that has just begun.
		share: Math.max(getShare(positions.length), getShare(Math.min(minErrors, positions.length)) / 2),
		count: hasRecovered ? later.length : errors.length,
		trailing,
		hasPaused: trailing.length > 2 * usualRun,
	};
}

/** A small share of errors counts too if an earlier log has none of them, although it is long enough to expect several. */
function isFrequent(share: number, errors: readonly LogEntry[], earlier: readonly LogEntry[] = []): boolean {
	const templates = new Set(errors.map(error => getTemplate(error)));
	const comparable = earlier.filter(entry => !isRoutine(entry));
	return (
		share >= minErrorShare ||
		(share * comparable.length >= minErrors && !comparable.some(entry => templates.has(getTemplate(entry))))
	);
}

/** Silence does not end this trend, because clients may have given up. */
function areRequestsFailing(requests: readonly LogEntry[], errors: readonly LogEntry[], {earlier}: LogWindow): boolean {
	if (errors.length < minFailedRequestsInARow) {
		return false;
	}

	const {share, count, hasPaused} = measureSeries(requests, errors);
	const areAllFailing = requests.slice(-minFailedRequestsInARow).every(request => isError(request));
	return areAllFailing || (count >= minErrors && isFrequent(share, errors, earlier) && !hasPaused);
}

function areErrorsSustained(
	entries: readonly LogEntry[],
	errors: readonly LogEntry[],
	{now, startedAt, earlier}: LogWindow,
): boolean {
	const required =
		errors.flatMap(({lines}) => lines).length >= minErrorLines
			? Math.min(minErrors, Math.max(2, errors.length))
			: minErrors;
	if (errors.length < required) {
		return false;
	}

	const {share, count, trailing, hasPaused} = measureSeries(
		entries.filter(entry => entry.request === null || !isError(entry)),
		errors,
	);
	if (
		count < required ||
		!isFrequent(share, errors, earlier) ||
		(hasPaused && (trailing.length >= 3 || trailing.some(entry => reportsSuccess(entry))))
	) {
		return false;
	}

	const times = errors.flatMap(({time}) => time ?? []);
	if (now === null || times.length === 0) {
		return !hasPaused;
	}

	const silenceMs = now - times.at(-1)!;
	const intervals = times
		.slice(1)
		.map((time, index) => time - times[index]!)
		.slice(-maxRecentErrors);
	const longestMs = Math.max(...intervals);
	if (times.at(-1)! - times[0]! < minDurationMs) {
		const isStartup = times.at(-1)! - (startedAt ?? 0) < minDurationMs + 2000;
		return !isStartup && silenceMs <= (hasPaused ? 2 * longestMs : burstRelevanceMs);
	}

	const isRegular = times.at(-1)! - times.at(-required)! <= (required - 1) * maxMeanIntervalMs;
	return isRegular && silenceMs <= (hasPaused ? 2 * longestMs : 3 * longestMs + clockToleranceMs);
}

/** Errors of a kind that has stopped, such as retries at startup, must not make a trend of a few unrelated ones. */
function dropResolved(entries: readonly LogEntry[], errors: readonly LogEntry[]): readonly LogEntry[] {
	const resolved = groupByTemplate(errors).filter(group => {
		const positions = group.map(error => entries.indexOf(error));
		const longestGap = Math.max(...positions.slice(1).map((position, index) => position - positions[index]!));
		const later = entries.slice(positions.at(-1)).filter(entry => !isError(entry));
		return group.length >= minErrors && later.length > Math.max(minErrors, 3 * longestGap);
	});
	const dropped = new Set(resolved.flat());
	return errors.filter(error => !dropped.has(error));
}

/** Prefers the most frequent error, unless it says little and another one came just before it. */
function findCause(errors: readonly LogEntry[]): LogEntry | null {
	const isInformative = (entry: LogEntry): boolean => isSpecific(entry) && entry.message.includes(' ');
	const groups = groupByTemplate(errors.slice(-maxRecentErrors));
	const maxCount = Math.max(...groups.map(({length}) => length));
	const frequent = groups.filter(({length}) => length > maxCount / 2).map(group => group.at(-1)!);
	return (
		frequent.find(entry => isInformative(entry)) ??
		errors.findLast(entry => isInformative(entry)) ??
		frequent[0] ??
		null
	);
}

const minRejectedRequests = 10;

/** Load balancers and monitors are often content with any answer. */
const monitorPattern = /health|GoogleHC|prometheus|blackbox|uptime|pingdom|monitor/iu;

/** Whether a server answers every request with the same 401, 403 or 404. A scanner, in contrast, tries many paths. */
export function rejectsEveryRequest(log: readonly LogEntry[]): boolean {
	const requests = log.filter(
		entry => entry.request !== null && !isRoutine(entry) && !monitorPattern.test(entry.lines[0]!),
	);
	const recent = requests.slice(-2 * minRejectedRequests);
	const status = recent[0]?.request!.status ?? 0;
	return (
		recent.length >= minRejectedRequests &&
		[401, 403, 404].includes(status) &&
		recent.every(({request}) => request!.status === status) &&
		groupByTemplate(recent).length <= recent.length / 4
	);
}

/** An expired session, a deleted item, a rate limit or an impatient client explains these for a single path. */
const ordinaryRejections: ReadonlySet<number> = new Set([401, 403, 404, 409, 410, 429, 499]);

/** Lists the latest requests for a path that used to succeed, if the server has rejected them all, as with 413. */
export function listNewlyRejected(log: readonly LogEntry[]): readonly LogEntry[] {
	const byPath = Map.groupBy(
		log.filter(entry => entry.request !== null && !isRoutine(entry)),
		({request}) => request!.path.split('?')[0],
	);
	for (const requests of byPath.values()) {
		const accepted = requests.findLastIndex(({request}) => request!.status < 400);
		const rejected = requests
			.slice(accepted + 1)
			.filter(({request}) => request!.status < 500 && !ordinaryRejections.has(request!.status));
		if (accepted !== -1 && rejected.length >= minRejectedRequests) {
			return rejected;
		}
	}

	return [];
}

/** Returns null if the container logged no error in the last 15 minutes. */
export function findErrorTrend(log: readonly LogEntry[], window: LogWindow): ErrorTrend | null {
	const relevant = log.filter(entry => !isRoutine(entry));
	const entries = relevant.filter(({time}) => time === null || time >= (window.now ?? 0) - windowMs);
	const requests = entries.filter(({request}) => request !== null);
	const rejected =
		window.expectsRejections !== true && rejectsEveryRequest(requests)
			? requests.slice(requests.findLastIndex(({request}) => request!.status < 400) + 1)
			: listNewlyRejected(requests);
	const isRejecting = rejected.length > 0;
	const failedRequests = isRejecting ? rejected : requests.filter(request => isError(request));
	const logged = entries.filter(entry => entry.request === null && isApplicationError(entry));
	const unexpected = logged.filter(entry => !isTolerated(entry) && !expectedErrorPattern.test(entry.message));
	const {essential = [], optional = []} = Object.groupBy(dropResolved(entries, unexpected), entry =>
		isAboutOptionalFeature(entry) ? 'optional' : 'essential',
	);
	const sustained = [essential, optional].find(series => areErrorsSustained(entries, series, window));
	const isFailing = isRejecting || areRequestsFailing(requests, failedRequests, window);
	const [series, errors] =
		isFailing || logged.length === 0 ? [requests, failedRequests] : [entries, sustained ?? logged];
	// What looks like the mistake of a client cannot raise an alarm, but may explain requests that fail.
	const dismissed = entries.filter(entry => isFailing && entry.request === null && isError(entry));
	const causes = [isFailing ? essential : sustained, essential, logged, dismissed].find(
		items => (items?.length ?? 0) > 0,
	);
	return errors.length === 0
		? null
		: {
				isSustained: isFailing || sustained !== undefined,
				errors,
				total: series.length - series.indexOf(errors[0]!),
				cause: findCause(causes ?? []),
			};
}

/** Whether an earlier log already had the same errors until its end, at no less than half the rate. */
export function continuesTrend(trend: ErrorTrend, earlierLog: readonly LogEntry[]): boolean {
	const earlier = findErrorTrend(earlierLog, {now: null, startedAt: null});
	if (earlier?.isSustained !== true) {
		return false;
	}

	const templates = new Set(earlier.errors.map(error => getTemplate(error)));
	const newErrors = trend.errors.filter(error => !templates.has(getTemplate(error)));
	return (
		newErrors.length < minFailedRequestsInARow &&
		trend.errors.length / trend.total <=
			(2 * earlier.errors.length) / earlierLog.filter(entry => !isRoutine(entry)).length
	);
}
