import type {ManagedEntry} from './fields/types.ts';
import type {ListForm, ProvenLists} from './merge-keys.ts';
import type {FieldPath, Segment} from './path.ts';

const formOf = (segment: Exclude<Segment, string | number>): ListForm => 'keys' in segment
	? {by: 'keys', keys: segment.keys.map(([name]) => name)}
	: {by: 'value'};

/** Records the type of every keyed list or set along a path. */
const addLists = (lists: Map<string, ListForm>, path: FieldPath): void => {
	const shape: string[] = [];
	for (const segment of path) {
		if (typeof segment === 'string') {
			shape.push(segment);
			continue;
		}

		const key = JSON.stringify(shape);
		if (typeof segment !== 'number' && !lists.has(key)) {
			lists.set(key, formOf(segment));
		}

		shape.push('[]');
	}
};

/** Infers list types from `managedFields`, which works for custom resources without permission to read the CRD. */
export const provenLists = (entries: readonly ManagedEntry[]): ProvenLists => {
	const lists = new Map<string, ListForm>();
	for (const path of entries.flatMap(entry => entry.paths())) {
		addLists(lists, path);
	}

	return lists;
};
