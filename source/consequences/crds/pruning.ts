import {getChildMapping, isJsonEqual, isList, isMapping, type Mapping} from '../../shared/json.ts';
import {
	anySchema,
	getDefault,
	getFieldSchema,
	getItemSchema,
	isImplicitField,
	joinPath,
	type SchemaNode,
} from './schema.ts';

const getPruningSchema = (schema: Mapping, key: string | null): Mapping | null =>
	isImplicitField(schema, key) ? anySchema : getFieldSchema(schema, key);

/** Whether the target prunes any field that the current schema keeps. */
export function isNarrower(current: Mapping | null, target: Mapping | null): boolean {
	if (current === null || target === null || target === anySchema) {
		return current !== null && target === null;
	}

	const keys = new Set([current, target].flatMap(schema => Object.keys(getChildMapping(schema, 'properties'))));
	return (
		[null, ...keys].some(key => isNarrower(getPruningSchema(current, key), getPruningSchema(target, key))) ||
		('items' in target && isNarrower(getItemSchema(current), getItemSchema(target)))
	);
}

/** A field that has its default value is no loss of data, because the current schema would restore it. */
type PrunedField = {readonly field: string; readonly isDefault: boolean};

export function findPrunedFields({path, value, current, target}: SchemaNode): readonly PrunedField[] {
	if (target === anySchema) {
		return [];
	}

	if (isList(value)) {
		const item = {path: `${path}[]`, current: getItemSchema(current), target: getItemSchema(target)};
		return value.flatMap(child => findPrunedFields({...item, value: child}));
	}

	return Object.entries(isMapping(value) ? value : {}).flatMap(([key, child]) => {
		const schema = getPruningSchema(target, key);
		if (schema === null) {
			const isDefault = isJsonEqual(child, getDefault(current, key));
			return child === null ? [] : [{field: joinPath(path, key), isDefault}];
		}

		const before = getPruningSchema(current, key) ?? {};
		return findPrunedFields({path: joinPath(path, key), value: child, current: before, target: schema});
	});
}
