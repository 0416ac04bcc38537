import {isMapping} from '../record/json-kinds.ts';
import {isJsonEqual} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';

const maxChangedValuePaths = 12;

const collectChangedValuePaths = (before: JsonValue, after: JsonValue, path: readonly string[]): ReadonlyArray<readonly string[]> => {
	if (!isMapping(before) || !isMapping(after)) {
		return isJsonEqual(before, after) ? [] : [path];
	}

	const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
	return [...keys].flatMap(key => Object.hasOwn(before, key) && Object.hasOwn(after, key)
		? collectChangedValuePaths(before[key]!, after[key]!, [...path, key])
		: [[...path, key]]);
};

/**
 * Returns the first `maxChangedValuePaths` paths whose values differ. The values are omitted because they may be
 * secret.
 */
export const findChangedValuePaths = (before: JsonValue, after: JsonValue): ReadonlyArray<readonly string[]> => collectChangedValuePaths(before, after, []).slice(0, maxChangedValuePaths);
