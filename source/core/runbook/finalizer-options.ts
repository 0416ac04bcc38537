import {finalizerOffers} from '../plan/repair/finalizer/finalizer.ts';
import {buildRepairOption} from './options.ts';
import type {Facts, Option} from './types.ts';

/** Further resources are offered once these have been deleted. */
const maxFinalizerOptions = 3;

/** Offers to remove finalizers. This is never recommended, because their controllers may still be running. */
export const buildFinalizerOptions = (facts: Facts): readonly Option[] => finalizerOffers(facts).slice(0, maxFinalizerOptions).map(({title, effect, more, risk}) => buildRepairOption(facts, {
	fix: 'finalizer',
	more,
	title,
	effect,
	revision: null,
	risk,
	undo: 'None: deleted resources cannot be restored.',
}));
