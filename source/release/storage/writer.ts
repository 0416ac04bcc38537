import {parseSuccessfulResponse} from '../../kubernetes/get.ts';
import {
	checkResponseStatus,
	parseDeleteResponse,
	settleWrite,
	type ApiRequestInfo,
	type WriteVerifier,
} from '../../kubernetes/http/api-errors.ts';
import type {Connection} from '../../kubernetes/connection/connection.ts';
import {failUnexpectedResponse, type ApiResponse} from '../../kubernetes/http/exchange.ts';
import {
	describeStoredObject,
	serverMetadataKeys,
	triageFieldManager,
	type StoredObject,
	type StoredRecord,
} from '../../kubernetes/object-metadata.ts';
import {
	buildCollectionPath,
	buildObjectPath,
	describeApiRequest,
	isPathSegment,
	type ResourceCollection,
} from '../../kubernetes/resource-path.ts';
import {getObjectField, isApiObject, isJsonEqual, omitKeys} from '../../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {parseRecordResponse} from '../record/storage-object.ts';
import {getRecordResource} from './reader.ts';
import type {RecordContent, ReleaseRecordWriter, ReleaseStore} from './types.ts';

const uncancelableRecordRead = new AbortController();

const createRecordChangedError = (object: StoredObject, change: string): ReturnType<typeof fail> =>
	fail(
		'moved',
		`${describeStoredObject(object)} ${change} after it was read.`,
		'Nothing was written. Reload the release and review the new plan.',
	);

/** The error for a create request whose response was lost, when the record turns out not to exist. */
const createNotRestoredError = (object: StoredObject, {code, message, hint}: AppError): ReturnType<typeof fail> =>
	fail(code, `${message} ${describeStoredObject(object)} does not exist, so nothing was written.`, hint);

const hasValidRecordName = ({namespace, name}: StoredObject): boolean =>
	namespace !== null && [name, namespace].every(isPathSegment);

/** Returns the error that prevents sending the write, or null. */
const validateRecordWrite = (object: StoredObject): AppError | null => {
	if (!hasValidRecordName(object)) {
		return fail('not-found', `${describeStoredObject(object)}: invalid resource name or namespace.`).problem;
	}

	return object.uid === null || object.resourceVersion === null
		? fail(
				'moved',
				`${describeStoredObject(object)} has no uid or resourceVersion, so a write cannot be guarded ` +
					'against concurrent changes.',
				'Read the release from the cluster.',
			).problem
		: null;
};

const getStoredObjectResource = ({kind, namespace}: StoredObject): ResourceCollection =>
	getRecordResource(kind, namespace);

const describeRecordRequest = (verb: ApiRequestInfo['verb'], object: StoredObject): ApiRequestInfo =>
	describeApiRequest(getStoredObjectResource(object), verb, object.name);

const getRecordPath = (object: StoredObject): string => buildObjectPath(getStoredObjectResource(object), object.name);

/**
 * Writes release records. `store` is used to reread a record when the response to a write is lost.
 *
 * A rewrite uses `update`, the RBAC verb that Helm already needs, and includes the uid and resourceVersion. The API
 * server returns 409 if either has changed (verified on Kubernetes 1.37.2). A delete sends both as preconditions.
 */
export const createKubernetesReleaseWriter = (connection: Connection, store: ReleaseStore): ReleaseRecordWriter => {
	const parseWriteResponse = (
		response: ApiResponse,
		requestInfo: ApiRequestInfo,
		object: StoredObject,
	): Result<StoredRecord> => {
		const parsed = parseSuccessfulResponse(response, requestInfo, connection.server);
		if (!parsed.ok && response.status >= 300) {
			return parsed;
		}

		const record = parsed.ok ? parseRecordResponse(parsed.value, object.kind, response.text) : null;
		return record === null
			? failUnexpectedResponse(connection.server, `for ${describeStoredObject(object)}`)
			: ok(record);
	};

	const createWriteVerifier = (object: StoredObject): WriteVerifier<StoredRecord> => ({
		label: describeStoredObject(object),
		async readAgain() {
			const current = await store.read(object, uncancelableRecordRead.signal);
			return !current.ok && current.problem.code === 'not-found' ? ok(null) : current;
		},
		isAsRead: current =>
			current.object.uid === object.uid && current.object.resourceVersion === object.resourceVersion,
		changed: change => createRecordChangedError(object, change),
		unknown: 'Check the release history before you continue.',
	});

	return {
		async rewrite({object, raw}, {payload, labels}: RecordContent) {
			const problem = validateRecordWrite(object);
			if (problem !== null) {
				return {ok: false, problem};
			}

			const value = JSON.parse(raw) as unknown;
			if (!isApiObject(value)) {
				throw new TypeError('Expected the stored release record to be a JSON object.');
			}

			const metadata = {
				...getObjectField(value, 'metadata'),
				labels,
				uid: object.uid,
				resourceVersion: object.resourceVersion,
			};
			const body = {
				...value,
				apiVersion: 'v1',
				kind: object.kind,
				metadata,
				data: {...getObjectField(value, 'data'), release: payload},
			};
			const response = await connection.write({
				method: 'PUT',
				path: `${getRecordPath(object)}?fieldManager=${triageFieldManager}`,
				text: JSON.stringify(body),
			});
			const result = response.ok
				? parseWriteResponse(response.value, describeRecordRequest('update', object), object)
				: response;
			return settleWrite(createWriteVerifier(object), response, result, current =>
				current?.payload === payload && isJsonEqual(current.object.labels, labels) ? ok(current) : null,
			);
		},
		async remove(object) {
			const problem = validateRecordWrite(object);
			if (problem !== null) {
				return {ok: false, problem};
			}

			const {uid, resourceVersion} = object;
			const options = {kind: 'DeleteOptions', apiVersion: 'v1', preconditions: {uid, resourceVersion}};
			const response = await connection.write({
				method: 'DELETE',
				path: getRecordPath(object),
				text: JSON.stringify(options),
			});
			const parse = (answer: ApiResponse): Result<null> => {
				const error = checkResponseStatus(answer, describeRecordRequest('delete', object), connection.server);
				return error === null ? parseDeleteResponse(answer, connection.server) : {ok: false, problem: error};
			};

			const result = response.ok ? parse(response.value) : response;
			return settleWrite(createWriteVerifier(object), response, result, current =>
				current === null ? ok(null) : null,
			);
		},
		async restore({object, payload, raw}) {
			const value = JSON.parse(raw) as unknown;
			if (!isApiObject(value) || !hasValidRecordName(object)) {
				return fail(
					'input-unreadable',
					`The backup of ${describeStoredObject(object)} is not a valid resource and cannot be restored.`,
				);
			}

			const metadata = omitKeys(getObjectField(value, 'metadata'), serverMetadataKeys);
			const body = {...value, apiVersion: 'v1', kind: object.kind, metadata};
			const response = await connection.write({
				method: 'POST',
				path: `${buildCollectionPath(getStoredObjectResource(object))}?fieldManager=${triageFieldManager}`,
				text: JSON.stringify(body),
			});
			const result = response.ok
				? parseWriteResponse(response.value, describeRecordRequest('create', object), object)
				: response;
			const verifier = {...createWriteVerifier(object), describeConflict: 'was recreated'};
			return settleWrite(verifier, response, result, (current, error) =>
				current === null
					? createNotRestoredError(object, error)
					: current.payload === payload
						? ok(current)
						: null,
			);
		},
	};
};
