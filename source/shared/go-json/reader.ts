/**
 * A strict byte-level JSON scanner that validates like Go's `encoding/json`. `JSON.parse` does not expose error
 * offsets, number literals or duplicate keys, which are all needed to match Helm. The scanner is iterative, so deep
 * nesting cannot overflow the stack.
 */
import {Buffer} from 'node:buffer';
import type {JsonValue} from '../json.ts';

/** The reason is an unexpected byte, an unexpected end of input, or nesting deeper than Go allows. */
export type JsonSyntaxError = {readonly reason: 'character' | 'end' | 'depth'; readonly offset: number};

export type JsonCursor = {
	readonly bytes: Uint8Array;
	position: number;
	/** The number of objects and arrays that are currently open. */
	depth: number;
	/** The maximum `depth` reached so far. */
	deepest: number;
	/** The first syntax error. Scanning functions return false when they set it. */
	error: JsonSyntaxError | null;
	/** The offset of the first number that overflows a 64-bit float. Callers reset it to null. */
	overflow: number | null;
};

/** Go's decoder rejects deeper nesting. */
const maxGoJsonDepth = 10_000;

export const createJsonCursor = (bytes: Uint8Array): JsonCursor => ({
	bytes,
	position: 0,
	depth: 0,
	deepest: 0,
	error: null,
	overflow: null,
});

export const jsonBytes = {
	quote: 0x22,
	comma: 0x2c,
	minus: 0x2d,
	dot: 0x2e,
	colon: 0x3a,
	openArray: 0x5b,
	backslash: 0x5c,
	closeArray: 0x5d,
	openObject: 0x7b,
	closeObject: 0x7d,
} as const;

/** Records an unexpected byte or end of input at the current position. */
export const reportJsonSyntaxError = (cursor: JsonCursor): false => {
	const {bytes, position} = cursor;
	cursor.error ??= {reason: position >= bytes.length ? 'end' : 'character', offset: Math.min(position, bytes.length)};
	return false;
};

const jsonWhitespaceTable = (() => {
	const spaces = new Uint8Array(256);
	for (const byte of [0x20, 0x09, 0x0a, 0x0d]) {
		spaces[byte] = 1;
	}

	return spaces;
})();

export const skipJsonWhitespace = (cursor: JsonCursor): void => {
	const {bytes} = cursor;
	let {position} = cursor;
	while (jsonWhitespaceTable[bytes[position]!] === 1) {
		position++;
	}

	cursor.position = position;
};

/** Lookup table with 1 for each byte that may appear unescaped in a JSON string. */
const unescapedByteTable = (() => {
	const plain = new Uint8Array(256).fill(1, 0x20);
	plain[jsonBytes.quote] = 0;
	plain[jsonBytes.backslash] = 0;
	return plain;
})();

const createByteTable = (characters: string): Uint8Array => {
	const set = new Uint8Array(256);
	for (const character of characters) {
		set[character.codePointAt(0)!] = 1;
	}

	return set;
};

const decimalDigitTable = createByteTable('0123456789');
const hexDigitTable = createByteTable('0123456789abcdefABCDEF');
const shortEscapeTable = createByteTable(String.raw`"\/bfnrt`);

/** A number without an exponent needs more digits than this to overflow a 64-bit float. */
const maxFloatDigits = 308;

/** Expects the cursor to be on the opening quote. */
const skipJsonString = (cursor: JsonCursor): boolean => {
	const {bytes} = cursor;
	let position = cursor.position + 1;
	for (;;) {
		while (unescapedByteTable[bytes[position]!] === 1) {
			position++;
		}

		cursor.position = position;
		if (bytes[position] === jsonBytes.quote) {
			cursor.position++;
			return true;
		}

		if (bytes[position] !== jsonBytes.backslash) {
			return reportJsonSyntaxError(cursor);
		}

		cursor.position++;
		const escape = bytes[position + 1]!;
		if (shortEscapeTable[escape] === 1) {
			position += 2;
			continue;
		}

		if (escape !== 0x75) {
			return reportJsonSyntaxError(cursor);
		}

		for (let index = 2; index < 6; index++) {
			cursor.position = position + index;
			if (hexDigitTable[bytes[position + index]!] !== 1) {
				return reportJsonSyntaxError(cursor);
			}
		}

		position += 6;
	}
};

const skipDigits = (cursor: JsonCursor): boolean => {
	const {bytes} = cursor;
	if (decimalDigitTable[bytes[cursor.position]!] !== 1) {
		return reportJsonSyntaxError(cursor);
	}

	while (decimalDigitTable[bytes[cursor.position]!] === 1) {
		cursor.position++;
	}

	return true;
};

const recordFloatOverflow = (cursor: JsonCursor, start: number): void => {
	const lexeme = String.fromCodePoint(...cursor.bytes.subarray(start, Math.min(cursor.position, start + 2048)));
	if (!Number.isFinite(Number(lexeme))) {
		cursor.overflow ??= start;
	}
};

const skipJsonNumber = (cursor: JsonCursor): boolean => {
	const {bytes} = cursor;
	const start = cursor.position;
	if (bytes[cursor.position] === jsonBytes.minus) {
		cursor.position++;
	}

	if (bytes[cursor.position] === 0x30) {
		cursor.position++;
	} else if (!skipDigits(cursor)) {
		return false;
	}

	let canOverflow = cursor.position - start > maxFloatDigits;
	if (bytes[cursor.position] === jsonBytes.dot) {
		cursor.position++;
		if (!skipDigits(cursor)) {
			return false;
		}
	}

	if (bytes[cursor.position] === 0x65 || bytes[cursor.position] === 0x45) {
		canOverflow = true;
		cursor.position++;
		if (bytes[cursor.position] === jsonBytes.minus || bytes[cursor.position] === 0x2b) {
			cursor.position++;
		}

		if (!skipDigits(cursor)) {
			return false;
		}
	}

	if (canOverflow) {
		recordFloatOverflow(cursor, start);
	}

	return true;
};

const jsonKeywordsByFirstByte: ReadonlyMap<number, readonly number[]> = new Map(
	['true', 'false', 'null'].map(keyword => [
		keyword.codePointAt(0)!,
		[...keyword].map(letter => letter.codePointAt(0)!),
	]),
);

const skipJsonKeyword = (cursor: JsonCursor, letters: readonly number[]): boolean => {
	for (const letter of letters) {
		if (cursor.bytes[cursor.position] !== letter) {
			return reportJsonSyntaxError(cursor);
		}

		cursor.position++;
	}

	return true;
};

/** Skips a string, a number, `true`, `false` or `null`. */
const skipJsonScalar = (cursor: JsonCursor): boolean => {
	const byte = cursor.bytes[cursor.position]!;
	if (byte === jsonBytes.quote) {
		return skipJsonString(cursor);
	}

	if (byte === jsonBytes.minus || decimalDigitTable[byte] === 1) {
		return skipJsonNumber(cursor);
	}

	const letters = jsonKeywordsByFirstByte.get(byte);
	return letters === undefined ? reportJsonSyntaxError(cursor) : skipJsonKeyword(cursor, letters);
};

/** Skips the opening bracket. Returns false if the nesting is too deep. */
const enterJsonContainer = (cursor: JsonCursor): boolean => {
	if (cursor.depth >= maxGoJsonDepth) {
		cursor.error ??= {reason: 'depth', offset: cursor.position};
		return false;
	}

	cursor.depth++;
	cursor.deepest = Math.max(cursor.deepest, cursor.depth);
	cursor.position++;
	skipJsonWhitespace(cursor);
	return true;
};

const leaveJsonContainer = (cursor: JsonCursor): void => {
	cursor.depth--;
	cursor.position++;
};

const skipKeyText = (cursor: JsonCursor): boolean =>
	cursor.bytes[cursor.position] === jsonBytes.quote ? skipJsonString(cursor) : reportJsonSyntaxError(cursor);

const skipColon = (cursor: JsonCursor): boolean => {
	skipJsonWhitespace(cursor);
	if (cursor.bytes[cursor.position] !== jsonBytes.colon) {
		return reportJsonSyntaxError(cursor);
	}

	cursor.position++;
	return true;
};

const skipKey = (cursor: JsonCursor): boolean => skipKeyText(cursor) && skipColon(cursor);

/** Consumes any closing brackets after a value and moves to the next value. */
const advanceToNextValue = (cursor: JsonCursor, closingBrackets: number[]): boolean => {
	for (;;) {
		const closingBracket = closingBrackets.at(-1);
		if (closingBracket === undefined) {
			return true;
		}

		skipJsonWhitespace(cursor);
		const byte = cursor.bytes[cursor.position];
		if (byte === jsonBytes.comma) {
			cursor.position++;
			skipJsonWhitespace(cursor);
			return closingBracket === jsonBytes.closeArray || skipKey(cursor);
		}

		if (byte !== closingBracket) {
			return reportJsonSyntaxError(cursor);
		}

		leaveJsonContainer(cursor);
		closingBrackets.pop();
	}
};

/** Skips one value of any kind, including leading whitespace. */
export const skipJsonValue = (cursor: JsonCursor): boolean => {
	const closingBrackets: number[] = [];
	do {
		skipJsonWhitespace(cursor);
		const byte = cursor.bytes[cursor.position];
		if (byte === jsonBytes.openObject || byte === jsonBytes.openArray) {
			if (!enterJsonContainer(cursor)) {
				return false;
			}

			const closingBracket = byte + 2;
			closingBrackets.push(closingBracket);
			if (cursor.bytes[cursor.position] !== closingBracket) {
				if (closingBracket === jsonBytes.closeObject && !skipKey(cursor)) {
					return false;
				}

				continue;
			}
		} else if (!skipJsonScalar(cursor)) {
			return false;
		}

		if (!advanceToNextValue(cursor, closingBrackets)) {
			return false;
		}
	} while (closingBrackets.length > 0);

	return true;
};

/** The range from `start` to `end` must include the quotes. */
export const parseJsonString = (bytes: Uint8Array, start: number, end: number): string =>
	JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString()) as string;

/** Returns true after a comma, null after the closing bracket, and false on a syntax error. */
const skipCommaOrClosingBracket = (cursor: JsonCursor, closingBracket: number): boolean | null => {
	skipJsonWhitespace(cursor);
	const byte = cursor.bytes[cursor.position];
	if (byte === jsonBytes.comma) {
		cursor.position++;
		skipJsonWhitespace(cursor);
		return true;
	}

	if (byte !== closingBracket) {
		return reportJsonSyntaxError(cursor);
	}

	leaveJsonContainer(cursor);
	return null;
};

/**
 * Visits each member of the object at the cursor in source order, including duplicate keys. `visit` receives the offset
 * of the key's opening quote, must skip the value, and returns false on error.
 */
export function forEachJsonMember(cursor: JsonCursor, visit: (key: string, start: number) => boolean): boolean {
	if (!enterJsonContainer(cursor)) {
		return false;
	}

	if (cursor.bytes[cursor.position] === jsonBytes.closeObject) {
		leaveJsonContainer(cursor);
		return true;
	}

	let next: boolean | null = true;
	while (next === true) {
		const start = cursor.position;
		if (!skipKeyText(cursor)) {
			return false;
		}

		const key = parseJsonString(cursor.bytes, start, cursor.position);
		if (!skipColon(cursor)) {
			return false;
		}

		skipJsonWhitespace(cursor);
		next = visit(key, start) && skipCommaOrClosingBracket(cursor, jsonBytes.closeObject);
	}

	return next === null;
}

/** Visits each element of the array at the cursor. `visit` must skip the element, and returns false on error. */
export function forEachJsonElement(cursor: JsonCursor, visit: (index: number) => boolean): boolean {
	if (!enterJsonContainer(cursor)) {
		return false;
	}

	if (cursor.bytes[cursor.position] === jsonBytes.closeArray) {
		leaveJsonContainer(cursor);
		return true;
	}

	let next: boolean | null = true;
	for (let index = 0; next === true; index++) {
		next = visit(index) && skipCommaOrClosingBracket(cursor, jsonBytes.closeArray);
	}

	return next === null;
}

export type ByteSpan = {readonly start: number; readonly end: number};

/** Parses a span that has already been validated as JSON. */
export const parseJsonSpan = (bytes: Uint8Array, {start, end}: ByteSpan): JsonValue =>
	JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString()) as JsonValue;
