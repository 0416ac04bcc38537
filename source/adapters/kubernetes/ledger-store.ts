import type {StoredRecord} from '../../core/object/stored-object.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {ReleaseRecordListing, ReleaseStore} from '../../ports/ledger-store.ts';
import type {AsyncTask} from '../../ports/step.ts';
import type {Connection} from './connection.ts';
import {getJson} from './get-json.ts';
import {listAllRecords, listRecordsForRelease, type ReleaseStorageClient} from './list-ledger.ts';
import {isPathSegment} from './path-segment.ts';
import {parseRecordResponse, getRecordResource} from './record-object.ts';
import {describeApiRequest, buildObjectPath} from './resource.ts';

/** `namespace` is the fallback for users who cannot list across all namespaces. */
type KubernetesReleaseStoreOptions = {
	readonly driver: 'secret' | 'configmap';
	readonly namespace: string;
};

const listRecordsInScope = (storage: ReleaseStorageClient, namespace: string | null, name: string | null, signal: AbortSignal): AsyncTask<ReleaseRecordListing> => name === null
	? listAllRecords(storage, namespace, signal)
	: listRecordsForRelease(storage, namespace, name, signal);

/**
 * Lists release records in all namespaces. If that is forbidden, lists the fallback namespace and includes the error in
 * the result.
 */
async function * listRecordsClusterWide(storage: ReleaseStorageClient, fallbackNamespace: string, name: string | null, signal: AbortSignal): AsyncTask<ReleaseRecordListing> {
	const clusterWide = yield * listRecordsInScope(storage, null, name, signal);
	if (clusterWide.ok || clusterWide.problem.code !== 'forbidden') {
		return clusterWide;
	}

	const readError = {...clusterWide.problem, message: `${clusterWide.problem.message} Only namespace ${fallbackNamespace} was read.`};
	const namespaced = listRecordsInScope(storage, fallbackNamespace, name, signal);
	const markPartial = (listing: ReleaseRecordListing): ReleaseRecordListing => ({...listing, narrowedTo: fallbackNamespace, readErrors: [readError]});
	for (;;) {
		const step = await namespaced.next();
		if (step.done === true) {
			if (step.value.ok) {
				return ok(markPartial(step.value.value));
			}

			const {code, message, hint} = step.value.problem;
			return code === 'forbidden' ? fail(code, message, `${hint ?? ''} If you only have access to one namespace, pass -n NAMESPACE.`.trim()) : step.value;
		}

		yield step.value.kind === 'partial' ? {kind: 'partial', value: markPartial(step.value.value)} : step.value;
	}
}

/**
 * Reads release records from Secrets or ConfigMaps. Lists return only metadata; payloads are fetched individually.
 *
 * If a cluster-wide list is forbidden, the session's namespace is listed and the result is marked as partial. The list
 * fails if that is forbidden too.
 */
export const createKubernetesReleaseStore = (connection: Connection, {driver, namespace}: KubernetesReleaseStoreOptions): ReleaseStore => {
	const kind = driver === 'secret' ? 'Secret' : 'ConfigMap';
	const storage: ReleaseStorageClient = {connection, kind};
	return {
		list: (scope, signal) => scope.namespace === null ? listRecordsClusterWide(storage, namespace, scope.name, signal) : listRecordsInScope(storage, scope.namespace, scope.name, signal),
		async read(object, signal): Promise<Result<StoredRecord>> {
			const recordNamespace = object.namespace ?? namespace;
			if (!isPathSegment(object.name) || !isPathSegment(recordNamespace)) {
				return fail('not-found', `${kind} ${object.name} in namespace ${recordNamespace} was not found.`);
			}

			const resource = getRecordResource(kind, recordNamespace);
			const read = await getJson(connection, {path: buildObjectPath(resource, object.name), accept: 'application/json', asked: describeApiRequest(resource, 'get', object.name)}, signal);
			if (!read.ok) {
				return read;
			}

			const {answer, value} = read.value;
			const record = parseRecordResponse(value, kind, answer.text);
			return record === null
				? fail('server-error', `The server at ${connection.server} returned an unexpected response for ${kind} ${object.name}.`, 'Check the server address in the kubeconfig.')
				: ok(record);
		},
	};
};
