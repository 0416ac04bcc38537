import {
	createJsonCursor,
	forEachJsonElement,
	forEachJsonMember,
	jsonBytes,
	parseJsonString,
	reportJsonSyntaxError,
	skipJsonValue,
	skipJsonWhitespace,
	type ByteSpan,
	type JsonCursor,
	type JsonSyntaxError,
} from '../../shared/go-json/reader.ts';
import {decodeBase64} from './base64.ts';
import {readManifestChunks, skipPlainBase64, toBuffer} from './large-strings.ts';
import {foldKeyCase, releaseStruct, type GoType} from './schema.ts';

const goTimePattern =
	/^(?<year>\d{4})-(?<month>\d{2})-(?<day>\d{2})T(?<hour>\d{1,2}):(?<minute>\d{2}):(?<second>\d{2})(?:[,.]\d+)?(?:Z|[+-](?<zoneHour>\d{2}):(?<zoneMinute>\d{2}))$/u;

const getDaysInMonth = (year: number, month: number): number => {
	const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
	return month === 2 ? (isLeap ? 29 : 28) : [4, 6, 9, 11].includes(month) ? 30 : 31;
};

/**
 * Checks whether Go's `time.Time` accepts the text as RFC 3339; an invalid time makes a record undecodable. Go requires
 * a zone and a valid date, but allows a one-digit hour, a comma before the fraction and a 24-hour offset.
 */
const isGoTime = (text: string): boolean => {
	const groups = goTimePattern.exec(text)?.groups;
	if (groups === undefined) {
		return false;
	}

	const getPart = (name: string): number => Number(groups[name] ?? 0);
	const month = getPart('month');
	const day = getPart('day');
	return (
		month >= 1 &&
		month <= 12 &&
		day >= 1 &&
		day <= getDaysInMonth(getPart('year'), month) &&
		getPart('hour') < 24 &&
		getPart('minute') < 60 &&
		getPart('second') < 60 &&
		getPart('zoneHour') <= 24 &&
		getPart('zoneMinute') <= 60
	);
};

type JsonKind = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';

const jsonKindsByFirstByte: ReadonlyMap<number, JsonKind> = new Map([
	[jsonBytes.openObject, 'object'],
	[jsonBytes.openArray, 'array'],
	[jsonBytes.quote, 'string'],
	[0x74, 'boolean'],
	[0x66, 'boolean'],
	[0x6e, 'null'],
]);

const peekJsonKind = ({bytes, position}: JsonCursor): JsonKind =>
	jsonKindsByFirstByte.get(bytes[position]!) ?? 'number';

/** The Go types that each kind of JSON value can decode into. Go also accepts an array of numbers for `[]byte`. */
const goTypesByJsonKind: Readonly<Record<Exclude<JsonKind, 'null'>, ReadonlyArray<GoType['kind']>>> = {
	object: ['map', 'struct'],
	array: ['list', 'bytes'],
	string: ['string', 'bytes', 'time', 'time-or-empty'],
	number: ['integer', 'byte'],
	boolean: ['boolean'],
};

const readRawToken = ({bytes, position}: JsonCursor, start: number): string =>
	toBuffer(bytes).toString('latin1', start, position);

/** Checks whether the string between `start` and the cursor decodes into the given Go type. */
const isValidStringField = (goType: GoType, cursor: JsonCursor, start: number): boolean => {
	if (goType.kind === 'bytes') {
		return decodeBase64(parseJsonString(cursor.bytes, start, cursor.position)).ok;
	}

	if (goType.kind === 'time' || goType.kind === 'time-or-empty') {
		// Go parses the raw text, so a time that contains an escape sequence is invalid.
		const text = readRawToken(cursor, start).slice(1, -1);
		return (text === '' && goType.kind === 'time-or-empty') || isGoTime(text);
	}

	return true;
};

const int64Limit = 2n ** 63n;

/**
 * Checks whether the number between `start` and the cursor fits a 64-bit Go `int` or a `byte`. Fractions and exponents
 * are invalid.
 */
const isValidNumberField = (goType: GoType, cursor: JsonCursor, start: number): boolean => {
	const lexeme = readRawToken(cursor, start);
	if (!/^-?\d{1,19}$/u.test(lexeme)) {
		return false;
	}

	if (goType.kind === 'byte') {
		return !lexeme.startsWith('-') && Number(lexeme) < 256;
	}

	const value = BigInt(lexeme);
	return value < int64Limit && value >= -int64Limit;
};

/** A field that Helm cannot decode. `since` is 4 if only Helm 4 knows the field, so Helm 3 still reads the record. */
export type FieldTypeError = {
	readonly path: string;
	readonly expected: string;
	readonly found: string;
	readonly offset: number;
	readonly since: 3 | 4;
};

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
	/** The decoded manifest, cut at YAML document markers. If the key is repeated, the last string wins. */
	readonly manifestChunks: readonly string[];
	/** The maximum nesting depth. */
	readonly depth: number;
	/** Top-level keys that no released Helm version defines. */
	readonly unknownKeys: readonly string[];
};

type ReleaseScanState = {
	readonly cursor: JsonCursor;
	readonly spans: Map<string, ByteSpan>;
	readonly earlier: Map<string, readonly ByteSpan[]>;
	manifestChunks: readonly string[];
	readonly unknownKeys: string[];
	/** The first error per Helm major version. Helm 3 ignores fields that were added in Helm 4. */
	readonly errors: {3: FieldTypeError | null; 4: FieldTypeError | null};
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

const reportFieldTypeError = (
	{errors}: ReleaseScanState,
	{path, since}: GoFieldContext,
	mismatch: {readonly shape: GoType; readonly found: string; readonly offset: number},
): void => {
	errors[since] ??= {
		path,
		expected: goTypeDescriptions[mismatch.shape.kind],
		found: mismatch.found,
		offset: mismatch.offset,
		since,
	};
};

const joinPath = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);

/** A JSON null resets these Go types. A string, number or boolean keeps the value of an earlier duplicate key. */
const nullableGoTypes = new Set<GoType['kind']>(['any', 'bytes', 'list', 'map', 'struct']);

/** The last duplicate key wins, except for maps, which Go merges. */
const recordFieldSpan = (state: ReleaseScanState, path: string, goType: GoType, span: ByteSpan): void => {
	const isNull = state.cursor.bytes[span.start] === 0x6e;
	if (isNull && !nullableGoTypes.has(goType.kind)) {
		return;
	}

	const previousSpan = state.spans.get(path);
	if (goType.kind === 'map') {
		state.earlier.set(
			path,
			isNull || previousSpan === undefined ? [] : [...(state.earlier.get(path) ?? []), previousSpan],
		);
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

	const manifest = context.path === 'manifest' ? readManifestChunks(cursor) : null;
	if (manifest !== null) {
		state.manifestChunks = manifest;
		return true;
	}

	if (!skipJsonValue(cursor)) {
		return false;
	}

	if (
		goType.kind === 'integer' || goType.kind === 'byte'
			? !isValidNumberField(goType, cursor, start)
			: !isValidStringField(goType, cursor, start)
	) {
		reportFieldTypeError(state, context, {
			shape: goType,
			found:
				cursor.bytes[start] === jsonBytes.quote
					? 'a string in another format'
					: 'a number out of range or in another format',
			offset: start,
		});
	}

	return true;
}

const scanStructField = (
	state: ReleaseScanState,
	goType: GoType & {readonly kind: 'struct'},
	context: GoFieldContext,
): boolean =>
	forEachJsonMember(state.cursor, key => {
		const field = goType.fields.get(key) ?? goType.fields.get(foldKeyCase(key));
		if (field === undefined) {
			if (context.path === '') {
				state.unknownKeys.push(key);
			}

			return goType.throughMap
				? scanUntypedField(
						state,
						{kind: 'any'},
						{path: joinPath(context.path, key), isTracked: false, since: 4},
					)
				: skipJsonValue(state.cursor);
		}

		const path = joinPath(context.path, field.name);
		const start = state.cursor.position;
		const isValid = scanField(state, field.shape, {
			path,
			isTracked: context.isTracked && trackedStructs.has(path),
			since: context.since === 4 ? 4 : field.since,
		});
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
		return forEachJsonElement(cursor, index =>
			scanField(state, elementType, createChildContext(`${context.path}[${index}]`)),
		);
	}

	if (goType.kind === 'map') {
		return forEachJsonMember(cursor, key =>
			scanField(state, goType.of, createChildContext(joinPath(context.path, key))),
		);
	}

	return goType.kind === 'struct' ? scanStructField(state, goType, context) : scanScalarField(state, goType, context);
}

/**
 * Validates release JSON as Helm 3.22.0 and 4.3.1 decode it. After a syntax error, the result covers only the input
 * before the error.
 */
export function scanReleaseJson(bytes: Uint8Array): ReleaseJsonScan {
	const cursor = createJsonCursor(bytes);
	const state: ReleaseScanState = {
		cursor,
		spans: new Map(),
		earlier: new Map(),
		manifestChunks: [],
		unknownKeys: [],
		errors: {3: null, 4: null},
	};
	skipJsonWhitespace(cursor);
	const top = peekJsonKind(cursor);
	const isValid =
		top === 'object'
			? scanField(state, releaseStruct, {path: '', isTracked: true, since: 3})
			: skipJsonValue(cursor);
	if (isValid) {
		skipJsonWhitespace(cursor);
		if (cursor.position < bytes.length) {
			reportJsonSyntaxError(cursor);
		}
	}

	return {
		syntax: cursor.error,
		field: state.errors[3] ?? state.errors[4],
		top,
		spans: state.spans,
		earlier: state.earlier,
		manifestChunks: state.manifestChunks,
		depth: cursor.deepest,
		unknownKeys: state.unknownKeys,
	};
}
