import {Buffer} from 'node:buffer';
import {accessSync, constants} from 'node:fs';
import {describeFileError} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Credential} from './exec-credential.ts';
import {readKubeconfigText} from './kubeconfig-files.ts';
import {parseKubeconfig, type AuthProvider} from './kubeconfig.ts';
import {refreshTokens} from './oidc-refresh.ts';
import {saveOidcTokens} from './oidc-store.ts';

/** As in client-go, a token is treated as expired this long before its actual expiry. */
const tokenExpiryMarginMs = 10_000;

/** Returns the expiry in milliseconds since the epoch, or null if the token is not a JWT with an `exp` claim. */
const parseJwtExpiry = (token: string): number | null => {
	try {
		const {exp} = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString('utf8')) as {readonly exp?: unknown};
		return typeof exp === 'number' ? exp * 1000 : null;
	} catch {
		return null;
	}
};

/** Rereads the kubeconfig, because kubectl or Helm may have refreshed the tokens since it was loaded. */
export const reloadOidcConfig = (username: string, {config, file}: AuthProvider): AuthProvider['config'] => {
	try {
		const parsed = file === null ? null : parseKubeconfig(readKubeconfigText(file));
		const stored = parsed?.ok === true ? parsed.value.users.get(username)?.authProvider?.config : undefined;
		// A replaced kubeconfig may use the same user name for another cluster's tokens.
		return stored !== undefined && ['idp-issuer-url', 'client-id'].every(key => stored[key] === config[key]) ? stored : config;
	} catch {
		return config;
	}
};

const toUnexpiredCredential = (token: string): Credential | null => {
	const expiry = parseJwtExpiry(token);
	return expiry !== null && expiry - tokenExpiryMarginMs > Date.now() ? {token, certificate: null, expires: expiry - tokenExpiryMarginMs} : null;
};

type OidcLoginContext = {readonly environment: Readonly<Record<string, string | undefined>>; readonly signal: AbortSignal};

/**
 * Returns an OpenID Connect user's id-token, refreshing it if it has expired.
 *
 * Like kubectl and Helm, this saves refreshed tokens to the kubeconfig. Otherwise an issuer that rotates refresh tokens
 * would sign the user out of both tools, so no refresh is attempted if the file is read-only.
 *
 * Errors: `unauthorized`, `unreachable`, `timed-out`, `interrupted`, `kubeconfig-invalid`.
 */
export const fetchOidcCredential = async (username: string, provider: AuthProvider, context: OidcLoginContext): Promise<Result<Credential>> => {
	const stored = reloadOidcConfig(username, provider);
	const credential = toUnexpiredCredential(stored['id-token'] ?? '');
	if (credential !== null) {
		return ok(credential);
	}

	const signInHint = 'Sign in again, or get a new kubeconfig.';
	if ((stored['refresh-token'] ?? '') === '') {
		return fail('unauthorized', `The OIDC token for user ${username} has expired, and the kubeconfig has no refresh-token to renew it.`, signInHint);
	}

	if (provider.file !== null) {
		try {
			accessSync(provider.file, constants.W_OK);
		} catch (error) {
			return fail(
				'unauthorized',
				`The OIDC token for user ${username} has expired. It was not refreshed because new tokens cannot be saved to ${provider.file}: ${describeFileError(error)}.`,
				'Make the kubeconfig writable, or sign in again.',
			);
		}
	}

	const tokens = await refreshTokens(stored, context);
	if (!tokens.ok) {
		return tokens.problem.code === 'unauthorized' ? fail('unauthorized', `Cannot refresh the OIDC token for user ${username}: ${tokens.problem.message}.`, signInHint) : tokens;
	}

	if (provider.file !== null) {
		saveOidcTokens(provider.file, stored, tokens.value);
	}

	const {idToken} = tokens.value;
	return ok(toUnexpiredCredential(idToken) ?? {token: idToken, certificate: null, expires: null});
};
