import type {WriteMethod} from '../../drift/next/types.ts';
import type {KindScope} from '../../manifest/address.ts';
import {manifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import type {Hook} from '../../record/types.ts';
import {hooksOf, isReplaced} from '../hooks.ts';
import type {KeptHook} from '../rehearsal/hook-objects.ts';
import {onlyRecordsLeft, takenRelease, type UninstallFacts} from './facts.ts';

const uninstallEvents = ['pre-delete', 'post-delete'] as const;

/** Empty with `--no-hooks`, or if the release is already uninstalled. */
export const runningHooks = (facts: Pick<UninstallFacts, 'history' | 'policy'>): ReadonlyArray<{readonly event: string; readonly hook: Hook}> => facts.policy.noHooks.value || onlyRecordsLeft(facts)
	? []
	: hooksOf(takenRelease(facts), uninstallEvents);

export const isUninstallHook = ({events}: Hook): boolean => uninstallEvents.some(event => events.includes(event));

/** A stored hook and its resources, with namespaces resolved. */
type PlacedHook = {readonly hook: Hook; readonly objects: readonly ManifestObject[]};

export const placedHooks = (facts: Pick<UninstallFacts, 'history' | 'hooks' | 'cluster' | 'served'>): readonly PlacedHook[] => {
	const kinds: readonly KindScope[] | null = facts.served.known ? facts.served.value.kinds : null;
	const all = takenRelease(facts)?.hooks ?? [];
	return facts.hooks.flatMap(({index, documents}) => all[index] === undefined
		? []
		: [{hook: all[index], objects: manifestObjects(documents, facts.cluster.namespace, kinds)}]);
};

/**
 * Lists hook resources that an earlier run may have left behind and that Helm does not delete first. A hook with both
 * delete events is listed under the first.
 */
export const keptHooks = (facts: UninstallFacts): readonly KeptHook[] => {
	const running = new Map(runningHooks(facts).toReversed().map(({event, hook}) => [hook, event]));
	return placedHooks(facts).flatMap(({hook, objects}) => {
		const event = running.get(hook);
		return event === undefined || isReplaced(hook) ? [] : objects.map(object => ({event, hook, object}));
	});
};

/**
 * Helm 4 always applies uninstall hooks server-side, regardless of the release's apply method. Helm 3 creates them
 * (verified on 3.22.0 and 4.3.1).
 */
export const hookMethod = ({helm}: Pick<UninstallFacts, 'helm'>): WriteMethod => helm?.major === 4 ? 'ssa' : 'csa';
