/** Code points with a meaning in YAML 1.1. NaN represents the end of the input. */

export const charCodes = {
	tab: 0x09,
	lineFeed: 0x0A,
	carriageReturn: 0x0D,
	space: 0x20,
	bang: 0x21,
	quote: 0x22,
	hash: 0x23,
	percent: 0x25,
	ampersand: 0x26,
	apostrophe: 0x27,
	asterisk: 0x2A,
	plus: 0x2B,
	comma: 0x2C,
	minus: 0x2D,
	dot: 0x2E,
	zero: 0x30,
	nine: 0x39,
	colon: 0x3A,
	less: 0x3C,
	more: 0x3E,
	question: 0x3F,
	at: 0x40,
	openBracket: 0x5B,
	backslash: 0x5C,
	closeBracket: 0x5D,
	backtick: 0x60,
	openBrace: 0x7B,
	bar: 0x7C,
	closeBrace: 0x7D,
	nextLine: 0x85,
	lineSeparator: 0x20_28,
	paragraphSeparator: 0x20_29,
} as const;

const unicodeLineBreaks: ReadonlySet<number> = new Set([charCodes.nextLine, charCodes.lineSeparator, charCodes.paragraphSeparator]);

/** YAML 1.1 also treats NEL, LS and PS as line breaks. */
export const isLineBreak = (char: number): boolean => char <= charCodes.carriageReturn ? char === charCodes.lineFeed || char === charCodes.carriageReturn : char >= charCodes.nextLine && unicodeLineBreaks.has(char);

export const isBlank = (char: number): boolean => char === charCodes.space || char === charCodes.tab;

export const isBreakOrEnd = (char: number): boolean => isLineBreak(char) || Number.isNaN(char);

/** Most indicators must be followed by whitespace or the end of the input. */
export const isWhitespaceOrEnd = (char: number): boolean => isBlank(char) || isBreakOrEnd(char);

/** Characters allowed in anchor names and tag handles. */
export const isAnchorCharacter = (char: number): boolean => (char >= 0x61 && char <= 0x7A) || (char >= 0x41 && char <= 0x5A) || (char >= charCodes.zero && char <= charCodes.nine) || char === 0x5F || char === charCodes.minus;

export const isDigit = (char: number): boolean => char >= charCodes.zero && char <= charCodes.nine;

/**
 * Control characters and noncharacters, which Helm rejects anywhere (`control characters are not allowed`). Byte order
 * marks are allowed.
 */
const forbiddenCharacterPattern = /[^\t\n\r\u{20}-\u{7E}\u{85}\u{A0}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/v;

/** Returns the offset of the first forbidden character, or -1. */
export const findForbiddenCharacter = (text: string): number => text.search(forbiddenCharacterPattern);
