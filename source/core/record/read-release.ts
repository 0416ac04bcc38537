import {isNumberFor, isStringFor, kindAt, shapesOf, skipPlainBase64, type JsonKind} from './field-check.ts';
import {createJsonCursor, jsonBytes, refuse, skipSpace, type JsonCursor, type JsonFault} from './json-cursor.ts';
import {eachElement, eachMember, skipValue, type Span} from './json-value.ts';
import {foldKey, releaseShape, type Shape} from './release-shape.ts';

/** A field that Helm cannot decode. `since` is 4 if only Helm 4 knows the field, so Helm 3 still reads the record. */
export type FieldFault = {readonly path: string; readonly expected: string; readonly found: string; readonly offset: number; readonly since: 3 | 4};

/**
 * `spans` locates the fields of the release, `info`, `chart` and `chart.metadata`, keyed by Helm's spelling of the
 * path. If a key is repeated, in any letter case, the last one wins.
 */
export type ReleaseReading = {
	readonly syntax: JsonFault | null;
	readonly field: FieldFault | null;
	/** The kind of the top-level JSON value. */
	readonly top: JsonKind;
	readonly spans: ReadonlyMap<string, Span>;
	/** Earlier occurrences of a repeated map field. Go merges later occurrences into them. */
	readonly earlier: ReadonlyMap<string, readonly Span[]>;
	/** The maximum nesting depth. */
	readonly depth: number;
	/** Top-level keys that no released Helm version defines. */
	readonly unknownKeys: readonly string[];
};

type Walk = {
	readonly cursor: JsonCursor;
	readonly spans: Map<string, Span>;
	readonly earlier: Map<string, readonly Span[]>;
	readonly unknownKeys: string[];
	/** The first error per Helm major version. Helm 3 ignores fields that were added in Helm 4. */
	readonly faults: {3: FieldFault | null; 4: FieldFault | null};
};

/** A field's path, whether to record the spans of its members, and the first Helm major version that defines it. */
type Place = {readonly path: string; readonly isTracked: boolean; readonly since: 3 | 4};

const expectations: Readonly<Record<Shape['kind'], string>> = {
	any: 'a number in the range of a 64-bit float',
	string: 'a string',
	integer: 'an integer',
	byte: 'a number from 0 to 255',
	boolean: 'true or false',
	bytes: 'standard base64',
	time: 'an RFC 3339 time',
	'time-or-empty': 'an RFC 3339 time or an empty string',
	nothing: 'null',
	list: 'an array',
	map: 'an object',
	struct: 'an object',
};

const trackedStructs = new Set(['', 'info', 'chart', 'chart.metadata']);
const elementOfBytes: Shape = {kind: 'byte'};

const blame = ({faults}: Walk, {path, since}: Place, wrong: {readonly shape: Shape; readonly found: string; readonly offset: number}): void => {
	faults[since] ??= {
		path, expected: expectations[wrong.shape.kind], found: wrong.found, offset: wrong.offset, since,
	};
};

const joinPath = (path: string, key: string): string => path === '' ? key : `${path}.${key}`;

/** A JSON null resets these Go types. A string, number or boolean keeps the value of an earlier duplicate key. */
const clearable = new Set<Shape['kind']>(['any', 'bytes', 'list', 'map', 'struct']);

/** The last duplicate key wins, except for maps, which Go merges. */
const note = (walk: Walk, path: string, shape: Shape, span: Span): void => {
	const isNull = walk.cursor.bytes[span.start] === 0x6E;
	if (isNull && !clearable.has(shape.kind)) {
		return;
	}

	const before = walk.spans.get(path);
	if (shape.kind === 'map') {
		walk.earlier.set(path, isNull || before === undefined ? [] : [...walk.earlier.get(path) ?? [], before]);
	}

	walk.spans.set(path, span);
};

/** Go merges a repeated object into the same struct pointer, but a null discards the fields decoded so far. */
const forgetBelow = (spans: Map<string, Span>, path: string): void => {
	for (const key of spans.keys()) {
		if (key.startsWith(`${path}.`)) {
			spans.delete(key);
		}
	}
};

function walkAny(walk: Walk, shape: Shape, place: Place): boolean {
	const {cursor} = walk;
	cursor.overflow = null;
	const isRead = skipValue(cursor);
	if (cursor.overflow !== null) {
		blame(walk, place, {shape, found: 'a number out of range', offset: cursor.overflow});
	}

	return isRead;
}

function walkScalar(walk: Walk, shape: Shape, place: Place): boolean {
	const {cursor} = walk;
	const start = cursor.position;
	if (shape.kind === 'bytes' && skipPlainBase64(cursor)) {
		return true;
	}

	if (!skipValue(cursor)) {
		return false;
	}

	if (shape.kind === 'integer' || shape.kind === 'byte' ? !isNumberFor(shape, cursor, start) : !isStringFor(shape, cursor, start)) {
		blame(walk, place, {shape, found: cursor.bytes[start] === jsonBytes.quote ? 'a string in another format' : 'a number out of range or in another format', offset: start});
	}

	return true;
}

const walkStruct = (walk: Walk, shape: Shape & {readonly kind: 'struct'}, place: Place): boolean => eachMember(walk.cursor, (key) => {
	const field = shape.fields.get(key) ?? shape.fields.get(foldKey(key));
	if (field === undefined) {
		if (place.path === '') {
			walk.unknownKeys.push(key);
		}

		return shape.throughMap ? walkAny(walk, {kind: 'any'}, {path: joinPath(place.path, key), isTracked: false, since: 4}) : skipValue(walk.cursor);
	}

	const path = joinPath(place.path, field.name);
	const start = walk.cursor.position;
	const isRead = walkShape(walk, field.shape, {path, isTracked: place.isTracked && trackedStructs.has(path), since: place.since === 4 ? 4 : field.since});
	if (isRead && place.isTracked) {
		note(walk, path, field.shape, {start, end: walk.cursor.position});
	}

	return isRead;
});

function walkShape(walk: Walk, shape: Shape, place: Place): boolean {
	const {cursor} = walk;
	const inner = (key: string): Place => ({path: key, isTracked: false, since: place.since});
	skipSpace(cursor);
	const kind = kindAt(cursor);
	if (kind === 'null') {
		forgetBelow(walk.spans, place.path);
		return skipValue(cursor);
	}

	if (shape.kind === 'any' || (shape.kind === 'map' && shape.of.kind === 'any' && kind === 'object')) {
		return walkAny(walk, {kind: 'any'}, place);
	}

	if (!shapesOf[kind].includes(shape.kind)) {
		const offset = cursor.position;
		const isRead = skipValue(cursor);
		blame(walk, place, {shape, found: `a JSON ${kind}`, offset});
		return isRead;
	}

	if (kind === 'array') {
		const of = shape.kind === 'list' ? shape.of : elementOfBytes;
		return eachElement(cursor, index => walkShape(walk, of, inner(`${place.path}[${index}]`)));
	}

	if (shape.kind === 'map') {
		return eachMember(cursor, key => walkShape(walk, shape.of, inner(joinPath(place.path, key))));
	}

	return shape.kind === 'struct' ? walkStruct(walk, shape, place) : walkScalar(walk, shape, place);
}

/**
 * Validates release JSON as Helm 3.22.0 and 4.3.1 decode it. After a syntax error, the result covers only the input
 * before the error.
 */
export function readRelease(bytes: Uint8Array): ReleaseReading {
	const cursor = createJsonCursor(bytes);
	const walk: Walk = {cursor, spans: new Map(), earlier: new Map(), unknownKeys: [], faults: {3: null, 4: null}};
	skipSpace(cursor);
	const top = kindAt(cursor);
	const isRead = top === 'object' ? walkShape(walk, releaseShape, {path: '', isTracked: true, since: 3}) : skipValue(cursor);
	if (isRead) {
		skipSpace(cursor);
		if (cursor.position < bytes.length) {
			refuse(cursor);
		}
	}

	return {syntax: cursor.fault, field: walk.faults[3] ?? walk.faults[4], top, spans: walk.spans, earlier: walk.earlier, depth: cursor.deepest, unknownKeys: walk.unknownKeys};
}
