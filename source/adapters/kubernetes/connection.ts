import {setTimeout as wait} from 'node:timers/promises';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Answer} from './answer.ts';
import type {ConnectOptions} from './connect-options.ts';
import type {Exchanged} from './exchange.ts';
import {createLogin, type Login} from './login.ts';
import {exchangeProblem, type Destination} from './network-problem.ts';
import {chooseProxy} from './proxy.ts';
import {retryDelay, writeDelay} from './retry.ts';
import {createRoute} from './route.ts';
import {createSender, type Asking} from './sender.ts';

/** The HTTP client for all requests to the API server. */
export type Connection = {
	readonly server: string;
	readonly login: Login;
	/**
	 * Sends a GET request, accepting gzip. Retries when the server is busy, and once with renewed credentials after a
	 * 401.
	 *
	 * `onHeaders` is called when a successful response starts. A response with any HTTP status is an ok result.
	 *
	 * Errors: `unreachable`, `timed-out`, `interrupted`, `server-error`, and `unauthorized` or `kubeconfig-invalid` for
	 * unusable credentials.
	 */
	readonly get: (path: string, accept: string, signal: AbortSignal, onHeaders: (() => void) | null) => Promise<Result<Answer>>;
	/**
	 * Sends a server-side apply of the JSON in `text`, always with `dryRun=All`. It changes nothing, so retries and
	 * errors are the same as for `get`.
	 */
	readonly dryRunApply: (path: string, query: Readonly<Record<string, string>>, text: string, signal: AbortSignal) => Promise<Result<Answer>>;
	/**
	 * Sends a write with a JSON body. It takes no abort signal because a sent write cannot be canceled.
	 *
	 * Only requests that the server did not process are retried: after a 429, and once with renewed credentials after a
	 * 401. Errors are the same as for `get`. After `unreachable`, `timed-out` or a 5xx status, the write may or may not
	 * have been applied.
	 */
	readonly write: (writing: Writing) => Promise<Result<Answer>>;
	/**
	 * Submits a review of the current user's permissions or identity. The server does not store reviews. Errors are the
	 * same as for `get`.
	 */
	readonly review: (kind: 'selfsubjectrulesreviews' | 'selfsubjectaccessreviews' | 'selfsubjectreviews', text: string, signal: AbortSignal) => Promise<Result<Answer>>;
	/** Closes all sockets. */
	readonly close: () => void;
};

/** A write to one resource. `PATCH` bodies use JSON Patch. */
export type Writing = {readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE'; readonly path: string; readonly text: string};

const realSleep = async (milliseconds: number, signal: AbortSignal): Promise<void> => {
	try {
		await wait(milliseconds, undefined, {signal});
	} catch {
		// The next request reports the abort.
	}
};

const never = new AbortController();

const applyPatch = 'application/apply-patch+yaml';

/** Server-side apply is only ever sent as a dry run, so it does not count as a write. */
const isWrite = ({method, body}: Asking): boolean => method !== 'GET' && body?.type !== applyPatch;

const withoutCredentials = (proxy: URL | null): string | null => proxy === null ? null : `${proxy.protocol}//${proxy.host}`;

const answerOf = ({status, headers, body}: Exchanged & {readonly ok: true}): Answer => {
	const date = Date.parse(headers.date ?? '');
	return {
		status,
		contentType: headers['content-type'] ?? '',
		serverTime: Number.isNaN(date) ? null : date,
		text: body.toString('utf8'),
	};
};

const maxRedirects = 10;

/** The path to repeat a redirected request at; null if it must not be followed. Credentials never leave the server's origin. */
const redirectPath = (exchanged: Exchanged, method: Asking['method'], from: URL): string | null => {
	if (!exchanged.ok || exchanged.headers.location === undefined) {
		return null;
	}

	const to = URL.parse(exchanged.headers.location, from.href);
	// A redirect that dropped `dryRun=All` from the query would turn a dry run into a write.
	const isSafe = method === 'GET' ? [301, 302, 303, 307, 308].includes(exchanged.status) : [307, 308].includes(exchanged.status) && to?.search === from.search;
	return isSafe && to?.origin === from.origin ? `${to.pathname}${to.search}` : null;
};

/** A gateway rejects an expired client certificate during the TLS handshake, where the API server would answer 401. */
const isCredentialRejected = (exchanged: Exchanged): boolean => exchanged.ok
	? exchanged.status === 401
	: exchanged.why === 'network' && /alert (?:bad certificate|certificate|unknown ca)/v.test(exchanged.error.message);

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
	const destination: Destination = {server: access.server, proxy: withoutCredentials(proxy.value), idle: requestTimeout};
	const sender = createSender(options, createRoute(server, proxy.value, requestTimeout, access.cluster.tlsServerName), proxy.value);
	const sleep = options.sleep ?? realSleep;
	const ask = async (asking: Asking): Promise<Result<Answer>> => {
		let renewed = false;
		let redirects = 0;
		let path = `${server.pathname.replace(/\/$/v, '')}${asking.path}`;
		for (let attempt = 1; ; attempt += 1) {
			const state = login.value.current();
			const sent = await sender.send({...asking, path}, state);
			if (!sent.ok) {
				return sent;
			}

			const exchanged = sent.value;
			const delay = isWrite(asking) ? writeDelay(exchanged, attempt - redirects) : retryDelay(exchanged, attempt - redirects);
			const redirect = redirectPath(exchanged, asking.method, new URL(`${server.origin}${path}`));
			if (redirect !== null && redirects < maxRedirects) {
				path = redirect;
				redirects += 1;
			} else if (delay !== null) {
				await sleep(delay, asking.signal);
			} else if (isCredentialRejected(exchanged) && !renewed && login.value.renew(state)) {
				renewed = true;
			} else if (!sender.trustMachine(exchanged)) {
				return exchanged.ok ? ok(answerOf(exchanged)) : {ok: false, problem: exchangeProblem(exchanged, destination)};
			}
		}
	};

	return ok({
		server: access.server,
		login: login.value,
		get: async (path, accept, signal, onHeaders) => ask({
			method: 'GET',
			path,
			accept,
			body: null,
			signal,
			onHeaders,
		}),
		dryRunApply: async (path, query, text, signal) => ask({
			method: 'PATCH',
			path: `${path}?${new URLSearchParams({...query, dryRun: 'All'}).toString()}`,
			accept: 'application/json',
			body: {type: applyPatch, text},
			signal,
			onHeaders: null,
		}),
		write: async ({method, path, text}) => ask({
			method,
			path,
			accept: 'application/json',
			body: {type: method === 'PATCH' ? 'application/json-patch+json' : 'application/json', text},
			signal: never.signal,
			onHeaders: null,
		}),
		review: async (kind, text, signal) => ask({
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
