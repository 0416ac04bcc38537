import type {History} from '../core/ledger/types.ts';
import type {ObjectName} from '../core/manifest/address.ts';
import type {StoredApis} from '../core/manifest/stored-apis.ts';
import type {ManifestDocument} from '../core/manifest/types.ts';
import {notAsked, type Known} from '../core/problem/known.ts';
import {fail, type Result} from '../core/problem/problem.ts';
import type {Cluster, LiveAnswer} from '../ports/cluster.ts';
import type {HelmRunner} from '../ports/helm-runner.ts';
import type {Session} from '../ports/session.ts';
import {readApis} from './around/read-apis.ts';
import type {Look} from './look.ts';
import {readDocuments} from './read-documents.ts';

const keyOf = (value: object): string => JSON.stringify(Object.entries(value).toSorted(([a], [b]) => a < b ? -1 : 1));

const nameOf = ({apiVersion, kind, namespace, name}: ObjectName): string => [apiVersion, kind, namespace ?? '', name].join('\n');

/** Caches the promise for each key, so that concurrent callers share one request. */
const remembering = <T, K = string>(): ((key: K, ask: () => Promise<T>) => Promise<T>) => {
	const asked = new Map<K, Promise<T>>();
	return async (key, ask) => {
		const running = asked.get(key) ?? ask();
		asked.set(key, running);
		return running;
	};
};

/**
 * Caches all reads, so that several manifests are compared against the same cluster state. Entries never expire, so use
 * it for a single inspection of one release.
 */
export const readOnce = (cluster: Cluster): Cluster => {
	const discovery = remembering<Awaited<ReturnType<Cluster['discover']>>>();
	const lists = remembering<Awaited<ReturnType<Cluster['list']>>>();
	const logs = remembering<Awaited<ReturnType<Cluster['log']>>>();
	const objects = new Map<string, Promise<Result<LiveAnswer>>>();
	return {
		...cluster,
		discover: async signal => discovery('', async () => cluster.discover(signal)),
		list: async (query, signal) => lists(keyOf(query), async () => cluster.list(query, signal)),
		log: async (query, signal) => logs(keyOf(query), async () => cluster.log(query, signal)),
		async read(targets, signal) {
			const names = targets.map(target => nameOf(target));
			const fresh = new Map(targets.map((target, index) => [names[index]!, target])).entries().filter(([name]) => !objects.has(name)).toArray();
			const reading = fresh.length === 0 ? Promise.resolve([]) : cluster.read(fresh.map(([, target]) => target), signal);
			for (const [index, [name]] of fresh.entries()) {
				objects.set(name, (async () => {
					const answers = await reading;
					return answers[index] ?? fail('not-found', 'The API server returned no result for this resource.');
				})());
			}

			return Promise.all(names.map(async name => objects.get(name)!));
		},
	};
};

const findOnce = (helm: HelmRunner): HelmRunner => {
	const found = remembering<Awaited<ReturnType<HelmRunner['find']>>>();
	return {...helm, find: async signal => found('', async () => helm.find(signal))};
};

/**
 * Creates a session that caches cluster reads, Helm detection and parsed manifests. Aborted reads are cached too, so
 * all callers must share one abort signal.
 */
export const lookOnce = (session: Session): Look => {
	const documents = remembering<readonly ManifestDocument[]>();
	const apis = remembering<Known<StoredApis>, History>();
	const cluster = session.cluster === null ? null : readOnce(session.cluster);
	const look: Look = {
		...session,
		cluster,
		helm: session.helm === null ? null : findOnce(session.helm),
		documents: async (manifest, signal) => documents(manifest, async () => readDocuments(manifest, signal)),
		apis: async (history, signal) => cluster === null ? notAsked : apis(history, async () => readApis(look, cluster, history, signal)),
	};
	return look;
};
