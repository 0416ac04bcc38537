const shellWordPattern = /(?:[^\s"'\\]|'[^']*'|\\.)+/gv;

/** Matches one segment of a shell word: single-quoted, backslash-escaped or unquoted. */
const shellWordSegmentPattern = /'(?<quoted>[^']*)'|\\(?<escaped>.)|(?<bare>[^'\\]+)/gv;

/**
 * The inverse of `quoteCommand`. Supports single quotes and backslashes, and returns null for any other shell syntax,
 * such as double quotes, variables or multiple commands.
 */
export const splitCommand = (line: string): readonly string[] | null => {
	const shellWords = line.match(shellWordPattern) ?? [];
	const unmatched = line.replaceAll(shellWordPattern, '').trim();
	const unquoted = shellWords.map(word => word.replaceAll(/'[^']*'|\\./gv, '')).join('');
	return unmatched !== '' || unquoted.includes('&') || /[!#$\(\)*;<>?\[\]`\{\|\}~]/v.test(unquoted)
		? null
		: shellWords.map(word => word.matchAll(shellWordSegmentPattern).map(({groups}) => groups!['quoted'] ?? groups!['escaped'] ?? groups!['bare'] ?? '').toArray().join(''));
};
