import type {ManagedFieldsEntry} from '../../../core/drift/fields/types.ts';
import {inferListTypes} from '../../../core/drift/proven-lists.ts';
import type {SchemaContext} from '../../../core/drift/walk.ts';
import {getApiGroup} from '../../../core/manifest/address.ts';
import {getStringField} from '../../../core/object/api-value.ts';
import {isMapping} from '../../../core/record/json-kinds.ts';
import type {JsonValue} from '../../../core/record/types.ts';

export type Mapping = Readonly<Record<string, JsonValue>>;

export const getChildMapping = (value: JsonValue, key: string): Mapping => {
	const child = isMapping(value) && Object.hasOwn(value, key) ? value[key]! : null;
	return isMapping(child) ? child : {};
};

export const getValueOrNull = (value: Mapping, key: string): JsonValue => Object.hasOwn(value, key) ? value[key]! : null;

const readOnlyMetadataKeys = new Set(['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'deletionTimestamp', 'selfLink', 'managedFields']);

/** Removes `status` and server-managed metadata, which an apply cannot set. */
export const stripReadOnlyFields = (document: JsonValue): JsonValue => {
	if (!isMapping(document)) {
		return document;
	}

	const {status: _, ...rest} = document;
	return {...rest, metadata: Object.fromEntries(Object.entries(getChildMapping(document, 'metadata')).filter(([key]) => !readOnlyMetadataKeys.has(key)))};
};

export type MergeSchema = SchemaContext & {readonly apiVersion: string};

/** Identifies the resource's kind for schema lookups, with the list types inferred from its `managedFields`. */
export const getMergeSchema = (object: JsonValue, entries: readonly ManagedFieldsEntry[]): MergeSchema => {
	const value = isMapping(object) ? object : {};
	const apiVersion = getStringField(value, 'apiVersion') ?? '';
	return {
		apiVersion,
		group: getApiGroup(apiVersion),
		kind: getStringField(value, 'kind') ?? '',
		proven: inferListTypes(entries),
	};
};
