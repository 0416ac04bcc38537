import {managedByLabel} from '../drift/desired.ts';
import {getName} from '../kubernetes/fields.ts';
import type {StoredObject, StoredRecord} from '../kubernetes/object-metadata.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import {buildListQuery} from '../kubernetes/selectors.ts';
import type {Cluster, ResourceLookup} from '../kubernetes/types.ts';
import {isRecordInScope} from '../release/history/identity.ts';
import {parseRecordResponse} from '../release/record/storage-object.ts';
import type {ReleaseRecordListing, ReleaseStore} from '../release/storage/types.ts';
import {buildListCacheKey} from '../session/cache.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import type {Session} from '../session/types.ts';
import {mapConcurrently} from '../shared/concurrency.ts';
import {compareText} from '../shared/format.ts';
import {isMapping, type JsonValue} from '../shared/json.ts';
import type {ProgressStep} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';

const maxConcurrentReleases = 8;

/** A record can be 1 MiB, so a whole namespace may not fit in memory. */
const maxRecordsPerBatch = 64;

/** After one of these errors, every remaining release would wait for the same failure. */
const isFatal = (result: Result<unknown> | null): boolean =>
	result?.ok === false && ['interrupted', 'unreachable', 'unauthorized', 'timed-out'].includes(result.problem.code);

export const formatReleaseName = ({namespace, name}: ReleaseQuery): string =>
	namespace === null ? name : `${namespace}/${name}`;

/** Maps a few items at a time. Items that were skipped after a fatal error get that error. */
export async function* mapWithProgress<In, Out>(
	items: readonly In[],
	label: string,
	mapper: (item: In) => Promise<Result<Out>>,
): AsyncGenerator<ProgressStep, ReadonlyArray<Result<Out>>, void> {
	const results = yield* mapConcurrently(items, {limit: maxConcurrentReleases, what: label}, mapper, isFatal);
	const fatal = results.find(result => isFatal(result));
	return results.map(result => result ?? fatal!);
}

/** Shares responses by namespace, so that they can be freed together. Cluster-wide responses are under null. */
class ResponseCache {
	readonly #namespaces = new Map<string | null, Map<string, Promise<unknown>>>();

	async get<T>(namespace: string | null, key: string, load: () => Promise<T>): Promise<T> {
		const responses = this.#namespaces.get(namespace) ?? new Map<string, Promise<unknown>>();
		const response = responses.get(key) ?? load();
		this.#namespaces.set(namespace, responses.set(key, response));
		return response as Promise<T>;
	}

	free(namespace: string | null): void {
		this.#namespaces.delete(namespace);
	}
}

function shareCluster(cluster: Cluster, cache: ResponseCache): Cluster {
	const list: Cluster['list'] = async (query, signal) =>
		cache.get(query.namespace, `list ${buildListCacheKey(query)}`, async () => cluster.list(query, signal));

	/** Drift detection sends this request anyway. */
	const indexHelmResources = async (
		{apiVersion, kind, namespace}: ObjectName,
		signal: AbortSignal,
	): Promise<ReadonlyMap<string, JsonValue>> =>
		cache.get(namespace, `index ${apiVersion} ${kind}`, async () => {
			const labelSelector = `${managedByLabel}=Helm`;
			const listed = await list(buildListQuery(apiVersion, kind, namespace, {labelSelector}), signal);
			return new Map(
				(listed.ok ? listed.value : []).filter(item => isMapping(item)).map(item => [getName(item), item]),
			);
		});

	/** A resource that is not in the list may exist without Helm's label, so it is fetched by name. */
	const read = async (target: ObjectName, signal: AbortSignal): Promise<Result<ResourceLookup>> => {
		const {apiVersion, kind, namespace, name} = target;
		const index = namespace === null ? null : await indexHelmResources(target, signal);
		const value = index?.get(name);
		if (value !== undefined) {
			return ok({found: 'here', value});
		}

		const [result] = await cache.get(namespace, `get ${apiVersion} ${kind} ${name}`, async () =>
			cluster.read([target], signal),
		);
		return result!;
	};

	return {
		...cluster,
		list,
		discover: async signal => cache.get(null, 'discovery', async () => cluster.discover(signal)),
		read: async (targets, signal) => Promise.all(targets.map(async target => read(target, signal))),
		checkAccess: async (queries, signal) =>
			cache.get(queries[0]?.namespace ?? null, JSON.stringify(queries), async () =>
				cluster.checkAccess(queries, signal),
			),
	};
}

type RecordBatch = {readonly objects: StoredObject[]; records?: Promise<Map<string | null, StoredRecord>>};

async function listRecordBatch(
	cluster: Cluster,
	{objects}: RecordBatch,
	signal: AbortSignal,
): NonNullable<RecordBatch['records']> {
	const {driver, namespace} = objects[0]!;
	const kind = driver === 'secret' ? 'Secret' : 'ConfigMap';
	const labelSelector = `owner=helm,name in (${[...new Set(objects.map(({labels}) => labels['name']))].join(',')})`;
	const listed = await cluster.list(buildListQuery('v1', kind, namespace, {labelSelector}), signal);
	const records = (listed.ok ? listed.value : []).flatMap(
		item => parseRecordResponse(item, kind, JSON.stringify(item)) ?? [],
	);
	return new Map(records.map(record => [record.object.uid, record]));
}

/** Fetches the records of consecutive releases with one list. Any record that it misses is read by name. */
function batchRecordReads(
	{store, cluster, backend, driver}: Session,
	releases: readonly ReleaseQuery[],
	listing: ReleaseRecordListing,
): ReleaseStore {
	if (backend !== 'cluster' || cluster === null || driver === 'sql') {
		return store;
	}

	const byRelease = Map.groupBy(listing.objects, ({namespace, labels}) =>
		formatReleaseName({namespace, name: labels['name'] ?? ''}),
	);
	const batches = new Map<StoredObject, RecordBatch>();
	let last: RecordBatch = {objects: []};
	for (const release of releases) {
		const objects = byRelease.get(formatReleaseName(release)) ?? [];
		if (
			last.objects[0]?.namespace !== release.namespace ||
			last.objects.length + objects.length > maxRecordsPerBatch
		) {
			last = {objects: []};
		}

		for (const object of objects.length > maxRecordsPerBatch ? [] : objects) {
			last.objects.push(object);
			batches.set(object, last);
		}
	}

	return {
		...store,
		async read(object, signal) {
			const batch = batches.get(object);
			if (batch !== undefined) {
				batches.delete(object);
				batch.records ??= listRecordBatch(cluster, batch, signal);
			}

			const records = await batch?.records;
			const record = records?.get(object.uid);
			return record === undefined ? store.read(object, signal) : ok(record);
		},
	};
}

function shareStore(store: ReleaseStore, listing: ReleaseRecordListing): ReleaseStore {
	const byNamespace = Map.groupBy(listing.objects, ({namespace}) => namespace);
	return {
		...store,
		async *list(scope, signal) {
			const objects = scope.namespace === null ? undefined : byNamespace.get(scope.namespace);
			return objects === undefined
				? yield* store.list(scope, signal)
				: ok({
						...listing,
						objects: objects.filter(object => isRecordInScope(object, scope)),
						narrowedTo: null,
						readErrors: [],
					});
		},
	};
}

/**
 * Visits releases namespace by namespace, with sessions that share their requests. A namespace's responses are freed
 * after its last release, and decoded records after each release, so memory does not grow with the cluster.
 * `listing` must contain all records of each namespace that it mentions.
 */
export async function* visitReleases<Release extends ReleaseQuery, Out>(
	session: Session,
	{
		releases,
		listing,
		label,
	}: {readonly releases: readonly Release[]; readonly listing: ReleaseRecordListing; readonly label: string},
	visit: (session: Session, release: Release) => Promise<Result<Out>>,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, ReadonlyArray<readonly [Release, Result<Out>]>, void> {
	const sorted = releases.toSorted((a, b) => compareText(formatReleaseName(a), formatReleaseName(b)));
	const byNamespace = Map.groupBy(sorted, ({namespace}) => namespace);
	const remaining = new Map(byNamespace.entries().map(([namespace, {length}]) => [namespace, length]));
	const cache = new ResponseCache();
	const {cluster, helm, files} = session;
	const shared: Session = {
		...session,
		store: shareStore(batchRecordReads(session, sorted, listing), listing),
		cluster: cluster && shareCluster(cluster, cache),
		helm: helm && {...helm, find: async () => cache.get(null, 'helm', async () => helm.find(signal))},
		files: {...files, readJournal: async () => cache.get(null, 'journal', files.readJournal)},
	};
	const results = yield* mapWithProgress(sorted, label, async release => {
		const result = signal.aborted
			? fail('interrupted', 'Reading the releases was interrupted.')
			: await visit({...shared, cache: new Map()}, release);
		remaining.set(release.namespace, remaining.get(release.namespace)! - 1);
		if (remaining.get(release.namespace) === 0) {
			cache.free(release.namespace);
		}

		return result;
	});
	return sorted.map((release, index) => [release, results[index]!]);
}
