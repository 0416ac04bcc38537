import {Buffer} from 'node:buffer';
import {accessSync, constants} from 'node:fs';
import {fileErrorWords} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Credential} from './exec-credential.ts';
import {readKubeconfigText} from './kubeconfig-files.ts';
import {parseKubeconfig, type AuthProvider} from './kubeconfig.ts';
import {refreshTokens} from './oidc-refresh.ts';
import {keepTokens} from './oidc-store.ts';

/** As in client-go, a token is treated as expired this long before its actual expiry. */
const margin = 10_000;

/** Returns the expiry in milliseconds since the epoch, or null if the token is not a JWT with an `exp` claim. */
const expiryOf = (token: string): number | null => {
	try {
		const {exp} = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString('utf8')) as {readonly exp?: unknown};
		return typeof exp === 'number' ? exp * 1000 : null;
	} catch {
		return null;
	}
};

/** Rereads the kubeconfig, because kubectl or Helm may have refreshed the tokens since it was loaded. */
export const storedNow = (username: string, {config, file}: AuthProvider): AuthProvider['config'] => {
	try {
		const parsed = file === null ? null : parseKubeconfig(readKubeconfigText(file));
		const stored = parsed?.ok === true ? parsed.value.users.get(username)?.authProvider?.config : undefined;
		// A replaced kubeconfig may use the same user name for another cluster's tokens.
		return stored !== undefined && ['idp-issuer-url', 'client-id'].every(key => stored[key] === config[key]) ? stored : config;
	} catch {
		return config;
	}
};

const credentialOf = (token: string): Credential | null => {
	const expiry = expiryOf(token);
	return expiry !== null && expiry - margin > Date.now() ? {token, certificate: null, expires: expiry - margin} : null;
};

type Call = {readonly environment: Readonly<Record<string, string | undefined>>; readonly signal: AbortSignal};

/**
 * Returns an OpenID Connect user's id-token, refreshing it if it has expired.
 *
 * Like kubectl and Helm, this saves refreshed tokens to the kubeconfig. Otherwise an issuer that rotates refresh tokens
 * would sign the user out of both tools, so no refresh is attempted if the file is read-only.
 *
 * Errors: `unauthorized`, `unreachable`, `timed-out`, `interrupted`, `kubeconfig-invalid`.
 */
export const askOidc = async (username: string, provider: AuthProvider, call: Call): Promise<Result<Credential>> => {
	const stored = storedNow(username, provider);
	const held = credentialOf(stored['id-token'] ?? '');
	if (held !== null) {
		return ok(held);
	}

	const signIn = 'Sign in again, or get a new kubeconfig.';
	if ((stored['refresh-token'] ?? '') === '') {
		return fail('unauthorized', `The OIDC token for user ${username} has expired, and the kubeconfig has no refresh-token to renew it.`, signIn);
	}

	if (provider.file !== null) {
		try {
			accessSync(provider.file, constants.W_OK);
		} catch (error) {
			return fail(
				'unauthorized',
				`The OIDC token for user ${username} has expired. It was not refreshed because new tokens cannot be saved to ${provider.file}: ${fileErrorWords(error)}.`,
				'Make the kubeconfig writable, or sign in again.',
			);
		}
	}

	const tokens = await refreshTokens(stored, call);
	if (!tokens.ok) {
		return tokens.problem.code === 'unauthorized' ? fail('unauthorized', `Cannot refresh the OIDC token for user ${username}: ${tokens.problem.message}.`, signIn) : tokens;
	}

	if (provider.file !== null) {
		keepTokens(provider.file, stored, tokens.value);
	}

	const {idToken} = tokens.value;
	return ok(credentialOf(idToken) ?? {token: idToken, certificate: null, expires: null});
};
