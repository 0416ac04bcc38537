/** Finds what an action left for the user to do. Until it is done, a release that looks healthy has not recovered. */
import {getContainerStatuses, timeAt} from '../../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus} from '../../kubernetes/object-fields.ts';
import {findRolloutObstacle, getDesiredPods} from '../../kubernetes/workloads.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {ApiObject} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {formatResource} from '../../triage/queries.ts';
import type {Assessment, Expectation, Sample} from './types.ts';
import {getPodUid, listActivePods, listLongRunning} from './uptime.ts';

export function findUnfinishedUninstall({facts}: Sample): Assessment | null {
	if (getLastRevision(facts.history)?.status !== 'uninstalling') {
		return null;
	}

	return {
		verdict: 'not-recovered',
		status: 'remains',
		outlook: 'final',
		reason: 'the release is still uninstalling. Unless Helm is still running, run the uninstall again.',
		next: {action: 'uninstall', positionals: []},
	};
}

const countUpdatedPods = (workload: ApiObject): number =>
	getIntegerField(
		getResourceStatus(workload),
		workload['kind'] === 'DaemonSet' ? 'updatedNumberScheduled' : 'updatedReplicas',
	) ?? 0;

export function findOutstandingRestart(
	{facts}: Sample,
	{skippedRestarts = [], symptoms}: Expectation,
): Assessment | null {
	const deployedAt = parseTimestamp(getLastRevision(facts.history)?.created ?? null) ?? Number.MAX_SAFE_INTEGER;
	// A container reads its environment again whenever it restarts.
	const hasOldConfig = (pod: ApiObject, until: number): boolean =>
		symptoms.podUids.includes(getPodUid(pod)) &&
		getContainerStatuses(pod).some(status => (timeAt(status, 'state.running.startedAt') ?? Infinity) <= until);
	const outstanding = listLongRunning(facts).flatMap(workload => {
		const skipped = skippedRestarts.find(other => other.workload === formatResource(workload));
		if (skipped === undefined) {
			return [];
		}

		const {stale, podUids, staleUntil = deployedAt} = skipped;
		const pods = listActivePods(workload).filter(pod => podUids?.includes(getPodUid(pod)) ?? true);
		const hasOldTemplate =
			podUids === undefined ? countUpdatedPods(workload.live) < getDesiredPods(workload.live) : pods.length > 0;
		const isOutstanding = stale === 'template' ? hasOldTemplate : pods.some(pod => hasOldConfig(pod, staleUntil));
		return isOutstanding ? [{workload, stale}] : [];
	});
	if (outstanding.length === 0) {
		return null;
	}

	const restartable = outstanding
		.filter(({workload}) => findRolloutObstacle(workload.live) === null)
		.map(({workload}) => formatResource(workload));
	return {
		verdict: 'not-confirmed',
		status: 'pending',
		outlook: 'final',
		reason: outstanding
			.map(
				({workload, stale}) =>
					`${formatResource(workload)} runs with its previous ${stale} until its pods are replaced.`,
			)
			.join(' '),
		...(restartable.length > 0 && {next: {action: 'restart', positionals: restartable}}),
	};
}
