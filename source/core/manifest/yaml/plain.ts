import {charCodes, isBlank, isLineBreak, isWhitespaceOrEnd} from './characters.ts';
import {peekChar, getColumn, failScan, pushToken, readBreak, skipBreak, type ScannerState} from './scan.ts';

const flowScalarTerminators: ReadonlySet<number> = new Set([charCodes.comma, charCodes.question, charCodes.openBracket, charCodes.closeBracket, charCodes.openBrace, charCodes.closeBrace]);

/** Whether the scanner is at a `---` or `...` marker at the start of a line. */
export const isDocumentMarker = (scan: ScannerState): boolean => getColumn(scan) === 0
	&& (scan.text.startsWith('---', scan.position) || scan.text.startsWith('...', scan.position))
	&& isWhitespaceOrEnd(peekChar(scan, 3));

/** Returns the offset of the next whitespace or plain scalar terminator. */
const findPlainRunEnd = ({text, position, flow}: ScannerState): number => {
	let end = position;
	for (;;) {
		const char = text.codePointAt(end) ?? NaN;
		if (isWhitespaceOrEnd(char) || (char === charCodes.colon && isWhitespaceOrEnd(text.codePointAt(end + 1) ?? NaN)) || (flow > 0 && flowScalarTerminators.has(char))) {
			return end;
		}

		end += char > 0xFF_FF ? 2 : 1;
	}
};

/** YAML line folding: a single line feed becomes a space, several lose the first one, and LS and PS are preserved. */
export const foldLineBreaks = (first: string, rest: string): string => first === '\n' ? (rest === '' ? ' ' : rest) : first + rest;

/** `folded` is null if no line break was skipped. `isTabbed` means that a tab was used as indentation. */
const skipPlainWhitespace = (scan: ScannerState, indent: number): {readonly folded: string | null; readonly isTabbed: boolean} => {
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
