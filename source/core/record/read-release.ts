import {isValidNumberField, isValidStringField, peekJsonKind, goTypesByJsonKind, skipPlainBase64, type JsonKind} from './field-check.ts';
import {createJsonCursor, jsonBytes, reportJsonSyntaxError, skipJsonWhitespace, type JsonCursor, type JsonSyntaxError} from './json-cursor.ts';
import {forEachJsonElement, forEachJsonMember, skipJsonValue, type ByteSpan} from './json-value.ts';
import {foldKeyCase, releaseStruct, type GoType} from './release-shape.ts';

/** A field that Helm cannot decode. `since` is 4 if only Helm 4 knows the field, so Helm 3 still reads the record. */
export type FieldTypeError = {readonly path: string; readonly expected: string; readonly found: string; readonly offset: number; readonly since: 3 | 4};

/**
 * `spans` locates the fields of the release, `info`, `chart` and `chart.metadata`, keyed by Helm's spelling of the
 * path. If a key is repeated, in any letter case, the last one wins.
 */
export type ReleaseJsonScan = {
	readonly syntax: JsonSyntaxError | null;
	readonly field: FieldTypeError | null;
	/** The kind of the top-level JSON value. */
	readonly top: JsonKind;
	readonly spans: ReadonlyMap<string, ByteSpan>;
	/** Earlier occurrences of a repeated map field. Go merges later occurrences into them. */
	readonly earlier: ReadonlyMap<string, readonly ByteSpan[]>;
	/** The maximum nesting depth. */
	readonly depth: number;
	/** Top-level keys that no released Helm version defines. */
	readonly unknownKeys: readonly string[];
};

type ReleaseScanState = {
	readonly cursor: JsonCursor;
	readonly spans: Map<string, ByteSpan>;
	readonly earlier: Map<string, readonly ByteSpan[]>;
	readonly unknownKeys: string[];
	/** The first error per Helm major version. Helm 3 ignores fields that were added in Helm 4. */
	readonly faults: {3: FieldTypeError | null; 4: FieldTypeError | null};
};

/** A field's path, whether to record the spans of its members, and the first Helm major version that defines it. */
type GoFieldContext = {readonly path: string; readonly isTracked: boolean; readonly since: 3 | 4};

const goTypeDescriptions: Readonly<Record<GoType['kind'], string>> = {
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
const goByte: GoType = {kind: 'byte'};

const reportFieldTypeError = ({faults}: ReleaseScanState, {path, since}: GoFieldContext, mismatch: {readonly shape: GoType; readonly found: string; readonly offset: number}): void => {
	faults[since] ??= {
		path, expected: goTypeDescriptions[mismatch.shape.kind], found: mismatch.found, offset: mismatch.offset, since,
	};
};

const joinPath = (path: string, key: string): string => path === '' ? key : `${path}.${key}`;

/** A JSON null resets these Go types. A string, number or boolean keeps the value of an earlier duplicate key. */
const nullableGoTypes = new Set<GoType['kind']>(['any', 'bytes', 'list', 'map', 'struct']);

/** The last duplicate key wins, except for maps, which Go merges. */
const recordFieldSpan = (state: ReleaseScanState, path: string, goType: GoType, span: ByteSpan): void => {
	const isNull = state.cursor.bytes[span.start] === 0x6E;
	if (isNull && !nullableGoTypes.has(goType.kind)) {
		return;
	}

	const previousSpan = state.spans.get(path);
	if (goType.kind === 'map') {
		state.earlier.set(path, isNull || previousSpan === undefined ? [] : [...state.earlier.get(path) ?? [], previousSpan]);
	}

	state.spans.set(path, span);
};

/** Go merges a repeated object into the same struct pointer, but a null discards the fields decoded so far. */
const clearChildSpans = (spans: Map<string, ByteSpan>, path: string): void => {
	for (const key of spans.keys()) {
		if (key.startsWith(`${path}.`)) {
			spans.delete(key);
		}
	}
};

function scanUntypedField(state: ReleaseScanState, goType: GoType, context: GoFieldContext): boolean {
	const {cursor} = state;
	cursor.overflow = null;
	const isValid = skipJsonValue(cursor);
	if (cursor.overflow !== null) {
		reportFieldTypeError(state, context, {shape: goType, found: 'a number out of range', offset: cursor.overflow});
	}

	return isValid;
}

function scanScalarField(state: ReleaseScanState, goType: GoType, context: GoFieldContext): boolean {
	const {cursor} = state;
	const start = cursor.position;
	if (goType.kind === 'bytes' && skipPlainBase64(cursor)) {
		return true;
	}

	if (!skipJsonValue(cursor)) {
		return false;
	}

	if (goType.kind === 'integer' || goType.kind === 'byte' ? !isValidNumberField(goType, cursor, start) : !isValidStringField(goType, cursor, start)) {
		reportFieldTypeError(state, context, {shape: goType, found: cursor.bytes[start] === jsonBytes.quote ? 'a string in another format' : 'a number out of range or in another format', offset: start});
	}

	return true;
}

const scanStructField = (state: ReleaseScanState, goType: GoType & {readonly kind: 'struct'}, context: GoFieldContext): boolean => forEachJsonMember(state.cursor, (key) => {
	const field = goType.fields.get(key) ?? goType.fields.get(foldKeyCase(key));
	if (field === undefined) {
		if (context.path === '') {
			state.unknownKeys.push(key);
		}

		return goType.throughMap ? scanUntypedField(state, {kind: 'any'}, {path: joinPath(context.path, key), isTracked: false, since: 4}) : skipJsonValue(state.cursor);
	}

	const path = joinPath(context.path, field.name);
	const start = state.cursor.position;
	const isValid = scanField(state, field.shape, {path, isTracked: context.isTracked && trackedStructs.has(path), since: context.since === 4 ? 4 : field.since});
	if (isValid && context.isTracked) {
		recordFieldSpan(state, path, field.shape, {start, end: state.cursor.position});
	}

	return isValid;
});

function scanField(state: ReleaseScanState, goType: GoType, context: GoFieldContext): boolean {
	const {cursor} = state;
	const createChildContext = (key: string): GoFieldContext => ({path: key, isTracked: false, since: context.since});
	skipJsonWhitespace(cursor);
	const kind = peekJsonKind(cursor);
	if (kind === 'null') {
		clearChildSpans(state.spans, context.path);
		return skipJsonValue(cursor);
	}

	if (goType.kind === 'any' || (goType.kind === 'map' && goType.of.kind === 'any' && kind === 'object')) {
		return scanUntypedField(state, {kind: 'any'}, context);
	}

	if (!goTypesByJsonKind[kind].includes(goType.kind)) {
		const offset = cursor.position;
		const isValid = skipJsonValue(cursor);
		reportFieldTypeError(state, context, {shape: goType, found: `a JSON ${kind}`, offset});
		return isValid;
	}

	if (kind === 'array') {
		const elementType = goType.kind === 'list' ? goType.of : goByte;
		return forEachJsonElement(cursor, index => scanField(state, elementType, createChildContext(`${context.path}[${index}]`)));
	}

	if (goType.kind === 'map') {
		return forEachJsonMember(cursor, key => scanField(state, goType.of, createChildContext(joinPath(context.path, key))));
	}

	return goType.kind === 'struct' ? scanStructField(state, goType, context) : scanScalarField(state, goType, context);
}

/**
 * Validates release JSON as Helm 3.22.0 and 4.3.1 decode it. After a syntax error, the result covers only the input
 * before the error.
 */
export function scanReleaseJson(bytes: Uint8Array): ReleaseJsonScan {
	const cursor = createJsonCursor(bytes);
	const state: ReleaseScanState = {cursor, spans: new Map(), earlier: new Map(), unknownKeys: [], faults: {3: null, 4: null}};
	skipJsonWhitespace(cursor);
	const top = peekJsonKind(cursor);
	const isValid = top === 'object' ? scanField(state, releaseStruct, {path: '', isTracked: true, since: 3}) : skipJsonValue(cursor);
	if (isValid) {
		skipJsonWhitespace(cursor);
		if (cursor.position < bytes.length) {
			reportJsonSyntaxError(cursor);
		}
	}

	return {syntax: cursor.fault, field: state.faults[3] ?? state.faults[4], top, spans: state.spans, earlier: state.earlier, depth: cursor.deepest, unknownKeys: state.unknownKeys};
}
