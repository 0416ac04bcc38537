import {printPath} from '../../drift/path.ts';
import {addressOf, type ObjectName} from '../../manifest/address.ts';
import {keysIn, pointerOf, valueAtPointer, type JsonPatch, type JsonPatchOperation} from '../../object/json-patch.ts';
import {liveObjectOf} from '../../object/live-object.ts';
import {isList, isMapping, type Mapping} from '../../record/json-kinds.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {HeldObject, ManagerReference, ObjectChange, ObjectPatch, Propagation} from '../types.ts';
import {ourManager} from './our-manager.ts';

export type ObjectContent = Pick<ObjectPatch, 'changes' | 'disowned' | 'owned'>;

const managedFields = '/metadata/managedFields';

/** Returns null if the field already has the value. Passing null as `to` removes the field. */
export const changeOf = (live: JsonValue, keys: readonly string[], to: JsonValue): ObjectChange | null => {
	const pointer = pointerOf(keys);
	const from = valueAtPointer(live, pointer)?.value ?? null;
	return sameValue(from, to)
		? null
		: {
			path: printPath(keys),
			pointer,
			from,
			to,
		};
};

/** Returns null for a resource without a UID or resourceVersion, such as one loaded from a file. */
export const heldObject = ({apiVersion, kind, namespace, name}: ObjectName, live: JsonValue): HeldObject | null => {
	const {uid, resourceVersion} = liveObjectOf(live) ?? {uid: null, resourceVersion: null};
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

/** `disowned` lists the field managers to remove from `managedFields`. */
export const patchOf = (target: HeldObject, changes: readonly ObjectChange[], disowned: readonly ManagerReference[] = []): ObjectPatch => ({
	subject: 'object',
	object: addressOf(target),
	operation: 'patch',
	changes,
	target,
	propagation: null,
	disowned,
	owned: [],
});

export const deletionOf = (target: HeldObject, propagation: Propagation): ObjectPatch => ({
	subject: 'object',
	object: addressOf(target),
	operation: 'delete',
	changes: [],
	target,
	propagation,
	disowned: [],
	owned: [],
});

export const managedEntries = (live: JsonValue): readonly Mapping[] => {
	const entries = valueAtPointer(live, managedFields)?.value ?? null;
	return entries !== null && isList(entries) ? entries.filter(entry => isMapping(entry)) : [];
};

/** Subresource entries (`status`, `scale`) never match, so their managers keep ownership. */
export const isEntryOf = (entry: Mapping, {manager, operation}: ManagerReference): boolean => entry['manager'] === manager
	&& entry['operation'] === operation
	&& (entry['subresource'] ?? '') === '';

/** The nested structure of `fieldsV1`. */
type FieldTree = {readonly [key: string]: FieldTree};

const withField = (tree: FieldTree, [key, ...rest]: readonly string[]): FieldTree => key === undefined ? tree : {...tree, [`f:${key}`]: withField(tree[`f:${key}`] ?? {}, rest)};

/** Builds helm-triage's `managedFields` entry. Empty if the patch only removes fields. */
const ownEntry = (live: JsonValue, changes: readonly ObjectChange[]): readonly Mapping[] => {
	const written = changes.filter(({to}) => to !== null);
	let fields: FieldTree = {};
	for (const {pointer} of written) {
		fields = withField(fields, keysIn(pointer));
	}

	return written.length === 0
		? []
		: [{
			manager: ourManager,
			operation: 'Update',
			apiVersion: isMapping(live) ? live['apiVersion'] ?? null : null,
			fieldsType: 'FieldsV1',
			fieldsV1: fields,
		}];
};

/**
 * Returns the operation that updates `managedFields`, if one is needed.
 * The list must never be left empty. The API server ignores an empty list, and a list with one empty entry resets
 * ownership, so the next server-side apply finds all fields owned by `before-first-apply` (verified on Kubernetes
 * 1.37.2). An update adds no entry to a resource that has none, so helm-triage adds its own.
 */
const onManagers = (live: JsonValue, {changes, disowned, owned}: ObjectContent): JsonPatch => {
	const entries = managedEntries(live);
	const kept = entries.filter(entry => !disowned.some(reference => isEntryOf(entry, reference)));
	const others = [...kept, ...owned.filter(entry => !kept.some(other => sameValue(other, entry)))];
	const next = others.length === 0 ? ownEntry(live, changes) : others;
	return next.length === 0 || (next.length === entries.length && next.every((entry, index) => sameValue(entry, entries[index]!)))
		? []
		: [{op: entries.length === 0 ? 'add' : 'replace', path: managedFields, value: next}];
};

/** Returns pointers to the field's missing parents, outermost first. */
const missingAround = (live: JsonValue, pointer: string): readonly string[] => {
	const keys = keysIn(pointer);
	return keys.slice(0, -1).map((_, index) => pointerOf(keys.slice(0, index + 1))).filter(around => valueAtPointer(live, around) === null);
};

const onField = (live: JsonValue, {pointer, from, to}: ObjectChange): JsonPatchOperation => to === null ? {op: 'remove', path: pointer} : {op: from === null && valueAtPointer(live, pointer) === null ? 'add' : 'replace', path: pointer, value: to};

/**
 * Builds a JSON patch that tests the UID, resourceVersion and old values before making changes. JSON Patch cannot test
 * that a field is absent, so the resourceVersion covers that case. `live` must be freshly read.
 */
export const jsonPatchOf = (live: JsonValue, content: ObjectContent): JsonPatch => {
	const {uid, resourceVersion} = liveObjectOf(live) ?? {uid: null, resourceVersion: null};
	const around = [...new Set(content.changes.filter(({to}) => to !== null).flatMap(({pointer}) => missingAround(live, pointer)))];
	return [
		{op: 'test', path: '/metadata/uid', value: uid},
		{op: 'test', path: '/metadata/resourceVersion', value: resourceVersion},
		...content.changes.filter(({from}) => from !== null).map(({pointer, from}) => ({op: 'test', path: pointer, value: from} as const)),
		...around.map(path => ({op: 'add', path, value: {}} as const)),
		...content.changes.map(change => onField(live, change)),
		...onManagers(live, content),
	];
};

/** Whether the patched fields have their new values, their old values or neither. */
type Standing = 'as-written' | 'as-before' | 'other';

/** A patch without field changes counts as applied. */
export const standingIn = (live: JsonValue, {changes}: Pick<ObjectPatch, 'changes'>): Standing => {
	const all = (side: 'from' | 'to'): boolean => changes.every(change => sameValue(valueAtPointer(live, change.pointer)?.value ?? null, change[side]));
	return all('to') ? 'as-written' : (all('from') ? 'as-before' : 'other');
};

/**
 * Removes fields that controllers and the API server update constantly, so that a comparison detects only real edits.
 */
export const withoutStatus = (live: JsonValue): JsonValue => {
	if (!isMapping(live)) {
		return live;
	}

	const {status: _, metadata = null, ...rest} = live;
	const {resourceVersion: _version, managedFields: _entries, generation: _generation, ...kept} = isMapping(metadata) ? metadata : {};
	return {...rest, metadata: kept};
};
