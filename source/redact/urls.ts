import {isPlaceholderOrReference, isPlainLink} from './plain-values.ts';
import {looksRandom} from './random-tokens.ts';
import type {SecretSpan} from './types.ts';

const percentDecode = (text: string): string => {
	try {
		return decodeURIComponent(text);
	} catch {
		// The text contains a literal percent sign.
		return text;
	}
};

/**
 * Returns the offset of the `@` that ends a URL's userinfo, or -1. Tolerates unescaped `/`, `?`, `#` and `@` in the
 * password.
 */
const findUserInfoEnd = (rest: string): number => {
	const authority = /^[^#/?]*/u.exec(rest)?.[0] ?? '';
	const offset = authority.lastIndexOf('@');
	if (offset !== -1) {
		return offset;
	}

	// In `app:p/ss@db`, the text after the colon is not a port, so the slash belongs to the password.
	return /^[^:[\]]+:(?!\d*$)/u.test(authority) ? rest.lastIndexOf('@') : -1;
};

/** Whether the username is itself a credential, as in an error tracker's DSN or a Git URL with a token. */
const isTokenUsername = (user: string): boolean =>
	(user.length >= 20 && (looksRandom(user) || /^\p{ASCII_Hex_Digit}{20,}$/u.test(user))) ||
	/^(?:gh[opsu]_|github_pat_|glpat-|sk_|xox)/u.test(user);

const webhookUrlPattern =
	/(?:^|[./])(?:web)?hooks?(?:[./]|$)|\/incomingwebhook\/|^discord(?:app)?\.com\/api\/webhooks/iu;

/** A page about webhooks, as opposed to a webhook whose secret path happens to consist of words. */
const isDocumentationLink = (rest: string): boolean =>
	/(?:^|\/)(?:docs?|documentation|wiki|blob|tree|runbooks?)[./]|\.(?:html|md)$|#/u.test(rest) &&
	isPlainLink(`https://${rest}`);

/** Finds the secret part of a webhook path, starting at the first segment that is not a plain word. */
const findWebhookSecret = (rest: string, start: number): SecretSpan | null => {
	const path = rest.indexOf('/');
	if (path === -1 || !webhookUrlPattern.test(rest) || isDocumentationLink(rest)) {
		return null;
	}

	const parts = rest.slice(path).split('/');
	const first = parts.findIndex(part => part !== '' && !/^(?:\p{Lowercase_Letter}+\d?|IncomingWebhook)$/u.test(part));
	if (first === -1 || parts.slice(first).join('/').length < 16) {
		return null;
	}

	const skipped = path + parts.slice(0, first).join('/').length + 1;
	return {start: start + skipped, end: start + rest.length, secret: rest.slice(skipped)};
};

/** Matches userinfo whose password contains brackets or quotes that would normally end a URL: `user:pass(word@host`. */
const unescapedUserInfoPattern =
	/[^\s"#()/:<>?@[\\\]`{|}]{0,64}:[^\s"/<>?@\\`]{1,256}@(?=[\w\-.]{1,253}(?:[\s"'),/:;?]|$))/uy;

/** `rest` is the URL after `://`, and `start` is its offset in the text. */
const findSecretsInUrl = (rest: string, start: number): SecretSpan[] => {
	const end = findUserInfoEnd(rest);
	if (end < 1) {
		const webhookSecret = findWebhookSecret(rest, start);
		return webhookSecret === null ? [] : [webhookSecret];
	}

	const userInfo = rest.slice(0, end);
	const colon = userInfo.indexOf(':');
	const user = colon === -1 ? userInfo : userInfo.slice(0, colon);
	const spans: SecretSpan[] = isTokenUsername(user) ? [{start, end: start + user.length, secret: user}] : [];
	const password = colon === -1 ? '' : userInfo.slice(colon + 1);
	if (password !== '' && !isPlaceholderOrReference(password) && password !== 'x-oauth-basic') {
		spans.push({start: start + colon + 1, end: start + end, secret: percentDecode(password)});
	}

	return spans;
};

/** A URL ends at whitespace, a quote, a bracket or a backslash. Variable references count as part of it. */
const urlAfterSchemePattern = /(?:\$\([\w.]*\)|\$?\{\{?[^\s"'{}]*\}\}?|<[\w-]+>|[^\s"'()<>\\`{|}]){0,1000}/uy;

const schemelessCredentialsPattern =
	/(?<=^|[\s"'(,=])[\w\-.]{1,64}:[^\s"'/:@\\]{1,128}@(?!sha\d)(?:(?:tcp|unix|udp)\(|[\w\-.]+(?::\d{1,5}|\/))/gu;
const oracleCredentialsPattern = /(?<=jdbc:oracle:\w{1,8}:)[\w#$]{1,64}\/[^\s"'@]{1,128}@/gu;

/**
 * Finds credentials in URLs, JDBC strings and Go DSNs. The scheme, user and host stay readable because they identify
 * the service.
 */
export const findUrlCredentials = (text: string): SecretSpan[] => {
	const spans: SecretSpan[] = [];
	for (let offset = text.indexOf('://'); offset !== -1; offset = text.indexOf('://', offset + 3)) {
		urlAfterSchemePattern.lastIndex = offset + 3;
		unescapedUserInfoPattern.lastIndex = offset + 3;
		const rest = urlAfterSchemePattern.exec(text)?.[0] ?? '';
		const login = unescapedUserInfoPattern.exec(text)?.[0] ?? '';
		spans.push(...findSecretsInUrl(login.length > rest.length ? login : rest, offset + 3));
	}

	if (!text.includes('@')) {
		return spans;
	}

	for (const {0: login, index} of text.matchAll(schemelessCredentialsPattern)) {
		const from = login.indexOf(':') + 1;
		const to = login.lastIndexOf('@');
		const secret = login.slice(from, to);
		if (
			!isPlaceholderOrReference(secret) &&
			!/^(?:mailto|sip|sips|acct|git|ssh)$/u.test(login.slice(0, from - 1))
		) {
			spans.push({start: index + from, end: index + to, secret});
		}
	}

	for (const {0: login, index} of text.matchAll(oracleCredentialsPattern)) {
		const from = login.indexOf('/') + 1;
		spans.push({start: index + from, end: index + login.length - 1, secret: login.slice(from, -1)});
	}

	return spans;
};
