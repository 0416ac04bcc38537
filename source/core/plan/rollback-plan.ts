import {compareManifests, type ManifestChanges} from '../manifest/compare-manifests.ts';
import {listKnownKinds} from '../manifest/declared-kinds.ts';
import {resolveManifestObjects} from '../manifest/objects.ts';
import {getRollbackApplyMethod, findStoredRevision, type RollbackFacts} from './facts.ts';
import {formatHookLabel, listRollbackHooks} from './hooks.ts';
import {buildRollbackNotes} from './notes.ts';
import {buildBasePlan} from './plan-frame.ts';
import {findImageUsage} from './rehearsal/images.ts';
import {predictPrunedRecords} from './rehearsal/prunes.ts';
import {planRollbackResources} from './rehearsal/rehearse-objects.ts';
import {buildRollbackSteps} from './steps.ts';
import {findRollbackBlockers} from './stops/find-stops.ts';
import type {PlannedObject, RollbackPlan} from './types.ts';

/** Compares the manifests of the latest and target revisions. */
export const compareRollbackManifests = ({current, target, cluster, served}: Pick<RollbackFacts, 'current' | 'target' | 'cluster' | 'served'>): ManifestChanges => {
	const kinds = listKnownKinds([...current, ...target], served.known ? served.value.kinds : null);
	return compareManifests(resolveManifestObjects(current, cluster.namespace, kinds), resolveManifestObjects(target, cluster.namespace, kinds));
};

const listPlannedHookLabels = ({history, to, policy}: RollbackFacts): readonly string[] => policy.noHooks.value
	? []
	: listRollbackHooks(findStoredRevision(history, to)?.record.decoded?.release ?? null).map(({event, hook}) => formatHookLabel(event, hook));

/** Combines the facts with the per-resource predictions from `planRollbackResources`. */
export function assembleRollbackPlan(facts: RollbackFacts, changes: ManifestChanges, objects: readonly PlannedObject[]): RollbackPlan {
	const {release, history, to, policy} = facts;
	const images = findImageUsage(facts.target.map(({value}) => value), facts.running);
	const blockers = findRollbackBlockers(facts, changes, objects);
	const hooks = listPlannedHookLabels(facts);
	const prunes = predictPrunedRecords(history, policy.historyMax.value);
	const steps = buildRollbackSteps(facts, objects, {hooks: hooks.length, prunes: prunes.length});
	const basePlan = buildBasePlan('rollback', release, facts, {reasons: blockers, steps, objects});
	return {
		...basePlan,
		from: history.believed.last,
		to,
		hooks,
		prunes,
		method: getRollbackApplyMethod(facts),
		images,
		policy,
		notes: buildRollbackNotes(facts, {changes, objects, images}),
	};
}

export const buildRollbackPlan = (facts: RollbackFacts): RollbackPlan => {
	const changes = compareRollbackManifests(facts);
	return assembleRollbackPlan(facts, changes, planRollbackResources(facts, changes));
};
