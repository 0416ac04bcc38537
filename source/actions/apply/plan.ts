import type {ManifestChanges} from '../../manifest/objects.ts';
import {predictPrunedRecords} from '../../release/history/revisions.ts';
import type {PlannedObject} from '../plan/types.ts';
import {type ApplyFacts, findImageUsage, getApplyMethod, listTargetHooks} from '../preflight/apply-facts.ts';
import {predictApplyConsequences} from './consequences.ts';
import {describeRollbackEffect} from './notes.ts';
import {planRollbackPods} from './pods.ts';

/** The parts of a plan that rollbacks and upgrades derive in the same way. `effect` says what Helm does. */
export function predictApply(facts: ApplyFacts, changes: ManifestChanges, objects: readonly PlannedObject[]) {
	const {history, policy, target, running} = facts;
	const pods = planRollbackPods(facts, objects);
	const documents = target.map(({value}) => value);
	const shared = {
		from: history.helmView.last,
		hooks: policy.noHooks.value ? [] : listTargetHooks(facts),
		prunes: predictPrunedRecords(history, policy.historyMax.value),
		consequences: predictApplyConsequences(facts, changes, objects),
		images: findImageUsage(documents, running),
		method: getApplyMethod(facts),
		rollouts: pods.rollouts,
		skippedRestarts: pods.skippedRestarts,
	};
	return {pods, shared, effect: describeRollbackEffect(objects, shared)};
}
