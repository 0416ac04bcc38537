import {Buffer} from 'node:buffer';
import {toGoJson} from './go-json.ts';
import {createJsonCursor, jsonBytes, skipSpace} from './json-cursor.ts';
import {eachElement, eachMember, skipValue, type Span} from './json-value.ts';
import {foldKey, releaseShape, type Shape} from './release-shape.ts';
import type {JsonValue} from './types.ts';

/** `path` consists of object keys and indexes of existing array elements. */
export type JsonChange = {readonly path: readonly string[]; readonly value: JsonValue};

/** Replacement text for a span. An empty span is an insertion. */
type Edit = Span & {readonly text: string};

type Member = Span & {readonly key: string};

/** Returns null if no object begins at `start`. */
const membersAt = (bytes: Uint8Array, start: number): readonly Member[] | null => {
	const cursor = createJsonCursor(bytes);
	cursor.position = start;
	skipSpace(cursor);
	if (bytes[cursor.position] !== jsonBytes.openObject) {
		return null;
	}

	const members: Member[] = [];
	const isRead = eachMember(cursor, (key) => {
		const valueStart = cursor.position;
		const isValue = skipValue(cursor);
		members.push({key, start: valueStart, end: cursor.position});
		return isValue;
	});
	if (!isRead) {
		throw new TypeError(`Invalid JSON at byte ${cursor.fault?.offset ?? 0}`);
	}

	return members;
};

const fieldsOf = (shape: Shape | null): Extract<Shape, {kind: 'struct'}>['fields'] | null => shape?.kind === 'struct' ? shape.fields : null;

/**
 * Finds the members that Helm would read for a key.
 * Struct keys are case-insensitive and the last one wins; keys in maps such as `config` are case-sensitive. Helm 4
 * decodes `info` through a sorted map, so it takes the last spelling in byte order while Helm 3 takes the last in the
 * text. Both are returned if they differ.
 */
const readBy = (members: readonly Member[], key: string, isStruct: boolean): readonly Member[] => {
	const matching = members.filter(member => isStruct ? foldKey(member.key) === foldKey(key) : member.key === key);
	const last = matching.at(-1);
	if (last === undefined) {
		return [];
	}

	const greatest = matching.toSorted((one, other) => Buffer.compare(Buffer.from(one.key), Buffer.from(other.key))).at(-1)!;
	return greatest === last ? [last] : [last, greatest];
};

const nested = (path: readonly string[], value: JsonValue): JsonValue => {
	let inner = value;
	for (const key of path.toReversed()) {
		inner = Object.fromEntries([[key, inner]]);
	}

	return inner;
};

/** The position of a JSON object and its Go type, which is null inside untyped maps and unknown fields. */
type Place = {readonly bytes: Uint8Array; readonly start: number; readonly shape: Shape | null};

/** Appends a member to an object, formatted like Go's compact output. */
const insertion = (members: readonly Member[], {bytes, start}: Place, key: string, value: JsonValue): Edit => {
	const last = members.at(-1);
	const text = `${toGoJson(key)}:${toGoJson(value)}`;
	const position = last === undefined ? bytes.indexOf(jsonBytes.openObject, start) + 1 : last.end;
	return {start: position, end: position, text: last === undefined ? text : `,${text}`};
};

/** Returns null if no array begins at `start` or the index is out of range. */
const elementAt = (bytes: Uint8Array, start: number, index: string): Span | null => {
	if (bytes[start] !== jsonBytes.openArray) {
		return null;
	}

	const cursor = createJsonCursor(bytes);
	cursor.position = start;
	let found: Span | null = null;
	eachElement(cursor, (at) => {
		const elementStart = cursor.position;
		const isValue = skipValue(cursor);
		found = String(at) === index ? {start: elementStart, end: cursor.position} : found;
		return isValue;
	});
	return found;
};

/** Descends into the value where the path allows it, and otherwise replaces the whole value. */
const editsAt = ({bytes, start, end, shape}: Place & Span, {path, value}: JsonChange): readonly Edit[] => {
	const [index, ...rest] = path;
	const element = index === undefined ? null : elementAt(bytes, start, index);
	if (element !== null) {
		return editsAt({bytes, ...element, shape: shape?.kind === 'list' ? shape.of : null}, {path: rest, value});
	}

	return path.length > 0 && bytes[start] === jsonBytes.openObject
		? editsFor({bytes, start, shape}, {path, value})
		: [{start, end, text: toGoJson(nested(path, value))}];
};

const editsFor = (place: Place, {path, value}: JsonChange): readonly Edit[] => {
	const {bytes, start, shape} = place;
	const members = membersAt(bytes, start);
	const [key, ...rest] = path;
	if (key === undefined || members === null) {
		throw new TypeError('A JSON change requires a key and a parent object.');
	}

	const fields = fieldsOf(shape);
	const found = readBy(members, key, fields !== null);
	if (found.length === 0) {
		return [insertion(members, place, key, nested(rest, value))];
	}

	const inner = fields?.get(foldKey(key))?.shape ?? null;
	return found.flatMap(member => editsAt({bytes, start: member.start, end: member.end, shape: inner}, {path: rest, value}));
};

const apply = (bytes: Buffer, edits: readonly Edit[]): string => {
	const parts: string[] = [];
	let position = 0;
	for (const {start, end, text} of edits.toSorted((one, other) => one.start - other.start)) {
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
		text = apply(bytes, editsFor({bytes, start: 0, shape: releaseShape}, change));
	}

	return text;
};
