/* eslint-disable unicorn/prefer-code-point -- texts are compared by UTF-16 units, as positions in them count */
import {stripControlCharacters} from '../shared/safe-text.ts';
import {encodeUnpaddedBase64, stripBase64Padding} from './plain-values.ts';
import {parseWordSet} from './secret-names.ts';
import type {SecretSpan} from './types.ts';

const percentEncode = (text: string): string => {
	try {
		return encodeURIComponent(text);
	} catch {
		// A lone surrogate has no percent encoding.
		return text;
	}
};

const escapeJsonString = (text: string): string => JSON.stringify(text).slice(1, -1);

/** Escapes text like Go's JSON encoder, whose output appears in Helm and Kubernetes errors. */
const escapeGoJsonString = (text: string): string =>
	escapeJsonString(text).replaceAll(
		/[&<>]/gu,
		character => String.raw`\u00${character.codePointAt(0)?.toString(16) ?? ''}`,
	);

/**
 * Lists the encodings in which a secret may appear: verbatim, base64 (both alphabets, also with the newline that `echo`
 * adds), and escaped for JSON (once or twice), YAML, Go or a URL.
 * Base64 padding is omitted, so the caller must match it separately.
 */
export const listSecretEncodings = (
	secret: string,
): {readonly plain: readonly string[]; readonly encoded: readonly string[]} => {
	const trimmed = secret.trim();
	const escaped = escapeJsonString(trimmed);
	const plain = new Set([
		secret,
		trimmed,
		stripControlCharacters(trimmed),
		escaped,
		escapeJsonString(escaped),
		escapeGoJsonString(trimmed),
		escapeJsonString(escapeGoJsonString(trimmed)),
		percentEncode(trimmed),
		trimmed.replaceAll("'", "''"),
	]);
	const standard = [
		encodeUnpaddedBase64(secret),
		encodeUnpaddedBase64(trimmed),
		encodeUnpaddedBase64(`${trimmed}\n`),
	];
	const encoded = new Set([...standard, ...standard.map(form => form.replaceAll('+', '-').replaceAll('/', '_'))]);
	return {plain: [...plain], encoded: [...encoded]};
};

/**
 * Well-known values that often appear in Secrets. They are masked in the Secret itself but not elsewhere, because
 * hiding every `localhost` or `password` would make output unreadable.
 */
const wellKnownValues: ReadonlySet<string> = parseWordSet(`
	localhost 127.0.0.1 0.0.0.0 localhost.localdomain password username postgres postgresql rabbitmq database production development disabled internal external standard
	readonly readwrite administrator anonymous required verify-full verify-ca application kubernetes cluster.local svc.cluster.local us-east-1 us-west-2 eu-west-1
	eu-central-1 metadata template deployment configmap ifnotpresent clusterip registry docker.io https://index.docker.io/v1/
	admin root user guest test demo pass secret token default example dummy unused empty local redis mysql mariadb mongo mongodb elastic grafana minio kafka
	error failed ready pending running unknown warning info debug helm chart release deploy service
`);

const isWellKnownValue = (value: string): boolean => wellKnownValues.has(value.toLowerCase());

/** Shorter secrets are masked only in the field that defines them, unless they are passwords. */
const minIndexedSecretLength = 8;
const minPasswordLength = 4;

/** A prefix of this length counts as a match, so that truncated secrets are found too. */
const minTruncatedMatchLength = 64;

/** An index of known secret values that finds them in any text. */
export type SecretIndex = {
	/** Adds a secret. Returns true if it was new. */
	readonly add: (secret: string) => boolean;
	/** Adds a secret that is too short for `add`, and is found only as a whole word. Returns true if it was new. */
	readonly addPassword: (password: string) => boolean;
	/** Maps any encoding of a known secret back to that secret. Other text is only trimmed. */
	readonly canonical: (text: string) => string;
	/** Finds all known secrets. The running time depends on the text's length and barely on the number of secrets. */
	readonly find: (text: string) => SecretSpan[];
};

type EncodedSecret = {readonly text: string; readonly secret: string; readonly encoded: boolean};

/** Size of the hash filter that uses the next four characters to rule out offsets where no secret starts. */
const prefixBucketCount = 0x1_00_00;

const hashPrefix = (text: string, index: number): number =>
	(text.charCodeAt(index) +
		text.charCodeAt(index + 1) * 131 +
		text.charCodeAt(index + 2) * 8191 +
		text.charCodeAt(index + 3) * 57_413) %
	prefixBucketCount;

const isLetterCode = (code: number): boolean => (code >= 97 && code <= 122) || (code >= 65 && code <= 90);
const isDigitCode = (code: number): boolean => code >= 48 && code <= 57;

/**
 * Words and numbers must match in full: `postgres` does not match in `postgresql`. Returns a test for characters that
 * would continue the token, or null if no boundary is required.
 */
const getTokenBoundaryTest = (encoding: string): ((code: number) => boolean) | null => {
	if (/^\p{Letter}{1,15}$/u.test(encoding)) {
		return isLetterCode;
	}

	return /^\d+$/u.test(encoding) ? isDigitCode : null;
};

/** Whether the word ending at `end` is a mapping key or URL scheme. */
const isKeyOrScheme = (text: string, end: number): boolean =>
	/^\\*["']?\s?(?::|=(?!=))/u.test(text.slice(end, end + 8));

/** Returns how many characters match. The first `minIndexedSecretLength` are assumed to be equal. */
const measureCommonPrefix = (text: string, start: number, encoding: string): number => {
	let length = Math.min(minIndexedSecretLength, encoding.length);
	while (length < encoding.length && text.charCodeAt(start + length) === encoding.charCodeAt(length)) {
		length++;
	}

	return length;
};

/** A hyphen, dot or underscore joins words to a name. */
const buildWholeWordPattern = (words: Iterable<string>): RegExp => {
	const alternatives = [...words]
		.toSorted((a, b) => b.length - a.length)
		.map(word => word.replaceAll(/[$()*+.?[\\\]^{|}]/gu, String.raw`\$&`));
	const character = String.raw`[\p{Letter}\d]`;
	return new RegExp(
		String.raw`(?:(?<!${character}[-._]?)|(?<=\\[nrt]))(?:${alternatives.join('|')})(?![-._]?${character})`,
		'gu',
	);
};

export const createSecretIndex = (): SecretIndex => {
	const encodings = new Map<string, EncodedSecret>();
	const encodingsByPrefix = new Map<string, EncodedSecret[]>();
	const buckets = new Uint8Array(prefixBucketCount);

	const passwords = new Set<string>();
	let passwordPattern: RegExp | null = null;

	const findPasswords = (text: string): SecretSpan[] => {
		if (passwords.size === 0) {
			return [];
		}

		passwordPattern ??= buildWholeWordPattern(passwords);
		return Array.from(text.matchAll(passwordPattern), ({0: secret, index}) => ({
			start: index,
			end: index + secret.length,
			secret,
		})).filter(({secret, end}) => !(/^[a-z]+$/u.test(secret) && isKeyOrScheme(text, end)));
	};

	const addEncoding = (text: string, secret: string, encoded: boolean): void => {
		if (text.length < minIndexedSecretLength || encodings.has(text)) {
			return;
		}

		const encoding = {text, secret, encoded};
		encodings.set(text, encoding);
		const start = text.slice(0, minIndexedSecretLength);
		const samePrefix = encodingsByPrefix.get(start) ?? [];
		samePrefix.push(encoding);
		samePrefix.sort((a, b) => b.text.length - a.text.length);
		encodingsByPrefix.set(start, samePrefix);
		buckets[hashPrefix(text, 0)] = 1;
	};

	const matchAt = (text: string, start: number): SecretSpan | null => {
		const candidates = encodingsByPrefix.get(text.slice(start, start + minIndexedSecretLength));
		for (const {text: encoding, secret, encoded} of candidates ?? []) {
			const length = measureCommonPrefix(text, start, encoding);
			if (length < encoding.length && length < minTruncatedMatchLength) {
				continue;
			}

			let end = start + length;
			const continuesToken = encoded ? null : getTokenBoundaryTest(encoding);
			if (
				continuesToken !== null &&
				(continuesToken(text.charCodeAt(start - 1)) ||
					continuesToken(text.charCodeAt(end)) ||
					(continuesToken === isLetterCode && isKeyOrScheme(text, end)))
			) {
				continue;
			}

			if (encoded) {
				end += /^={1,2}/u.exec(text.slice(end, end + 2))?.[0].length ?? 0;
			}

			return {start, end, secret: length < encoding.length ? text.slice(start, end) : secret};
		}

		return null;
	};

	return {
		add(secret) {
			const trimmed = secret.trim();
			if (trimmed.length < minIndexedSecretLength || encodings.has(trimmed) || isWellKnownValue(trimmed)) {
				return false;
			}

			const {plain, encoded} = listSecretEncodings(secret);
			for (const text of plain) {
				addEncoding(text, trimmed, false);
			}

			for (const text of encoded) {
				addEncoding(text, trimmed, true);
			}

			return true;
		},
		addPassword(password) {
			const isShort = password.length >= minPasswordLength && password.length < minIndexedSecretLength;
			if (!isShort || passwords.has(password) || isWellKnownValue(password)) {
				return false;
			}

			passwords.add(password);
			passwordPattern = null;
			return true;
		},
		canonical(text) {
			const trimmed = text.trim();
			return encodings.get(trimmed)?.secret ?? encodings.get(stripBase64Padding(trimmed))?.secret ?? trimmed;
		},
		find(text) {
			const spans = findPasswords(text);
			if (encodings.size === 0) {
				return spans;
			}

			for (let index = 0; index <= text.length - minIndexedSecretLength; index++) {
				if (buckets[hashPrefix(text, index)] !== 1) {
					continue;
				}

				const span = matchAt(text, index);
				if (span === null) {
					continue;
				}

				spans.push(span);
				index = span.end - 1;
			}

			return spans;
		},
	};
};
