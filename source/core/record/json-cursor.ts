/**
 * A strict byte-level JSON scanner that validates like Go's `encoding/json`. `JSON.parse` does not expose error
 * offsets, number literals or duplicate keys, which are all needed to match Helm. The scanner is iterative, so deep
 * nesting cannot overflow the stack.
 */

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
	fault: JsonSyntaxError | null;
	/** The offset of the first number that overflows a 64-bit float. Callers reset it to null. */
	overflow: number | null;
};

/** Go's decoder rejects deeper nesting. */
export const maxGoJsonDepth = 10_000;

export const createJsonCursor = (bytes: Uint8Array): JsonCursor => ({bytes, position: 0, depth: 0, deepest: 0, fault: null, overflow: null});

export const jsonBytes = {quote: 0x22, comma: 0x2C, minus: 0x2D, dot: 0x2E, colon: 0x3A, openArray: 0x5B, backslash: 0x5C, closeArray: 0x5D, openObject: 0x7B, closeObject: 0x7D} as const;

/** Records an unexpected byte or end of input at the current position. */
export const reportJsonSyntaxError = (cursor: JsonCursor): false => {
	const {bytes, position} = cursor;
	cursor.fault ??= {reason: position >= bytes.length ? 'end' : 'character', offset: Math.min(position, bytes.length)};
	return false;
};

const jsonWhitespaceTable = (() => {
	const spaces = new Uint8Array(256);
	for (const byte of [0x20, 0x09, 0x0A, 0x0D]) {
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
