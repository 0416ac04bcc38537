import type {Difference} from './difference.ts';
import type {Fold, FoldContext} from './fold.ts';
import type {Folded} from './types.ts';

/** The context shared by all differences in one resource. */
export type FoldGround = Omit<FoldContext, 'storedParent' | 'liveParent' | 'shape'>;

/** Returns the difference with the first reason to ignore it, or null if there is no such reason. */
export const foldDifference = ({change, storedParent, liveParent, shape, standing}: Difference, ground: FoldGround, folds: readonly Fold[]): Folded | null => {
	const context: FoldContext = {
		...ground,
		storedParent,
		liveParent,
		shape,
	};
	for (const {code, reason} of folds) {
		const words = reason(change, context);
		if (words !== null) {
			return {...change, code, reason: words};
		}
	}

	return standing === 'order' ? {...change, code: 'order', reason: 'only the order differs, and order does not matter in this list'} : null;
};
