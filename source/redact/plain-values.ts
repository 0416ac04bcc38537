import {Buffer} from 'node:buffer';
import {getKeySensitivity} from './secret-names.ts';

export const stripBase64Padding = (digits: string): string => {
	let end = digits.length;
	while (digits[end - 1] === '=') {
		end--;
	}

	return digits.slice(0, end);
};

const standardBase64Pattern = /^[\s+/0-9A-Za-z]*(?:={1,2}\s*)?$/u;
const urlSafeBase64Pattern = /^[\w-]*={0,2}$/u;

const strictUtf8Decoder = new TextDecoder('utf-8', {fatal: true});

/** Returns null unless the input is base64-encoded UTF-8. Line breaks are allowed, as in YAML. */
export const decodeBase64Text = (encoded: string): string | null => {
	const compact = encoded.replaceAll(/\s/gu, '');
	const digits = stripBase64Padding(compact);
	if (
		digits === '' ||
		digits.length % 4 === 1 ||
		!(standardBase64Pattern.test(encoded) || urlSafeBase64Pattern.test(compact)) ||
		(compact.length !== digits.length && compact.length % 4 !== 0)
	) {
		return null;
	}

	try {
		return strictUtf8Decoder.decode(Buffer.from(compact, 'base64'));
	} catch {
		return null;
	}
};

/** Tabs and line breaks are the only control characters allowed. */
export const isPrintableText = (text: string): boolean =>
	!/(?![\t\n\r])[\p{Control}\p{Private_Use}\p{Unassigned}]/u.test(text);

export const encodeUnpaddedBase64 = (text: string): string =>
	stripBase64Padding(Buffer.from(text, 'utf8').toString('base64'));

/** Names that stay readable although they equal a Secret's value. */
export type NameAllowlist = {
	/** Adds a name and, for an image reference, its components. Returns true if the name was new. */
	readonly add: (name: string) => boolean;
	readonly has: (text: string) => boolean;
	/** Whether the range lies within an occurrence of an allowlisted name. */
	readonly covers: (text: string, start: number, end: number) => boolean;
};

/** Builds an allowlist entry that applies only under this key, so that it cannot expose an identical password. */
export const formatAllowlistField = (key: string, value: string): string => `${key}=${value}`;

/** The characters allowed in a DNS label, a DNS name and an image reference. */
const nameCharacterPatterns = [/[-0-9a-z]/iu, /[\w\-.]/iu, /[\w\-./:@]/iu] as const;

/** How many characters on each side of a match are searched for an enclosing name. */
const nameSearchDistance = 300;

export const createNameAllowlist = (): NameAllowlist => {
	const names = new Set<string>();
	return {
		add(name) {
			if (name === '' || names.has(name)) {
				return false;
			}

			names.add(name);
			if (/[/:@]/u.test(name)) {
				const [repository = ''] = name.split('@', 1);
				const parts = [...name.split(/[/:@]/u), repository, repository.replace(/:[^/:]{1,128}$/u, '')];
				for (const part of parts) {
					names.add(part);
				}

				names.delete('');
			}

			return true;
		},
		has: text => names.has(text),
		covers(text, start, end) {
			return (
				names.has(text.slice(start, end)) ||
				nameCharacterPatterns.some(pattern => {
					let from = start;
					while (from > 0 && start - from < nameSearchDistance && pattern.test(text[from - 1] ?? '')) {
						from--;
					}

					let to = end;
					while (to < text.length && to - end < nameSearchDistance && pattern.test(text[to] ?? '')) {
						to++;
					}

					return names.has(text.slice(from, to));
				})
			);
		},
	};
};

/** Matches a fingerprint, which must never be redacted again. */
export const fingerprintPattern = /⟨#[0-9a-f]{4,16}⟩/u;

/** Whether the text is only a fingerprint and its continuation markers. */
export const isAlreadyMasked = (text: string): boolean => /^\s*⟨#[0-9a-f]{4,16}⟩(?:[\s⋮]|\\{1,7}[nrt])*$/u.test(text);

const toggleValues: ReadonlySet<string> = new Set([
	'',
	'-',
	'~',
	'null',
	'nil',
	'none',
	'undefined',
	'true',
	'false',
	'yes',
	'no',
	'on',
	'off',
	'enabled',
	'disabled',
	'<nil>',
	'<none>',
	'<unset>',
	'auto',
	'optional',
	'required',
]);

export const isToggleValue = (value: string): boolean => toggleValues.has(value.trim().toLowerCase());

/**
 * Variables (`$(NAME)`, `${NAME}`, `$NAME`), templates, JSONPath, `<placeholder>`, format verbs, masks and YAML block
 * headers.
 */
const placeholderPatterns: readonly RegExp[] = [
	/^\$\([^)]*\)$/u,
	/^\$\{[\w\-.:]*\}$/u,
	/^\$\d$/u,
	/^\$\{\w+:?\?[^}]*\}$/u,
	/^\$\{\w+:?[-=](?:\$[A-Z_][0-9A-Z_]*|\$\{\w+(?::-)?\})\}$/u,
	/^\$[A-Z_][0-9A-Z_]*$/u,
	/^\$[a-z]+(?:_[a-z]+)*$/u,
	/^\{\{[^}]*\}\}$/u,
	/^\{\.[^}]*\}$/u,
	/^<[\p{Letter}_][\w "',\-./:]*>$/u,
	/^\$[A-Z_a-z][\w-]*(?:\.[\w-]+)+$/u,
	/^%(?:[a-z]|\(\w+\)s)$/u,
	/^[*x•]{3,}$/iu,
	/^[>|][+-]?\d?$/u,
	/^your[-_][\w-]+$/iu,
	/^[([]?(?:redacted|filtered|hidden|masked)[)\]]?$/iu,
];

/** Matches a reference to a secret store, file or environment variable by its scheme. */
const secretStoreReferencePattern =
	/^(?:vault|ref\+\w+|op|awssm|awsssm|gcpsm|azurekv|akv|secretref|secret|env|file|sops|k8s):[\w#\-./:=?]+$/iu;
const cloudSecretIdPattern = /^(?:arn:aws[\w-]*:(?:secretsmanager|ssm|kms):|projects\/[\w-]+\/secrets\/)/u;

const filePathPattern = /^(?:\/|\.{1,2}\/|~\/)[\w\-.]+(?:\/[\w\-.]+)+\/?$|^\/[\w-]+\.\w{1,5}$/u;
const keyFileNamePattern =
	/^[\w-]+(?:\.[\w-]+)*\.(?:key|pem|crt|cer|cert|p12|pfx|jks|json|ya?ml|txt|conf|properties)$/u;

/** Whether the value is a placeholder or points to a secret, rather than being one. */
export const isPlaceholderOrReference = (value: string): boolean => {
	const text = value.trim();
	return (
		isToggleValue(text) ||
		isAlreadyMasked(text) ||
		(text.length <= 300 &&
			[
				...placeholderPatterns,
				secretStoreReferencePattern,
				cloudSecretIdPattern,
				filePathPattern,
				keyFileNamePattern,
			].some(pattern => pattern.test(text)))
	);
};

/** Matches a word with an optional trailing digit, an algorithm name or a short number. */
const plainWordPattern =
	/^(?:\p{Letter}{1,24}\d?|(?:sha|md|aes|rsa|rs|hs|es|ps|ed|secp|tls|v|base|utf|ipv|http|oauth)\d{1,5}|\d{1,3})$/iu;

/** Whether the value consists of ordinary words and short numbers, like a mode, method or license name. */
export const hasOnlyPlainWords = (value: string): boolean =>
	value.length <= 120 && value.split(/[ ,\-./:_]+/u).every(part => part === '' || plainWordPattern.test(part));

/** Whether the value could be a Kubernetes resource name, optionally prefixed with a namespace. */
export const looksLikeResourceName = (value: string): boolean =>
	value.length <= 253 && /^[0-9a-z](?:[-.0-9a-z]*[0-9a-z])?(?:\/[0-9a-z](?:[-.0-9a-z]*[0-9a-z])?)?$/u.test(value);

/** Matches common Secret keys other than passwords and tokens. */
const commonSecretKeyPattern =
	/^key$|(?:^|[-._])(?:user|username|host|port|id|uri|url|name|data|value|config|cert|crt|ca|database|db)s?$/iu;

/** Whether the value looks like the name of a key in a Secret, such as `postgres-password`, `tls.key` or `username`. */
export const looksLikeKeyName = (value: string): boolean =>
	value.length <= 60 &&
	/^[\w\-.]+$/u.test(value) &&
	(getKeySensitivity(value) !== 'none' || keyFileNamePattern.test(value) || commonSecretKeyPattern.test(value));

export const isNumericText = (value: string): boolean => /^[+-]?\d[\d,._]*$/u.test(value);

export const isHostAndPort = (value: string): boolean =>
	/^[-0-9a-z]+(?:\.[-0-9a-z]+)*(?:\.[a-z]{2,8}|:\d{1,5})$/u.test(value);

export const isPortNumber = (value: string): boolean => /^[1-9]\d{0,4}$/u.test(value) && Number(value) <= 65_535;

/** An HTTP URL with no login and no query, whose path consists of ordinary words. */
export const isPlainLink = (value: string): boolean => {
	const match = /^https?:\/\/[\w\-.]+(?::\d+)?(?<path>\/[\w#\-./]*)?$/u.exec(value);
	return (
		match !== null &&
		(match.groups?.['path'] ?? '')
			.split(/[#\-./_]/u)
			.every(word => /^(?:[A-Z]?[a-z]{1,15}\d?|\d{0,3})$/u.test(word))
	);
};
