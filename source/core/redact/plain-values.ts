import {getKeySensitivity} from './secret-names.ts';

/** Matches a fingerprint, which must never be redacted again. */
export const fingerprintPattern = /⟨#[0-9a-f]{4,16}⟩/v;

/** Whether the text is only a fingerprint and its continuation markers. */
export const isAlreadyMasked = (text: string): boolean => /^\s*⟨#[0-9a-f]{4,16}⟩(?:[\s⋮]|\\{1,7}[nrt])*$/v.test(text);

const toggleValues: ReadonlySet<string> = new Set([
	'', '-', '~', 'null', 'nil', 'none', 'undefined', 'true', 'false', 'yes', 'no', 'on', 'off', 'enabled', 'disabled', '<nil>', '<none>', '<unset>', 'auto', 'optional', 'required',
]);

export const isToggleValue = (value: string): boolean => toggleValues.has(value.trim().toLowerCase());

/**
 * Variables (`$(NAME)`, `${NAME}`, `$NAME`), templates, JSONPath, `<placeholder>`, format verbs, masks and YAML block
 * headers.
 */
const placeholderPatterns: readonly RegExp[] = [
	/^\$\([^\)]*\)$/v,
	/^\$\{[\w\-.:]*\}$/v,
	/^\$\d$/v,
	/^\$\{\w+:?\?[^\}]*\}$/v,
	/^\$\{\w+:?[\-=](?:\$[A-Z_][0-9A-Z_]*|\$\{\w+(?::-)?\})\}$/v,
	/^\$[A-Z_][0-9A-Z_]*$/v,
	/^\$[a-z]+(?:_[a-z]+)*$/v,
	/^\{\{[^\}]*\}\}$/v,
	/^\{\.[^\}]*\}$/v,
	/^<[\p{Letter}_][\w "',\-.\/:]*>$/v,
	/^\$[A-Z_a-z][\w\-]*(?:\.[\w\-]+)+$/v,
	/^%(?:[a-z]|\(\w+\)s)$/v,
	/^[*x•]{3,}$/iv,
	/^[>\|][+\-]?\d?$/v,
	/^your[\-_][\w\-]+$/iv,
	/^[\(\[]?redacted[\)\]]?$/iv,
];

/** Matches a reference to a secret store, file or environment variable by its scheme. */
const secretStoreReferencePattern = /^(?:vault|ref\+\w+|op|awssm|awsssm|gcpsm|azurekv|akv|secretref|secret|env|file|sops|k8s):[\w#\-.\/:=?]+$/iv;
const cloudSecretIdPattern = /^(?:arn:aws[\w\-]*:(?:secretsmanager|ssm|kms):|projects\/[\w\-]+\/secrets\/)/v;

const filePathPattern = /^(?:\/|\.{1,2}\/|~\/)[\w\-.]+(?:\/[\w\-.]+)+\/?$|^\/[\w\-]+\.\w{1,5}$/v;
const keyFileNamePattern = /^[\w\-]+(?:\.[\w\-]+)*\.(?:key|pem|crt|cer|cert|p12|pfx|jks|json|ya?ml|txt|conf|properties)$/v;

/** Whether the value is a placeholder or points to a secret, rather than being one. */
export const isPlaceholderOrReference = (value: string): boolean => {
	const text = value.trim();
	return isToggleValue(text) || isAlreadyMasked(text)
		|| (text.length <= 300 && [...placeholderPatterns, secretStoreReferencePattern, cloudSecretIdPattern, filePathPattern, keyFileNamePattern].some(pattern => pattern.test(text)));
};

/** Matches a word with an optional trailing digit, an algorithm name or a short number. */
const plainWordPattern = /^(?:\p{Letter}{1,24}\d?|(?:sha|md|aes|rsa|rs|hs|es|ps|ed|secp|tls|v|base|utf|ipv|http|oauth)\d{1,5}|\d{1,3})$/iv;

/** Whether the value consists of ordinary words and short numbers, like a mode, method or license name. */
export const hasOnlyPlainWords = (value: string): boolean => value.length <= 120 && value.split(/[ ,\-.\/:_]+/v).every(part => part === '' || plainWordPattern.test(part));

/** Whether the value could be a Kubernetes resource name, optionally prefixed with a namespace. */
export const looksLikeResourceName = (value: string): boolean => value.length <= 253 && /^[0-9a-z](?:[\-.0-9a-z]*[0-9a-z])?(?:\/[0-9a-z](?:[\-.0-9a-z]*[0-9a-z])?)?$/v.test(value);

/** Matches common Secret keys other than passwords and tokens. */
const commonSecretKeyPattern = /^key$|(?:^|[\-._])(?:user|username|host|port|id|uri|url|name|data|value|config|cert|crt|ca|database|db)s?$/iv;

/** Whether the value looks like the name of a key in a Secret, such as `postgres-password`, `tls.key` or `username`. */
export const looksLikeKeyName = (value: string): boolean => value.length <= 60 && /^[\w\-.]+$/v.test(value)
	&& (getKeySensitivity(value) !== 'none' || keyFileNamePattern.test(value) || commonSecretKeyPattern.test(value));

export const isNumericText = (value: string): boolean => /^[+\-]?\d[\d,._]*$/v.test(value);

export const isPortNumber = (value: string): boolean => /^[1-9]\d{0,4}$/v.test(value) && Number(value) <= 65_535;

/** An HTTP URL with no login and no query, whose path consists of ordinary words. */
export const isPlainLink = (value: string): boolean => {
	const match = /^https?:\/\/[\w\-.]+(?::\d+)?(?<path>\/[\w#\-.\/]*)?$/v.exec(value);
	return match !== null && (match.groups?.['path'] ?? '').split(/[#\-.\/_]/v).every(word => /^(?:[A-Z]?[a-z]{1,15}\d?|\d{0,3})$/v.test(word));
};
