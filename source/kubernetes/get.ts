import {isApiObject, truncateToDisplayDepth, type JsonValue} from '../shared/json.ts';
import {ok, type Result} from '../shared/result.ts';
import {checkResponseStatus, parseApiStatus, type ApiRequestInfo} from './http/api-errors.ts';
import type {Connection} from './connection/connection.ts';
import {failUnexpectedResponse, parseJsonResponse, type ApiResponse} from './http/exchange.ts';
import {buildObjectPath, describeApiRequest, type ResourceCollection} from './resource-path.ts';
import type {ResourceLookup, ServedKind} from './types.ts';

/** The path and Accept header of a request, with a description for error messages. */
type JsonRequest = {readonly path: string; readonly accept: string; readonly asked: ApiRequestInfo};

/** The raw response and its parsed body. */
type JsonResponse = {readonly answer: ApiResponse; readonly value: unknown};

/** Fails if the response has an error status or is not JSON. */
export const parseSuccessfulResponse = (
	response: ApiResponse,
	requestInfo: ApiRequestInfo,
	server: string,
): Result<unknown> => {
	const apiError = checkResponseStatus(response, requestInfo, server);
	return apiError === null ? parseJsonResponse(response, server) : {ok: false, problem: apiError};
};

/** Sends a GET request and parses the response. Fails on a connection error, an error status or invalid JSON. */
export const getJson = async (
	connection: Connection,
	{path, accept, asked: requestInfo}: JsonRequest,
	signal: AbortSignal,
): Promise<Result<JsonResponse>> => {
	const response = await connection.get(path, accept, signal, null);
	if (!response.ok) {
		return response;
	}

	const parsed = parseSuccessfulResponse(response.value, requestInfo, connection.server);
	return parsed.ok ? ok({answer: response.value, value: parsed.value}) : parsed;
};

/**
 * Adds apiVersion and kind, which list items lack, and truncates nesting that is too deep to print. Returns null if the
 * value is not a Kubernetes resource.
 *
 * Integers beyond 2^53 have already been rounded by JSON parsing.
 */
export const normalizeLiveObject = (value: unknown, {apiVersion, kind}: ServedKind): JsonValue =>
	isApiObject(value) && isApiObject(value['metadata']) ? truncateToDisplayDepth({apiVersion, kind, ...value}) : null;

export type ObjectReadResult = Result<ResourceLookup>;

export const absentObjectResult: ObjectReadResult = ok({found: 'absent'});

/** Fails on an error status, or with `server-error` if the body is not a Kubernetes resource. */
export const parseObjectResponse = (
	response: ApiResponse,
	{
		resource,
		verb,
		name,
	}: {readonly resource: ResourceCollection; readonly verb: ApiRequestInfo['verb']; readonly name: string},
	server: string,
): Result<JsonValue> => {
	const parsed = parseSuccessfulResponse(response, describeApiRequest(resource, verb, name), server);
	if (!parsed.ok) {
		return parsed;
	}

	const value = normalizeLiveObject(parsed.value, resource.served);
	return value === null ? failUnexpectedResponse(server, `for ${resource.served.kind} ${name}`) : ok(value);
};

/** Fetches one resource. Returns null if the server no longer serves its kind. */
export const getObject = async (
	connection: Connection,
	resource: ResourceCollection,
	name: string,
	signal: AbortSignal,
): Promise<ObjectReadResult | null> => {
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
