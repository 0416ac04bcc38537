import {getObjectField, getStringField, isApiObject, parseJson, type ApiObject} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {checkResponseStatus} from './http/api-errors.ts';
import type {Connection} from './connection/connection.ts';
import {listPages} from './list.ts';
import {buildCollectionPath, describeApiRequest, type ResourceCollection} from './resource-path.ts';

export type CollectionQuery = ResourceCollection & {
	/** An empty selector matches everything. */
	readonly labelSelector: string;
	readonly fieldSelector?: string;
	readonly isMetadataOnly?: boolean;
	/** Listing fails with `not-found` if the kind is not installed. */
	readonly isOptional?: boolean;
};

/** `resourceVersion` is where a watch starts. It is null if the source cannot be watched. */
export type CollectionSnapshot<T> = {readonly items: readonly T[]; readonly resourceVersion: string | null};

type WatchRequest = {
	readonly resourceVersion: string;
	readonly onOpen: () => void;
	/** `type` is ADDED, MODIFIED, DELETED or BOOKMARK. */
	readonly onEvent: (type: string, object: ApiObject) => void;
};

/** `expired` means 410 Gone: the collection must be listed again. */
type WatchEnd = 'closed' | 'expired' | 'unavailable';

/** Lists and watches kinds whose path is known without discovery. */
export type ListWatcher = {
	/** Keeps only what `parse` returns, so that a large collection is never in memory as a whole. */
	readonly list: <T>(
		query: CollectionQuery,
		parse: (object: ApiObject) => T | null,
		signal: AbortSignal,
	) => Promise<Result<CollectionSnapshot<T>>>;
	/** Runs one watch request until it ends. */
	readonly watch: (query: CollectionQuery, request: WatchRequest, signal: AbortSignal) => Promise<Result<WatchEnd>>;
};

/** A dropped VPN looks like a quiet cluster. The server ends each watch after this time, so silence is detectable. */
const watchTimeoutSeconds = 25;
const idleTimeoutMs = (watchTimeoutSeconds + 5) * 1000;

const pageSize = 5000;

export const metadataAcceptHeader = 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json';

/** RBAC denies the watch, or a gateway does not support it. */
const unavailableStatuses = new Set([400, 403, 405, 406, 501]);

const getSelectors = ({labelSelector, fieldSelector}: CollectionQuery): Record<string, string> => ({
	labelSelector,
	...(fieldSelector !== undefined && {fieldSelector}),
});

const watchCollection = async (
	connection: Connection,
	query: CollectionQuery,
	{resourceVersion, onOpen, onEvent}: WatchRequest,
	signal: AbortSignal,
): Promise<Result<WatchEnd>> => {
	const parameters = new URLSearchParams({
		...getSelectors(query),
		watch: 'true',
		allowWatchBookmarks: 'true',
		resourceVersion,
		timeoutSeconds: String(watchTimeoutSeconds),
	});
	let end: Result<WatchEnd> = ok('closed');
	let partialLine = '';

	const handleLine = (line: string): void => {
		const parsed = parseJson(line);
		const event = isApiObject(parsed) ? parsed : {};
		const type = getStringField(event, 'type');
		const object = getObjectField(event, 'object');
		if (type === null) {
			end = ok('unavailable');
		} else if (type === 'ERROR') {
			// A server that was restored from a backup answers 504 for a resourceVersion that it has not reached.
			end = [410, 504].includes(Number(object['code']))
				? ok('expired')
				: fail(
						'server-error',
						`Cannot watch ${query.served.plural}: ${getStringField(object, 'message') ?? line}`,
					);
		} else {
			onEvent(type, object);
		}
	};

	const response = await connection.get(
		`${buildCollectionPath(query)}?${parameters.toString()}`,
		query.isMetadataOnly === true ? metadataAcceptHeader : 'application/json',
		signal,
		{
			onHeaders: onOpen,
			watchIdleMs: idleTimeoutMs,
			onText(text) {
				const lines = (partialLine + text).split('\n');
				partialLine = lines.pop()!;
				for (const line of lines) {
					if (line.trim() !== '') {
						handleLine(line);
					}
				}
			},
		},
	);
	if (!response.ok) {
		return response;
	}

	if (partialLine.trim() !== '') {
		handleLine(partialLine);
	}

	const {status} = response.value;
	if (status === 410 || unavailableStatuses.has(status)) {
		return ok(status === 410 ? 'expired' : 'unavailable');
	}

	const problem = checkResponseStatus(response.value, describeApiRequest(query, 'list', null), connection.server);
	return problem === null ? end : {ok: false, problem};
};

export const createListWatcher = (connection: Connection): ListWatcher => ({
	async list<T>(query: CollectionQuery, parse: (object: ApiObject) => T | null, signal: AbortSignal) {
		const asked = {isOptional: query.isOptional ?? false};
		const parseItem = (item: unknown): T | null => (isApiObject(item) ? parse(item) : null);
		const pages = listPages(
			connection,
			{resource: query, query: getSelectors(query), asked, pageSize, parseItem},
			signal,
		);
		let snapshot: CollectionSnapshot<T> = {items: [], resourceVersion: null};
		for (;;) {
			const step = await pages.next();
			if (step.done === true) {
				return step.value.ok ? ok(snapshot) : step.value;
			}

			const {items, isRestarted, resourceVersion} = step.value;
			snapshot = {
				items: [...(isRestarted ? [] : snapshot.items), ...items.filter(item => item !== null)],
				resourceVersion,
			};
		}
	},
	watch: async (query, request, signal) => watchCollection(connection, query, request, signal),
});
