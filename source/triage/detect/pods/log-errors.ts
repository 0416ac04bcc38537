/** Finds workloads whose pods are ready but do not work. */
import {groupByTemplate, parseLogEntries, type LogEntry} from '../../../health/logs/entries.ts';
import {isError} from '../../../health/logs/errors.ts';
import {continuesTrend, findErrorTrend, type ErrorTrend} from '../../../health/logs/trends.ts';
import type {ContainerLog} from '../../../health/types.ts';
import {getContainerStartTime, getName} from '../../../kubernetes/fields.ts';
import {parseLogLine} from '../../../kubernetes/log-lines.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatCount} from '../../../shared/format.ts';
import {stripControlCharacters} from '../../../shared/safe-text.ts';
import {formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {isRollback} from '../../revisions.ts';
import type {Facts, Workload} from '../../types.ts';
import {buildInspection, createCause, formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause} from '../../causes/types.ts';
import {findCommonFix, getLogEntries, joinEntries, quoteEntries, shortenError} from './crash-output.ts';

const longStandingMs = 24 * 60 * 60_000;

type Sample = {readonly log: ContainerLog; readonly trend: ErrorTrend; readonly isLongStanding: boolean};

/** What each log of a container had before the latest upgrade, or a day ago if that is later. */
function listEarlierLogs(facts: Facts, {logs = []}: Workload, container: string): ReadonlyArray<readonly LogEntry[]> {
	const last = getLastRevision(facts.history);
	// Errors that a rollback did not end are still an incident.
	const changedAt = last === null || isRollback(last) ? null : parseTimestamp(last.created);
	const cutoff = Math.max(changedAt ?? 0, (facts.now ?? 0) - longStandingMs);
	return logs
		.filter(({purpose, source}) => purpose !== 'failure' && source.container === container)
		.map(log => getLogEntries(facts, log).filter(({time}) => time !== null && time < cutoff));
}

function evaluateSample(facts: Facts, workload: Workload, log: ContainerLog): Sample | null {
	const {pod, container} = log.source;
	const startedAt = getContainerStartTime(workload.pods?.find(item => getName(item) === pod) ?? {}, container);
	const earlierLogs = listEarlierLogs(facts, workload, container);
	const trend = findErrorTrend(getLogEntries(facts, log), {now: facts.now, startedAt, earlier: earlierLogs.flat()});
	if (trend === null) {
		return null;
	}

	const isOutage = trend.errors[0]!.request !== null && trend.errors.length > trend.total / 2;
	return {log, trend, isLongStanding: !isOutage && earlierLogs.some(earlier => continuesTrend(trend, earlier))};
}

const logsWithErrors = new WeakMap<ContainerLog, boolean>();

/** Redaction costs more than parsing, and most samples have nothing to quote. */
function hasErrors(log: ContainerLog): boolean {
	const result =
		logsWithErrors.get(log) ??
		parseLogEntries(log.lines.map(line => parseLogLine(stripControlCharacters(line)))).some(entry =>
			isError(entry),
		);
	logsWithErrors.set(log, result);
	return result;
}

function findWorstSample(facts: Facts, workload: Workload): Sample | undefined {
	const samples = (workload.logs ?? [])
		.filter(log => log.purpose === 'sample' && hasErrors(log))
		.flatMap(log => evaluateSample(facts, workload, log) ?? []);
	const sustained = samples.filter(({trend}) => trend.isSustained);
	return sustained.find(sample => !sample.isLongStanding) ?? sustained[0] ?? samples[0];
}

function describeSample({trend: {errors, isSustained, total}, isLongStanding}: Sample): {
	readonly symptom: string;
	readonly impact: Cause['impact'];
} {
	const {request} = errors.at(-1)!;
	const rate =
		request === null
			? `${errors.length} of its last ${total} log entries are errors`
			: `${errors.length} of its last ${total} requests failed`;
	if (!isSustained) {
		return {
			symptom: `logged ${formatCount(errors.length, request === null ? 'error' : 'failed request')}`,
			impact: {level: 'info', summary: 'The errors have stopped, or are too few to be a trend.'},
		};
	}

	const symptom = request === null ? 'keeps logging errors' : `answers HTTP ${request.status}`;
	return isLongStanding
		? {
				symptom: `${symptom}, as it did before`,
				impact: {level: 'info', summary: `${rate}. They predate the latest revision or the last 24 hours.`},
			}
		: {symptom: `is ready but ${symptom}`, impact: {level: 'degraded', summary: `The pod is ready, but ${rate}.`}};
}

export function diagnoseLogErrors(facts: Facts, workload: Workload): Cause | null {
	const sample = findWorstSample(facts, workload);
	if (sample === undefined) {
		return null;
	}

	const {pod, container, namespace} = sample.log.source;
	const {errors, cause, isSustained} = sample.trend;
	const {symptom, impact} = describeSample(sample);
	const entries = [...(cause === null ? [] : [cause]), ...errors];
	const detail =
		cause === null ? ` on ${shortenError(errors.at(-1)!.request?.path ?? '')}` : `: ${shortenError(cause.message)}`;
	const times = entries.flatMap(({time}) => time ?? []);
	const formatAgo = (time: number): string => formatShortDuration(Math.max(0, (facts.now ?? time) - time) / 1000);
	const period =
		times.length === 0 ? '' : ` from ${formatAgo(Math.min(...times))} to ${formatAgo(Math.max(...times))} ago`;
	// In a full sample, the errors may have begun before its first line.
	const log = getLogEntries(facts, sample.log);
	const isOnsetKnown = times.length > 0 && log.indexOf(errors[0]!) > (3 * sample.trend.total) / errors.length;
	const inspection = buildInspection(
		findCommonFix(cause?.message ?? '') ?? `Fix the error in the log of container ${container}`,
		buildKubectlCommand(facts, ['logs', pod, `--container=${container}`, '--tail=100'], namespace),
		'Shows the errors in context.',
	);
	return createCause({
		code: isSustained ? 'log-errors' : 'occasional-log-errors',
		rule: 'log-errors',
		resource: workload,
		summary: `${formatResource(workload)} ${symptom}${detail}`,
		confidence: 'likely',
		impact,
		evidence: [
			...quoteEntries(facts, sample.log, entries),
			createEvidence(`pod ${pod} is ready and logged errors${period}`, formatResource(workload)),
		],
		fixes: [inspection],
		...(impact.level === 'info'
			? {recommended: null, avoid: []}
			: {
					error: {
						text: joinEntries(groupByTemplate(entries).map(group => group[0]!)),
						pod,
						container,
						isApplication: true,
					},
					since: isOnsetKnown ? Math.min(...times) : null,
					wasHealthy: isOnsetKnown,
				}),
	});
}
