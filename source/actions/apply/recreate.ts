/** Finds the resources that `--recreate` deletes just before Helm runs. */
import type {ManifestChanges} from '../../manifest/objects.ts';
import {isMapping} from '../../shared/json.ts';
import type {PlannedObject, PlanStep} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {
	checkNamedResources,
	checkRecreation,
	createRecreationStep,
	planRecreation,
	type Recreation,
} from '../writes/recreate.ts';
import type {ApplyFacts} from '../preflight/apply-facts.ts';

/** A resource that is already gone, as after an interrupted run, is simply created. */
export const listRecreations = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly Recreation[] =>
	objects.flatMap(({address, change, wanted}) => {
		const found = facts.live.get(address);
		const live = change === 'create' && found?.known === true ? found.value : null;
		return isMapping(live) && isMapping(wanted) ? [planRecreation(facts.related, live, wanted)] : [];
	});

export const planRecreationSteps = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly PlanStep[] =>
	listRecreations(facts, objects).map(recreation => createRecreationStep(recreation));

export const checkRecreations = (
	facts: ApplyFacts,
	{created, changed, same}: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Blocker[] => [
	...checkNamedResources([...created, ...changed, ...same], facts.request.recreate ?? [], {
		flag: '--recreate',
		revision: facts.to,
	}),
	...listRecreations(facts, objects).flatMap(recreation => checkRecreation(facts, recreation)),
];
