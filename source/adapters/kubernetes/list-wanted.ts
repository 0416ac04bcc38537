import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {ResourceLookup} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {absentObjectResult, type ObjectReadResult} from './get-object.ts';
import {listPages} from './list-pages.ts';
import {normalizeLiveObject} from './live-value.ts';
import {describeApiRequest, buildCollectionPath, type ResourceCollection} from './resource.ts';

/** Resources to read that share a kind and namespace. */
export type ReadBatch = {readonly resource: ResourceCollection; readonly names: readonly string[]};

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
const excludeReleaseRecords = ({served: {apiVersion, kind}}: ResourceCollection): Readonly<Record<string, string>> => {
	if (apiVersion !== 'v1') {
		return {};
	}

	return kind === 'Secret' ? {fieldSelector: 'type!=helm.sh/release.v1'} : (kind === 'ConfigMap' ? {labelSelector: 'owner!=helm'} : {});
};

const getListItemName = (item: unknown): string => isApiObject(item) ? getStringField(getObjectField(item, 'metadata'), 'name') ?? '' : '';

/**
 * Looks up resources by listing their collection. Names that the list could not resolve have no entry in the result.
 *
 * Paging stops when all are found or when individual GETs would be cheaper, as in a crowded namespace. Only a complete,
 * unfiltered list proves that a resource is absent.
 *
 * Errors: connection errors, `forbidden`, `server-error`.
 */
export const listObjectsByName = async (connection: Connection, {resource, names}: ReadBatch, signal: AbortSignal): Promise<Result<ReadonlyMap<string, ObjectReadResult>>> => {
	const query = excludeReleaseRecords(resource);
	const pages = listPages(connection, {
		path: buildCollectionPath(resource),
		query,
		accept: 'application/json',
		asked: describeApiRequest(resource, 'list', null),
		pageSize: Math.min(Math.max(names.length * pageItemsPerName, minBatchPageSize), maxBatchPageSize),
		ahead: false,
		onHeaders: null,
	}, signal);
	const requestedNames = new Set(names);
	const found = new Map<string, ObjectReadResult>();
	let size = 0;
	for (let page = 1; ; page += 1) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok
				? ok(Object.keys(query).length > 0 ? found : new Map(names.map(name => [name, found.get(name) ?? absentObjectResult])))
				: step.value;
		}

		size += step.value.size;
		for (const item of step.value.items) {
			const name = getListItemName(item);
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
