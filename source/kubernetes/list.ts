import {getStringField, isApiObject, isList, parseJson, type JsonValue} from '../shared/json.ts';
import {ok, type Result} from '../shared/result.ts';
import {normalizeLiveObject} from './get.ts';
import {checkResponseStatus, type ApiRequestInfo} from './http/api-errors.ts';
import type {Connection} from './connection/connection.ts';
import {failUnexpectedResponse, parseJsonResponse, type ApiResponse} from './http/exchange.ts';
import {buildCollectionPath, describeApiRequest, type ResourceCollection} from './resource-path.ts';
import type {ListQuery} from './types.ts';

type PagedListRequest<T> = {
	readonly resource: ResourceCollection;
	/** Label and field selectors, as query parameters. */
	readonly query: Readonly<Record<string, string>>;
	readonly accept?: string;
	/** Overrides the description of the request in errors. */
	readonly asked?: Partial<ApiRequestInfo>;
	readonly pageSize: number;
	/** Whether to prefetch the next page while parsing this one. Wasteful if the caller may stop early. */
	readonly ahead?: boolean;
	/** Called when the response starts. Any list requested after that sees a snapshot at least as recent. */
	readonly onHeaders?: (() => void) | null;
	/** Converts each item while the response is still arriving, so that a large page is never in memory as a whole. */
	readonly parseItem?: (item: unknown) => T;
};

type ListPage<T> = {
	readonly items: readonly T[];
	/** True for the first page, including after a restart. Discard any earlier pages. */
	readonly isRestarted: boolean;
	readonly last: boolean;
	/** Length of the response body in characters. Not meaningful with `parseItem`. */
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
	const metadata = /^\{(?:"kind":"\w+",)?(?:"apiVersion":"[\w./]+",)?"metadata":(?<metadata>\{[^{}]*\})/u.exec(
		text.slice(0, 4096),
	)?.groups?.['metadata'];
	return getStringField(parseJson(metadata ?? ''), 'continue');
};

const parseListPage = (response: ApiResponse, server: string): Result<ListResponseBody> => {
	const parsed = parseJsonResponse(response, server);
	if (!parsed.ok) {
		return parsed;
	}

	return isApiObject(parsed.value)
		? ok(parsed.value as ListResponseBody)
		: failUnexpectedResponse(server, 'to a list request');
};

const listHeadPattern =
	/^\{"kind":"\w+","apiVersion":"[\w./]+","metadata":\{[^{}]*\},"items":\[(?=(?<firstKey>\{"\w+":))/u;

/**
 * Parses the items of a list in batches as its text arrives. `rest` returns the list without those items.
 *
 * The text is cut where another item seems to begin. A cut inside an item leaves brackets open, so it does not parse and
 * the text is kept for later. A list in any other layout than the API server's is left whole.
 */
export const createItemStream = <T>(
	parseItem: (item: unknown) => T,
): {readonly items: readonly T[]; readonly push: (text: string) => void; readonly rest: () => string} => {
	const items: T[] = [];
	let head = '';
	let separator = '';
	let pending = '';
	let retryLength = 0;
	return {
		items,
		rest: () => head + pending,
		push(text) {
			pending += text;
			if (pending.length < retryLength) {
				return;
			}

			const match = head === '' ? listHeadPattern.exec(pending) : null;
			if (match !== null) {
				[head] = match;
				separator = `,${match.groups!['firstKey']}`;
				pending = pending.slice(head.length);
			}

			const cut = head === '' ? -1 : pending.lastIndexOf(separator);
			const batch = cut === -1 ? null : parseJson(`[${pending.slice(0, cut)}]`);
			// Waiting for twice the text keeps the total work linear when cuts fail.
			retryLength = batch === null ? pending.length * 2 : 0;
			if (isList(batch)) {
				pending = pending.slice(cut + 1);
				for (const item of batch) {
					items.push(parseItem(item));
				}
			}
		},
	};
};

/**
 * Yields every page of a list. Restarts up to `maxListRestarts` times if the continue token expires.
 *
 * Errors: connection errors, `forbidden` with the missing permission, `server-error`.
 */
export async function* listPages<T = unknown>(
	connection: Connection,
	{
		resource,
		query,
		accept = 'application/json',
		asked,
		pageSize,
		ahead,
		onHeaders = null,
		parseItem,
	}: PagedListRequest<T>,
	signal: AbortSignal,
): AsyncGenerator<ListPage<T>, Result<null>, void> {
	const fetchPage = async (token: string): Promise<Result<ApiResponse & {readonly items?: readonly T[]}>> => {
		const parameters = new URLSearchParams({
			...query,
			limit: String(pageSize),
			...(token !== '' && {continue: token}),
		});
		const url = `${buildCollectionPath(resource)}?${parameters.toString()}`;
		if (parseItem === undefined) {
			return connection.get(url, accept, signal, onHeaders);
		}

		let stream = createItemStream(parseItem);
		const restart = (): void => {
			stream = createItemStream(parseItem);
			onHeaders?.();
		};

		const response = await connection.get(url, accept, signal, {
			onHeaders: restart,
			onText(text) {
				stream.push(text);
			},
		});
		return response.ok && response.value.status === 200
			? ok({...response.value, text: stream.rest(), items: stream.items})
			: response;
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

		const apiError = checkResponseStatus(
			response,
			{...describeApiRequest(resource, 'list', null), ...asked},
			connection.server,
		);
		if (apiError !== null) {
			return {ok: false, problem: apiError};
		}

		const prefetchedToken = ahead ? peekContinueToken(response.text) : null;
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
			items: [
				...(response.items ?? []),
				...(items ?? []).map(item => (parseItem === undefined ? (item as T) : parseItem(item))),
			],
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
			resource,
			query: {...(labelSelector !== null && {labelSelector}), ...(fieldSelector !== null && {fieldSelector})},

			pageSize: Math.min(limit ?? objectPageSize, objectPageSize),
			ahead: limit === null,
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
