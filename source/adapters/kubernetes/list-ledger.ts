import {compareVersions} from '../../core/object/compare-versions.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {LedgerListing} from '../../ports/ledger-store.ts';
import type {Steps} from '../../ports/step.ts';
import type {Connection} from './connection.ts';
import {joinLists} from './join-lists.ts';
import {listMetadata, type ListRequest, type MetadataList} from './list-metadata.ts';
import {isLabelValue} from './path-segment.ts';
import {together} from './together.ts';

/** A cluster connection and the resource kind that stores its release records. */
export type Ledger = {readonly connection: Connection; readonly kind: 'Secret' | 'ConfigMap'};

/** The label selector that Helm uses (`pkg/storage/driver/secrets.go`). */
const owned = 'owner=helm';

const nothing: MetadataList = {
	objects: [],
	others: 0,
	resourceVersion: null,
	serverTime: null,
};

const latest = (times: ReadonlyArray<number | null>): number | null => {
	const known = times.filter(time => time !== null);
	return known.length === 0 ? null : Math.max(...known);
};

const listingOf = (list: MetadataList): LedgerListing => ({
	objects: list.objects,
	serverTime: list.serverTime,
	serverTimeIsFloor: false,
	narrowedTo: null,
	unread: [],
	others: list.others,
});

const listingOfBoth = (first: MetadataList, second: MetadataList): LedgerListing => ({
	...listingOf(first),
	objects: joinLists(first.objects, second.objects),
	serverTime: latest([first.serverTime, second.serverTime]),
	others: first.others + second.others,
});

const progress = (done: number): {readonly kind: 'progress'; readonly what: string; readonly done: number; readonly total: null} => ({
	kind: 'progress',
	what: 'records',
	done,
	total: null,
});

/**
 * Lists one release's records with the same labels that Helm queries, yielding progress. A name that is not a valid
 * label value has no records.
 */
export async function * listOfRelease({connection, kind}: Ledger, namespace: string | null, name: string, signal: AbortSignal): Steps<LedgerListing> {
	if (!isLabelValue(name)) {
		return ok(listingOf(nothing));
	}

	const list = listMetadata(connection, {
		kind,
		namespace,
		labelSelector: `${owned},name=${name}`,
		onHeaders: null,
	}, signal);
	for (;;) {
		const step = await list.next();
		if (step.done === true) {
			return step.value.ok ? ok(listingOf(step.value.value)) : step.value;
		}

		yield progress(step.value);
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
export async function * listOfAll({connection, kind}: Ledger, namespace: string | null, signal: AbortSignal): Steps<LedgerListing> {
	const stop = new AbortController();
	const both = AbortSignal.any([signal, stop.signal]);
	const begun = Promise.withResolvers<void>();
	const request = (labelSelector: string, onHeaders: ListRequest['onHeaders']): AsyncGenerator<number, Result<MetadataList>, void> => listMetadata(connection, {
		kind,
		namespace,
		labelSelector,
		onHeaders,
	}, both);
	const superseded = `${owned},status=superseded`;
	const walks = together([
		request(`${owned},status!=superseded`, begun.resolve),
		listAfter(begun.promise, () => request(superseded, null)),
	]);
	const counts = [0, 0];
	const lists: Array<MetadataList | null> = [null, null];
	try {
		for await (const {walk, step} of walks) {
			if (step.done !== true) {
				counts[walk] = step.value;
				yield progress(counts[0]! + counts[1]!);
				continue;
			}

			if (!step.value.ok) {
				return step.value;
			}

			lists[walk] = step.value.value;
			counts[walk] = step.value.value.objects.length;
			if (walk !== 0) {
				continue;
			}

			begun.resolve();
			yield {kind: 'partial', value: listingOf(step.value.value)};
		}

		const first = lists[0]!;
		let second = lists[1]!;
		if ((compareVersions(second.resourceVersion, first.resourceVersion) ?? -1) < 0) {
			const again = request(superseded, null);
			for (;;) {
				const step = await again.next();
				if (step.done !== true) {
					yield progress(counts[0]! + step.value);
					continue;
				}

				if (!step.value.ok) {
					return step.value;
				}

				second = step.value.value;
				break;
			}
		}

		return ok(listingOfBoth(first, second));
	} finally {
		stop.abort();
		begun.resolve();
	}
}
