/** Finds the resources that `--recreate` deletes just before Helm runs. */
import type {ManifestChanges} from '../../manifest/objects.ts';
import {asMapping} from '../../shared/json.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {PlannedObject, PlanStep} from '../plan/types.ts';
import {getApplyMethod, getOperation, getTargetRelease, type ApplyFacts} from '../preflight/apply-facts.ts';
import {checkRecreation} from '../writes/recreate-checks.ts';
import {checkNamedResources, createRecreationSteps, planRecreation, type Recreation} from '../writes/recreate.ts';

/** A resource that is already gone, as after an interrupted run, is simply created. */
export const listRecreations = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly Recreation[] =>
	objects
		.filter(({change}) => change === 'recreate')
		.map(({live, wanted, predicted}) =>
			planRecreation(
				facts.related,
				{live: asMapping(live), wanted: asMapping(wanted), predicted: asMapping(predicted)},
				getApplyMethod(facts),
			),
		);

export const planRecreationSteps = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly PlanStep[] =>
	listRecreations(facts, objects).flatMap(recreation => createRecreationSteps(recreation));

export function checkRecreations(
	facts: ApplyFacts,
	{created, changed, same}: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Blocker[] {
	const context = {
		...facts,
		user: facts.user ?? null,
		target: getTargetRelease(facts),
		operation: getOperation(facts),
		runsHooks: !facts.policy.noHooks.value,
	};
	return [
		...checkNamedResources([...created, ...changed, ...same], facts.request.recreate ?? [], {
			flag: '--recreate',
			revision: facts.to,
		}),
		...listRecreations(facts, objects).flatMap(recreation => checkRecreation(context, recreation)),
	];
}
