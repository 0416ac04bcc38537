import {isDeepStrictEqual} from 'node:util';
import {isList, isMapping} from './json-kinds.ts';
import type {JsonValue} from './types.ts';

/** Deep equality that ignores key order. `===` comes first so that the scalars 0 and -0 are equal. */
export const sameValue = (one: JsonValue, other: JsonValue): boolean => one === other || isDeepStrictEqual(one, other);

/**
 * Checks that `actual` has every field of `expected`. Extra keys and expected nulls are ignored; lists must have the
 * same length.
 */
export const covers = (have: JsonValue, want: JsonValue): boolean => {
	if (isMapping(want)) {
		return isMapping(have) && Object.keys(want).every(name => want[name] === null || (Object.hasOwn(have, name) && covers(have[name]!, want[name]!)));
	}

	return isList(want) ? isList(have) && have.length === want.length && want.every((item, index) => covers(have[index]!, item)) : have === want;
};
