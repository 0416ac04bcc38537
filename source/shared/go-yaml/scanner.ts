/**
 * YAML scanner state: the token queue, indentation, and possible keys, which are confirmed only when their colon is
 * reached.
 */

/** Code points with a meaning in YAML 1.1. NaN represents the end of the input. */
export const charCodes = {
	tab: 0x09,
	lineFeed: 0x0a,
	carriageReturn: 0x0d,
	space: 0x20,
	bang: 0x21,
	quote: 0x22,
	hash: 0x23,
	percent: 0x25,
	ampersand: 0x26,
	apostrophe: 0x27,
	asterisk: 0x2a,
	plus: 0x2b,
	comma: 0x2c,
	minus: 0x2d,
	dot: 0x2e,
	zero: 0x30,
	nine: 0x39,
	colon: 0x3a,
	less: 0x3c,
	more: 0x3e,
	question: 0x3f,
	at: 0x40,
	openBracket: 0x5b,
	backslash: 0x5c,
	closeBracket: 0x5d,
	backtick: 0x60,
	openBrace: 0x7b,
	bar: 0x7c,
	closeBrace: 0x7d,
	nextLine: 0x85,
	lineSeparator: 0x20_28,
	paragraphSeparator: 0x20_29,
} as const;

const unicodeLineBreaks: ReadonlySet<number> = new Set([
	charCodes.nextLine,
	charCodes.lineSeparator,
	charCodes.paragraphSeparator,
]);

/** YAML 1.1 also treats NEL, LS and PS as line breaks. */
export const isLineBreak = (char: number): boolean =>
	char <= charCodes.carriageReturn
		? char === charCodes.lineFeed || char === charCodes.carriageReturn
		: char >= charCodes.nextLine && unicodeLineBreaks.has(char);

export const isBlank = (char: number): boolean => char === charCodes.space || char === charCodes.tab;

export const isBreakOrEnd = (char: number): boolean => isLineBreak(char) || Number.isNaN(char);

/** Most indicators must be followed by whitespace or the end of the input. */
export const isWhitespaceOrEnd = (char: number): boolean => isBlank(char) || isBreakOrEnd(char);

/** Characters allowed in anchor names and tag handles. */
export const isAnchorCharacter = (char: number): boolean =>
	(char >= 0x61 && char <= 0x7a) ||
	(char >= 0x41 && char <= 0x5a) ||
	(char >= charCodes.zero && char <= charCodes.nine) ||
	char === 0x5f ||
	char === charCodes.minus;

export const isDigit = (char: number): boolean => char >= charCodes.zero && char <= charCodes.nine;

/**
 * Control characters and noncharacters, which Helm rejects anywhere (`control characters are not allowed`). Byte order
 * marks are allowed.
 */
const forbiddenCharacterPattern = /[^\t\n\r\u{20}-\u{7E}\u{85}\u{A0}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/u;

/** Returns the offset of the first forbidden character, or -1. */
export const findForbiddenCharacter = (text: string): number => text.search(forbiddenCharacterPattern);

export type TokenKind =
	| 'stop' // End of input, or a syntax error
	| 'version'
	| 'tag-handle'
	| 'document-start'
	| 'document-end'
	| 'sequence'
	| 'mapping'
	| 'block-end'
	| 'flow-sequence'
	| 'flow-sequence-end'
	| 'flow-mapping'
	| 'flow-mapping-end'
	| 'entry'
	| 'flow-entry'
	| 'key'
	| 'value'
	| 'alias'
	| 'anchor'
	| 'tag'
	| 'scalar';

/** A position that starts a mapping key if a colon follows. */
type PossibleKey = {
	open: boolean;
	/** The token is at the indentation of its mapping, so it must be a key. */
	readonly required: boolean;
	readonly offset: number;
	readonly lineStart: number;
	token: Token | null;
};

/**
 * `text` is the scalar content, anchor name or tag handle, and `suffix` is the rest of a tag. `plain` marks a scalar
 * that is neither quoted nor a block.
 */
export type Token = {
	readonly kind: TokenKind;
	readonly start: number;
	readonly end: number;
	readonly text: string;
	readonly suffix: string;
	readonly plain: boolean;
	readonly key: PossibleKey | null;
};

type YamlSyntaxError = {readonly message: string; readonly offset: number; readonly isTooDeep?: true};

export type ScannerState = {
	readonly text: string;
	position: number;
	/** The offset of the current line, used to compute columns. */
	lineStart: number;
	/** The column of the innermost block, or -1 at the top level. */
	indent: number;
	readonly indents: number[];
	/** How many flow brackets are open. */
	flow: number;
	isKeyAllowed: boolean;
	/** One possible key per open flow collection, plus one for the enclosing block. */
	readonly keys: Array<PossibleKey | null>;
	/** The possible key that starts at the next token. */
	pending: PossibleKey | null;
	readonly tokens: Token[];
	/** The index of the first unconsumed token. */
	head: number;
	error: YamlSyntaxError | null;
};

export const createScannerState = (text: string): ScannerState => ({
	text,
	position: 0,
	lineStart: 0,
	indent: -1,
	indents: [],
	flow: 0,
	isKeyAllowed: true,
	keys: [null],
	pending: null,
	tokens: [],
	head: 0,
	error: null,
});

/** Returns NaN past the end of the input. */
export const peekChar = (scan: ScannerState, ahead = 0): number => scan.text.codePointAt(scan.position + ahead) ?? NaN;

export const getColumn = (scan: ScannerState): number => scan.position - scan.lineStart;

const createToken = (kind: TokenKind, start: number, end: number): Token => ({
	kind,
	start,
	end,
	text: '',
	suffix: '',
	plain: false,
	key: null,
});

/**
 * Records the first error and makes every later token a `stop`. Always returns false, so that callers can return its
 * result.
 */
export const failScan = (scan: ScannerState, message: string, offset = scan.position): false => {
	scan.error ??= {message, offset};
	scan.tokens.length = 0;
	scan.head = 0;
	scan.tokens.push(createToken('stop', offset, offset));
	return false;
};

/** Appends a token that ends at the current position by default. */
export const pushToken = (
	scan: ScannerState,
	kind: TokenKind,
	start: number,
	rest: {readonly text?: string; readonly suffix?: string; readonly plain?: boolean; readonly end?: number} = {},
): void => {
	const key = scan.pending;
	const newToken: Token = {
		kind,
		start,
		end: rest.end ?? scan.position,
		text: rest.text ?? '',
		suffix: rest.suffix ?? '',
		plain: rest.plain ?? false,
		key,
	};
	if (key !== null) {
		key.token = newToken;
		scan.pending = null;
	}

	scan.tokens.push(newToken);
};

/** Appends a token for the next characters and moves past them. */
export const pushIndicator = (scan: ScannerState, kind: TokenKind, length = 1): void => {
	const start = scan.position;
	scan.position += length;
	pushToken(scan, kind, start);
};

/** CRLF counts as one line break. */
export const skipBreak = (scan: ScannerState): void => {
	const isCrlf = peekChar(scan) === charCodes.carriageReturn && peekChar(scan, 1) === charCodes.lineFeed;
	scan.position += isCrlf ? 2 : 1;
	scan.lineStart = scan.position;
};

/** Consumes a line break and normalizes it to a line feed. LS and PS are preserved. */
export const readBreak = (scan: ScannerState): string => {
	const char = peekChar(scan);
	skipBreak(scan);
	return char === charCodes.lineSeparator || char === charCodes.paragraphSeparator
		? String.fromCodePoint(char)
		: '\n';
};

export const skipToBreak = (scan: ScannerState): void => {
	const {text} = scan;
	let {position} = scan;
	while (position < text.length && !isLineBreak(text.codePointAt(position)!)) {
		position++;
	}

	scan.position = position;
};

/** YAML requires the colon of an implicit key within 1024 characters. */
const maxImplicitKeyLength = 1024;

const isKeyTooLong = (scan: ScannerState, {offset}: PossibleKey): boolean => {
	const distance = scan.position - offset;
	return (
		distance > maxImplicitKeyLength &&
		(distance > 2 * maxImplicitKeyLength ||
			[...scan.text.slice(offset, scan.position)].length > maxImplicitKeyLength)
	);
};

const failMissingColon = (scan: ScannerState, {offset}: PossibleKey): false =>
	failScan(scan, 'a key is not followed by a colon', offset);

/** Whether a colon could still confirm the key. Fails the scan if a required key is no longer possible. */
export const isKeyStillPossible = (scan: ScannerState, key: PossibleKey): boolean => {
	if (!key.open) {
		return false;
	}

	if (key.lineStart === scan.lineStart && !isKeyTooLong(scan, key)) {
		return true;
	}

	if (key.required) {
		return failMissingColon(scan, key);
	}

	key.open = false;
	return false;
};

/** Discards the possible key at the current flow level. Fails the scan and returns false if it was required. */
export const discardPossibleKey = (scan: ScannerState): boolean => {
	const key = scan.keys[scan.flow]!;
	if (key?.open) {
		if (key.required) {
			return failMissingColon(scan, key);
		}

		key.open = false;
	}

	return true;
};

/** Records that the next token may start a key. */
export const savePossibleKey = (scan: ScannerState): boolean => {
	if (!scan.isKeyAllowed) {
		return true;
	}

	if (!discardPossibleKey(scan)) {
		return false;
	}

	const key: PossibleKey = {
		open: true,
		required: scan.flow === 0 && scan.indent === getColumn(scan),
		offset: scan.position,
		lineStart: scan.lineStart,
		token: null,
	};
	scan.keys[scan.flow] = key;
	scan.pending = key;
	return true;
};

/** Opens a block if the column exceeds the current indentation, and inserts its start token into the queue. */
export const indentTo = (
	scan: ScannerState,
	targetColumn: number,
	kind: 'sequence' | 'mapping',
	location: {readonly index: number; readonly offset: number},
): void => {
	if (!(scan.flow === 0 && scan.indent < targetColumn)) {
		return;
	}

	scan.indents.push(scan.indent);
	scan.indent = targetColumn;
	scan.tokens.splice(location.index, 0, createToken(kind, location.offset, location.offset));
};

/** Closes all blocks indented beyond the column. */
export const outdentTo = (scan: ScannerState, targetColumn: number): void => {
	if (scan.flow > 0) {
		return;
	}

	while (scan.indent > targetColumn) {
		scan.tokens.push(createToken('block-end', scan.position, scan.position));
		scan.indent = scan.indents.pop() ?? -1;
	}
};

/** Inserts a `key` token before the already queued first token of the key, and opens its mapping. */
export const insertKeyToken = (scan: ScannerState, key: PossibleKey): void => {
	const index = key.token === null ? scan.tokens.length : scan.tokens.indexOf(key.token, scan.head);
	scan.tokens.splice(index, 0, createToken('key', key.offset, key.offset));
	indentTo(scan, key.offset - key.lineStart, 'mapping', {index, offset: key.offset});
	key.open = false;
};
