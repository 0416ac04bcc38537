/** Serves dumped, recorded and simulated resources through one read-only `Cluster`. */
import {setImmediate} from 'node:timers/promises';
import {selectLogLines} from '../kubernetes/log-lines.ts';
import {compareResourceVersions} from '../kubernetes/object-metadata.ts';
import {getCurrentApiGroup, type ObjectName} from '../kubernetes/resource-name.ts';
import {parseFieldSelector, parseLabelSelector} from '../kubernetes/selectors.ts';
import type {Cluster, ListQuery, ResourceLookup} from '../kubernetes/types.ts';
import {isNamespaced} from '../manifest/address.ts';
import {getFileErrorCode} from '../shared/files.ts';
import {chainComparisons, compareText} from '../shared/format.ts';
import {getObjectField, isMapping, type JsonValue} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import type {ScenarioMetadata} from './scenario.ts';

/** A dump may lack any part of a name, and is too large to keep in memory, so its content is loaded on demand. */
export type StoredResource = Readonly<Record<keyof ObjectName, string | null>> & {
	readonly resourceVersion?: string | null;
	readonly value: JsonValue | (() => Promise<Result<JsonValue>>);
};

type ObjectStore = {
	readonly listAll: () => Promise<readonly StoredResource[]>;
	/** The default for namespaced resources. */
	readonly namespace: string;
	/** Null for a plain dump. */
	readonly facts: ScenarioMetadata | null;
	/** Otherwise a missing resource counts as absent only if its kind was saved in that namespace. */
	readonly isComplete?: boolean;
};

type Collection = Omit<ObjectName, 'name'>;

/** Matches any version. A resource without an apiVersion is matched by kind alone. */
const isSameKind = ({apiVersion, kind}: Pick<StoredResource, 'apiVersion' | 'kind'>, query: Collection): boolean =>
	kind === query.kind &&
	(apiVersion === null || getCurrentApiGroup({apiVersion, kind}) === getCurrentApiGroup(query));

const resolveScope = <T extends Collection>({facts}: ObjectStore, query: T): T =>
	isNamespaced(query.apiVersion, query.kind, facts?.kinds ?? null) ? query : {...query, namespace: null};

/** A resource without a namespace matches every namespace, because users often strip namespaces from dumps. */
const selectCollection = (resources: readonly StoredResource[], query: Collection): readonly StoredResource[] =>
	resources.filter(
		resource =>
			isSameKind(resource, query) &&
			resource.name !== null &&
			(query.namespace === null || resource.namespace === null || resource.namespace === query.namespace),
	);

/** Chooses among duplicates by namespace, API version, resourceVersion and last position, and completes the name. */
const loadBestCopy = async (
	copies: readonly StoredResource[],
	{apiVersion, kind, namespace}: Collection,
): Promise<Result<JsonValue>> => {
	const best = copies
		.toSorted((a, b) =>
			chainComparisons(
				Number(a.namespace === namespace) - Number(b.namespace === namespace),
				Number(a.apiVersion === apiVersion) - Number(b.apiVersion === apiVersion),
				compareResourceVersions(a.resourceVersion ?? null, b.resourceVersion ?? null) ?? 0,
			),
		)
		.at(-1)!;
	const loaded = typeof best.value === 'function' ? await best.value() : ok(best.value);
	if (!loaded.ok || !isMapping(loaded.value)) {
		return loaded;
	}

	const metadata = {...getObjectField(loaded.value, 'metadata'), namespace};
	return ok({
		apiVersion: best.apiVersion ?? apiVersion,
		kind,
		...loaded.value,
		...(best.namespace === null && namespace !== null && {metadata}),
	});
};

/** Lookups between yields to the event loop. Thousands of lookups in cached files would otherwise block it. */
const batchSize = 64;

const mapInBatches = async <In, Out>(items: readonly In[], answer: (item: In) => Promise<Out>): Promise<Out[]> => {
	const results: Out[] = [];
	for (let from = 0; from < items.length; from += batchSize) {
		if (from > 0) {
			await setImmediate();
		}

		results.push(...(await Promise.all(items.slice(from, from + batchSize).map(async item => answer(item)))));
	}

	return results;
};

const readResources = async (
	store: ObjectStore,
	targets: readonly ObjectName[],
): Promise<ReadonlyArray<Result<ResourceLookup>>> => {
	const resources = await store.listAll();
	const collections = new Map<string, ReadonlyMap<string | null, readonly StoredResource[]>>();
	return mapInBatches(targets, async (requested): Promise<Result<ResourceLookup>> => {
		const target = resolveScope(store, {...requested, namespace: requested.namespace ?? store.namespace});
		const key = `${target.apiVersion} ${target.kind} ${target.namespace}`;
		const byName = collections.get(key) ?? Map.groupBy(selectCollection(resources, target), ({name}) => name);
		collections.set(key, byName);
		const copies = byName.get(target.name);
		if (copies === undefined) {
			const wasListed = (store.facts?.listed ?? []).some(
				listed => isSameKind(listed, target) && listed.namespaces.includes(target.namespace ?? ''),
			);
			return ok({found: store.isComplete === true || byName.size > 0 || wasListed ? 'absent' : 'unseen'});
		}

		const loaded = await loadBestCopy(copies, target);
		return loaded.ok
			? ok(loaded.value === null ? {found: 'unseen'} : {found: 'here', value: loaded.value})
			: loaded;
	});
};

const failNotSaved = (label: string, {kind, namespace}: Collection): ReturnType<typeof fail> =>
	fail(
		'not-found',
		`${label} contains no ${kind} resources${namespace === null ? '' : ` in namespace ${namespace}`}, so their state is unknown.`,
		`Add them to the dump: kubectl get ${kind.toLowerCase()}${namespace === null ? '' : ` -n ${namespace}`} -o yaml.`,
	);

const listResources = async (label: string, store: ObjectStore, query: ListQuery): ReturnType<Cluster['list']> => {
	const [labels, fields] = [parseLabelSelector(query.labelSelector), parseFieldSelector(query.fieldSelector)];
	if (labels === null || fields === null) {
		return fail(
			'server-error',
			`${labels === null ? query.labelSelector : query.fieldSelector} is not a valid selector.`,
		);
	}

	const candidates = selectCollection(await store.listAll(), query);
	if (candidates.length === 0 && store.isComplete !== true && (store.facts?.listed ?? []).length === 0) {
		return failNotSaved(label, query);
	}

	const groups = [...Map.groupBy(candidates, ({namespace, name}) => `${namespace ?? ''}/${name}`)];
	const loaded = await mapInBatches(
		groups.toSorted(([a], [b]) => compareText(a, b)),
		async ([, copies]) => loadBestCopy(copies, query),
	);
	const matches = loaded
		.map(result => (result.ok ? result.value : null))
		.filter(value => isMapping(value) && labels(value) && fields(value));
	return loaded.find(result => !result.ok) ?? ok(matches.slice(0, query.limit ?? undefined));
};

const useClusterHint = 'Run without --from to query the cluster.';

/** `open` runs for each request, so that changed files and simulated controllers are seen. */
export const createOfflineCluster = (
	label: string,
	open: (signal: AbortSignal) => Promise<Result<ObjectStore>>,
): Cluster => {
	const withStore = async <T>(
		signal: AbortSignal,
		answer: (store: ObjectStore) => Result<T> | Promise<Result<T>>,
	): Promise<Result<T>> => {
		try {
			const store = await open(signal);
			const result = store.ok ? await answer(store.value) : store;
			return signal.aborted ? fail('interrupted', `Reading ${label} was interrupted.`) : result;
		} catch (error) {
			// The files can be deleted while the UI is open.
			if (getFileErrorCode(error) === 'ENOENT') {
				return fail('input-unreadable', `Cannot read ${label}: it no longer exists.`);
			}

			throw error;
		}
	};

	return {
		identity: async signal =>
			withStore(signal, ({facts, namespace}) =>
				ok({
					context: facts?.context ?? null,
					server: facts?.server ?? null,
					namespace,
					uid: facts?.clusterUid ?? null,
				}),
			),
		discover: async signal =>
			withStore(signal, ({facts}) =>
				facts === null
					? fail('not-found', `${label} contains no API discovery data.`, useClusterHint)
					: ok({kinds: facts.kinds, unavailableGroups: []}),
			),
		async read(targets, signal) {
			const results = await withStore(signal, async store => ok(await readResources(store, targets)));
			return results.ok ? results.value : targets.map(() => results);
		},
		list: async (query, signal) =>
			withStore(signal, async store => listResources(label, store, resolveScope(store, query))),
		log: async (query, signal) =>
			withStore(signal, ({facts}) => {
				const keys = ['namespace', 'pod', 'container', 'previous'] as const;
				const saved = facts?.logs.find(log => keys.every(key => log[key] === query[key]));
				return facts === null
					? fail('not-found', `${label} contains no logs.`)
					: ok(saved === undefined ? null : selectLogLines(saved.lines, query));
			}),
		dryRunApply: async () =>
			fail('usage', `${label} was read from files, so a server-side dry run is not possible.`, useClusterHint),
		checkAccess: async () => fail('not-found', `${label} contains no RBAC permissions.`, useClusterHint),
		whoAmI: async () => fail('not-found', `${label} contains no user identity.`),
	};
};
