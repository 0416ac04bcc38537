import type {ObjectName} from '../../core/manifest/address.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {getPendingDeletion} from '../../core/ownership/owner-of.ts';
import type {RemainingResource} from '../../core/plan/outcome.ts';
import type {PlannedObject} from '../../core/plan/types.ts';
import {shouldWaitForDeletion} from '../../core/plan/uninstall/judge.ts';
import type {UninstallOutcome, UninstallPlan} from '../../core/plan/uninstall/types.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {Session} from '../../ports/session.ts';
import type {HelmRunSteps} from '../helm-run/moves.ts';

/** Pods typically take 30 seconds to terminate, and the resources they use are deleted after that. */
const deletionTimeoutSeconds = 60;

const deletionPollIntervalSeconds = 2;

const parsePlannedResourceName = ({address, apiVersion, kind}: PlannedObject): ObjectName => {
	const parts = address.split('/');
	return {
		apiVersion,
		kind,
		namespace: parts.length > 2 ? parts[1]! : null,
		name: parts.at(-1)!,
	};
};

/**
 * A recreated resource (different UID) counts as deleted. An unreadable one counts as remaining, because its deletion
 * is unconfirmed.
 */
const findRemainingResources = async (cluster: Cluster, objects: readonly PlannedObject[], signal: AbortSignal): Promise<readonly RemainingResource[]> => {
	const responses = await cluster.read(objects.map(object => parsePlannedResourceName(object)), signal);
	return objects.flatMap((object, index): RemainingResource[] => {
		const response = responses[index];
		if (response?.ok !== true) {
			return response?.problem.code === 'not-found' ? [] : [{address: object.address, deletedAt: null, finalizers: []}];
		}

		const live = response.value.found === 'here' ? response.value.value : null;
		if (live === null || (object.uid !== null && parseLiveObjectMetadata(live)?.uid !== object.uid)) {
			return [];
		}

		const deletion = getPendingDeletion(live);
		return [{address: object.address, deletedAt: deletion?.since ?? null, finalizers: deletion?.finalizers ?? []}];
	});
};

/**
 * Polls for up to a minute until the uninstalled resources are deleted, or checks once if Helm failed. Does not wait
 * for resources whose stuck finalizer the user acknowledged. Aborting ends the wait but still reports the remaining
 * resources.
 */
export async function * waitForResourceDeletion(session: Session, checked: UninstallOutcome, signal: AbortSignal): HelmRunSteps<UninstallPlan, UninstallOutcome> {
	const {cluster, clock} = session;
	const {plan, exitCode} = checked;
	const deletions = plan.objects.filter(({change}) => change === 'delete');
	if (cluster === null || deletions.length === 0) {
		return {...checked, left: []};
	}

	const {signal: neverAbortedSignal} = new AbortController();
	for (let elapsedSeconds = 0; ; elapsedSeconds += deletionPollIntervalSeconds) {
		const remaining = await findRemainingResources(cluster, deletions, neverAbortedSignal);
		const isDone = exitCode !== 0 || signal.aborted || elapsedSeconds >= deletionTimeoutSeconds || !remaining.some(object => shouldWaitForDeletion(plan, object));
		if (isDone) {
			return {...checked, left: remaining};
		}

		yield {kind: 'partial', value: {...checked, left: remaining}};
		yield {kind: 'progress', what: 'waiting for resources to be deleted (seconds)', done: elapsedSeconds, total: deletionTimeoutSeconds};
		await clock.sleep(deletionPollIntervalSeconds * 1000, signal);
	}
}
