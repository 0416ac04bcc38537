import {Buffer} from 'node:buffer';
import {base64Digits, decodeBase64} from './base64.ts';
import {isGoTime} from './go-time.ts';
import {jsonBytes, type JsonCursor} from './json-cursor.ts';
import {textOf} from './json-value.ts';
import type {Shape} from './release-shape.ts';

export type JsonKind = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';

const kinds: ReadonlyMap<number, JsonKind> = new Map([
	[jsonBytes.openObject, 'object'], [jsonBytes.openArray, 'array'], [jsonBytes.quote, 'string'], [0x74, 'boolean'], [0x66, 'boolean'], [0x6E, 'null'],
]);

export const kindAt = ({bytes, position}: JsonCursor): JsonKind => kinds.get(bytes[position]!) ?? 'number';

/** The Go types that each kind of JSON value can decode into. Go also accepts an array of numbers for `[]byte`. */
export const shapesOf: Readonly<Record<Exclude<JsonKind, 'null'>, ReadonlyArray<Shape['kind']>>> = {
	object: ['map', 'struct'],
	array: ['list', 'bytes'],
	string: ['string', 'bytes', 'time', 'time-or-empty'],
	number: ['integer', 'byte'],
	boolean: ['boolean'],
};

const rawText = ({bytes, position}: JsonCursor, start: number): string => Buffer.from(bytes.buffer, bytes.byteOffset + start, position - start).toString('latin1');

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
export const isStringFor = (shape: Shape, cursor: JsonCursor, start: number): boolean => {
	if (shape.kind === 'bytes') {
		return decodeBase64(textOf(cursor.bytes, start, cursor.position)).ok;
	}

	if (shape.kind === 'time' || shape.kind === 'time-or-empty') {
		// Go parses the raw text, so a time that contains an escape sequence is invalid.
		const text = rawText(cursor, start).slice(1, -1);
		return (text === '' && shape.kind === 'time-or-empty') || isGoTime(text);
	}

	return true;
};

const integerLimit = 2n ** 63n;

/**
 * Checks whether the number between `start` and the cursor fits a 64-bit Go `int` or a `byte`. Fractions and exponents
 * are invalid.
 */
export const isNumberFor = (shape: Shape, cursor: JsonCursor, start: number): boolean => {
	const lexeme = rawText(cursor, start);
	if (!/^-?\d{1,19}$/v.test(lexeme)) {
		return false;
	}

	if (shape.kind === 'byte') {
		return !lexeme.startsWith('-') && Number(lexeme) < 256;
	}

	const value = BigInt(lexeme);
	return value < integerLimit && value >= -integerLimit;
};
