import {listHookChanges, listManifestChanges, toStoredResource} from '../../consequences/changes.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {Consequence, ResourceChange} from '../../consequences/types.ts';
import type {ManifestChanges} from '../../manifest/objects.ts';
import {isMapping} from '../../shared/json.ts';
import type {PlannedObject} from '../plan/types.ts';
import {resolveResources} from '../plan/context.ts';
import {listWriteChanges} from '../writes/consequences.ts';
import {listRecreationChanges} from '../writes/recreate.ts';
import type {ApplyFacts} from '../preflight/apply-facts.ts';
import {changesPodTemplate, planRollbackPods, predictResource} from './pods.ts';
import {listRecreations} from './recreate.ts';

const toResourceChanges = (object: PlannedObject): readonly ResourceChange[] => {
	const {change, live, wanted} = object;
	if (!isMapping(live)) {
		return isMapping(wanted) ? [{before: null, after: wanted}] : [];
	}

	const after = change === 'delete' ? null : predictResource(object, live);
	return [{before: live, after, restarts: changesPodTemplate(object)}];
};

/** Covers the manifest, the hooks, and the pods that the plan itself deletes or restarts. */
export const predictApplyConsequences = (
	facts: ApplyFacts,
	{changed, same, dropped, before}: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Consequence[] => {
	const {live, policy, hooks, related} = facts;
	const isUnread = ({address}: {readonly address: string}): boolean => live.get(address)?.known !== true;
	const kept = [...changed, ...same].filter(object => isUnread(object));
	return predictConsequences(
		[
			...objects.flatMap(object => toResourceChanges(object)),
			// Only the live resource shows a keep policy, so one that was not read counts as deleted.
			...dropped
				.filter(object => isUnread(object))
				.map(object => ({before: toStoredResource(object), after: null})),
			...listManifestChanges(
				kept.map(({address}) => before.get(address)!),
				kept,
			),
			...(policy.noHooks.value ? [] : listHookChanges(resolveResources(facts, hooks), related)),
			...listRecreationChanges(related, listRecreations(facts, objects)),
			...listWriteChanges(planRollbackPods(facts, objects).steps, related),
		],
		related,
		facts.history,
	);
};
