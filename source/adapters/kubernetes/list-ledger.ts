import {compareResourceVersions} from '../../core/object/compare-versions.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {ReleaseRecordListing} from '../../ports/ledger-store.ts';
import type {AsyncTask} from '../../ports/step.ts';
import type {Connection} from './connection.ts';
import {mergeRecordLists} from './join-lists.ts';
import {listMetadata, type MetadataListRequest, type MetadataList} from './list-metadata.ts';
import {isLabelValue} from './path-segment.ts';
import {mergeGenerators} from './together.ts';

/** A cluster connection and the resource kind that stores its release records. */
export type ReleaseStorageClient = {readonly connection: Connection; readonly kind: 'Secret' | 'ConfigMap'};

/** The label selector that Helm uses (`pkg/storage/driver/secrets.go`). */
const helmOwnerSelector = 'owner=helm';

const emptyMetadataList: MetadataList = {
	objects: [],
	others: 0,
	resourceVersion: null,
	serverTime: null,
};

const findLatestTime = (times: ReadonlyArray<number | null>): number | null => {
	const known = times.filter(time => time !== null);
	return known.length === 0 ? null : Math.max(...known);
};

const toRecordListing = (list: MetadataList): ReleaseRecordListing => ({
	objects: list.objects,
	serverTime: list.serverTime,
	serverTimeIsFloor: false,
	narrowedTo: null,
	readErrors: [],
	others: list.others,
});

const mergeRecordListings = (first: MetadataList, second: MetadataList): ReleaseRecordListing => ({
	...toRecordListing(first),
	objects: mergeRecordLists(first.objects, second.objects),
	serverTime: findLatestTime([first.serverTime, second.serverTime]),
	others: first.others + second.others,
});

const createListProgress = (done: number): {readonly kind: 'progress'; readonly what: string; readonly done: number; readonly total: null} => ({
	kind: 'progress',
	what: 'records',
	done,
	total: null,
});

/**
 * Lists one release's records with the same labels that Helm queries, yielding progress. A name that is not a valid
 * label value has no records.
 */
export async function * listRecordsForRelease({connection, kind}: ReleaseStorageClient, namespace: string | null, name: string, signal: AbortSignal): AsyncTask<ReleaseRecordListing> {
	if (!isLabelValue(name)) {
		return ok(toRecordListing(emptyMetadataList));
	}

	const list = listMetadata(connection, {
		kind,
		namespace,
		labelSelector: `${helmOwnerSelector},name=${name}`,
		onHeaders: null,
	}, signal);
	for (;;) {
		const step = await list.next();
		if (step.done === true) {
			return step.value.ok ? ok(toRecordListing(step.value.value)) : step.value;
		}

		yield createListProgress(step.value);
	}
}

/** Starts the list after `gate` resolves. */
async function * listAfter(gate: Promise<void>, list: () => AsyncGenerator<number, Result<MetadataList>, void>): AsyncGenerator<number, Result<MetadataList>, void> {
	await gate;
	return yield * list();
}

/**
 * Lists all release records in two requests. Records that are not superseded come first and are yielded as a partial
 * result. The far more numerous superseded records follow.
 *
 * The second request starts once the first response begins, and is repeated if it returns an older resourceVersion.
 * Otherwise a record superseded between the two snapshots would be in neither list.
 */
export async function * listAllRecords({connection, kind}: ReleaseStorageClient, namespace: string | null, signal: AbortSignal): AsyncTask<ReleaseRecordListing> {
	const controller = new AbortController();
	const combinedSignal = AbortSignal.any([signal, controller.signal]);
	const firstResponse = Promise.withResolvers<void>();
	const request = (labelSelector: string, onHeaders: MetadataListRequest['onHeaders']): AsyncGenerator<number, Result<MetadataList>, void> => listMetadata(connection, {
		kind,
		namespace,
		labelSelector,
		onHeaders,
	}, combinedSignal);
	const supersededSelector = `${helmOwnerSelector},status=superseded`;
	const listSteps = mergeGenerators([
		request(`${helmOwnerSelector},status!=superseded`, firstResponse.resolve),
		listAfter(firstResponse.promise, () => request(supersededSelector, null)),
	]);
	const counts = [0, 0];
	const lists: Array<MetadataList | null> = [null, null];
	try {
		for await (const {walk: listIndex, step} of listSteps) {
			if (step.done !== true) {
				counts[listIndex] = step.value;
				yield createListProgress(counts[0]! + counts[1]!);
				continue;
			}

			if (!step.value.ok) {
				return step.value;
			}

			lists[listIndex] = step.value.value;
			counts[listIndex] = step.value.value.objects.length;
			if (listIndex !== 0) {
				continue;
			}

			firstResponse.resolve();
			yield {kind: 'partial', value: toRecordListing(step.value.value)};
		}

		const first = lists[0]!;
		let second = lists[1]!;
		if ((compareResourceVersions(second.resourceVersion, first.resourceVersion) ?? -1) < 0) {
			const retry = request(supersededSelector, null);
			for (;;) {
				const step = await retry.next();
				if (step.done !== true) {
					yield createListProgress(counts[0]! + step.value);
					continue;
				}

				if (!step.value.ok) {
					return step.value;
				}

				second = step.value.value;
				break;
			}
		}

		return ok(mergeRecordListings(first, second));
	} finally {
		controller.abort();
		firstResponse.resolve();
	}
}
