import type {ItemPair} from '../shared/diff/align-lists.ts';
import type {FieldPath} from '../shared/field-path.ts';
import type {FieldLocation} from './types.ts';

type Side = 'before' | 'after';

/** Returns null if that side lacks the list item. */
export const findSidePath = ({path, locations}: FieldLocation, side: Side): FieldPath | null =>
	locations === undefined ? path : locations[side];

export const getSidePath = (field: FieldLocation, side: Side): FieldPath => findSidePath(field, side) ?? field.path;

/** `child` is a map key or a list item. */
export function locateChild(parent: FieldLocation, child: string | ItemPair): FieldLocation {
	const segment = typeof child === 'string' ? child : child.segment;
	const path = [...parent.path, segment];
	const locate = (side: Side): FieldPath | null => {
		const parentPath = findSidePath(parent, side);
		const step = typeof child !== 'string' && typeof segment === 'number' ? child[side] : segment;
		return parentPath === null || step === null ? null : [...parentPath, step];
	};

	return parent.locations === undefined && typeof segment !== 'number'
		? {path}
		: {path, locations: {before: locate('before'), after: locate('after')}};
}
