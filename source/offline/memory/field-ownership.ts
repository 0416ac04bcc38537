import {listOwnedPaths, parseFieldsV1, type ManagedFieldsEntry} from '../../drift/managed-fields/parse.ts';
import {getListType, isAtomicMap} from '../../drift/merge-keys.ts';
import {walkLeafFields, type SchemaContext} from '../../drift/walk.ts';
import {toSchemaPath, type FieldPath, type FieldPathSegment} from '../../shared/field-path.ts';
import {getStringField, isList, isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';

export type RawManagedFieldsEntry = Mapping;

const toFieldsV1Key = (step: FieldPathSegment): string => {
	if (typeof step === 'string') {
		return `f:${step}`;
	}

	if (typeof step === 'number') {
		return `i:${step}`;
	}

	return 'keys' in step ? `k:${JSON.stringify(Object.fromEntries(step.keys))}` : `v:${JSON.stringify(step.value)}`;
};

type FieldTree = Map<string, FieldTree>;

const serializeFieldTree = (tree: FieldTree): JsonValue =>
	Object.fromEntries([...tree].map(([key, inner]) => [key, serializeFieldTree(inner)]));

/**
 * Encodes paths as `fieldsV1`: `f:` for fields, `k:` for list items by merge key, `v:` for items by value, and `.` for
 * a node that is owned along with its children.
 */
export const encodeFieldsV1 = (paths: readonly FieldPath[]): JsonValue => {
	const root: FieldTree = new Map();
	const nodes = paths.map(path => {
		let node = root;
		for (const step of path) {
			const key = toFieldsV1Key(step);
			const next = node.get(key) ?? new Map<string, FieldTree>();
			node.set(key, next);
			node = next;
		}

		return node;
	});
	for (const node of nodes) {
		if (node.size > 0) {
			node.set('.', new Map());
		}
	}

	return serializeFieldTree(root);
};

/** The API server omits the fields that identify a resource from every field set. */
const isIdentityField = ([first, second]: FieldPath): boolean =>
	first === 'apiVersion' ||
	first === 'kind' ||
	(first === 'metadata' && (second === 'name' || second === 'namespace'));

/**
 * Truncates a path at the first atomic list or mapping. A mapping is not treated as atomic if a field manager owns
 * something inside it.
 */
const truncateAtAtomicField = (
	path: FieldPath,
	{group, kind}: SchemaContext,
	entries: readonly ManagedFieldsEntry[],
): FieldPath => {
	const isAtomic = (parent: FieldPath): boolean =>
		parent.length > 0 &&
		isAtomicMap(group, kind, toSchemaPath(parent)) &&
		!entries.some(entry => entry.ownsBelow(parent));
	const length = path.findIndex((step, index) => typeof step === 'number' || isAtomic(path.slice(0, index)));
	return length === -1 ? path : path.slice(0, length);
};

/** An empty list whose items are owned individually adds no owned fields. */
const isEmptyAssociativeList = (value: JsonValue, path: FieldPath, {group, kind, proven}: SchemaContext): boolean =>
	isList(value) && value.length === 0 && getListType(group, kind, toSchemaPath(path), proven).by !== 'position';

const getListItemPaths = (path: FieldPath): readonly FieldPath[] =>
	path.flatMap((step, index) => (typeof step === 'string' ? [] : [path.slice(0, index + 1)]));

/**
 * Returns the fields that a manager owns after applying a document: all leaves, including null and empty ones, and the
 * list items that contain them.
 */
export const getAppliedFieldPaths = (
	document: JsonValue,
	schema: SchemaContext,
	entries: readonly ManagedFieldsEntry[],
): readonly FieldPath[] => {
	const owned = walkLeafFields(document, schema)
		.filter(({path, value}) => !isIdentityField(path) && !isEmptyAssociativeList(value, path, schema))
		.flatMap(({path}) => {
			const part = truncateAtAtomicField(path, schema, entries);
			return [...getListItemPaths(part), part];
		})
		.map(path => [JSON.stringify(path), path] as const);
	return new Map(owned).values().toArray();
};

/**
 * Removes fields from `managedFields` entries. Entries that become empty are dropped; entries that listed no fields are
 * kept.
 */
export const removeOwnedFields = (
	entries: readonly RawManagedFieldsEntry[],
	shouldRemove: (path: FieldPath, entry: RawManagedFieldsEntry) => boolean,
): readonly RawManagedFieldsEntry[] =>
	entries.flatMap(entry => {
		const paths = listOwnedPaths(parseFieldsV1(entry['fieldsV1'] ?? null));
		const kept = paths.filter(path => !shouldRemove(path, entry));
		if (kept.length === paths.length) {
			return [entry];
		}

		return kept.length === 0 ? [] : [{...entry, fieldsV1: encodeFieldsV1(kept)}];
	});

/** Ignores entries for subresources. A null `operation` matches both Apply and Update. */
export const isEntryForManager = (entry: JsonValue, manager: string, operation: 'Apply' | 'Update' | null): boolean =>
	isMapping(entry) &&
	getStringField(entry, 'manager') === manager &&
	(getStringField(entry, 'subresource') ?? '') === '' &&
	(operation === null || getStringField(entry, 'operation') === operation);

export const createManagerEntry = (writer: Mapping, fieldsV1: JsonValue): RawManagedFieldsEntry => ({
	...writer,
	fieldsType: 'FieldsV1',
	fieldsV1,
});
