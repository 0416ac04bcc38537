import {Buffer} from 'node:buffer';
import {
	createJsonCursor,
	forEachJsonElement,
	forEachJsonMember,
	jsonBytes,
	skipJsonValue,
	skipJsonWhitespace,
	type ByteSpan,
} from '../../shared/go-json/reader.ts';
import type {JsonValue} from '../../shared/json.ts';
import {foldKeyCase, releaseStruct, type GoType} from './schema.ts';

const goJsonEscapes: ReadonlyMap<string, string> = new Map([
	['<', String.raw`\u003c`],
	['>', String.raw`\u003e`],
	['&', String.raw`\u0026`],
	['\u{2028}', String.raw`\u2028`],
	['\u{2029}', String.raw`\u2029`],
]);

/**
 * Serializes a value as Go's encoder does, to match Helm's output: compact, with `<`, `>`, `&`, U+2028 and U+2029
 * escaped.
 */
export const toGoJson = (value: JsonValue): string =>
	JSON.stringify(value).replaceAll(/[&<>\u{2028}\u{2029}]/gu, character => goJsonEscapes.get(character)!);

/** `path` consists of object keys and indexes of existing array elements. */
export type JsonChange = {readonly path: readonly string[]; readonly value: JsonValue};

/** Replacement text for a span. An empty span is an insertion. */
type JsonTextEdit = ByteSpan & {readonly text: string};

type JsonMemberSpan = ByteSpan & {readonly key: string};

/** Returns null if no object begins at `start`. */
const readJsonMembers = (bytes: Uint8Array, start: number): readonly JsonMemberSpan[] | null => {
	const cursor = createJsonCursor(bytes);
	cursor.position = start;
	skipJsonWhitespace(cursor);
	if (bytes[cursor.position] !== jsonBytes.openObject) {
		return null;
	}

	const members: JsonMemberSpan[] = [];
	const isValid = forEachJsonMember(cursor, key => {
		const valueStart = cursor.position;
		const isValidValue = skipJsonValue(cursor);
		members.push({key, start: valueStart, end: cursor.position});
		return isValidValue;
	});
	if (!isValid) {
		throw new TypeError(`Invalid JSON at byte ${cursor.error?.offset ?? 0}`);
	}

	return members;
};

const getStructFields = (shape: GoType | null): Extract<GoType, {kind: 'struct'}>['fields'] | null =>
	shape?.kind === 'struct' ? shape.fields : null;

/**
 * Finds the members that Helm would read for a key.
 * Struct keys are case-insensitive and the last one wins; keys in maps such as `config` are case-sensitive. Helm 4
 * decodes `info` through a sorted map, so it takes the last spelling in byte order while Helm 3 takes the last in the
 * text. Both are returned if they differ.
 */
const findMembersReadByHelm = (
	members: readonly JsonMemberSpan[],
	key: string,
	isStruct: boolean,
): readonly JsonMemberSpan[] => {
	const matching = members.filter(member =>
		isStruct ? foldKeyCase(member.key) === foldKeyCase(key) : member.key === key,
	);
	const last = matching.at(-1);
	if (last === undefined) {
		return [];
	}

	const lastInByteOrder = matching
		.toSorted((left, right) => Buffer.compare(Buffer.from(left.key), Buffer.from(right.key)))
		.at(-1)!;
	return lastInByteOrder === last ? [last] : [last, lastInByteOrder];
};

const nestUnderPath = (path: readonly string[], value: JsonValue): JsonValue => {
	let inner = value;
	for (const key of path.toReversed()) {
		inner = Object.fromEntries([[key, inner]]);
	}

	return inner;
};

/** The position of a JSON object and its Go type, which is null inside untyped maps and unknown fields. */
type JsonObjectLocation = {readonly bytes: Uint8Array; readonly start: number; readonly shape: GoType | null};

/** Appends a member to an object, formatted like Go's compact output. */
const createMemberInsertion = (
	members: readonly JsonMemberSpan[],
	{bytes, start}: JsonObjectLocation,
	key: string,
	value: JsonValue,
): JsonTextEdit => {
	const last = members.at(-1);
	const text = `${toGoJson(key)}:${toGoJson(value)}`;
	const position = last === undefined ? bytes.indexOf(jsonBytes.openObject, start) + 1 : last.end;
	return {start: position, end: position, text: last === undefined ? text : `,${text}`};
};

/** Returns null if no array begins at `start` or the index is out of range. */
const findArrayElement = (bytes: Uint8Array, start: number, index: string): ByteSpan | null => {
	if (bytes[start] !== jsonBytes.openArray) {
		return null;
	}

	const cursor = createJsonCursor(bytes);
	cursor.position = start;
	let found: ByteSpan | null = null;
	forEachJsonElement(cursor, elementIndex => {
		const elementStart = cursor.position;
		const isValidValue = skipJsonValue(cursor);
		found = String(elementIndex) === index ? {start: elementStart, end: cursor.position} : found;
		return isValidValue;
	});
	return found;
};

/** Descends into the value where the path allows it, and otherwise replaces the whole value. */
const buildValueEdits = (
	{bytes, start, end, shape}: JsonObjectLocation & ByteSpan,
	{path, value}: JsonChange,
): readonly JsonTextEdit[] => {
	const [index, ...rest] = path;
	const element = index === undefined ? null : findArrayElement(bytes, start, index);
	if (element !== null) {
		return buildValueEdits(
			{bytes, ...element, shape: shape?.kind === 'list' ? shape.of : null},
			{path: rest, value},
		);
	}

	return path.length > 0 && bytes[start] === jsonBytes.openObject
		? buildObjectEdits({bytes, start, shape}, {path, value})
		: [{start, end, text: toGoJson(nestUnderPath(path, value))}];
};

const buildObjectEdits = (location: JsonObjectLocation, {path, value}: JsonChange): readonly JsonTextEdit[] => {
	const {bytes, start, shape} = location;
	const members = readJsonMembers(bytes, start);
	const [key, ...rest] = path;
	if (key === undefined || members === null) {
		throw new TypeError('A JSON change requires a key and a parent object.');
	}

	const fields = getStructFields(shape);
	const found = findMembersReadByHelm(members, key, fields !== null);
	if (found.length === 0) {
		return [createMemberInsertion(members, location, key, nestUnderPath(rest, value))];
	}

	const inner = fields?.get(foldKeyCase(key))?.shape ?? null;
	return found.flatMap(member =>
		buildValueEdits({bytes, start: member.start, end: member.end, shape: inner}, {path: rest, value}),
	);
};

const applyJsonTextEdits = (bytes: Buffer, edits: readonly JsonTextEdit[]): string => {
	const parts: string[] = [];
	let position = 0;
	for (const {start, end, text} of edits.toSorted((left, right) => left.start - right.start)) {
		parts.push(bytes.toString('utf8', position, start), text);
		position = end;
	}

	parts.push(bytes.toString('utf8', position));
	return parts.join('');
};

/**
 * Sets values in release JSON, creating missing keys and parent objects. All other bytes are preserved, including
 * number literals, unknown keys, key order, whitespace and time strings.
 * New values are formatted as Go would. Changes are applied in order. Throws if the text is not a JSON object, so
 * decode it first.
 */
export const rewriteJson = (json: string, changes: readonly JsonChange[]): string => {
	let text = json;
	for (const change of changes) {
		const bytes = Buffer.from(text);
		text = applyJsonTextEdits(bytes, buildObjectEdits({bytes, start: 0, shape: releaseStruct}, change));
	}

	return text;
};
