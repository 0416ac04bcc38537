import {valueAt} from '../drift/fields/steps.ts';
import {computedValues} from '../record/computed-values.ts';
import {isMapping} from '../record/json-kinds.ts';
import {sameValue} from '../record/same-value.ts';
import type {JsonValue, Release} from '../record/types.ts';

/** A user-supplied value that a later revision no longer sets. It may be secret. */
export type LostValue = {
	readonly path: readonly string[];
	/** The value that the user supplied. */
	readonly before: JsonValue;
	/** The chart default that now applies, or null if there is none. */
	readonly after: {readonly value: JsonValue} | null;
};

/** Lists the paths of all leaf values. An empty map counts as a leaf. */
const leavesOf = (value: JsonValue, path: readonly string[]): ReadonlyArray<readonly string[]> => isMapping(value) && Object.keys(value).length > 0
	? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]))
	: [path];

/** A path as a linked list. Maps can be deeply nested and rarely lose keys, so the array is built only when needed. */
type Way = {readonly key: string; readonly above: Way | null};

const joined = (way: Way | null): readonly string[] => {
	const path: string[] = [];
	for (let step = way; step !== null; step = step.above) {
		path.push(step.key);
	}

	return path.toReversed();
};

/** Collects the paths that `before` sets and `after` omits. Replacing a map with another type counts as intentional. */
const gone = (before: JsonValue, after: JsonValue, above: Way | null, paths: Array<readonly string[]>): void => {
	if (!isMapping(before) || !isMapping(after)) {
		return;
	}

	for (const [key, value] of Object.entries(before)) {
		if (!Object.hasOwn(after, key)) {
			paths.push(...leavesOf(value, [...joined(above), key]));
		} else if (isMapping(value)) {
			gone(value, after[key]!, {key, above}, paths);
		}
	}
};

/** Whether the newer chart removed the key, or one of its parents, from its default values. */
const isDropped = (path: readonly string[], before: Release, after: Release): boolean => path.some((_, index) => {
	const head = path.slice(0, index + 1);
	return valueAt(before.chartValues, head) !== null && valueAt(after.chartValues, head) === null;
});

/**
 * Finds the user-supplied values that the later revision omits, in their original order.
 *
 * A key is not reported if its computed value is unchanged or the newer chart no longer has it.
 */
export const lostValues = (before: Release, after: Release): readonly LostValue[] => {
	const paths: Array<readonly string[]> = [];
	gone(before.config, after.config, null, paths);
	if (paths.length === 0) {
		return []; // The common case. Computing all values of a large chart is slow.
	}

	const [had, have] = [computedValues(before), computedValues(after)];
	return paths.flatMap(path => {
		const [old, now] = [valueAt(had, path), valueAt(have, path)];
		const same = old === null ? now === null : now !== null && sameValue(old.value, now.value);
		return same || isDropped(path, before, after) ? [] : [{path, before: valueAt(before.config, path)?.value ?? null, after: now}];
	});
};
