/**
 * Reads the health of all releases with one list per kind of workload, and a few for the pods and events of
 * workloads that are unready or may be between crashes.
 *
 * Workloads are read in full, not as a server-side Table. While the new pod of a one-replica Deployment crashes, its
 * Table row is that of a healthy one: READY 1/1, UP-TO-DATE 1, AVAILABLE 1.
 */
import {isDeepStrictEqual} from 'node:util';
import {
	applicationKind,
	defaultArgoNamespace,
	parseApplication,
	type ApplicationSummary,
} from '../../gitops/application.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {CollectionQuery, CollectionSnapshot} from '../../kubernetes/watch.ts';
import {createChangeFeed, getWorstStatus, runReflector, type WatchStatus} from '../../session/reflector.ts';
import type {Session} from '../../session/types.ts';
import {compareText} from '../../shared/format.ts';
import {getStringMapField, isApiObject, type ApiObject, type JsonValue, type Mapping} from '../../shared/json.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {scaleUpEventSelector} from '../events.ts';
import {isCustomResource} from '../owned-pods.ts';
import {joinApplications} from './applications.ts';
import {buildHealthIndex, hasGracePeriod, type HealthFacts, type HealthIndex, type SummaryList} from './evaluate.ts';
import {
	summarizeEvent,
	summarizePod,
	summarizeResource,
	summarizeWorkload,
	workloadVersions,
	type EventSummary,
	type PodSummary,
	type ResourceSummary,
	type WorkloadSummary,
} from './summaries.ts';

type Source<T> = {
	readonly query: CollectionQuery;
	readonly parse: (object: ApiObject) => T | null;
	/** A narrower label selector, for a snapshot that does not have the whole list. */
	readonly snapshotSelector?: string;
};

const helmSelector = 'app.kubernetes.io/managed-by=Helm';

const getWorkloadSources = (
	{backend, clock}: Session,
	namespace: string | null,
): ReadonlyArray<Source<WorkloadSummary>> =>
	Object.entries(workloadVersions).map(([kind, apiVersion]) => ({
		query: {
			served: {apiVersion, kind, plural: `${kind.toLowerCase()}s`, namespaced: true},
			namespace,
			// Argo CD tracks resources by an annotation, which no selector can match.
			labelSelector: kind === 'Job' ? helmSelector : '',
			...(isCustomResource({apiVersion}) && {isOptional: true}),
		},
		snapshotSelector: helmSelector,
		// In saved files, every change counts as recent.
		parse: object => summarizeWorkload(object, kind, backend === 'folder' ? 0 : clock.now()),
	}));

const commonLabelKeys = ['app.kubernetes.io/instance', 'release', 'app', 'app.kubernetes.io/name'];
const maxPodSelectors = 4;

/** Gateways commonly reject URLs over 8 KB. */
const maxSelectorLength = 4000;

/** Covers the pods that are needed with a few `key in (…)` selectors, or else with one list of all pods. */
const getPodSources = (
	lists: HealthFacts['workloads'],
	namespace: string | null,
): ReadonlyArray<Source<PodSummary>> => {
	const valuesByKey = new Map<string, Set<string>>();
	for (const {selector} of lists.flatMap(({items}) => items)) {
		if (selector !== null) {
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

const maxEventNamespaces = 4;

/** Events show a pod's problem before its grace period ends, so they matter most where a workload has just changed. */
const getEventSources = (lists: HealthFacts['workloads']): ReadonlyArray<Source<EventSummary>> => {
	const namespaces = lists
		.flatMap(({items}) => items.filter(({selector}) => selector !== null))
		.toSorted((a, b) => b.changedAt - a.changedAt)
		.map(({namespace}) => namespace);
	const served = {apiVersion: 'v1', kind: 'Event', plural: 'events', namespaced: true};
	return [...new Set(namespaces)].slice(0, maxEventNamespaces).flatMap(namespace => {
		// Only a workload that lacks pods can be waiting for a node.
		const isRollingOut = lists.some(({items}) =>
			items.some(item => item.namespace === namespace && item.status === 'progressing'),
		);
		return ['type=Warning', ...(isRollingOut ? [scaleUpEventSelector] : [])].map(fieldSelector => ({
			query: {served, namespace, labelSelector: '', fieldSelector},
			parse: summarizeEvent,
		}));
	});
};

const listSource = async <T>(
	{watcher, cluster, location}: Session,
	{query, parse, snapshotSelector}: Source<T>,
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
		fieldSelector = null,
	} = query;
	const list = async (labelSelector: string | null): Promise<Result<readonly JsonValue[]>> =>
		cluster.list(buildListQuery(apiVersion, kind, namespace, {labelSelector, fieldSelector}), signal);
	let listed = await list(query.labelSelector === '' ? null : query.labelSelector);
	if (!listed.ok && location.snapshotTime !== undefined && snapshotSelector !== undefined) {
		listed = await list(snapshotSelector);
	}

	return listed.ok
		? ok({
				items: listed.value.map(item => (isApiObject(item) ? parse(item) : null)).filter(item => item !== null),
				resourceVersion: null,
			})
		: listed;
};

type SourceReader = <T extends ResourceSummary>(source: Source<T>) => Promise<SummaryList<T>>;

/** An Application can be in any namespace. */
async function readApplications({redactor}: Session, read: SourceReader): Promise<SummaryList<ApplicationSummary>> {
	const parse = (object: ApiObject): ApplicationSummary => {
		const application = parseApplication(object);
		// An error message can quote the Application's values.
		if (application.errors.length > 0) {
			redactor.learnJson(object as Mapping);
		}

		return application;
	};

	const query = {served: applicationKind, namespace: null, labelSelector: '', isOptional: true};
	const all = await read({query, parse});
	return all.problem?.code === 'forbidden' ? read({query: {...query, namespace: defaultArgoNamespace}, parse}) : all;
}

const readWorkloads = async (
	session: Session,
	namespace: string | null,
	read: SourceReader,
	sources = getWorkloadSources(session, namespace),
): Promise<Pick<HealthFacts, 'workloads' | 'applications'>> => {
	const [lists, statuses] = await Promise.all([Promise.all(sources.map(read)), readApplications(session, read)]);
	// A cluster without an optional kind also denies the request for it.
	const workloads = lists.filter(({problem}, index) => problem === null || !sources[index]!.query.isOptional);
	const items = joinApplications(
		workloads.flatMap(list => list.items),
		statuses.items,
		namespace,
	);
	return {workloads, applications: {...statuses, items}};
};

const readHealthFacts = async (
	session: Session,
	namespace: string | null,
	read: SourceReader,
): Promise<HealthFacts> => {
	const {workloads, applications} = await readWorkloads(session, namespace, read);
	const [pods, events] = await Promise.all([
		Promise.all(getPodSources(workloads, namespace).map(read)),
		Promise.all(getEventSources(workloads).map(read)),
	]);
	return {workloads, applications, pods, events, isPartial: session.backend === 'folder' && namespace === null};
};

const createListReader =
	(session: Session, signal: AbortSignal): SourceReader =>
	async source => {
		const {kind} = source.query.served;
		const listed = await listSource(session, source, signal);
		return listed.ok
			? {kind, items: listed.value.items, problem: null}
			: {kind, items: [], problem: listed.problem};
	};

/** A failed list is part of the result. A null namespace means all namespaces. */
export const collectHealthFacts = async (
	session: Session,
	namespace: string | null,
	signal: AbortSignal,
): Promise<HealthFacts> => readHealthFacts(session, namespace, createListReader(session, signal));

/** The same without Jobs, pods and events. */
export const collectApplications = async (
	session: Session,
	namespace: string | null,
	signal: AbortSignal,
): ReturnType<typeof readWorkloads> =>
	readWorkloads(
		session,
		namespace,
		createListReader(session, signal),
		getWorkloadSources(session, namespace).filter(({query}) => query.served.kind !== 'Job'),
	);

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
					if (source.query.isOptional && ['not-found', 'forbidden'].includes(listed.problem.code)) {
						controller.abort();
					}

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
			return {kind: source.query.served.kind, items: items.values().toArray(), problem};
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
	// Set while health can change with time alone. A crash loop lasts for days, and each update wakes the whole UI.
	let unsettled: {readonly facts: HealthFacts; readonly index: HealthIndex} | null = null;
	const tick = async (): Promise<void> => {
		while (!signal.aborted) {
			await clock.sleep(reevaluateIntervalMs, signal);
			if (
				unsettled !== null &&
				!isDeepStrictEqual(
					buildHealthIndex(unsettled.facts, clock.now() + clockOffset).releases,
					unsettled.index.releases,
				)
			) {
				feed.notify();
			}
		}
	};

	feed.supervise(tick());
	const informers = new Map<string, Informer<ResourceSummary>>();
	const unused = new Set<string>();
	const read = async <T extends ResourceSummary>(source: Source<T>): Promise<SummaryList<T>> => {
		const key = JSON.stringify(source.query);
		const informer =
			(informers.get(key) as Informer<T> | undefined) ?? startInformer(session, source, feed, signal);
		informers.set(key, informer);
		unused.delete(key);
		return informer.read();
	};

	feed.notify();
	for await (const _ of feed.batches()) {
		const facts = await readHealthFacts(session, namespace, read);
		for (const [key, informer] of informers) {
			if (unused.delete(key)) {
				informer.stop();
				informers.delete(key);
			} else {
				unused.add(key);
			}
		}

		const status = getWorstStatus([...informers.values()].flatMap(({statuses}) => statuses()));
		const now = clock.now() + clockOffset;
		const index = buildHealthIndex(facts, now);
		unsettled = hasGracePeriod(facts, now) ? {facts, index} : null;
		if (!signal.aborted) {
			yield {kind: 'partial', value: {index, status}};
		}
	}

	return fail('interrupted', 'Stopped watching workloads.');
}
