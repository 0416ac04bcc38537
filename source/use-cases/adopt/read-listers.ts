import {groupRecordsByRelease} from '../../core/ledger/group-releases.ts';
import {getLabelStatus, getRevisionFromMetadata} from '../../core/ledger/identity.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {readStoredManifest, type ManifestScope} from '../drift/read-stored.ts';
import type {CachedSession} from '../look.ts';
import {drainSteps} from '../progress.ts';
import {withCachedPayload, readRecords} from '../read-records.ts';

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

/** The releases found, and the namespaces in which some releases could not be read. */
export type ReleaseInventories = {readonly releases: readonly ReleaseInventory[]; readonly uncheckedNamespaces: readonly string[]};

type ExcludedRelease = {readonly namespace: string; readonly name: string};

/** Used in place of a namespace name when a cluster-wide listing is incomplete. */
export const otherNamespacesLabel = 'other namespaces';

const getStoredRecordKey = ({kind, namespace, name}: StoredObject): string => `${kind}/${namespace ?? ''}/${name}`;

const selectLatestAndDeployed = (objects: readonly StoredObject[]): readonly StoredObject[] => {
	const newest = objects.toSorted((a, b) => (getRevisionFromMetadata(b) ?? 0) - (getRevisionFromMetadata(a) ?? 0))[0]!;
	return [newest, ...objects.filter(object => object !== newest && getLabelStatus(object) === 'deployed')];
};

const readNamespaceInventories = async (session: CachedSession, namespace: string | null, {ownRelease: targetRelease, served}: {readonly ownRelease: ExcludedRelease; readonly served: ManifestScope['served']}, signal: AbortSignal): Promise<ReleaseInventories> => {
	const listed = await drainSteps(session.store.list({namespace, name: null}, signal));
	const namespaceLabel = namespace ?? otherNamespacesLabel;
	if (!listed.ok) {
		return {releases: [], uncheckedNamespaces: [namespaceLabel]};
	}

	const groups = groupRecordsByRelease(listed.value.objects.map(object => withCachedPayload(session, object))).filter(group => !(group.name === targetRelease.name && group.namespace === targetRelease.namespace));
	const selections = groups.map(group => ({group, objects: selectLatestAndDeployed(group.records.map(({object}) => object))}));
	const recordsToRead = selections.flatMap(({objects}) => objects).slice(0, maxInventoryRecords);
	const read = await drainSteps(readRecords(session, recordsToRead, {limit: inventoryReadConcurrency, what: 'reading other releases'}, signal));
	if (!read.ok) {
		return {releases: [], uncheckedNamespaces: [namespaceLabel]};
	}

	const bodies = new Map(read.value.records.map(record => [getStoredRecordKey(record.object), record.decoded?.release ?? null]));
	const releases: ReleaseInventory[] = [];
	for (const {group, objects} of selections) {
		const releaseNamespace = group.namespace ?? namespace ?? targetRelease.namespace;
		const addresses = new Set<string>();
		let isComplete = true;
		for (const object of objects) {
			const release = bodies.get(getStoredRecordKey(object)) ?? null;
			isComplete &&= release !== null;
			const stored = release === null ? null : await readStoredManifest(session, release, {namespace: releaseNamespace, served}, signal);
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

	const isIncomplete = read.value.readErrors.length > 0 || listed.value.readErrors.length > 0 || listed.value.narrowedTo !== null || recordsToRead.length < selections.flatMap(({objects}) => objects).length;
	return {releases, uncheckedNamespaces: isIncomplete ? [namespaceLabel] : []};
};

/**
 * Reads the resources that other releases manage, since a resource can be in a release's manifest without having its
 * ownership metadata. A null namespace means all readable namespaces.
 */
export const readReleaseInventories = async (session: CachedSession, namespaces: ReadonlyArray<string | null>, context: {readonly ownRelease: ExcludedRelease; readonly served: ManifestScope['served']}, signal: AbortSignal): Promise<ReleaseInventories> => {
	const found = await Promise.all(namespaces.map(async namespace => readNamespaceInventories(session, namespace, context, signal)));
	const releases = new Map(found.flatMap(part => part.releases).map(release => [`${release.namespace}/${release.name}`, release]));
	return {releases: releases.values().toArray(), uncheckedNamespaces: found.flatMap(({uncheckedNamespaces}) => uncheckedNamespaces)};
};
