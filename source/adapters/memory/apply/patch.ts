import {listOwnedPaths, parseFieldsV1} from '../../../core/drift/fields/fields-v1.ts';
import {readManagedFields} from '../../../core/drift/fields/managed-fields.ts';
import {lookupField} from '../../../core/drift/fields/steps.ts';
import {walkLeafFields} from '../../../core/drift/leaves.ts';
import {encodeStringData} from '../../../core/drift/next/as-served.ts';
import {isInHelmScheme} from '../../../core/drift/next/typed.ts';
import type {FieldPath} from '../../../core/drift/path.ts';
import {isMapping} from '../../../core/record/json-kinds.ts';
import {isJsonEqual} from '../../../core/record/same-value.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {simulatedHelmManager, isFieldAbsent, listRawManagedFields, wasFieldRemoved, withManagedFields} from './apply.ts';
import {getValueOrNull, getMergeSchema, stripReadOnlyFields, type MergeSchema} from './ground.ts';
import {mergeIntoLive} from './merge.ts';
import {getAppliedFieldPaths, encodeFieldsV1, isEntryForManager, removeOwnedFields} from './ownership.ts';
import {findMissingPathPrefix, removeFieldAtPath} from './remove.ts';

export type ClientSidePatchInput = {
	/** Null if the resource does not exist yet. */
	readonly live: JsonValue;
	/** The resource in the previous manifest, with Helm's ownership metadata. Null if absent. */
	readonly previous: JsonValue;
	readonly desired: JsonValue;
	/** RFC 3339, whole seconds. */
	readonly time: string;
};

/** Removes fields dropped since the previous manifest, sets the desired fields and keeps the rest. */
const applyThreeWayMerge = (live: JsonValue, previous: JsonValue, target: JsonValue, schema: MergeSchema): JsonValue => {
	let value = live;
	for (const {path} of walkLeafFields(previous, schema)) {
		const part = findMissingPathPrefix(target, path);
		// Atomic lists are replaced whole, so their items need no removal.
		if (part !== null && typeof part.at(-1) !== 'number') {
			value = removeFieldAtPath(value, part);
		}
	}

	return mergeIntoLive({
		have: value,
		want: target,
		environment: schema,
		managers: readManagedFields(live),
	});
};

/**
 * For kinds it does not know, Helm patches only the difference between the two manifests and ignores live state. Lists
 * are atomic.
 */
const applyTwoWayMerge = (live: JsonValue, previous: JsonValue, target: JsonValue): JsonValue => {
	if (isJsonEqual(previous, target)) {
		return live;
	}

	if (!isMapping(target)) {
		return target;
	}

	const [current, before] = [isMapping(live) ? live : {}, isMapping(previous) ? previous : {}];
	const kept = Object.entries(current).filter(([key]) => !Object.hasOwn(before, key) || Object.hasOwn(target, key));
	const changed = Object.entries(target).filter(([key, inner]) => inner !== null && !isJsonEqual(getValueOrNull(before, key), inner));
	return {
		...Object.fromEntries(kept),
		...Object.fromEntries(changed.map(([key, inner]) => [key, applyTwoWayMerge(getValueOrNull(current, key), getValueOrNull(before, key), inner)])),
	};
};

const wasFieldPatched = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => {
	const [oldField, newField] = [lookupField(before, path), lookupField(after, path)];
	return oldField === null || newField === null ? oldField !== newField : !isJsonEqual(oldField.value, newField.value);
};

/**
 * Simulates Helm's client-side patch: a three-way merge for built-in kinds and a two-way merge for others.
 *
 * Helm takes ownership of every field it changes and does not send an empty patch (verified on Helm 3.22.0). Server
 * defaults are not added. Nothing is removed from a resource that was not in the previous manifest.
 */
export const patchClientSideInMemory = ({live, previous, desired, time}: ClientSidePatchInput): JsonValue => {
	const target = encodeStringData(stripReadOnlyFields(desired));
	const schema = getMergeSchema(target, readManagedFields(live));
	const before = encodeStringData(stripReadOnlyFields(previous ?? (live === null ? null : desired)));
	const value = live === null || isInHelmScheme(schema.apiVersion, schema.kind) || previous === null
		? applyThreeWayMerge(live, before, target, schema)
		: applyTwoWayMerge(live, before, target);
	if (live !== null && isJsonEqual(value, live)) {
		return live;
	}

	const changed = getAppliedFieldPaths(target, schema, readManagedFields(live)).filter(path => live === null || wasFieldPatched(live, value, path));
	const entries = listRawManagedFields(live);
	const helmUpdateEntry = entries.find(entry => isEntryForManager(entry, simulatedHelmManager, 'Update'));
	const ownedPaths = listOwnedPaths(parseFieldsV1(helmUpdateEntry?.['fieldsV1'] ?? null)).filter(path => !isFieldAbsent(value, path));
	const changedKeys = new Set(changed.map(path => JSON.stringify(path)));
	const otherEntries = removeOwnedFields(
		entries.filter(entry => entry !== helmUpdateEntry),
		path => changedKeys.has(JSON.stringify(path)) || wasFieldRemoved(live, value, path),
	);
	return withManagedFields(value, [
		{
			manager: simulatedHelmManager,
			operation: 'Update',
			apiVersion: schema.apiVersion,
			time,
			fieldsType: 'FieldsV1',
			fieldsV1: encodeFieldsV1([...ownedPaths, ...changed]),
		},
		...otherEntries,
	]);
};
