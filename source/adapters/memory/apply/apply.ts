import {readManagedFields} from '../../../core/drift/fields/managed-fields.ts';
import {lookupField} from '../../../core/drift/fields/steps.ts';
import type {ManagedFieldsEntry} from '../../../core/drift/fields/types.ts';
import {encodeStringData} from '../../../core/drift/next/as-served.ts';
import {isApplyingManager} from '../../../core/drift/next/claims.ts';
import {predictConflicts, type PredictedConflict} from '../../../core/drift/next/conflicts.ts';
import type {PlannedApply, ApplyContext} from '../../../core/drift/next/types.ts';
import type {FieldPath} from '../../../core/drift/path.ts';
import {isList, isMapping} from '../../../core/record/json-kinds.ts';
import {isJsonEqual} from '../../../core/record/same-value.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {getMergeSchema, getChildMapping, stripReadOnlyFields} from './ground.ts';
import {mergeIntoLive} from './merge.ts';
import {getAppliedFieldPaths, encodeFieldsV1, isEntryForManager, isOwnedByAnyEntry, removeOwnedFields, type RawManagedFieldsEntry} from './ownership.ts';
import {findMissingPathPrefix, removeFieldAtPath} from './remove.ts';

export type ServerSideApplyInput = {
	/** Null if the resource does not exist yet. */
	readonly live: JsonValue;
	readonly desired: JsonValue;
	readonly force: boolean;
	/** Whether to first migrate ownership of the fields that Helm wrote client-side. */
	readonly migrates: boolean;
	/** The resource in the previous manifest, with Helm's ownership metadata. Null if absent or unknown. */
	readonly previous: JsonValue;
	/** RFC 3339, whole seconds. */
	readonly time: string;
};

type ServerSideApplyResult = {readonly ok: true; readonly value: JsonValue} | {readonly ok: false; readonly conflicts: readonly PredictedConflict[]};

export const simulatedHelmManager = 'helm';

export const listRawManagedFields = (object: JsonValue): readonly RawManagedFieldsEntry[] => {
	const entries = getChildMapping(object, 'metadata')['managedFields'] ?? null;
	return isList(entries) ? entries.filter(isMapping) : [];
};

/** Replaces `managedFields`, omitting the key if there are no entries. */
export const withManagedFields = (object: JsonValue, entries: readonly RawManagedFieldsEntry[]): JsonValue => {
	const {managedFields: _, ...metadata} = getChildMapping(object, 'metadata');
	return isMapping(object) ? {...object, metadata: {...metadata, ...entries.length > 0 && {managedFields: entries}}} : object;
};

/**
 * Returns the fields of a Helm entry that an apply can remove. A client-side write also owns server defaults, which
 * would be restored immediately, so only its fields from the previous manifest count.
 */
const getRemovableFields = (entry: ManagedFieldsEntry, previous: JsonValue): readonly FieldPath[] => entry.operation === 'Apply' ? entry.paths() : entry.paths().filter(path => lookupField(previous, path) !== null);

/**
 * `stringData` fields never count as absent: the server stores them under `data`, where an apply cannot remove them.
 */
export const isFieldAbsent = (value: JsonValue, path: FieldPath): boolean => path[0] !== 'stringData' && lookupField(value, path) === null;

/**
 * Checks that the field existed before the write, because an entry for another API version can list fields that this
 * version lacks.
 */
export const wasFieldRemoved = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => lookupField(before, path) !== null && isFieldAbsent(after, path);

/** Removes fields that only Helm owned and that are no longer desired, outermost first. */
const pruneUndesiredFields = (live: JsonValue, desired: JsonValue, ownedPaths: readonly FieldPath[], isShared: (path: FieldPath) => boolean): JsonValue => {
	let value = live;
	for (const path of ownedPaths.toSorted((a, b) => a.length - b.length)) {
		const part = findMissingPathPrefix(desired, path);
		if (part !== null && !isShared(path) && !isFieldAbsent(value, path)) {
			value = removeFieldAtPath(value, path);
		}
	}

	return value;
};

/**
 * Simulates Helm's server-side apply, using the Kubernetes 1.37.2 schema tables and the resource's `managedFields`.
 *
 * Helm sets and owns the desired fields, and fields that only Helm owned are removed when no longer desired. Changing
 * another manager's field is a conflict unless forced. Server defaults are not added. A no-op apply changes nothing,
 * not even timestamps (verified on 1.37.2).
 */
export const applyServerSideInMemory = ({live, previous, desired: document, force, migrates, time}: ServerSideApplyInput): ServerSideApplyResult => {
	const desired = stripReadOnlyFields(document);
	const normalized = encodeStringData(desired);
	const entries = readManagedFields(live);
	const write: PlannedApply = {
		method: 'ssa',
		forced: force,
		migrates,
		previous,
		desired,
	};
	const context: ApplyContext = {
		typed: true,
		entries,
		releaseManager: simulatedHelmManager,
		live,
		upgrade: write,
		rollback: null,
	};
	const conflicts = live === null ? [] : predictConflicts(write, context);
	if (conflicts.length > 0 && !force) {
		return {ok: false, conflicts};
	}

	const schema = getMergeSchema(normalized, entries);
	const helmEntries = entries.filter(entry => isApplyingManager(entry, write, context));
	const pruned = pruneUndesiredFields(live, normalized, helmEntries.flatMap(entry => getRemovableFields(entry, encodeStringData(previous))), path => isOwnedByAnyEntry(entries.filter(entry => !helmEntries.includes(entry)), path));
	const value = mergeIntoLive({
		have: pruned,
		want: normalized,
		environment: schema,
		managers: entries,
	});
	const fields = encodeFieldsV1(getAppliedFieldPaths(desired, schema, entries));
	const before = listRawManagedFields(live);
	const helmApplyEntry = before.find(entry => isEntryForManager(entry, simulatedHelmManager, 'Apply'));
	const otherEntries = removeOwnedFields(
		before.filter(entry => !isEntryForManager(entry, simulatedHelmManager, migrates ? null : 'Apply')),
		path => conflicts.some(conflict => isJsonEqual(conflict.path, path)) || wasFieldRemoved(live, value, path),
	);
	if (helmApplyEntry !== undefined && otherEntries.length === before.length - 1 && isJsonEqual(helmApplyEntry['fieldsV1'] ?? null, fields) && isJsonEqual(withManagedFields(value, []), withManagedFields(live, []))) {
		return {ok: true, value: live};
	}

	const entry: RawManagedFieldsEntry = {
		manager: simulatedHelmManager,
		operation: 'Apply',
		apiVersion: schema.apiVersion,
		time,
		fieldsType: 'FieldsV1',
		fieldsV1: fields,
	};
	return {ok: true, value: withManagedFields(value, [entry, ...otherEntries])};
};
