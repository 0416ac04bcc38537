import {ok, type Result} from '../../core/problem/problem.ts';
import {parseJsonResponse, type ApiResponse} from './answer.ts';
import type {Connection} from './connection.ts';
import {checkResponseStatus, type ApiRequestInfo} from './refusal.ts';

/** The path and Accept header of a request, with a description for error messages. */
type JsonRequest = {readonly path: string; readonly accept: string; readonly asked: ApiRequestInfo};

/** The raw response and its parsed body. */
type JsonResponse = {readonly answer: ApiResponse; readonly value: unknown};

/** Fails if the response has an error status or is not JSON. */
export const parseSuccessfulResponse = (response: ApiResponse, requestInfo: ApiRequestInfo, server: string): Result<unknown> => {
	const apiError = checkResponseStatus(response, requestInfo, server);
	return apiError === null ? parseJsonResponse(response, server) : {ok: false, problem: apiError};
};

/** Sends a GET request and parses the response. Fails on a connection error, an error status or invalid JSON. */
export const getJson = async (connection: Connection, {path, accept, asked: requestInfo}: JsonRequest, signal: AbortSignal): Promise<Result<JsonResponse>> => {
	const response = await connection.get(path, accept, signal, null);
	if (!response.ok) {
		return response;
	}

	const parsed = parseSuccessfulResponse(response.value, requestInfo, connection.server);
	return parsed.ok ? ok({answer: response.value, value: parsed.value}) : parsed;
};
