/** In UTF-16 code units. */
const longest = 65_536;

const slashesBefore = (text: string, at: number): number => {
	let count = 0;
	while (text[at - 1 - count] === '\\') {
		count++;
	}

	return count;
};

/**
 * Returns the offset of the closing quote, or -1. `opener` is the opening quote with its escaping backslashes.
 * Each level of nested JSON escapes quotes once more. A quote with more backslashes than `opener` is part of the value,
 * unless the value itself ends in a backslash. Inside single quotes, a doubled quote is an escape.
 */
export const quotedEnd = (text: string, start: number, opener: string): number => {
	const step = 2 * opener.length;
	for (let at = text.indexOf(opener, start); at !== -1 && at - start <= longest; at = text.indexOf(opener, at + 1)) {
		const isDoubled = opener === '\'' && text[at + 1] === '\'';
		if (isDoubled) {
			at++;
		} else if (opener.endsWith('\'') || slashesBefore(text, at) % step === 0) {
			return at;
		}
	}

	return -1;
};
