import {collectRelated} from '../../consequences/collect.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {getRecordReleaseName} from '../../release/history/identity.ts';
import type {CachedSession} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import {createProgressStep, drainSteps, type ProgressStep} from '../../shared/progress.ts';
import {notRequested, toKnown, toUnknown} from '../../shared/result.ts';
import {keepLast} from '../plan/context.ts';
import type {PlannedObject} from '../plan/types.ts';
import {dryRunExistingHooks, readResourcesByAddress} from '../preflight/collect.ts';
import {listThirdPartyFinalizers, type ControllerSearchResult} from '../preflight/finalizer-controller.ts';
import {findMissingHelmPermissions} from '../preflight/permissions.ts';
import {selectDeleted} from '../preflight/resources.ts';
import {findFinalizerController} from '../repair/collect.ts';
import {
	getUninstallHookMethod,
	listChartCrds,
	listRetainedUninstallHooks,
	listUninstallResources,
	planUninstallResources,
	predictUninstallConsequences,
	resolveHookResources,
	listRunningHookResources,
} from './objects.ts';
import {getFinalizerKey, getReleaseToUninstall, type UninstallFacts} from './types.ts';

/** The facts available before manifests and live resources are read. */
type BaseUninstallFacts = Omit<
	UninstallFacts,
	keyof typeof emptyUninstallClusterFacts | 'documents' | 'hooks' | 'crds' | 'served'
>;

const emptyUninstallClusterFacts = {
	live: new Map(),
	hookDryRuns: new Map(),
	related: () => null,
	releasesIn: new Map(),
	controllers: new Map(),
	denied: [],
} satisfies Partial<UninstallFacts>;

/** Lists the releases in a namespace, except the one being uninstalled. Null if they cannot be listed. */
const listOtherReleasesInNamespace = async (
	{store}: CachedSession,
	namespace: string,
	{history: {release}}: BaseUninstallFacts,
	signal: AbortSignal,
): Promise<readonly string[] | null> => {
	const listed = await drainSteps(store.list({namespace, name: null}, signal));
	if (!listed.ok) {
		return null;
	}

	const names = [...new Set(listed.value.objects.map(object => getRecordReleaseName(object)))];
	return names.filter(name => name !== release.name || namespace !== release.namespace).toSorted();
};

type CascadeFacts = Pick<UninstallFacts, 'related' | 'releasesIn' | 'controllers'>;

/**
 * Finds the likely controller for each finalizer on the resources to delete. Workloads are listed at most once, and
 * only if there is a finalizer.
 */
const findFinalizerControllers = async (
	cluster: Cluster,
	objects: readonly PlannedObject[],
	signal: AbortSignal,
): Promise<UninstallFacts['controllers']> => {
	const controllers = new Map<string, ControllerSearchResult>();
	for (const {address, live} of objects) {
		for (const {name} of listThirdPartyFinalizers(live)) {
			controllers.set(
				getFinalizerKey(address, name),
				await findFinalizerController(cluster, {live}, name, signal),
			);
		}
	}

	return controllers;
};

/**
 * Reads what the deletions would cascade to: the volumes of PVCs, the custom resources of CRDs and other releases in
 * deleted namespaces.
 */
const readCascadeFacts = async (
	cachedSession: CachedSession,
	facts: UninstallFacts,
	signal: AbortSignal,
): Promise<CascadeFacts> => {
	const cluster = cachedSession.cluster!;
	const objects = planUninstallResources(facts);
	const releasesByNamespace = new Map<string, readonly string[] | null>();
	const namespaces = selectDeleted(objects).filter(
		({kind, apiVersion}) => kind === 'Namespace' && apiVersion === 'v1',
	);
	for (const {name} of namespaces) {
		releasesByNamespace.set(name, await listOtherReleasesInNamespace(cachedSession, name, facts, signal));
	}

	return {
		related: await collectRelated(
			cluster,
			related => predictUninstallConsequences({...facts, related}, objects),
			signal,
		),
		releasesIn: releasesByNamespace,
		controllers: await findFinalizerControllers(cluster, selectDeleted(objects), signal),
	};
};

/**
 * Reads the manifest and hooks of the revision that Helm will uninstall, API discovery, the live resources and any
 * cascading deletions.
 */
export async function* collectUninstallFacts(
	cachedSession: CachedSession,
	baseFacts: BaseUninstallFacts,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, UninstallFacts, void> {
	const {cluster, redactor, backend} = cachedSession;
	yield createProgressStep('reading the manifest');
	const release = getReleaseToUninstall(baseFacts);
	const hooks = await Promise.all(
		(release?.hooks ?? []).map(async hook => ({
			hook,
			documents: await cachedSession.documents(hook.manifest, signal),
		})),
	);

	const manifests = {
		documents: await cachedSession.documents(release?.manifest ?? '', signal),
		hooks,
		crds: release === null ? [] : listChartCrds(release),
	};
	if (cluster === null) {
		return {...baseFacts, ...emptyUninstallClusterFacts, ...manifests, served: notRequested};
	}

	yield createProgressStep('discovering API resources');
	const discovery = await cluster.discover(signal);
	const served: UninstallFacts['served'] = discovery.ok ? toKnown(discovery.value) : toUnknown(discovery.problem);
	const manifestFacts: UninstallFacts = {...baseFacts, ...emptyUninstallClusterFacts, ...manifests, served};
	const objects = listUninstallResources(manifestFacts);
	const hookObjects = resolveHookResources(manifestFacts).flatMap(hook => hook.objects);
	yield createProgressStep(`reading ${formatCount(objects.length + hookObjects.length, 'live resource')}`);
	const all = keepLast([...objects, ...hookObjects], ({address}) => address);
	const live = await readResourcesByAddress(all, cluster, redactor, signal);
	const liveFacts = {...manifestFacts, live};
	const deletions = selectDeleted(planUninstallResources(liveFacts));
	if (backend === 'folder') {
		return {...liveFacts, ...(await readCascadeFacts(cachedSession, liveFacts, signal))};
	}

	const created = listRunningHookResources(liveFacts).map(object => ({...object, change: 'create' as const}));
	yield createProgressStep('checking permissions and cascading deletions');
	const [cascadeFacts, hookDryRuns, denied] = await Promise.all([
		readCascadeFacts(cachedSession, liveFacts, signal),
		getUninstallHookMethod(liveFacts) === 'ssa'
			? dryRunExistingHooks(
					cluster,
					listRetainedUninstallHooks(liveFacts).map(({object}) => object),
					live,
					signal,
				)
			: emptyUninstallClusterFacts.hookDryRuns,
		findMissingHelmPermissions(
			cluster,
			liveFacts,
			{objects: [...deletions, ...created], records: ['update', 'delete']},
			signal,
		),
	]);
	return {...liveFacts, ...cascadeFacts, hookDryRuns, denied};
}
