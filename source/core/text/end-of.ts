const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * Returns the last lines that fit in `maxBytes`, counting line breaks. If the last line alone is too long, returns its
 * end.
 */
export const endOf = (lines: readonly string[], bytes: number): readonly string[] => {
	let size = 0;
	const tooMuch = lines.findLastIndex(line => {
		size += encoder.encode(line).length + 1;
		return size > bytes + 1;
	});
	return bytes > 0 && tooMuch !== -1 && tooMuch === lines.length - 1 ? [decoder.decode(encoder.encode(lines.at(-1)).subarray(-bytes))] : lines.slice(tooMuch + 1);
};
