import {formatFieldPath, isSameSegment, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {isEmptyMapping, isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {describeFieldManager} from '../managed-fields/managers.ts';
import type {ManagedFieldsEntry} from '../managed-fields/parse.ts';
import type {OutcomeReason} from '../types.ts';
import type {ApplyContext, PlannedApply} from './apply-method.ts';

/**
 * Whether server-side apply treats an entry as Helm's own.
 *
 * The API server identifies a manager by name and operation, so fields that Helm patched client-side belong to a
 * different manager until Helm migrates them.
 */
export const isApplyingManager = (
	entry: ManagedFieldsEntry,
	write: Pick<PlannedApply, 'migrates'>,
	{releaseManager}: Pick<ApplyContext, 'releaseManager'>,
): boolean =>
	entry.manager === releaseManager && entry.subresource === null && (entry.operation === 'Apply' || write.migrates);

/** Example: `kubectl edit (kubectl-edit)`. */
export const formatFieldManager = (entry: ManagedFieldsEntry): string => {
	const label = describeFieldManager(entry);
	const manager = entry.manager === '' ? 'an unnamed field manager' : entry.manager;
	return label === null || label === manager ? manager : `${label} (${manager})`;
};

export const explainOwnership = (entry: ManagedFieldsEntry, effect: string): OutcomeReason => ({
	reason: `Owned by ${formatFieldManager(entry)}, ${effect}.`,
	ownership: {manager: entry.manager, effect},
});

/** A field that server-side apply would change but that another field manager owns. */
export type PredictedConflict = {readonly entry: ManagedFieldsEntry; readonly path: FieldPath};

// Selectors are atomic in the API schema. Any manager may add keys to other empty maps.
const isSelectorPath = (path: FieldPath): boolean => {
	const last = path.at(-1);
	return typeof last === 'string' && /selector$/iu.test(last);
};

/**
 * Predicts the conflicts of a server-side apply without `--force-conflicts`. One conflict fails the whole resource.
 *
 * A field conflicts if another manager owns it and the values differ literally: `0.1` conflicts with `100m`, and null
 * conflicts with any atomic value (verified on Kubernetes 1.37.2). A Secret's `stringData` is never stored, so it
 * always conflicts with another manager that applied it. The status is not applied.
 */
export const predictConflicts = (write: PlannedApply, context: ApplyContext): readonly PredictedConflict[] => {
	const {entries, live} = context;
	return entries
		.filter(entry => !isApplyingManager(entry, write, context))
		.flatMap(entry =>
			entry
				.paths()
				.filter(path => {
					if (path[0] === 'status' || entries.some(other => other.ownsBelow(path))) {
						return false;
					}

					const desiredField = lookupField(write.desired, path);
					const liveField = lookupField(live, path);
					if (desiredField === null || liveField === null) {
						return (desiredField?.value ?? null) !== null;
					}

					const mayBeFilled =
						isMapping(desiredField.value) && isEmptyMapping(liveField.value) && !isSelectorPath(path);
					return !mayBeFilled && !isJsonEqual(desiredField.value, liveField.value);
				})
				.map(path => ({entry, path})),
		);
};

/** Whether one path is a prefix of the other, resolving list items against the live resource. */
const isOverlappingLivePath = (path: FieldPath, otherPath: FieldPath, live: JsonValue): boolean => {
	const sharedLength = Math.min(path.length, otherPath.length);
	return path
		.slice(0, sharedLength)
		.every((step, index) =>
			isSameSegment(step, otherPath[index]!, lookupField(live, otherPath.slice(0, index))?.value ?? null),
		);
};

const listPathPrefixes = (path: FieldPath): readonly string[] =>
	path.map((_step, index) => formatFieldPath(path.slice(0, index + 1)));

/**
 * Creates a function that explains why the apply fails for a given field. It cites a conflict that overlaps the field
 * if there is one, and otherwise the resource's first conflict.
 */
export const createConflictExplainer = (
	conflicts: readonly PredictedConflict[],
	live: JsonValue,
): ((path: FieldPath) => OutcomeReason) => {
	// Index the conflicts by path, because a ConfigMap can have thousands of conflicting keys.
	const conflictsByPath = new Map(conflicts.toReversed().map(conflict => [formatFieldPath(conflict.path), conflict]));
	const conflictsByPrefix = new Map(
		conflicts
			.toReversed()
			.flatMap(conflict => listPathPrefixes(conflict.path).map(prefix => [prefix, conflict] as const)),
	);
	const hasOnlyMapKeys = (path: FieldPath): boolean => path.every(step => typeof step === 'string');
	return path => {
		const pathPrefixes = listPathPrefixes(path);
		const found =
			conflictsByPrefix.get(pathPrefixes.at(-1) ?? '') ??
			pathPrefixes.map(text => conflictsByPath.get(text)).find(conflict => conflict !== undefined);
		const overlapping =
			found ??
			(hasOnlyMapKeys(path)
				? undefined
				: conflicts.find(conflict => isOverlappingLivePath(conflict.path, path, live)));
		if (overlapping !== undefined) {
			return explainOwnership(overlapping.entry, 'so server-side apply fails with a conflict');
		}

		const {entry, path: otherPath} = conflicts[0]!;
		return {
			reason:
				'Server-side apply fails for the whole resource with a conflict: ' +
				`${formatFieldPath(otherPath)} is owned by ${formatFieldManager(entry)}.`,
		};
	};
};
