import type {Release} from '../helm/types.ts';
import {
	compareManifests,
	dataLossKinds,
	resolveManifestObjects,
	type ManifestChanges,
	type ManifestObject,
} from '../manifest/objects.ts';
import {findRenames, type Rename} from '../manifest/renames.ts';
import {splitManifest} from '../manifest/split.ts';
import {getLastRevision, getRevisionsVisibleToHelm, getRollbackTarget} from '../release/history/revisions.ts';
import {parseDescription} from '../release/history/status.ts';
import type {History, Revision} from '../release/history/types.ts';
import {isJsonEqual} from '../shared/json.ts';
import {parseTimestamp} from '../shared/time.ts';
import type {Facts} from './types.ts';

export type DecodedRevision = {readonly revision: Revision; readonly release: Release};

/** The latest revision and the revision it replaced. */
export type RevisionPair = {readonly before: DecodedRevision; readonly after: DecodedRevision};

/** Pairs a revision with its decoded release. Returns null if the record body was not read. */
export const toDecodedRevision = (revision: Revision | null | undefined): DecodedRevision | null => {
	const release = revision?.record.decoded?.release ?? null;
	return revision === null || revision === undefined || release === null ? null : {revision, release};
};

/** A change that worked for a full daily traffic cycle is unlikely to be the cause. */
export const maxFailureDelayMs = 24 * 60 * 60 * 1000;
const maxSearchedRevisions = 10;

export const getCreationTime = ({revision}: DecodedRevision): number =>
	parseTimestamp(revision.record.object.createdAt) ?? 0;

/** Lists the most recent revisions that existed at a time, newest first. */
export const listRecentRevisions = (history: History, time: number | null = null): readonly DecodedRevision[] =>
	getRevisionsVisibleToHelm(history)
		.flatMap(revision => toDecodedRevision(revision) ?? [])
		.filter(revision => getCreationTime(revision) <= (time ?? Infinity))
		.slice(0, maxSearchedRevisions);

/** Helm does not mark an automatic rollback, but starts it right after recording the failure. */
export const maxRollbackDelayMs = 5000;

const assumedUpgradeSeconds = 60;

/** If the latest revision is an automatic rollback (`--atomic`), returns the failed upgrade that triggered it. */
export function findUndoneUpgrade(history: History): Revision | null {
	const [last, failed] = getRevisionsVisibleToHelm(history);
	if (
		last === undefined ||
		failed === undefined ||
		!isRollback(last) ||
		findRollbackSource(history, last) === failed.revision ||
		parseDescription(failed.description).kind !== 'upgrade-failed'
	) {
		return null;
	}

	const elapsed = (parseTimestamp(last.created) ?? 0) - (parseTimestamp(failed.created) ?? 0);
	// A failed rollback rewrites the record before it, whose duration is then unknown.
	const took = failed.took ?? (last.status === 'failed' ? assumedUpgradeSeconds : Infinity);
	return elapsed - took * 1000 > maxRollbackDelayMs ? null : failed;
}

/**
 * Returns the revision that a rollback was restoring. If a failed rollback's description omits it, this finds an earlier
 * revision with the same manifest and values.
 */
export function findRollbackSource(history: History, rollback: Revision): number | null {
	const copy = rollback.record.decoded?.release;
	const isSource = ({revision, record: {decoded}}: Revision): boolean =>
		revision! < rollback.revision! &&
		decoded?.release?.manifest === copy!.manifest &&
		isJsonEqual(decoded.release.config, copy!.config);
	const sources = copy ? getRevisionsVisibleToHelm(history).filter(other => isSource(other)) : [];
	return getRollbackTarget(rollback) ?? (sources.find(({completed}) => completed) ?? sources[0])?.revision ?? null;
}

/** The revision that the latest one tried to restore, also after its lock was cleared. Null if it completed. */
export function findUnreachedTarget(history: History): number | null {
	const last = getLastRevision(history);
	return last?.status === 'pending-rollback' || last?.status === 'failed' ? findRollbackSource(history, last) : null;
}

/** Whether a rollback created the revision. A rollback restores older values and resources on purpose. */
export function isRollback(revision: Revision): boolean {
	const {kind} = parseDescription(revision.description);
	const release = revision.record.decoded?.release;
	// A failed install and a rollback that failed while waiting share a description. An install resets first_deployed.
	const isInstall = revision.revision === 1 || release?.firstDeployed === release?.lastDeployed;
	return (
		getRollbackTarget(revision) !== null || kind === 'rollback-failed' || (kind === 'release-failed' && !isInstall)
	);
}

/** Examples: `Install`, `Upgrade to revision 4`, `Rollback to revision 2`. */
export function formatOperation(revision: Revision): string {
	const to = getRollbackTarget(revision);
	if (isRollback(revision) || revision.status === 'pending-rollback') {
		return to === null ? `Rollback (revision ${revision.revision})` : `Rollback to revision ${to}`;
	}

	return revision.revision === 1 ||
		revision.status === 'pending-install' ||
		parseDescription(revision.description).kind === 'release-failed'
		? 'Install'
		: `Upgrade to revision ${revision.revision}`;
}

/** Finds the most recent successful, decoded revision before the latest one that matches `predicate`. */
const findLastSuccessful = (
	history: History,
	predicate: (decoded: DecodedRevision) => boolean = () => true,
): DecodedRevision | null =>
	getRevisionsVisibleToHelm(history)
		.slice(1)
		.filter(({completed}) => completed === true)
		.map(revision => toDecodedRevision(revision))
		.find(decoded => decoded !== null && predicate(decoded)) ?? null;

/**
 * Pairs the latest revision with the last successful one before it that matches `predicate`. Failed revisions in
 * between are not a useful baseline and are skipped.
 *
 * Returns null if the latest revision is pending, uninstalled or a rollback, or if a record body is missing.
 */
export const findLastUpgrade = (
	history: History,
	predicate: (decoded: DecodedRevision, after: DecodedRevision) => boolean = () => true,
): RevisionPair | null => {
	const last = getLastRevision(history);
	const after = last?.status === 'deployed' || last?.status === 'failed' ? toDecodedRevision(last) : null;
	if (after === null || isRollback(after.revision)) {
		return null;
	}

	const before = findLastSuccessful(history, decoded => predicate(decoded, after));
	return before === null ? null : {before, after};
};

// Several rules parse the same manifests, and a decoded release is immutable.
const manifestResourceCache = new WeakMap<Release, readonly ManifestObject[]>();

/** Parses the resources of a stored manifest without API discovery. Cached per release. */
export function getReleaseResources(release: Release): readonly ManifestObject[] {
	const before = manifestResourceCache.get(release);
	if (before !== undefined) {
		return before;
	}

	const documents = splitManifest(release.manifest);
	const objects = resolveManifestObjects(documents, release.namespace ?? '', null);
	manifestResourceCache.set(release, objects);
	return objects;
}

const manifestChangeCache = new WeakMap<Release, WeakMap<Release, ManifestChanges>>();

/** Compares the manifests of two releases. Cached per pair. */
export const compareReleaseManifests = (before: Release, after: Release): ManifestChanges => {
	const cache = manifestChangeCache.get(before) ?? new WeakMap<Release, ManifestChanges>();
	const changes = cache.get(after) ?? compareManifests(getReleaseResources(before), getReleaseResources(after));
	manifestChangeCache.set(before, cache.set(after, changes));
	return changes;
};

const renameCache = new WeakMap<ManifestChanges, ReadonlyArray<Rename<ManifestObject>>>();

export function findRenamedResources(before: Release, after: Release): ReadonlyArray<Rename<ManifestObject>> {
	const changes = compareReleaseManifests(before, after);
	const renames = renameCache.get(changes) ?? findRenames(changes.dropped, changes.created);
	renameCache.set(changes, renames);
	return renames;
}

/** Finds resources that the later manifest dropped without a replacement. A claim under another name is empty. */
export function findRemovedResources(before: Release, after: Release): readonly ManifestObject[] {
	const {dropped, created} = compareReleaseManifests(before, after);
	const renamed = new Set(findRenamedResources(before, after).map(rename => rename.before));
	// A Job cannot be updated, so charts create a new one for each piece of work.
	const hasNewJob = created.some(({kind}) => kind === 'Job');
	return dropped.filter(
		object => dataLossKinds.has(object.kind) || !(renamed.has(object) || (object.kind === 'Job' && hasNewJob)),
	);
}

// Several rules compare the same revisions, and a decoded release is immutable.
const userValuesComparisonCache = new WeakMap<Release, WeakMap<Release, boolean>>();

export const hasSameUserValues = (release: Release, other: Release): boolean => {
	const cache = userValuesComparisonCache.get(release) ?? new WeakMap<Release, boolean>();
	const isSame = cache.get(other) ?? isJsonEqual(release.config, other.config);
	userValuesComparisonCache.set(release, cache.set(other, isSame));
	return isSame;
};

/** Whether saved files lack revisions that existed: older ones, or the one that superseded the newest. */
export const isPartialHistory = (facts: Facts): boolean => {
	const {revisions} = facts.history;
	const numbers = new Set(revisions.map(({revision}) => revision ?? 0));
	return (
		facts.history.mayBePartial === true &&
		(numbers.size < Math.max(0, ...numbers) || revisions[0]?.status === 'superseded')
	);
};
