import {Buffer} from 'node:buffer';
import {base64Digits, decodeBase64} from './base64.ts';
import {isGoTime} from './go-time.ts';
import {jsonBytes, type JsonCursor} from './json-cursor.ts';
import {parseJsonString} from './json-value.ts';
import type {GoType} from './release-shape.ts';

export type JsonKind = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';

const jsonKindsByFirstByte: ReadonlyMap<number, JsonKind> = new Map([
	[jsonBytes.openObject, 'object'], [jsonBytes.openArray, 'array'], [jsonBytes.quote, 'string'], [0x74, 'boolean'], [0x66, 'boolean'], [0x6E, 'null'],
]);

export const peekJsonKind = ({bytes, position}: JsonCursor): JsonKind => jsonKindsByFirstByte.get(bytes[position]!) ?? 'number';

/** The Go types that each kind of JSON value can decode into. Go also accepts an array of numbers for `[]byte`. */
export const goTypesByJsonKind: Readonly<Record<Exclude<JsonKind, 'null'>, ReadonlyArray<GoType['kind']>>> = {
	object: ['map', 'struct'],
	array: ['list', 'bytes'],
	string: ['string', 'bytes', 'time', 'time-or-empty'],
	number: ['integer', 'byte'],
	boolean: ['boolean'],
};

const readRawToken = ({bytes, position}: JsonCursor, start: number): string => Buffer.from(bytes.buffer, bytes.byteOffset + start, position - start).toString('latin1');

/**
 * Fast path for chart templates: skips a string of complete base64 groups in one pass instead of three. Returns false
 * without advancing for any other value.
 */
export const skipPlainBase64 = (cursor: JsonCursor): boolean => {
	const {bytes, position} = cursor;
	if (bytes[position] !== jsonBytes.quote) {
		return false;
	}

	let end = position + 1;
	while (base64Digits[bytes[end]!]! < 64) {
		end++;
	}

	const isPlain = bytes[end] === jsonBytes.quote && (end - position - 1) % 4 === 0;
	cursor.position = isPlain ? end + 1 : position;
	return isPlain;
};

/** Checks whether the string between `start` and the cursor decodes into the given Go type. */
export const isValidStringField = (goType: GoType, cursor: JsonCursor, start: number): boolean => {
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
export const isValidNumberField = (goType: GoType, cursor: JsonCursor, start: number): boolean => {
	const lexeme = readRawToken(cursor, start);
	if (!/^-?\d{1,19}$/v.test(lexeme)) {
		return false;
	}

	if (goType.kind === 'byte') {
		return !lexeme.startsWith('-') && Number(lexeme) < 256;
	}

	const value = BigInt(lexeme);
	return value < int64Limit && value >= -int64Limit;
};
