import type {ExpectedOwner} from '../../drift/object-state.ts';
import {commonChartKinds} from '../../drift/related-objects.ts';
import {listHelmReleases} from '../../gitops/collect.ts';
import {createReader} from '../../gitops/reader.ts';
import type {Release} from '../../helm/types.ts';
import {getName, textAt} from '../../kubernetes/fields.ts';
import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, ResourceLookup} from '../../kubernetes/types.ts';
import {formatResourceAddress, type ResourceAddress} from '../../manifest/address.ts';
import {hasLiveKeepPolicy, isKeptAtUninstall, type ManifestObject} from '../../manifest/objects.ts';
import {belongsToRelease, getTargetNamespace, sortByRevision} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {readRecords} from '../../session/load-history.ts';
import {listCandidateRevisions} from '../../session/served-apis.ts';
import {readStoredManifest, type ManifestScope} from '../../session/stored-objects.ts';
import type {CachedSession} from '../../session/types.ts';
import {drainSteps} from '../../shared/progress.ts';
import {notRequested, toKnown, type MaybeKnown, type Result} from '../../shared/result.ts';
import type {Facts} from '../types.ts';
import {releaseControllerKinds} from './gitops.ts';
import {
	determineResourceOwner,
	getPendingDeletion,
	mergeRevisionResources,
	type ExternalOwner,
	type ObjectOwner,
	type OwnedObject,
} from '../owners.ts';

type DiscoveredKind = {readonly apiVersion: string; readonly kind: string; readonly namespaced?: boolean};

/**
 * Resolves an address such as `Deployment.apps/NAMESPACE/NAME` to a served API version. Returns null for an unknown
 * kind.
 * Helm messages omit the group, in which case the first kind with that name is used. A missing namespace defaults to
 * the release namespace.
 */
export const resolveResourceAddress = (
	{kind, group, namespace: given, name}: ResourceAddress,
	kinds: readonly DiscoveredKind[],
	namespace: string,
): ObjectName | null => {
	const found = kinds.find(entry => entry.kind === kind && (group === '' || getApiGroup(entry.apiVersion) === group));
	return found === undefined
		? null
		: {
				apiVersion: found.apiVersion,
				kind,
				namespace: found.namespaced === false ? null : (given ?? namespace),
				name,
			};
};

/** Reads only the latest record of a release. The result is `unknown` if it cannot be read or decoded. */
const readLatestRelease = async (
	session: CachedSession,
	{namespace, name}: {readonly namespace: string; readonly name: string},
	signal: AbortSignal,
): Promise<Release | 'no-release' | 'uninstalled' | 'unknown'> => {
	// The annotations name the target namespace, while Flux may keep the records in another one.
	const reader = await createReader(session, signal);
	const helmReleases = await listHelmReleases(reader, namespace);
	const managed = helmReleases.find(
		item => item.targetNamespace === namespace && item.releaseName === name && !item.isRemote,
	);
	const listed = await drainSteps(
		session.store.list({namespace: managed?.storageNamespace ?? namespace, name}, signal),
	);
	if (!listed.ok) {
		return 'unknown';
	}

	const {objects, readErrors} = listed.value;
	const [newest] = sortByRevision(objects.filter(object => belongsToRelease(object, name)));
	if (newest === undefined) {
		return readErrors.length + reader.notChecked.length === 0 ? 'no-release' : 'unknown';
	}

	const read = await drainSteps(
		readRecords(session, [newest], {limit: 1, what: `reading the latest revision of ${name}`}, signal),
	);
	const release = read.ok ? (read.value.records[0]?.decoded?.release ?? null) : null;
	return release?.status === 'uninstalled' ? 'uninstalled' : (release ?? 'unknown');
};

/**
 * Finds the Flux HelmRelease, k3s HelmChart or Crossplane Release that manages a release. Some of these controllers
 * leave no labels or annotations.
 * Each served kind is listed cluster-wide, falling back to the release's namespace. If it cannot be listed, detection
 * relies on labels and annotations alone.
 */
export const readManagingControllers = async (
	cluster: Cluster,
	release: {readonly name: string; readonly namespace: string},
	signal: AbortSignal,
): Promise<readonly ExternalOwner[]> => {
	const reader = await createReader({cluster}, signal);
	const found = await Promise.all(
		releaseControllerKinds.map(async ({tool, manages, ...type}) => {
			const objects = await reader.list(type, [null, release.namespace]);
			return objects
				.filter(object => manages(object, release))
				.map(object => {
					const name = [textAt(object, 'metadata.namespace'), getName(object)].filter(Boolean).join('/');
					return {tool, mark: `${type.kind} ${name} manages this release`, where: 'live resources'};
				});
		}),
	);
	return found.flat();
};

const maxResourcesFromLog = 10;

/** For releases beyond this limit, it stays unknown whether their manifest still includes a resource. */
const maxOtherReleasesChecked = 5;

const getOwnerFromLookup = (
	lookup: Result<ResourceLookup> | undefined,
	kind: string,
	currentRelease: ExpectedOwner,
): ObjectOwner => {
	if (lookup?.ok !== true) {
		return {kind: 'unknown', verb: lookup?.problem.code === 'forbidden' ? `get ${kind}` : null};
	}

	switch (lookup.value.found) {
		case 'here': {
			return determineResourceOwner(lookup.value.value, currentRelease);
		}

		case 'absent': {
			return {kind: 'absent'};
		}

		case 'unseen': {
			return {kind: 'unknown', verb: null};
		}
	}
};

type LoggedResource = ObjectName & {readonly address: string};

/** A resource that only a log names has no document and no revisions. Its address is kept as the log spells it. */
const buildOwnedObject = (
	{
		object,
		revisions,
	}: {readonly object: LoggedResource & Partial<ManifestObject>; readonly revisions: readonly number[]},
	lookup: Result<ResourceLookup> | undefined,
	currentRelease: ExpectedOwner & {readonly newest: number | null},
): OwnedObject => {
	const {address, apiVersion, kind, namespace, name, document} = object;
	const live = lookup?.ok === true && lookup.value.found === 'here' ? lookup.value.value : null;
	const owner = getOwnerFromLookup(lookup, kind, currentRelease);
	// An ownerReference set by the chart itself does not mean that a controller took over the resource.
	const isOwnerSetByChart =
		owner.kind === 'controller' &&
		owner.reference &&
		JSON.stringify(document?.value ?? null).includes('"ownerReferences"');
	return {
		address,
		apiVersion,
		kind,
		namespace,
		name,
		revisions,
		owner: isOwnerSetByChart ? {kind: 'this-release'} : owner,
		keep: {
			stored:
				document !== undefined &&
				revisions.includes(currentRelease.newest ?? -1) &&
				isKeptAtUninstall(document),
			live: live === null ? null : hasLiveKeepPolicy(live),
		},
		deletion: getPendingDeletion(live),
	};
};

/** For resources owned by another release, checks whether that release's manifest still includes them. */
const checkOtherReleaseManifests = async (
	session: CachedSession,
	owned: readonly OwnedObject[],
	served: ManifestScope['served'],
	signal: AbortSignal,
): Promise<readonly OwnedObject[]> => {
	const readAddresses = async (other: {readonly namespace: string; readonly name: string}) => {
		const release = await readLatestRelease(session, other, signal);
		if (typeof release === 'string') {
			return release;
		}

		const {objects} = await readStoredManifest(session, release, {namespace: other.namespace, served}, signal);
		return new Set(objects.map(({address}) => address));
	};

	const reads = new Map<string, ReturnType<typeof readAddresses>>();
	return Promise.all(
		owned.map(async (object): Promise<OwnedObject> => {
			const {owner} = object;
			if (owner.kind !== 'other-release') {
				return object;
			}

			const key = `${owner.namespace}/${owner.name}`;
			if (!reads.has(key) && reads.size < maxOtherReleasesChecked) {
				reads.set(key, readAddresses(owner));
			}

			const addresses = (await reads.get(key)) ?? 'unknown';
			// An error may name a resource without its API group.
			const address = formatResourceAddress(object);
			const lists = typeof addresses === 'string' ? addresses : addresses.has(address) ? 'yes' : 'no';
			return {...object, owner: {...owner, lists}};
		}),
	);
};

/** `named` holds the addresses of resources mentioned in a log. */
type OwnershipQuery = Pick<Facts, 'history' | 'apis'> & {readonly named: readonly ResourceAddress[]};

/**
 * Determines who owns each live resource of the latest revision, the deployed revision and the rollback target: this
 * release, another release, a controller or nobody.
 * Most reads are shared with drift detection. The extra ones are resources found only in older revisions and the latest
 * records of other owning releases. Offline input without these resources is not checked.
 */
export const readOwnership = async (
	session: CachedSession,
	cluster: Cluster,
	{history, apis, named: addressesFromLog}: OwnershipQuery,
	signal: AbortSignal,
): Promise<MaybeKnown<readonly OwnedObject[]>> => {
	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : null;
	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	const lists = await Promise.all(
		listCandidateRevisions(history, apis).map(async ({revision, release}) => {
			const {objects} = await readStoredManifest(session, release, {namespace, served}, signal);
			return {revision, objects};
		}),
	);
	const logged = addressesFromLog.slice(0, maxResourcesFromLog).flatMap(address => {
		const name = resolveResourceAddress(address, served ?? commonChartKinds, namespace);
		return name === null ? [] : [{object: {...name, address: formatResourceAddress(address)}, revisions: []}];
	});
	const resources = [...mergeRevisionResources(lists), ...logged];
	const lookups = await cluster.read(
		resources.map(({object}) => object),
		signal,
	);
	if (session.backend === 'folder' && lookups.every(lookup => lookup.ok && lookup.value.found === 'unseen')) {
		return notRequested;
	}

	const currentRelease = {
		release: history.release.name,
		namespace,
		newest: getLastRevision(history)?.revision ?? null,
	};
	const owned = resources.map((resource, index) => buildOwnedObject(resource, lookups[index], currentRelease));
	return toKnown(await checkOtherReleaseManifests(session, owned, served, signal));
};
