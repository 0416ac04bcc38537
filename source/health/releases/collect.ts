/**
 * Reads the health of all releases with one list per kind of workload, and a few for the pods of unready workloads.
 *
 * Workloads are read in full, not as a server-side Table. While the new pod of a one-replica Deployment crashes, its
 * Table row is that of a healthy one: READY 1/1, UP-TO-DATE 1, AVAILABLE 1.
 */
import type {CollectionQuery, CollectionSnapshot} from '../../kubernetes/watch.ts';
import {createChangeFeed, getWorstStatus, runReflector, type WatchStatus} from '../../session/reflector.ts';
import type {Session} from '../../session/types.ts';
import {compareText} from '../../shared/format.ts';
import {getStringMapField, isApiObject, type ApiObject} from '../../shared/json.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {
	buildHealthIndex,
	hasGracePeriod,
	summarizePod,
	summarizeResource,
	summarizeWorkload,
	type HealthFacts,
	type HealthIndex,
	type PodSummary,
	type ResourceSummary,
	type SummaryList,
	type WorkloadSummary,
} from './evaluate.ts';

type Source<T> = {readonly query: CollectionQuery; readonly parse: (object: ApiObject) => T | null};

const getWorkloadSources = (namespace: string | null): ReadonlyArray<Source<WorkloadSummary>> =>
	['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({
		query: {
			served: {apiVersion: 'apps/v1', kind, plural: `${kind.toLowerCase()}s`, namespaced: true},
			namespace,
			labelSelector: 'app.kubernetes.io/managed-by=Helm',
		},
		parse: object => summarizeWorkload(object, kind),
	}));

const commonLabelKeys = ['app.kubernetes.io/instance', 'release', 'app', 'app.kubernetes.io/name'];
const maxPodSelectors = 4;

/** Gateways commonly reject URLs over 8 KB. */
const maxSelectorLength = 4000;

/** Covers the pods of all unready workloads with a few `key in (…)` selectors, or else with one list of all pods. */
const getPodSources = (
	lists: HealthFacts['workloads'],
	namespace: string | null,
): ReadonlyArray<Source<PodSummary>> => {
	const valuesByKey = new Map<string, Set<string>>();
	for (const {status, selector} of lists.flatMap(({items}) => items)) {
		if (status === 'progressing' || status === 'failed') {
			const labels = getStringMapField(selector, 'matchLabels');
			const key = [...commonLabelKeys, ...Object.keys(labels)].find(name => (labels[name] ?? '') !== '') ?? '';
			valuesByKey.set(key, (valuesByKey.get(key) ?? new Set<string>()).add(labels[key] ?? ''));
		}
	}

	const selectors = Array.from(
		valuesByKey,
		([key, values]) => `${key} in (${[...values].toSorted(compareText).join(',')})`,
	);
	const needsAllPods =
		valuesByKey.has('') ||
		selectors.length > maxPodSelectors ||
		selectors.some(({length}) => length > maxSelectorLength);
	return (needsAllPods ? [''] : selectors).map(labelSelector => ({
		query: {served: {apiVersion: 'v1', kind: 'Pod', plural: 'pods', namespaced: true}, namespace, labelSelector},
		parse: summarizePod,
	}));
};

const listSource = async <T>(
	{watcher, cluster}: Session,
	{query, parse}: Source<T>,
	signal: AbortSignal,
): Promise<Result<CollectionSnapshot<T>>> => {
	if (watcher !== undefined) {
		return watcher.list(query, parse, signal);
	}

	if (cluster === null) {
		return fail('not-found', 'The input has no live resources.');
	}

	const {
		served: {apiVersion, kind},
		namespace,
	} = query;
	const labelSelector = query.labelSelector === '' ? null : query.labelSelector;
	const listed = await cluster.list(
		{apiVersion, kind, namespace, labelSelector, fieldSelector: null, limit: null},
		signal,
	);
	return listed.ok
		? ok({
				items: listed.value.map(item => (isApiObject(item) ? parse(item) : null)).filter(item => item !== null),
				resourceVersion: null,
			})
		: listed;
};

/** A failed list is part of the result. A null namespace means all namespaces. */
export const collectHealthFacts = async (
	session: Session,
	namespace: string | null,
	signal: AbortSignal,
): Promise<HealthFacts> => {
	const read = async <T>(source: Source<T>): Promise<SummaryList<T>> => {
		const listed = await listSource(session, source, signal);
		return listed.ok ? {items: listed.value.items, problem: null} : {items: [], problem: listed.problem};
	};

	const workloads = await Promise.all(getWorkloadSources(namespace).map(async source => read(source)));
	return {workloads, pods: await Promise.all(getPodSources(workloads, namespace).map(async source => read(source)))};
};

type Informer<T> = {
	/** Waits for the first list. */
	readonly read: () => Promise<SummaryList<T>>;
	readonly statuses: () => readonly WatchStatus[];
	readonly stop: () => void;
};

const getKey = ({namespace, name}: ResourceSummary): string => `${namespace}/${name}`;

const startInformer = <T extends ResourceSummary>(
	session: Session,
	source: Source<T>,
	feed: ReturnType<typeof createChangeFeed>,
	parentSignal: AbortSignal,
): Informer<T> => {
	const controller = new AbortController();
	const signal = AbortSignal.any([parentSignal, controller.signal]);
	const synced = Promise.withResolvers<void>();
	let items = new Map<string, T>();
	let problem: AppError | null = null;
	let statuses: readonly WatchStatus[] = [];
	const reflector = runReflector(
		session,
		{
			async list() {
				const listed = await listSource(session, source, signal);
				problem = listed.ok ? null : listed.problem;
				synced.resolve();
				feed.notify();
				if (!listed.ok) {
					return listed;
				}

				const {resourceVersion} = listed.value;
				items = new Map(listed.value.items.map(item => [getKey(item), item]));
				return ok(resourceVersion === null ? null : {query: source.query, resourceVersion});
			},
			onEvent(object, isDeleted) {
				const item = isDeleted ? null : source.parse(object);
				if (item === null) {
					items.delete(getKey(summarizeResource(object)));
				} else {
					items.set(getKey(item), item);
				}

				feed.notify();
			},
			onStatus(status) {
				// A failed list is reported as a read error, since the rest of the cluster may be readable.
				statuses = problem === null ? [status] : [];
				feed.notify();
			},
		},
		signal,
	);
	feed.supervise(reflector.finally(synced.resolve));
	return {
		async read() {
			await synced.promise;
			return {items: items.values().toArray(), problem};
		},
		statuses: () => statuses,
		stop() {
			controller.abort();
		},
	};
};

/** `serverTime` is the cluster's current time in milliseconds since the epoch, if it is known. */
export type WatchHealthInput = {readonly namespace: string | null; readonly serverTime: number | null};

export type HealthUpdate = {readonly index: HealthIndex; readonly status: WatchStatus};

/** Grace periods end without an event. */
const reevaluateIntervalMs = 15_000;

/** Follows the health of all releases until the signal aborts. Files are read once. */
export async function* watchHealth(
	session: Session,
	{namespace, serverTime}: WatchHealthInput,
	signal: AbortSignal,
): AsyncTask<HealthUpdate> {
	const {clock} = session;
	const clockOffset = serverTime === null ? 0 : serverTime - clock.now();
	if (session.backend === 'folder') {
		const index = buildHealthIndex(await collectHealthFacts(session, namespace, signal), clock.now() + clockOffset);
		return ok({index, status: {kind: 'connecting'}});
	}

	const feed = createChangeFeed(session, signal);
	let isInGracePeriod = false;
	const tick = async (): Promise<void> => {
		while (!signal.aborted) {
			await clock.sleep(reevaluateIntervalMs, signal);
			if (isInGracePeriod) {
				feed.notify();
			}
		}
	};

	feed.supervise(tick());
	const workloadInformers = getWorkloadSources(namespace).map(source => startInformer(session, source, feed, signal));
	const podInformers = new Map<string, Informer<PodSummary>>();
	for await (const _ of feed.batches()) {
		const workloads = await Promise.all(workloadInformers.map(async ({read}) => read()));
		const sources = new Map(
			getPodSources(workloads, namespace).map(source => [source.query.labelSelector, source]),
		);
		for (const [selector, informer] of podInformers) {
			if (!sources.delete(selector)) {
				informer.stop();
				podInformers.delete(selector);
			}
		}

		for (const [selector, source] of sources) {
			podInformers.set(selector, startInformer(session, source, feed, signal));
		}

		const pods = await Promise.all(podInformers.values().map(async ({read}) => read()));
		const status = getWorstStatus(
			[...workloadInformers, ...podInformers.values()].flatMap(({statuses}) => statuses()),
		);
		const now = clock.now() + clockOffset;
		isInGracePeriod = hasGracePeriod({workloads, pods}, now);
		if (!signal.aborted) {
			yield {kind: 'partial', value: {index: buildHealthIndex({workloads, pods}, now), status}};
		}
	}

	return fail('interrupted', 'Stopped watching workloads.');
}
