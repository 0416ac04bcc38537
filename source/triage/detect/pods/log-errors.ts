/** Finds workloads whose pods are ready but do not work. */
import {groupByTemplate} from '../../../health/logs/entries.ts';
import {findSupport, listSuccesses, type Support} from '../../../health/logs/support.ts';
import {isError} from '../../../health/logs/errors.ts';
import {continuesTrend, isRoutine, isApplicationError, type ErrorTrend} from '../../../health/logs/trends.ts';
import type {ContainerLog} from '../../../health/types.ts';
import {isPodReady} from '../../../kubernetes/fields.ts';
import {formatCount} from '../../../shared/format.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {findDependencies} from '../../resources/dependencies.ts';
import type {Facts, Workload} from '../../types.ts';
import {createCause, formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause} from '../../causes/types.ts';
import {joinEntries, quoteEntries, shortenError, summarizeLogError} from './crash-output.ts';
import {findSymptomOf} from '../../evidence/symptoms.ts';
import {
	getLogEntries,
	listEarlierLogs,
	listLogTrends,
	longStandingMs,
	type LogTrend,
} from '../../evidence/log-entries.ts';
import {offerFsGroup} from './fixes.ts';

type Sample = {
	readonly log: ContainerLog;
	readonly trend: ErrorTrend;
	/** Null if nothing in the logs shows that the errors do harm. */
	readonly support: Support | null;
	/** The time of the first of the same errors before the latest revision, if there were any. */
	readonly earlierSince: number | null;
	/** The errors ended before the latest revision was deployed. */
	readonly isPast: boolean;
	/** Nearly every request has failed since the first error, in every pod that was read. */
	readonly isDown: boolean;
};

const minFailedRequests = 5;
const minFailedShare = 0.9;

function failsEveryRequest(facts: Facts, {logs = []}: Workload, {source}: ContainerLog, {errors}: ErrorTrend): boolean {
	const requests = logs
		.filter(log => log.purpose === 'sample' && log.source.container === source.container)
		.flatMap(log => getLogEntries(facts, log))
		.filter(entry => entry.request !== null && !isRoutine(entry) && (entry.time ?? 0) >= (errors[0]!.time ?? 0));
	const failed = requests.filter(entry => isError(entry) || entry.request!.status === errors[0]!.request?.status);
	return failed.length >= Math.max(minFailedRequests, minFailedShare * requests.length);
}

function evaluateSample(facts: Facts, workload: Workload, {log, isPast, ...trend}: LogTrend): Sample {
	const earlierLogs = listEarlierLogs(facts, workload, log.source.container);
	const entries = getLogEntries(facts, log);
	const earlier = earlierLogs.find(item => continuesTrend(trend, item));
	const earlierSince = earlier?.find(entry => isApplicationError(entry))?.time ?? null;
	const support = trend.isSustained && !isPast ? findSupport(trend, entries, earlierLogs) : null;
	// Old errors are still an incident if little else happens, unless the application has lived with them for a day.
	const isOutage =
		trend.errors.length > trend.total / 2 &&
		(trend.errors[0]!.request !== null ||
			(support !== 'nothing-succeeds' &&
				listSuccesses(trend, entries).length === 0 &&
				(facts.now ?? 0) - (earlierSince ?? 0) < longStandingMs));
	const isDown = failsEveryRequest(facts, workload, log, trend);
	return {log, trend, earlierSince, isPast, isDown, support: earlierSince === null || isOutage ? support : null};
}

function findWorstSample(facts: Facts, workload: Workload): Sample | undefined {
	const samples = listLogTrends(facts, workload).map(trend => evaluateSample(facts, workload, trend));
	const sustained = samples.filter(({trend}) => trend.isSustained);
	return sustained.find(({support}) => support !== null) ?? sustained[0] ?? samples[0];
}

function describeSample(
	{trend: {errors, isSustained, total}, support, earlierSince, isPast, isDown}: Sample,
	isDependencyBroken: boolean,
): {readonly symptom: string; readonly impact: Cause['impact']} {
	const {request} = errors.at(-1)!;
	const noun = errors.every(({level}) => level === 'warning') ? 'warning' : 'error';
	const rate =
		request === null
			? `${errors.length} of its last ${total} log entries are ${noun}s`
			: `${errors.length} of its last ${total} requests failed`;
	if (!isSustained) {
		return {
			symptom: `logged ${formatCount(errors.length, request === null ? noun : 'failed request')}`,
			impact: {
				level: 'info',
				summary: `The ${noun}s have stopped, are too few to be a trend, or are of a routine kind.`,
			},
		};
	}

	if (isPast) {
		return {
			symptom: `logged ${formatCount(errors.length, request === null ? noun : 'failed request')} until the latest revision`,
			impact: {level: 'info', summary: 'It has logged none since, but has not been seen to work either.'},
		};
	}

	const symptom = request === null ? `keeps logging ${noun}s` : `answers HTTP ${request.status}`;
	if (support !== null || isDependencyBroken) {
		const age = support === 'new' ? ' An earlier log has none of them.' : '';
		return {
			symptom: `is ready but ${symptom}`,
			impact: {level: isDown ? 'outage' : 'degraded', summary: `The pod is ready, but ${rate}.${age}`},
		};
	}

	const doubt =
		'It is unknown whether they are new or affect users: no failed request was seen, and there is too little earlier log to compare with.';
	return earlierSince === null
		? {symptom, impact: {level: 'info', summary: `${rate}. ${doubt}`}}
		: {
				symptom: `${symptom}, as it did before`,
				impact: {level: 'info', summary: `${rate}. They predate the latest revision or the last 24 hours.`},
			};
}

/** Whether the errors name a Service that is missing or has no ready pods. */
const hasBrokenDependency = (facts: Facts, client: Cause): boolean =>
	findDependencies(facts, client).some(({live, pods, isConfirmed}) =>
		live === null ? isConfirmed === true : pods?.every(pod => !isPodReady(pod)) === true,
	);

function reportSample(facts: Facts, workload: Workload, sample: Sample, isDependencyBroken: boolean): Cause {
	const {pod, container} = sample.log.source;
	const {errors, cause, isSustained} = sample.trend;
	const {symptom, impact} = describeSample(sample, isDependencyBroken);
	const entries = [...(cause === null ? [] : [cause]), ...errors];
	const detail =
		cause === null
			? ` on ${shortenError(errors.at(-1)!.request?.path ?? '')}`
			: `: ${summarizeLogError(cause.message)}`;
	const times = entries.flatMap(({time}) => time ?? []);
	const formatAgo = (time: number): string => formatShortDuration(Math.max(0, (facts.now ?? time) - time) / 1000);
	const period =
		times.length === 0 ? '' : ` from ${formatAgo(Math.min(...times))} to ${formatAgo(Math.max(...times))} ago`;
	// In a full sample, the errors may have begun before its first line.
	const log = getLogEntries(facts, sample.log);
	const isOnsetKnown =
		sample.earlierSince === null &&
		times.length > 0 &&
		log.indexOf(errors[0]!) > (3 * sample.trend.total) / errors.length;
	const text = joinEntries(groupByTemplate(entries).map(group => group[0]!));
	const error = {text, pod, container, isApplication: true};
	return createCause({
		code: isSustained ? 'log-errors' : 'occasional-log-errors',
		rule: 'log-errors',
		resource: workload,
		summary: `${formatResource(workload)} ${symptom}${detail}`,
		quote: cause?.message,
		unquoted: `${formatResource(workload)} ${symptom}`,
		confidence: 'likely',
		impact,
		evidence: [
			...quoteEntries(facts, sample.log, entries),
			{
				...createEvidence(`pod ${pod} is ready and logged errors${period}`, formatResource(workload)),
				kind: 'status',
			},
		],

		...(impact.level === 'info'
			? {recommended: null}
			: {
					error,
					fixes: [offerFsGroup(facts, workload, error)],
					since: isOnsetKnown
						? (findSymptomOf(facts, workload)?.onset?.time ?? Math.min(...times))
						: sample.earlierSince,
					wasHealthy: isOnsetKnown,
				}),
	});
}

export function diagnoseLogErrors(facts: Facts, workload: Workload): Cause | null {
	const sample = findWorstSample(facts, workload);
	if (sample === undefined) {
		return null;
	}

	const isUnsupported = sample.trend.isSustained && sample.support === null && !sample.isPast;
	const asFailure = isUnsupported ? reportSample(facts, workload, sample, true) : null;
	return asFailure !== null && hasBrokenDependency(facts, asFailure)
		? asFailure
		: reportSample(facts, workload, sample, false);
}
