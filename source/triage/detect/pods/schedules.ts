/** Finds CronJobs that do not start their Jobs. No pod fails, and the controller's events expire after an hour. */
import {Cron} from 'croner';
import {findLatestJob, isJobComplete, isJobFinished} from '../../../health/jobs.ts';
import {getName, listAt, textAt, timeAt} from '../../../kubernetes/fields.ts';
import {getSpec} from '../../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {findMaxOrNull, formatShortDuration, parseDuration} from '../../../shared/time.ts';
import {
	buildChartFix,
	buildFix,
	createCause,
	formatResource,
	observe,
	quoteEvent,
	suspect,
} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import type {Facts, Option, Workload} from '../../types.ts';

/** One skipped run may be an overlap or a restart of the controller. */
const minSkippedRuns = 2;
const startToleranceMs = 60_000;
const maxZoneOffsetMs = 24 * 60 * 60_000;

/** Returns when the schedule is due for the nth time after `since`, or null if it cannot be parsed. */
function findDueTime(cronJob: ApiObject, since: number, count: number): number | null {
	const [, zone, schedule = ''] =
		/^(?:(?:CRON_)?TZ=(\S+) +)?(.*)$/u.exec(textAt(cronJob, 'spec.schedule') ?? '') ?? [];
	if (schedule.startsWith('@every ')) {
		const seconds = parseDuration(schedule.slice('@every '.length));
		return seconds === null ? null : since + count * seconds * 1000;
	}

	try {
		const timezone = textAt(cronJob, 'spec.timeZone') ?? zone ?? 'UTC';
		const cron = new Cron(schedule.replaceAll('?', '*'), {timezone, sloppyRanges: true});
		const dueAt = cron.nextRuns(count, new Date(since))[count - 1]?.getTime();
		// A last run at another time shows that the controller uses its local time zone, or that the schedule has changed.
		const lastRun = timeAt(cronJob, 'status.lastScheduleTime');
		const isAligned = lastRun === null || cron.nextRun(new Date(lastRun - 1000))?.getTime() === lastRun;
		return dueAt === undefined ? null : dueAt + (isAligned ? 0 : maxZoneOffsetMs);
	} catch {
		return null;
	}
}

/** With `concurrencyPolicy: Forbid`, runs are skipped by design while a Job takes as long as it usually does. */
function takesUsualTime(running: ApiObject, jobs: readonly ApiObject[], now: number): boolean {
	const getStart = (job: ApiObject): number => timeAt(job, 'metadata.creationTimestamp') ?? now;
	return jobs
		.filter(job => isJobComplete(job))
		.some(job => now - getStart(running) <= 2 * ((timeAt(job, 'status.completionTime') ?? 0) - getStart(job)));
}

function offerFix(facts: Facts, workload: Workload, running: ApiObject | null): Option | null {
	if (running !== null) {
		return buildFix(
			`Delete Job/${getName(running)} if it is stuck, and set activeDeadlineSeconds`,
			buildKubectlCommand(facts, ['delete', `job/${getName(running)}`], workload.namespace),
			'Stops its pods and deletes their logs, so read them first. The next run can then start.',
			'The interrupted run cannot be resumed.',
		);
	}

	return Number(textAt(workload.live, 'spec.startingDeadlineSeconds') ?? Infinity) < 10
		? buildChartFix('Raise startingDeadlineSeconds to at least 10, or remove it')
		: null;
}

function findSkippedRuns(facts: Facts, workload: Workload, now: number): Cause | null {
	const {live, podOwners, events} = workload;
	const isExclusive = getSpec(live)['concurrencyPolicy'] === 'Forbid';
	const running = isExclusive ? findLatestJob(podOwners.filter(job => !isJobFinished(job))) : null;
	// The schedule or `suspend` may have had another value before the latest edit.
	const since = findMaxOrNull([
		...['metadata.creationTimestamp', 'status.lastScheduleTime', 'status.lastSuccessfulTime'].map(path =>
			timeAt(live, path),
		),
		...listAt(live, 'metadata.managedFields')
			.filter(({subresource}) => subresource === undefined)
			.map(entry => timeAt(entry, 'time')),
	]);
	const dueAt = since === null || !('status' in live) ? null : findDueTime(live, since, minSkippedRuns);
	if (dueAt === null || now < dueAt + startToleranceMs || (running && takesUsualTime(running, podOwners, now))) {
		return null;
	}

	const name = formatResource(workload);
	const event = events.find(({about}) => about.kind === 'CronJob' && about.name === workload.name);
	const detail = event === undefined ? '' : `: ${event.message}`;
	const why =
		running === null ? detail : `: Job/${getName(running)} is still running, and concurrencyPolicy is Forbid`;
	return createCause({
		code: 'schedule-skipped',
		rule: 'not-ready',
		resource: workload,
		confidence: 'likely',
		summary: `${name} skips its scheduled runs${why}`,
		impact: {
			level: 'blocked',
			summary: `${name} has started no Job for ${formatShortDuration((now - since!) / 1000)}.`,
		},
		evidence: [
			observe(
				workload,
				`schedule ${textAt(live, 'spec.schedule')}, last scheduled ${textAt(live, 'status.lastScheduleTime') ?? 'never'}`,
			),
			event && quoteEvent(event),
		],
		suspects: [suspect(workload, running === null ? /^spec\.(?:schedule|timeZone|startingDeadline)/u : /^spec/u)],
		fixes: [offerFix(facts, workload, running)],
		// Deleting a Job is the user's decision, and a rollback does not stop one.
		...(running !== null && {recommended: null}),
	});
}

/** A Job whose pod fails also blocks later runs, and is reported with that failure. */
export const detectSkippedSchedules: Detector = facts =>
	getWorkloads(facts)
		.filter(
			({kind, live, health}) =>
				kind === 'CronJob' && getSpec(live)['suspend'] !== true && health.status !== 'failed',
		)
		.flatMap(workload => (facts.now === null ? null : findSkippedRuns(facts, workload, facts.now)) ?? []);
