/** A name pattern in which `*` matches any characters, `?` matches one, and everything else is literal. */
export type Glob = {readonly text: string};

/** Backtracks only to the last `*`, which bounds the running time by the product of the two lengths. */
const fits = (pattern: string, name: string): boolean => {
	let [at, from] = [0, 0];
	let star: {readonly at: number; readonly from: number} | null = null;
	while (from < name.length) {
		if (pattern[at] === '*') {
			star = {at, from};
			at++;
		} else if (at < pattern.length && (pattern[at] === '?' || pattern[at] === name[from])) {
			at++;
			from++;
		} else if (star === null) {
			return false;
		} else {
			star = {at: star.at, from: star.from + 1};
			at = star.at + 1;
			from = star.from;
		}
	}

	return [...pattern.slice(at)].every(character => character === '*');
};

export const glob = (text: string): Glob => ({text});

/** Matches the whole name, case-sensitively. An absent pattern matches any name. */
export const matchesGlob = (pattern: Glob | null, name: string): boolean => pattern === null || fits(pattern.text, name);
