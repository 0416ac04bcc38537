import {decodeBase64Text, hasOnlyPlainWords, isAlreadyMasked} from './plain-values.ts';
import type {SecretSpan} from './types.ts';
import {findAnchorNames} from './yaml-tree.ts';

/** A YAML line analyzed without a parser. Columns are zero-based, and -1 means absent. */
type ScannedYamlLine = {
	readonly start: number;
	readonly text: string;
	/** Column of the first dash of a list item. */
	readonly dash: number;
	/** Column of the key, or of the first character. */
	readonly column: number;
	readonly key: string | null;
	/** Column where the value starts. */
	readonly value: number;
};

const yamlLinePrefixPattern =
	/^(?<margin>[\t ]*)(?<dashes>(?:-[\t ]+)*)(?:(?<key>"[^"]*"|'[^']*'|[^\s"#':[\]{}][^:]*):(?:[\t ]+|$))?/u;

const scanYamlLine = (text: string, start: number): ScannedYamlLine => {
	const match = yamlLinePrefixPattern.exec(text);
	const {margin: indent = '', dashes = '', key = null} = match?.groups ?? {};
	return {
		start,
		text,
		dash: dashes === '' ? -1 : indent.length,
		column: indent.length + dashes.length,
		key: key?.replaceAll(/^["']|["']$/gu, '') ?? null,
		value: match?.[0].length ?? 0,
	};
};

function scanYamlLines(text: string, offset: number): ScannedYamlLine[] {
	const lines: ScannedYamlLine[] = [];
	let start = offset;
	for (const line of text.split('\n')) {
		lines.push(scanYamlLine(line.endsWith('\r') ? line.slice(0, -1) : line, start));
		start += line.length + 1;
	}

	return lines;
}

const isBlankOrComment = ({text}: ScannedYamlLine): boolean => text.trim() === '' || text.trimStart().startsWith('#');

const parseKindLine = ({key, text, value}: ScannedYamlLine): string | null =>
	key === 'kind' ? (/^["']?(?<kind>\w+)/u.exec(text.slice(value))?.groups?.['kind'] ?? null) : null;

const maxKindSearchLines = 2000;

/** Searches up or down from a line for a `kind` field in the same mapping. */
const findSiblingKind = (lines: readonly ScannedYamlLine[], from: number, step: 1 | -1): string | null => {
	const {column} = lines[from] ?? {column: 0};
	if (step === -1 && lines[from]?.dash !== -1) {
		return null;
	}

	for (
		let index = from + step;
		index >= 0 && index < lines.length && Math.abs(index - from) < maxKindSearchLines;
		index += step
	) {
		const line = lines[index];
		if (line === undefined || isBlankOrComment(line)) {
			continue;
		}

		const startsItem = line.dash !== -1 && line.dash < column;
		if (line.column < column || (startsItem && step === 1)) {
			return null;
		}

		const kind = line.column === column ? parseKindLine(line) : null;
		if (kind !== null || startsItem) {
			return kind;
		}
	}

	return null;
};

/** Captures an optional tag or anchor, the quoted or plain value, and a trailing comment. */
const yamlLineValuePattern =
	/^(?<before>(?:[\u{21}\u{26}]\S{0,100}\s{1,20}){0,2})(?:"(?<double>(?:[^"\\]|\\.)*)"|'(?<single>(?:[^']|'')*)'|(?<plain>[^\s#](?:[^\s#]|\s+[^\s#]|#)*?))?(?:\s+(?<comment>#.*))?$/u;

/** Whether the content is empty, already masked or a block scalar header. */
const hasNothingToMask = (content: string): boolean =>
	content === '' || isAlreadyMasked(content) || /^(?:⋮["']?|[>|][\d+-]*)$/u.test(content);

/**
 * Finds the line's value, and its trailing comment unless that is plain words. A line that is not valid YAML is treated
 * as one value.
 */
const findLineValueSpans = (line: ScannedYamlLine, from: number, encoded: boolean): SecretSpan[] => {
	const text = line.text.slice(from).trimEnd();
	const groups = yamlLineValuePattern.exec(text)?.groups ?? {plain: text};
	const {before = '', plain, comment = ''} = groups;
	const value = groups['double'] ?? groups['single'] ?? plain ?? '';
	const start = line.start + from + text.indexOf(value, before.length);
	const spans = hasNothingToMask(value)
		? []
		: [{start, end: start + value.length, secret: (encoded ? decodeBase64Text(value) : null) ?? value}];
	const commentText = comment.replace(/^[\s#]{1,80}/u, '').trimEnd();
	const position = line.start + line.text.length - commentText.length;
	return commentText === '' || isAlreadyMasked(commentText) || hasOnlyPlainWords(commentText)
		? spans
		: [...spans, {start: position, end: position + commentText.length, secret: commentText}];
};

/** Finds where the value starts on a data line, even if the line is commented out. */
const findValueColumn = (line: ScannedYamlLine): number => {
	const comment = /^[\s#]*#(?:[^\n:]{0,300}:(?=\s))?[\s#]*/u.exec(line.text);
	return comment === null ? (line.key === null ? line.column : line.value) : comment[0].length;
};

const yamlNullPattern = /^(?:null|~)?\s*$/u;

const flowMappingValuePattern = /(?<=:\s{0,8}["']?)[^\s"',}][^"',}]*/gu;

const secretTopLevelFields: ReadonlySet<string> = new Set([
	'apiVersion',
	'kind',
	'metadata',
	'type',
	'immutable',
	'status',
	'data',
	'stringData',
]);

/**
 * A `data:` block ends at a line that is indented no further than its key. If the document has only Secrets, that line
 * must also be a known Secret field.
 */
const endsDataBlock = (line: ScannedYamlLine, column: number, hasOtherKinds: boolean): boolean => {
	const indent = line.text.search(/\S/u);
	return (
		!isBlankOrComment(line) &&
		indent <= column &&
		(hasOtherKinds || (line.key !== null && secretTopLevelFields.has(line.key)))
	);
};

/** Finds the values under a `data:` line. */
function findDataBlockSpans(lines: readonly ScannedYamlLine[], position: number, hasOtherKinds: boolean): SecretSpan[] {
	const spans: SecretSpan[] = [];
	const dataLine = lines[position];
	if (dataLine === undefined) {
		return spans;
	}

	const encoded = dataLine.key === 'data';
	const inline = dataLine.text.slice(dataLine.value);
	const isFlow = inline.startsWith('{');
	// In malformed YAML, a value may follow `data:` directly or look like a comment. A comment is only matched with its
	// leading space.
	spans.push(
		...(isFlow || yamlNullPattern.test(inline)
			? []
			: findLineValueSpans(dataLine, inline.startsWith('#') ? dataLine.value - 1 : dataLine.value, encoded)),
	);
	for (const {0: value, index} of isFlow ? inline.matchAll(flowMappingValuePattern) : []) {
		const start = dataLine.start + dataLine.value + index;
		if (!isAlreadyMasked(value)) {
			spans.push({start, end: start + value.length, secret: (encoded ? decodeBase64Text(value) : null) ?? value});
		}
	}

	for (let index = position + 1; index < lines.length; index++) {
		const line = lines[index]!;
		if (endsDataBlock(line, dataLine.column, hasOtherKinds)) {
			break;
		}

		spans.push(...findLineValueSpans(line, findValueColumn(line), encoded));
	}

	return spans;
}

function findDocumentDataSpans(lines: readonly ScannedYamlLine[]): SecretSpan[] {
	const hasOtherKinds = lines.some(line => (parseKindLine(line) ?? 'Secret') !== 'Secret');
	const spans: SecretSpan[] = [];
	for (const [index, line] of lines.entries()) {
		if (line.key !== 'data' && line.key !== 'stringData') {
			continue;
		}

		const kind = hasOtherKinds ? (findSiblingKind(lines, index, -1) ?? findSiblingKind(lines, index, 1)) : null;
		for (const span of (kind ?? 'Secret') === 'Secret' ? findDataBlockSpans(lines, index, hasOtherKinds) : []) {
			spans.push(span);
		}
	}

	return spans;
}

const hasSecretKindLine = (text: string): boolean =>
	/Secret\b(?<=^[\t -]*["']?kind["']?:[\t ]*["']?Secret)/mu.test(text);

/**
 * Finds Secret data in YAML that may not parse, such as a malformed manifest or one embedded in other text.
 * A `data:` block of unknown kind is included if its document contains any Secret.
 */
export function findSecretLines(text: string): SecretSpan[] {
	if (!hasSecretKindLine(text)) {
		return [];
	}

	const spans: SecretSpan[] = [];
	let offset = 0;
	for (const document of text.split(/(?<=\n)(?=---)/u)) {
		const found = hasSecretKindLine(document) ? findDocumentDataSpans(scanYamlLines(document, offset)) : [];
		const anchors = findAnchorNames(found.length === 0 ? '' : document);
		// An alias without a matching anchor is really a value that starts with `*`.
		for (const span of found) {
			if (text[span.start] !== '*' || !anchors.has(text.slice(span.start + 1, span.end))) {
				spans.push(span);
			}
		}

		offset += document.length;
	}

	return spans;
}
