import {Buffer} from 'node:buffer';
import {deepestNesting, jsonBytes, refuse, skipSpace, type JsonCursor} from './json-cursor.ts';
import {skipScalar, skipString} from './json-scalar.ts';
import type {JsonValue} from './types.ts';

/** Skips the opening bracket. Returns false if the nesting is too deep. */
const open = (cursor: JsonCursor): boolean => {
	if (cursor.depth >= deepestNesting) {
		cursor.fault ??= {reason: 'depth', offset: cursor.position};
		return false;
	}

	cursor.depth++;
	cursor.deepest = Math.max(cursor.deepest, cursor.depth);
	cursor.position++;
	skipSpace(cursor);
	return true;
};

const closeBracket = (cursor: JsonCursor): void => {
	cursor.depth--;
	cursor.position++;
};

const skipKeyText = (cursor: JsonCursor): boolean => cursor.bytes[cursor.position] === jsonBytes.quote ? skipString(cursor) : refuse(cursor);

const skipColon = (cursor: JsonCursor): boolean => {
	skipSpace(cursor);
	if (cursor.bytes[cursor.position] !== jsonBytes.colon) {
		return refuse(cursor);
	}

	cursor.position++;
	return true;
};

const skipKey = (cursor: JsonCursor): boolean => skipKeyText(cursor) && skipColon(cursor);

/** Consumes any closing brackets after a value and moves to the next value. */
const advance = (cursor: JsonCursor, closers: number[]): boolean => {
	for (;;) {
		const closer = closers.at(-1);
		if (closer === undefined) {
			return true;
		}

		skipSpace(cursor);
		const byte = cursor.bytes[cursor.position];
		if (byte === jsonBytes.comma) {
			cursor.position++;
			skipSpace(cursor);
			return closer === jsonBytes.closeArray || skipKey(cursor);
		}

		if (byte !== closer) {
			return refuse(cursor);
		}

		closeBracket(cursor);
		closers.pop();
	}
};

/** Skips one value of any kind, including leading whitespace. */
export const skipValue = (cursor: JsonCursor): boolean => {
	const closers: number[] = [];
	do {
		skipSpace(cursor);
		const byte = cursor.bytes[cursor.position];
		if (byte === jsonBytes.openObject || byte === jsonBytes.openArray) {
			if (!open(cursor)) {
				return false;
			}

			const closer = byte + 2;
			closers.push(closer);
			if (cursor.bytes[cursor.position] !== closer) {
				if (closer === jsonBytes.closeObject && !skipKey(cursor)) {
					return false;
				}

				continue;
			}
		} else if (!skipScalar(cursor)) {
			return false;
		}

		if (!advance(cursor, closers)) {
			return false;
		}
	} while (closers.length > 0);

	return true;
};

/** The range from `start` to `end` must include the quotes. */
export const textOf = (bytes: Uint8Array, start: number, end: number): string => JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString()) as string;

/** Returns true after a comma, null after the closing bracket, and false on a syntax error. */
const nextOrClose = (cursor: JsonCursor, closer: number): boolean | null => {
	skipSpace(cursor);
	const byte = cursor.bytes[cursor.position];
	if (byte === jsonBytes.comma) {
		cursor.position++;
		skipSpace(cursor);
		return true;
	}

	if (byte !== closer) {
		return refuse(cursor);
	}

	closeBracket(cursor);
	return null;
};

/**
 * Visits each member of the object at the cursor in source order, including duplicate keys. `visit` receives the offset
 * of the key's opening quote, must skip the value, and returns false on error.
 */
export function eachMember(cursor: JsonCursor, visit: (key: string, start: number) => boolean): boolean {
	if (!open(cursor)) {
		return false;
	}

	if (cursor.bytes[cursor.position] === jsonBytes.closeObject) {
		closeBracket(cursor);
		return true;
	}

	let next: boolean | null = true;
	while (next === true) {
		const start = cursor.position;
		if (!skipKeyText(cursor)) {
			return false;
		}

		const key = textOf(cursor.bytes, start, cursor.position);
		if (!skipColon(cursor)) {
			return false;
		}

		skipSpace(cursor);
		next = visit(key, start) && nextOrClose(cursor, jsonBytes.closeObject);
	}

	return next === null;
}

/** Visits each element of the array at the cursor. `visit` must skip the element, and returns false on error. */
export function eachElement(cursor: JsonCursor, visit: (index: number) => boolean): boolean {
	if (!open(cursor)) {
		return false;
	}

	if (cursor.bytes[cursor.position] === jsonBytes.closeArray) {
		closeBracket(cursor);
		return true;
	}

	let next: boolean | null = true;
	for (let index = 0; next === true; index++) {
		next = visit(index) && nextOrClose(cursor, jsonBytes.closeArray);
	}

	return next === null;
}

export type Span = {readonly start: number; readonly end: number};

/** Parses a span that has already been validated as JSON. */
export const parseSpan = (bytes: Uint8Array, {start, end}: Span): JsonValue => JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString()) as JsonValue;
