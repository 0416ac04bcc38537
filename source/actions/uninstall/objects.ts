import {listHookChanges, toStoredResource} from '../../consequences/changes.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {Consequence} from '../../consequences/types.ts';
import type {HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import type {Hook, Release} from '../../helm/types.ts';
import {getUninstallPolicy, isKeptAtUninstall, type ManifestObject} from '../../manifest/objects.ts';
import {splitManifest} from '../../manifest/split.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {readChartCrds} from '../../release/record/chart-files.ts';
import {isMapping, type JsonValue} from '../../shared/json.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import {createPlannedResource, getOwningRelease, summarizeLiveResource} from '../plan/build.ts';
import {isDeletedBeforeCreation, listHooksForEvents, type HookRun} from '../plan/hooks.ts';
import type {PlannedObject, Prediction} from '../plan/types.ts';
import {resolveResources, getKnownResource, keepLast} from '../plan/context.ts';
import type {RetainedHook} from '../preflight/hook-objects.ts';
import {hasOwnershipMetadata} from '../preflight/resources.ts';
import {getReleaseToUninstall, isAlreadyUninstalled, skipsUnownedResources, type UninstallFacts} from './types.ts';

/**
 * Returns the names of the CRDs in the stored chart's `crds/` directory. Helm installs them once and never upgrades or
 * deletes them.
 */
export const listChartCrds = (release: Release): readonly string[] => [
	...new Set(
		splitManifest(readChartCrds(release)).flatMap(({kind, name}) =>
			kind === 'CustomResourceDefinition' && name !== null ? [name] : [],
		),
	),
];

const uninstallEvents = ['pre-delete', 'post-delete'] as const;

/** Empty with `--no-hooks`, or if the release is already uninstalled. */
export const listUninstallHooks = (facts: Pick<UninstallFacts, 'history' | 'policy'>): readonly HookRun[] =>
	facts.policy.noHooks.value || isAlreadyUninstalled(facts)
		? []
		: listHooksForEvents(getReleaseToUninstall(facts), uninstallEvents);

export const isUninstallHook = ({events}: Hook): boolean => uninstallEvents.some(event => events.includes(event));

export const resolveHookResources = (
	facts: UninstallFacts,
): ReadonlyArray<{readonly hook: Hook; readonly objects: readonly ManifestObject[]}> =>
	facts.hooks.map(({hook, documents}) => ({hook, objects: resolveResources(facts, documents)}));

export function listRunningHookResources(facts: UninstallFacts): readonly ManifestObject[] {
	const running = new Set(listUninstallHooks(facts).map(({hook}) => hook));
	return resolveHookResources(facts).flatMap(({hook, objects}) => (running.has(hook) ? objects : []));
}

/**
 * Lists hook resources that an earlier run may have left behind and that Helm does not delete first. A hook with both
 * delete events is listed under the first.
 */
export const listRetainedUninstallHooks = (facts: UninstallFacts): readonly RetainedHook[] => {
	const eventsByHook = new Map(
		listUninstallHooks(facts)
			.toReversed()
			.map(({event, hook}) => [hook, event]),
	);
	return resolveHookResources(facts).flatMap(({hook, objects}) => {
		const event = eventsByHook.get(hook);
		return event === undefined || isDeletedBeforeCreation(hook)
			? []
			: objects.map(object => ({event, hook, object}));
	});
};

/**
 * Helm 4 always applies uninstall hooks server-side, regardless of the release's apply method. Helm 3 creates them
 * (verified on 3.22.0 and 4.3.1).
 */
export const getUninstallHookMethod = ({helm}: Pick<UninstallFacts, 'helm'>): HelmApplyMethod =>
	helm?.major === 4 ? 'ssa' : 'csa';

/** Empty if the release is already uninstalled. */
export const listUninstallResources = (facts: UninstallFacts): readonly ManifestObject[] =>
	isAlreadyUninstalled(facts) ? [] : resolveResources(facts, facts.documents);

/**
 * Returns why an uninstall skips a stored document, or null if it deletes the resource.
 * Helm reads `helm.sh/resource-policy` from the manifest, never from the live resource, and also skips the document,
 * silently, for values other than `keep`. Hooks that appear in the manifest are skipped too.
 */
const findSkipReason = ({document}: ManifestObject): string | null => {
	if (document.annotations['helm.sh/hook'] !== undefined && document.listed === null) {
		return 'it is a hook, so only its delete policies can remove it';
	}

	const policy = getUninstallPolicy(document);
	if (policy === null) {
		return null;
	}

	return isKeptAtUninstall(document)
		? 'the stored helm.sh/resource-policy is keep, so Helm leaves it orphaned'
		: `the stored helm.sh/resource-policy is "${policy}" rather than keep, but Helm still silently leaves it`;
};

const predictLiveDeletion = (facts: UninstallFacts, live: JsonValue): Prediction => {
	if (!hasOwnershipMetadata(facts, live) && skipsUnownedResources(facts)) {
		const owner = getOwningRelease(live, facts.cluster);
		const thisRelease = `${facts.cluster.namespace}/${facts.history.release.name}`;
		return {
			change: 'keep',
			why:
				`${owner === null || owner === thisRelease ? 'its ownership metadata is missing or incomplete' : `it belongs to release ${owner}`}: ` +
				`Helm ${facts.helm!.version} leaves it`,
		};
	}

	const deletion = getPendingDeletion(live);
	return {
		change: 'delete',
		why:
			deletion === null
				? `in revision ${getLastRevision(facts.history)?.revision ?? '?'}`
				: `terminating since ${deletion.since}` +
					(deletion.finalizers.length === 0 ? '' : `, waiting for ${deletion.finalizers.join(', ')}`),
	};
};

const predictDeletion = (facts: UninstallFacts, object: ManifestObject): Prediction => {
	const skipReason = findSkipReason(object);
	const found = facts.live.get(object.address);
	if (found?.known !== true) {
		return skipReason === null
			? {
					change: 'delete',
					why: `in revision ${getLastRevision(facts.history)?.revision ?? '?'}; the live resource was not checked`,
				}
			: {change: 'keep', why: skipReason};
	}

	if (found.value === null) {
		return {
			change: 'same',
			why: skipReason === null ? 'already absent: nothing to delete' : `already absent; ${skipReason}`,
		};
	}

	return skipReason === null ? predictLiveDeletion(facts, found.value) : {change: 'keep', why: skipReason};
};

const uninstallChangeOrder: ReadonlyArray<PlannedObject['change']> = ['delete', 'keep', 'same'];

/**
 * Predicts the outcome for each distinct resource in the latest readable manifest, in the order deleted, kept, already
 * absent.
 */
export const planUninstallResources = (facts: UninstallFacts): readonly PlannedObject[] => {
	const objects = listUninstallResources(facts).map(object =>
		createPlannedResource(object, {
			...predictDeletion(facts, object),
			...summarizeLiveResource(getKnownResource(facts.live.get(object.address)), facts.cluster),
		}),
	);
	return keepLast(objects, ({address}) => address).toSorted(
		(a, b) => uninstallChangeOrder.indexOf(a.change) - uninstallChangeOrder.indexOf(b.change),
	);
};

export const predictUninstallConsequences = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
): readonly Consequence[] => {
	const stored = new Map(listUninstallResources(facts).map(object => [object.address, object]));
	const hooks = listRunningHookResources(facts);
	const deletions = objects
		.filter(({change}) => change === 'delete')
		.map(({address, live}) => ({
			before: isMapping(live) ? live : toStoredResource(stored.get(address)!),
			after: null,
		}));
	return predictConsequences([...deletions, ...listHookChanges(hooks, facts.related)], facts.related, facts.history);
};
