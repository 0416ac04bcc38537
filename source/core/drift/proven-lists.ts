import type {ManagedFieldsEntry} from './fields/types.ts';
import type {ListType, InferredListTypes} from './merge-keys.ts';
import type {FieldPath, FieldPathSegment} from './path.ts';

const inferSegmentListType = (segment: Exclude<FieldPathSegment, string | number>): ListType => 'keys' in segment
	? {by: 'keys', keys: segment.keys.map(([name]) => name)}
	: {by: 'value'};

/** Records the type of every keyed list or set along a path. */
const addListTypes = (lists: Map<string, ListType>, path: FieldPath): void => {
	const shape: string[] = [];
	for (const segment of path) {
		if (typeof segment === 'string') {
			shape.push(segment);
			continue;
		}

		const key = JSON.stringify(shape);
		if (typeof segment !== 'number' && !lists.has(key)) {
			lists.set(key, inferSegmentListType(segment));
		}

		shape.push('[]');
	}
};

/** Infers list types from `managedFields`, which works for custom resources without permission to read the CRD. */
export const inferListTypes = (entries: readonly ManagedFieldsEntry[]): InferredListTypes => {
	const lists = new Map<string, ListType>();
	for (const path of entries.flatMap(entry => entry.paths())) {
		addListTypes(lists, path);
	}

	return lists;
};
