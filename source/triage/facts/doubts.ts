/** Kubernetes also counts a workload as ready if it has just started, has not run yet or has no replicas. */
import {findLatestJob, isJobFinished, isJobComplete, usesCurrentTemplate} from '../../health/jobs.ts';
import {isPodActive, listAt, timeAt} from '../../kubernetes/fields.ts';
import {getSpec} from '../../kubernetes/object-fields.ts';
import {getDesiredPods} from '../../kubernetes/workloads.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {findMaxOrNull, parseTimestamp} from '../../shared/time.ts';
import type {Facts, Workload} from '../types.ts';

export const doubtLabels = {
	'no-run': 'no completed run with the current template',
	'no-replicas': 'no replicas',
	unread: 'pods not read',
	unready: 'not ready yet',
	young: 'up for less than a minute when checked',
} as const;

type Doubt = keyof typeof doubtLabels;

/** Twice the time that a liveness probe with default settings takes to restart a container. */
const minUptimeMs = 60_000;

/** One older pod shows that the template works, so scaling up does not count. */
function hasJustStarted(now: number | null, {pods}: Workload): boolean {
	const starts = (pods ?? [])
		.filter(pod => isPodActive(pod))
		.map(pod =>
			findMaxOrNull(listAt(pod, 'status.containerStatuses').map(item => timeAt(item, 'state.running.startedAt'))),
		);
	return starts.length > 0 && starts.every(start => start !== null && now !== null && now - start < minUptimeMs);
}

function hasSucceededWithTemplate({history}: Pick<Facts, 'history'>, {live, podOwners}: Workload): boolean {
	const job = findLatestJob(podOwners.filter(item => isJobFinished(item)));
	if (job !== null) {
		return isJobComplete(job) && usesCurrentTemplate(job, live);
	}

	// Finished Jobs may have been deleted, so a successful run since the latest revision counts too.
	const deployed = parseTimestamp(getLastRevision(history)?.created ?? null) ?? Infinity;
	const scheduled = timeAt(live, 'status.lastScheduleTime') ?? 0;
	return scheduled > deployed && scheduled <= (timeAt(live, 'status.lastSuccessfulTime') ?? 0);
}

/** Says what is missing to call a workload working, or returns null if there is evidence that it works. */
export function findDoubt(facts: Pick<Facts, 'history' | 'now'>, workload: Workload): Doubt | null {
	const {kind, live, pods, health} = workload;
	if (kind === 'CronJob') {
		return getSpec(live)['suspend'] === true || hasSucceededWithTemplate(facts, workload) ? null : 'no-run';
	}

	if (kind === 'Job') {
		return isJobComplete(live) || getSpec(live)['suspend'] === true ? null : 'no-run';
	}

	if (getDesiredPods(live) === 0) {
		return 'no-replicas';
	}

	if (pods === null) {
		return 'unread';
	}

	if (health.status !== 'ready') {
		return 'unready';
	}

	return hasJustStarted(facts.now, workload) ? 'young' : null;
}
