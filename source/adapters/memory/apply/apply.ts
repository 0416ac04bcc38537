import {readManagedFields} from '../../../core/drift/fields/managed-fields.ts';
import {valueAt} from '../../../core/drift/fields/steps.ts';
import type {ManagedEntry} from '../../../core/drift/fields/types.ts';
import {asServed} from '../../../core/drift/next/as-served.ts';
import {isOwn} from '../../../core/drift/next/claims.ts';
import {conflictsOf, type Conflict} from '../../../core/drift/next/conflicts.ts';
import type {PlannedWrite, WriteContext} from '../../../core/drift/next/types.ts';
import type {FieldPath} from '../../../core/drift/path.ts';
import {isList, isMapping} from '../../../core/record/json-kinds.ts';
import {sameValue} from '../../../core/record/same-value.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {groundOf, mappingAt, sendable} from './ground.ts';
import {merged} from './merge.ts';
import {fieldsOf, fieldsV1Of, isEntryOf, isHeldBy, withoutFields, type RawEntry} from './ownership.ts';
import {unwantedPart, without} from './remove.ts';

export type Apply = {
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

type Applied = {readonly ok: true; readonly value: JsonValue} | {readonly ok: false; readonly conflicts: readonly Conflict[]};

export const helm = 'helm';

export const rawEntries = (object: JsonValue): readonly RawEntry[] => {
	const entries = mappingAt(object, 'metadata')['managedFields'] ?? null;
	return isList(entries) ? entries.filter(isMapping) : [];
};

/** Replaces `managedFields`, omitting the key if there are no entries. */
export const withEntries = (object: JsonValue, entries: readonly RawEntry[]): JsonValue => {
	const {managedFields: _, ...metadata} = mappingAt(object, 'metadata');
	return isMapping(object) ? {...object, metadata: {...metadata, ...entries.length > 0 && {managedFields: entries}}} : object;
};

/**
 * Returns the fields of a Helm entry that an apply can remove. A client-side write also owns server defaults, which
 * would be restored immediately, so only its fields from the previous manifest count.
 */
const takenAway = (entry: ManagedEntry, previous: JsonValue): readonly FieldPath[] => entry.operation === 'Apply' ? entry.paths() : entry.paths().filter(path => valueAt(previous, path) !== null);

/**
 * `stringData` fields never count as absent: the server stores them under `data`, where an apply cannot remove them.
 */
export const isGone = (value: JsonValue, path: FieldPath): boolean => path[0] !== 'stringData' && valueAt(value, path) === null;

/**
 * Checks that the field existed before the write, because an entry for another API version can list fields that this
 * version lacks.
 */
export const wentAway = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => valueAt(before, path) !== null && isGone(after, path);

/** Removes fields that only Helm owned and that are no longer desired, outermost first. */
const dropped = (live: JsonValue, desired: JsonValue, held: readonly FieldPath[], isShared: (path: FieldPath) => boolean): JsonValue => {
	let value = live;
	for (const path of held.toSorted((one, other) => one.length - other.length)) {
		const part = unwantedPart(desired, path);
		if (part !== null && !isShared(path) && !isGone(value, path)) {
			value = without(value, path);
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
export const applied = ({live, previous, desired: document, force, migrates, time}: Apply): Applied => {
	const desired = sendable(document);
	const wanted = asServed(desired);
	const entries = readManagedFields(live);
	const write: PlannedWrite = {
		method: 'ssa',
		forced: force,
		migrates,
		previous,
		desired,
	};
	const context: WriteContext = {
		typed: true,
		entries,
		ours: helm,
		live,
		upgrade: write,
		rollback: null,
	};
	const conflicts = live === null ? [] : conflictsOf(write, context);
	if (conflicts.length > 0 && !force) {
		return {ok: false, conflicts};
	}

	const ground = groundOf(wanted, entries);
	const own = entries.filter(entry => isOwn(entry, write, context));
	const cleared = dropped(live, wanted, own.flatMap(entry => takenAway(entry, asServed(previous))), path => isHeldBy(entries.filter(entry => !own.includes(entry)), path));
	const value = merged({
		have: cleared,
		want: wanted,
		ground,
		managers: entries,
	});
	const fields = fieldsV1Of(fieldsOf(desired, ground, entries));
	const before = rawEntries(live);
	const mine = before.find(entry => isEntryOf(entry, helm, 'Apply'));
	const others = withoutFields(
		before.filter(entry => !isEntryOf(entry, helm, migrates ? null : 'Apply')),
		path => conflicts.some(conflict => sameValue(conflict.path, path)) || wentAway(live, value, path),
	);
	if (mine !== undefined && others.length === before.length - 1 && sameValue(mine['fieldsV1'] ?? null, fields) && sameValue(withEntries(value, []), withEntries(live, []))) {
		return {ok: true, value: live};
	}

	const entry: RawEntry = {
		manager: helm,
		operation: 'Apply',
		apiVersion: ground.apiVersion,
		time,
		fieldsType: 'FieldsV1',
		fieldsV1: fields,
	};
	return {ok: true, value: withEntries(value, [entry, ...others])};
};
