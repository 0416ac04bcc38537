import type {Difference} from './difference.ts';
import type {Normalizer, NormalizerContext} from './fold.ts';
import type {IgnoredDifference} from './types.ts';

/** The context shared by all differences in one resource. */
export type SharedNormalizerContext = Omit<NormalizerContext, 'storedParent' | 'liveParent' | 'shape'>;

/** Returns the difference with the first reason to ignore it, or null if there is no such reason. */
export const normalizeDifference = ({change, storedParent, liveParent, shape, relation: category}: Difference, sharedContext: SharedNormalizerContext, normalizers: readonly Normalizer[]): IgnoredDifference | null => {
	const context: NormalizerContext = {
		...sharedContext,
		storedParent,
		liveParent,
		shape,
	};
	for (const {code, reason} of normalizers) {
		const explanation = reason(change, context);
		if (explanation !== null) {
			return {...change, code, reason: explanation};
		}
	}

	return category === 'order' ? {...change, code: 'order', reason: 'only the order differs, and order does not matter in this list'} : null;
};
