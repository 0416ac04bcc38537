/** Edits values in YAML text while preserving key order, quoting, comments and whitespace. */
import {isList, isMapping} from '../../record/json-kinds.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {linesOf} from '../read-document.ts';
import {readYaml} from '../read-yaml.ts';
import type {Places, Range} from '../yaml/composer.ts';
import {writeScalar} from './write-scalar.ts';

/** Replacement text for a range. An empty range is an insertion. */
type Edit = Range & {readonly text: string};

type Source = {readonly text: string; readonly places: Places};

/** Returns the offset after the key's colon, or null if there is none, as with a key on its own line. */
const behindKey = (text: string, {start, end}: Range): number | null => {
	const entry = text.slice(start, end);
	const key = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')\s*:/v.exec(entry) ?? /^[^\n]*?:(?=[\s,\[\]\{\}]|$)/v.exec(entry);
	return key === null ? null : start + key[0].length;
};

const startsFlow = (text: string, first: number): boolean => /\{\s*$/v.test(text.slice(0, first));

/** Inserts a key before the first entry of a mapping, with the same indentation. */
const insertion = ({text}: Source, first: Range, key: string, value: JsonValue): Edit => {
	const {start} = first;
	const pair = `${startsFlow(text, start) ? JSON.stringify(key) : writeScalar(key, '')}: ${isMapping(value) || isList(value) ? JSON.stringify(value) : writeScalar(value, '')}`;
	if (startsFlow(text, start)) {
		return {start, end: start, text: `${pair}, `};
	}

	const column = start - (text.lastIndexOf('\n', start - 1) + 1);
	const newline = text.includes('\r\n') ? '\r\n' : '\n';
	return {start, end: start, text: `${pair}${newline}${' '.repeat(column)}`};
};

/** Removes an entry and the whitespace between it and its neighbor. Returns null if it is the only entry. */
const removal = (ranges: readonly Range[], gone: Range): Edit | null => {
	const index = ranges.indexOf(gone);
	const [before, after] = [ranges[index - 1], ranges[index + 1]];
	if (after !== undefined) {
		return {start: gone.start, end: after.start, text: ''};
	}

	return before === undefined ? null : {start: before.end, end: gone.end, text: ''};
};

const replacement = ({text}: Source, {start, end}: Range, wanted: JsonValue): Edit => {
	const old = text.slice(start, end);
	const blank = /^\s*/v.exec(old)![0];
	const value = isMapping(wanted) || isList(wanted) ? JSON.stringify(wanted) : writeScalar(wanted, old.trim());
	// A value that was on separate lines moves onto the line of its key.
	return blank === '' || blank.includes('\n')
		? {start, end, text: text[start - 1] === ':' ? ` ${value}` : value}
		: {start: start + blank.length, end, text: value};
};

/** Returns null if the individual keys cannot be located in the text. */
const ofMapping = (source: Source, value: Readonly<Record<string, JsonValue>>, wanted: Readonly<Record<string, JsonValue>>): readonly Edit[] | null => {
	const places = source.places.get(value);
	const names = new Set([...Object.keys(value), ...Object.keys(wanted)]);
	const ranges = places?.values().toArray().toSorted((a, b) => a.start - b.start) ?? [];
	if (places === undefined || ranges.length === 0) {
		return null;
	}

	const edits: Edit[] = [];
	for (const name of names) {
		const found = ofKey({source, places, ranges}, {name, old: value[name], next: wanted[name]});
		if (found === null) {
			return null;
		}

		edits.push(...found);
	}

	return edits;
};

type Entries = {readonly source: Source; readonly places: ReadonlyMap<string | number, Range>; readonly ranges: readonly Range[]};

type KeyChange = {readonly name: string; readonly old: JsonValue | undefined; readonly next: JsonValue | undefined};

/** Returns null if the key cannot be located. `old` is undefined for an added key, and `next` for a removed one. */
const ofKey = ({source, places, ranges}: Entries, {name, old, next}: KeyChange): readonly Edit[] | null => {
	if (old === undefined) {
		return [insertion(source, ranges[0]!, name, next!)];
	}

	if (next !== undefined && sameValue(old, next)) {
		return [];
	}

	const range = places.get(name);
	if (range === undefined) {
		return null;
	}

	if (next === undefined) {
		const edit = removal(ranges, range);
		return edit === null ? null : [edit];
	}

	const start = behindKey(source.text, range);
	return start === null ? null : editsOf(source, old, next, {start, end: range.end});
};

const ofList = (source: Source, value: readonly JsonValue[], wanted: readonly JsonValue[]): readonly Edit[] | null => {
	const places = source.places.get(value);
	if (value.length !== wanted.length || places === undefined) {
		return null;
	}

	return value.flatMap((item, index) => {
		const range = places.get(index);
		return range === undefined ? [] : editsOf(source, item, wanted[index]!, range);
	});
};

/** Returns null if the collection must be replaced as a whole. */
const inner = (source: Source, value: JsonValue, wanted: JsonValue): readonly Edit[] | null => {
	if (isMapping(value) && isMapping(wanted)) {
		return ofMapping(source, value, wanted);
	}

	return isList(value) && isList(wanted) ? ofList(source, value, wanted) : null;
};

const editsOf = (source: Source, value: JsonValue, wanted: JsonValue, range: Range): readonly Edit[] => sameValue(value, wanted)
	? []
	: inner(source, value, wanted) ?? [replacement(source, range, wanted)];

const applied = (text: string, edits: readonly Edit[]): string => {
	let result = '';
	let position = 0;
	for (const {start, end, text: put} of edits.toSorted((a, b) => a.start === b.start ? a.end - b.end : a.start - b.start)) {
		result += text.slice(position, start) + put;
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
export const rewriteYaml = (text: string, wanted: JsonValue): string | null => {
	const read = readYaml(linesOf(text), {hasPlaces: true});
	if (!read.ok || read.places === null) {
		return null;
	}

	const edits = editsOf({text, places: read.places}, read.value, wanted, {start: read.start, end: text.length});
	if (edits.some(({start, end}) => read.rounded.some(offset => offset >= start && offset < end))) {
		return null;
	}

	const result = applied(text, edits);
	const again = readYaml(linesOf(result));
	return again.ok && sameValue(again.value, wanted) ? result : null;
};
