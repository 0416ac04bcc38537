import {Buffer} from 'node:buffer';
import {setMaxListeners} from 'node:events';
import http, {type IncomingHttpHeaders, type IncomingMessage} from 'node:http';
import https from 'node:https';
import {Writable, type Readable} from 'node:stream';
import zlib from 'node:zlib';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {HttpTransport} from './proxy.ts';

/** An API server response with any status code. */
export type ApiResponse = {
	readonly status: number;
	readonly contentType: string;
	/**
	 * The `Date` header in epoch milliseconds, used to compute ages by the server's clock. Null if a proxy removed it.
	 */
	readonly serverTime: number | null;
	readonly text: string;
};

/**
 * Returns `server-error` if the body is not JSON, which means that a proxy or captive portal responded instead of the
 * API server.
 */
export const parseJsonResponse = ({text, contentType}: ApiResponse, server: string): Result<unknown> => {
	try {
		return ok(JSON.parse(text));
	} catch {
		return fail(
			'server-error',
			`The response from ${server} is not JSON (${contentType === '' ? 'no content type' : contentType}).`,
			"Check the context's server address, your proxy and your VPN.",
		);
	}
};

/** `subject` completes "an unexpected response". */
export const failUnexpectedResponse = (server: string, subject: string): ReturnType<typeof fail> =>
	fail(
		'server-error',
		`The server at ${server} returned an unexpected response ${subject}.`,
		'Check the server address in the kubeconfig.',
	);

/** Receives the body of a 200 response as it arrives. The response's own text is then empty. */
export type BodyStream = {
	readonly onHeaders: () => void;
	readonly onText: (text: string) => void;
	/** Set for a watch. It replaces the request timeout, and the caller handles retries. */
	readonly watchIdleMs?: number;
};

export type HttpRequest = {
	readonly method: 'GET' | 'POST' | 'PATCH' | 'PUT' | 'DELETE';
	readonly route: HttpTransport;
	/** Path and query string, appended to `route.base`. */
	readonly path: string;
	readonly headers: http.OutgoingHttpHeaders;
	/** TLS options, credentials and, for SOCKS, the agent. */
	readonly options: https.RequestOptions;
	readonly body: string | null;
	/** Idle timeout in milliseconds; 0 means no limit. */
	readonly idle: number;
	readonly signal: AbortSignal;
	/** Called when the headers of a 200 response arrive. */
	readonly onHeaders: (() => void) | null;
	readonly onText?: BodyStream['onText'] | undefined;
};

/**
 * The decompressed response, or the reason for failure. `reused` is true if the socket had served an earlier request.
 */
export type HttpResult =
	| {
			readonly ok: true;
			readonly status: number;
			readonly headers: IncomingHttpHeaders;
			readonly body: Buffer;
			readonly wireBytes: number;
	  }
	| {readonly ok: false; readonly why: 'aborted' | 'idle' | 'too-big'}
	| {readonly ok: false; readonly why: 'network'; readonly error: Error; readonly reused: boolean};

/** Larger than any page of metadata or single resource, and within V8's limit on string length. */
const maxResponseBytes = 256 * 1024 * 1024;

/** Each chunk is a round trip to the thread pool. From 128 KiB, V8 maps new memory for each one's text. */
const gunzipChunkBytes = 96 * 1024;

/** Client-go's limit for opening a connection, which applies whatever the request timeout is. */
const dialTimeoutMs = 30_000;

/** About 25 days; Node fires a longer timer at once. */
const maxTimerMs = 2 ** 31 - 1;

/** The server sends a body in pieces of a few kilobytes. This joins those that arrive while the next stream is busy. */
const createChunkJoiner = (destination: Writable): Writable =>
	new Writable({
		highWaterMark: gunzipChunkBytes,
		writev(entries, done) {
			// The destination reports its own errors.
			destination.write(Buffer.concat(entries.map(({chunk}) => chunk as Buffer)), () => {
				done();
			});
		},
		final(done) {
			destination.end();
			done();
		},
	});

const decompressResponse = (response: IncomingMessage): Readable => {
	if (response.headers['content-encoding'] !== 'gzip') {
		return response;
	}

	const gunzip = zlib.createGunzip({chunkSize: gunzipChunkBytes});
	response.pipe(createChunkJoiner(gunzip));
	return gunzip;
};

/** Reads the response body, calling `resetIdleTimer` for every chunk and `finish` at the end. */
const readResponseBody = (
	response: IncomingMessage,
	resetIdleTimer: () => void,
	finish: (outcome: HttpResult) => void,
	onText: HttpRequest['onText'],
): void => {
	const chunks: Buffer[] = [];
	let size = 0;
	let wireBytes = 0;
	const onError = (error: Error): void => {
		finish({ok: false, why: 'network', error, reused: false});
	};

	response.on('data', (chunk: Buffer) => {
		wireBytes += chunk.length;
		resetIdleTimer();
	});
	response.on('error', onError);
	const stream = decompressResponse(response);
	stream.on('error', onError);
	if (onText !== undefined && response.statusCode === 200) {
		stream.setEncoding('utf8').on('data', (text: string) => {
			try {
				onText(text);
			} catch (error) {
				onError(error as Error);
			}
		});
		// Text that is still being decompressed must not reach the caller during a retry.
		response.once('error', () => {
			stream.removeAllListeners('data');
		});
	} else {
		stream.on('data', (chunk: Buffer) => {
			size += chunk.length;
			chunks.push(chunk);
			if (size > maxResponseBytes) {
				finish({ok: false, why: 'too-big'});
			}
		});
	}

	stream.once('end', () => {
		finish({
			ok: true,
			status: response.statusCode ?? 0,
			headers: response.headers,
			body: Buffer.concat(chunks),
			wireBytes,
		});
	});
};

/**
 * Sends one request and buffers the response. Never rejects.
 *
 * The timeout restarts whenever data arrives, so a long list over a slow link succeeds and a stalled server fails.
 */
export const sendHttpRequest = async ({
	method,
	route,
	path,
	headers,
	options,
	body,
	idle: idleTimeoutMs,
	signal,
	onHeaders,
	onText,
}: HttpRequest): Promise<HttpResult> =>
	new Promise(resolve => {
		if (signal.aborted) {
			resolve({ok: false, why: 'aborted'});
			return;
		}

		let request: http.ClientRequest;
		try {
			request = (route.secure ? https : http).request({
				...options,
				...(route.agent !== null && {agent: route.agent}),
				method,
				// Without an explicit protocol, the SOCKS agent never reuses a connection.
				protocol: route.secure ? 'https:' : 'http:',
				host: route.host,
				port: route.port,
				path: `${route.base}${path}`,
				headers: {...headers, ...route.headers},
			});
		} catch (error) {
			// Node rejected a header or certificate before sending anything.
			resolve({ok: false, why: 'network', error: error as Error, reused: false});
			return;
		}

		let dialTimer: NodeJS.Timeout | undefined;
		const finish = (outcome: HttpResult): void => {
			clearTimeout(dialTimer);
			clearTimeout(timer);
			signal.removeEventListener('abort', abort);
			if (!outcome.ok) {
				request.destroy();
			}

			resolve(outcome);
		};

		const abort = (): void => {
			finish({ok: false, why: 'aborted'});
		};

		// Without a limit the timer still runs, since it keeps the process alive while a proxy tunnel opens.
		const timer = setTimeout(
			() => {
				finish({ok: false, why: 'idle'});
			},
			idleTimeoutMs === 0 ? maxTimerMs : Math.min(idleTimeoutMs, maxTimerMs),
		);
		const resetIdleTimer = (): void => {
			clearTimeout(dialTimer);
			timer.refresh();
		};

		// Concurrent requests share a signal, and Node 20 warns about more than ten listeners.
		setMaxListeners(0, signal);
		signal.addEventListener('abort', abort);
		let isSocketReused = false;
		request.on('error', error => {
			finish({ok: false, why: 'network', error, reused: isSocketReused});
		});
		request.once('socket', socket => {
			// On a reused socket, connect listeners would never fire and would leak. Node sets `reusedSocket` only for
			// idle sockets, not for one passed directly to a queued request.
			const isHandshaking = 'secureConnecting' in socket && socket.secureConnecting === true;
			isSocketReused = request.reusedSocket || (!socket.connecting && !isHandshaking);
			if (socket.connecting) {
				dialTimer = setTimeout(() => {
					request.destroy(Object.assign(new Error('connection timed out'), {code: 'ETIMEDOUT'}));
				}, dialTimeoutMs).unref();
				socket.once('connect', resetIdleTimer);
			}

			if (isHandshaking) {
				socket.once('secureConnect', resetIdleTimer);
			}
		});
		request.once('response', response => {
			resetIdleTimer();
			if (response.statusCode === 200) {
				onHeaders?.();
			}

			readResponseBody(response, resetIdleTimer, finish, onText);
		});
		request.end(body ?? undefined);
	});
