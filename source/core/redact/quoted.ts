/** In UTF-16 code units. */
const maxQuotedLength = 65_536;

const countPrecedingBackslashes = (text: string, offset: number): number => {
	let count = 0;
	while (text[offset - 1 - count] === '\\') {
		count++;
	}

	return count;
};

/**
 * Returns the offset of the closing quote, or -1. `opener` is the opening quote with its escaping backslashes.
 * Each level of nested JSON escapes quotes once more. A quote with more backslashes than `opener` is part of the value,
 * unless the value itself ends in a backslash. Inside single quotes, a doubled quote is an escape.
 */
export const findClosingQuote = (text: string, start: number, opener: string): number => {
	const escapedBackslashLength = 2 * opener.length;
	for (let offset = text.indexOf(opener, start); offset !== -1 && offset - start <= maxQuotedLength; offset = text.indexOf(opener, offset + 1)) {
		const isDoubled = opener === '\'' && text[offset + 1] === '\'';
		if (isDoubled) {
			offset++;
		} else if (opener.endsWith('\'') || countPrecedingBackslashes(text, offset) % escapedBackslashLength === 0) {
			return offset;
		}
	}

	return -1;
};
