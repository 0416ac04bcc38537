/** Edits values in YAML text while preserving key order, quoting, comments and whitespace. */
import type {Sides} from '../shared/diff/change.ts';
import type {YamlRange, YamlRangeMap} from '../shared/go-yaml/composer.ts';
import {parseHelmYaml} from '../shared/go-yaml/read.ts';
import {isJsonEqual, isList, isMapping, type JsonValue, type Mapping} from '../shared/json.ts';
import {ensureTrailingNewline, parseRawDocument} from './document.ts';
import {splitRawDocuments} from './split.ts';
import type {RawDocument} from './types.ts';

/** Whether a string needs no quotes in either block or flow context. For example, `y` needs them in Helm's YAML 1.1. */
const isSafeUnquoted = (text: string): boolean => {
	if (!/^[\w.][\w\-./]*$/u.test(text)) {
		return false;
	}

	const parsed = parseHelmYaml(ensureTrailingNewline(text));
	return parsed.ok && parsed.value === text;
};

/** Serializes a scalar in the quoting style of the text it replaces, adding quotes if necessary. */
const writeScalar = (value: JsonValue, originalText: string): string => {
	if (typeof value !== 'string') {
		return JSON.stringify(value);
	}

	if (originalText.startsWith("'") && !/\p{Control}/u.test(value)) {
		return `'${value.replaceAll("'", "''")}'`;
	}

	return !originalText.startsWith('"') && isSafeUnquoted(value) ? value : JSON.stringify(value);
};

/** Replacement text for a range. An empty range is an insertion. */
type TextEdit = YamlRange & {readonly text: string};

type YamlSource = {readonly text: string; readonly locations: YamlRangeMap};

/** Returns the offset after the key's colon, or null if there is none, as with a key on its own line. */
const findValueOffset = (text: string, {start, end}: YamlRange): number | null => {
	const entry = text.slice(start, end);
	const key = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')\s*:/u.exec(entry) ?? /^[^\n]*?:(?=[\s,[\]{}]|$)/u.exec(entry);
	return key === null ? null : start + key[0].length;
};

const isFlowMappingStart = (text: string, first: number): boolean => /\{\s*$/u.test(text.slice(0, first));

/** Inserts a key before the first entry of a mapping, with the same indentation. */
const buildInsertEdit = ({text}: YamlSource, first: YamlRange, key: string, value: JsonValue): TextEdit => {
	const {start} = first;
	const pair =
		`${isFlowMappingStart(text, start) ? JSON.stringify(key) : writeScalar(key, '')}: ` +
		(isMapping(value) || isList(value) ? JSON.stringify(value) : writeScalar(value, ''));
	if (isFlowMappingStart(text, start)) {
		return {start, end: start, text: `${pair}, `};
	}

	const column = start - (text.lastIndexOf('\n', start - 1) + 1);
	const newline = text.includes('\r\n') ? '\r\n' : '\n';
	return {start, end: start, text: `${pair}${newline}${' '.repeat(column)}`};
};

/** Removes an entry and the whitespace between it and its neighbor. Returns null if it is the only entry. */
const buildRemoveEdit = (ranges: readonly YamlRange[], removed: YamlRange): TextEdit | null => {
	const index = ranges.indexOf(removed);
	const [before, after] = [ranges[index - 1], ranges[index + 1]];
	if (after !== undefined) {
		return {start: removed.start, end: after.start, text: ''};
	}

	return before === undefined ? null : {start: before.end, end: removed.end, text: ''};
};

const buildReplaceEdit = ({text}: YamlSource, {start, end}: YamlRange, desired: JsonValue): TextEdit => {
	const old = text.slice(start, end);
	const blank = /^\s*/u.exec(old)![0];
	const value = isMapping(desired) || isList(desired) ? JSON.stringify(desired) : writeScalar(desired, old.trim());
	// A value that was on separate lines moves onto the line of its key.
	return blank === '' || blank.includes('\n')
		? {start, end, text: text[start - 1] === ':' ? ` ${value}` : value}
		: {start: start + blank.length, end, text: value};
};

/** Returns null if the individual keys cannot be located in the text. */
const buildMappingEdits = (source: YamlSource, value: Mapping, desired: Mapping): readonly TextEdit[] | null => {
	const rangesByKey = source.locations.get(value);
	const names = new Set([...Object.keys(value), ...Object.keys(desired)]);
	const ranges = [...(rangesByKey?.values() ?? [])].toSorted((a, b) => a.start - b.start);
	if (rangesByKey === undefined || ranges.length === 0) {
		return null;
	}

	const edits: TextEdit[] = [];
	for (const name of names) {
		const found = buildKeyEdits({source, locations: rangesByKey, ranges}, name, {
			before: value[name],
			after: desired[name],
		});
		if (found === null) {
			return null;
		}

		edits.push(...found);
	}

	return edits;
};

type MappingEntries = {
	readonly source: YamlSource;
	readonly locations: ReadonlyMap<string | number, YamlRange>;
	readonly ranges: readonly YamlRange[];
};

/** Returns null if the key cannot be located. `before` is undefined for an added key, and `after` for a removed one. */
const buildKeyEdits = (
	{source, locations: rangesByKey, ranges}: MappingEntries,
	name: string,
	{before, after}: Sides<JsonValue | undefined>,
): readonly TextEdit[] | null => {
	if (before === undefined) {
		return [buildInsertEdit(source, ranges[0]!, name, after!)];
	}

	if (after !== undefined && isJsonEqual(before, after)) {
		return [];
	}

	const range = rangesByKey.get(name);
	if (range === undefined) {
		return null;
	}

	if (after === undefined) {
		const edit = buildRemoveEdit(ranges, range);
		return edit === null ? null : [edit];
	}

	const start = findValueOffset(source.text, range);
	return start === null ? null : buildValueEdits(source, before, after, {start, end: range.end});
};

const buildListEdits = (
	source: YamlSource,
	value: readonly JsonValue[],
	desired: readonly JsonValue[],
): readonly TextEdit[] | null => {
	const rangesByKey = source.locations.get(value);
	if (value.length !== desired.length || rangesByKey === undefined) {
		return null;
	}

	return value.flatMap((item, index) => {
		const range = rangesByKey.get(index);
		return range === undefined ? [] : buildValueEdits(source, item, desired[index]!, range);
	});
};

/** Returns null if the collection must be replaced as a whole. */
const buildCollectionEdits = (source: YamlSource, value: JsonValue, desired: JsonValue): readonly TextEdit[] | null => {
	if (isMapping(value) && isMapping(desired)) {
		return buildMappingEdits(source, value, desired);
	}

	return isList(value) && isList(desired) ? buildListEdits(source, value, desired) : null;
};

const buildValueEdits = (
	source: YamlSource,
	value: JsonValue,
	desired: JsonValue,
	range: YamlRange,
): readonly TextEdit[] =>
	isJsonEqual(value, desired)
		? []
		: (buildCollectionEdits(source, value, desired) ?? [buildReplaceEdit(source, range, desired)]);

const applyTextEdits = (text: string, edits: readonly TextEdit[]): string => {
	let result = '';
	let position = 0;
	for (const {start, end, text: newText} of edits.toSorted((a, b) =>
		a.start === b.start ? a.end - b.end : a.start - b.start,
	)) {
		result += text.slice(position, start) + newText;
		position = Math.max(position, end);
	}

	return result + text.slice(position);
};

/**
 * Rewrites a document so that Helm parses it as `desired`. Unchanged parts keep their text, and a replaced collection
 * is written on one line.
 * The result is verified by parsing it again. Returns null if the edit would change anything else, such as a value
 * shared through an alias or an integer that JavaScript rounds.
 */
export const rewriteYaml = (text: string, desired: JsonValue): string | null => {
	const parsed = parseHelmYaml(ensureTrailingNewline(text), {withRanges: true});
	if (!parsed.ok || parsed.locations === null) {
		return null;
	}

	const edits = buildValueEdits({text, locations: parsed.locations}, parsed.value, desired, {
		start: parsed.start,
		end: text.length,
	});
	if (edits.some(({start, end}) => parsed.rounded.some(offset => offset >= start && offset < end))) {
		return null;
	}

	const result = applyTextEdits(text, edits);
	const reparsed = parseHelmYaml(ensureTrailingNewline(result));
	return reparsed.ok && isJsonEqual(reparsed.value, desired) ? result : null;
};

/** Replaces or removes a document. Returning the original value leaves its text untouched. */
export type DocumentEdit = {readonly keep: true; readonly value: JsonValue} | {readonly keep: false};

type EditedManifest =
	| {readonly ok: true; readonly manifest: string}
	/** The one-based line of a document that cannot be edited safely in place. */
	| {readonly ok: false; readonly line: number};

/** Returns null if the document is unchanged, or false if it cannot be rewritten. */
const buildDocumentReplacement = (
	rawDocument: RawDocument,
	edit: (value: JsonValue) => DocumentEdit,
): TextEdit | null | false => {
	const parsed = parseRawDocument(rawDocument);
	if (!parsed.ok || parsed.value === null) {
		return null;
	}

	const edited = edit(parsed.value);
	const {start, opens: separatorOffset, text} = rawDocument;
	const end = start + text.length;
	if (!edited.keep) {
		return {start: separatorOffset, end, text: ''};
	}

	if (edited.value === parsed.value) {
		return null;
	}

	const rewritten = rewriteYaml(text, edited.value);
	return rewritten === null ? false : {start, end, text: rewritten};
};

/**
 * Edits individual documents of a manifest and preserves every other byte.
 * `edit` receives each document as Helm parses it, without flattening lists. Invalid YAML is left unchanged.
 */
export const editManifest = (manifest: string, edit: (value: JsonValue) => DocumentEdit): EditedManifest => {
	const edits: TextEdit[] = [];
	for (const rawDocument of splitRawDocuments(manifest)) {
		const replacement = buildDocumentReplacement(rawDocument, edit);
		if (replacement === false) {
			return {ok: false, line: rawDocument.line};
		}

		if (replacement !== null) {
			edits.push(replacement);
		}
	}

	return {ok: true, manifest: applyTextEdits(manifest, edits)};
};
