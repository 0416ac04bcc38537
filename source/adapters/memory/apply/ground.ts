import type {ManagedEntry} from '../../../core/drift/fields/types.ts';
import {provenLists} from '../../../core/drift/proven-lists.ts';
import type {Ground} from '../../../core/drift/walk.ts';
import {groupOf} from '../../../core/manifest/address.ts';
import {textAt} from '../../../core/object/api-value.ts';
import {isMapping} from '../../../core/record/json-kinds.ts';
import type {JsonValue} from '../../../core/record/types.ts';

export type Mapping = Readonly<Record<string, JsonValue>>;

export const mappingAt = (value: JsonValue, key: string): Mapping => {
	const inner = isMapping(value) && Object.hasOwn(value, key) ? value[key]! : null;
	return isMapping(inner) ? inner : {};
};

export const at = (value: Mapping, key: string): JsonValue => Object.hasOwn(value, key) ? value[key]! : null;

const serverOwn = new Set(['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'deletionTimestamp', 'selfLink', 'managedFields']);

/** Removes `status` and server-managed metadata, which an apply cannot set. */
export const sendable = (document: JsonValue): JsonValue => {
	if (!isMapping(document)) {
		return document;
	}

	const {status: _, ...rest} = document;
	return {...rest, metadata: Object.fromEntries(Object.entries(mappingAt(document, 'metadata')).filter(([key]) => !serverOwn.has(key)))};
};

export type KindGround = Ground & {readonly apiVersion: string};

/** Identifies the resource's kind for schema lookups, with the list types inferred from its `managedFields`. */
export const groundOf = (object: JsonValue, entries: readonly ManagedEntry[]): KindGround => {
	const value = isMapping(object) ? object : {};
	const apiVersion = textAt(value, 'apiVersion') ?? '';
	return {
		apiVersion,
		group: groupOf(apiVersion),
		kind: textAt(value, 'kind') ?? '',
		proven: provenLists(entries),
	};
};
