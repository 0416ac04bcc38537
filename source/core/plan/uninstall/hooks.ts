import type {HelmApplyMethod} from '../../drift/next/types.ts';
import type {KindScope} from '../../manifest/address.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import type {Hook} from '../../record/types.ts';
import {listHooksForEvents, isDeletedBeforeCreation} from '../hooks.ts';
import type {RetainedHook} from '../rehearsal/hook-objects.ts';
import {isAlreadyUninstalled, getReleaseToUninstall, type UninstallFacts} from './facts.ts';

const uninstallEvents = ['pre-delete', 'post-delete'] as const;

/** Empty with `--no-hooks`, or if the release is already uninstalled. */
export const listUninstallHooks = (facts: Pick<UninstallFacts, 'history' | 'policy'>): ReadonlyArray<{readonly event: string; readonly hook: Hook}> => facts.policy.noHooks.value || isAlreadyUninstalled(facts)
	? []
	: listHooksForEvents(getReleaseToUninstall(facts), uninstallEvents);

export const isUninstallHook = ({events}: Hook): boolean => uninstallEvents.some(event => events.includes(event));

/** A stored hook and its resources, with namespaces resolved. */
type ResolvedHook = {readonly hook: Hook; readonly objects: readonly ManifestObject[]};

export const resolveHookResources = (facts: Pick<UninstallFacts, 'history' | 'hooks' | 'cluster' | 'served'>): readonly ResolvedHook[] => {
	const kinds: readonly KindScope[] | null = facts.served.known ? facts.served.value.kinds : null;
	const storedHooks = getReleaseToUninstall(facts)?.hooks ?? [];
	return facts.hooks.flatMap(({index, documents}) => storedHooks[index] === undefined
		? []
		: [{hook: storedHooks[index], objects: resolveManifestObjects(documents, facts.cluster.namespace, kinds)}]);
};

/**
 * Lists hook resources that an earlier run may have left behind and that Helm does not delete first. A hook with both
 * delete events is listed under the first.
 */
export const listRetainedUninstallHooks = (facts: UninstallFacts): readonly RetainedHook[] => {
	const eventsByHook = new Map(listUninstallHooks(facts).toReversed().map(({event, hook}) => [hook, event]));
	return resolveHookResources(facts).flatMap(({hook, objects}) => {
		const event = eventsByHook.get(hook);
		return event === undefined || isDeletedBeforeCreation(hook) ? [] : objects.map(object => ({event, hook, object}));
	});
};

/**
 * Helm 4 always applies uninstall hooks server-side, regardless of the release's apply method. Helm 3 creates them
 * (verified on 3.22.0 and 4.3.1).
 */
export const getUninstallHookMethod = ({helm}: Pick<UninstallFacts, 'helm'>): HelmApplyMethod => helm?.major === 4 ? 'ssa' : 'csa';
