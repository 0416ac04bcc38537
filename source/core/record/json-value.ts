import {Buffer} from 'node:buffer';
import {maxGoJsonDepth, jsonBytes, reportJsonSyntaxError, skipJsonWhitespace, type JsonCursor} from './json-cursor.ts';
import {skipJsonScalar, skipJsonString} from './json-scalar.ts';
import type {JsonValue} from './types.ts';

/** Skips the opening bracket. Returns false if the nesting is too deep. */
const enterJsonContainer = (cursor: JsonCursor): boolean => {
	if (cursor.depth >= maxGoJsonDepth) {
		cursor.fault ??= {reason: 'depth', offset: cursor.position};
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

const skipKeyText = (cursor: JsonCursor): boolean => cursor.bytes[cursor.position] === jsonBytes.quote ? skipJsonString(cursor) : reportJsonSyntaxError(cursor);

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
export const parseJsonString = (bytes: Uint8Array, start: number, end: number): string => JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString()) as string;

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
export const parseJsonSpan = (bytes: Uint8Array, {start, end}: ByteSpan): JsonValue => JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString()) as JsonValue;
