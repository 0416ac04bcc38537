import {commonChartKinds} from '../../drift/related-objects.ts';
import {getUid} from '../../kubernetes/fields.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ResourceLookup} from '../../kubernetes/types.ts';
import {formatResourceAddress, resolveResourceArgument, type ResolvableKind} from '../../manifest/address.ts';
import {type ReleaseAddress, formatReleaseAddress} from '../../release/address.ts';
import {findSeparateTargetNamespace, getLabelStatus, sortByRevision} from '../../release/history/identity.ts';
import {getDeployedRevision, getLastRevision} from '../../release/history/revisions.ts';
import {groupRecordsByRelease} from '../../release/history/summaries.ts';
import type {History} from '../../release/history/types.ts';
import {readRecords, withCachedPayload} from '../../session/load-history.ts';
import {readStoredManifest, type ManifestScope} from '../../session/stored-objects.ts';
import type {CachedSession} from '../../session/types.ts';
import {lookupField} from '../../shared/field-path.ts';
import type {JsonValue} from '../../shared/json.ts';
import {drainSteps} from '../../shared/progress.ts';
import {fail, type Result} from '../../shared/result.ts';
import {determineResourceOwner, stripReleaseAnnotations, type ObjectOwner} from '../../triage/owners.ts';
import {keepLast} from '../plan/context.ts';
import {formatRecordAddress} from '../plan/writes.ts';
import type {RequestedResource} from './sources.ts';
import type {AdoptTarget, OtherRelease, AdoptFacts} from './types.ts';

/** Only the latest and deployed records of each release are read, up to this total. */
const maxInventoryRecords = 400;

const inventoryReadConcurrency = 8;

/** Another release's status and the resources in its latest and deployed revisions. */
type ReleaseInventory = {
	readonly namespace: string;
	readonly name: string;
	readonly status: string | null;
	readonly addresses: ReadonlySet<string>;
	/** Whether all of those revisions could be read. */
	readonly isWhole: boolean;
};

type InventoryScope = {readonly ownRelease: ReleaseAddress; readonly served: ManifestScope['served']};

/** The releases found, and the namespaces in which some releases could not be read. */
type ReleaseInventories = {
	readonly releases: readonly ReleaseInventory[];
	readonly uncheckedNamespaces: readonly string[];
};

/** Used in place of a namespace name when a cluster-wide listing is incomplete. */
const otherNamespacesLabel = 'other namespaces';

const selectLatestAndDeployed = (objects: readonly StoredObject[]): readonly StoredObject[] => {
	const newest = sortByRevision(objects)[0]!;
	return [newest, ...objects.filter(object => object !== newest && getLabelStatus(object) === 'deployed')];
};

const readNamespaceInventories = async (
	session: CachedSession,
	namespace: string | null,
	{ownRelease: targetRelease, served}: InventoryScope,
	signal: AbortSignal,
): Promise<ReleaseInventories> => {
	const listed = await drainSteps(session.store.list({namespace, name: null}, signal));
	const namespaceLabel = namespace ?? otherNamespacesLabel;
	if (!listed.ok) {
		return {releases: [], uncheckedNamespaces: [namespaceLabel]};
	}

	const groups = groupRecordsByRelease(listed.value.objects.map(object => withCachedPayload(session, object))).filter(
		group => !(group.name === targetRelease.name && group.namespace === targetRelease.namespace),
	);
	const selections = groups.map(group => ({
		group,
		objects: selectLatestAndDeployed(group.records.map(({object}) => object)),
	}));
	const recordsToRead = selections.flatMap(({objects}) => objects).slice(0, maxInventoryRecords);
	const read = await drainSteps(
		readRecords(session, recordsToRead, {limit: inventoryReadConcurrency, what: 'reading other releases'}, signal),
	);
	if (!read.ok) {
		return {releases: [], uncheckedNamespaces: [namespaceLabel]};
	}

	const bodies = new Map(
		read.value.records.map(record => [formatRecordAddress(record.object), record.decoded?.release ?? null]),
	);
	const releases: ReleaseInventory[] = [];
	for (const {group, objects} of selections) {
		const releaseNamespace =
			findSeparateTargetNamespace(withCachedPayload(session, objects[0]!)) ??
			group.namespace ??
			namespace ??
			targetRelease.namespace;
		if (group.name === targetRelease.name && releaseNamespace === targetRelease.namespace) {
			continue;
		}

		const addresses = new Set<string>();
		let isComplete = true;
		for (const object of objects) {
			const release = bodies.get(formatRecordAddress(object)) ?? null;
			isComplete &&= release !== null;
			const stored =
				release === null
					? null
					: await readStoredManifest(session, release, {namespace: releaseNamespace, served}, signal);
			for (const {address} of stored?.objects ?? []) {
				addresses.add(address);
			}
		}

		releases.push({
			namespace: releaseNamespace,
			name: group.name,
			status: getLabelStatus(objects[0]!),
			addresses,
			isWhole: isComplete,
		});
	}

	const isIncomplete =
		read.value.readErrors.length > 0 ||
		listed.value.readErrors.length > 0 ||
		listed.value.narrowedTo !== null ||
		recordsToRead.length < selections.flatMap(({objects}) => objects).length;
	return {releases, uncheckedNamespaces: isIncomplete ? [namespaceLabel] : []};
};

/**
 * Reads the resources that other releases manage, since a resource can be in a release's manifest without having its
 * ownership metadata. A null namespace means all readable namespaces.
 */
const readReleaseInventories = async (
	session: CachedSession,
	namespaces: ReadonlyArray<string | null>,
	context: InventoryScope,
	signal: AbortSignal,
): Promise<ReleaseInventories> => {
	const found = await Promise.all(
		namespaces.map(async namespace => readNamespaceInventories(session, namespace, context, signal)),
	);
	return {
		releases: keepLast(
			found.flatMap(({releases}) => releases),
			formatReleaseAddress,
		),
		uncheckedNamespaces: found.flatMap(({uncheckedNamespaces}) => uncheckedNamespaces),
	};
};

const createAdoptionCandidate = (
	requested: RequestedResource,
	lookupResult: AdoptTarget['found'],
	overrides: Partial<AdoptTarget> = {},
): AdoptTarget => ({
	text: requested.text,
	isOfManifest: requested.isOptional,
	found: lookupResult,
	candidates: [],
	name: requested.name,
	live: null,
	verb: null,
	owner: lookupResult === 'unread' ? {kind: 'unknown', verb: null} : {kind: 'absent'},
	marked: null,
	listedBy: [],
	listedHere: [],
	...overrides,
});

/**
 * An ownerReference takes precedence over copied Helm metadata, unless this release's manifest includes the resource. A
 * managing tool counts as the owner if no existing release claims the resource.
 */
const resolveEffectiveOwner = (
	live: JsonValue,
	targetRelease: ReleaseAddress,
	{isListed, isGone: isOwnerUninstalled}: {readonly isListed: boolean; readonly isGone: boolean},
): ObjectOwner => {
	const release = {release: targetRelease.name, namespace: targetRelease.namespace};
	const owner = determineResourceOwner(live, release);
	const nonHelmOwner = determineResourceOwner(stripReleaseAnnotations(live), release);
	return nonHelmOwner.kind === 'controller' &&
		!isListed &&
		(nonHelmOwner.reference || owner.kind === 'nobody' || isOwnerUninstalled)
		? nonHelmOwner
		: owner;
};

const findAnnotatedRelease = (
	owner: ObjectOwner,
	address: string,
	{releases, uncheckedNamespaces}: ReleaseInventories,
): OtherRelease | null => {
	if (owner.kind !== 'other-release') {
		return null;
	}

	const {namespace, name} = owner;
	const lookupResult = releases.find(release => release.namespace === namespace && release.name === name);
	if (lookupResult === undefined) {
		return {
			namespace,
			name,
			lists: null,
			state:
				uncheckedNamespaces.includes(namespace) || uncheckedNamespaces.includes(otherNamespacesLabel)
					? 'unknown'
					: 'none',
		};
	}

	return {
		namespace,
		name,
		lists: lookupResult.addresses.has(address) ? true : lookupResult.isWhole ? false : null,
		state: lookupResult.status === 'uninstalled' ? 'uninstalled' : 'live',
	};
};

const lookupResult = (
	requested: RequestedResource,
	names: readonly ObjectName[],
	results: ReadonlyArray<Result<ResourceLookup>>,
): AdoptTarget => {
	if (names.length === 0) {
		return createAdoptionCandidate(requested, 'no-kind');
	}

	const matches = results.flatMap((result, index) =>
		result.ok && result.value.found === 'here' ? [{name: names[index]!, live: result.value.value}] : [],
	);
	const distinct = keepLast(matches, item => getUid(item.live) ?? formatResourceAddress(item.name));
	const [first] = distinct;
	const [name] = names;
	if (distinct.length > 1) {
		return createAdoptionCandidate(requested, 'several', {
			candidates: distinct.map(item => formatResourceAddress(item.name)),
		});
	}

	if (first !== undefined) {
		return createAdoptionCandidate(requested, 'one', {...first});
	}

	const failedLookup = results.find(result => !result.ok || result.value.found === 'unseen');
	return failedLookup === undefined
		? createAdoptionCandidate(requested, 'none', {name: name!})
		: createAdoptionCandidate(requested, 'unread', {
				name: name!,
				verb: !failedLookup.ok && failedLookup.problem.code === 'forbidden' ? `get ${name!.kind}` : null,
			});
};

/** Returns the resource addresses in this release's latest and deployed revisions, keyed by revision. */
const readAddressesByRevision = async (
	session: CachedSession,
	history: History,
	scope: ManifestScope,
	signal: AbortSignal,
): Promise<ReadonlyMap<number, ReadonlySet<string>>> => {
	const lists = new Map<number, ReadonlySet<string>>();
	for (const listing of [getLastRevision(history), getDeployedRevision(history)]) {
		const [revision, release] = [listing?.revision ?? null, listing?.record.decoded?.release ?? null];
		if (revision === null || release === null) {
			continue;
		}

		const stored = await readStoredManifest(session, release, scope, signal);
		lists.set(revision, new Set(stored.objects.map(({address}) => address)));
	}

	return lists;
};

/**
 * Reads the resources to adopt or disown, their owners, and the releases whose manifests include them. Searches the
 * namespaces of the resources, their owners and this release, or all namespaces for cluster-scoped resources.
 * Manifest resources that do not exist yet are only counted. Secrets in the resources are registered with the redactor.
 */
export const readAdoptionResources = async (
	session: CachedSession,
	requested: readonly RequestedResource[],
	{history, ownRelease: targetRelease}: {readonly history: History; readonly ownRelease: ReleaseAddress},
	signal: AbortSignal,
): Promise<Pick<AdoptFacts, 'objects' | 'uncheckedNamespaces'> & {readonly missing: number}> => {
	const discovery = await session.cluster?.discover(signal);
	const served = discovery?.ok === true ? discovery.value.kinds : null;
	const kinds: readonly ResolvableKind[] = served ?? commonChartKinds;
	const candidateNames = requested.map(item =>
		item.name === null ? resolveResourceArgument(item.text, kinds, targetRelease.namespace) : [item.name],
	);
	const allNames = candidateNames.flat();
	const results =
		allNames.length === 0
			? []
			: ((await session.cluster?.read(allNames, signal)) ??
				allNames.map(() => fail('read-only', 'Reading live resources requires a cluster connection.')));
	let next = 0;
	const objects = requested.map((item, index) => {
		const names = candidateNames[index]!;
		next += names.length;
		return lookupResult(item, names, results.slice(next - names.length, next));
	});
	for (const {live} of objects) {
		session.redactor.learnJson(live);
	}

	const candidates = objects.filter(({found: state}, index) => state !== 'none' || !requested[index]!.isOptional);
	const declaredOwners = new Map(
		candidates.map(object => [
			object,
			object.found === 'one'
				? determineResourceOwner(object.live, {release: targetRelease.name, namespace: targetRelease.namespace})
				: object.owner,
		]),
	);
	const namespaces = new Set([
		targetRelease.namespace,
		...candidates.flatMap(({name}) => name?.namespace ?? []),
		...declaredOwners.values().flatMap(owner => (owner.kind === 'other-release' ? [owner.namespace] : [])),
	]);
	// A cluster-scoped resource can belong to a release in any namespace, and Flux can keep the records anywhere.
	const needsAllNamespaces = candidates.some(
		({name, live, found: state}) =>
			state === 'one' &&
			(name?.namespace === null ||
				lookupField(live, ['metadata', 'labels', 'helm.toolkit.fluxcd.io/name']) !== null),
	);
	const inventories = await readReleaseInventories(
		session,
		[...namespaces, ...(needsAllNamespaces ? [null] : [])],
		{ownRelease: targetRelease, served},
		signal,
	);
	const addressesByRevision = await readAddressesByRevision(
		session,
		history,
		{namespace: targetRelease.namespace, served},
		signal,
	);
	return {
		objects: candidates.map(object => {
			if (object.found !== 'one') {
				return object;
			}

			const address = formatResourceAddress(object.name!);
			const annotatedRelease = findAnnotatedRelease(declaredOwners.get(object)!, address, inventories);
			const matches = [...addressesByRevision.keys()].filter(key => addressesByRevision.get(key)!.has(address));
			return {
				...object,
				owner: resolveEffectiveOwner(object.live, targetRelease, {
					isListed: matches.length > 0,
					isGone: annotatedRelease?.state === 'none' || annotatedRelease?.state === 'uninstalled',
				}),
				marked: annotatedRelease,
				listedBy: inventories.releases
					.filter(({addresses, status}) => status !== 'uninstalled' && addresses.has(address))
					.map(({namespace, name}) => ({namespace, name})),
				listedHere: matches,
			};
		}),
		uncheckedNamespaces: inventories.uncheckedNamespaces,
		missing: objects.length - candidates.length,
	};
};
