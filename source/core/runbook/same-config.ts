import {sameValue} from '../record/same-value.ts';
import type {Release} from '../record/types.ts';

// Several rows ask for the same revisions, and a release that was read never changes
const compared = new WeakMap<Release, WeakMap<Release, boolean>>();

/** Whether two revisions were given the same values. */
export const sameConfig = (one: Release, other: Release): boolean => {
	const ofOne = compared.get(one) ?? new WeakMap<Release, boolean>();
	const isSame = ofOne.get(other) ?? sameValue(one.config, other.config);
	compared.set(one, ofOne.set(other, isSame));
	return isSame;
};
