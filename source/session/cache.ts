import type {HelmBinary} from '../helm/types.ts';
import {minBatchSizeForList} from '../kubernetes/read-objects.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, ListQuery, PermissionQuery, ResourceLookup} from '../kubernetes/types.ts';
import {readManifestDocuments} from '../manifest/objects.ts';
import type {StoredApis} from '../manifest/removed-apis.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {History} from '../release/history/types.ts';
import {uniqueBy} from '../shared/compact.ts';
import {getObjectField, getStringField, isMapping} from '../shared/json.ts';
import {fail, notRequested, ok, type MaybeKnown, type Result} from '../shared/result.ts';
import {readRemovedApis} from './served-apis.ts';
import type {CachedSession, Session} from './types.ts';

const buildQueryCacheKey = (value: object): string =>
	JSON.stringify(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));

export const buildListCacheKey = ({
	apiVersion,
	kind,
	namespace,
	labelSelector,
	fieldSelector,
	limit,
}: ListQuery): string => [apiVersion, kind, namespace, labelSelector, fieldSelector, limit].join('\n');

const buildResourceCacheKey = ({apiVersion, kind, namespace, name}: ObjectName): string =>
	[apiVersion, kind, namespace ?? '', name].join('\n');

const buildCollectionKey = (collection: Omit<ObjectName, 'name'>): string =>
	buildResourceCacheKey({...collection, name: ''});

const buildPermissionKey = ({verb, group, resource, namespace}: PermissionQuery): string =>
	[verb, group, resource, namespace ?? ''].join('\n');

/** Drift detection lists each kind with this selector, which returns the release's own resources too. */
const helmManagedSelector = 'app.kubernetes.io/managed-by=Helm';

/** Caches the promise for each key, so that concurrent callers share one request. */
const createPromiseCache = <T, K = string>(): ((key: K, load: () => Promise<T>) => Promise<T>) => {
	const cache = new Map<K, Promise<T>>();
	return async (key, load) => {
		const promise = cache.get(key) ?? load();
		cache.set(key, promise);
		return promise;
	};
};

/**
 * Caches all reads and dry runs, so that several manifests are compared against the same cluster state. Entries never
 * expire, so use it for a single inspection of one release.
 */
export const createCachedCluster = (cluster: Cluster): Cluster => {
	const discovery = createPromiseCache<Awaited<ReturnType<Cluster['discover']>>>();
	const identity = createPromiseCache<Awaited<ReturnType<Cluster['identity']>>>();
	const version = createPromiseCache<Awaited<ReturnType<NonNullable<Cluster['version']>>>>();
	const lists = createPromiseCache<Awaited<ReturnType<Cluster['list']>>>();
	const logs = createPromiseCache<Awaited<ReturnType<Cluster['log']>>>();
	const dryRuns = createPromiseCache<Awaited<ReturnType<Cluster['dryRunApply']>>>();
	const objects = new Map<string, Promise<Result<ResourceLookup>>>();
	const collections = new Map<string, ReturnType<Cluster['list']>>();
	const granted = new Set<string>();

	/** Reuses an earlier list for a batch that would be listed again, and requests only what it lacks. */
	const readCollection: Cluster['read'] = async (targets, signal) => {
		const listed =
			targets.length < minBatchSizeForList ? undefined : await collections.get(buildCollectionKey(targets[0]!));
		const items = (listed?.ok === true ? listed.value : []).filter(item => isMapping(item));
		const byName = new Map(items.map(item => [getStringField(getObjectField(item, 'metadata'), 'name'), item]));
		const missing = targets.filter(({name}) => !byName.has(name));
		const responses = (missing.length === 0 ? [] : await cluster.read(missing, signal)).values();
		return targets.map(({name}) =>
			byName.has(name)
				? ok({found: 'here', value: byName.get(name)!})
				: (responses.next().value ?? fail('not-found', 'The API server returned no result for this resource.')),
		);
	};

	return {
		...cluster,
		identity: async signal => identity('', async () => cluster.identity(signal)),
		discover: async signal => discovery('', async () => cluster.discover(signal)),
		...(cluster.version && {version: async signal => version('', async () => cluster.version!(signal))}),
		list: async (query, signal) =>
			lists(buildListCacheKey(query), async () => {
				const listed = cluster.list(query, signal);
				if (query.labelSelector === helmManagedSelector) {
					collections.set(buildCollectionKey(query), listed);
				}

				return listed;
			}),
		log: async (query, signal) => logs(buildQueryCacheKey(query), async () => cluster.log(query, signal)),
		dryRunApply: async (query, signal) =>
			dryRuns(buildQueryCacheKey(query), async () => cluster.dryRunApply(query, signal)),
		async checkAccess(queries, signal) {
			const keys = queries.map(query => buildPermissionKey(query));
			const answers = keys.every(key => granted.has(key))
				? ok(keys.map(() => true))
				: await cluster.checkAccess(queries, signal);
			for (const key of keys.filter((_, index) => answers.ok && answers.value[index] === true)) {
				granted.add(key);
			}

			return answers;
		},
		async read(targets, signal) {
			const names = targets.map(target => buildResourceCacheKey(target));
			const uncached = uniqueBy(targets, buildResourceCacheKey).filter(
				target => !objects.has(buildResourceCacheKey(target)),
			);
			const getBatchKey = (target: ObjectName): string | false =>
				collections.has(buildCollectionKey(target)) && buildCollectionKey(target);
			for (const batch of Map.groupBy(uncached, getBatchKey).values()) {
				const responses = readCollection(batch, signal);
				for (const [index, target] of batch.entries()) {
					objects.set(
						buildResourceCacheKey(target),
						responses.then(results => results[index]!),
					);
				}
			}

			return Promise.all(names.map(async name => objects.get(name)!));
		},
	};
};

/**
 * Creates a session that caches cluster reads, Helm detection and parsed manifests. Aborted reads are cached too, so
 * all callers must share one abort signal.
 */
export const createCachedSession = (session: Session): CachedSession => {
	const documents = createPromiseCache<readonly ManifestDocument[]>();
	const apis = createPromiseCache<MaybeKnown<StoredApis>, History>();
	const binary = createPromiseCache<Result<HelmBinary>>();
	const {helm} = session;
	const cluster = session.cluster === null ? null : createCachedCluster(session.cluster);
	const cachedSession: CachedSession = {
		...session,
		clock: {...session.clock, now: () => session.location.snapshotTime ?? session.clock.now()},
		cluster,
		helm: helm && {...helm, find: async signal => binary('', async () => helm.find(signal))},
		documents: async (manifest, signal) => documents(manifest, async () => readManifestDocuments(manifest, signal)),
		apis: async (history, signal) =>
			cluster === null
				? notRequested
				: apis(history, async () => readRemovedApis(cachedSession, cluster, history, signal)),
	};
	return cachedSession;
};
