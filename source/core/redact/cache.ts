/**
 * Memoizes recent results of a pure string function. The UI redraws the same lines, and revisions share most of their
 * documents.
 */
type Cache = {
	readonly get: (text: string, make: (text: string) => string) => string;
	readonly clear: () => void;
};

/** Keeps at most twice `count` results, and skips inputs of more than `longest` UTF-16 code units. */
export const createCache = ({count, longest}: {readonly count: number; readonly longest: number}): Cache => {
	let young = new Map<string, string>();
	let old = new Map<string, string>();
	return {
		get(text, make) {
			const result = young.get(text) ?? old.get(text) ?? make(text);
			if (text.length > longest || young.has(text)) {
				return result;
			}

			if (young.size >= count) {
				old = young;
				young = new Map();
			}

			young.set(text, result);
			return result;
		},
		clear() {
			young.clear();
			old.clear();
		},
	};
};
