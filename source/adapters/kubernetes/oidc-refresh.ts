import {Buffer} from 'node:buffer';
import {readFileSync} from 'node:fs';
import {describeFileError} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {sendHttpRequest, type HttpResult} from './exchange.ts';
import {createRequestError} from './network-problem.ts';
import {chooseProxy} from './proxy.ts';
import {createHttpTransport} from './route.ts';

type OidcRequestContext = {readonly environment: Readonly<Record<string, string | undefined>>; readonly signal: AbortSignal};
type OidcConfig = Readonly<Record<string, string>>;

/** `refreshToken` is null if the issuer did not rotate it. */
export type RenewedTokens = {readonly idToken: string; readonly refreshToken: string | null};

const oidcIdleTimeoutMs = 10_000;

type IssuerResponse = HttpResult & {readonly ok: true};

type TokenRequest = {readonly form: URLSearchParams; readonly authorization: string | null};

/** Sends one request to the issuer, using the proxy from the environment and the issuer CA from the kubeconfig. */
const sendIssuerRequest = async (address: string, tokenRequest: TokenRequest | null, ca: Buffer | null, {environment, signal}: OidcRequestContext): Promise<Result<IssuerResponse>> => {
	const url = URL.parse(address);
	if (url === null || !['https:', 'http:'].includes(url.protocol)) {
		return fail('kubeconfig-invalid', `"${address}" is not a valid OIDC issuer URL.`, 'Correct idp-issuer-url in the kubeconfig.');
	}

	const proxy = chooseProxy(url.origin, null, environment);
	if (!proxy.ok) {
		return proxy;
	}

	const route = createHttpTransport(new URL(url.origin), proxy.value, oidcIdleTimeoutMs);
	const httpResult = await sendHttpRequest({
		method: tokenRequest === null ? 'GET' : 'POST',
		route,
		path: `${url.pathname}${url.search}`,
		headers: {
			accept: 'application/json',
			...tokenRequest !== null && {'content-type': 'application/x-www-form-urlencoded'},
			...(tokenRequest?.authorization ?? null) !== null && {authorization: tokenRequest!.authorization!},
		},
		options: ca === null ? {} : {ca, allowPartialTrustChain: true},
		body: tokenRequest === null ? null : tokenRequest.form.toString(),
		idle: oidcIdleTimeoutMs,
		signal,
		onHeaders: null,
	});
	route.agent?.destroy();
	if (httpResult.ok) {
		return ok(httpResult);
	}

	const problem = createRequestError(httpResult, {server: url.origin, proxy: null, idle: oidcIdleTimeoutMs});
	return {ok: false, problem: {...problem, message: problem.message.replace('the cluster at', 'the OIDC issuer at').replace('The cluster at', 'The OIDC issuer at')}};
};

const readIssuerCa = (config: OidcConfig): Result<Buffer | null> => {
	const data = config['idp-certificate-authority-data'] ?? '';
	if (data !== '') {
		return ok(Buffer.from(data, 'base64'));
	}

	const file = config['idp-certificate-authority'] ?? '';
	try {
		return ok(file === '' ? null : readFileSync(file));
	} catch (error) {
		return fail('kubeconfig-invalid', `Cannot read the issuer's certificate authority ${file}: ${describeFileError(error)}.`, 'Correct the kubeconfig.');
	}
};

const parseIssuerResponse = ({body}: IssuerResponse): Readonly<Record<string, unknown>> => {
	try {
		return JSON.parse(body.toString('utf8')) as Readonly<Record<string, unknown>>;
	} catch {
		return {};
	}
};

/**
 * Like Go's oauth2 package, tries client credentials in the Authorization header first, then in the form body. A client
 * without a secret uses only the form.
 */
const buildTokenRequests = (config: OidcConfig): readonly TokenRequest[] => {
	const id = config['client-id'] ?? '';
	const secret = config['client-secret'] ?? '';
	const grant = {grant_type: 'refresh_token', refresh_token: config['refresh-token']!};
	const formRequest: TokenRequest = {form: new URLSearchParams({...grant, client_id: id, ...secret !== '' && {client_secret: secret}}), authorization: null};
	const basic = Buffer.from(`${encodeURIComponent(id)}:${encodeURIComponent(secret)}`).toString('base64');
	return secret === '' ? [formRequest] : [{form: new URLSearchParams(grant), authorization: `Basic ${basic}`}, formRequest];
};

/**
 * Exchanges the kubeconfig's refresh-token for new tokens (OpenID Connect discovery, then RFC 6749 section 6).
 *
 * The Kubernetes client's implementation is not used because it omits the client secret and refreshes on every request
 * after the first. `unauthorized` errors carry a clause for the caller to append; other errors are full sentences.
 */
export const refreshTokens = async (config: OidcConfig, context: OidcRequestContext): Promise<Result<RenewedTokens>> => {
	const ca = readIssuerCa(config);
	if (!ca.ok) {
		return ca;
	}

	const issuer = (config['idp-issuer-url'] ?? '').replace(/\/$/v, '');
	const discovered = await sendIssuerRequest(`${issuer}/.well-known/openid-configuration`, null, ca.value, context);
	if (!discovered.ok) {
		return discovered;
	}

	const endpoint = parseIssuerResponse(discovered.value)['token_endpoint'];
	if (typeof endpoint !== 'string') {
		return fail('unauthorized', `the issuer ${issuer} did not provide a token endpoint (status ${discovered.value.status})`);
	}

	let rejectionReason = '';
	for (const tokenRequest of buildTokenRequests(config)) {
		const response = await sendIssuerRequest(endpoint, tokenRequest, ca.value, context);
		if (!response.ok) {
			return response;
		}

		const tokens = parseIssuerResponse(response.value);
		if (response.value.status === 200) {
			const {id_token: idToken, refresh_token: refreshToken} = tokens;
			return typeof idToken === 'string'
				? ok({idToken, refreshToken: typeof refreshToken === 'string' && refreshToken !== '' ? refreshToken : null})
				: fail('unauthorized', `the issuer ${issuer} returned no id-token`);
		}

		rejectionReason = typeof tokens['error'] === 'string' ? tokens['error'] : `status ${response.value.status}`;
	}

	return fail('unauthorized', `the issuer ${issuer} rejected the request (${rejectionReason})`);
};
