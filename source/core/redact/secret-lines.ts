import {textOfBase64} from './base64.ts';
import {isCoverText, isWordy} from './plain-values.ts';
import type {Span} from './spans.ts';
import {anchorsIn} from './yaml-tree.ts';

/** A YAML line analyzed without a parser. Columns are zero-based, and -1 means absent. */
type Line = {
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

const shape = /^(?<margin>[\t ]*)(?<dashes>(?:-[\t ]+)*)(?:(?<key>"[^"]*"|'[^']*'|[^\s"#':\[\]\{\}][^:]*):(?:[\t ]+|$))?/v;

const readLine = (text: string, start: number): Line => {
	const match = shape.exec(text);
	const {margin = '', dashes = '', key = null} = match?.groups ?? {};
	return {
		start,
		text,
		dash: dashes === '' ? -1 : margin.length,
		column: margin.length + dashes.length,
		key: key?.replaceAll(/^["']|["']$/gv, '') ?? null,
		value: match?.[0].length ?? 0,
	};
};

function linesOf(text: string, offset: number): Line[] {
	const lines: Line[] = [];
	let start = offset;
	for (const line of text.split('\n')) {
		lines.push(readLine(line.endsWith('\r') ? line.slice(0, -1) : line, start));
		start += line.length + 1;
	}

	return lines;
}

const isBlank = ({text}: Line): boolean => text.trim() === '' || text.trimStart().startsWith('#');

const kindOn = ({key, text, value}: Line): string | null => key === 'kind' ? /^["']?(?<kind>\w+)/v.exec(text.slice(value))?.groups?.['kind'] ?? null : null;

const farthest = 2000;

/** Searches up or down from a line for a `kind` field in the same mapping. */
const kindBeside = (lines: readonly Line[], from: number, step: 1 | -1): string | null => {
	const {column} = lines[from] ?? {column: 0};
	if (step === -1 && lines[from]?.dash !== -1) {
		return null;
	}

	for (let index = from + step; index >= 0 && index < lines.length && Math.abs(index - from) < farthest; index += step) {
		const line = lines[index];
		if (line === undefined || isBlank(line)) {
			continue;
		}

		const startsItem = line.dash !== -1 && line.dash < column;
		if (line.column < column || (startsItem && step === 1)) {
			return null;
		}

		const kind = line.column === column ? kindOn(line) : null;
		if (kind !== null || startsItem) {
			return kind;
		}
	}

	return null;
};

/** Captures an optional tag or anchor, the quoted or plain value, and a trailing comment. */
const valueShape = /^(?<before>(?:[\u{21}\u{26}]\S{0,100}\s{1,20}){0,2})(?:"(?<double>(?:[^"\\]|\\.)*)"|'(?<single>(?:[^']|'')*)'|(?<plain>[^\s#](?:[^\s#]|\s+[^\s#]|#)*?))?(?:\s+(?<comment>#.*))?$/v;

/** Whether the content is empty, already masked or a block scalar header. */
const isEmpty = (content: string): boolean => content === '' || isCoverText(content) || /^(?:⋮["']?|[>\|][\d+\-]*)$/v.test(content);

/**
 * Finds the line's value, and its trailing comment unless that is plain words. A line that is not valid YAML is treated
 * as one value.
 */
const spansOf = (line: Line, from: number, encoded: boolean): Span[] => {
	const text = line.text.slice(from).trimEnd();
	const groups = valueShape.exec(text)?.groups ?? {plain: text};
	const {before = '', plain, comment = ''} = groups;
	const value = groups['double'] ?? groups['single'] ?? plain ?? '';
	const start = line.start + from + text.indexOf(value, before.length);
	const spans = isEmpty(value) ? [] : [{start, end: start + value.length, secret: (encoded ? textOfBase64(value) : null) ?? value}];
	const said = comment.replace(/^[\s#]{1,80}/v, '').trimEnd();
	const at = line.start + line.text.length - said.length;
	return said === '' || isCoverText(said) || isWordy(said) ? spans : [...spans, {start: at, end: at + said.length, secret: said}];
};

/** Finds where the value starts on a data line, even if the line is commented out. */
const valueOn = (line: Line): number => {
	const comment = /^[\s#]*#(?:[^\n:]{0,300}:(?=\s))?[\s#]*/v.exec(line.text);
	return comment === null ? (line.key === null ? line.column : line.value) : comment[0].length;
};

const isNothing = /^(?:null|~)?\s*$/v;

const flowValue = /(?<=:\s{0,8}["']?)[^\s"',\}][^"',\}]*/gv;

const fields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata', 'type', 'immutable', 'status', 'data', 'stringData']);

/**
 * A `data:` block ends at a line that is indented no further than its key. If the document has only Secrets, that line
 * must also be a known Secret field.
 */
const endsData = (line: Line, column: number, isMixed: boolean): boolean => {
	const margin = line.text.search(/\S/v);
	return !isBlank(line) && margin <= column && (isMixed || (line.key !== null && fields.has(line.key)));
};

/** Finds the values under a `data:` line. */
function spansBelow(lines: readonly Line[], at: number, isMixed: boolean): Span[] {
	const spans: Span[] = [];
	const head = lines[at];
	if (head === undefined) {
		return spans;
	}

	const encoded = head.key === 'data';
	const inline = head.text.slice(head.value);
	const isFlow = inline.startsWith('{');
	// In malformed YAML, a value may follow `data:` directly or look like a comment. A comment is only matched with its
	// leading space.
	spans.push(...isFlow || isNothing.test(inline) ? [] : spansOf(head, inline.startsWith('#') ? head.value - 1 : head.value, encoded));
	for (const {0: value, index} of isFlow ? inline.matchAll(flowValue) : []) {
		const start = head.start + head.value + index;
		if (!isCoverText(value)) {
			spans.push({start, end: start + value.length, secret: (encoded ? textOfBase64(value) : null) ?? value});
		}
	}

	for (let index = at + 1; index < lines.length; index++) {
		const line = lines[index]!;
		if (endsData(line, head.column, isMixed)) {
			break;
		}

		spans.push(...spansOf(line, valueOn(line), encoded));
	}

	return spans;
}

function spansOfDocument(lines: readonly Line[]): Span[] {
	const isMixed = lines.some(line => (kindOn(line) ?? 'Secret') !== 'Secret');
	const spans: Span[] = [];
	for (const [index, line] of lines.entries()) {
		if (line.key !== 'data' && line.key !== 'stringData') {
			continue;
		}

		const kind = isMixed ? kindBeside(lines, index, -1) ?? kindBeside(lines, index, 1) : null;
		for (const span of (kind ?? 'Secret') === 'Secret' ? spansBelow(lines, index, isMixed) : []) {
			spans.push(span);
		}
	}

	return spans;
}

const mentionsSecret = (text: string): boolean => /^[\t \-]*["']?kind["']?:[\t ]*["']?Secret\b/mv.test(text);

/**
 * Finds Secret data in YAML that may not parse, such as a malformed manifest or one embedded in other text.
 * A `data:` block of unknown kind is included if its document contains any Secret.
 */
export function findSecretLines(text: string): Span[] {
	if (!mentionsSecret(text)) {
		return [];
	}

	const spans: Span[] = [];
	let offset = 0;
	for (const document of text.split(/(?<=\n)(?=---)/v)) {
		const anchors = anchorsIn(document);
		const found = mentionsSecret(document) ? spansOfDocument(linesOf(document, offset)) : [];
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
