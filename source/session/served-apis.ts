import type {Release} from '../helm/types.ts';
import {getApiGroup, isSameKindVersion, type KindVersion, type ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, Discovery, ServedKind} from '../kubernetes/types.ts';
import {listManifestKinds, type ManifestObject} from '../manifest/objects.ts';
import {findReplacementApi, formatKindVersionKey, type RemovedApi, type StoredApis} from '../manifest/removed-apis.ts';
import {getTargetNamespace} from '../release/history/identity.ts';
import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRevisionsVisibleToHelm,
} from '../release/history/revisions.ts';
import {recommendRevision} from '../release/history/rollback-target.ts';
import type {History, Revision} from '../release/history/types.ts';
import {uniqueBy} from '../shared/compact.ts';
import {notRequested, toKnown, toUnknown, type MaybeKnown} from '../shared/result.ts';
import {readStoredManifest} from './stored-objects.ts';
import type {CachedSession} from './types.ts';

/** A revision that the next upgrade or rollback would start from or restore. */
type CandidateRevision = {readonly revision: number; readonly release: Release};

const toCandidateRevision = (found: Revision | null): readonly CandidateRevision[] => {
	const {revision = null} = found ?? {};
	const release = found?.record.decoded?.release ?? null;
	return revision === null || release === null ? [] : [{revision, release}];
};

/**
 * Lists the latest revision, the deployed revision and the recommended rollback target, omitting duplicates and
 * undecoded records. With `apis`, also includes the target recommended once removed APIs are taken into account.
 */
export const listCandidateRevisions = (
	history: History,
	apis: MaybeKnown<StoredApis> = notRequested,
): readonly CandidateRevision[] => {
	const targets = [recommendRevision(history).revision, recommendRevision(history, apis).revision].map(target =>
		target === null ? null : getRevisionByNumber(history, target),
	);
	const found = [getLastRevision(history), getDeployedRevision(history), ...targets].flatMap(revision =>
		toCandidateRevision(revision),
	);
	return new Map(found.map(candidate => [candidate.revision, candidate])).values().toArray();
};

/** Returns the manifest resources of the latest candidate revision, or an empty list if none was decoded. */
export const readLatestManifestResources = async (
	session: Pick<CachedSession, 'documents' | 'location'>,
	history: History,
	served: readonly ServedKind[],
	signal: AbortSignal,
): Promise<readonly ManifestObject[]> => {
	const [newest] = listCandidateRevisions(history);
	if (newest === undefined) {
		return [];
	}

	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	const {objects} = await readStoredManifest(session, newest.release, {namespace, served}, signal);
	return objects;
};

type RevisionKinds = {
	readonly revision: number;
	readonly kinds: readonly KindVersion[];
	readonly objects: readonly ManifestObject[];
};

/**
 * Lists the kinds in every readable revision, newest first. Only revisions that the next upgrade or rollback would use
 * are fully parsed.
 */
const readRevisionKinds = async (
	session: Pick<CachedSession, 'documents' | 'location'>,
	history: History,
	served: Discovery['kinds'],
	signal: AbortSignal,
): Promise<readonly RevisionKinds[]> => {
	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	const resourcesByRevision = new Map(
		await Promise.all(
			listCandidateRevisions(history).map(async ({revision, release}) => {
				const {objects} = await readStoredManifest(session, release, {namespace, served}, signal);
				return [revision, objects] as const;
			}),
		),
	);
	return getRevisionsVisibleToHelm(history)
		.flatMap(found => toCandidateRevision(found))
		.map(({revision, release}) => {
			const objects = resourcesByRevision.get(revision);
			return {revision, kinds: objects ?? listManifestKinds(release), objects: objects ?? []};
		});
};

/** Counts the resources that exist under the replacement API version. Returns null if any could not be read. */
const countMigratedResources = async (
	cluster: Cluster,
	objects: readonly ManifestObject[],
	successor: KindVersion,
	signal: AbortSignal,
): Promise<number | null> => {
	const targets = objects.map(({namespace, name}): ObjectName => ({...successor, namespace, name}));
	const results = await cluster.read(targets, signal);
	return results.some(result => !result.ok || result.value.found === 'unseen')
		? null
		: results.filter(result => result.ok && result.value.found === 'here').length;
};

/**
 * Finds API versions in the release history that the cluster no longer serves, and their replacements.
 * Helm 3 and 4 build the latest and target manifests with their stored API versions, so one removed API fails the
 * operation. An API group that does not respond is not treated as removed. Offline input without discovery data is not
 * checked.
 */
export const readRemovedApis = async (
	session: Pick<CachedSession, 'documents' | 'location' | 'backend'>,
	cluster: Cluster,
	history: History,
	signal: AbortSignal,
): Promise<MaybeKnown<StoredApis>> => {
	const discovery = await cluster.discover(signal);
	if (!discovery.ok) {
		return session.backend === 'folder' ? notRequested : toUnknown(discovery.problem);
	}

	const {kinds: served, unavailableGroups: unanswered} = discovery.value;
	const unavailableGroups = new Set(unanswered.map(apiVersion => getApiGroup(apiVersion)));
	const stored = await readRevisionKinds(session, history, served, signal);
	const unservedKinds = uniqueBy(
		stored.flatMap(({kinds}) => kinds),
		formatKindVersionKey,
	)
		.filter(kind => !served.some(entry => isSameKindVersion(entry, kind)))
		.map(({apiVersion, kind}) => ({apiVersion, kind}));
	const removedApis = await Promise.all(
		unservedKinds
			.filter(({apiVersion}) => !unavailableGroups.has(getApiGroup(apiVersion)))
			.map(async (kind): Promise<RemovedApi> => {
				const successor = findReplacementApi(kind, served);
				const users = stored.flatMap(entry => entry.objects).filter(object => isSameKindVersion(object, kind));
				const objects = uniqueBy(users, ({address}) => address);
				return {
					...kind,
					revisions: stored
						.filter(({kinds}) => kinds.some(candidate => isSameKindVersion(candidate, kind)))
						.map(({revision}) => revision),
					objects: objects.map(({address}) => address),
					successor,
					live:
						successor === null || objects.length === 0
							? null
							: await countMigratedResources(cluster, objects, successor, signal),
				};
			}),
	);
	const unchecked = unservedKinds
		.map(({apiVersion}) => apiVersion)
		.filter(apiVersion => unavailableGroups.has(getApiGroup(apiVersion)));
	return toKnown({gone: removedApis, unavailableGroups: [...new Set(unchecked)]});
};
