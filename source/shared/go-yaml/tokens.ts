/** Anchors, aliases, tags and directives. */
import {isDocumentMarker, scanBlockScalar, scanPlainScalar, scanQuotedScalar} from './scalars.ts';
import {
	charCodes,
	discardPossibleKey,
	failScan,
	getColumn,
	indentTo,
	insertKeyToken,
	isAnchorCharacter,
	isBlank,
	isBreakOrEnd,
	isKeyStillPossible,
	isLineBreak,
	isWhitespaceOrEnd,
	outdentTo,
	peekChar,
	pushIndicator,
	pushToken,
	savePossibleKey,
	skipBreak,
	skipToBreak,
	type ScannerState,
	type Token,
} from './scanner.ts';

const anchorTerminators: ReadonlySet<number> = new Set([
	charCodes.question,
	charCodes.colon,
	charCodes.comma,
	charCodes.closeBracket,
	charCodes.closeBrace,
	charCodes.percent,
	charCodes.at,
	charCodes.backtick,
]);

const readIdentifier = (scan: ScannerState): string => {
	const from = scan.position;
	while (isAnchorCharacter(peekChar(scan))) {
		scan.position++;
	}

	return scan.text.slice(from, scan.position);
};

const scanAnchor = (scan: ScannerState, kind: 'alias' | 'anchor'): void => {
	const start = scan.position;
	scan.position++;
	const text = readIdentifier(scan);
	if (text === '' || !(isWhitespaceOrEnd(peekChar(scan)) || anchorTerminators.has(peekChar(scan)))) {
		failScan(
			scan,
			kind === 'anchor' ? 'an anchor name must be alphanumeric' : 'an alias name must be alphanumeric',
			start,
		);
		return;
	}

	pushToken(scan, kind, start, {text});
};

const tagUriPattern = /[\w!$%\u{26}'()*+,\-./:;=?@[\]~]*/uy;

/** Reads a tag suffix. Returns null if its percent-encoding is invalid. */
const readTagUri = (scan: ScannerState): string | null => {
	tagUriPattern.lastIndex = scan.position;
	const text = tagUriPattern.exec(scan.text)?.[0] ?? '';
	scan.position += text.length;
	try {
		return decodeURIComponent(text);
	} catch {
		return null;
	}
};

/** Reads `!`, `!name` or `!name!`. */
const readTagHandle = (scan: ScannerState): string => {
	scan.position++;
	const name = readIdentifier(scan);
	if (peekChar(scan) === charCodes.bang) {
		scan.position++;
		return `!${name}!`;
	}

	return `!${name}`;
};

/** Splits a tag into handle and suffix. The handle is empty for a verbatim `!<tag>` and for a lone `!`. */
const readTag = (scan: ScannerState): {readonly handle: string; readonly suffix: string} | null => {
	if (peekChar(scan, 1) === charCodes.less) {
		scan.position += 2;
		const suffix = readTagUri(scan);
		if (suffix === null || suffix === '' || peekChar(scan) !== charCodes.more) {
			return null;
		}

		scan.position++;
		return {handle: '', suffix};
	}

	const handle = readTagHandle(scan);
	const suffix = readTagUri(scan);
	if (suffix === null) {
		return null;
	}

	if (handle.length > 1 && handle.endsWith('!')) {
		return suffix === '' ? null : {handle, suffix};
	}

	const localTag = handle.slice(1) + suffix;
	return localTag === '' ? {handle: '', suffix: '!'} : {handle: '!', suffix: localTag};
};

const scanTag = (scan: ScannerState): void => {
	const start = scan.position;
	const tag = readTag(scan);
	if (tag === null || !isWhitespaceOrEnd(peekChar(scan))) {
		failScan(scan, 'invalid YAML 1.1 tag syntax', start);
		return;
	}

	pushToken(scan, 'tag', start, {text: tag.handle, suffix: tag.suffix});
};

const skipBlanks = (scan: ScannerState): void => {
	while (isBlank(peekChar(scan))) {
		scan.position++;
	}
};

const directivePattern =
	/YAML[\t ]+(?<version>\d{1,2}\.\d{1,2})|TAG[\t ]+(?<handle>!(?:[\w-]*!)?)[\t ]+(?<prefix>[\w!$%\u{26}'()*+,\-./:;=?@[\]~]+)(?=[\s\u{85}]|$)/uy;

/** Scans `%YAML 1.1` or `%TAG HANDLE PREFIX`. */
const scanDirective = (scan: ScannerState): void => {
	const start = scan.position;
	directivePattern.lastIndex = start + 1;
	const match = directivePattern.exec(scan.text);
	scan.position = match === null ? start : directivePattern.lastIndex;
	skipBlanks(scan);
	if (peekChar(scan) === charCodes.hash) {
		skipToBreak(scan);
	}

	if (match === null || !isBreakOrEnd(peekChar(scan))) {
		failScan(scan, 'a line starts with % but is not a valid YAML directive', start);
		return;
	}

	const {version, handle, prefix} = match.groups!;
	pushToken(scan, version === undefined ? 'tag-handle' : 'version', start, {
		text: version ?? handle ?? '',
		suffix: prefix ?? '',
	});
};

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
	} else if (
		scan.error !== null ||
		!openBlock(scan, 'mapping', 'a mapping value is not allowed here; check for an extra colon')
	) {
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
	return (
		(char === charCodes.minus && !isBlank(next)) ||
		(scan.flow === 0 && (char === charCodes.question || char === charCodes.colon) && !isWhitespaceOrEnd(next))
	);
};

const fetchPlainScalar = (scan: ScannerState, char: number): void => {
	if (canStartPlainScalar(scan, char)) {
		scanAsPossibleKey(scan, () => {
			scanPlainScalar(scan);
		});
	} else {
		failScan(
			scan,
			char === charCodes.tab
				? 'a line is indented with a tab instead of spaces'
				: 'found a character that cannot start any YAML token',
		);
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
const createIndicatorFetcher =
	(run: (scan: ScannerState) => void) =>
	(scan: ScannerState, char: number): void => {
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
	[
		charCodes.openBracket,
		scan => {
			openFlow(scan, 'flow-sequence');
		},
	],
	[
		charCodes.openBrace,
		scan => {
			openFlow(scan, 'flow-mapping');
		},
	],
	[
		charCodes.closeBracket,
		scan => {
			closeFlow(scan, 'flow-sequence-end');
		},
	],
	[
		charCodes.closeBrace,
		scan => {
			closeFlow(scan, 'flow-mapping-end');
		},
	],
	[
		charCodes.bang,
		scan => {
			scanAsPossibleKey(scan, () => {
				scanTag(scan);
			});
		},
	],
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
