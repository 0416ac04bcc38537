import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ResourceLookup} from '../../ports/cluster.ts';
import type {ApiResponse} from './answer.ts';
import type {Connection} from './connection.ts';
import {parseSuccessfulResponse} from './get-json.ts';
import {normalizeLiveObject} from './live-value.ts';
import {parseApiStatus, type ApiRequestInfo} from './refusal.ts';
import {describeApiRequest, buildObjectPath, type ResourceCollection} from './resource.ts';

export type ObjectReadResult = Result<ResourceLookup>;

export const absentObjectResult: ObjectReadResult = ok({found: 'absent'});

/** Fails on an error status, or with `server-error` if the body is not a Kubernetes resource. */
export const parseObjectResponse = (response: ApiResponse, {resource, verb, name}: {readonly resource: ResourceCollection; readonly verb: ApiRequestInfo['verb']; readonly name: string}, server: string): Result<JsonValue> => {
	const parsed = parseSuccessfulResponse(response, describeApiRequest(resource, verb, name), server);
	if (!parsed.ok) {
		return parsed;
	}

	const value = normalizeLiveObject(parsed.value, resource.served);
	return value === null ? fail('server-error', `The server at ${server} returned an unexpected response for ${resource.served.kind} ${name}.`, 'Check the server address in the kubeconfig.') : ok(value);
};

/** Fetches one resource. Returns null if the server no longer serves its kind. */
export const getObject = async (connection: Connection, resource: ResourceCollection, name: string, signal: AbortSignal): Promise<ObjectReadResult | null> => {
	const response = await connection.get(buildObjectPath(resource, name), 'application/json', signal, null);
	if (!response.ok) {
		return response;
	}

	if (response.value.status === 404) {
		// The 404 Status for a kind that is not served has no resource name (verified on Kubernetes 1.37.2).
		return parseApiStatus(response.value.text).name === null ? null : absentObjectResult;
	}

	const object = parseObjectResponse(response.value, {resource, verb: 'get', name}, connection.server);
	return object.ok ? ok({found: 'here', value: object.value}) : object;
};
