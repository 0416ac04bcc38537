import {systemClock} from '../../shared/clock.ts';
import {getFileErrorCode} from '../../shared/files.ts';
import {ok, type Result} from '../../shared/result.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {createLogin, type Login} from '../auth/login.ts';
import type {ApiResponse, BodyStream, HttpResult} from '../http/exchange.ts';
import {createRequestError, type RequestDestination} from '../http/network-errors.ts';
import type {ConnectOptions} from '../http/options.ts';
import {chooseProxy, createHttpTransport} from '../http/proxy.ts';
import {applyPatchContentType, createRequestSender, isWriteRequest, type ApiRequest} from './request.ts';
import {createOutageTracker, createRestartAwareSender} from './restart.ts';

/** Client-go's limit, for `Retry-After` and reset connections. */
const maxRetries = 10;
const maxRetriesWithoutRetryAfter = 3;
const resetDelayMs = 250;

// Caps `Retry-After`, because a user is waiting.
const maxRetryDelayMs = 10_000;

/**
 * Returns the delay before retrying a read, or null if it should not be retried.
 *
 * Retries 429, 502, 503 and 504, and like client-go any 5xx with `Retry-After`. A failure on a reused connection is
 * retried immediately, because servers close idle ones. A reset on a new connection is retried after a pause.
 */
const getReadRetryDelayMs = (outcome: HttpResult, attempt: number): number | null => {
	if (attempt > maxRetries) {
		return null;
	}

	if (!outcome.ok) {
		if (outcome.why !== 'network') {
			return null;
		}

		const isReset = ['ECONNRESET', 'EPIPE'].includes(getFileErrorCode(outcome.error) ?? '');
		return outcome.reused ? 0 : isReset ? resetDelayMs : null;
	}

	const retryAfter = outcome.headers['retry-after'];
	const seconds = retryAfter !== undefined && /^\d{1,6}$/u.test(retryAfter) ? Number(retryAfter) : null;
	const isRetryable =
		seconds === null
			? [429, 502, 503, 504].includes(outcome.status) && attempt <= maxRetriesWithoutRetryAfter
			: outcome.status === 429 || outcome.status >= 500;
	return isRetryable ? Math.min(seconds === null ? 250 * 2 ** (attempt - 1) : seconds * 1000, maxRetryDelayMs) : null;
};

/**
 * Returns the delay before retrying a write, or null if it should not be retried. Only a 429 guarantees that the server
 * did not process it; other failures require rereading the resource.
 */
const getWriteRetryDelayMs = (outcome: HttpResult, attempt: number): number | null =>
	outcome.ok && outcome.status === 429 ? getReadRetryDelayMs(outcome, attempt) : null;

/** The HTTP client for all requests to the API server. */
export type Connection = {
	readonly server: string;
	readonly login: Login;
	/**
	 * Sends a GET request, accepting gzip. Retries when the server is busy, and once with renewed credentials after a
	 * 401.
	 *
	 * `onHeaders` is called when a successful response starts, and again if it is retried. A response with any HTTP
	 * status is an ok result.
	 *
	 * Errors: `unreachable`, `timed-out`, `interrupted`, `server-error`, and `unauthorized` or `kubeconfig-invalid` for
	 * unusable credentials.
	 */
	readonly get: (
		path: string,
		accept: string,
		signal: AbortSignal,
		listener: BodyStream['onHeaders'] | BodyStream | null,
	) => Promise<Result<ApiResponse>>;
	/**
	 * Sends a write with `dryRun=All`. It changes nothing, so retries and errors are the same as for `get`. The API
	 * server ignores the query of a deletion that has a body, so that body must set `dryRun` too.
	 */
	readonly dryRunWrite: (request: ApiWriteRequest, signal: AbortSignal) => Promise<Result<ApiResponse>>;
	/**
	 * Sends a write with a JSON body. It takes no abort signal because a sent write cannot be canceled.
	 *
	 * Only requests that the server did not process are retried: after a 429, and once with renewed credentials after a
	 * 401. Errors are the same as for `get`. After `unreachable`, `timed-out` or a 5xx status, the write may or may not
	 * have been applied.
	 */
	readonly write: (request: ApiWriteRequest) => Promise<Result<ApiResponse>>;
	/**
	 * Submits a review of the current user's permissions or identity. The server does not store reviews. Errors are the
	 * same as for `get`.
	 */
	readonly review: (
		kind: 'selfsubjectrulesreviews' | 'selfsubjectaccessreviews' | 'selfsubjectreviews',
		text: string,
		signal: AbortSignal,
	) => Promise<Result<ApiResponse>>;
	/** Closes all sockets. */
	readonly close: () => void;
};

/** A write to one resource. A `PATCH` is a JSON Patch unless `isApply` makes it a server-side apply. */
export type ApiWriteRequest = {
	readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE';
	readonly path: string;
	readonly text: string;
	readonly isApply?: boolean;
};

function toApiRequest({method, path, text, isApply = false}: ApiWriteRequest, signal: AbortSignal): ApiRequest {
	const patchType = isApply ? applyPatchContentType : 'application/json-patch+json';
	const body = {type: method === 'PATCH' ? patchType : 'application/json', text};
	return {method, path, accept: 'application/json', body, signal, onHeaders: null};
}

const uncancelableRequest = new AbortController();

const redactProxyUrl = (proxy: URL | null): string | null =>
	proxy === null ? null : `${proxy.protocol}//${proxy.host}`;

const toApiResponse = ({status, headers, body}: HttpResult & {readonly ok: true}): ApiResponse => ({
	status,
	contentType: headers['content-type'] ?? '',
	serverTime: parseTimestamp(headers.date ?? null),
	text: body.toString('utf8'),
});

const maxRedirects = 10;

/**
 * The path to repeat a redirected request at; null if it must not be followed. Credentials never leave the server's
 * origin.
 */
const getRedirectPath = (httpResult: HttpResult, method: ApiRequest['method'], from: URL): string | null => {
	if (!httpResult.ok || httpResult.headers.location === undefined) {
		return null;
	}

	const to = URL.parse(httpResult.headers.location, from.href);
	// A redirect that dropped `dryRun=All` from the query would turn a dry run into a write.
	const isSafe =
		method === 'GET'
			? [301, 302, 303, 307, 308].includes(httpResult.status)
			: [307, 308].includes(httpResult.status) && to?.search === from.search;
	return isSafe && to?.origin === from.origin ? `${to.pathname}${to.search}` : null;
};

/** A gateway rejects an expired client certificate during the TLS handshake, where the API server would answer 401. */
const isCredentialRejected = (httpResult: HttpResult): boolean =>
	httpResult.ok
		? httpResult.status === 401
		: httpResult.why === 'network' &&
			/alert (?:bad certificate|certificate|unknown ca)/u.test(httpResult.error.message);

/**
 * Creates the session's connection, with one `KubeConfig`, keep-alive agent and timeout. Sends no requests.
 *
 * Fails with `kubeconfig-invalid` for an unusable proxy or auth-provider.
 */
export const connect = (options: ConnectOptions): Result<Connection> => {
	const {access, environment, requestTimeout} = options;
	const proxy = chooseProxy(access.server, access.cluster.proxyUrl, environment);
	if (!proxy.ok) {
		return proxy;
	}

	const login = createLogin(options);
	if (!login.ok) {
		return login;
	}

	const server = new URL(access.server);
	const destination: RequestDestination = {
		server: access.server,
		proxy: redactProxyUrl(proxy.value),
		idle: requestTimeout,
	};
	const sender = createRequestSender(
		options,
		createHttpTransport(server, proxy.value, requestTimeout, access.cluster.tlsServerName),
		proxy.value,
	);
	const sleep = options.sleep ?? systemClock.sleep;
	const trackOutage = createOutageTracker(requestTimeout);
	const basePath = server.pathname.replace(/\/$/u, '');
	const send = createRestartAwareSender(sender.send, `${basePath}/readyz`, sleep);

	const sendWithRetries = async (request: ApiRequest): Promise<Result<ApiResponse>> => {
		const {watchIdleMs} = request.stream ?? {};
		let renewed = false;
		let redirects = 0;
		let path = basePath + request.path;
		for (let attempt = 1; ; attempt += 1) {
			const state = login.value.current();
			const sent = await send({...request, path}, state);
			if (!sent.ok) {
				return sent;
			}

			const httpResult = sent.value;
			const outageDelay = trackOutage(httpResult, attempt - redirects);
			const delay = isWriteRequest(request)
				? getWriteRetryDelayMs(httpResult, attempt - redirects)
				: (getReadRetryDelayMs(httpResult, attempt - redirects) ?? outageDelay);
			const redirect = getRedirectPath(httpResult, request.method, new URL(`${server.origin}${path}`));
			if (redirect !== null && redirects < maxRedirects) {
				path = redirect;
				redirects += 1;
			} else if (delay !== null && (delay === 0 || watchIdleMs === undefined)) {
				await sleep(delay, request.signal);
			} else if (isCredentialRejected(httpResult) && !renewed && login.value.renew(state)) {
				renewed = true;
			} else if (!sender.trustMachine(httpResult)) {
				return httpResult.ok
					? ok(toApiResponse(httpResult))
					: {
							ok: false,
							problem: createRequestError(httpResult, {
								...destination,
								idle: watchIdleMs ?? requestTimeout,
							}),
						};
			}
		}
	};

	return ok({
		server: access.server,
		login: login.value,
		get: async (path, accept, signal, listener) =>
			sendWithRetries({
				method: 'GET',
				path,
				accept,
				body: null,
				signal,
				...(listener === null || typeof listener === 'function'
					? {onHeaders: listener}
					: {onHeaders: listener.onHeaders, stream: listener}),
			}),
		dryRunWrite: async ({path, ...request}, signal) =>
			sendWithRetries(
				toApiRequest({...request, path: `${path}${path.includes('?') ? '&' : '?'}dryRun=All`}, signal),
			),
		write: async request => sendWithRetries(toApiRequest(request, uncancelableRequest.signal)),
		review: async (kind, text, signal) =>
			sendWithRetries({
				method: 'POST',
				path: `/apis/${kind === 'selfsubjectreviews' ? 'authentication' : 'authorization'}.k8s.io/v1/${kind}`,
				accept: 'application/json',
				body: {type: 'application/json', text},
				signal,
				onHeaders: null,
			}),
		close: sender.close,
	});
};
