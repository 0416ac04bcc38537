import {isApiObject, type JsonValue} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {normalizeLiveObject} from './get.ts';
import {checkResponseStatus, type ApiRequestInfo} from './http/api-errors.ts';
import type {Connection} from './http/connection.ts';
import {parseJsonResponse, type ApiResponse} from './http/exchange.ts';
import {buildCollectionPath, describeApiRequest, type ResourceCollection} from './resource-path.ts';
import type {ListQuery} from './types.ts';

type PagedListRequest = {
	/** The collection path, without a query string. */
	readonly path: string;
	/** Label and field selectors, as query parameters. */
	readonly query: Readonly<Record<string, string>>;
	readonly accept: string;
	readonly asked: ApiRequestInfo;
	readonly pageSize: number;
	/** Whether to prefetch the next page while parsing this one. Wasteful if the caller may stop early. */
	readonly ahead: boolean;
	/** Called when the response starts. Any list requested after that sees a snapshot at least as recent. */
	readonly onHeaders: (() => void) | null;
};

type ListPage = {
	readonly items: readonly unknown[];
	/** True for the first page, including after a restart. Discard any earlier pages. */
	readonly isRestarted: boolean;
	readonly last: boolean;
	/** Length of the response body in characters. */
	readonly size: number;
	/** The list's resourceVersion, or null if the server omitted it. */
	readonly resourceVersion: string | null;
	readonly serverTime: number | null;
};

type ListResponseBody = {
	readonly items?: readonly unknown[] | null;
	readonly metadata?: {readonly resourceVersion?: string; readonly continue?: string};
};

/** A list restarts when its continue token expires (410 Gone), which takes several minutes. */
const maxListRestarts = 2;

/**
 * Reads the continue token from the start of a response, or returns null if it is not there.
 *
 * The server writes list metadata before the items, so the next page can be requested before parsing megabytes of JSON.
 */
const peekContinueToken = (text: string): string | null => {
	const metadata = /^\{(?:"kind":"\w+",)?(?:"apiVersion":"[\w.\/]+",)?"metadata":(?<metadata>\{[^\{\}]*\})/v.exec(
		text.slice(0, 4096),
	)?.groups?.['metadata'];
	try {
		return metadata === undefined
			? null
			: ((JSON.parse(metadata) as NonNullable<ListResponseBody['metadata']>).continue ?? null);
	} catch {
		return null;
	}
};

const parseListPage = (response: ApiResponse, server: string): Result<ListResponseBody> => {
	const parsed = parseJsonResponse(response, server);
	if (!parsed.ok) {
		return parsed;
	}

	return isApiObject(parsed.value)
		? ok(parsed.value as ListResponseBody)
		: fail(
				'server-error',
				`The server at ${server} returned an unexpected response to a list request.`,
				'Check the server address in the kubeconfig.',
			);
};

/**
 * Yields every page of a list. Restarts up to `maxListRestarts` times if the continue token expires.
 *
 * Errors: connection errors, `forbidden` with the missing permission, `server-error`.
 */
export async function* listPages(
	connection: Connection,
	{path, query, accept, asked: requestInfo, pageSize, ahead: shouldPrefetch, onHeaders}: PagedListRequest,
	signal: AbortSignal,
): AsyncGenerator<ListPage, Result<null>, void> {
	const fetchPage = async (token: string): ReturnType<Connection['get']> => {
		const parameters = new URLSearchParams({
			...query,
			limit: String(pageSize),
			...(token !== '' && {continue: token}),
		});
		return connection.get(`${path}?${parameters.toString()}`, accept, signal, onHeaders);
	};

	let token = '';
	let restarts = 0;
	let pendingPage = fetchPage(token);
	for (;;) {
		const result = await pendingPage;
		if (!result.ok) {
			return result;
		}

		const {value: response} = result;
		if (response.status === 410 && token !== '' && restarts < maxListRestarts) {
			restarts += 1;
			token = '';
			pendingPage = fetchPage(token);
			continue;
		}

		const apiError = checkResponseStatus(response, requestInfo, connection.server);
		if (apiError !== null) {
			return {ok: false, problem: apiError};
		}

		const prefetchedToken = shouldPrefetch ? peekContinueToken(response.text) : null;
		if (prefetchedToken !== null) {
			pendingPage = fetchPage(prefetchedToken);
		}

		const page = parseListPage(response, connection.server);
		if (!page.ok) {
			return page;
		}

		const {items, metadata} = page.value;
		const isFirstPage = token === '';
		token = metadata?.continue ?? '';
		yield {
			items: items ?? [],
			isRestarted: isFirstPage,
			last: token === '',
			size: response.text.length,
			resourceVersion: metadata?.resourceVersion ?? null,
			serverTime: response.serverTime,
		};
		if (token === '') {
			return ok(null);
		}

		if (token !== prefetchedToken) {
			pendingPage = fetchPage(token);
		}
	}
}

/** Keeps a page of large resources to a few megabytes. */
const objectPageSize = 500;

/**
 * Lists full resources, up to `limit`. Errors: connection errors, `forbidden` with the missing permission,
 * `server-error`.
 */
export const listObjects = async (
	connection: Connection,
	resource: ResourceCollection,
	{labelSelector, fieldSelector, limit}: Pick<ListQuery, 'labelSelector' | 'fieldSelector' | 'limit'>,
	signal: AbortSignal,
): Promise<Result<readonly JsonValue[]>> => {
	const pages = listPages(
		connection,
		{
			path: buildCollectionPath(resource),
			query: {...(labelSelector !== null && {labelSelector}), ...(fieldSelector !== null && {fieldSelector})},
			accept: 'application/json',
			asked: describeApiRequest(resource, 'list', null),
			pageSize: Math.min(limit ?? objectPageSize, objectPageSize),
			ahead: limit === null,
			onHeaders: null,
		},
		signal,
	);
	let objects: JsonValue[] = [];
	for (;;) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok ? ok(objects) : step.value;
		}

		const {items, isRestarted: isFirstPage} = step.value;
		objects = [
			...(isFirstPage ? [] : objects),
			...items.map(item => normalizeLiveObject(item, resource.served)).filter(value => value !== null),
		];
		if (limit !== null && objects.length >= limit) {
			return ok(objects.slice(0, limit));
		}
	}
};
