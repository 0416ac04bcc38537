import {isApiObject, objectAt, textAt} from '../../core/object/api-value.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {LiveAnswer} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {absent, type Answered} from './get-object.ts';
import {listPages} from './list-pages.ts';
import {liveValue} from './live-value.ts';
import {askedAbout, collectionPath, type Resource} from './resource.ts';

/** Resources to read that share a kind and namespace. */
export type Group = {readonly resource: Resource; readonly names: readonly string[]};

/**
 * One GET takes about as long as this many extra characters in a list response (0.35 ms with kube-apiserver 1.37.2 on
 * loopback).
 */
const worthOneRequest = 32 * 1024;

const perWanted = 2;
const smallestPage = 20;
const largestPage = 500;

/** Each page costs a round trip, in which ten resources could be fetched concurrently by name. */
const mostPages = 5;

/**
 * Excludes Helm's release records from Secret and ConfigMap lists. They are large and are not part of a release's
 * manifest.
 */
const withoutRecords = ({served: {apiVersion, kind}}: Resource): Readonly<Record<string, string>> => {
	if (apiVersion !== 'v1') {
		return {};
	}

	return kind === 'Secret' ? {fieldSelector: 'type!=helm.sh/release.v1'} : (kind === 'ConfigMap' ? {labelSelector: 'owner!=helm'} : {});
};

const nameOf = (item: unknown): string => isApiObject(item) ? textAt(objectAt(item, 'metadata'), 'name') ?? '' : '';

/**
 * Looks up resources by listing their collection. Names that the list could not resolve have no entry in the result.
 *
 * Paging stops when all are found or when individual GETs would be cheaper, as in a crowded namespace. Only a complete,
 * unfiltered list proves that a resource is absent.
 *
 * Errors: connection errors, `forbidden`, `server-error`.
 */
export const listWanted = async (connection: Connection, {resource, names}: Group, signal: AbortSignal): Promise<Result<ReadonlyMap<string, Answered>>> => {
	const query = withoutRecords(resource);
	const pages = listPages(connection, {
		path: collectionPath(resource),
		query,
		accept: 'application/json',
		asked: askedAbout(resource, 'list', null),
		pageSize: Math.min(Math.max(names.length * perWanted, smallestPage), largestPage),
		ahead: false,
		onHeaders: null,
	}, signal);
	const wanted = new Set(names);
	const found = new Map<string, Answered>();
	let size = 0;
	for (let page = 1; ; page += 1) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok
				? ok(Object.keys(query).length > 0 ? found : new Map(names.map(name => [name, found.get(name) ?? absent])))
				: step.value;
		}

		size += step.value.size;
		for (const item of step.value.items) {
			const name = nameOf(item);
			const value = wanted.has(name) ? liveValue(item, resource.served) : null;
			if (value !== null) {
				found.set(name, ok<LiveAnswer>({found: 'here', value}));
			}
		}

		const isDear = page >= mostPages || size > names.length * worthOneRequest;
		if (found.size === names.length || (isDear && !step.value.last)) {
			return ok(found);
		}
	}
};
