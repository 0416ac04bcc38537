import {isDeepStrictEqual} from 'node:util';
import {isList, isMapping} from './json-kinds.ts';
import type {JsonValue} from './types.ts';

/** Deep equality that ignores key order. `===` comes first so that the scalars 0 and -0 are equal. */
export const isJsonEqual = (left: JsonValue, right: JsonValue): boolean => left === right || isDeepStrictEqual(left, right);

/**
 * Checks that `actual` has every field of `expected`. Extra keys and expected nulls are ignored; lists must have the
 * same length.
 */
export const isJsonSuperset = (actual: JsonValue, expected: JsonValue): boolean => {
	if (isMapping(expected)) {
		return isMapping(actual) && Object.keys(expected).every(name => expected[name] === null || (Object.hasOwn(actual, name) && isJsonSuperset(actual[name]!, expected[name]!)));
	}

	return isList(expected) ? isList(actual) && actual.length === expected.length && expected.every((item, index) => isJsonSuperset(actual[index]!, item)) : actual === expected;
};
