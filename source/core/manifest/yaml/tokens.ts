import {scanBlockScalar} from './block-scalar.ts';
import {charCodes, isBlank, isLineBreak, isWhitespaceOrEnd} from './characters.ts';
import {isDocumentMarker, scanPlainScalar} from './plain.ts';
import {scanAnchor, scanDirective, scanTag} from './properties.ts';
import {scanQuotedScalar} from './quoted.ts';
import {peekChar, getColumn, discardPossibleKey, failScan, indentTo, insertKeyToken, isKeyStillPossible, outdentTo, pushToken, pushIndicator, savePossibleKey, skipBreak, skipToBreak, type ScannerState, type Token} from './scan.ts';

/** Skips whitespace and comments. Tabs are not skipped where a block key may start. */
const skipToToken = (scan: ScannerState): void => {
	for (;;) {
		let char = peekChar(scan);
		while (char === charCodes.space || (char === charCodes.tab && (scan.flow > 0 || !scan.isKeyAllowed))) {
			scan.position++;
			char = peekChar(scan);
		}

		if (char === charCodes.hash) {
			skipToBreak(scan);
			char = peekChar(scan);
		}

		if (!isLineBreak(char)) {
			return;
		}

		skipBreak(scan);
		scan.isKeyAllowed ||= scan.flow === 0;
	}
};

const fetchStreamEnd = (scan: ScannerState): void => {
	scan.lineStart = scan.position;
	outdentTo(scan, -1);
	if (discardPossibleKey(scan)) {
		pushToken(scan, 'stop', scan.position);
	}
};

/** A directive or document marker closes all open blocks. */
const closeAllBlocks = (scan: ScannerState): boolean => {
	outdentTo(scan, -1);
	if (!discardPossibleKey(scan)) {
		return false;
	}

	scan.isKeyAllowed = false;
	return true;
};

const openFlow = (scan: ScannerState, kind: 'flow-sequence' | 'flow-mapping'): void => {
	if (!savePossibleKey(scan)) {
		return;
	}

	scan.flow++;
	scan.keys[scan.flow] = null;
	scan.isKeyAllowed = true;
	pushIndicator(scan, kind);
};

const closeFlow = (scan: ScannerState, kind: 'flow-sequence-end' | 'flow-mapping-end'): void => {
	if (!discardPossibleKey(scan)) {
		return;
	}

	scan.flow = Math.max(scan.flow - 1, 0);
	scan.isKeyAllowed = false;
	pushIndicator(scan, kind);
};

/** Opens a block collection, or fails the scan if none is allowed here. */
const openBlock = (scan: ScannerState, kind: 'sequence' | 'mapping', errorMessage: string): boolean => {
	if (scan.flow > 0) {
		return true;
	}

	if (!scan.isKeyAllowed) {
		return failScan(scan, errorMessage);
	}

	indentTo(scan, getColumn(scan), kind, {index: scan.tokens.length, offset: scan.position});
	return true;
};

const fetchBlockEntry = (scan: ScannerState): void => {
	if (!(openBlock(scan, 'sequence', 'a list item is not allowed here') && discardPossibleKey(scan))) {
		return;
	}

	scan.isKeyAllowed = true;
	pushIndicator(scan, 'entry');
};

const fetchFlowEntry = (scan: ScannerState): void => {
	if (!discardPossibleKey(scan)) {
		return;
	}

	scan.isKeyAllowed = true;
	pushIndicator(scan, 'flow-entry');
};

const fetchExplicitKey = (scan: ScannerState): void => {
	if (!(openBlock(scan, 'mapping', 'a mapping key is not allowed here') && discardPossibleKey(scan))) {
		return;
	}

	scan.isKeyAllowed = scan.flow === 0;
	pushIndicator(scan, 'key');
};

const fetchValue = (scan: ScannerState): void => {
	const key = scan.keys[scan.flow]!;
	if (key !== null && isKeyStillPossible(scan, key)) {
		insertKeyToken(scan, key);
		scan.isKeyAllowed = false;
	} else if (scan.fault !== null || !openBlock(scan, 'mapping', 'a mapping value is not allowed here; check for an extra colon')) {
		return;
	} else {
		scan.isKeyAllowed = scan.flow === 0;
	}

	pushIndicator(scan, 'value');
};

const scanAsPossibleKey = (scan: ScannerState, run: () => void): void => {
	if (!savePossibleKey(scan)) {
		return;
	}

	scan.isKeyAllowed = false;
	run();
};

const fetchBlockScalar = (scan: ScannerState, isFolded: boolean): void => {
	if (!discardPossibleKey(scan)) {
		return;
	}

	scan.isKeyAllowed = true;
	scanBlockScalar(scan, isFolded);
};

/** Characters that normally cannot start a plain scalar. */
const indicatorCharacters: ReadonlySet<number> = new Set([...'-?:,[]{}#&*!|>\'"%@`'].map(char => char.codePointAt(0)!));

const canStartPlainScalar = (scan: ScannerState, char: number): boolean => {
	if (!isWhitespaceOrEnd(char) && !indicatorCharacters.has(char)) {
		return true;
	}

	const next = peekChar(scan, 1);
	return (char === charCodes.minus && !isBlank(next)) || (scan.flow === 0 && (char === charCodes.question || char === charCodes.colon) && !isWhitespaceOrEnd(next));
};

const fetchPlainScalar = (scan: ScannerState, char: number): void => {
	if (canStartPlainScalar(scan, char)) {
		scanAsPossibleKey(scan, () => {
			scanPlainScalar(scan);
		});
	} else {
		failScan(scan, char === charCodes.tab ? 'a line is indented with a tab instead of spaces' : 'found a character that cannot start any YAML token');
	}
};

const fetchDirectiveOrMarker = (scan: ScannerState): void => {
	const isDirective = peekChar(scan) === charCodes.percent;
	if (!closeAllBlocks(scan)) {
		return;
	}

	if (isDirective) {
		scanDirective(scan);
	} else {
		pushIndicator(scan, peekChar(scan) === charCodes.minus ? 'document-start' : 'document-end', 3);
	}
};

/** `-`, `?` and `:` are indicators when followed by whitespace. In flow context, `?` and `:` always are. */
const createIndicatorFetcher = (run: (scan: ScannerState) => void) => (scan: ScannerState, char: number): void => {
	if (isWhitespaceOrEnd(peekChar(scan, 1)) || (char !== charCodes.minus && scan.flow > 0)) {
		run(scan);
	} else {
		fetchPlainScalar(scan, char);
	}
};

const fetchBlockOrPlainScalar = (scan: ScannerState, char: number): void => {
	if (scan.flow === 0) {
		fetchBlockScalar(scan, char === charCodes.more);
	} else {
		fetchPlainScalar(scan, char);
	}
};

const fetchAnchorOrAlias = (scan: ScannerState, char: number): void => {
	scanAsPossibleKey(scan, () => {
		scanAnchor(scan, char === charCodes.asterisk ? 'alias' : 'anchor');
	});
};

const fetchQuotedScalar = (scan: ScannerState, char: number): void => {
	scanAsPossibleKey(scan, () => {
		scanQuotedScalar(scan, char);
	});
};

const fetchersByCharacter: ReadonlyMap<number, (scan: ScannerState, char: number) => void> = new Map([
	[charCodes.openBracket, scan => {
		openFlow(scan, 'flow-sequence');
	}],
	[charCodes.openBrace, scan => {
		openFlow(scan, 'flow-mapping');
	}],
	[charCodes.closeBracket, scan => {
		closeFlow(scan, 'flow-sequence-end');
	}],
	[charCodes.closeBrace, scan => {
		closeFlow(scan, 'flow-mapping-end');
	}],
	[charCodes.bang, scan => {
		scanAsPossibleKey(scan, () => {
			scanTag(scan);
		});
	}],
	[charCodes.comma, fetchFlowEntry],
	[charCodes.asterisk, fetchAnchorOrAlias],
	[charCodes.ampersand, fetchAnchorOrAlias],
	[charCodes.apostrophe, fetchQuotedScalar],
	[charCodes.quote, fetchQuotedScalar],
	[charCodes.bar, fetchBlockOrPlainScalar],
	[charCodes.more, fetchBlockOrPlainScalar],
	[charCodes.minus, createIndicatorFetcher(fetchBlockEntry)],
	[charCodes.question, createIndicatorFetcher(fetchExplicitKey)],
	[charCodes.colon, createIndicatorFetcher(fetchValue)],
]);

const fetchNextToken = (scan: ScannerState): void => {
	skipToToken(scan);
	const char = peekChar(scan);
	if (Number.isNaN(char)) {
		fetchStreamEnd(scan);
		return;
	}

	outdentTo(scan, getColumn(scan));
	if (getColumn(scan) === 0 && (char === charCodes.percent || isDocumentMarker(scan))) {
		fetchDirectiveOrMarker(scan);
	} else {
		(fetchersByCharacter.get(char) ?? fetchPlainScalar)(scan, char);
	}
};

/** Returns the next token without consuming it. May scan a line ahead to determine whether the token starts a key. */
export const peekToken = (scan: ScannerState): Token => {
	for (;;) {
		const token = scan.tokens[scan.head];
		if (token !== undefined && (token.key === null || !isKeyStillPossible(scan, token.key))) {
			return scan.tokens[scan.head]!;
		}

		fetchNextToken(scan);
	}
};

/** Consumes the next token. A `stop` token is never consumed. */
export const takeToken = (scan: ScannerState): Token => {
	const token = peekToken(scan);
	if (token.kind !== 'stop') {
		scan.head++;
		if (scan.head === scan.tokens.length) {
			scan.tokens.length = 0;
			scan.head = 0;
		}
	}

	return token;
};
