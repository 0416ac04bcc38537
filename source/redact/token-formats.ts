import {decodeBase64Text, isAlreadyMasked, isPrintableText} from './plain-values.ts';
import type {SecretSpan} from './types.ts';

const pemHeaderPattern = /-----BEGIN [ 0-9A-Z]{1,60}-----/gu;
const pemFooterPattern = /-----END [ 0-9A-Z]{1,60}-----/gu;

/** Matches literal or JSON-escaped whitespace between the PEM header and body. */
const pemWhitespacePattern = /(?:\s|\\{1,7}[nrt])+/uy;

/** Removes literal and escaped whitespace, so that a key has the same fingerprint in every encoding. */
const normalizePemBody = (body: string): string => body.replaceAll(/\\{1,7}[nrt]|\s/gu, '');

/**
 * Finds the bodies of PEM blocks. The BEGIN and END lines stay readable, and an unterminated block extends to the end
 * of the text.
 * Certificates are included: they are not secret, but a fingerprint is just as useful to a reader.
 */
export const findPemBlocks = (text: string): SecretSpan[] => {
	const spans: SecretSpan[] = [];
	if (!text.includes('-----BEGIN ')) {
		return spans;
	}

	pemHeaderPattern.lastIndex = 0;
	for (let match = pemHeaderPattern.exec(text); match !== null; match = pemHeaderPattern.exec(text)) {
		pemWhitespacePattern.lastIndex = pemHeaderPattern.lastIndex;
		const start = pemHeaderPattern.lastIndex + (pemWhitespacePattern.exec(text)?.[0].length ?? 0);
		pemFooterPattern.lastIndex = start;
		const end = pemFooterPattern.exec(text)?.index ?? text.length;
		const body = text.slice(start, end).replace(/(?:\\{1,7}[nrt]|\s){1,20}$/u, '');
		pemHeaderPattern.lastIndex = Math.max(end, start);
		if (body !== '' && !isAlreadyMasked(body)) {
			spans.push({start, end: start + body.length, secret: normalizePemBody(body)});
		}
	}

	return spans;
};

/** A recognizable token format. `hints` are substrings checked first, so that most text skips the pattern. */
type TokenFormat = {
	readonly hints: readonly string[];
	/** The entire match is the secret, so any required context must be in lookarounds. */
	readonly pattern: RegExp;
	/** An additional check that rejects false matches. */
	readonly accepts?: (match: string) => boolean;
};

const isBasicAuthCredential = (base64: string): boolean => {
	const login = decodeBase64Text(base64);
	return login !== null && login.includes(':') && isPrintableText(login);
};

const looksLikeBearerToken = (token: string): boolean => token.length >= 20 || /[\d+./=~]/u.test(token);

/** Token formats as documented by their vendors. */
const tokenFormats: readonly TokenFormat[] = [
	{hints: ['eyJ'], pattern: /(?<![\w-])eyJ[\w-]{10,}\.[\w-]{4,}(?:\.[\w-]*)*/gu},
	{hints: ['AKIA', 'ASIA', 'ABIA', 'ACCA'], pattern: /(?<![0-9A-Z])A(?:KIA|SIA|BIA|CCA)[2-7A-Z]{16}(?![0-9A-Z])/gu},
	{hints: ['gho_', 'ghp_', 'ghs_', 'ghu_', 'ghr_'], pattern: /gh[oprsu]_[0-9A-Za-z]{16,}/gu},
	{hints: ['github_pat_'], pattern: /github_pat_\w{20,}/gu},
	{
		hints: ['glpat-', 'gldt-', 'glrt-', 'glcbt-', 'glptt-', 'glsoat-'],
		pattern: /gl(?:pat|dt|rt|cbt|ptt|soat)-[\w\-.]{16,}/gu,
	},
	{hints: ['xox', 'xapp-'], pattern: /(?:xox[abeoprs]|xapp)-[-0-9A-Za-z]{10,}/gu},
	{
		hints: ['sk_', 'rk_', 'whsec_'],
		pattern: /(?<![0-9A-Za-z])(?:[rs]k_(?:live|test|prod)_[0-9A-Za-z]{10,}|whsec_[\w+\-/=]{16,})/gu,
	},
	{
		hints: ['sk-'],
		pattern: /(?<![\w-])sk-[\w-]{20,}/gu,
		accepts: token => /\d/u.test(token) && /\p{Uppercase_Letter}/u.test(token),
	},
	{hints: ['AIza'], pattern: /(?<![\w-])AIza[\w-]{35}/gu},
	{hints: ['ya29.', 'GOCSPX-'], pattern: /ya29\.[\w-]{20,}|GOCSPX-[\w-]{20,}/gu},
	{hints: ['SG.'], pattern: /(?<![\w.])SG\.[\w-]{16,}\.[\w-]{16,}/gu},
	{hints: ['npm_'], pattern: /\bnpm_[0-9A-Za-z]{30,}/gu},
	{hints: ['pypi-'], pattern: /(?<![\w-])pypi-[\w-]{32,}/gu},
	{hints: ['dckr_pat_'], pattern: /dckr_pat_[\w-]{20,}/gu},
	{hints: ['_v1_'], pattern: /\bdo[opr]_v1_\p{ASCII_Hex_Digit}{32,}/gu},
	{hints: ['hvs.', 'hvb.'], pattern: /\bhv[bs]\.[\w-]{20,}/gu},
	{hints: ['dapi'], pattern: /\bdapi\p{ASCII_Hex_Digit}{32}/gu},
	{hints: ['shp'], pattern: /\bshp(?:at|ca|pa|ss)_\p{ASCII_Hex_Digit}{32}/gu},
	{hints: ['lin_api_', 'hf_', 'glsa_', 'sntrys_'], pattern: /\b(?:lin_api|hf|glsa|sntrys)_[\w+/=]{30,}/gu},
	{hints: ['NRAK-', 'tskey-', 'nvapi-'], pattern: /\b(?:NRAK|tskey|nvapi)-[\w-]{16,}/gu},
	{hints: ['.atlasv1.'], pattern: /\b\w{10,40}\.atlasv1\.[\w-]{40,}/gu},
	{hints: ['key-'], pattern: /(?<![\w-])key-\p{ASCII_Hex_Digit}{32}(?!\p{ASCII_Hex_Digit})/gu},
	{hints: ['/bot'], pattern: /(?<=\/bot)\d{6,12}:[\w-]{30,}/gu},
	{hints: ['AGE-SECRET-KEY-'], pattern: /AGE-SECRET-KEY-1[0-9A-Z]{20,}/gu},
	{hints: ['$2a$', '$2b$', '$2y$'], pattern: /\$2[aby]\$\d\d\$[./0-9A-Za-z]{53}/gu},
	{
		hints: ['$apr1$', '$1$', '$5$', '$6$', '$y$', '$argon2', '$pbkdf2', '$scrypt$'],
		pattern: /\$(?:apr1|[156y]|argon2i?d?|pbkdf2[\w-]*|scrypt)\$[\w$+,\-./=]{8,}/gu,
	},
	{
		hints: ['{SHA', '{SSHA', '{MD5', '{CRYPT'],
		pattern: /(?<=\{(?:S?SHA(?:256|512)?|S?MD5|CRYPT)\})[\w$+\-./=]{8,}/gu,
	},
	{hints: ['SCRAM-SHA-'], pattern: /(?<=SCRAM-SHA-(?:1|256|512)\$\d{3,7}:)[\w$+\-/:=]{20,}/gu},
	{hints: ['earer '], pattern: /(?<=\b[Bb]earer {1,8})[\w+\-./=~]{8,}/gu, accepts: looksLikeBearerToken},
	{hints: ['asic '], pattern: /(?<=\b[Bb]asic {1,8})[+/0-9A-Za-z]{6,}={0,2}/gu, accepts: isBasicAuthCredential},
	{hints: ['sig='], pattern: /(?<=[&;?]sig=)[\w%+\-/=]{20,}/gu},
	{
		hints: ['PuTTY-User-Key-File', 'Private-Lines:'],
		pattern: /(?<=Private-Lines: \d{1,3}\n)(?:[+/0-9=A-Za-z]{4,}\n?)+/gu,
	},
];

const matchTokenFormat = (text: string, {pattern, accepts}: TokenFormat): SecretSpan[] => {
	const spans: SecretSpan[] = [];
	for (const {0: match, index} of text.matchAll(pattern)) {
		if (accepts?.(match) !== false) {
			spans.push({start: index, end: index + match.length, secret: match});
		}
	}

	return spans;
};

const tokenHintPattern = new RegExp(
	tokenFormats
		.flatMap(({hints}) => hints)
		.map(hint => hint.replaceAll(/[$./{]/gu, String.raw`\$&`))
		.join('|'),
	'u',
);

export const findKnownFormatTokens = (text: string): SecretSpan[] =>
	tokenHintPattern.test(text)
		? tokenFormats.flatMap(format =>
				format.hints.some(hint => text.includes(hint)) ? matchTokenFormat(text, format) : [],
			)
		: [];
