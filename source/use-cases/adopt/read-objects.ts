import {getDeployedRevision, getLastRevision} from '../../core/ledger/believed.ts';
import type {History} from '../../core/ledger/types.ts';
import {formatResourceAddress, type KindScope, type ObjectName} from '../../core/manifest/address.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {determineResourceOwner} from '../../core/ownership/owner-of.ts';
import type {ObjectOwner} from '../../core/ownership/types.ts';
import {stripReleaseAnnotations} from '../../core/ownership/without-marks.ts';
import {resolveResourceArgument, type ResolvableKind} from '../../core/plan/adopt/parse-object.ts';
import type {AdoptTarget, OtherRelease} from '../../core/plan/adopt/types.ts';
import {fail, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ResourceLookup} from '../../ports/cluster.ts';
import {commonChartKinds} from '../drift/read-neighbours.ts';
import {readStoredManifest} from '../drift/read-stored.ts';
import type {CachedSession} from '../look.ts';
import {otherNamespacesLabel, readReleaseInventories, type ReleaseInventories} from './read-listers.ts';
import type {RequestedResource} from './read-sources.ts';

/**
 * The live resources, and the namespaces in which some releases could not be read. `missing` counts manifest resources
 * that do not exist yet.
 */
type AdoptionResources = {readonly objects: readonly AdoptTarget[]; readonly uncheckedNamespaces: readonly string[]; readonly missing: number};

type AdoptionReleaseName = {readonly namespace: string; readonly name: string};

/** A requested resource, the names it could resolve to, and the lookup result for each. */
type AdoptionLookup = {readonly wanted: RequestedResource; readonly names: readonly ObjectName[]; readonly answers: ReadonlyArray<Result<ResourceLookup>>};

const noReleaseOwnership: Pick<AdoptTarget, 'marked' | 'listedBy' | 'listedHere'> = {marked: null, listedBy: [], listedHere: []};

const createAdoptionCandidate = (requested: RequestedResource, lookupResult: AdoptTarget['found'], overrides: Partial<AdoptTarget> = {}): AdoptTarget => ({
	text: requested.text,
	isOfManifest: requested.isOptional,
	found: lookupResult,
	candidates: [],
	name: requested.name,
	live: null,
	verb: null,
	owner: lookupResult === 'unread' ? {kind: 'unknown', verb: null} : {kind: 'absent'},
	...noReleaseOwnership,
	...overrides,
});

/**
 * An ownerReference takes precedence over copied Helm metadata, unless this release's manifest includes the resource. A
 * managing tool counts as the owner if no existing release claims the resource.
 */
const resolveEffectiveOwner = (live: JsonValue, targetRelease: AdoptionReleaseName, {isListed, isGone: isOwnerUninstalled}: {readonly isListed: boolean; readonly isGone: boolean}): ObjectOwner => {
	const release = {release: targetRelease.name, namespace: targetRelease.namespace};
	const owner = determineResourceOwner(live, release);
	const nonHelmOwner = determineResourceOwner(stripReleaseAnnotations(live), release);
	return nonHelmOwner.kind === 'controller' && !isListed && (nonHelmOwner.reference || owner.kind === 'nobody' || isOwnerUninstalled) ? nonHelmOwner : owner;
};

const findAnnotatedRelease = (owner: ObjectOwner, address: string, {releases, uncheckedNamespaces}: ReleaseInventories): OtherRelease | null => {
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
			state: uncheckedNamespaces.includes(namespace) || uncheckedNamespaces.includes(otherNamespacesLabel) ? 'unknown' : 'none',
		};
	}

	return {
		namespace,
		name,
		lists: lookupResult.addresses.has(address) ? true : (lookupResult.isWhole ? false : null),
		state: lookupResult.status === 'uninstalled' ? 'uninstalled' : 'live',
	};
};

const lookupResult = ({wanted: requested, names, answers: results}: AdoptionLookup): AdoptTarget => {
	if (names.length === 0) {
		return createAdoptionCandidate(requested, 'no-kind');
	}

	const matches = results.flatMap((result, index) => result.ok && result.value.found === 'here' ? [{name: names[index]!, live: result.value.value}] : []);
	const distinct = new Map(matches.map(item => [parseLiveObjectMetadata(item.live)?.uid ?? formatResourceAddress(item.name), item])).values().toArray();
	const [first] = distinct;
	const [name] = names;
	if (distinct.length > 1) {
		return createAdoptionCandidate(requested, 'several', {candidates: distinct.map(item => formatResourceAddress(item.name))});
	}

	if (first !== undefined) {
		return createAdoptionCandidate(requested, 'one', {...first});
	}

	const failedLookup = results.find(result => !result.ok || result.value.found === 'unseen');
	return failedLookup === undefined
		? createAdoptionCandidate(requested, 'none', {name: name!})
		: createAdoptionCandidate(requested, 'unread', {name: name!, verb: !failedLookup.ok && failedLookup.problem.code === 'forbidden' ? `get ${name!.kind}` : null});
};

type AdoptionScope = {readonly namespace: string; readonly served: readonly KindScope[] | null};

/** Returns the resource addresses in this release's latest and deployed revisions, keyed by revision. */
const readAddressesByRevision = async (session: CachedSession, history: History, scope: AdoptionScope, signal: AbortSignal): Promise<ReadonlyMap<number, ReadonlySet<string>>> => {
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
export const readAdoptionResources = async (session: CachedSession, requested: readonly RequestedResource[], {history, ownRelease: targetRelease}: {readonly history: History; readonly ownRelease: AdoptionReleaseName}, signal: AbortSignal): Promise<AdoptionResources> => {
	const discovery = await session.cluster?.discover(signal);
	const served = discovery?.ok === true ? discovery.value.kinds : null;
	const kinds: readonly ResolvableKind[] = served ?? commonChartKinds;
	const candidateNames = requested.map(item => item.name === null ? resolveResourceArgument(item.text, kinds, targetRelease.namespace) : [item.name]);
	const allNames = candidateNames.flat();
	const results = allNames.length === 0 ? [] : await session.cluster?.read(allNames, signal) ?? allNames.map(() => fail('read-only', 'Reading live resources requires a cluster connection.'));
	let next = 0;
	const lookups = requested.map((item, index): AdoptionLookup => {
		const names = candidateNames[index]!;
		next += names.length;
		return {wanted: item, names, answers: results.slice(next - names.length, next)};
	});
	const objects = lookups.map(item => lookupResult(item));
	for (const {live} of objects) {
		session.redactor.learnJson(live);
	}

	const candidates = objects.filter(({found: state}, index) => state !== 'none' || !requested[index]!.isOptional);
	const declaredOwners = new Map(candidates.map(object => [object, object.found === 'one' ? determineResourceOwner(object.live, {release: targetRelease.name, namespace: targetRelease.namespace}) : object.owner]));
	const namespaces = new Set([targetRelease.namespace, ...candidates.flatMap(({name}) => name?.namespace ?? []), ...declaredOwners.values().flatMap(owner => owner.kind === 'other-release' ? [owner.namespace] : [])]);
	// A cluster-scoped resource can belong to a release in any namespace.
	const isClusterScoped = candidates.some(({name, found: state}) => state === 'one' && name?.namespace === null);
	const inventories = await readReleaseInventories(session, [...namespaces, ...isClusterScoped ? [null] : []], {ownRelease: targetRelease, served}, signal);
	const addressesByRevision = await readAddressesByRevision(session, history, {namespace: targetRelease.namespace, served}, signal);
	return {
		objects: candidates.map(object => {
			if (object.found !== 'one') {
				return object;
			}

			const address = formatResourceAddress(object.name!);
			const annotatedRelease = findAnnotatedRelease(declaredOwners.get(object)!, address, inventories);
			const matches = addressesByRevision.entries().filter(([, addresses]) => addresses.has(address)).map(([revision]) => revision).toArray();
			return {
				...object,
				owner: resolveEffectiveOwner(object.live, targetRelease, {isListed: matches.length > 0, isGone: annotatedRelease?.state === 'none' || annotatedRelease?.state === 'uninstalled'}),
				marked: annotatedRelease,
				listedBy: inventories.releases.filter(({addresses, status}) => status !== 'uninstalled' && addresses.has(address)).map(({namespace, name}) => `${namespace}/${name}`),
				listedHere: matches,
			};
		}),
		uncheckedNamespaces: inventories.uncheckedNamespaces,
		missing: objects.length - candidates.length,
	};
};
