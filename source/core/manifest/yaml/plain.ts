import {code, isBlank, isBreak, isGap} from './characters.ts';
import {at, column, fail, push, readBreak, skipBreak, type Scan} from './scan.ts';

const endsInFlow: ReadonlySet<number> = new Set([code.comma, code.question, code.openBracket, code.closeBracket, code.openBrace, code.closeBrace]);

/** Whether the scanner is at a `---` or `...` marker at the start of a line. */
export const isDocumentMark = (scan: Scan): boolean => column(scan) === 0
	&& (scan.text.startsWith('---', scan.position) || scan.text.startsWith('...', scan.position))
	&& isGap(at(scan, 3));

/** Returns the offset of the next whitespace or plain scalar terminator. */
const endOfRun = ({text, position, flow}: Scan): number => {
	let end = position;
	for (;;) {
		const char = text.codePointAt(end) ?? NaN;
		if (isGap(char) || (char === code.colon && isGap(text.codePointAt(end + 1) ?? NaN)) || (flow > 0 && endsInFlow.has(char))) {
			return end;
		}

		end += char > 0xFF_FF ? 2 : 1;
	}
};

/** YAML line folding: a single line feed becomes a space, several lose the first one, and LS and PS are preserved. */
export const fold = (first: string, rest: string): string => first === '\n' ? (rest === '' ? ' ' : rest) : first + rest;

/** `folded` is null if no line break was skipped. `isTabbed` means that a tab was used as indentation. */
const skipGap = (scan: Scan, indent: number): {readonly folded: string | null; readonly isTabbed: boolean} => {
	let first = '';
	let rest = '';
	for (;;) {
		const char = at(scan);
		if (isBlank(char)) {
			if (first !== '' && char === code.tab && column(scan) < indent) {
				return {folded: null, isTabbed: true};
			}

			scan.position++;
		} else if (char === code.lineFeed && first === '') {
			first = '\n';
			skipBreak(scan);
		} else if (isBreak(char)) {
			const read = readBreak(scan);
			if (first === '') {
				first = read;
			} else {
				rest += read;
			}
		} else {
			return {folded: first === '' ? null : fold(first, rest), isTabbed: false};
		}
	}
};

/** Scans an unquoted scalar, including indented continuation lines. */
export const scanPlain = (scan: Scan): void => {
	const start = scan.position;
	const indent = scan.indent + 1;
	let content = '';
	let from = start;
	let end = start;
	let folded: string | null = null;

	while (!isDocumentMark(scan) && at(scan) !== code.hash) {
		const runEnd = endOfRun(scan);
		if (runEnd > scan.position) {
			if (folded !== null) {
				content += scan.text.slice(from, end) + folded;
				from = scan.position;
				folded = null;
			}

			scan.position = runEnd;
			end = runEnd;
		}

		const char = at(scan);
		if (!isBlank(char) && !isBreak(char)) {
			break;
		}

		const gap = skipGap(scan, indent);
		if (gap.isTabbed) {
			fail(scan, 'a line is indented with a tab instead of spaces');
			return;
		}

		folded = gap.folded ?? folded;
		if (scan.flow === 0 && column(scan) < indent) {
			break;
		}
	}

	push(scan, 'scalar', start, {text: content + scan.text.slice(from, end), plain: true, end});
	if (folded !== null) {
		scan.isKeyAllowed = true;
	}
};
