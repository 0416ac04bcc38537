import {getObjectList} from '../../core/health/read.ts';
import {getRecordReleaseName} from '../../core/ledger/identity.ts';
import {resolveManifestObjects, type ManifestObject} from '../../core/manifest/objects.ts';
import {getNonEmptyStringField, isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {ControllerSearchResult} from '../../core/plan/repair/finalizer/controller.ts';
import {listChartCrds} from '../../core/plan/uninstall/chart-crds.ts';
import {getFinalizerKey, getReleaseToUninstall, type UninstallFacts} from '../../core/plan/uninstall/facts.ts';
import {listThirdPartyFinalizers} from '../../core/plan/uninstall/finalizers.ts';
import {getUninstallHookMethod, listRetainedUninstallHooks, listUninstallHooks} from '../../core/plan/uninstall/hooks.ts';
import {listUninstallResources, planUninstallResources} from '../../core/plan/uninstall/objects.ts';
import {toKnown, notRequested, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {formatCount} from '../../core/text/plural.ts';
import type {Cluster} from '../../ports/cluster.ts';
import {findMissingHelmPermissions, type ResourceOperation} from '../helm-run/read-denied.ts';
import type {CachedSession} from '../look.ts';
import {createProgressStep, drainSteps, forwardProgress, type ProgressStep} from '../progress.ts';
import {findFinalizerController} from '../repair/read-found.ts';
import {dryRunExistingHooks} from '../rollback/read-hook-objects.ts';
import {readResourcesByAddress} from '../rollback/read-live.ts';
import {readStatefulSetPvcs, readBoundVolumes} from './read-storage.ts';

/** The facts available before manifests and live resources are read. */
type BaseUninstallFacts = Omit<UninstallFacts, keyof typeof emptyUninstallClusterFacts | 'documents' | 'hooks' | 'crds' | 'served'>;

const emptyUninstallClusterFacts = {
	live: new Map(),
	hookDryRuns: new Map(),
	volumes: new Map(),
	statefulSetPvcs: notRequested,
	ofKinds: new Map(),
	releasesIn: new Map(),
	controllers: new Map(),
	denied: [],
} satisfies Pick<UninstallFacts, 'live' | 'hookDryRuns' | 'volumes' | 'statefulSetPvcs' | 'ofKinds' | 'releasesIn' | 'controllers' | 'denied'>;

const maxCountedCustomResources = 1000;

const countCustomResources = async (cluster: Cluster, crd: JsonValue, signal: AbortSignal): Promise<MaybeKnown<number>> => {
	const spec = isApiObject(crd) ? getObjectField(crd, 'spec') : {};
	const group = getNonEmptyStringField(spec, 'group');
	const kind = getNonEmptyStringField(getObjectField(spec, 'names'), 'kind');
	const version = getObjectList(spec, 'versions').find(({served}) => served === true);
	const name = version === undefined ? null : getStringField(version, 'name');
	if (group === null || kind === null || name === null) {
		return notRequested;
	}

	const listed = await cluster.list({
		apiVersion: `${group}/${name}`,
		kind,
		namespace: null,
		labelSelector: null,
		fieldSelector: null,
		limit: maxCountedCustomResources,
	}, signal);
	return listed.ok ? toKnown(listed.value.length) : toUnknown(listed.problem);
};

/** Lists the releases in a namespace, except the one being uninstalled. */
const listOtherReleasesInNamespace = async ({store}: CachedSession, namespace: string, {history: {release}}: BaseUninstallFacts, signal: AbortSignal): Promise<readonly string[]> => {
	const listed = await drainSteps(forwardProgress(store.list({namespace, name: null}, signal)));
	const names = listed.ok ? [...new Set(listed.value.objects.map(object => getRecordReleaseName(object)))] : [];
	return names.filter(name => name !== release.name || namespace !== release.namespace).toSorted();
};

const getKnownLiveResource = (live: UninstallFacts['live'], address: string): JsonValue => {
	const found = live.get(address);
	return found?.known === true ? found.value : null;
};

type CascadeFacts = Pick<UninstallFacts, 'volumes' | 'statefulSetPvcs' | 'ofKinds' | 'releasesIn' | 'controllers'>;

/**
 * Finds the likely controller for each finalizer on the resources to delete. Workloads are listed at most once, and
 * only if there is a finalizer.
 */
const findFinalizerControllers = async (cluster: Cluster, objects: readonly ManifestObject[], live: UninstallFacts['live'], signal: AbortSignal): Promise<UninstallFacts['controllers']> => {
	const controllers = new Map<string, ControllerSearchResult>();
	for (const {address} of objects) {
		const value = getKnownLiveResource(live, address);
		for (const {name} of listThirdPartyFinalizers(value)) {
			controllers.set(getFinalizerKey(address, name), await findFinalizerController(cluster, {live: value}, name, signal));
		}
	}

	return controllers;
};

/**
 * Reads what the deletions would cascade to: the volumes of PVCs, the custom resources of CRDs and other releases in
 * deleted namespaces.
 */
const readCascadeFacts = async (cachedSession: CachedSession, facts: UninstallFacts, resourcesToDelete: readonly ManifestObject[], signal: AbortSignal): Promise<CascadeFacts> => {
	const cluster = cachedSession.cluster!;
	const {made: statefulSetPvcs, claims: pvcs} = await readStatefulSetPvcs(cluster, resourcesToDelete, facts.live, signal);
	const manifestPvcs = resourcesToDelete.filter(({kind, apiVersion}) => kind === 'PersistentVolumeClaim' && apiVersion === 'v1').map(({address}) => [address, facts.live.get(address) ?? notRequested] as const);
	const customResourceCounts = new Map<string, MaybeKnown<number>>();
	const crds = resourcesToDelete.filter(({kind}) => kind === 'CustomResourceDefinition');
	for (const {address} of crds) {
		customResourceCounts.set(address, await countCustomResources(cluster, getKnownLiveResource(facts.live, address), signal));
	}

	const releasesByNamespace = new Map<string, readonly string[]>();
	const namespaces = resourcesToDelete.filter(({kind, apiVersion}) => kind === 'Namespace' && apiVersion === 'v1');
	for (const {name} of namespaces) {
		releasesByNamespace.set(name, await listOtherReleasesInNamespace(cachedSession, name, facts, signal));
	}

	return {
		statefulSetPvcs,
		volumes: await readBoundVolumes(cluster, new Map([...manifestPvcs, ...pvcs.entries().map(([address, pvc]) => [address, toKnown(pvc)] as const)]), signal),
		ofKinds: customResourceCounts,
		releasesIn: releasesByNamespace,
		controllers: await findFinalizerControllers(cluster, resourcesToDelete, facts.live, signal),
	};
};

type OperationTarget = Omit<ResourceOperation, 'verb'>;

const listUninstallOperations = (deletions: readonly OperationTarget[], hookObjects: readonly OperationTarget[]): readonly ResourceOperation[] => {
	const toOperations = (objects: readonly OperationTarget[], verb: ResourceOperation['verb']): readonly ResourceOperation[] => objects.map(({address, apiVersion, kind}) => ({
		address,
		apiVersion,
		kind,
		verb,
	}));
	return [...toOperations(deletions, 'delete'), ...toOperations(hookObjects, 'create')];
};

/**
 * Reads the manifest and hooks of the revision that Helm will uninstall, API discovery, the live resources and any
 * cascading deletions.
 */
export async function * collectUninstallFacts(cachedSession: CachedSession, baseFacts: BaseUninstallFacts, signal: AbortSignal): AsyncGenerator<ProgressStep, UninstallFacts, void> {
	const {cluster, redactor, backend} = cachedSession;
	yield createProgressStep('reading the manifest');
	const release = getReleaseToUninstall(baseFacts);
	const releaseHooks = release?.hooks ?? [];
	const hooks: Array<UninstallFacts['hooks'][number]> = [];
	for (const [index, {manifest}] of releaseHooks.entries()) {
		hooks.push({index, documents: await cachedSession.documents(manifest, signal)});
	}

	const manifests = {documents: await cachedSession.documents(release?.manifest ?? '', signal), hooks, crds: release === null ? [] : listChartCrds(release)};
	if (cluster === null) {
		return {
			...baseFacts,
			...emptyUninstallClusterFacts,
			...manifests,
			served: notRequested,
		};
	}

	yield createProgressStep('discovering API resources');
	const discovery = await cluster.discover(signal);
	const served: UninstallFacts['served'] = discovery.ok ? toKnown(discovery.value) : toUnknown(discovery.problem);
	const kinds = served.known ? served.value.kinds : null;
	const manifestFacts: UninstallFacts = {
		...baseFacts,
		...emptyUninstallClusterFacts,
		...manifests,
		served,
	};
	const objects = listUninstallResources(manifestFacts);
	const {namespace} = baseFacts.cluster;
	const hookObjects = hooks.flatMap(({index, documents}) => resolveManifestObjects(documents, namespace, kinds).map(object => ({object, hook: releaseHooks[index]!})));
	yield createProgressStep(`reading ${formatCount(objects.length + hookObjects.length, 'live resource')}`);
	const resourcesByAddress = new Map([...objects, ...hookObjects.map(({object}) => object)].map(object => [object.address, object]));
	const live = await readResourcesByAddress(resourcesByAddress.values().toArray(), cluster, redactor, signal);
	const liveFacts = {...manifestFacts, live};
	const deletions = planUninstallResources(liveFacts).filter(({change}) => change === 'delete');
	const addresses = new Set(deletions.map(({address}) => address));
	const resourcesToDelete = objects.filter(({address}) => addresses.has(address));
	if (backend === 'folder') {
		return {...liveFacts, ...await readCascadeFacts(cachedSession, liveFacts, resourcesToDelete, signal)};
	}

	const running = new Set(listUninstallHooks(liveFacts).map(({hook}) => hook));
	yield createProgressStep('checking permissions and cascading deletions');
	const [cascadeFacts, hookDryRuns, denied] = await Promise.all([
		readCascadeFacts(cachedSession, liveFacts, resourcesToDelete, signal),
		getUninstallHookMethod(liveFacts) === 'ssa' ? dryRunExistingHooks(cluster, listRetainedUninstallHooks(liveFacts).map(({object}) => object), live, signal) : emptyUninstallClusterFacts.hookDryRuns,
		findMissingHelmPermissions(cluster, {
			objects: listUninstallOperations(deletions, hookObjects.filter(({hook}) => running.has(hook)).map(({object}) => object)),
			records: ['update', 'delete'],
			driver: liveFacts.history.release.driver,
			namespace,
		}, served, signal),
	]);
	return {
		...liveFacts, ...cascadeFacts, hookDryRuns, denied,
	};
}
