import {listServedKinds} from '../../kubernetes/crds.ts';
import {getUid} from '../../kubernetes/fields.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import type {Session} from '../../session/types.ts';
import {neverAborted} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {readLiveResource} from '../plan/facts.ts';
import type {PlanStep} from '../plan/types.ts';

const maxWaitSeconds = 60;

async function hasTakenEffect(cluster: Cluster, {operation, target}: ObjectPatch): Promise<boolean> {
	const read = await readLiveResource({cluster}, target, neverAborted);
	if (!read.ok) {
		return false;
	}

	const live = read.value;
	if (operation === 'delete') {
		return getUid(live) !== target.uid;
	}

	const discovery = await cluster.discover(neverAborted);
	return (
		discovery.ok &&
		live !== null &&
		listServedKinds(live).every(({apiVersion, kind}) =>
			discovery.value.kinds.some(served => served.apiVersion === apiVersion && served.kind === kind),
		)
	);
}

/** Helm would patch a resource that is still terminating, and reject a kind that is not served yet. */
export async function waitForPrerequisite(
	{cluster, clock}: Session,
	{patch, isPrerequisite = false}: PlanStep,
): Promise<Result<null>> {
	if (!isPrerequisite || patch?.subject !== 'object' || cluster === null) {
		return ok(null);
	}

	for (let second = 0; second < maxWaitSeconds; second++) {
		if (await hasTakenEffect(cluster, patch)) {
			return ok(null);
		}

		await clock.sleep(1000, neverAborted);
	}

	const [state, check] = patch.operation === 'delete' ? ['gone', 'finalizers'] : ['served', 'conditions'];
	return fail(
		'timed-out',
		`${patch.object} was not seen to be ${state} after ${maxWaitSeconds} s. Check its ${check}.`,
	);
}
