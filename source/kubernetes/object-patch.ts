import {
	resolveJsonPointer,
	splitJsonPointer,
	toJsonPointer,
	type JsonPatch,
	type JsonPatchOperation,
} from '../shared/json-patch.ts';
import {getOwnField, isJsonEqual, type JsonValue, type Mapping} from '../shared/json.ts';
import {getRawManagedFields} from './fields.ts';
import {parseLiveObjectMetadata, triageFieldManager} from './object-metadata.ts';
import type {ObjectName} from './resource-name.ts';

/** A field that helm-triage changes directly. Values are unredacted, and null means that the field is absent. */
export type PlannedChange = {readonly path: string; readonly from: JsonValue; readonly to: JsonValue};

/**
 * A change to a live resource. `path` is for display, and `pointer` is the RFC 6901 JSON Pointer. Lists are always
 * replaced in full.
 */
export type ObjectChange = PlannedChange & {readonly pointer: string};

/**
 * The identity of a live resource at planning time. Every write requires the same UID. A deletion also requires this
 * resourceVersion; a patch requires the old field values and a freshly read resourceVersion.
 */
export type PinnedResource = ObjectName & {readonly uid: string; readonly resourceVersion: string};

/** Identifies an entry in `managedFields`. */
export type ManagerReference = {readonly manager: string; readonly operation: string};

/** A write to a live resource. The `target` of a creation has an empty UID and resourceVersion. */
export type ObjectPatch = {
	readonly subject: 'object';
	/** Example: `Deployment.apps/NAMESPACE/NAME`. */
	readonly object: string;
	readonly operation: 'create' | 'patch' | 'delete';
	/** Empty for a deletion. */
	readonly changes: readonly ObjectChange[];
	/** Changes whose values may be secret. They are shown as the fields of the planned resource, and never stored. */
	readonly hiddenChanges?: readonly ObjectChange[];
	/** The resource to create. It is never displayed or stored either. */
	readonly content?: Mapping;
	/** Creates the resource as Helm would, with server-side or client-side apply, so that Helm owns its fields. */
	readonly helmMethod?: 'ssa' | 'csa';
	readonly target: PinnedResource;
	/** The deletion propagation policy. Null for a patch. */
	readonly propagation: PropagationPolicy | null;
	/**
	 * Entries to remove from `managedFields`. Their fields keep their values but no longer cause server-side apply
	 * conflicts.
	 */
	readonly disowned: readonly ManagerReference[];
	/** Entries to restore to `managedFields`. */
	readonly owned: readonly JsonValue[];
};

export type PropagationPolicy = 'Background' | 'Foreground' | 'Orphan';

export type ResourcePatchContent = Pick<ObjectPatch, 'changes' | 'disowned' | 'owned'>;

const managedFieldsPointer = '/metadata/managedFields';

/** Subresource entries (`status`, `scale`) never match, so their managers keep ownership. */
export const matchesManagerEntry = (entry: Mapping, {manager, operation}: ManagerReference): boolean =>
	entry['manager'] === manager && entry['operation'] === operation && (entry['subresource'] ?? '') === '';

/** The nested structure of `fieldsV1`. */
type FieldTree = {readonly [key: string]: FieldTree};

const withField = (tree: FieldTree, [key, ...rest]: readonly string[]): FieldTree =>
	key === undefined ? tree : {...tree, [`f:${key}`]: withField(tree[`f:${key}`] ?? {}, rest)};

/** Builds helm-triage's `managedFieldsPointer` entry. Empty if the patch only removes fields. */
const buildOwnManagerEntry = (live: JsonValue, changes: readonly ObjectChange[]): readonly Mapping[] => {
	const written = changes.filter(({to}) => to !== null);
	let fields: FieldTree = {};
	for (const {pointer} of written) {
		fields = withField(fields, splitJsonPointer(pointer));
	}

	return written.length === 0
		? []
		: [
				{
					manager: triageFieldManager,
					operation: 'Update',
					apiVersion: getOwnField(live, 'apiVersion'),
					fieldsType: 'FieldsV1',
					fieldsV1: fields,
				},
			];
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
	return next.length === 0 ||
		(next.length === entries.length && next.every((entry, index) => isJsonEqual(entry, entries[index]!)))
		? []
		: [{op: entries.length === 0 ? 'add' : 'replace', path: managedFieldsPointer, value: next}];
};

/** Returns pointers to the field's missing parents, outermost first. */
const findMissingParents = (live: JsonValue, pointer: string): readonly string[] => {
	const keys = splitJsonPointer(pointer);
	return keys
		.slice(0, -1)
		.map((_, index) => toJsonPointer(keys.slice(0, index + 1)))
		.filter(parentPath => resolveJsonPointer(live, parentPath) === null);
};

const toPatchOperation = (live: JsonValue, {pointer, from, to}: ObjectChange): JsonPatchOperation =>
	to === null
		? {op: 'remove', path: pointer}
		: {
				op: from === null && resolveJsonPointer(live, pointer) === null ? 'add' : 'replace',
				path: pointer,
				value: to,
			};

/**
 * Builds a JSON patch that tests the UID, resourceVersion and old values before making changes. JSON Patch cannot test
 * that a field is absent, so the resourceVersion covers that case. `live` must be freshly read.
 */
export const buildJsonPatch = (live: JsonValue, content: ResourcePatchContent): JsonPatch => {
	const {uid, resourceVersion} = parseLiveObjectMetadata(live) ?? {uid: null, resourceVersion: null};
	const parentPath = [
		...new Set(
			content.changes.filter(({to}) => to !== null).flatMap(({pointer}) => findMissingParents(live, pointer)),
		),
	];
	return [
		{op: 'test', path: '/metadata/uid', value: uid},
		{op: 'test', path: '/metadata/resourceVersion', value: resourceVersion},
		...content.changes
			.filter(({from}) => from !== null)
			.map(({pointer, from}) => ({op: 'test', path: pointer, value: from}) as const),
		...parentPath.map(path => ({op: 'add', path, value: {}}) as const),
		...content.changes.map(change => toPatchOperation(live, change)),
		...buildManagedFieldsPatch(live, content),
	];
};

export const listAllChanges = ({changes, hiddenChanges = []}: ObjectPatch): readonly ObjectChange[] => [
	...changes,
	...hiddenChanges,
];

/** Whether the patched fields have their new values, their old values or neither. */
type PatchState = 'as-written' | 'as-before' | 'other';

/** A patch without field changes counts as applied. */
export const getPatchState = (live: JsonValue, {changes}: Pick<ObjectPatch, 'changes'>): PatchState => {
	const matchesAll = (side: 'from' | 'to'): boolean =>
		changes.every(change => isJsonEqual(resolveJsonPointer(live, change.pointer)?.value ?? null, change[side]));
	return matchesAll('to') ? 'as-written' : matchesAll('from') ? 'as-before' : 'other';
};
