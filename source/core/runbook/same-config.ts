import {sameValue} from '../record/same-value.ts';
import type {Release} from '../record/types.ts';

// Several rules compare the same revisions, and a decoded release is immutable.
const compared = new WeakMap<Release, WeakMap<Release, boolean>>();

export const sameConfig = (one: Release, other: Release): boolean => {
	const ofOne = compared.get(one) ?? new WeakMap<Release, boolean>();
	const isSame = ofOne.get(other) ?? sameValue(one.config, other.config);
	compared.set(one, ofOne.set(other, isSame));
	return isSame;
};
