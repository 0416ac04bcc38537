import type {RelatedLookup} from '../../consequences/types.ts';
import {limitItems} from '../../diff/condense.ts';
import {objectAt} from '../../kubernetes/fields.ts';
import {getObjectList, getSpec} from '../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatCount} from '../../shared/format.ts';
import {
	getObjectField,
	getStringField,
	isApiObject,
	isJsonEqual,
	isList,
	isMapping,
	type ApiObject,
	type JsonValue,
} from '../../shared/json.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {ApplyCheck} from '../preflight/apply-facts.ts';

const preserveUnknownFields = 'x-kubernetes-preserve-unknown-fields';
const embeddedResource = 'x-kubernetes-embedded-resource';
const anySchema = {[preserveUnknownFields]: true};

/** Returns null if the API server prunes the field. A null key stands for any field that the schema does not name. */
const getFieldSchema = (schema: ApiObject, key: string | null): ApiObject | null => {
	if (schema[embeddedResource] === true && ['apiVersion', 'kind', 'metadata'].includes(key ?? '')) {
		return anySchema;
	}

	const properties = getObjectField(schema, 'properties');
	if (key !== null && Object.hasOwn(properties, key)) {
		return getObjectField(properties, key);
	}

	if ('additionalProperties' in schema) {
		return getObjectField(schema, 'additionalProperties');
	}

	return schema[preserveUnknownFields] === true ? anySchema : null;
};

const getItemSchema = (schema: ApiObject): ApiObject => ({
	...getObjectField(schema, 'items'),
	...(schema[preserveUnknownFields] === true && anySchema),
});

const isNarrower = (current: ApiObject | null, target: ApiObject | null): boolean => {
	if (current === null || target === null || target === anySchema) {
		return current !== null && target === null;
	}

	const keys = new Set([current, target].flatMap(schema => Object.keys(getObjectField(schema, 'properties'))));
	return (
		[null, ...keys].some(key => isNarrower(getFieldSchema(current, key), getFieldSchema(target, key))) ||
		('items' in target && isNarrower(getItemSchema(current), getItemSchema(target)))
	);
};

/** Fields at their default value are left out, because the current schema would restore them. */
export const findPrunedFields = (
	value: JsonValue,
	current: ApiObject,
	target: ApiObject,
	path = '',
): readonly string[] => {
	if (isList(value)) {
		return value.flatMap(item =>
			findPrunedFields(item, getItemSchema(current), getItemSchema(target), `${path}[]`),
		);
	}

	return Object.entries(isMapping(value) && target !== anySchema ? value : {}).flatMap(([key, field]) => {
		const [before, after] = [getFieldSchema(current, key) ?? {}, getFieldSchema(target, key)];
		const fieldPath = path === '' ? key : `${path}.${key}`;
		if (after !== null) {
			return findPrunedFields(field, before, after, fieldPath);
		}

		return isJsonEqual(field, (before['default'] ?? null) as JsonValue) ? [] : [fieldPath];
	});
};

type NarrowedSchema = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly current: ApiObject;
	readonly target: ApiObject;
};

const getRootSchema = (version: ApiObject): ApiObject => ({
	...objectAt(version, 'schema.openAPIV3Schema'),
	[embeddedResource]: true,
});

/** Lists the served versions of a CRD whose schema accepts fewer fields after the change. */
const listNarrowedSchemas = ({kind, change, live, wanted}: PlannedObject): readonly NarrowedSchema[] => {
	if (kind !== 'CustomResourceDefinition' || change !== 'patch' || !isApiObject(live) || !isApiObject(wanted)) {
		return [];
	}

	const spec = getSpec(live);
	return getObjectList(getSpec(wanted), 'versions').flatMap(version => {
		const served = getObjectList(spec, 'versions').find(
			other => other['name'] === version['name'] && other['served'] === true,
		);
		const [current, target] = [getRootSchema(served ?? {}), getRootSchema(version)];
		const apiVersion = `${getStringField(spec, 'group') ?? ''}/${getStringField(version, 'name') ?? ''}`;
		return isNarrower(current, target)
			? [{apiVersion, kind: getStringField(getObjectField(spec, 'names'), 'kind') ?? '', current, target}]
			: [];
	});
};

/** The API server hides fields that the schema lacks, and drops them for good on the object's next write. */
export const findPruningBlockers = (
	related: RelatedLookup,
	source: string,
	objects: readonly PlannedObject[],
): readonly Blocker[] =>
	objects.flatMap(object =>
		listNarrowedSchemas(object).flatMap(({apiVersion, kind, current, target}): Blocker[] => {
			const block = (detail: string): Blocker[] => [
				{
					code: 'prunes-fields',
					message: `${source} has a narrower schema for ${apiVersion} ${kind}. ${detail}`,
					object: object.address,
				},
			];
			const resources = related({apiVersion, kind, namespace: null});
			if (resources === null) {
				return block(
					'Its objects could not be listed in all namespaces; any that use a removed field lose it.',
				);
			}

			const losses = resources.flatMap(resource => {
				const fields = [...new Set(findPrunedFields(resource as JsonValue, current, target))];
				const {namespace, name} = getLiveObjectName(resource);
				return fields.length === 0
					? []
					: [`${namespace === null ? '' : `${namespace}/`}${name} (${limitItems(fields, 3).join(', ')})`];
			});
			return losses.length === 0
				? []
				: block(
						`${formatCount(losses.length, 'object')} will lose data: ${limitItems(losses, 3).join(', ')}. ` +
							'Export the objects first: the backup does not include them.',
					);
		}),
	);

export const checkCrdPruning: ApplyCheck = ({related, to}, _changes, objects) =>
	findPruningBlockers(related, `Revision ${to}`, objects);
