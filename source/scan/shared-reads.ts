import type {Cluster} from '../kubernetes/types.ts';
import {isRecordInScope} from '../release/history/identity.ts';
import type {ReleaseRecordListing, ReleaseStore} from '../release/storage/types.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import type {Session} from '../session/types.ts';
import {mapConcurrently} from '../shared/concurrency.ts';
import {compareText} from '../shared/format.ts';
import type {ProgressStep} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';

const maxConcurrentReleases = 8;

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
	const steps = mapConcurrently(items, maxConcurrentReleases, mapper, isFatal);
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			const fatal = step.value.find(result => isFatal(result));
			return step.value.map(result => result ?? fatal!);
		}

		yield {kind: 'progress', what: label, done: step.value, total: items.length};
	}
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

/** A release takes its own resources from these lists, so few reads by name are left. */
const shareCluster = (cluster: Cluster, cache: ResponseCache): Cluster => ({
	...cluster,
	discover: async signal => cache.get(null, 'discovery', async () => cluster.discover(signal)),
	list: async (query, signal) =>
		cache.get(query.namespace, JSON.stringify(query), async () => cluster.list(query, signal)),
	async read(targets, signal) {
		const key = JSON.stringify(targets, ['apiVersion', 'kind', 'namespace', 'name']);
		return targets.length === 1
			? cache.get(targets[0]!.namespace, key, async () => cluster.read(targets, signal))
			: cluster.read(targets, signal);
	},
	checkAccess: async (queries, signal) =>
		cache.get(queries[0]?.namespace ?? null, JSON.stringify(queries), async () =>
			cluster.checkAccess(queries, signal),
		),
});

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
		store: shareStore(session.store, listing),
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
