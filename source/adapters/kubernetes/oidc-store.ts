import {closeSync, openSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import type {RenewedTokens} from './oidc-refresh.ts';

/** Whether a token can be inserted into YAML or JSON without quoting or escaping, as real tokens can. */
const isSafeUnquotedToken = (token: string): boolean => /^[\w+\-.\/=~]+$/iv.test(token);

/** The bytes of an ASCII token inside a UTF-16 file of either byte order. */
const asUtf16 = (token: string): string => [...token].join('\0');

const replaceToken = (text: string, before: string | undefined, after: string | null): string => (before ?? '') === '' || after === null || !isSafeUnquotedToken(after)
	? text
	: text.split(before!).join(after).split(asUtf16(before!)).join(asUtf16(after));

/**
 * Replaces the old tokens in a kubeconfig and leaves the rest of the file untouched.
 *
 * Takes `FILE.lock`, as kubectl does. If another process has the lock, the tokens are kept only in memory: waiting
 * would delay the user, and that process is refreshing them too.
 */
export const saveOidcTokens = (file: string, stored: Readonly<Record<string, string>>, {idToken, refreshToken}: RenewedTokens): void => {
	let lock: number;
	try {
		lock = openSync(`${file}.lock`, 'wx', 0o600);
	} catch {
		return;
	}

	try {
		const text = readFileSync(file, 'latin1');
		const renewed = replaceToken(replaceToken(text, stored['id-token'], idToken), stored['refresh-token'], refreshToken);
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
