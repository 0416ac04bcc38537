/** Every recording uses release `api` in namespace `payments`, so the demo renames them. */
import type {JsonValue} from '../../source/shared/json.ts';

export type DemoReleaseName = {readonly namespace: string; readonly name: string};

/**
 * Matches whole words: `api` in `api-config` but not in `apiVersion`. Skips unrelated uses in an API group,
 * `kube-api-access` volumes and the chart's `team` value.
 */
const recordedNamePattern = /(?<![\dA-Za-z])(?<!kube-|team: ")(?:api|payments(?!\.example\.test))(?![\dA-Za-z])/gv;

export const replaceRecordedNames = (text: string, {namespace, name}: DemoReleaseName): string =>
	text.replaceAll(recordedNamePattern, word => (word === 'api' ? name : namespace));

type StringTransform = {
	/** Transforms the string found at a key path. */
	readonly text: (text: string, path: readonly string[]) => string;
	readonly key: (key: string) => string;
};

/** Recursively transforms strings and keys, preserving key order. */
export const transformStrings = (
	value: JsonValue,
	transform: StringTransform,
	path: readonly string[] = [],
): JsonValue => {
	if (typeof value === 'string') {
		return transform.text(value, path);
	}

	if (value === null || typeof value !== 'object') {
		return value;
	}

	return Array.isArray(value)
		? value.map((item: JsonValue, index) => transformStrings(item, transform, [...path, String(index)]))
		: Object.fromEntries(
				Object.entries(value).map(([key, child]) => [
					transform.key(key),
					transformStrings(child, transform, [...path, key]),
				]),
			);
};
