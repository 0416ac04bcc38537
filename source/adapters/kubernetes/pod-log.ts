import {Buffer} from 'node:buffer';
import {ok, type Result} from '../../core/problem/problem.ts';
import {takeLastLinesByBytes} from '../../core/text/end-of.ts';
import type {LogQuery} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {isPathSegment} from './path-segment.ts';
import {checkResponseStatus, type ApiRequestInfo} from './refusal.ts';

/** The API's `limitBytes` drops the newest lines, so it is set high and only guards against extremely long lines. */
const maxLogResponseBytes = 4 * 1024 * 1024;

/** A trailing newline does not produce an empty last line. */
const splitLogLines = (text: string): readonly string[] => text === '' ? [] : text.replace(/\n$/v, '').split('\n').map(line => line.replace(/\r$/v, ''));

/**
 * Returns the tail of a container's log, oldest line first, or null if there is no log.
 *
 * `limitBytes` counts from the oldest requested line. When it is reached, the request is repeated with fewer lines so
 * that the newest are included.
 *
 * Errors: connection errors, `forbidden` for `get pods/log`, `server-error` if the node is unreachable.
 */
export const fetchPodLog = async (connection: Connection, {namespace, pod, container, previous, lines, bytes}: LogQuery, signal: AbortSignal): Promise<Result<readonly string[] | null>> => {
	if (![namespace, pod].every(isPathSegment)) {
		return ok(null);
	}

	const requestInfo: ApiRequestInfo = {
		verb: 'get',
		resource: 'pods/log',
		title: `logs for pod ${pod}, container`,
		namespace,
		name: container,
	};
	for (let tail = lines; ; tail = Math.ceil(tail / 8)) {
		const query = new URLSearchParams({
			container,
			previous: String(previous),
			tailLines: String(tail),
			limitBytes: String(maxLogResponseBytes),
		});
		const response = await connection.get(`/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log?${query.toString()}`, '*/*', signal, null);
		if (!response.ok) {
			return response;
		}

		const {status, text} = response.value;
		// A 400 means that the container has not started, has no previous instance, or does not exist (verified on
		// Kubernetes 1.37.2).
		if (status === 404 || status === 400) {
			return ok(null);
		}

		const apiError = checkResponseStatus(response.value, requestInfo, connection.server);
		if (apiError !== null) {
			return {ok: false, problem: apiError};
		}

		if (tail <= 1 || Buffer.byteLength(text) < maxLogResponseBytes) {
			return ok(takeLastLinesByBytes(splitLogLines(text), bytes));
		}
	}
};
