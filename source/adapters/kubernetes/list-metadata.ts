import {parseStoredObject} from '../../core/object/from-api.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Connection} from './connection.ts';
import {listPages} from './list-pages.ts';
import {getRecordResource} from './record-object.ts';
import {describeApiRequest, buildCollectionPath} from './resource.ts';

/** The combined pages of a metadata-only list. */
export type MetadataList = {
	readonly objects: readonly StoredObject[];
	/** Number of items that are not Helm storage objects. */
	readonly others: number;
	/** The list's resourceVersion, or null if the server omitted it. */
	readonly resourceVersion: string | null;
	readonly serverTime: number | null;
};

export type MetadataListRequest = {
	readonly kind: 'Secret' | 'ConfigMap';
	/** Null for all namespaces. */
	readonly namespace: string | null;
	readonly labelSelector: string;
	/** Called when the response starts. Any list requested after that sees a snapshot at least as recent. */
	readonly onHeaders: (() => void) | null;
};

/**
 * Large enough that most clusters need only one page.
 *
 * The first page comes from the API server's watch cache. Later pages are read from etcd with full payloads, unless the
 * server still has that snapshot (about five minutes after the last write). On kube-apiserver 1.37.2, paging through
 * 18,000 records of 20 KB at 5,000 per page added 1.2 s over a single 11 MB page. Ten pages of 500 took 3.5 times as
 * long as one of 5,000.
 */
export const metadataPageSize = 20_000;

const metadataListAcceptHeader = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';

/**
 * Lists current resource metadata, yielding the running count after each page except the last.
 *
 * Errors: connection errors, `forbidden` with the missing permission, `server-error`.
 */
export async function * listMetadata(connection: Connection, {kind, namespace, labelSelector, onHeaders}: MetadataListRequest, signal: AbortSignal): AsyncGenerator<number, Result<MetadataList>, void> {
	const resource = getRecordResource(kind, namespace);
	const pages = listPages(connection, {
		path: buildCollectionPath(resource),
		query: {labelSelector},
		accept: metadataListAcceptHeader,
		asked: {...describeApiRequest(resource, 'list', null), title: `${kind}s`},
		pageSize: metadataPageSize,
		ahead: true,
		onHeaders,
	}, signal);
	let list: MetadataList = {
		objects: [],
		others: 0,
		resourceVersion: null,
		serverTime: null,
	};
	for (;;) {
		const step = await pages.next();
		if (step.done === true) {
			return step.value.ok ? ok(list) : step.value;
		}

		const {items, isRestarted: isFirstPage, last: isLastPage, resourceVersion, serverTime} = step.value;
		const objects = items.map(item => parseStoredObject(item, kind)).filter(object => object !== null);
		list = {
			objects: isFirstPage ? objects : [...list.objects, ...objects],
			others: (isFirstPage ? 0 : list.others) + items.length - objects.length,
			resourceVersion,
			serverTime,
		};
		if (!isLastPage) {
			yield list.objects.length;
		}
	}
}
