/**
 * Memoizes recent results of a pure string function. The UI redraws the same lines, and revisions share most of their
 * documents.
 */
type StringCache = {
	readonly get: (text: string, compute: (text: string) => string) => string;
	readonly clear: () => void;
};

/** Keeps at most twice `count` results, and skips inputs of more than `longest` UTF-16 code units. */
export const createStringCache = ({count, longest}: {readonly count: number; readonly longest: number}): StringCache => {
	let currentGeneration = new Map<string, string>();
	let previousGeneration = new Map<string, string>();
	return {
		get(text, compute) {
			const result = currentGeneration.get(text) ?? previousGeneration.get(text) ?? compute(text);
			if (text.length > longest || currentGeneration.has(text)) {
				return result;
			}

			if (currentGeneration.size >= count) {
				previousGeneration = currentGeneration;
				currentGeneration = new Map();
			}

			currentGeneration.set(text, result);
			return result;
		},
		clear() {
			currentGeneration.clear();
			previousGeneration.clear();
		},
	};
};
