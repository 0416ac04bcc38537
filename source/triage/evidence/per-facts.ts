import type {Facts} from '../types.ts';

/** Computes a result once for each set of facts, which is immutable. */
export function perFacts<T extends object>(compute: (facts: Facts) => T): (facts: Facts) => T {
	const cache = new WeakMap<Facts, T>();
	return facts => {
		const result = cache.get(facts) ?? compute(facts);
		cache.set(facts, result);
		return result;
	};
}
