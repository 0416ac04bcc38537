const words = /(?:[^\s"'\\]|'[^']*'|\\.)+/gv;

/** Matches one segment of a shell word: single-quoted, backslash-escaped or unquoted. */
const stretches = /'(?<quoted>[^']*)'|\\(?<escaped>.)|(?<bare>[^'\\]+)/gv;

/**
 * The inverse of `quoteCommand`. Supports single quotes and backslashes, and returns null for any other shell syntax,
 * such as double quotes, variables or multiple commands.
 */
export const splitCommand = (line: string): readonly string[] | null => {
	const found = line.match(words) ?? [];
	const outside = line.replaceAll(words, '').trim();
	const bare = found.map(word => word.replaceAll(/'[^']*'|\\./gv, '')).join('');
	return outside !== '' || bare.includes('&') || /[!#$\(\)*;<>?\[\]`\{\|\}~]/v.test(bare)
		? null
		: found.map(word => word.matchAll(stretches).map(({groups}) => groups!['quoted'] ?? groups!['escaped'] ?? groups!['bare'] ?? '').toArray().join(''));
};
