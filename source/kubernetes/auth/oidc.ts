import {Buffer} from 'node:buffer';
import {accessSync, closeSync, constants, openSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import type {Environment} from '../../shared/directories.ts';
import {describeFileError} from '../../shared/files.ts';
import {asMapping, asNonEmptyString, parseJson, type ApiObject} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {sendHttpRequest, type HttpResult} from '../http/exchange.ts';
import {createRequestError} from '../http/network-errors.ts';
import {chooseProxy, createHttpTransport} from '../http/proxy.ts';
import {readKubeconfigText} from '../kubeconfig/load.ts';
import {parseKubeconfig, type AuthProvider} from '../kubeconfig/parse.ts';
import type {Credential} from './exec-credential.ts';

type OidcRequestContext = {readonly environment: Environment; readonly signal: AbortSignal};
type OidcConfig = Readonly<Record<string, string>>;

/** `refreshToken` is null if the issuer did not rotate it. */
type RenewedTokens = {readonly idToken: string; readonly refreshToken: string | null};

const oidcIdleTimeoutMs = 10_000;

type IssuerResponse = HttpResult & {readonly ok: true};

type TokenRequest = {readonly form: URLSearchParams; readonly authorization: string | null};

/** Sends one request to the issuer, using the proxy from the environment and the issuer CA from the kubeconfig. */
const sendIssuerRequest = async (
	address: string,
	tokenRequest: TokenRequest | null,
	ca: Buffer | null,
	{environment, signal}: OidcRequestContext,
): Promise<Result<IssuerResponse>> => {
	const url = URL.parse(address);
	if (url === null || !['https:', 'http:'].includes(url.protocol)) {
		return fail(
			'kubeconfig-invalid',
			`"${address}" is not a valid OIDC issuer URL.`,
			'Correct idp-issuer-url in the kubeconfig.',
		);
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
			...(tokenRequest !== null && {'content-type': 'application/x-www-form-urlencoded'}),
			...((tokenRequest?.authorization ?? null) !== null && {authorization: tokenRequest!.authorization!}),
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

	const destination = {server: url.origin, peer: 'OIDC issuer', proxy: null, idle: oidcIdleTimeoutMs};
	return {ok: false, problem: createRequestError(httpResult, destination)};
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
		return fail(
			'kubeconfig-invalid',
			`Cannot read the issuer's certificate authority ${file}: ${describeFileError(error)}.`,
			'Correct the kubeconfig.',
		);
	}
};

const parseIssuerResponse = ({body}: IssuerResponse): ApiObject => asMapping(parseJson(body.toString('utf8')));

/**
 * Like Go's oauth2 package, tries client credentials in the Authorization header first, then in the form body. A client
 * without a secret uses only the form.
 */
const buildTokenRequests = (config: OidcConfig): readonly TokenRequest[] => {
	const id = config['client-id'] ?? '';
	const secret = config['client-secret'] ?? '';
	const grant = {grant_type: 'refresh_token', refresh_token: config['refresh-token']!};
	const formRequest: TokenRequest = {
		form: new URLSearchParams({...grant, client_id: id, ...(secret !== '' && {client_secret: secret})}),
		authorization: null,
	};
	const basic = Buffer.from(`${encodeURIComponent(id)}:${encodeURIComponent(secret)}`).toString('base64');
	return secret === ''
		? [formRequest]
		: [{form: new URLSearchParams(grant), authorization: `Basic ${basic}`}, formRequest];
};

/**
 * Exchanges the kubeconfig's refresh-token for new tokens (OpenID Connect discovery, then RFC 6749 section 6).
 *
 * The Kubernetes client's implementation is not used because it omits the client secret and refreshes on every request
 * after the first. `unauthorized` errors carry a clause for the caller to append; other errors are full sentences.
 */
const refreshTokens = async (config: OidcConfig, context: OidcRequestContext): Promise<Result<RenewedTokens>> => {
	const ca = readIssuerCa(config);
	if (!ca.ok) {
		return ca;
	}

	const issuer = (config['idp-issuer-url'] ?? '').replace(/\/$/u, '');
	const discovered = await sendIssuerRequest(`${issuer}/.well-known/openid-configuration`, null, ca.value, context);
	if (!discovered.ok) {
		return discovered;
	}

	const endpoint = parseIssuerResponse(discovered.value)['token_endpoint'];
	if (typeof endpoint !== 'string') {
		return fail(
			'unauthorized',
			`the issuer ${issuer} did not provide a token endpoint (status ${discovered.value.status})`,
		);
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
				? ok({idToken, refreshToken: asNonEmptyString(refreshToken)})
				: fail('unauthorized', `the issuer ${issuer} returned no id-token`);
		}

		rejectionReason = typeof tokens['error'] === 'string' ? tokens['error'] : `status ${response.value.status}`;
	}

	return fail('unauthorized', `the issuer ${issuer} rejected the request (${rejectionReason})`);
};

/** Whether a token can be inserted into YAML or JSON without quoting or escaping, as real tokens can. */
const isSafeUnquotedToken = (token: string): boolean => /^[\w+\-./=~]+$/iu.test(token);

/** The bytes of an ASCII token inside a UTF-16 file of either byte order. */
const asUtf16 = (token: string): string => [...token].join('\0');

const replaceToken = (text: string, before: string | undefined, after: string | null): string =>
	(before ?? '') === '' || after === null || !isSafeUnquotedToken(after)
		? text
		: text.split(before!).join(after).split(asUtf16(before!)).join(asUtf16(after));

/**
 * Replaces the old tokens in a kubeconfig and leaves the rest of the file untouched.
 *
 * Takes `FILE.lock`, as kubectl does. If another process has the lock, the tokens are kept only in memory: waiting
 * would delay the user, and that process is refreshing them too.
 */
export const saveOidcTokens = (
	file: string,
	stored: Readonly<Record<string, string>>,
	{idToken, refreshToken}: RenewedTokens,
): void => {
	let lock: number;
	try {
		lock = openSync(`${file}.lock`, 'wx', 0o600);
	} catch {
		return;
	}

	try {
		const text = readFileSync(file, 'latin1');
		const renewed = replaceToken(
			replaceToken(text, stored['id-token'], idToken),
			stored['refresh-token'],
			refreshToken,
		);
		if (renewed !== text) {
			writeFileSync(file, renewed, {encoding: 'latin1', mode: 0o600});
		}
	} catch {
		// The tokens still work for this run, even if they cannot be saved.
	} finally {
		closeSync(lock);
		rmSync(`${file}.lock`, {force: true});
	}
};

/** As in client-go, a token is treated as expired this long before its actual expiry. */
const tokenExpiryMarginMs = 10_000;

/** Returns the expiry in milliseconds since the epoch, or null if the token is not a JWT with an `exp` claim. */
const parseJwtExpiry = (token: string): number | null => {
	const {exp} = asMapping(parseJson(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString('utf8')));
	return typeof exp === 'number' ? exp * 1000 : null;
};

/** Rereads the kubeconfig, because kubectl or Helm may have refreshed the tokens since it was loaded. */
export const reloadOidcConfig = (username: string, {config, file}: AuthProvider): AuthProvider['config'] => {
	try {
		const parsed = file === null ? null : parseKubeconfig(readKubeconfigText(file));
		const stored = parsed?.ok === true ? parsed.value.users.get(username)?.authProvider?.config : undefined;
		// A replaced kubeconfig may use the same user name for another cluster's tokens.
		return stored !== undefined && ['idp-issuer-url', 'client-id'].every(key => stored[key] === config[key])
			? stored
			: config;
	} catch {
		return config;
	}
};

const toUnexpiredCredential = (token: string): Credential | null => {
	const expiry = parseJwtExpiry(token);
	return expiry !== null && expiry - tokenExpiryMarginMs > Date.now()
		? {token, certificate: null, expires: expiry - tokenExpiryMarginMs}
		: null;
};

/**
 * Returns an OpenID Connect user's id-token, refreshing it if it has expired.
 *
 * Like kubectl and Helm, this saves refreshed tokens to the kubeconfig. Otherwise an issuer that rotates refresh tokens
 * would sign the user out of both tools, so no refresh is attempted if the file is read-only.
 *
 * Errors: `unauthorized`, `unreachable`, `timed-out`, `interrupted`, `kubeconfig-invalid`.
 */
export const fetchOidcCredential = async (
	username: string,
	provider: AuthProvider,
	context: OidcRequestContext,
): Promise<Result<Credential>> => {
	const stored = reloadOidcConfig(username, provider);
	const credential = toUnexpiredCredential(stored['id-token'] ?? '');
	if (credential !== null) {
		return ok(credential);
	}

	const signInHint = 'Sign in again, or get a new kubeconfig.';
	if ((stored['refresh-token'] ?? '') === '') {
		return fail(
			'unauthorized',
			`The OIDC token for user ${username} has expired, and the kubeconfig has no refresh-token to renew it.`,
			signInHint,
		);
	}

	if (provider.file !== null) {
		try {
			accessSync(provider.file, constants.W_OK);
		} catch (error) {
			return fail(
				'unauthorized',
				`The OIDC token for user ${username} has expired. ` +
					`It was not refreshed because new tokens cannot be saved to ${provider.file}: ` +
					`${describeFileError(error)}.`,
				'Make the kubeconfig writable, or sign in again.',
			);
		}
	}

	const tokens = await refreshTokens(stored, context);
	if (!tokens.ok) {
		return tokens.problem.code === 'unauthorized'
			? fail(
					'unauthorized',
					`Cannot refresh the OIDC token for user ${username}: ${tokens.problem.message}.`,
					signInHint,
				)
			: tokens;
	}

	if (provider.file !== null) {
		saveOidcTokens(provider.file, stored, tokens.value);
	}

	const {idToken} = tokens.value;
	return ok(toUnexpiredCredential(idToken) ?? {token: idToken, certificate: null, expires: null});
};
