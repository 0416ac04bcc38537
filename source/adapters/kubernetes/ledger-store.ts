import type {StoredRecord} from '../../core/object/stored-object.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {LedgerListing, LedgerStore} from '../../ports/ledger-store.ts';
import type {Steps} from '../../ports/step.ts';
import type {Connection} from './connection.ts';
import {getJson} from './get-json.ts';
import {listOfAll, listOfRelease, type Ledger} from './list-ledger.ts';
import {isPathSegment} from './path-segment.ts';
import {recordIn, recordResource} from './record-object.ts';
import {askedAbout, objectPath} from './resource.ts';

/** `namespace` is the fallback for users who cannot list across all namespaces. */
type KubernetesLedgerOptions = {
	readonly driver: 'secret' | 'configmap';
	readonly namespace: string;
};

const list = (ledger: Ledger, namespace: string | null, name: string | null, signal: AbortSignal): Steps<LedgerListing> => name === null
	? listOfAll(ledger, namespace, signal)
	: listOfRelease(ledger, namespace, name, signal);

/**
 * Lists release records in all namespaces. If that is forbidden, lists the fallback namespace and includes the error in
 * the result.
 */
async function * listWide(ledger: Ledger, fallback: string, name: string | null, signal: AbortSignal): Steps<LedgerListing> {
	const wide = yield * list(ledger, null, name, signal);
	if (wide.ok || wide.problem.code !== 'forbidden') {
		return wide;
	}

	const missing = {...wide.problem, message: `${wide.problem.message} Only namespace ${fallback} was read.`};
	const narrow = list(ledger, fallback, name, signal);
	const marked = (listing: LedgerListing): LedgerListing => ({...listing, narrowedTo: fallback, unread: [missing]});
	for (;;) {
		const step = await narrow.next();
		if (step.done === true) {
			if (step.value.ok) {
				return ok(marked(step.value.value));
			}

			const {code, message, hint} = step.value.problem;
			return code === 'forbidden' ? fail(code, message, `${hint ?? ''} If you only have access to one namespace, pass -n NAMESPACE.`.trim()) : step.value;
		}

		yield step.value.kind === 'partial' ? {kind: 'partial', value: marked(step.value.value)} : step.value;
	}
}

/**
 * Reads release records from Secrets or ConfigMaps. Lists return only metadata; payloads are fetched individually.
 *
 * If a cluster-wide list is forbidden, the session's namespace is listed and the result is marked as partial. The list
 * fails if that is forbidden too.
 */
export const createKubernetesLedgerStore = (connection: Connection, {driver, namespace}: KubernetesLedgerOptions): LedgerStore => {
	const kind = driver === 'secret' ? 'Secret' : 'ConfigMap';
	const ledger: Ledger = {connection, kind};
	return {
		list: (scope, signal) => scope.namespace === null ? listWide(ledger, namespace, scope.name, signal) : list(ledger, scope.namespace, scope.name, signal),
		async read(object, signal): Promise<Result<StoredRecord>> {
			const within = object.namespace ?? namespace;
			if (!isPathSegment(object.name) || !isPathSegment(within)) {
				return fail('not-found', `${kind} ${object.name} in namespace ${within} was not found.`);
			}

			const resource = recordResource(kind, within);
			const read = await getJson(connection, {path: objectPath(resource, object.name), accept: 'application/json', asked: askedAbout(resource, 'get', object.name)}, signal);
			if (!read.ok) {
				return read;
			}

			const {answer, value} = read.value;
			const record = recordIn(value, kind, answer.text);
			return record === null
				? fail('server-error', `The server at ${connection.server} returned an unexpected response for ${kind} ${object.name}.`, 'Check the server address in the kubeconfig.')
				: ok(record);
		},
	};
};
