import {formatFieldPath} from '../../drift/path.ts';
import {formatResourceAddress, type ObjectName} from '../../manifest/address.ts';
import {splitJsonPointer, toJsonPointer, resolveJsonPointer, type JsonPatch, type JsonPatchOperation} from '../../object/json-patch.ts';
import {parseLiveObjectMetadata} from '../../object/live-object.ts';
import {isList, isMapping, type Mapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {PinnedResource, ManagerReference, ObjectChange, ObjectPatch, PropagationPolicy} from '../types.ts';
import {triageFieldManager} from './our-manager.ts';

export type ResourcePatchContent = Pick<ObjectPatch, 'changes' | 'disowned' | 'owned'>;

const managedFieldsPointer = '/metadata/managedFields';

/** Returns null if the field already has the value. Passing null as `to` removes the field. */
export const buildFieldChange = (live: JsonValue, keys: readonly string[], to: JsonValue): ObjectChange | null => {
	const pointer = toJsonPointer(keys);
	const from = resolveJsonPointer(live, pointer)?.value ?? null;
	return isJsonEqual(from, to)
		? null
		: {
			path: formatFieldPath(keys),
			pointer,
			from,
			to,
		};
};

/** Returns null for a resource without a UID or resourceVersion, such as one loaded from a file. */
export const pinResource = ({apiVersion, kind, namespace, name}: ObjectName, live: JsonValue): PinnedResource | null => {
	const {uid, resourceVersion} = parseLiveObjectMetadata(live) ?? {uid: null, resourceVersion: null};
	return uid === null || resourceVersion === null
		? null
		: {
			apiVersion,
			kind,
			namespace,
			name,
			uid,
			resourceVersion,
		};
};

/** `disowned` lists the field managers to remove from `managedFieldsPointer`. */
export const buildResourcePatch = (target: PinnedResource, changes: readonly ObjectChange[], disowned: readonly ManagerReference[] = []): ObjectPatch => ({
	subject: 'object',
	object: formatResourceAddress(target),
	operation: 'patch',
	changes,
	target,
	propagation: null,
	disowned,
	owned: [],
});

export const buildResourceDeletion = (target: PinnedResource, propagation: PropagationPolicy): ObjectPatch => ({
	subject: 'object',
	object: formatResourceAddress(target),
	operation: 'delete',
	changes: [],
	target,
	propagation,
	disowned: [],
	owned: [],
});

export const getRawManagedFields = (live: JsonValue): readonly Mapping[] => {
	const entries = resolveJsonPointer(live, managedFieldsPointer)?.value ?? null;
	return entries !== null && isList(entries) ? entries.filter(entry => isMapping(entry)) : [];
};

/** Subresource entries (`status`, `scale`) never match, so their managers keep ownership. */
export const matchesManagerEntry = (entry: Mapping, {manager, operation}: ManagerReference): boolean => entry['manager'] === manager
	&& entry['operation'] === operation
	&& (entry['subresource'] ?? '') === '';

/** The nested structure of `fieldsV1`. */
type FieldTree = {readonly [key: string]: FieldTree};

const withField = (tree: FieldTree, [key, ...rest]: readonly string[]): FieldTree => key === undefined ? tree : {...tree, [`f:${key}`]: withField(tree[`f:${key}`] ?? {}, rest)};

/** Builds helm-triage's `managedFieldsPointer` entry. Empty if the patch only removes fields. */
const buildOwnManagerEntry = (live: JsonValue, changes: readonly ObjectChange[]): readonly Mapping[] => {
	const written = changes.filter(({to}) => to !== null);
	let fields: FieldTree = {};
	for (const {pointer} of written) {
		fields = withField(fields, splitJsonPointer(pointer));
	}

	return written.length === 0
		? []
		: [{
			manager: triageFieldManager,
			operation: 'Update',
			apiVersion: isMapping(live) ? live['apiVersion'] ?? null : null,
			fieldsType: 'FieldsV1',
			fieldsV1: fields,
		}];
};

/**
 * Returns the operation that updates `managedFieldsPointer`, if one is needed.
 * The list must never be left empty. The API server ignores an empty list, and a list with one empty entry resets
 * ownership, so the next server-side apply finds all fields owned by `before-first-apply` (verified on Kubernetes
 * 1.37.2). An update adds no entry to a resource that has none, so helm-triage adds its own.
 */
const buildManagedFieldsPatch = (live: JsonValue, {changes, disowned, owned}: ResourcePatchContent): JsonPatch => {
	const entries = getRawManagedFields(live);
	const kept = entries.filter(entry => !disowned.some(reference => matchesManagerEntry(entry, reference)));
	const others = [...kept, ...owned.filter(entry => !kept.some(other => isJsonEqual(other, entry)))];
	const next = others.length === 0 ? buildOwnManagerEntry(live, changes) : others;
	return next.length === 0 || (next.length === entries.length && next.every((entry, index) => isJsonEqual(entry, entries[index]!)))
		? []
		: [{op: entries.length === 0 ? 'add' : 'replace', path: managedFieldsPointer, value: next}];
};

/** Returns pointers to the field's missing parents, outermost first. */
const findMissingParents = (live: JsonValue, pointer: string): readonly string[] => {
	const keys = splitJsonPointer(pointer);
	return keys.slice(0, -1).map((_, index) => toJsonPointer(keys.slice(0, index + 1))).filter(parentPath => resolveJsonPointer(live, parentPath) === null);
};

const toPatchOperation = (live: JsonValue, {pointer, from, to}: ObjectChange): JsonPatchOperation => to === null ? {op: 'remove', path: pointer} : {op: from === null && resolveJsonPointer(live, pointer) === null ? 'add' : 'replace', path: pointer, value: to};

/**
 * Builds a JSON patch that tests the UID, resourceVersion and old values before making changes. JSON Patch cannot test
 * that a field is absent, so the resourceVersion covers that case. `live` must be freshly read.
 */
export const buildJsonPatch = (live: JsonValue, content: ResourcePatchContent): JsonPatch => {
	const {uid, resourceVersion} = parseLiveObjectMetadata(live) ?? {uid: null, resourceVersion: null};
	const parentPath = [...new Set(content.changes.filter(({to}) => to !== null).flatMap(({pointer}) => findMissingParents(live, pointer)))];
	return [
		{op: 'test', path: '/metadata/uid', value: uid},
		{op: 'test', path: '/metadata/resourceVersion', value: resourceVersion},
		...content.changes.filter(({from}) => from !== null).map(({pointer, from}) => ({op: 'test', path: pointer, value: from} as const)),
		...parentPath.map(path => ({op: 'add', path, value: {}} as const)),
		...content.changes.map(change => toPatchOperation(live, change)),
		...buildManagedFieldsPatch(live, content),
	];
};

/** Whether the patched fields have their new values, their old values or neither. */
type PatchState = 'as-written' | 'as-before' | 'other';

/** A patch without field changes counts as applied. */
export const getPatchState = (live: JsonValue, {changes}: Pick<ObjectPatch, 'changes'>): PatchState => {
	const matchesAll = (side: 'from' | 'to'): boolean => changes.every(change => isJsonEqual(resolveJsonPointer(live, change.pointer)?.value ?? null, change[side]));
	return matchesAll('to') ? 'as-written' : (matchesAll('from') ? 'as-before' : 'other');
};

/**
 * Removes fields that controllers and the API server update constantly, so that a comparison detects only real edits.
 */
export const stripVolatileFields = (live: JsonValue): JsonValue => {
	if (!isMapping(live)) {
		return live;
	}

	const {status: _, metadata = null, ...rest} = live;
	const {resourceVersion: _version, managedFields: _entries, generation: _generation, ...kept} = isMapping(metadata) ? metadata : {};
	return {...rest, metadata: kept};
};
