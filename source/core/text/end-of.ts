const utf8Encoder = new TextEncoder();
const utf8Decoder = new TextDecoder();

/**
 * Returns the last lines that fit in `maxBytes`, counting line breaks. If the last line alone is too long, returns its
 * end.
 */
export const takeLastLinesByBytes = (lines: readonly string[], maxBytes: number): readonly string[] => {
	let size = 0;
	const overflowIndex = lines.findLastIndex(line => {
		size += utf8Encoder.encode(line).length + 1;
		return size > maxBytes + 1;
	});
	return maxBytes > 0 && overflowIndex !== -1 && overflowIndex === lines.length - 1 ? [utf8Decoder.decode(utf8Encoder.encode(lines.at(-1)).subarray(-maxBytes))] : lines.slice(overflowIndex + 1);
};
