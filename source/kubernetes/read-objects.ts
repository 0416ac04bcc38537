import type {LimitFunction} from 'p-limit';
import {fail, ok, type AppErrorCode, type Result} from '../shared/result.ts';
import type {DiscoveryCache} from './discovery.ts';
import {getName} from './fields.ts';
import {absentObjectResult, getObject, normalizeLiveObject, type ObjectReadResult} from './get.ts';
import type {Connection} from './connection/connection.ts';
import {listPages} from './list.ts';
import type {ObjectName} from './resource-name.ts';
import {buildCollectionPath, isPathSegment, type ResourceCollection} from './resource-path.ts';
import type {Cluster, ResourceLookup} from './types.ts';

/** Resources to read that share a kind and namespace. */
type ReadBatch = {readonly resource: ResourceCollection; readonly names: readonly string[]};

/**
 * One GET takes about as long as this many extra characters in a list response (0.35 ms with kube-apiserver 1.37.2 on
 * loopback).
 */
const listCharactersPerRequest = 32 * 1024;

const pageItemsPerName = 2;
const minBatchPageSize = 20;
const maxBatchPageSize = 500;

/** Each page costs a round trip, in which ten resources could be fetched concurrently by name. */
const maxBatchPages = 5;

/**
 * Excludes Helm's release records from Secret and ConfigMap lists. They are large and are not part of a release's
 * manifest.
 */
const excludeReleaseRecords = ({served: {apiVersion, kind}}: ResourceCollection): Readonly<Record<string, string>> => ({
	...(apiVersion === 'v1' && kind === 'Secret' && {fieldSelector: 'type!=helm.sh/release.v1'}),
	...(apiVersion === 'v1' && kind === 'ConfigMap' && {labelSelector: 'owner!=helm'}),
});

/**
 * Looks up resources by listing their collection. Names that the list could not resolve have no entry in the result.
 *
 * Paging stops when all are found or when individual GETs would be cheaper, as in a crowded namespace. Only a complete,
 * unfiltered list proves that a resource is absent.
 *
 * Errors: connection errors, `forbidden`, `server-error`.
 */
const listObjectsByName = async (
	connection: Connection,
	{resource, names}: ReadBatch,
	signal: AbortSignal,
): Promise<Result<ReadonlyMap<string, ObjectReadResult>>> => {
	const query = excludeReleaseRecords(resource);
	const pageSize = Math.min(Math.max(names.length * pageItemsPerName, minBatchPageSize), maxBatchPageSize);
	const pages = listPages(connection, {resource, query, pageSize}, signal);
	const requestedNames = new Set(names);
	const found = new Map<string, ObjectReadResult>();
	let size = 0;
	for (let page = 1; ; page += 1) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok
				? ok(
						Object.keys(query).length > 0
							? found
							: new Map(names.map(name => [name, found.get(name) ?? absentObjectResult])),
					)
				: step.value;
		}

		size += step.value.size;
		for (const item of step.value.items) {
			const name = getName(item);
			const value = requestedNames.has(name) ? normalizeLiveObject(item, resource.served) : null;
			if (value !== null) {
				found.set(name, ok<ResourceLookup>({found: 'here', value}));
			}
		}

		const isOverBudget = page >= maxBatchPages || size > names.length * listCharactersPerRequest;
		if (found.size === names.length || (isOverBudget && !step.value.last)) {
			return ok(found);
		}
	}
};

/**
 * From this batch size, a list is cheaper than individual GETs: a page of 40 resources takes as long as one to three
 * GETs (kube-apiserver 1.37.2 on loopback).
 */
export const minBatchSizeForList = 3;

/** After one of these errors, all remaining requests would fail too. */
const fatalReadErrorCodes: ReadonlySet<AppErrorCode> = new Set([
	'interrupted',
	'unauthorized',
	'unreachable',
	'kubeconfig-invalid',
]);

/** Returns an empty map if the list is forbidden or the server fails it, because individual GETs may still succeed. */
const listBatch = async (
	connection: Connection,
	batch: ReadBatch,
	signal: AbortSignal,
): Promise<ReadonlyMap<string, ObjectReadResult>> => {
	const listed = await listObjectsByName(connection, batch, signal);
	if (listed.ok) {
		return listed.value;
	}

	const isFatal = fatalReadErrorCodes.has(listed.problem.code) || listed.problem.code === 'timed-out';
	return new Map(isFatal ? batch.names.map(name => [name, listed]) : []);
};

/** Reads batches concurrently within `limit`, using either a list or individual GETs for each. */
const readObjectBatches = async (
	connection: Connection,
	limit: LimitFunction,
	batches: readonly ReadBatch[],
	signal: AbortSignal,
): Promise<ReadonlyArray<ReadonlyMap<string, ObjectReadResult | null>>> => {
	let fatalResult: ObjectReadResult | null = null;
	const recordFatalError = (result: ObjectReadResult | null): void => {
		if (result?.ok === false && fatalReadErrorCodes.has(result.problem.code)) {
			fatalResult ??= result;
		}
	};

	return Promise.all(
		batches.map(async batch => {
			const {resource, names} = batch;
			const results = new Map<string, ObjectReadResult | null>(
				names.length < minBatchSizeForList
					? []
					: await limit(async () => (fatalResult === null ? listBatch(connection, batch, signal) : [])),
			);
			for (const result of results.values()) {
				recordFatalError(result);
			}

			// If an extension API server hangs, wait for one timeout per kind instead of one per resource.
			let timeoutResult: ObjectReadResult | null = null;
			const readByName = async (name: string): Promise<void> => {
				const result: ObjectReadResult | null =
					fatalResult ?? timeoutResult ?? (await getObject(connection, resource, name, signal));
				recordFatalError(result);
				timeoutResult = result?.ok === false && result.problem.code === 'timed-out' ? result : timeoutResult;
				results.set(name, result);
			};

			await limit.map(
				names.filter(name => !results.has(name)),
				readByName,
			);
			return results;
		}),
	);
};

type ObjectReadContext = {
	readonly connection: Connection;
	readonly kinds: DiscoveryCache;
	readonly limit: LimitFunction;
	/** The default for namespaced resources that do not specify a namespace. */
	readonly namespace: string;
};

/** Reads each target once. A result is null if its kind is in cached discovery but is no longer served. */
const readObjectsOnce = async (
	context: ObjectReadContext,
	targets: readonly ObjectName[],
	signal: AbortSignal,
): Promise<ReadonlyArray<ObjectReadResult | null>> => {
	const finder = await context.kinds.finder(targets, signal);
	if (!finder.ok) {
		return targets.map(() => finder);
	}

	const groups = new Map<string, {readonly resource: ResourceCollection; readonly names: Set<string>}>();
	const resultsOrKeys = targets.map((target): ObjectReadResult | string => {
		const found = finder.value(target);
		if (!found.ok) {
			return found;
		}

		const namespace = found.value?.namespaced === true ? (target.namespace ?? context.namespace) : null;
		if (found.value === null || ![target.name, ...(namespace === null ? [] : [namespace])].every(isPathSegment)) {
			return absentObjectResult;
		}

		const resource: ResourceCollection = {served: found.value, namespace};
		const key = buildCollectionPath(resource);
		const group = groups.get(key) ?? {resource, names: new Set()};
		group.names.add(target.name);
		groups.set(key, group);
		return key;
	});
	const batches = Array.from(groups.values(), ({resource, names}) => ({resource, names: [...names]}));
	const batchResults = await readObjectBatches(context.connection, context.limit, batches, signal);
	const byKey = new Map(groups.keys().map((key, index) => [key, batchResults[index]!]));
	return resultsOrKeys.map((resultOrKey, index) =>
		typeof resultOrKey === 'string' ? (byKey.get(resultOrKey)!.get(targets[index]!.name) ?? null) : resultOrKey,
	);
};

/**
 * Reads full resources and returns a separate result for each.
 *
 * Resources that share a kind and namespace are fetched with one bounded list. The rest are fetched individually, as
 * are those whose list fails. If a cached kind is no longer served, discovery is refreshed and the read is retried
 * once.
 */
export const readObjects = async (
	context: ObjectReadContext,
	targets: readonly ObjectName[],
	signal: AbortSignal,
): ReturnType<Cluster['read']> => {
	const first = await readObjectsOnce(context, targets, signal);
	const staleTargets = targets.filter((_, index) => first[index] === null);
	if (staleTargets.length === 0) {
		return first as readonly ObjectReadResult[];
	}

	context.kinds.forget();
	const retried = await readObjectsOnce(context, staleTargets, signal);
	const second = retried.map(
		(result, index): ObjectReadResult =>
			result ??
			fail(
				'server-error',
				`API discovery lists ${staleTargets[index]!.kind} (${staleTargets[index]!.apiVersion}), but ` +
					`the server did not recognize that kind when reading ${staleTargets[index]!.name}.`,
				'Its CRD may have just been removed. Try again in a moment.',
			),
	);
	return first.map(result => result ?? second.shift()!);
};
