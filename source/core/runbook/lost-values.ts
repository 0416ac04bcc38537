import {lookupField} from '../drift/fields/steps.ts';
import {computeReleaseValues} from '../record/computed-values.ts';
import {isMapping} from '../record/json-kinds.ts';
import {isJsonEqual} from '../record/same-value.ts';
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
const listLeafPaths = (value: JsonValue, path: readonly string[]): ReadonlyArray<readonly string[]> => isMapping(value) && Object.keys(value).length > 0
	? Object.entries(value).flatMap(([key, inner]) => listLeafPaths(inner, [...path, key]))
	: [path];

/** A path as a linked list. Maps can be deeply nested and rarely lose keys, so the array is built only when needed. */
type ValuePathNode = {readonly key: string; readonly above: ValuePathNode | null};

const toValuePath = (leaf: ValuePathNode | null): readonly string[] => {
	const path: string[] = [];
	for (let node = leaf; node !== null; node = node.above) {
		path.push(node.key);
	}

	return path.toReversed();
};

/** Collects the paths that `before` sets and `after` omits. Replacing a map with another type counts as intentional. */
const collectOmittedPaths = (before: JsonValue, after: JsonValue, parent: ValuePathNode | null, paths: Array<readonly string[]>): void => {
	if (!isMapping(before) || !isMapping(after)) {
		return;
	}

	for (const [key, value] of Object.entries(before)) {
		if (!Object.hasOwn(after, key)) {
			paths.push(...listLeafPaths(value, [...toValuePath(parent), key]));
		} else if (isMapping(value)) {
			collectOmittedPaths(value, after[key]!, {key, above: parent}, paths);
		}
	}
};

/** Whether the newer chart removed the key, or one of its parents, from its default values. */
const isRemovedFromChart = (path: readonly string[], before: Release, after: Release): boolean => path.some((_, index) => {
	const head = path.slice(0, index + 1);
	return lookupField(before.chartValues, head) !== null && lookupField(after.chartValues, head) === null;
});

/**
 * Finds the user-supplied values that the later revision omits, in their original order.
 *
 * A key is not reported if its computed value is unchanged or the newer chart no longer has it.
 */
export const findLostValues = (before: Release, after: Release): readonly LostValue[] => {
	const paths: Array<readonly string[]> = [];
	collectOmittedPaths(before.config, after.config, null, paths);
	if (paths.length === 0) {
		return []; // The common case. Computing all values of a large chart is slow.
	}

	const [computedBefore, computedAfter] = [computeReleaseValues(before), computeReleaseValues(after)];
	return paths.flatMap(path => {
		const [oldValue, newValue] = [lookupField(computedBefore, path), lookupField(computedAfter, path)];
		const same = oldValue === null ? newValue === null : newValue !== null && isJsonEqual(oldValue.value, newValue.value);
		return same || isRemovedFromChart(path, before, after) ? [] : [{path, before: lookupField(before.config, path)?.value ?? null, after: newValue}];
	});
};
