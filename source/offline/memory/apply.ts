import {helmManager} from '../../drift/managed-fields/managers.ts';
import {
	listOwnedPaths,
	ownsFieldOrDescendant,
	parseFieldsV1,
	readManagedFields,
	type ManagedFieldsEntry,
} from '../../drift/managed-fields/parse.ts';
import {isInHelmScheme, type ApplyContext, type PlannedApply} from '../../drift/predict/apply-method.ts';
import {isApplyingManager, predictConflicts, type PredictedConflict} from '../../drift/predict/conflicts.ts';
import {areLookupsEqual, encodeStringData} from '../../drift/predict/documents.ts';
import {
	validateExclusiveFields,
	validateImmutableChange,
	validateKindConstraints,
	validateResourceRequests,
} from '../../drift/predict/rejections.ts';
import {formatServerPath} from '../../drift/server-diff.ts';
import {walkLeafFields} from '../../drift/walk.ts';
import {getRawManagedFields} from '../../kubernetes/fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ApplyConflict} from '../../kubernetes/types.ts';
import {formatGroupKind} from '../../manifest/address.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {asMapping, getChildMapping, getOwnField, isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {
	createManagerEntry,
	encodeFieldsV1,
	getAppliedFieldPaths,
	isEntryForManager,
	removeOwnedFields,
	type RawManagedFieldsEntry,
} from './field-ownership.ts';
import {
	findMissingPathPrefix,
	getMergeSchema,
	mergeIntoLive,
	removeFieldAtPath,
	stripReadOnlyFields,
	type MergeSchema,
} from './merge.ts';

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

type ServerSideApplyResult =
	| {readonly ok: true; readonly value: JsonValue}
	| {readonly ok: false; readonly conflicts: readonly PredictedConflict[]};

/** Replaces `managedFields`, omitting the key if there are no entries. */
export const withManagedFields = (object: JsonValue, entries: readonly RawManagedFieldsEntry[]): JsonValue => {
	const {managedFields: _, ...metadata} = getChildMapping(object, 'metadata');
	return isMapping(object)
		? {...object, metadata: {...metadata, ...(entries.length > 0 && {managedFields: entries})}}
		: object;
};

/**
 * Returns the fields of a Helm entry that an apply can remove. A client-side write also owns server defaults, which
 * would be restored immediately, so only its fields from the previous manifest count.
 */
const getRemovableFields = (entry: ManagedFieldsEntry, previous: JsonValue): readonly FieldPath[] =>
	entry.operation === 'Apply' ? entry.paths() : entry.paths().filter(path => lookupField(previous, path) !== null);

/**
 * `stringData` fields never count as absent: the server stores them under `data`, where an apply cannot remove them.
 */
const isFieldAbsent = (value: JsonValue, path: FieldPath): boolean =>
	path[0] !== 'stringData' && lookupField(value, path) === null;

/**
 * Checks that the field existed before the write, because an entry for another API version can list fields that this
 * version lacks.
 */
const wasFieldRemoved = (before: JsonValue, after: JsonValue, path: FieldPath): boolean =>
	lookupField(before, path) !== null && isFieldAbsent(after, path);

/** Removes fields that only Helm owned and that are no longer desired, outermost first. */
const pruneUndesiredFields = (
	live: JsonValue,
	desired: JsonValue,
	ownedPaths: readonly FieldPath[],
	isShared: (path: FieldPath) => boolean,
): JsonValue => {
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
export const applyServerSideInMemory = (input: ServerSideApplyInput): ServerSideApplyResult => {
	const {live, previous, force, migrates, time} = input;
	const desired = stripReadOnlyFields(input.desired);
	const normalized = encodeStringData(desired);
	const entries = readManagedFields(live);
	const write: PlannedApply = {method: 'ssa', forced: force, migrates, previous, desired};
	const context: ApplyContext = {
		typed: true,
		entries,
		releaseManager: helmManager,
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
	const pruned = pruneUndesiredFields(
		live,
		normalized,
		helmEntries.flatMap(entry => getRemovableFields(entry, encodeStringData(previous))),
		path => entries.some(entry => !helmEntries.includes(entry) && ownsFieldOrDescendant(entry, path)),
	);
	const value = mergeIntoLive({have: pruned, want: normalized, environment: schema, managers: entries});
	const fields = encodeFieldsV1(getAppliedFieldPaths(desired, schema, entries));
	const before = getRawManagedFields(live);
	const helmApplyEntry = before.find(entry => isEntryForManager(entry, helmManager, 'Apply'));
	const otherEntries = removeOwnedFields(
		before.filter(entry => !isEntryForManager(entry, helmManager, migrates ? null : 'Apply')),
		path => conflicts.some(conflict => isJsonEqual(conflict.path, path)) || wasFieldRemoved(live, value, path),
	);
	if (
		helmApplyEntry !== undefined &&
		otherEntries.length === before.length - 1 &&
		isJsonEqual(helmApplyEntry['fieldsV1'] ?? null, fields) &&
		isJsonEqual(withManagedFields(value, []), withManagedFields(live, []))
	) {
		return {ok: true, value: live};
	}

	const ownEntry = createManagerEntry(
		{manager: helmManager, operation: 'Apply', apiVersion: schema.apiVersion, time},
		fields,
	);
	return {ok: true, value: withManagedFields(value, [ownEntry, ...otherEntries])};
};

/** Converts conflicts to the form that the API server reports. */
export const toApplyConflicts = (conflicts: readonly PredictedConflict[]): readonly ApplyConflict[] =>
	conflicts.map(({entry, path}) => ({
		manager: entry.manager,
		subresource: entry.subresource,
		apiVersion: entry.operation === 'Update' ? entry.apiVersion : null,
		path: formatServerPath(path),
	}));

const formatConflictManager = ({manager, subresource, apiVersion}: ApplyConflict): string =>
	[
		JSON.stringify(manager),
		...(subresource === null ? [] : [`with subresource ${JSON.stringify(subresource)}`]),
		...(apiVersion === null ? [] : [`using ${apiVersion}`]),
	].join(' ');

/**
 * Reproduces the API server's message: one line for a single conflict, otherwise a list per field manager (verified on
 * Kubernetes 1.37.2).
 */
export const formatApplyConflictMessage = (conflicts: readonly ApplyConflict[]): string => {
	const [first] = conflicts;
	if (conflicts.length === 1) {
		return `Apply failed with 1 conflict: conflict with ${formatConflictManager(first!)}: ${first!.path}`;
	}

	const groups = Map.groupBy(conflicts, formatConflictManager)
		.entries()
		.map(([name, group]) => `conflicts with ${name}:\n${group.map(({path}) => `- ${path}`).join('\n')}`);
	return `Apply failed with ${conflicts.length} conflicts: ${[...groups].join('\n')}`;
};

export type ClientSidePatchInput = Omit<ServerSideApplyInput, 'force' | 'migrates'>;

/** Removes fields dropped since the previous manifest, sets the desired fields and keeps the rest. */
const applyThreeWayMerge = (
	live: JsonValue,
	previous: JsonValue,
	target: JsonValue,
	schema: MergeSchema,
): JsonValue => {
	let value = live;
	for (const {path} of walkLeafFields(previous, schema)) {
		const part = findMissingPathPrefix(target, path);
		// Atomic lists are replaced whole, so their items need no removal.
		if (part !== null && typeof part.at(-1) !== 'number') {
			value = removeFieldAtPath(value, part);
		}
	}

	return mergeIntoLive({have: value, want: target, environment: schema, managers: readManagedFields(live)});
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

	const [current, before] = [asMapping(live), asMapping(previous)];
	const kept = Object.entries(current).filter(([key]) => !Object.hasOwn(before, key) || Object.hasOwn(target, key));
	const changed = Object.entries(target)
		.filter(([key, inner]) => inner !== null && !isJsonEqual(getOwnField(before, key), inner))
		.map(
			([key, inner]) =>
				[key, applyTwoWayMerge(getOwnField(current, key), getOwnField(before, key), inner)] as const,
		);
	return Object.fromEntries([...kept, ...changed]);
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
	const value =
		live === null || isInHelmScheme(schema.apiVersion, schema.kind) || previous === null
			? applyThreeWayMerge(live, before, target, schema)
			: applyTwoWayMerge(live, before, target);
	if (live !== null && isJsonEqual(value, live)) {
		return live;
	}

	const changed = getAppliedFieldPaths(target, schema, readManagedFields(live)).filter(
		path => live === null || hasFieldChanged(live, value, path),
	);
	const entries = getRawManagedFields(live);
	const helmUpdateEntry = entries.find(entry => isEntryForManager(entry, helmManager, 'Update'));
	const ownedPaths = listOwnedPaths(parseFieldsV1(helmUpdateEntry?.['fieldsV1'] ?? null)).filter(
		path => !isFieldAbsent(value, path),
	);
	const changedKeys = new Set(changed.map(path => JSON.stringify(path)));
	const otherEntries = removeOwnedFields(
		entries.filter(entry => entry !== helmUpdateEntry),
		path => changedKeys.has(JSON.stringify(path)) || wasFieldRemoved(live, value, path),
	);
	const writer = {manager: helmManager, operation: 'Update', apiVersion: schema.apiVersion, time};
	const ownEntry = createManagerEntry(writer, encodeFieldsV1([...ownedPaths, ...changed]));
	return withManagedFields(value, [ownEntry, ...otherEntries]);
};

const hasFieldChanged = (before: JsonValue, after: JsonValue, path: FieldPath): boolean =>
	!areLookupsEqual(lookupField(before, path), lookupField(after, path));

/** Returns the outermost immutable field that contains the change, or null if the change is allowed. */
const findImmutableAncestor = (
	target: JsonValue,
	live: JsonValue,
	after: JsonValue,
	path: FieldPath,
): FieldPath | null => {
	const parts = path.map((_, index) => path.slice(0, index + 1));
	return parts.find(part => validateImmutableChange(target, live, part, lookupField(after, part)) !== null) ?? null;
};

/**
 * Returns the validation error that Kubernetes 1.37 would report for an update, or null if it is valid. Custom
 * resources and new resources are not validated.
 */
export const validateSimulatedUpdate = (
	{apiVersion, kind, name}: ObjectName,
	live: JsonValue,
	desired: JsonValue,
	after: JsonValue,
): string | null => {
	if (live === null || !isInHelmScheme(apiVersion, kind)) {
		return null;
	}

	const formatValidationError = (detail: string): string =>
		`${formatGroupKind({apiVersion, kind})} "${name}" is invalid: ${detail}`;
	const target = encodeStringData(desired);
	const schema = getMergeSchema(target, []);
	const changes = [...walkLeafFields(after, schema), ...walkLeafFields(live, schema)]
		.map(({path}) => path)
		.filter(path => path[0] !== 'status' && hasFieldChanged(live, after, path));
	for (const change of changes) {
		const immutablePath = findImmutableAncestor(target, live, after, change);
		if (immutablePath !== null) {
			return formatValidationError(
				`${formatFieldPath(immutablePath)}: Invalid value: ` +
					`${JSON.stringify(lookupField(after, immutablePath)?.value ?? null)}: field is immutable`,
			);
		}
	}

	const getUpdatedValue = (path: FieldPath): ReturnType<typeof lookupField> => lookupField(after, path);
	const violation =
		validateExclusiveFields(getUpdatedValue, live, target) ??
		validateResourceRequests(getUpdatedValue, live, target) ??
		validateKindConstraints(getUpdatedValue, live, target);
	return violation === null ? null : formatValidationError(violation);
};
