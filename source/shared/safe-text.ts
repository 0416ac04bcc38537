/* eslint-disable no-control-regex, regexp/no-control-character, no-misleading-character-class -- control and combining characters are what this file is about */

/**
 * Matches terminal escape sequences in 7-bit and 8-bit form: CSI, OSC, DCS, SOS, PM, APC and two-character escapes. An
 * unterminated sequence extends to the end of the line. No alternative backtracks, so matching is linear.
 */
const terminalSequencePattern =
	/(?:\u{1B}\[|\u{9B})[\u{20}-\u{3F}]*[\u{40}-\u{7E}]?|(?:\u{1B}[PX\]^_]|[\u{90}\u{98}\u{9D}-\u{9F}])[^\u{7}\n\u{1B}\u{9C}]*(?:\u{7}|\u{1B}\\|\u{9C})?|\u{1B}[\u{20}-\u{2F}]*[\u{30}-\u{7E}]?/gu;

/** Matches C0 controls except line feed, DEL and C1 controls. */
const controlCharacterPattern = /[\u{0}-\u{9}\u{B}-\u{1F}\u{7F}-\u{9F}]/gu;

/** Matches a zero-width joiner outside an emoji sequence. */
const loneJoinerPattern = /(?<!\p{Extended_Pictographic}[\u{FE0F}\u{1F3FB}-\u{1F3FF}]?)\u{200D}/gu;

/**
 * Invisible and bidirectional control characters can make different names look identical. Variation selectors are
 * allowed.
 */
const invisibleCharacterPattern =
	/(?!\u{200D}|[\u{FE00}-\u{FE0F}\u{E0100}-\u{E01EF}])[\p{Default_Ignorable_Code_Point}\p{Format}\p{Line_Separator}\p{Paragraph_Separator}]/gu;

const loneSurrogatePattern = /\p{Surrogate}/gu;

/**
 * Fast path: text without a match needs no sanitizing. The class is negated because matching megabytes of safe
 * characters would overflow the stack.
 */
const needsSanitizingPattern =
	/[^\n\u{20}-\u{7E}\u{A1}-\u{AC}\u{AE}-\u{2FF}\u{2010}-\u{2027}\u{2030}-\u{205E}\u{2190}-\u{2BFF}]/u;

const formatCodePoint = (character: string): string =>
	`<U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}>`;

/**
 * Sanitizes text for terminal output.
 * Removes escape sequences and control characters, converts CRLF and lone CR (progress bars) to LF, and expands tabs to
 * two spaces. Invisible and bidirectional characters are shown as `<U+202E>`. With `mark`, line feeds become `⏎` so
 * that the text fits on one line.
 */
export const stripControlCharacters = (text: string, newlines: 'keep' | 'mark' = 'keep'): string => {
	const clean = needsSanitizingPattern.test(text)
		? text
				.replace(/^\u{FEFF}/u, '')
				.replaceAll(terminalSequencePattern, '')
				.replaceAll('\r\n', '\n')
				.replace(/\r$/u, '')
				.replaceAll('\r', '\n')
				.replaceAll('\t', '  ')
				.replaceAll(controlCharacterPattern, '')
				.replaceAll(loneSurrogatePattern, '\u{FFFD}')
				.replaceAll(loneJoinerPattern, character => formatCodePoint(character))
				.replaceAll(invisibleCharacterPattern, character => formatCodePoint(character))
		: text;
	return newlines === 'mark' && clean.includes('\n')
		? clean
				.split('\n')
				.map(line => line.trim())
				.filter(line => line !== '')
				.join(' ⏎ ')
		: clean;
};

const escapeCodeUnit = (unit: number): string => String.raw`\u${unit.toString(16).padStart(4, '0')}`;

/**
 * Escapes control, invisible and bidirectional characters in JSON as `\uXXXX`, which keeps the parsed value and is safe
 * to print.
 */
export const escapeControlCharacters = (json: string): string =>
	needsSanitizingPattern.test(json)
		? json.replaceAll(
				/(?!\u{200D}|[\u{FE00}-\u{FE0F}])[\u{7F}-\u{9F}\p{Default_Ignorable_Code_Point}\p{Format}\p{Line_Separator}\p{Paragraph_Separator}]/gu,
				character =>
					character
						.split('')
						.map(unit => escapeCodeUnit(unit.codePointAt(0)!))
						.join(''),
			)
		: json;

declare const safeTextBrand: unique symbol;

/**
 * Text that is safe to output: redacted and free of control characters. Only the redactor creates it from data, and
 * output functions accept nothing else, so a missed redaction is a compile error.
 */
export type SafeText = string & {readonly [safeTextBrand]: true};

/**
 * Marks a string literal as safe. Values of type `string` are rejected at compile time, since they may contain data.
 */
export const safeLiteral = <const T extends string>(text: string extends T ? never : T): SafeText =>
	text as string as SafeText;

export const joinSafeText = (parts: readonly SafeText[], separator: SafeText = safeLiteral('')): SafeText =>
	parts.join(separator) as SafeText;

/** Template tag that interpolates only `SafeText` and numbers, so unredacted data is a compile error. */
export const safeText = (literals: TemplateStringsArray, ...values: ReadonlyArray<SafeText | number>): SafeText => {
	let text = literals[0] ?? '';
	for (const [index, value] of values.entries()) {
		text += `${value}${literals[index + 1] ?? ''}`;
	}

	return text as SafeText;
};

export const formatSafeNumber = (value: number): SafeText => String(value) as SafeText;

export const splitSafeLines = (text: SafeText): SafeText[] => text.split('\n') as SafeText[];

/** Offsets are in UTF-16 code units. A substring of redacted text is still redacted. */
export const sliceSafeText = (text: SafeText, from: number, to?: number): SafeText => text.slice(from, to) as SafeText;

/** Returns an empty string if `count` is zero or negative. */
export const repeatSafeText = (text: SafeText, count: number): SafeText => text.repeat(Math.max(0, count)) as SafeText;
