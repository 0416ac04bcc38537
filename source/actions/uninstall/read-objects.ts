import {getObjectList} from '../../kubernetes/object-fields.ts';
import type {Cluster, ResourceLookup} from '../../kubernetes/types.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {getRecordReleaseName} from '../../release/history/identity.ts';
import type {CachedSession} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import {
	getNonEmptyStringField,
	getObjectField,
	getStringField,
	isApiObject,
	type JsonValue,
} from '../../shared/json.ts';
import {createProgressStep, drainSteps, forwardProgress, type ProgressStep} from '../../shared/progress.ts';
import {notRequested, toKnown, toUnknown, type MaybeKnown, type Result} from '../../shared/result.ts';
import {dryRunExistingHooks, readResourcesByAddress} from '../preflight/collect.ts';
import {listThirdPartyFinalizers, type ControllerSearchResult} from '../preflight/finalizer-controller.ts';
import {findMissingHelmPermissions, type ResourceOperation} from '../preflight/permissions.ts';
import {findFinalizerController} from '../repair/collect.ts';
import {
	findStatefulSetPvcs,
	getUninstallHookMethod,
	listChartCrds,
	listRetainedUninstallHooks,
	listUninstallHooks,
	listUninstallResources,
	planUninstallResources,
} from './objects.ts';
import {
	getFinalizerKey,
	getReleaseToUninstall,
	type BoundVolume,
	type StatefulSetPvc,
	type UninstallFacts,
} from './types.ts';

type UninstallLiveResources = UninstallFacts['live'];

const maxPvcsPerNamespace = 1000;

/** The PVCs created from `volumeClaimTemplates`, and their live state by address. */
type StatefulSetPvcLookup = {
	readonly made: MaybeKnown<readonly StatefulSetPvc[]>;
	readonly claims: ReadonlyMap<string, JsonValue>;
};

/**
 * Finds the PVCs created by a release's StatefulSets. The result is unknown if PVCs cannot be listed in one of their
 * namespaces.
 */
const readStatefulSetPvcs = async (
	cluster: Cluster,
	objects: readonly ManifestObject[],
	live: UninstallLiveResources,
	signal: AbortSignal,
): Promise<StatefulSetPvcLookup> => {
	const statefulSets = objects.filter(({kind, namespace}) => kind === 'StatefulSet' && namespace !== null);
	const createdPvcs: StatefulSetPvc[] = [];
	const pvcs = new Map<string, JsonValue>();
	for (const namespace of new Set(statefulSets.map(statefulSet => statefulSet.namespace!))) {
		const listed = await cluster.list(
			{
				apiVersion: 'v1',
				kind: 'PersistentVolumeClaim',
				namespace,
				labelSelector: null,
				fieldSelector: null,
				limit: maxPvcsPerNamespace,
			},
			signal,
		);
		if (!listed.ok) {
			return {made: toUnknown(listed.problem, 'list persistentvolumeclaims'), claims: pvcs};
		}

		const inNamespace = statefulSets.filter(candidate => candidate.namespace === namespace);
		for (const statefulSet of inNamespace) {
			const found = live.get(statefulSet.address);
			const ownedPvcs =
				found?.known === true && found.value !== null
					? findStatefulSetPvcs(statefulSet, found.value, listed.value)
					: [];
			createdPvcs.push(...ownedPvcs);
			for (const {address} of ownedPvcs) {
				pvcs.set(
					address,
					listed.value.find(
						pvc =>
							isApiObject(pvc) &&
							getStringField(getObjectField(pvc, 'metadata'), 'name') === address.split('/').at(-1),
					) ?? null,
				);
			}
		}
	}

	return {made: toKnown(createdPvcs), claims: pvcs};
};

const getBoundVolumeName = (pvc: JsonValue): string | null =>
	isApiObject(pvc) ? getNonEmptyStringField(getObjectField(pvc, 'spec'), 'volumeName') : null;

const getReclaimPolicy = (response: Result<ResourceLookup> | undefined): string | null =>
	response?.ok === true && response.value.found === 'here' && isApiObject(response.value.value)
		? getNonEmptyStringField(getObjectField(response.value.value, 'spec'), 'persistentVolumeReclaimPolicy')
		: null;

/**
 * Reads the PersistentVolume and reclaim policy for each PVC. The volume is unknown if the PVC was unreadable, and the
 * policy is null if the volume was.
 */
const readBoundVolumes = async (
	cluster: Cluster,
	pvcs: ReadonlyMap<string, MaybeKnown<JsonValue>>,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, MaybeKnown<BoundVolume | null>>> => {
	const bindings = pvcs
		.entries()
		.map(([address, pvc]) => ({address, claim: pvc, volume: pvc.known ? getBoundVolumeName(pvc.value) : null}))
		.toArray();
	const volumeNames = [...new Set(bindings.flatMap(({volume}) => volume ?? []))];
	const responses = await cluster.read(
		volumeNames.map(name => ({apiVersion: 'v1', kind: 'PersistentVolume', namespace: null, name})),
		signal,
	);
	return new Map(
		bindings.map(({address, claim: pvc, volume}) => {
			const found: MaybeKnown<BoundVolume | null> = pvc.known
				? toKnown(
						volume === null
							? null
							: {name: volume, reclaim: getReclaimPolicy(responses[volumeNames.indexOf(volume)])},
					)
				: pvc;
			return [address, found] as const;
		}),
	);
};

/** The facts available before manifests and live resources are read. */
type BaseUninstallFacts = Omit<
	UninstallFacts,
	keyof typeof emptyUninstallClusterFacts | 'documents' | 'hooks' | 'crds' | 'served'
>;

const emptyUninstallClusterFacts = {
	live: new Map(),
	hookDryRuns: new Map(),
	volumes: new Map(),
	statefulSetPvcs: notRequested,
	ofKinds: new Map(),
	releasesIn: new Map(),
	controllers: new Map(),
	denied: [],
} satisfies Pick<
	UninstallFacts,
	'live' | 'hookDryRuns' | 'volumes' | 'statefulSetPvcs' | 'ofKinds' | 'releasesIn' | 'controllers' | 'denied'
>;

const maxCountedCustomResources = 1000;

const countCustomResources = async (
	cluster: Cluster,
	crd: JsonValue,
	signal: AbortSignal,
): Promise<MaybeKnown<number>> => {
	const spec = isApiObject(crd) ? getObjectField(crd, 'spec') : {};
	const group = getNonEmptyStringField(spec, 'group');
	const kind = getNonEmptyStringField(getObjectField(spec, 'names'), 'kind');
	const version = getObjectList(spec, 'versions').find(({served}) => served === true);
	const name = version === undefined ? null : getStringField(version, 'name');
	if (group === null || kind === null || name === null) {
		return notRequested;
	}

	const listed = await cluster.list(
		{
			apiVersion: `${group}/${name}`,
			kind,
			namespace: null,
			labelSelector: null,
			fieldSelector: null,
			limit: maxCountedCustomResources,
		},
		signal,
	);
	return listed.ok ? toKnown(listed.value.length) : toUnknown(listed.problem);
};

/** Lists the releases in a namespace, except the one being uninstalled. */
const listOtherReleasesInNamespace = async (
	{store}: CachedSession,
	namespace: string,
	{history: {release}}: BaseUninstallFacts,
	signal: AbortSignal,
): Promise<readonly string[]> => {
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
const findFinalizerControllers = async (
	cluster: Cluster,
	objects: readonly ManifestObject[],
	live: UninstallFacts['live'],
	signal: AbortSignal,
): Promise<UninstallFacts['controllers']> => {
	const controllers = new Map<string, ControllerSearchResult>();
	for (const {address} of objects) {
		const value = getKnownLiveResource(live, address);
		for (const {name} of listThirdPartyFinalizers(value)) {
			controllers.set(
				getFinalizerKey(address, name),
				await findFinalizerController(cluster, {live: value}, name, signal),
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
	resourcesToDelete: readonly ManifestObject[],
	signal: AbortSignal,
): Promise<CascadeFacts> => {
	const cluster = cachedSession.cluster!;
	const {made: statefulSetPvcs, claims: pvcs} = await readStatefulSetPvcs(
		cluster,
		resourcesToDelete,
		facts.live,
		signal,
	);
	const manifestPvcs = resourcesToDelete
		.filter(({kind, apiVersion}) => kind === 'PersistentVolumeClaim' && apiVersion === 'v1')
		.map(({address}) => [address, facts.live.get(address) ?? notRequested] as const);
	const customResourceCounts = new Map<string, MaybeKnown<number>>();
	const crds = resourcesToDelete.filter(({kind}) => kind === 'CustomResourceDefinition');
	for (const {address} of crds) {
		customResourceCounts.set(
			address,
			await countCustomResources(cluster, getKnownLiveResource(facts.live, address), signal),
		);
	}

	const releasesByNamespace = new Map<string, readonly string[]>();
	const namespaces = resourcesToDelete.filter(({kind, apiVersion}) => kind === 'Namespace' && apiVersion === 'v1');
	for (const {name} of namespaces) {
		releasesByNamespace.set(name, await listOtherReleasesInNamespace(cachedSession, name, facts, signal));
	}

	return {
		statefulSetPvcs,
		volumes: await readBoundVolumes(
			cluster,
			new Map([...manifestPvcs, ...pvcs.entries().map(([address, pvc]) => [address, toKnown(pvc)] as const)]),
			signal,
		),
		ofKinds: customResourceCounts,
		releasesIn: releasesByNamespace,
		controllers: await findFinalizerControllers(cluster, resourcesToDelete, facts.live, signal),
	};
};

type OperationTarget = Omit<ResourceOperation, 'verb'>;

const listUninstallOperations = (
	deletions: readonly OperationTarget[],
	hookObjects: readonly OperationTarget[],
): readonly ResourceOperation[] => {
	const toOperations = (
		objects: readonly OperationTarget[],
		verb: ResourceOperation['verb'],
	): readonly ResourceOperation[] =>
		objects.map(({address, apiVersion, kind}) => ({address, apiVersion, kind, verb}));
	return [...toOperations(deletions, 'delete'), ...toOperations(hookObjects, 'create')];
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
	const releaseHooks = release?.hooks ?? [];
	const hooks: Array<UninstallFacts['hooks'][number]> = [];
	for (const [index, {manifest}] of releaseHooks.entries()) {
		hooks.push({index, documents: await cachedSession.documents(manifest, signal)});
	}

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
	const kinds = served.known ? served.value.kinds : null;
	const manifestFacts: UninstallFacts = {...baseFacts, ...emptyUninstallClusterFacts, ...manifests, served};
	const objects = listUninstallResources(manifestFacts);
	const {namespace} = baseFacts.cluster;
	const hookObjects = hooks.flatMap(({index, documents}) =>
		resolveManifestObjects(documents, namespace, kinds).map(object => ({object, hook: releaseHooks[index]!})),
	);
	yield createProgressStep(`reading ${formatCount(objects.length + hookObjects.length, 'live resource')}`);
	const resourcesByAddress = new Map(
		[...objects, ...hookObjects.map(({object}) => object)].map(object => [object.address, object]),
	);
	const live = await readResourcesByAddress(resourcesByAddress.values().toArray(), cluster, redactor, signal);
	const liveFacts = {...manifestFacts, live};
	const deletions = planUninstallResources(liveFacts).filter(({change}) => change === 'delete');
	const addresses = new Set(deletions.map(({address}) => address));
	const resourcesToDelete = objects.filter(({address}) => addresses.has(address));
	if (backend === 'folder') {
		return {...liveFacts, ...(await readCascadeFacts(cachedSession, liveFacts, resourcesToDelete, signal))};
	}

	const running = new Set(listUninstallHooks(liveFacts).map(({hook}) => hook));
	yield createProgressStep('checking permissions and cascading deletions');
	const [cascadeFacts, hookDryRuns, denied] = await Promise.all([
		readCascadeFacts(cachedSession, liveFacts, resourcesToDelete, signal),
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
			{
				objects: listUninstallOperations(
					deletions,
					hookObjects.filter(({hook}) => running.has(hook)).map(({object}) => object),
				),
				records: ['update', 'delete'],
				driver: liveFacts.history.release.driver,
				namespace,
			},
			served,
			signal,
		),
	]);
	return {...liveFacts, ...cascadeFacts, hookDryRuns, denied};
}
