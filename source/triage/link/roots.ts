import type {RuleId} from '../../explain/types.ts';
import {isSameResource} from '../facts/workloads.ts';
import {subjects} from '../detect/registry.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts} from '../types.ts';
import {compareImpact} from '../causes/cause.ts';
import {getSeverity} from './rank.ts';
import type {Problem} from './types.ts';

const failureRuleIds: ReadonlySet<RuleId> = new Set(['not-ready', 'hook-failed', 'log-errors', 'drift']);

/** Whether a cause reports the failure of a resource, which something deeper may explain. */
const isFailure = ({error, rule, resource, explains = []}: Cause): boolean =>
	(error !== undefined || failureRuleIds.has(rule)) && !explains.some(other => isSameResource(other, resource));

/** A resource's own status says less than any other cause in that resource. */
const isBareStatus = ({code}: Cause): boolean => code === 'resource-not-ready';

function isCauseOf(facts: Facts, cause: Cause, effect: Cause): boolean {
	const explained = [...(cause.explains ?? []), ...(isBareStatus(effect) ? [cause.resource] : [])];
	const isLinked =
		explained.some(resource => isSameResource(resource, effect.resource)) ||
		(cause.error !== undefined &&
			(effect.controlled ?? []).some(workload => isSameResource(workload, cause.resource)));
	return (
		(cause.impact.level !== 'info' && isFailure(effect) && isLinked) ||
		subjects.some(({dependsOn}) => dependsOn?.(facts, effect, cause))
	);
}

/** Maps each cause to its direct and indirect effects. Of two causes that explain each other, the first wins. */
function findEffects(facts: Facts, causes: readonly Cause[]): (cause: Cause) => readonly Cause[] {
	const direct = new Map<Cause, Cause[]>(causes.map(cause => [cause, []]));
	const listEffects = (cause: Cause): readonly Cause[] => {
		const effects = new Set(direct.get(cause));
		for (const effect of effects) {
			for (const next of direct.get(effect)!) {
				effects.add(next);
			}
		}

		return [...effects];
	};

	for (const [cause, effects] of direct) {
		effects.push(
			...causes.filter(
				effect => effect !== cause && isCauseOf(facts, cause, effect) && !listEffects(effect).includes(cause),
			),
		);
	}

	return listEffects;
}

export function createProblem(root: Cause, effects: readonly Cause[] = [], duplicateCount = 0): Problem {
	const worst = [root, ...effects].toSorted(compareImpact)[0]!;
	return {
		root,
		effects,
		duplicateCount,
		states: [],
		rule: root.rule,
		severity: getSeverity(worst),
		impact: worst.impact,
		logErrors: [],
	};
}

/** Returns one problem for each cause that nothing else explains, worst impact first. */
export function findRoots(facts: Facts, detected: readonly Cause[]): readonly Problem[] {
	const depth = (cause: Cause): number => Number(isFailure(cause)) + Number(isBareStatus(cause));
	const causes = detected
		.toSorted((a, b) => depth(a) - depth(b))
		.filter(
			(cause, _index, all) =>
				!isFailure(cause) ||
				all.find(({code, resource}) => code === cause.code && isSameResource(resource, cause.resource)) ===
					cause,
		);
	const listEffects = findEffects(facts, causes);
	const explained = new Set(causes.flatMap(cause => listEffects(cause)));
	const groups = Map.groupBy(
		causes.filter(cause => !explained.has(cause)),
		cause => cause.groupKey ?? cause,
	);
	return Array.from(groups.values(), group => {
		const [root, ...duplicates] = group.toSorted(compareImpact);
		return createProblem(
			root!,
			[...new Set([...duplicates, ...group.flatMap(cause => listEffects(cause))])],
			duplicates.length,
		);
	}).toSorted(compareImpact);
}
