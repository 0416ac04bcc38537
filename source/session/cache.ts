import type {HelmRunner} from '../helm/types.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, ResourceLookup} from '../kubernetes/types.ts';
import {readManifestDocuments} from '../manifest/objects.ts';
import type {StoredApis} from '../manifest/removed-apis.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {History} from '../release/history/types.ts';
import {fail, notRequested, type MaybeKnown, type Result} from '../shared/result.ts';
import {readRemovedApis} from './served-apis.ts';
import type {CachedSession, Session} from './types.ts';

const buildQueryCacheKey = (value: object): string =>
	JSON.stringify(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));

const buildResourceCacheKey = ({apiVersion, kind, namespace, name}: ObjectName): string =>
	[apiVersion, kind, namespace ?? '', name].join('\n');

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
 * Caches all reads, so that several manifests are compared against the same cluster state. Entries never expire, so use
 * it for a single inspection of one release.
 */
export const createCachedCluster = (cluster: Cluster): Cluster => {
	const discovery = createPromiseCache<Awaited<ReturnType<Cluster['discover']>>>();
	const lists = createPromiseCache<Awaited<ReturnType<Cluster['list']>>>();
	const logs = createPromiseCache<Awaited<ReturnType<Cluster['log']>>>();
	const objects = new Map<string, Promise<Result<ResourceLookup>>>();
	return {
		...cluster,
		discover: async signal => discovery('', async () => cluster.discover(signal)),
		list: async (query, signal) => lists(buildQueryCacheKey(query), async () => cluster.list(query, signal)),
		log: async (query, signal) => logs(buildQueryCacheKey(query), async () => cluster.log(query, signal)),
		async read(targets, signal) {
			const names = targets.map(target => buildResourceCacheKey(target));
			const uncached = new Map(targets.map((target, index) => [names[index]!, target]))
				.entries()
				.filter(([name]) => !objects.has(name))
				.toArray();
			const batch =
				uncached.length === 0
					? Promise.resolve([])
					: cluster.read(
							uncached.map(([, target]) => target),
							signal,
						);
			for (const [index, [name]] of uncached.entries()) {
				objects.set(
					name,
					(async () => {
						const responses = await batch;
						return (
							responses[index] ??
							fail('not-found', 'The API server returned no result for this resource.')
						);
					})(),
				);
			}

			return Promise.all(names.map(async name => objects.get(name)!));
		},
	};
};

const cacheHelmDetection = (helm: HelmRunner): HelmRunner => {
	const found = createPromiseCache<Awaited<ReturnType<HelmRunner['find']>>>();
	return {...helm, find: async signal => found('', async () => helm.find(signal))};
};

/**
 * Creates a session that caches cluster reads, Helm detection and parsed manifests. Aborted reads are cached too, so
 * all callers must share one abort signal.
 */
export const createCachedSession = (session: Session): CachedSession => {
	const documents = createPromiseCache<readonly ManifestDocument[]>();
	const apis = createPromiseCache<MaybeKnown<StoredApis>, History>();
	const cluster = session.cluster === null ? null : createCachedCluster(session.cluster);
	const cachedSession: CachedSession = {
		...session,
		clock: {...session.clock, now: () => session.location.snapshotTime ?? session.clock.now()},
		cluster,
		helm: session.helm === null ? null : cacheHelmDetection(session.helm),
		documents: async (manifest, signal) => documents(manifest, async () => readManifestDocuments(manifest, signal)),
		apis: async (history, signal) =>
			cluster === null
				? notRequested
				: apis(history, async () => readRemovedApis(cachedSession, cluster, history, signal)),
	};
	return cachedSession;
};
