import {
	listCrdHookChanges,
	listHookChanges,
	listManifestChanges,
	toStoredResource,
} from '../../consequences/changes.ts';
import {getAddress} from '../../consequences/lookup.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {Consequence, ResourceChange} from '../../consequences/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {ManifestChanges} from '../../manifest/objects.ts';
import {isMapping} from '../../shared/json.ts';
import type {PodChanges} from '../plan/pod-steps.ts';
import {changesPodTemplate} from '../plan/rollout.ts';
import type {PlannedObject} from '../plan/types.ts';
import {resolveResources} from '../plan/context.ts';
import {listWriteChanges} from '../writes/consequences.ts';
import {listRecreationChanges} from '../writes/recreate.ts';
import {getApplyMethod, type ApplyFacts} from '../preflight/apply-facts.ts';
import {planRollbackPods} from './pods.ts';
import {listRecreations} from './recreate.ts';

function toResourceChanges({change, live, predicted}: PlannedObject, pods: PodChanges): readonly ResourceChange[] {
	if (!isMapping(live)) {
		return predicted === undefined ? [] : [{before: null, after: predicted}];
	}

	if (change === 'delete' || change === 'recreate') {
		return change === 'delete' ? [{before: live, after: null}] : [];
	}

	const after = predicted ?? live;
	const keepsAllPods = pods.rollouts.some(
		rollout => rollout.pods === 0 && formatResourceAddress(rollout.workload) === getAddress(live),
	);
	return [{before: live, after, restarts: changesPodTemplate(live, after) && !keepsAllPods}];
}

/** Covers the manifest, the hooks, and the pods that the plan itself deletes or restarts. */
export const predictApplyConsequences = (
	facts: ApplyFacts,
	{changed, same, dropped, before}: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Consequence[] => {
	const {live, policy, hooks, related, crds = []} = facts;
	const isUnread = ({address}: {readonly address: string}): boolean => live.get(address)?.known !== true;
	const pods = planRollbackPods(facts, objects);
	const kept = [...changed, ...same].filter(object => isUnread(object));
	const runHooks = policy.noHooks.value ? [] : resolveResources(facts, hooks);
	return predictConsequences(
		[
			...[...crds, ...objects].flatMap(object => toResourceChanges(object, pods)),
			// Only the live resource shows a keep policy, so one that was not read counts as deleted.
			...dropped
				.filter(object => isUnread(object))
				.map(object => ({before: toStoredResource(object), after: null})),
			...listManifestChanges(
				kept.map(({address}) => before.get(address)!),
				kept,
			),
			...listHookChanges(runHooks, related),
			...(getApplyMethod(facts) === 'ssa' ? listCrdHookChanges(runHooks, related) : []),
			...listRecreationChanges(listRecreations(facts, objects)),
			...listWriteChanges(pods.steps, related),
		],
		related,
		facts.history,
	);
};
