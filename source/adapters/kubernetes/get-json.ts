import {ok, type Result} from '../../core/problem/problem.ts';
import {parseAnswer, type Answer} from './answer.ts';
import type {Connection} from './connection.ts';
import {refusalOf, type Asked} from './refusal.ts';

/** The path and Accept header of a request, with a description for error messages. */
type Question = {readonly path: string; readonly accept: string; readonly asked: Asked};

/** The raw response and its parsed body. */
type Read = {readonly answer: Answer; readonly value: unknown};

/** Fails if the response has an error status or is not JSON. */
export const jsonIn = (answer: Answer, asked: Asked, server: string): Result<unknown> => {
	const refusal = refusalOf(answer, asked, server);
	return refusal === null ? parseAnswer(answer, server) : {ok: false, problem: refusal};
};

/** Sends a GET request and parses the response. Fails on a connection error, an error status or invalid JSON. */
export const getJson = async (connection: Connection, {path, accept, asked}: Question, signal: AbortSignal): Promise<Result<Read>> => {
	const answered = await connection.get(path, accept, signal, null);
	if (!answered.ok) {
		return answered;
	}

	const parsed = jsonIn(answered.value, asked, connection.server);
	return parsed.ok ? ok({answer: answered.value, value: parsed.value}) : parsed;
};
