/** Navigates the structural schema of a CRD version as the API server does. */
import {getChildMapping, getOwnField, isList, isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';

const preserveUnknownFields = 'x-kubernetes-preserve-unknown-fields';
const embeddedResource = 'x-kubernetes-embedded-resource';

/** Keeps and accepts every value. */
export const anySchema: Mapping = {[preserveUnknownFields]: true};

/** The root of a custom resource has `apiVersion`, `kind` and `metadata` without declaring them. */
export const toRootSchema = (schema: Mapping): Mapping => ({...schema, [embeddedResource]: true});

/** Returns null if the API server prunes the field. A null key stands for any field that the schema does not name. */
export function getFieldSchema(schema: Mapping, key: string | null): Mapping | null {
	const properties = getChildMapping(schema, 'properties');
	if (key !== null && Object.hasOwn(properties, key)) {
		return getChildMapping(properties, key);
	}

	if (isImplicitField(schema, key)) {
		return anySchema;
	}

	if (getOwnField(schema, 'additionalProperties') !== null) {
		return getChildMapping(schema, 'additionalProperties');
	}

	return schema[preserveUnknownFields] === true ? anySchema : null;
}

/** These fields are never pruned, whatever the schema declares for them. */
export const isImplicitField = (schema: Mapping, key: string | null): boolean =>
	schema[embeddedResource] === true && ['apiVersion', 'kind', 'metadata'].includes(key ?? '');

export const getItemSchema = (schema: Mapping): Mapping => ({
	...getChildMapping(schema, 'items'),
	...(schema[preserveUnknownFields] === true && anySchema),
});

export const joinPath = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);

/** A value with its schema before and after the change. */
export type SchemaNode = {
	/** Example: `spec.ports[].name`. Empty for the resource itself. */
	readonly path: string;
	readonly value: JsonValue;
	readonly current: Mapping;
	readonly target: Mapping;
};

/** Yields the node and everything below it that the target schema keeps, except for nulls. */
export function* walkSchema(node: SchemaNode): Generator<SchemaNode, void, void> {
	const {path, value, current, target} = node;
	if (value === null || target === anySchema) {
		return;
	}

	yield node;
	if (isList(value)) {
		const item = {path: `${path}[]`, current: getItemSchema(current), target: getItemSchema(target)};
		for (const child of value) {
			yield* walkSchema({...item, value: child});
		}
	}

	for (const [key, child] of Object.entries(isMapping(value) ? value : {})) {
		const schema = getFieldSchema(target, key);
		if (schema !== null) {
			const before = getFieldSchema(current, key) ?? {};
			yield* walkSchema({path: joinPath(path, key), value: child, current: before, target: schema});
		}
	}
}

/** The API server drops a null unless the schema is `nullable`. */
export const hasField = (value: Mapping, key: string, schema: Mapping): boolean =>
	Object.hasOwn(value, key) && (value[key] !== null || getFieldSchema(schema, key)?.['nullable'] === true);

/** Returns null if the field has no default. */
export const getDefault = (schema: Mapping, key: string): JsonValue =>
	getOwnField(getChildMapping(getChildMapping(schema, 'properties'), key), 'default');
