import {parseStoredObject, type StoredObject} from '../kubernetes/object-metadata.ts';
import {getRecordReleaseName} from '../release/history/identity.ts';
import {buildReleaseRow, getReleaseRowKey} from '../release/history/summaries.ts';
import type {ReleaseRow} from '../release/history/types.ts';
import {getRecordResource} from '../release/storage/reader.ts';
import type {ReleaseRecordListing} from '../release/storage/types.ts';
import {drainSteps, type AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {listReleases, type ListedReleases} from './list-releases.ts';
import {createChangeFeed, runReflector, type WatchPosition, type WatchStatus} from './reflector.ts';
import type {Session} from './types.ts';

/** `listed` is the list to continue from, or the reason that it failed. */
export type WatchReleasesInput = {readonly namespace: string | null; readonly listed: Result<ListedReleases>};

/** `list` is null until a list has succeeded. Its rows are current and unsorted; its listing is the last full list. */
export type ReleasesUpdate = {readonly list: ListedReleases | null; readonly status: WatchStatus};

/** Follows the release records until the signal aborts. An event rebuilds only the row of its release. */
export async function* watchReleases(
	session: Session,
	{namespace, listed}: WatchReleasesInput,
	signal: AbortSignal,
): AsyncTask<ReleasesUpdate> {
	const {clock, redactor} = session;
	const kind = session.driver === 'configmap' ? 'ConfigMap' : 'Secret';
	const feed = createChangeFeed(session, signal);
	let rows = new Map<string, ReleaseRow>();
	let lastList: {readonly listing: ReleaseRecordListing; readonly at: number} | null = null;
	let status: WatchStatus = {kind: 'connecting'};

	const replaceRows = (result: Result<ListedReleases>): Result<WatchPosition | null> => {
		if (!result.ok) {
			return result;
		}

		const {listing} = result.value;
		rows = new Map(result.value.rows.map(row => [getReleaseRowKey(row), row]));
		lastList = {listing, at: clock.now()};
		const {resourceVersion = null, narrowedTo} = listing;
		const query = {
			...getRecordResource(kind, narrowedTo ?? namespace),
			labelSelector: 'owner=helm',
			isMetadataOnly: true,
		};
		return ok(resourceVersion === null ? null : {query, resourceVersion});
	};

	const setRecords = (
		release: Pick<ReleaseRow, 'driver' | 'namespace' | 'name'>,
		objects: readonly StoredObject[],
	): void => {
		const key = getReleaseRowKey(release);
		if (objects.length === 0) {
			rows.delete(key);
		} else {
			rows.set(key, buildReleaseRow({...release, records: objects.map(object => ({object, decoded: null}))}));
		}
	};

	const applyEvent = (object: StoredObject, isDeleted: boolean): void => {
		// An edit to the name label moves a record to another release.
		const previous = rows
			.values()
			.find(row => row.namespace === object.namespace && row.objects.some(({name}) => name === object.name));
		if (previous !== undefined) {
			setRecords(
				previous,
				previous.objects.filter(({name}) => name !== object.name),
			);
		}

		if (!isDeleted) {
			const release = {driver: object.driver, namespace: object.namespace, name: getRecordReleaseName(object)};
			redactor.keep(release.name);
			redactor.keep(release.namespace ?? release.name);
			setRecords(release, [...(rows.get(getReleaseRowKey(release))?.objects ?? []), object]);
		}
	};

	const getList = (): ListedReleases | null => {
		if (lastList === null) {
			return null;
		}

		const {listing, at} = lastList;
		const serverTime = listing.serverTime === null ? null : listing.serverTime + clock.now() - at;
		return {rows: rows.values().toArray(), listing: {...listing, serverTime}};
	};

	feed.supervise(
		runReflector(
			session,
			{
				listed: replaceRows(listed),
				async list() {
					const result = await drainSteps(
						listReleases(session, {namespace, check: false, partial: false}, signal),
					);
					feed.notify();
					return replaceRows(result);
				},
				onEvent(value, isDeleted) {
					const object = parseStoredObject(value, kind);
					if (object !== null) {
						applyEvent(object, isDeleted);
						feed.notify();
					}
				},
				onStatus(next) {
					status = next;
					feed.notify();
				},
			},
			signal,
		),
	);
	for await (const _ of feed.batches()) {
		yield {kind: 'partial', value: {list: getList(), status}};
	}

	return fail('interrupted', 'Stopped watching releases.');
}
