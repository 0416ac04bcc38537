import {isApiObject, objectAt} from '../../core/object/api-value.ts';
import type {StoredObject, StoredRecord} from '../../core/object/stored-object.ts';
import {ourManager} from '../../core/plan/writes/our-manager.ts';
import {fail, ok, type Problem, type Result} from '../../core/problem/problem.ts';
import {sameValue} from '../../core/record/same-value.ts';
import type {LedgerStore} from '../../ports/ledger-store.ts';
import type {LedgerWriter, RecordContent} from '../../ports/ledger-writer.ts';
import {parseAnswer, type Answer} from './answer.ts';
import type {Connection} from './connection.ts';
import {deletionRefusal} from './deletion-refusal.ts';
import {findOut, isOpen, type Sent} from './lost-answer.ts';
import {isPathSegment} from './path-segment.ts';
import {recordIn, recordResource} from './record-object.ts';
import {refusalOf, type Asked} from './refusal.ts';
import {askedAbout, collectionPath, objectPath, type Resource} from './resource.ts';

/** Metadata that the API server sets itself, and rejects or ignores on create. */
const serverFields: ReadonlySet<string> = new Set(['uid', 'resourceVersion', 'creationTimestamp', 'managedFields', 'generation', 'selfLink', 'deletionTimestamp', 'deletionGracePeriodSeconds']);

const neverStarts = new AbortController();

const named = ({kind, name, namespace}: StoredObject): string => `${kind} ${name} in ${namespace ?? 'no namespace'}`;

const movedProblem = (object: StoredObject, what: string): ReturnType<typeof fail> => fail('moved', `${named(object)} ${what} after it was read.`, 'Nothing was written. Reload the release and review the new plan.');

/** The error for a create request whose response was lost, when the record turns out not to exist. */
const notMade = (object: StoredObject, {code, message, hint}: Problem): ReturnType<typeof fail> => fail(code, `${message} ${named(object)} does not exist, so nothing was written.`, hint);

const hasPlainName = ({namespace, name}: StoredObject): boolean => namespace !== null && [name, namespace].every(isPathSegment);

/** Returns the error that prevents sending the write, or null. */
const unsendable = (object: StoredObject): Problem | null => {
	if (!hasPlainName(object)) {
		return fail('not-found', `${named(object)}: invalid resource name or namespace.`).problem;
	}

	return object.uid === null || object.resourceVersion === null
		? fail('moved', `${named(object)} has no uid or resourceVersion, so a write cannot be guarded against concurrent changes.`, 'Read the release from the cluster.').problem
		: null;
};

const resourceOf = ({kind, namespace}: StoredObject): Resource => recordResource(kind, namespace);

const askedOf = (verb: Asked['verb'], object: StoredObject): Asked => askedAbout(resourceOf(object), verb, object.name);

const pathOf = (object: StoredObject): string => objectPath(resourceOf(object), object.name);

/**
 * Writes release records. `store` is used to reread a record when the response to a write is lost.
 *
 * A rewrite uses `update`, the RBAC verb that Helm already needs, and includes the uid and resourceVersion. The API
 * server returns 409 if either has changed (verified on Kubernetes 1.37.2). A delete sends both as preconditions.
 */
export const createKubernetesLedgerWriter = (connection: Connection, store: LedgerStore): LedgerWriter => {
	const answered = (answer: Answer, asked: Asked, object: StoredObject): Result<StoredRecord> => {
		const refusal = refusalOf(answer, asked, connection.server);
		if (refusal !== null) {
			return {ok: false, problem: refusal};
		}

		const parsed = parseAnswer(answer, connection.server);
		const record = parsed.ok ? recordIn(parsed.value, object.kind, answer.text) : null;
		return record === null ? fail('server-error', `The server at ${connection.server} returned an unexpected response for ${named(object)}.`, 'Check the server address in the kubeconfig.') : ok(record);
	};

	const sentFor = (object: StoredObject): Sent<StoredRecord> => ({
		words: named(object),
		async readAgain() {
			const now = await store.read(object, neverStarts.signal);
			return !now.ok && now.problem.code === 'not-found' ? ok(null) : now;
		},
		isAsRead: now => now.object.uid === object.uid && now.object.resourceVersion === object.resourceVersion,
		moved: () => movedProblem(object, 'was modified by another client'),
		unknown: 'Check the release history before you continue.',
	});

	return {
		async rewrite({object, raw}, {payload, labels}: RecordContent) {
			const problem = unsendable(object);
			if (problem !== null) {
				return {ok: false, problem};
			}

			const value = JSON.parse(raw) as unknown;
			if (!isApiObject(value)) {
				throw new TypeError('Expected the stored release record to be a JSON object.');
			}

			const metadata = {...objectAt(value, 'metadata'), labels, uid: object.uid, resourceVersion: object.resourceVersion};
			const body = {
				...value,
				apiVersion: 'v1',
				kind: object.kind,
				metadata,
				data: {...objectAt(value, 'data'), release: payload},
			};
			const sent = await connection.write({method: 'PUT', path: `${pathOf(object)}?fieldManager=${ourManager}`, text: JSON.stringify(body)});
			if (sent.ok && sent.value.status === 409) {
				return movedProblem(object, 'was modified');
			}

			const result = sent.ok ? answered(sent.value, askedOf('update', object), object) : sent;
			if (!result.ok && result.problem.code === 'not-found') {
				return movedProblem(object, 'was deleted');
			}

			return result.ok || !isOpen(result.problem)
				? result
				: findOut(sentFor(object), result.problem, now => now !== null && now.payload === payload && sameValue(now.object.labels, labels) ? ok(now) : null);
		},
		async remove(object) {
			const problem = unsendable(object);
			if (problem !== null) {
				return {ok: false, problem};
			}

			const {uid, resourceVersion} = object;
			const options = {kind: 'DeleteOptions', apiVersion: 'v1', preconditions: {uid, resourceVersion}};
			const sent = await connection.write({method: 'DELETE', path: pathOf(object), text: JSON.stringify(options)});
			if (sent.ok && sent.value.status === 409) {
				return movedProblem(object, 'was modified');
			}

			const refusal = sent.ok ? refusalOf(sent.value, askedOf('delete', object), connection.server) ?? deletionRefusal(sent.value, connection.server) : sent.problem;
			if (refusal?.code === 'not-found') {
				return movedProblem(object, 'was deleted');
			}

			if (refusal === null) {
				return ok(null);
			}

			return isOpen(refusal) ? findOut(sentFor(object), refusal, now => now === null ? ok(null) : null) : {ok: false, problem: refusal};
		},
		async restore({object, payload, raw}) {
			const value = JSON.parse(raw) as unknown;
			if (!isApiObject(value) || !hasPlainName(object)) {
				return fail('input-unreadable', `The backup of ${named(object)} is not a valid resource and cannot be restored.`);
			}

			const metadata = Object.fromEntries(Object.entries(objectAt(value, 'metadata') ?? {}).filter(([key]) => !serverFields.has(key)));
			const body = {
				...value,
				apiVersion: 'v1',
				kind: object.kind,
				metadata,
			};
			const sent = await connection.write({method: 'POST', path: `${collectionPath(resourceOf(object))}?fieldManager=${ourManager}`, text: JSON.stringify(body)});
			if (sent.ok && sent.value.status === 409) {
				return movedProblem(object, 'was recreated');
			}

			const result = sent.ok ? answered(sent.value, askedOf('create', object), object) : sent;
			return result.ok || !isOpen(result.problem)
				? result
				: findOut(sentFor(object), result.problem, now => now === null ? notMade(object, result.problem) : (now.payload === payload ? ok(now) : null));
		},
	};
};
