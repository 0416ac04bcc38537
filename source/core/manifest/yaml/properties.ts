/** Anchors, aliases, tags and directives. */
import {charCodes, isBlank, isBreakOrEnd, isWhitespaceOrEnd, isAnchorCharacter} from './characters.ts';
import {peekChar, failScan, pushToken, skipToBreak, type ScannerState} from './scan.ts';

const anchorTerminators: ReadonlySet<number> = new Set([charCodes.question, charCodes.colon, charCodes.comma, charCodes.closeBracket, charCodes.closeBrace, charCodes.percent, charCodes.at, charCodes.backtick]);

const readIdentifier = (scan: ScannerState): string => {
	const from = scan.position;
	while (isAnchorCharacter(peekChar(scan))) {
		scan.position++;
	}

	return scan.text.slice(from, scan.position);
};

export const scanAnchor = (scan: ScannerState, kind: 'alias' | 'anchor'): void => {
	const start = scan.position;
	scan.position++;
	const text = readIdentifier(scan);
	if (text === '' || !(isWhitespaceOrEnd(peekChar(scan)) || anchorTerminators.has(peekChar(scan)))) {
		failScan(scan, kind === 'anchor' ? 'an anchor name must be alphanumeric' : 'an alias name must be alphanumeric', start);
		return;
	}

	pushToken(scan, kind, start, {text});
};

const tagUriPattern = /[\w!$%\u{26}'\(\)*+,\-.\/:;=?@\[\]~]*/vy;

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

export const scanTag = (scan: ScannerState): void => {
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

const directivePattern = /YAML[\t ]+(?<version>\d{1,2}\.\d{1,2})|TAG[\t ]+(?<handle>!(?:[\w\-]*!)?)[\t ]+(?<prefix>[\w!$%\u{26}'\(\)*+,\-.\/:;=?@\[\]~]+)(?=[\s\u{85}]|$)/vy;

/** Scans `%YAML 1.1` or `%TAG HANDLE PREFIX`. */
export const scanDirective = (scan: ScannerState): void => {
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
	pushToken(scan, version === undefined ? 'tag-handle' : 'version', start, {text: version ?? handle ?? '', suffix: prefix ?? ''});
};
