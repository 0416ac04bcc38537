import {ok, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ListQuery} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {listPages} from './list-pages.ts';
import {normalizeLiveObject} from './live-value.ts';
import {describeApiRequest, buildCollectionPath, type ResourceCollection} from './resource.ts';

/** Keeps a page of large resources to a few megabytes. */
const objectPageSize = 500;

/**
 * Lists full resources, up to `limit`. Errors: connection errors, `forbidden` with the missing permission,
 * `server-error`.
 */
export const listObjects = async (connection: Connection, resource: ResourceCollection, {labelSelector, fieldSelector, limit}: Pick<ListQuery, 'labelSelector' | 'fieldSelector' | 'limit'>, signal: AbortSignal): Promise<Result<readonly JsonValue[]>> => {
	const pages = listPages(connection, {
		path: buildCollectionPath(resource),
		query: {...labelSelector !== null && {labelSelector}, ...fieldSelector !== null && {fieldSelector}},
		accept: 'application/json',
		asked: describeApiRequest(resource, 'list', null),
		pageSize: Math.min(limit ?? objectPageSize, objectPageSize),
		ahead: limit === null,
		onHeaders: null,
	}, signal);
	let objects: JsonValue[] = [];
	for (;;) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok ? ok(objects) : step.value;
		}

		const {items, isRestarted: isFirstPage} = step.value;
		objects = [...isFirstPage ? [] : objects, ...items.map(item => normalizeLiveObject(item, resource.served)).filter(value => value !== null)];
		if (limit !== null && objects.length >= limit) {
			return ok(objects.slice(0, limit));
		}
	}
};
