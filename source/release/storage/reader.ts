import {getJson} from '../../kubernetes/get.ts';
import type {Connection} from '../../kubernetes/connection/connection.ts';
import {failUnexpectedResponse} from '../../kubernetes/http/exchange.ts';
import {listPages} from '../../kubernetes/list.ts';
import {
	compareResourceVersions,
	parseStoredObject,
	type RecordKind,
	type StoredObject,
	type StoredRecord,
} from '../../kubernetes/object-metadata.ts';
import {
	buildObjectPath,
	describeApiRequest,
	isLabelValue,
	isPathSegment,
	type ResourceCollection,
} from '../../kubernetes/resource-path.ts';
import {mergeGenerators} from '../../shared/concurrency.ts';
import {createProgressStep, mapPartials, mapSteps, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {findMaxOrNull} from '../../shared/time.ts';
import {parseRecordResponse} from '../record/storage-object.ts';
import type {ReleaseRecordListing, ReleaseStore} from './types.ts';

const getStoredObjectKey = (object: StoredObject): string => object.uid ?? `${object.namespace}/${object.name}`;

/**
 * Merges two consecutive lists of release records. A record whose status changed between the reads appears in both; the
 * newer version is kept, at its position in the first list.
 *
 * If the resourceVersions are not comparable, the second list wins. Only the first list is indexed because it is
 * usually much shorter.
 */
const mergeRecordLists = (first: readonly StoredObject[], second: readonly StoredObject[]): readonly StoredObject[] => {
	const joined = [...first];
	const indexByKey = new Map(first.map((object, index) => [getStoredObjectKey(object), index]));
	for (const object of second) {
		const index = indexByKey.get(getStoredObjectKey(object));
		if (index === undefined) {
			joined.push(object);
		} else if ((compareResourceVersions(object.resourceVersion, joined[index]!.resourceVersion) ?? 0) >= 0) {
			joined[index] = object;
		}
	}

	return joined;
};

/** The Secret or ConfigMap collection that stores release records. A null namespace means all namespaces. */
export const getRecordResource = (kind: RecordKind, namespace: string | null): ResourceCollection => ({
	served: {apiVersion: 'v1', kind, plural: kind === 'Secret' ? 'secrets' : 'configmaps', namespaced: true},
	namespace,
});

/** The combined pages of a metadata-only list. */
type MetadataList = {
	readonly objects: readonly StoredObject[];
	/** Number of items that are not Helm storage objects. */
	readonly others: number;
	/** The list's resourceVersion, or null if the server omitted it. */
	readonly resourceVersion: string | null;
	readonly serverTime: number | null;
};

type MetadataListRequest = {
	readonly kind: 'Secret' | 'ConfigMap';
	/** Null for all namespaces. */
	readonly namespace: string | null;
	readonly labelSelector: string;
	/** Called when the response starts. Any list requested after that sees a snapshot at least as recent. */
	readonly onHeaders: (() => void) | null;
};

/**
 * Large enough that most clusters need only one page.
 *
 * The first page comes from the API server's watch cache. Later pages are read from etcd with full payloads, unless the
 * server still has that snapshot (about five minutes after the last write). On kube-apiserver 1.37.2, paging through
 * 18,000 records of 20 KB at 5,000 per page added 1.2 s over a single 11 MB page. Ten pages of 500 took 3.5 times as
 * long as one of 5,000.
 */
export const metadataPageSize = 20_000;

const metadataListAcceptHeader = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';

/**
 * Lists current resource metadata, yielding the running count after each page except the last.
 *
 * Errors: connection errors, `forbidden` with the missing permission, `server-error`.
 */
async function* listMetadata(
	connection: Connection,
	{kind, namespace, labelSelector, onHeaders}: MetadataListRequest,
	signal: AbortSignal,
): AsyncGenerator<number, Result<MetadataList>, void> {
	const pages = listPages(
		connection,
		{
			resource: getRecordResource(kind, namespace),
			query: {labelSelector},
			accept: metadataListAcceptHeader,
			asked: {title: `${kind}s`},
			pageSize: metadataPageSize,
			ahead: true,
			onHeaders,
			parseItem: item => parseStoredObject(item, kind),
		},
		signal,
	);
	let list: MetadataList = {objects: [], others: 0, resourceVersion: null, serverTime: null};
	for (;;) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok ? ok(list) : step.value;
		}

		const {items, isRestarted: isFirstPage, last: isLastPage, resourceVersion, serverTime} = step.value;
		const objects = items.filter(object => object !== null);
		list = {
			objects: isFirstPage ? objects : [...list.objects, ...objects],
			others: (isFirstPage ? 0 : list.others) + items.length - objects.length,
			resourceVersion,
			serverTime,
		};
		if (!isLastPage) {
			yield list.objects.length;
		}
	}
}

/** A cluster connection and the resource kind that stores its release records. */
type ReleaseStorageClient = {readonly connection: Connection; readonly kind: 'Secret' | 'ConfigMap'};

/** The label selector that Helm uses (`pkg/storage/driver/secrets.go`). */
const helmOwnerSelector = 'owner=helm';

const emptyMetadataList: MetadataList = {objects: [], others: 0, resourceVersion: null, serverTime: null};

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
	// The first list is the older one, so a watch that starts there misses nothing.
	resourceVersion: first.resourceVersion,
	objects: mergeRecordLists(first.objects, second.objects),
	serverTime: findMaxOrNull([first.serverTime, second.serverTime]),
	others: first.others + second.others,
});

/** Starts the list after `gate` resolves. */
async function* listAfter(
	gate: Promise<void>,
	list: () => AsyncGenerator<number, Result<MetadataList>, void>,
): AsyncGenerator<number, Result<MetadataList>, void> {
	await gate;
	return yield* list();
}

/**
 * Lists all release records in two requests. Records that are not superseded come first and are yielded as a partial
 * result. The far more numerous superseded records follow.
 *
 * The second request starts once the first response begins, and is repeated if it returns an older resourceVersion.
 * Otherwise a record superseded between the two snapshots would be in neither list.
 */
async function* listAllRecords(
	{connection, kind}: ReleaseStorageClient,
	namespace: string | null,
	signal: AbortSignal,
): AsyncTask<ReleaseRecordListing> {
	const controller = new AbortController();
	const combinedSignal = AbortSignal.any([signal, controller.signal]);
	const firstResponse = Promise.withResolvers<void>();
	const request = (
		labelSelector: string,
		onHeaders: MetadataListRequest['onHeaders'],
	): AsyncGenerator<number, Result<MetadataList>, void> =>
		listMetadata(connection, {kind, namespace, labelSelector, onHeaders}, combinedSignal);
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
				yield createProgressStep('records', counts[0]! + counts[1]!);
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
		const isOutdated = (compareResourceVersions(lists[1]!.resourceVersion, first.resourceVersion) ?? -1) < 0;
		const second = isOutdated
			? yield* mapSteps(request(supersededSelector, null), count =>
					createProgressStep('records', counts[0]! + count),
				)
			: ok(lists[1]!);
		return second.ok ? ok(mergeRecordListings(first, second.value)) : second;
	} finally {
		controller.abort();
		firstResponse.resolve();
	}
}

/** `namespace` is the fallback for users who cannot list across all namespaces. */
type KubernetesReleaseStoreOptions = {readonly driver: 'secret' | 'configmap'; readonly namespace: string};

/** Queries the same labels as Helm. A name that is not a valid label value has no records. */
async function* listRecordsInScope(
	storage: ReleaseStorageClient,
	namespace: string | null,
	name: string | null,
	signal: AbortSignal,
): AsyncTask<ReleaseRecordListing> {
	if (name === null) {
		return yield* listAllRecords(storage, namespace, signal);
	}

	if (!isLabelValue(name)) {
		return ok(toRecordListing(emptyMetadataList));
	}

	const labelSelector = `${helmOwnerSelector},name=${name}`;
	const list = listMetadata(
		storage.connection,
		{kind: storage.kind, namespace, labelSelector, onHeaders: null},
		signal,
	);
	const result = yield* mapSteps(list, count => createProgressStep('records', count));
	return result.ok ? ok(toRecordListing(result.value)) : result;
}

/**
 * Lists release records in all namespaces. If that is forbidden, lists the fallback namespace and includes the error in
 * the result.
 */
async function* listRecordsClusterWide(
	storage: ReleaseStorageClient,
	fallbackNamespace: string,
	name: string | null,
	signal: AbortSignal,
): AsyncTask<ReleaseRecordListing> {
	const clusterWide = yield* listRecordsInScope(storage, null, name, signal);
	if (clusterWide.ok || clusterWide.problem.code !== 'forbidden') {
		return clusterWide;
	}

	const readError = {
		...clusterWide.problem,
		message: `${clusterWide.problem.message} Only namespace ${fallbackNamespace} was read.`,
	};
	const namespaced = listRecordsInScope(storage, fallbackNamespace, name, signal);
	const markPartial = (listing: ReleaseRecordListing): ReleaseRecordListing => ({
		...listing,
		narrowedTo: fallbackNamespace,
		readErrors: [readError],
	});
	const result = yield* mapPartials(namespaced, markPartial);
	if (result.ok) {
		return ok(markPartial(result.value));
	}

	const {code, message, hint} = result.problem;
	return code === 'forbidden'
		? fail(code, message, `${hint ?? ''} If you only have access to one namespace, pass -n NAMESPACE.`.trim())
		: result;
}

/**
 * Reads release records from Secrets or ConfigMaps. Lists return only metadata; payloads are fetched individually.
 *
 * If a cluster-wide list is forbidden, the session's namespace is listed and the result is marked as partial. The list
 * fails if that is forbidden too.
 */
export const createKubernetesReleaseStore = (
	connection: Connection,
	{driver, namespace}: KubernetesReleaseStoreOptions,
): ReleaseStore => {
	const kind = driver === 'secret' ? 'Secret' : 'ConfigMap';
	const storage: ReleaseStorageClient = {connection, kind};
	return {
		list: (scope, signal) =>
			scope.namespace === null
				? listRecordsClusterWide(storage, namespace, scope.name, signal)
				: listRecordsInScope(storage, scope.namespace, scope.name, signal),
		async read(object, signal): Promise<Result<StoredRecord>> {
			const recordNamespace = object.namespace ?? namespace;
			if (!isPathSegment(object.name) || !isPathSegment(recordNamespace)) {
				return fail('not-found', `${kind} ${object.name} in namespace ${recordNamespace} was not found.`);
			}

			const resource = getRecordResource(kind, recordNamespace);
			const read = await getJson(
				connection,
				{
					path: buildObjectPath(resource, object.name),
					accept: 'application/json',
					asked: describeApiRequest(resource, 'get', object.name),
				},
				signal,
			);
			if (!read.ok) {
				return read;
			}

			const {answer, value} = read.value;
			const record = parseRecordResponse(value, kind, answer.text);
			return record === null
				? failUnexpectedResponse(connection.server, `for ${kind} ${object.name}`)
				: ok(record);
		},
	};
};
