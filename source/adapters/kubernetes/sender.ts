import {Buffer} from 'node:buffer';
import type http from 'node:http';
import type https from 'node:https';
import {isIP} from 'node:net';
import tls from 'node:tls';
import {getFileErrorCode, describeFileError} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {ConnectOptions} from './connect-options.ts';
import {sendHttpRequest, type HttpResult} from './exchange.ts';
import {buildImpersonationHeaders} from './impersonation.ts';
import {createClientKubeConfig} from './kube-config.ts';
import type {LoginState} from './login.ts';
import {untrustedCertificateCodes} from './network-problem.ts';
import {AuthenticatorError} from './problem-error.ts';
import {maxSockets, type HttpTransport} from './route.ts';

export type ApiRequest = {
	readonly method: 'GET' | 'POST' | 'PATCH' | 'PUT' | 'DELETE';
	readonly path: string;
	readonly accept: string;
	readonly body: {readonly type: string; readonly text: string} | null;
	readonly signal: AbortSignal;
	/** Called when the headers of a 200 response arrive. */
	readonly onHeaders: (() => void) | null;
};

/** Sends requests with the current credentials. */
type RequestSender = {
	readonly send: (request: ApiRequest, login: LoginState) => Promise<Result<HttpResult>>;
	/**
	 * Loads the system CAs after an untrusted certificate error. Returns true if the request should be retried with
	 * them.
	 */
	readonly trustMachine: (httpResult: HttpResult) => boolean;
	readonly close: () => void;
};

type SocksAgent = http.Agent & {keepAlive: boolean; options: https.AgentOptions};

/**
 * Fixes two defects in the Kubernetes client's SOCKS agent: it opens a connection per request, and it verifies the
 * certificate against `localhost` when the server is an IP address.
 *
 * Both fixes go on the agent, because a per-request `checkServerIdentity` prevents connection reuse.
 */
const configureSocksAgent = (agent: SocksAgent, host: string): void => {
	agent.keepAlive = true;
	agent.maxSockets = maxSockets;
	agent.options.keepAlive = true;
	agent.options.checkServerIdentity ??= (_name, certificate) => tls.checkServerIdentity(host, certificate);
};

/** Converts an exception that the Kubernetes client threw while loading certificates or credentials. */
const createCredentialError = (error: unknown): Result<never> => {
	if (error instanceof AuthenticatorError) {
		return {ok: false, problem: error.problem};
	}

	const file = (error as {readonly path?: unknown}).path;
	return fail('kubeconfig-invalid', typeof file === 'string'
		? `Cannot read ${file}, referenced by the kubeconfig: ${describeFileError(error)}.`
		: `Cannot use the credentials in the kubeconfig: ${describeFileError(error)}.`, 'Correct the kubeconfig, or sign in again.');
};

/**
 * Creates a sender that keeps one `KubeConfig` per login and gets credentials from it before each request.
 *
 * If the kubeconfig has no CA, Node's bundled CAs are tried first. The system CAs, which kubectl uses, are only a
 * fallback because loading them takes 70 ms.
 */
export const createRequestSender = ({access, requestTimeout, onExchange}: ConnectOptions, route: HttpTransport, proxy: URL | null): RequestSender => {
	const {origin} = new URL(access.server);
	let client: {readonly login: LoginState; readonly config: ReturnType<typeof createClientKubeConfig>} | null = null;
	const hasExplicitTlsTrust = access.cluster.caData !== null || access.cluster.caFile !== null || access.cluster.insecure;
	let systemCertificates: readonly string[] | null = null;
	let socksAgent: SocksAgent | null = null;
	const headers = {
		'user-agent': 'helm-triage',
		...!access.cluster.disableCompression && {'accept-encoding': 'gzip'},
		...buildImpersonationHeaders(access.user.impersonate),
	};

	const buildRequestOptions = async (login: LoginState, signal: AbortSignal): Promise<https.RequestOptions> => {
		if (client?.login !== login) {
			client = {login, config: createClientKubeConfig(login.access, login.source, proxy)};
		}

		// Without this timeout, the SOCKS agent waits 30 s for an unresponsive proxy and keeps the process alive.
		const options: https.RequestOptions = {headers: {}, signal, ...route.agent === null && {timeout: requestTimeout}};
		await client.config.applyToHTTPSOptions(options);
		delete options.signal;
		// Go trusts any certificate in the CA bundle; OpenSSL by default only a self-signed root.
		options.allowPartialTrustChain = true;
		if (isIP(access.cluster.tlsServerName ?? '') !== 0) {
			// SNI cannot carry an IP address. The agent still verifies the certificate against it.
			options.servername = '';
		}

		if (route.agent === null) {
			socksAgent = options.agent as SocksAgent;
			configureSocksAgent(socksAgent, access.cluster.tlsServerName ?? route.host);
		}

		return systemCertificates === null ? options : {...options, ca: [...systemCertificates]};
	};

	return {
		async send({method, path, accept, body, signal, onHeaders}, login) {
			let options: https.RequestOptions;
			try {
				options = await buildRequestOptions(login, signal);
			} catch (error) {
				return createCredentialError(error);
			}

			const started = performance.now();
			const httpResult = await sendHttpRequest({
				method,
				route,
				path,
				headers: {
					...options.headers as http.OutgoingHttpHeaders,
					...headers,
					accept,
					// Node sets neither Content-Length nor chunked encoding on a DELETE, so the server would ignore the
					// body.
					...body !== null && {'content-type': body.type, 'content-length': Buffer.byteLength(body.text)},
				},
				options,
				body: body?.text ?? null,
				idle: requestTimeout,
				signal,
				onHeaders,
			});
			onExchange?.({
				method,
				url: `${origin}${path}`,
				status: httpResult.ok ? httpResult.status : null,
				ms: Math.round(performance.now() - started),
				bytes: httpResult.ok ? httpResult.wireBytes : 0,
			});
			return ok(httpResult);
		},
		trustMachine(httpResult) {
			if (hasExplicitTlsTrust || systemCertificates !== null || httpResult.ok || httpResult.why !== 'network' || !untrustedCertificateCodes.has(getFileErrorCode(httpResult.error) ?? '')) {
				return false;
			}

			systemCertificates = [...tls.getCACertificates('system'), ...tls.getCACertificates('extra')];
			return systemCertificates.length > 0;
		},
		close() {
			route.agent?.destroy();
			socksAgent?.destroy();
		},
	};
};
