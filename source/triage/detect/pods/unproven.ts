/** Kubernetes also counts a workload as ready if it has just started, has not run yet or has no replicas. */
import {findLatestJob, isBatchKind} from '../../../health/owned-pods.ts';
import {isPodActive, listAt, objectAt, timeAt} from '../../../kubernetes/fields.ts';
import {findConditionWithStatus, getSpec} from '../../../kubernetes/object-fields.ts';
import {getDesiredPods} from '../../../kubernetes/workloads.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {joinWithAnd} from '../../../shared/format.ts';
import {isJsonSuperset, type JsonValue} from '../../../shared/json.ts';
import {findMaxOrNull, parseTimestamp} from '../../../shared/time.ts';
import type {Facts, Workload} from '../../types.ts';
import {formatResource} from '../../causes/cause.ts';
import {getWorkloads} from '../../facts/workloads.ts';

/** Twice the time that a liveness probe with default settings takes to restart a container. */
const minUptimeMs = 60_000;
const maxNamedWorkloads = 3;

/** One older pod shows that the template works, so scaling up does not count. */
function hasJustStarted({now}: Facts, {kind, pods}: Workload): boolean {
	const starts = (pods ?? [])
		.filter(pod => isPodActive(pod))
		.map(pod =>
			findMaxOrNull(listAt(pod, 'status.containerStatuses').map(item => timeAt(item, 'state.running.startedAt'))),
		);
	return (
		!isBatchKind(kind) &&
		starts.length > 0 &&
		starts.every(start => start !== null && now !== null && now - start < minUptimeMs)
	);
}

function hasUntestedJobTemplate({history}: Facts, {kind, live, podOwners}: Workload): boolean {
	if (kind !== 'CronJob' || getSpec(live)['suspend'] === true) {
		return false;
	}

	const job = findLatestJob(podOwners.filter(item => findConditionWithStatus(item, 'Complete', 'True') !== null));
	if (job !== null) {
		const template = objectAt(live, 'spec.jobTemplate.spec.template.spec');
		return !isJsonSuperset(objectAt(job, 'spec.template.spec') as JsonValue, template as JsonValue);
	}

	// Finished Jobs may have been deleted, so a successful run since the latest revision counts too.
	const deployed = parseTimestamp(getLastRevision(history)?.created ?? null) ?? Infinity;
	const scheduled = timeAt(live, 'status.lastScheduleTime') ?? 0;
	return scheduled <= deployed || scheduled > (timeAt(live, 'status.lastSuccessfulTime') ?? 0);
}

const checks = [
	['Up for less than a minute when checked', hasJustStarted],
	['No completed run with the current template', hasUntestedJobTemplate],
	['No replicas', (_facts: Facts, {live}: Workload): boolean => getDesiredPods(live) === 0],
] as const;

/** Says which workloads have not been seen to work, one sentence for each reason. */
export const describeUnprovenWorkloads = (facts: Facts): readonly string[] =>
	checks.flatMap(([reason, applies]) => {
		const names = getWorkloads(facts)
			.filter(workload => !workload.isHook && applies(facts, workload))
			.map(workload => formatResource(workload));
		return names.length === 0 ? [] : [`${reason}: ${joinWithAnd(names, maxNamedWorkloads)}.`];
	});
