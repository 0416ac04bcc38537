import type {JsonValue} from '../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../shared/result.ts';
import type {ApiWriteRequest, Connection} from './connection/connection.ts';
import type {DiscoveryCache} from './discovery.ts';
import {parseMissingPermission} from './dry-run.ts';
import {getUid, isTerminating} from './fields.ts';
import {absentObjectResult, getObject, parseObjectResponse} from './get.ts';
import {
	checkResponseStatus,
	markRejection,
	parseApiStatus,
	parseDeleteResponse,
	settleWrite,
	type ApiRequestInfo,
	type WriteVerifier,
} from './http/api-errors.ts';

import type {ApiResponse} from './http/exchange.ts';
import {parseLiveObjectMetadata, triageFieldManager} from './object-metadata.ts';
import {buildJsonPatch, getPatchState} from './object-patch.ts';
import {describeObjectName, getLiveObjectName, type ObjectName} from './resource-name.ts';
import {
	buildCollectionPath,
	buildObjectPath,
	describeApiRequest,
	isPathSegment,
	type ResourceCollection,
} from './resource-path.ts';
import type {ResourceWriter} from './types.ts';

/** The resource to write, with the uid and resourceVersion it had when it was read. */
type ObjectWriteTarget = {
	readonly resource: ResourceCollection;
	readonly name: string;
	readonly label: string;
	readonly uid: string;
	readonly resourceVersion: string;
};

const uncancelableObjectRead = new AbortController();

const createObjectChangedError = ({label}: ObjectWriteTarget, change: string): ReturnType<typeof fail> =>
	fail('moved', `${label} ${change} after it was read.`, 'Nothing was written to it. Review the new plan.');

/**
 * Creates, patches and deletes live resources.
 *
 * Patches use JSON Patch with `test` operations on the uid, the resourceVersion and every old value. The API server
 * returns 422 for a failed test and 409 for a concurrent write (verified on Kubernetes 1.37.2). Deletes send the uid
 * and resourceVersion as preconditions.
 */
export const createKubernetesObjectWriter = (connection: Connection, kinds: DiscoveryCache): ResourceWriter => {
	/** Errors: `server-error` if the kind is not served. */
	const resolveName = async (
		name: ObjectName,
	): Promise<Result<Omit<ObjectWriteTarget, 'uid' | 'resourceVersion'>>> => {
		const finder = await kinds.finder([name], uncancelableObjectRead.signal);
		const found = finder.ok ? finder.value(name) : finder;
		if (!found.ok) {
			return found;
		}

		if (
			found.value === null ||
			![name.name, ...(name.namespace === null ? [] : [name.namespace])].every(isPathSegment)
		) {
			return fail(
				'server-error',
				`The API server does not serve ${name.kind} (${name.apiVersion}), or ${name.name} is not a valid name.`,
				'Its CRD may have just been removed. Review the new plan.',
			);
		}

		return ok({
			resource: {served: found.value, namespace: found.value.namespaced ? name.namespace : null},
			name: name.name,
			label: describeObjectName(name),
		});
	};

	/** Errors: `moved` if the uid or resourceVersion is missing, and those of `resolveName`. */
	const resolveTarget = async (live: JsonValue): Promise<Result<ObjectWriteTarget>> => {
		const name = getLiveObjectName(live);
		const {uid, resourceVersion} = parseLiveObjectMetadata(live) ?? {uid: null, resourceVersion: null};
		if (uid === null || resourceVersion === null) {
			return fail(
				'moved',
				`${describeObjectName(name)} has no uid or resourceVersion, so a write cannot be guarded against concurrent changes.`,
				'Read the resource from the cluster.',
			);
		}

		const resolved = await resolveName(name);
		return resolved.ok ? ok({...resolved.value, uid, resourceVersion}) : resolved;
	};

	/**
	 * Webhooks, admission policies and quotas also return 403, so quote the server's message unless it is an RBAC
	 * denial.
	 */
	const checkWriteResponse = (
		response: ApiResponse,
		requestInfo: ApiRequestInfo,
		{label}: ObjectWriteTarget,
	): AppError | null => {
		const message = parseApiStatus(response.text).message ?? '';
		return response.status === 403 && parseMissingPermission(message) === null
			? fail(
					'server-error',
					`The cluster denied the request to ${requestInfo.verb} ${label}: ${message === '' ? 'no reason given' : message}`,
					'Nothing was written to it.',
				).problem
			: checkResponseStatus(response, requestInfo, connection.server);
	};

	const createWriteVerifier = (target: ObjectWriteTarget): WriteVerifier<JsonValue> => ({
		label: target.label,
		async readAgain() {
			const read =
				(await getObject(connection, target.resource, target.name, uncancelableObjectRead.signal)) ??
				absentObjectResult;
			return read.ok ? ok(read.value.found === 'here' ? read.value.value : null) : read;
		},
		isAsRead(current) {
			const object = parseLiveObjectMetadata(current);
			return object?.uid === target.uid && object.resourceVersion === target.resourceVersion;
		},
		changed: change => createObjectChangedError(target, change),
		describeMissing: 'was deleted',
		unknown: 'Check the resource before you continue.',
	});

	/** `findApplied` recognizes the write in the reread resource, for when the response does not tell. */
	const send = async <T>(
		target: ObjectWriteTarget,
		request: ApiWriteRequest,
		parse: (response: ApiResponse) => Result<T>,
		findApplied: (current: JsonValue) => Result<T> | null,
	): Promise<Result<T>> => {
		const response = await connection.write(request);
		const requestInfo = describeApiRequest(
			target.resource,
			request.method === 'DELETE' ? 'delete' : 'patch',
			target.name,
		);
		const problem = response.ok ? checkWriteResponse(response.value, requestInfo, target) : null;
		const result: Result<T> =
			problem === null ? (response.ok ? parse(response.value) : response) : {ok: false, problem};
		// A failed `test` operation and a validation error have the same status. Rereading the resource
		// distinguishes them.
		const isRejected = response.ok && problem !== null && response.value.status < 500;
		return settleWrite(createWriteVerifier(target), response, result, current =>
			isRejected ? null : findApplied(current),
		);
	};

	return {
		async create(value, helmMethod) {
			const resolved = await resolveName(getLiveObjectName(value));
			if (!resolved.ok) {
				return resolved;
			}

			const target = {...resolved.value, uid: '', resourceVersion: ''};
			const {resource, name} = target;
			const query = `?fieldManager=${helmMethod === undefined ? triageFieldManager : 'helm'}`;
			const text = JSON.stringify(value);
			const response = await connection.write(
				helmMethod === 'ssa'
					? {method: 'PATCH', path: buildObjectPath(resource, name) + query, text, isApply: true}
					: {method: 'POST', path: buildCollectionPath(resource) + query, text},
			);
			if (!response.ok) {
				return fail(
					response.problem.code,
					response.problem.message,
					`Check whether ${target.label} was created.`,
				);
			}

			if (response.value.status === 409) {
				return createObjectChangedError(target, 'was created by another client');
			}

			const problem = checkWriteResponse(response.value, describeApiRequest(resource, 'create', name), target);
			return problem === null
				? parseObjectResponse(response.value, {resource, verb: 'create', name}, connection.server)
				: markRejection({ok: false, problem}, response);
		},
		async patch(live, content) {
			const target = await resolveTarget(live);
			if (!target.ok) {
				return target;
			}

			const {resource, name, uid} = target.value;
			const path = `${buildObjectPath(resource, name)}?fieldManager=${triageFieldManager}`;
			return send(
				target.value,
				{method: 'PATCH', path, text: JSON.stringify(buildJsonPatch(live, content))},
				response => parseObjectResponse(response, {resource, verb: 'patch', name}, connection.server),
				current =>
					getUid(current) === uid && getPatchState(current, content) === 'as-written' ? ok(current) : null,
			);
		},
		async remove(live, propagation) {
			const target = await resolveTarget(live);
			if (!target.ok) {
				return target;
			}

			const {resource, name, uid, resourceVersion} = target.value;
			const options = {
				kind: 'DeleteOptions',
				apiVersion: 'v1',
				preconditions: {uid, resourceVersion},
				propagationPolicy: propagation,
			};
			return send(
				target.value,
				{method: 'DELETE', path: buildObjectPath(resource, name), text: JSON.stringify(options)},
				response => parseDeleteResponse(response, connection.server),
				current => (getUid(current) !== uid || isTerminating(current) ? ok(null) : null),
			);
		},
	};
};
