import {charCodes, isBlank, isLineBreak, isWhitespaceOrEnd} from './characters.ts';
import {foldLineBreaks, isDocumentMarker} from './plain.ts';
import {peekChar, failScan, pushToken, readBreak, skipBreak, type ScannerState} from './scan.ts';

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
	'\'': '\'',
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
	if (length === 0 || digits.length < length || !/^\p{ASCII_Hex_Digit}+$/v.test(digits) || value > 0x10_FF_FF || (value >= 0xD8_00 && value <= 0xDF_FF)) {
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
			scan.position += char > 0xFF_FF ? 2 : 1;
		}
	}

	flush();
	return {content, wasBroken: false};
};

/** For each quote style, matches text on one line that needs no decoding. */
const literalTextPatterns: ReadonlyMap<number, RegExp> = new Map([
	[charCodes.apostrophe, /[^\n\r'\u{85}\u{2028}\u{2029}]*/vy],
	[charCodes.quote, /[^\n\r"\\\u{85}\u{2028}\u{2029}]*/vy],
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
