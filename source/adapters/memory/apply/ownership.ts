import {heldPaths, readFieldsV1} from '../../../core/drift/fields/fields-v1.ts';
import type {ManagedEntry} from '../../../core/drift/fields/types.ts';
import {leavesOf} from '../../../core/drift/leaves.ts';
import {isPiece, listFormOf} from '../../../core/drift/merge-keys.ts';
import {isHolder} from '../../../core/drift/next/claims.ts';
import type {FieldPath, Segment} from '../../../core/drift/path.ts';
import type {Ground} from '../../../core/drift/walk.ts';
import {textAt} from '../../../core/object/api-value.ts';
import {isList, isMapping} from '../../../core/record/json-kinds.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import type {Mapping} from './ground.ts';

export type RawEntry = Mapping;

const keyOf = (step: Segment): string => {
	if (typeof step === 'string') {
		return `f:${step}`;
	}

	if (typeof step === 'number') {
		return `i:${step}`;
	}

	return 'keys' in step ? `k:${JSON.stringify(Object.fromEntries(step.keys))}` : `v:${JSON.stringify(step.value)}`;
};

type Tree = Map<string, Tree>;

const printed = (tree: Tree): JsonValue => Object.fromEntries([...tree].map(([key, inner]) => [key, printed(inner)]));

/**
 * Encodes paths as `fieldsV1`: `f:` for fields, `k:` for list items by merge key, `v:` for items by value, and `.` for
 * a node that is owned along with its children.
 */
export const fieldsV1Of = (paths: readonly FieldPath[]): JsonValue => {
	const root: Tree = new Map();
	const nodes = paths.map(path => {
		let node = root;
		for (const step of path) {
			const key = keyOf(step);
			const next = node.get(key) ?? new Map<string, Tree>();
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

	return printed(root);
};

/** The API server omits the fields that identify a resource from every field set. */
const isIdentity = ([first, second]: FieldPath): boolean => first === 'apiVersion' || first === 'kind' || (first === 'metadata' && (second === 'name' || second === 'namespace'));

const shapeOf = (path: FieldPath): readonly string[] => path.map(step => typeof step === 'string' ? step : '[]');

/**
 * Truncates a path at the first atomic list or mapping. A mapping is not treated as atomic if a field manager owns
 * something inside it.
 */
const heldPart = (path: FieldPath, {group, kind}: Ground, entries: readonly ManagedEntry[]): FieldPath => {
	const shape: string[] = [];
	for (const [index, step] of path.entries()) {
		if (typeof step === 'number' || (index > 0 && isPiece(group, kind, shape) && !entries.some(entry => entry.ownsBelow(path.slice(0, index))))) {
			return path.slice(0, index);
		}

		shape.push(typeof step === 'string' ? step : '[]');
	}

	return path;
};

/** An empty list whose items are owned individually adds no owned fields. */
const isEmptyUnion = (value: JsonValue, path: FieldPath, {group, kind, proven}: Ground): boolean => isList(value) && value.length === 0
	&& listFormOf(group, kind, shapeOf(path), proven).by !== 'position';

const itemsOn = (path: FieldPath): readonly FieldPath[] => path.flatMap((step, index) => typeof step === 'string' ? [] : [path.slice(0, index + 1)]);

/**
 * Returns the fields that a manager owns after applying a document: all leaves, including null and empty ones, and the
 * list items that contain them.
 */
export const fieldsOf = (document: JsonValue, ground: Ground, entries: readonly ManagedEntry[]): readonly FieldPath[] => {
	const held = leavesOf(document, ground)
		.filter(({path, value}) => !isIdentity(path) && !isEmptyUnion(value, path, ground))
		.flatMap(({path}) => {
			const part = heldPart(path, ground, entries);
			return [...itemsOn(part), part];
		})
		.map(path => [JSON.stringify(path), path] as const);
	return new Map(held).values().toArray();
};

/**
 * Removes fields from `managedFields` entries. Entries that become empty are dropped; entries that listed no fields are
 * kept.
 */
export const withoutFields = (entries: readonly RawEntry[], isLost: (path: FieldPath, entry: RawEntry) => boolean): readonly RawEntry[] => entries.flatMap(entry => {
	const paths = heldPaths(readFieldsV1(entry['fieldsV1'] ?? null));
	const kept = paths.filter(path => !isLost(path, entry));
	if (kept.length === paths.length) {
		return [entry];
	}

	return kept.length === 0 ? [] : [{...entry, fieldsV1: fieldsV1Of(kept)}];
});

/** Ignores entries for subresources. A null `operation` matches both Apply and Update. */
export const isEntryOf = (entry: JsonValue, manager: string, operation: 'Apply' | 'Update' | null): boolean => isMapping(entry)
	&& textAt(entry, 'manager') === manager
	&& (textAt(entry, 'subresource') ?? '') === ''
	&& (operation === null || textAt(entry, 'operation') === operation);

/** Whether any entry owns the field or one of its descendants. */
export const isHeldBy = (entries: readonly ManagedEntry[], path: FieldPath): boolean => entries.some(entry => isHolder(entry, path));
