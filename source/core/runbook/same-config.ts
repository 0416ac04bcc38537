import {isJsonEqual} from '../record/same-value.ts';
import type {Release} from '../record/types.ts';

// Several rules compare the same revisions, and a decoded release is immutable.
const userValuesComparisonCache = new WeakMap<Release, WeakMap<Release, boolean>>();

export const hasSameUserValues = (release: Release, other: Release): boolean => {
	const cache = userValuesComparisonCache.get(release) ?? new WeakMap<Release, boolean>();
	const isSame = cache.get(other) ?? isJsonEqual(release.config, other.config);
	userValuesComparisonCache.set(release, cache.set(other, isSame));
	return isSame;
};
