import {isMapping} from '../record/json-kinds.ts';
import {sameValue} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';

const most = 12;

const walk = (before: JsonValue, after: JsonValue, path: readonly string[]): ReadonlyArray<readonly string[]> => {
	if (!isMapping(before) || !isMapping(after)) {
		return sameValue(before, after) ? [] : [path];
	}

	const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
	return [...keys].flatMap(key => Object.hasOwn(before, key) && Object.hasOwn(after, key)
		? walk(before[key]!, after[key]!, [...path, key])
		: [[...path, key]]);
};

/**
 * Returns the first `maxChangedValuePaths` paths whose values differ. The values are omitted because they may be
 * secret.
 */
export const differing = (before: JsonValue, after: JsonValue): ReadonlyArray<readonly string[]> => walk(before, after, []).slice(0, most);
