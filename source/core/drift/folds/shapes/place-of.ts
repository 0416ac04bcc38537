import {findGoType} from './kinds.ts';
import {otherFields} from './other-fields.ts';
import {podFields} from './pod-fields.ts';
import {scalarPointerField, readShapes, type GoTypeSchema} from './read-shapes.ts';
import type {FieldSchema, SchemaNode, ValueSchema} from './types.ts';

let cachedSchemas: ReadonlyMap<string, GoTypeSchema> | null = null;

/** Parses the schema tables on first use, because many commands never need them. */
const loadSchemas = (): ReadonlyMap<string, GoTypeSchema> => {
	cachedSchemas ??= new Map([...readShapes(podFields), ...readShapes(otherFields)]);
	return cachedSchemas;
};

export const hasSchemaField = (type: string, name: string): boolean => loadSchemas().get(type)?.has(name) ?? false;

/** Unknown fields are treated as pointers to a scalar. */
export const getFieldSchema = (type: string, name: string): FieldSchema => loadSchemas().get(type)?.get(name) ?? scalarPointerField;

const toNonPointerField = (value: ValueSchema): FieldSchema => ({pointer: false, value});

/** Returns null below scalars and free-form values, whose children have no schema. */
export const findChildSchemaNode = (node: SchemaNode, segment: string): SchemaNode | null => {
	const {value} = node.shape;
	switch (value.form) {
		case 'struct': {
			return {part: 'field', type: value.type, field: segment, shape: getFieldSchema(value.type, segment)};
		}

		case 'list': {
			return segment === '[]' ? {...node, part: 'item', shape: toNonPointerField(value.of)} : null;
		}

		case 'map': {
			return {...node, part: 'entry', shape: toNonPointerField(value.of)};
		}

		default: {
			return null;
		}
	}
};

/** A placeholder Go type for custom resources, of which only `metadata` has a known schema. */
const customResourceGoType = 'CustomResource';

const createMetadataNode = (type: string): SchemaNode => ({part: 'field', type, field: 'metadata', shape: {pointer: false, value: {form: 'struct', type: 'ObjectMeta'}}});

/**
 * Looks up a path in the Go types of a kind. `[]` in the path stands for any list item.
 *
 * Returns null for the root, inside free-form values, and for custom resource fields outside `metadata`.
 */
export const findSchemaNode = (group: string, kind: string, segments: readonly string[]): SchemaNode | null => {
	const [first, ...rest] = segments;
	const root = findGoType(group, kind);
	if (first === undefined || (root === null && first !== 'metadata')) {
		return null;
	}

	let node: SchemaNode | null = first === 'metadata' ? createMetadataNode(root ?? customResourceGoType) : {part: 'field', type: root!, field: first, shape: getFieldSchema(root!, first)};
	for (const segment of rest) {
		node = node === null ? null : findChildSchemaNode(node, segment);
	}

	return node;
};
