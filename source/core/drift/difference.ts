import type {JsonValue} from '../record/types.ts';
import type {FieldDifference} from './types.ts';

/**
 * The structural category of a difference, before normalization.
 *
 * - `stored`: a stored value was changed or removed.
 * - `added`: a live-only field.
 * - `piece`: a live-only field inside an atomic value.
 * - `counted`: a live-only item that counts as drift, because the list is atomic or the merge key is a duplicate.
 * - `order`: the same items were reordered in a list whose order does not matter.
 */
export type DifferenceCategory = 'stored' | 'added' | 'piece' | 'counted' | 'order';

/** A difference together with its parent values on both sides. */
export type Difference = {
	readonly change: FieldDifference;
	readonly storedParent: JsonValue;
	readonly liveParent: JsonValue;
	/** The path with every list item replaced by `[]`. */
	readonly shape: readonly string[];
	readonly relation: DifferenceCategory;
};

/** A merge key that occurs more than once in a list. */
export type DuplicateListItem = {readonly path: FieldDifference['path']; readonly name: string};
