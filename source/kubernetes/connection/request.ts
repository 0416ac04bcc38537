import {Buffer} from 'node:buffer';
import type http from 'node:http';
import type https from 'node:https';
import {isIP} from 'node:net';
import tls from 'node:tls';
import {KubeConfig} from '@kubernetes/client-node/dist/config.js';
import {describeFileError, getFileErrorCode} from '../../shared/files.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import type {CredentialSource} from '../auth/credentials.ts';
import type {LoginState} from '../auth/login.ts';
import type {ClusterAccess} from '../kubeconfig/access.ts';
import type {Impersonation} from '../kubeconfig/parse.ts';
import {sendHttpRequest, type BodyStream, type HttpRequest, type HttpResult} from '../http/exchange.ts';
import {untrustedCertificateCodes} from '../http/network-errors.ts';
import type {ConnectOptions} from '../http/options.ts';
import {maxSockets, type HttpTransport} from '../http/proxy.ts';

const percentEncode = (character: string): string =>
	[...Buffer.from(character)].map(byte => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');

// Punctuation allowed in a header name (an RFC 9110 token), excluding `%`.
const headerNamePunctuation: ReadonlySet<string> = new Set("!#$&'*+-.^_`|~");

/**
 * Percent-encodes an `as-user-extra` key for use in a header name, as client-go does (`transport/round_trippers.go`).
 */
const escapeHeaderKey = (key: string): string =>
	Array.from(key, character =>
		/[0-9a-z]/iu.test(character) || headerNamePunctuation.has(character) ? character : percentEncode(character),
	).join('');

/** Returns no headers unless a user is being impersonated. */
const buildImpersonationHeaders = ({
	user,
	uid,
	groups,
	extra,
}: Impersonation): Readonly<Record<string, string | readonly string[]>> =>
	user === null
		? {}
		: {
				'Impersonate-User': user,
				...(uid !== null && {'Impersonate-Uid': uid}),
				...(groups.length > 0 && {'Impersonate-Group': groups}),
				...Object.fromEntries(
					Object.entries(extra).map(([key, values]) => [`Impersonate-Extra-${escapeHeaderKey(key)}`, values]),
				),
			};

/**
 * Carries an AppError through the Kubernetes client, whose authenticators can only report failure by throwing. The
 * request sender unwraps it.
 */
class AuthenticatorError extends Error {
	override readonly name = 'AuthenticatorError';
	readonly problem: AppError;

	constructor(problem: AppError) {
		super(problem.message);
		this.problem = problem;
	}
}

/** The name under which our authenticator is registered with the Kubernetes client. It is never sent or stored. */
const customAuthProviderName = 'helm-triage';

type Headers = Readonly<Record<string, string>>;

/** Rewrites `socks5:` to `socks5h:` so that the proxy resolves host names, as it does for Go clients. */
const toSocksProxyUrl = (proxy: URL | null): string | undefined =>
	proxy?.protocol.startsWith('socks') === true ? proxy.href.replace(/^socks5:/u, 'socks5h:') : undefined;

/**
 * Builds the Kubernetes client's `KubeConfig` for one cluster and user.
 *
 * The client's own loader is not used because it lacks features of kubectl: missing files in `KUBECONFIG`, entries
 * defined in two files, `tokenFile` and impersonated groups. This also works around the client rejecting plain HTTP
 * unless TLS verification is off, and ignoring the CA of a context without a user.
 *
 * As in client-go, inline data takes precedence over files. Renewable credentials come from a custom authenticator,
 * which throws `AuthenticatorError` on failure.
 */
const createClientKubeConfig = (
	{server, cluster, user}: ClusterAccess,
	source: CredentialSource | null,
	proxy: URL | null,
): KubeConfig => {
	const secure = server.startsWith('https:');
	const config = new KubeConfig();
	config.addAuthenticator({
		isAuthProvider: candidate =>
			(candidate.authProvider as {name: string} | undefined)?.name === customAuthProviderName,
		async applyAuthentication(_user, request) {
			const options = request as https.RequestOptions;
			const credential = await source!.get(options.signal!);
			if (!credential.ok) {
				throw new AuthenticatorError(credential.problem);
			}

			const {token, certificate} = credential.value;
			Object.assign(options, certificate ?? {});
			if (token !== null) {
				options.headers = {...(options.headers as Headers), Authorization: `Bearer ${token}`};
			}
		},
	});
	const proxyUrl = toSocksProxyUrl(proxy);
	config.loadFromOptions({
		clusters: [
			{
				name: 'cluster',
				server,
				skipTLSVerify: cluster.insecure || !secure,
				...(cluster.tlsServerName !== null &&
					isIP(cluster.tlsServerName) === 0 && {tlsServerName: cluster.tlsServerName}),
				...(cluster.caData === null
					? cluster.caFile !== null && {caFile: cluster.caFile}
					: {caData: cluster.caData}),
				...(proxyUrl !== undefined && {proxyUrl}),
			},
		],
		users: [
			{
				name: 'user',
				...(secure && {
					...(user.certData === null
						? user.certFile !== null && {certFile: user.certFile}
						: {certData: user.certData}),
					...(user.keyData === null
						? user.keyFile !== null && {keyFile: user.keyFile}
						: {keyData: user.keyData}),
					...(user.tokenFile === null && user.token !== null && {token: user.token}),
					...((user.username !== null || user.password !== null) && {
						username: user.username ?? '',
						password: user.password ?? '',
					}),
				}),
				...(source !== null && {authProvider: {name: customAuthProviderName}}),
			},
		],
		contexts: [{name: 'context', cluster: 'cluster', user: 'user'}],
		currentContext: 'context',
	});
	return config;
};

export type ApiRequest = Pick<HttpRequest, 'method' | 'path' | 'signal' | 'onHeaders'> & {
	readonly accept: string;
	readonly body: {readonly type: string; readonly text: string} | null;
	readonly stream?: BodyStream | undefined;
};

export const applyPatchContentType = 'application/apply-patch+yaml';

/**
 * Whether the request can change the cluster. A dry run cannot, and neither can a self-subject review, which the API
 * server answers without storing anything.
 */
export const isWriteRequest = ({method, path}: ApiRequest): boolean =>
	method !== 'GET' && !path.endsWith('dryRun=All') && !/^\/apis\/auth\w+\.k8s\.io\/v1\/selfsubject/u.test(path);

/** Sends requests with the current credentials. */
export type RequestSender = {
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
	return fail(
		'kubeconfig-invalid',
		typeof file === 'string'
			? `Cannot read ${file}, referenced by the kubeconfig: ${describeFileError(error)}.`
			: `Cannot use the credentials in the kubeconfig: ${describeFileError(error)}.`,
		'Correct the kubeconfig, or sign in again.',
	);
};

/**
 * Creates a sender that keeps one `KubeConfig` per login and gets credentials from it before each request.
 *
 * If the kubeconfig has no CA, Node's bundled CAs are tried first. The system CAs, which kubectl uses, are only a
 * fallback because loading them takes 70 ms.
 */
export const createRequestSender = (
	{access, requestTimeout, onExchange}: ConnectOptions,
	route: HttpTransport,
	proxy: URL | null,
): RequestSender => {
	const {origin} = new URL(access.server);
	let client: {readonly login: LoginState; readonly config: ReturnType<typeof createClientKubeConfig>} | null = null;
	const hasExplicitTlsTrust =
		access.cluster.caData !== null || access.cluster.caFile !== null || access.cluster.insecure;
	let systemCertificates: readonly string[] | null = null;
	let socksAgent: SocksAgent | null = null;
	const headers = {
		'user-agent': 'helm-triage',
		...(!access.cluster.disableCompression && {'accept-encoding': 'gzip'}),
		...buildImpersonationHeaders(access.user.impersonate),
	};

	const buildRequestOptions = async (login: LoginState, signal: AbortSignal): Promise<https.RequestOptions> => {
		if (client?.login !== login) {
			client = {login, config: createClientKubeConfig(login.access, login.source, proxy)};
		}

		// Without this timeout, the SOCKS agent waits 30 s for an unresponsive proxy and keeps the process alive.
		const options: https.RequestOptions = {
			headers: {},
			signal,
			...(route.agent === null && {timeout: requestTimeout}),
		};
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
		async send({method, path, accept, body, signal, onHeaders, stream}, login) {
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
					...(options.headers as http.OutgoingHttpHeaders),
					...headers,
					accept,
					// Node sets neither Content-Length nor chunked encoding on a DELETE, so the server would ignore the
					// body.
					...(body !== null && {'content-type': body.type, 'content-length': Buffer.byteLength(body.text)}),
				},
				options,
				body: body?.text ?? null,
				idle: stream?.watchIdleMs ?? requestTimeout,
				onText: stream?.onText,
				signal,
				onHeaders,
			});
			if (!httpResult.ok && httpResult.why === 'idle') {
				// After a network change, the pooled connections are dead too, and each would cost another timeout.
				for (const socket of Object.values((route.agent ?? socksAgent)?.freeSockets ?? {}).flat()) {
					socket?.destroy();
				}
			}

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
			if (
				hasExplicitTlsTrust ||
				systemCertificates !== null ||
				httpResult.ok ||
				httpResult.why !== 'network' ||
				!untrustedCertificateCodes.has(getFileErrorCode(httpResult.error) ?? '')
			) {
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
