import {jsonBytes, reportJsonSyntaxError, type JsonCursor} from './json-cursor.ts';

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
export const skipJsonString = (cursor: JsonCursor): boolean => {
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
		if (bytes[cursor.position] === jsonBytes.minus || bytes[cursor.position] === 0x2B) {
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

const jsonKeywordsByFirstByte: ReadonlyMap<number, readonly number[]> = new Map(['true', 'false', 'null'].map(keyword => [keyword.codePointAt(0)!, [...keyword].map(letter => letter.codePointAt(0)!)]));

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
export const skipJsonScalar = (cursor: JsonCursor): boolean => {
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
