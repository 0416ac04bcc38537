/** A name pattern in which `*` matches any characters, `?` matches one, and everything else is literal. */
export type Glob = {readonly text: string};

/** Backtracks only to the last `*`, which bounds the running time by the product of the two lengths. */
const matchesWildcardPattern = (pattern: string, name: string): boolean => {
	let [patternIndex, nameIndex] = [0, 0];
	let lastStar: {readonly at: number; readonly from: number} | null = null;
	while (nameIndex < name.length) {
		if (pattern[patternIndex] === '*') {
			lastStar = {at: patternIndex, from: nameIndex};
			patternIndex++;
		} else if (
			patternIndex < pattern.length &&
			(pattern[patternIndex] === '?' || pattern[patternIndex] === name[nameIndex])
		) {
			patternIndex++;
			nameIndex++;
		} else if (lastStar === null) {
			return false;
		} else {
			lastStar = {at: lastStar.at, from: lastStar.from + 1};
			patternIndex = lastStar.at + 1;
			nameIndex = lastStar.from;
		}
	}

	return [...pattern.slice(patternIndex)].every(character => character === '*');
};

export const createGlob = (text: string): Glob => ({text});

/** Matches the whole name, case-sensitively. An absent pattern matches any name. */
export const matchesGlob = (pattern: Glob | null, name: string): boolean =>
	pattern === null || matchesWildcardPattern(pattern.text, name);
