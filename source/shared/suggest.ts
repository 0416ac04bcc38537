/** Counts insertions, deletions, substitutions and swaps of adjacent characters. */
export const getEditDistance = (from: string, to: string): number => {
	const rows: number[][] = Array.from({length: from.length + 1}, (_, row) => [
		row,
		...Array.from({length: to.length}, () => 0),
	]);
	rows[0] = Array.from({length: to.length + 1}, (_, column) => column);

	for (let row = 1; row <= from.length; row++) {
		for (let column = 1; column <= to.length; column++) {
			const cost = from[row - 1] === to[column - 1] ? 0 : 1;
			const swapped =
				row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
			rows[row]![column] = Math.min(
				rows[row - 1]![column]! + 1,
				rows[row]![column - 1]! + 1,
				rows[row - 1]![column - 1]! + cost,
				swapped ? rows[row - 2]![column - 2]! + 1 : Infinity,
			);
		}
	}

	return rows[from.length]![to.length]!;
};

/** Checks whether `word` is `full` with letters omitted, such as `ls` for `list`. */
const isAbbreviation = (word: string, full: string): boolean => {
	let position = 0;

	for (const letter of full) {
		if (letter === word[position]) {
			position++;
		}
	}

	return word.length > 1 && full.startsWith(word.slice(0, 1)) && position === word.length;
};

/**
 * Finds a "did you mean" suggestion, or returns null. A candidate qualifies if the input abbreviates it, ends with it
 * (`kube-context` for `context`) or differs in at most a third of its letters.
 */
export const suggestClosestMatch = (word: string, candidates: readonly string[]): string | null => {
	if (word.length === 0 || word.length > 40) {
		return null;
	}

	const closeMatches = candidates
		.map(candidate => ({
			candidate,
			edits:
				isAbbreviation(word, candidate) || word.endsWith(`-${candidate}`)
					? 0
					: getEditDistance(word, candidate),
		}))
		.filter(({candidate, edits}) => edits <= Math.max(1, Math.floor(Math.max(word.length, candidate.length) / 3)))
		.toSorted((left, right) => left.edits - right.edits);
	return closeMatches[0]?.candidate ?? null;
};
