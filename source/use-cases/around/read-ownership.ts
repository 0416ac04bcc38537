import type {ExpectedOwner} from '../../core/drift/object-state.ts';
import {getLastRevision} from '../../core/ledger/believed.ts';
import type {ObjectName} from '../../core/manifest/address.ts';
import {isKeptAtUninstall} from '../../core/manifest/uninstall-policy.ts';
import {hasLiveKeepPolicy} from '../../core/object/resource-policy.ts';
import {mergeRevisionResources, type ResourceWithRevisions} from '../../core/ownership/lists.ts';
import {resolveResourceAddress} from '../../core/ownership/named-object.ts';
import {getPendingDeletion, determineResourceOwner} from '../../core/ownership/owner-of.ts';
import type {PendingDeletion, ListedElsewhere, ObjectOwner, OwnedObject} from '../../core/ownership/types.ts';
import {toKnown, notRequested, type MaybeKnown} from '../../core/problem/known.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {Facts} from '../../core/runbook/types.ts';
import type {Cluster, ResourceLookup} from '../../ports/cluster.ts';
import {commonChartKinds} from '../drift/read-neighbours.ts';
import {readStoredManifest, type ManifestScope} from '../drift/read-stored.ts';
import type {CachedSession} from '../look.ts';
import {readLatestRelease} from './newest-of.ts';
import {listCandidateRevisions} from './revisions.ts';

const maxResourcesFromLog = 10;

/** For releases beyond this limit, it stays unknown whether their manifest still includes a resource. */
const maxOtherReleasesChecked = 5;

const getOwnerFromLookup = (lookup: Result<ResourceLookup> | undefined, kind: string, currentRelease: ExpectedOwner): ObjectOwner => {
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

type LoggedResource = {readonly address: string; readonly name: ObjectName};

type ReleaseWithLatestRevision = ExpectedOwner & {readonly newest: number | null};

/** Extracts the owner, keep policy and deletion state of a live resource. */
const getLiveOwnership = (lookup: Result<ResourceLookup> | undefined, kind: string, currentRelease: ExpectedOwner): {readonly owner: ObjectOwner; readonly kept: boolean | null; readonly deletion: PendingDeletion | null} => {
	const live = lookup?.ok === true && lookup.value.found === 'here' ? lookup.value.value : null;
	return {owner: getOwnerFromLookup(lookup, kind, currentRelease), kept: live === null ? null : hasLiveKeepPolicy(live), deletion: getPendingDeletion(live)};
};

/** For a resource that appears only in a log. Its address is kept as the log spells it. */
const buildLoggedResourceOwnership = ({address, name}: LoggedResource, lookup: Result<ResourceLookup> | undefined, currentRelease: ReleaseWithLatestRevision): OwnedObject => {
	const {owner, kept: hasKeepPolicy, deletion} = getLiveOwnership(lookup, name.kind, currentRelease);
	return {
		...name, address, revisions: [], owner, keep: {stored: false, live: hasKeepPolicy}, deletion,
	};
};

const buildManifestResourceOwnership = ({object, revisions}: ResourceWithRevisions, lookup: Result<ResourceLookup> | undefined, currentRelease: ReleaseWithLatestRevision): OwnedObject => {
	const {address, apiVersion, kind, namespace, name, document} = object;
	const {owner, kept: hasKeepPolicy, deletion} = getLiveOwnership(lookup, kind, currentRelease);
	// An ownerReference set by the chart itself does not mean that a controller took over the resource.
	const isOwnerSetByChart = owner.kind === 'controller' && owner.reference && JSON.stringify(document.value).includes('"ownerReferences"');
	return {
		address,
		apiVersion,
		kind,
		namespace,
		name,
		revisions,
		owner: isOwnerSetByChart ? {kind: 'this-release'} : owner,
		keep: {stored: currentRelease.newest !== null && revisions.includes(currentRelease.newest) && isKeptAtUninstall(document), live: hasKeepPolicy},
		deletion,
	};
};

const formatOwnerReleaseKey = ({namespace, name}: {readonly namespace: string; readonly name: string}): string => `${namespace}/${name}`;

/** For resources owned by another release, checks whether that release's manifest still includes them. */
const checkOtherReleaseManifests = async (session: CachedSession, owned: readonly OwnedObject[], served: ManifestScope['served'], signal: AbortSignal): Promise<readonly OwnedObject[]> => {
	const others = new Map(owned.flatMap(({owner}) => owner.kind === 'other-release' ? [[formatOwnerReleaseKey(owner), owner] as const] : []));
	const releasesToCheck = others.values().take(maxOtherReleasesChecked).toArray();
	const lookups = new Map(await Promise.all(releasesToCheck.map(async other => {
		const newest = await readLatestRelease(session, other, signal);
		const stored = newest.found === 'release' ? await readStoredManifest(session, newest.release, {namespace: other.namespace, served}, signal) : null;
		const listed = stored === null ? null : new Set(stored.objects.map(({address}) => address));
		return [formatOwnerReleaseKey(other), (address: string): ListedElsewhere => listed === null ? (newest.found === 'none' ? 'no-release' : 'unknown') : (listed.has(address) ? 'yes' : 'no')] as const;
	})));
	return owned.map(object => object.owner.kind === 'other-release' ? {...object, owner: {...object.owner, lists: lookups.get(formatOwnerReleaseKey(object.owner))?.(object.address) ?? 'unknown'}} : object);
};

/** `named` holds the addresses of resources mentioned in a log. */
type OwnershipQuery = Pick<Facts, 'history' | 'apis'> & {readonly named: readonly string[]};

/**
 * Determines who owns each live resource of the latest revision, the deployed revision and the rollback target: this
 * release, another release, a controller or nobody.
 * Most reads are shared with drift detection. The extra ones are resources found only in older revisions and the latest
 * records of other owning releases. Offline input without these resources is not checked.
 */
export const readOwnership = async (session: CachedSession, cluster: Cluster, {history, apis, named: addressesFromLog}: OwnershipQuery, signal: AbortSignal): Promise<MaybeKnown<readonly OwnedObject[]>> => {
	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : null;
	const namespace = history.release.namespace ?? session.location.namespace;
	const lists = await Promise.all(listCandidateRevisions(history, apis).map(async ({revision, release}) => {
		const {objects} = await readStoredManifest(session, release, {namespace, served}, signal);
		return {revision, objects};
	}));
	const listed = mergeRevisionResources(lists);
	const loggedResources = addressesFromLog.slice(0, maxResourcesFromLog).flatMap((address): readonly LoggedResource[] => {
		const name = resolveResourceAddress(address, served ?? commonChartKinds, namespace);
		return name === null ? [] : [{address, name}];
	});
	const lookups = await cluster.read([...listed.map(({object}) => object), ...loggedResources.map(({name}) => name)], signal);
	if (session.backend === 'folder' && lookups.every(lookup => lookup.ok && lookup.value.found === 'unseen')) {
		return notRequested;
	}

	const currentRelease = {release: history.release.name, namespace, newest: getLastRevision(history)?.revision ?? null};
	const owned = [
		...listed.map((object, index) => buildManifestResourceOwnership(object, lookups[index], currentRelease)),
		...loggedResources.map((object, index) => buildLoggedResourceOwnership(object, lookups[listed.length + index], currentRelease)),
	];
	return toKnown(await checkOtherReleaseManifests(session, owned, served, signal));
};
