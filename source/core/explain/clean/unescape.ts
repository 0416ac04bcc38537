const namedEscapes: Readonly<Record<string, string>> = {n: '\n', t: '\t', r: '', 0: ''};

const escapedQuoteOrNewlinePattern = /\\["n]/v;

const decodeBackslashEscapes = (text: string): string => text.replaceAll(/\\(?:u([\dA-Fa-f]{4})|x([\dA-Fa-f]{2})|(.))/gv, (_match, unit: string | undefined, byte: string | undefined, character: string | undefined) => {
	const code = unit ?? byte;
	return code === undefined ? namedEscapes[character!] ?? character! : String.fromCodePoint(Number.parseInt(code, 16));
});

/**
 * Decodes one level of backslash escapes from a logfmt, JSON or YAML string, but only if it contains an escaped quote
 * or newline.
 * No real parser is used, because a wrapped or truncated line is not valid in any format.
 */
export const unescapeLogText = (text: string): string => escapedQuoteOrNewlinePattern.test(text) ? decodeBackslashEscapes(text) : text;

const htmlEntities: Readonly<Record<string, string>> = {quot: '"', '#34': '"', '#39': '\'', '#x27': '\'', apos: '\'', lt: '<', gt: '>', amp: '&', nbsp: ' '};

/** Logs copied from the web page of a CI server can contain HTML entities. */
export const decodeHtmlEntities = (text: string): string => text.includes('&') ? text.replaceAll(/&(quot|#34|#39|#x27|apos|lt|gt|amp|nbsp);/gv, (_match, name: string) => htmlEntities[name]!) : text;
