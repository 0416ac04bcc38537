import {compareResourceVersions, parseLiveObjectMetadata} from '../../kubernetes/object-metadata.ts';
import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import {parseFieldSelector, parseLabelSelector} from '../../kubernetes/selectors.ts';
import type {Cluster, ResourceLookup} from '../../kubernetes/types.ts';
import {isNamespaced} from '../../manifest/address.ts';
import {
	getObjectField,
	getStringField,
	isApiObject,
	truncateToDisplayDepth,
	type JsonValue,
} from '../../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import type {FolderIndex, ResourceIndexEntry} from './index.ts';
import type {DumpFile} from './source.ts';

/** A resource's index entry and the file that contains it. */
type DumpedResource = {readonly name: ResourceIndexEntry; readonly file: DumpFile};

/** Lists the resources in a dump, excluding release records. Errors: `interrupted`. */
const listDumpedResources = async (
	index: FolderIndex,
	signal: AbortSignal,
): Promise<Result<readonly DumpedResource[]>> => {
	const resources: DumpedResource[] = [];
	for await (const batch of index.walk(signal)) {
		resources.push(
			...batch.flatMap(entry => ('code' in entry ? [] : entry.others.map(name => ({name, file: entry.file})))),
		);
	}

	return signal.aborted ? fail('interrupted', `Reading ${index.label} was interrupted.`) : ok(resources);
};

type VersionedKind = Pick<ObjectName, 'apiVersion' | 'kind'>;

/** Matches group and kind in any version. A resource without an apiVersion is matched by kind alone. */
const matchesGroupKind = ({name}: DumpedResource, {apiVersion, kind}: VersionedKind): boolean =>
	name.kind === kind &&
	name.name !== null &&
	(name.apiVersion === null || getApiGroup(name.apiVersion) === getApiGroup(apiVersion));

/**
 * Selects the resources of a kind in a namespace, or in all namespaces if it is null.
 * A resource without a namespace matches every namespace, because the scope of custom resources is unknown without
 * discovery and users often strip namespaces from dumps.
 */
const filterDumpedResources = (
	resources: readonly DumpedResource[],
	kind: VersionedKind,
	namespace: string | null,
): readonly DumpedResource[] => {
	const scope = isNamespaced(kind.apiVersion, kind.kind, null) ? namespace : null;
	return resources.filter(
		object =>
			matchesGroupKind(object, kind) &&
			(scope === null || object.name.namespace === null || object.name.namespace === scope),
	);
};

/**
 * Chooses among duplicates by matching namespace, then matching API version, then highest resourceVersion, then last
 * position.
 */
const selectBestCopy = (
	copies: readonly DumpedResource[],
	{apiVersion, namespace}: ObjectName,
): DumpedResource | null =>
	copies
		.map((copy, position) => ({copy, position}))
		.toSorted((first, other) => {
			const [a, b] = [first.copy.name, other.copy.name];
			const ranks = [
				Number(b.namespace === namespace) - Number(a.namespace === namespace),
				Number(b.apiVersion === apiVersion) - Number(a.apiVersion === apiVersion),
				compareResourceVersions(b.resourceVersion, a.resourceVersion) ?? 0,
			];
			return ranks.find(rank => rank !== 0) ?? other.position - first.position;
		})[0]?.copy ?? null;

/**
 * Reads a full resource and fills in a missing apiVersion, kind or namespace. Returns null if the file no longer
 * contains it, and an error if the file cannot be read.
 */
const readDumpedResource = async (
	index: FolderIndex,
	{name, file}: DumpedResource,
	kind: VersionedKind & Pick<ObjectName, 'namespace'>,
	signal: AbortSignal,
): Promise<Result<JsonValue>> => {
	const parsed = await index.parse(file, signal);
	if (!parsed.ok) {
		return parsed;
	}

	const other = parsed.value.others[name.position];
	if (other?.name !== name.name || !isApiObject(other.value)) {
		return ok(null);
	}

	const apiVersion = getStringField(other.value, 'apiVersion') ?? name.apiVersion ?? kind.apiVersion;
	const isNamespaceResolved =
		name.namespace !== null || kind.namespace === null || !isNamespaced(apiVersion, kind.kind, null);
	return ok(
		truncateToDisplayDepth({
			...other.value,
			apiVersion,
			kind: kind.kind,
			...(!isNamespaceResolved && {
				metadata: {...getObjectField(other.value, 'metadata'), namespace: kind.namespace},
			}),
		}),
	);
};

const createKindNotDumpedError = (label: string, kind: string, namespace: string | null): AppError =>
	fail(
		'not-found',
		`${label} contains no ${kind} resources${namespace === null ? '' : ` in namespace ${namespace}`}, so their state is unknown.`,
		`Add them to the dump: kubectl get ${kind.toLowerCase()}${namespace === null ? '' : ` -n ${namespace}`} -o yaml.`,
	).problem;

type ResourcesByName = ReadonlyMap<string | null, readonly DumpedResource[]>;

/**
 * Returns a lookup of the resources that share a target's kind and namespace. Results are cached because a manifest may
 * list hundreds of resources.
 */
const createResourceLookup = (resources: readonly DumpedResource[]): ((target: ObjectName) => ResourcesByName) => {
	const found = new Map<string, ResourcesByName>();
	return target => {
		const key = `${getApiGroup(target.apiVersion)} ${target.kind} ${target.namespace ?? ''}`;
		const candidates =
			found.get(key) ??
			Map.groupBy(filterDumpedResources(resources, target, target.namespace), ({name}) => name.name);
		found.set(key, candidates);
		return candidates;
	};
};

/** Lookups between yields to the event loop. Thousands of lookups in cached files would otherwise block it. */
const lookupBatchSize = 64;

const mapInBatches = async <In, Out>(
	items: readonly In[],
	answer: (item: In) => Promise<Out>,
): Promise<readonly Out[]> => {
	const results: Out[] = [];
	for (let from = 0; from < items.length; from += lookupBatchSize) {
		results.push(...(await Promise.all(items.slice(from, from + lookupBatchSize).map(async item => answer(item)))));
		await new Promise(resolve => {
			setImmediate(resolve);
		});
	}

	return results;
};

const findDumpedResource = async (
	index: FolderIndex,
	candidates: ResourcesByName,
	target: ObjectName,
	signal: AbortSignal,
): Promise<Result<ResourceLookup>> => {
	const best = selectBestCopy(candidates.get(target.name) ?? [], target);
	if (best === null) {
		return ok({found: candidates.size === 0 ? 'unseen' : 'absent'});
	}

	const content = await readDumpedResource(index, best, target, signal);
	return content.ok
		? ok(content.value === null ? {found: 'unseen'} : {found: 'here', value: content.value})
		: content;
};

/**
 * Presents the resources dumped to a folder, a file or standard input as a read-only cluster.
 * Discovery, identity, logs and dry runs are unavailable. A missing resource counts as absent only if the dump contains
 * others of the same kind and namespace. `namespace` is the default for namespaced resources that specify none.
 */
export const createDirectoryCluster = (index: FolderIndex, namespace: string): Cluster => {
	const {label} = index;
	const withDefaultNamespace = (target: ObjectName): ObjectName => ({
		...target,
		namespace: target.namespace ?? namespace,
	});

	const read: Cluster['read'] = async (targets, signal) => {
		const resources = await listDumpedResources(index, signal);
		if (!resources.ok) {
			return targets.map(() => resources);
		}

		const findCandidates = createResourceLookup(resources.value);
		return mapInBatches(targets, async target =>
			findDumpedResource(
				index,
				findCandidates(withDefaultNamespace(target)),
				withDefaultNamespace(target),
				signal,
			),
		);
	};

	return {
		identity: async signal =>
			signal.aborted
				? fail('interrupted', `Reading ${label} was interrupted.`)
				: ok({context: null, server: null, namespace, uid: null}),
		discover: async () =>
			fail('not-found', `${label} contains no API discovery data.`, 'Run without --from to query the cluster.'),
		async getMetadata(target, signal) {
			const [answer] = await read([target], signal);
			if (!answer!.ok) {
				return answer!;
			}

			switch (answer!.value.found) {
				case 'here': {
					return ok(parseLiveObjectMetadata(answer!.value.value));
				}

				case 'absent': {
					return ok(null);
				}

				case 'unseen': {
					return {
						ok: false,
						problem: createKindNotDumpedError(label, target.kind, withDefaultNamespace(target).namespace),
					};
				}
			}
		},
		read,
		async list(query, signal) {
			const labels = parseLabelSelector(query.labelSelector);
			const fields = parseFieldSelector(query.fieldSelector);
			if (labels === null || fields === null) {
				return fail(
					'server-error',
					`${labels === null ? query.labelSelector : query.fieldSelector} is not a valid selector.`,
				);
			}

			const resources = await listDumpedResources(index, signal);
			if (!resources.ok) {
				return resources;
			}

			const candidates = filterDumpedResources(resources.value, query, query.namespace);
			if (candidates.length === 0) {
				return {ok: false, problem: createKindNotDumpedError(label, query.kind, query.namespace)};
			}

			const found: JsonValue[] = [];
			const groups = Map.groupBy(candidates, ({name}) => `${name.namespace ?? ''}/${name.name}`)
				.values()
				.toArray();
			for (const content of await mapInBatches(groups, async copies =>
				readDumpedResource(index, selectBestCopy(copies, {...query, name: ''})!, query, signal),
			)) {
				if (!content.ok) {
					return content;
				}

				if (isApiObject(content.value) && labels(content.value) && fields(content.value)) {
					found.push(content.value);
				}
			}

			return ok(found.slice(0, query.limit ?? undefined));
		},
		dryRunApply: async () =>
			fail(
				'usage',
				`${label} was read from files, so a server-side dry run is not possible.`,
				'Run without --from to query the cluster.',
			),
		log: async () => fail('not-found', `${label} contains no logs.`),
		checkAccess: async () =>
			fail(
				'not-found',
				`RBAC permissions cannot be checked from ${label}.`,
				'Run without --from to query the cluster.',
			),
		whoAmI: async () => fail('not-found', `${label} contains no user identity.`),
	};
};
