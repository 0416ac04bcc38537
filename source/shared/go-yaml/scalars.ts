import {
	charCodes,
	failScan,
	getColumn,
	isBlank,
	isBreakOrEnd,
	isDigit,
	isLineBreak,
	isWhitespaceOrEnd,
	peekChar,
	pushToken,
	readBreak,
	skipBreak,
	skipToBreak,
	type ScannerState,
} from './scanner.ts';

type BlockScalarHeader = {readonly chomp: 'clip' | 'strip' | 'keep'; readonly increment: number};

const readChompingIndicator = (scan: ScannerState): BlockScalarHeader['chomp'] | null => {
	const char = peekChar(scan);
	if (char !== charCodes.plus && char !== charCodes.minus) {
		return null;
	}

	scan.position++;
	return char === charCodes.plus ? 'keep' : 'strip';
};

const readIndentationIndicator = (scan: ScannerState): number | null => {
	const char = peekChar(scan);
	if (!isDigit(char)) {
		return null;
	}

	if (char !== charCodes.zero) {
		scan.position++;
	}

	return char - charCodes.zero;
};

/** Reads the indicators after `|` or `>`. Fails the scan and returns null if they are invalid. */
const readBlockScalarHeader = (scan: ScannerState): BlockScalarHeader | null => {
	const leadingChomp = readChompingIndicator(scan);
	const increment = readIndentationIndicator(scan);
	const chomp = leadingChomp ?? (increment === null ? null : readChompingIndicator(scan)) ?? 'clip';
	while (isBlank(peekChar(scan))) {
		scan.position++;
	}

	if (peekChar(scan) === charCodes.hash) {
		skipToBreak(scan);
	}

	if (increment === 0 || !isBreakOrEnd(peekChar(scan))) {
		failScan(scan, 'invalid block scalar header');
		return null;
	}

	if (isLineBreak(peekChar(scan))) {
		skipBreak(scan);
	}

	return {chomp, increment: increment ?? 0};
};

/**
 * Skips indentation and blank lines and returns their line breaks, or null if a tab is used as indentation. An `indent`
 * of 0 means not yet detected.
 */
const skipEmptyLines = (
	scan: ScannerState,
	indent: number,
): {readonly breaks: string; readonly widest: number} | null => {
	let breaks = '';
	let widest = 0;
	for (;;) {
		const limit = indent === 0 ? Infinity : indent;
		while (getColumn(scan) < limit && peekChar(scan) === charCodes.space) {
			scan.position++;
		}

		widest = Math.max(widest, getColumn(scan));
		const char = peekChar(scan);
		if (char === charCodes.tab && getColumn(scan) < limit) {
			return null;
		}

		if (!isLineBreak(char)) {
			return {breaks, widest};
		}

		breaks += readBreak(scan);
	}
};

/** Scans a literal (`|`) or folded (`>`) block scalar. */
export const scanBlockScalar = (scan: ScannerState, isFolded: boolean): void => {
	const start = scan.position;
	scan.position++;
	const header = readBlockScalarHeader(scan);
	if (header === null) {
		return;
	}

	let indent = header.increment === 0 ? 0 : Math.max(scan.indent, 0) + header.increment;
	let emptyLines = skipEmptyLines(scan, indent);
	indent = indent === 0 ? Math.max(emptyLines?.widest ?? 0, scan.indent + 1, 1) : indent;
	let content = '';
	let lineBreak = '';
	let end = scan.position;
	let wasIndented = false;

	while (emptyLines !== null && getColumn(scan) === indent && scan.position < scan.text.length) {
		const isIndented = isBlank(peekChar(scan));
		if (isFolded && !wasIndented && !isIndented && lineBreak === '\n') {
			content += emptyLines.breaks === '' ? ' ' : emptyLines.breaks;
		} else {
			content += lineBreak + emptyLines.breaks;
		}

		wasIndented = isIndented;
		const from = scan.position;
		skipToBreak(scan);
		end = scan.position;
		content += scan.text.slice(from, end);
		lineBreak = end < scan.text.length ? readBreak(scan) : '';
		emptyLines = skipEmptyLines(scan, indent);
	}

	if (emptyLines === null) {
		failScan(scan, 'a block scalar is indented with a tab instead of spaces');
		return;
	}

	const tail = header.chomp === 'strip' ? '' : lineBreak + (header.chomp === 'keep' ? emptyLines.breaks : '');
	pushToken(scan, 'scalar', start, {text: content + tail, end});
};

const flowScalarTerminators: ReadonlySet<number> = new Set([
	charCodes.comma,
	charCodes.question,
	charCodes.openBracket,
	charCodes.closeBracket,
	charCodes.openBrace,
	charCodes.closeBrace,
]);

/** Whether the scanner is at a `---` or `...` marker at the start of a line. */
export const isDocumentMarker = (scan: ScannerState): boolean =>
	getColumn(scan) === 0 &&
	(scan.text.startsWith('---', scan.position) || scan.text.startsWith('...', scan.position)) &&
	isWhitespaceOrEnd(peekChar(scan, 3));

/** Returns the offset of the next whitespace or plain scalar terminator. */
const findPlainRunEnd = ({text, position, flow}: ScannerState): number => {
	let end = position;
	for (;;) {
		const char = text.codePointAt(end) ?? NaN;
		if (
			isWhitespaceOrEnd(char) ||
			(char === charCodes.colon && isWhitespaceOrEnd(text.codePointAt(end + 1) ?? NaN)) ||
			(flow > 0 && flowScalarTerminators.has(char))
		) {
			return end;
		}

		end += char > 0xff_ff ? 2 : 1;
	}
};

/** YAML line folding: a single line feed becomes a space, several lose the first one, and LS and PS are preserved. */
const foldLineBreaks = (first: string, rest: string): string =>
	first === '\n' ? (rest === '' ? ' ' : rest) : first + rest;

/** `folded` is null if no line break was skipped. `isTabbed` means that a tab was used as indentation. */
const skipPlainWhitespace = (
	scan: ScannerState,
	indent: number,
): {readonly folded: string | null; readonly isTabbed: boolean} => {
	let first = '';
	let rest = '';
	for (;;) {
		const char = peekChar(scan);
		if (isBlank(char)) {
			if (first !== '' && char === charCodes.tab && getColumn(scan) < indent) {
				return {folded: null, isTabbed: true};
			}

			scan.position++;
		} else if (char === charCodes.lineFeed && first === '') {
			first = '\n';
			skipBreak(scan);
		} else if (isLineBreak(char)) {
			const lineBreak = readBreak(scan);
			if (first === '') {
				first = lineBreak;
			} else {
				rest += lineBreak;
			}
		} else {
			return {folded: first === '' ? null : foldLineBreaks(first, rest), isTabbed: false};
		}
	}
};

/** Scans an unquoted scalar, including indented continuation lines. */
export const scanPlainScalar = (scan: ScannerState): void => {
	const start = scan.position;
	const indent = scan.indent + 1;
	let content = '';
	let from = start;
	let end = start;
	let folded: string | null = null;

	while (!isDocumentMarker(scan) && peekChar(scan) !== charCodes.hash) {
		const runEnd = findPlainRunEnd(scan);
		if (runEnd > scan.position) {
			if (folded !== null) {
				content += scan.text.slice(from, end) + folded;
				from = scan.position;
				folded = null;
			}

			scan.position = runEnd;
			end = runEnd;
		}

		const char = peekChar(scan);
		if (!isBlank(char) && !isLineBreak(char)) {
			break;
		}

		const gap = skipPlainWhitespace(scan, indent);
		if (gap.isTabbed) {
			failScan(scan, 'a line is indented with a tab instead of spaces');
			return;
		}

		folded = gap.folded ?? folded;
		if (scan.flow === 0 && getColumn(scan) < indent) {
			break;
		}
	}

	pushToken(scan, 'scalar', start, {text: content + scan.text.slice(from, end), plain: true, end});
	if (folded !== null) {
		scan.isKeyAllowed = true;
	}
};

const simpleEscapes: Readonly<Record<string, string>> = {
	0: '\0',
	a: '\u{7}',
	b: '\b',
	t: '\t',
	'\t': '\t',
	n: '\n',
	v: '\v',
	f: '\f',
	r: '\r',
	e: '\u{1B}',
	' ': ' ',
	'"': '"',
	"'": "'",
	'\\': '\\',
	N: '\u{85}',
	_: '\u{A0}',
	L: '\u{2028}',
	P: '\u{2029}',
};

const hexEscapeLengths: Readonly<Record<string, number>> = {x: 2, u: 4, U: 8};

/**
 * Consumes an escape sequence, or returns null if it is invalid. Unlike JSON, YAML 1.1 allows neither an escaped slash
 * nor surrogate code points.
 */
const readEscape = (scan: ScannerState): string | null => {
	const name = scan.text.charAt(scan.position + 1);
	const simple = Object.hasOwn(simpleEscapes, name) ? simpleEscapes[name]! : null;
	if (simple !== null) {
		scan.position += 2;
		return simple;
	}

	const length = Object.hasOwn(hexEscapeLengths, name) ? hexEscapeLengths[name]! : 0;
	const digits = scan.text.slice(scan.position + 2, scan.position + 2 + length);
	const value = Number.parseInt(digits, 16);
	if (
		length === 0 ||
		digits.length < length ||
		!/^\p{ASCII_Hex_Digit}+$/u.test(digits) ||
		value > 0x10_ff_ff ||
		(value >= 0xd8_00 && value <= 0xdf_ff)
	) {
		return null;
	}

	scan.position += 2 + length;
	return String.fromCodePoint(value);
};

/** Reads and folds whitespace. A preceding escaped line break adds nothing and discards the indentation after it. */
const readQuotedWhitespace = (scan: ScannerState, followsEscapedBreak: boolean): string => {
	const from = scan.position;
	let first = followsEscapedBreak ? '' : null;
	let rest = '';
	for (;;) {
		const char = peekChar(scan);
		if (isBlank(char)) {
			scan.position++;
		} else if (isLineBreak(char)) {
			const decoded = readBreak(scan);
			if (first === null) {
				first = decoded;
			} else {
				rest += decoded;
			}
		} else {
			return first === null ? scan.text.slice(from, scan.position) : foldLineBreaks(first, rest);
		}
	}
};

/** Decoded non-whitespace text, and whether an escaped line break follows it. Null if it contains an invalid escape. */
type QuotedRun = {readonly content: string; readonly wasBroken: boolean} | null;

/** Reads up to whitespace, the closing quote or the end of the input. */
const readQuotedRun = (scan: ScannerState, quote: number): QuotedRun => {
	let content = '';
	let from = scan.position;
	const flush = (until = scan.position): void => {
		content += scan.text.slice(from, until);
	};

	for (let char = peekChar(scan); !isWhitespaceOrEnd(char); char = peekChar(scan)) {
		if (char === quote) {
			if (quote === charCodes.quote || peekChar(scan, 1) !== quote) {
				flush();
				return {content, wasBroken: false};
			}

			flush(scan.position + 1); // A doubled single quote is an escaped quote.
			scan.position += 2;
			from = scan.position;
		} else if (char === charCodes.backslash && quote === charCodes.quote) {
			flush();
			if (isLineBreak(peekChar(scan, 1))) {
				scan.position++;
				skipBreak(scan);
				return {content, wasBroken: true};
			}

			const decoded = readEscape(scan);
			if (decoded === null) {
				return null;
			}

			content += decoded;
			from = scan.position;
		} else {
			scan.position += char > 0xff_ff ? 2 : 1;
		}
	}

	flush();
	return {content, wasBroken: false};
};

/** For each quote style, matches text on one line that needs no decoding. */
const literalTextPatterns: ReadonlyMap<number, RegExp> = new Map([
	[charCodes.apostrophe, /[^\n\r'\u{85}\u{2028}\u{2029}]*/uy],
	[charCodes.quote, /[^\n\r"\\\u{85}\u{2028}\u{2029}]*/uy],
]);

/**
 * Fast path: reads text that needs no decoding in one step, excluding trailing blanks. Reading a 1 MB line word by word
 * would create as much garbage.
 */
const readLiteralText = (scan: ScannerState, quote: number): string => {
	const pattern = literalTextPatterns.get(quote)!;
	pattern.lastIndex = scan.position;
	const part = pattern.exec(scan.text)?.[0] ?? '';
	let {length} = part;
	while (length > 0 && ' \t'.includes(part[length - 1]!)) {
		length--;
	}

	scan.position += length;
	return part.slice(0, length);
};

export const scanQuotedScalar = (scan: ScannerState, quote: number): void => {
	const start = scan.position;
	let content = '';
	scan.position++;
	while (!isDocumentMarker(scan)) {
		content += readLiteralText(scan, quote);
		const run = readQuotedRun(scan, quote);
		if (run === null) {
			failScan(scan, 'a double-quoted string contains an escape that is invalid in YAML 1.1');
			return;
		}

		content += run.content;
		const char = peekChar(scan);
		if (char === quote && !run.wasBroken) {
			scan.position++;
			pushToken(scan, 'scalar', start, {text: content});
			return;
		}

		if (Number.isNaN(char)) {
			failScan(scan, 'unterminated quoted string', start);
			return;
		}

		content += readQuotedWhitespace(scan, run.wasBroken);
	}

	failScan(scan, 'unexpected document marker inside a quoted string', start);
};
