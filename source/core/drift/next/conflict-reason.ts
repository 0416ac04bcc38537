import type {JsonValue} from '../../record/types.ts';
import {isSameSegment, lookupField} from '../fields/steps.ts';
import {formatFieldPath, type FieldPath} from '../path.ts';
import {formatFieldManager} from './claims.ts';
import type {PredictedConflict} from './conflicts.ts';

/** Whether one path is a prefix of the other, resolving list items against the live resource. */
const isOverlappingLivePath = (path: FieldPath, otherPath: FieldPath, live: JsonValue): boolean => {
	const sharedLength = Math.min(path.length, otherPath.length);
	return path.slice(0, sharedLength).every((step, index) => isSameSegment(step, otherPath[index]!, lookupField(live, otherPath.slice(0, index))?.value ?? null));
};

const listPathPrefixes = (path: FieldPath): readonly string[] => path.map((_step, index) => formatFieldPath(path.slice(0, index + 1)));

/**
 * Creates a function that explains why the apply fails for a given field. It cites a conflict that overlaps the field
 * if there is one, and otherwise the resource's first conflict.
 */
export const createConflictExplainer = (conflicts: readonly PredictedConflict[], live: JsonValue): ((path: FieldPath) => string) => {
	// Index the conflicts by path, because a ConfigMap can have thousands of conflicting keys.
	const conflictsByPath = new Map(conflicts.toReversed().map(conflict => [formatFieldPath(conflict.path), conflict]));
	const conflictsByPrefix = new Map(conflicts.toReversed().flatMap(conflict => listPathPrefixes(conflict.path).map(prefix => [prefix, conflict] as const)));
	const hasOnlyMapKeys = (path: FieldPath): boolean => path.every(step => typeof step === 'string');
	return path => {
		const pathPrefixes = listPathPrefixes(path);
		const found = conflictsByPrefix.get(pathPrefixes.at(-1) ?? '') ?? pathPrefixes.map(text => conflictsByPath.get(text)).find(conflict => conflict !== undefined);
		const overlapping = found ?? (hasOnlyMapKeys(path) ? undefined : conflicts.find(conflict => isOverlappingLivePath(conflict.path, path, live)));
		if (overlapping !== undefined) {
			return `Owned by ${formatFieldManager(overlapping.entry)}, so server-side apply fails with a conflict.`;
		}

		const {entry, path: otherPath} = conflicts[0]!;
		return `Server-side apply fails for the whole resource with a conflict: ${formatFieldPath(otherPath)} is owned by ${formatFieldManager(entry)}.`;
	};
};
