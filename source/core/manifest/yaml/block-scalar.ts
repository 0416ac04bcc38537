import {charCodes, isBlank, isLineBreak, isBreakOrEnd, isDigit} from './characters.ts';
import {peekChar, getColumn, failScan, pushToken, readBreak, skipBreak, skipToBreak, type ScannerState} from './scan.ts';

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
const skipEmptyLines = (scan: ScannerState, indent: number): {readonly breaks: string; readonly widest: number} | null => {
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
