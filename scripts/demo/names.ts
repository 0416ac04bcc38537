/** Every recording uses release `api` in namespace `payments`, so the demo renames them. */
import type {JsonValue} from '../../source/core/record/types.ts';

export type Names = {readonly namespace: string; readonly name: string};

/**
 * Matches whole words: `api` in `api-config` but not in `apiVersion`. Skips unrelated uses in an API group,
 * `kube-api-access` volumes and the chart's `team` value.
 */
const wordPattern = /(?<![\dA-Za-z])(?<!kube-|team: ")(?:api|payments(?!\.example\.test))(?![\dA-Za-z])/gv;

export const renameText = (text: string, {namespace, name}: Names): string => text.replaceAll(wordPattern, word => word === 'api' ? name : namespace);

type Change = {
	/** Transforms the string found at a key path. */
	readonly text: (text: string, path: readonly string[]) => string;
	readonly key: (key: string) => string;
};

/** Recursively transforms strings and keys, preserving key order. */
export const changeTexts = (value: JsonValue, change: Change, path: readonly string[] = []): JsonValue => {
	if (typeof value === 'string') {
		return change.text(value, path);
	}

	if (value === null || typeof value !== 'object') {
		return value;
	}

	return Array.isArray(value)
		? value.map((item: JsonValue, index) => changeTexts(item, change, [...path, String(index)]))
		: Object.fromEntries(Object.entries(value).map(([key, inner]) => [change.key(key), changeTexts(inner, change, [...path, key])]));
};
