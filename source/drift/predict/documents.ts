import {Buffer} from 'node:buffer';
import {lookupField, type FieldLookup, type FieldPath} from '../../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';

/**
 * Encodes a Secret's `stringData` into `data` as the API server does, overriding keys of the same name (verified on
 * Kubernetes 1.37.2). Other documents are returned unchanged.
 */
export const encodeStringData = (document: JsonValue): JsonValue => {
	if (!isMapping(document) || document['kind'] !== 'Secret') {
		return document;
	}

	const {stringData, ...rest} = document;
	if (stringData === undefined || !isMapping(stringData)) {
		return document;
	}

	const data = rest['data'] ?? null;
	const encoded = Object.entries(stringData).map(
		([key, value]) => [key, Buffer.from(typeof value === 'string' ? value : '').toString('base64')] as const,
	);
	return {...rest, data: {...(isMapping(data) && data), ...Object.fromEntries(encoded)}};
};

/** Returns null for kinds that have no Pod spec. */
export const getPodSpecPath = (document: JsonValue): FieldPath | null => {
	const kind = isMapping(document) ? document['kind'] : null;
	switch (kind) {
		case 'Deployment':
		case 'StatefulSet':
		case 'DaemonSet':
		case 'ReplicaSet':
		case 'ReplicationController':
		case 'Job': {
			return ['spec', 'template', 'spec'];
		}

		case 'CronJob': {
			return ['spec', 'jobTemplate', 'spec', 'template', 'spec'];
		}

		case 'Pod': {
			return ['spec'];
		}

		default: {
			return null;
		}
	}
};

/** Returns the path of each list item that has a `name`. */
export const listNamedItemPaths = (document: JsonValue, list: FieldPath): readonly FieldPath[] => {
	const found = lookupField(document, list)?.value ?? null;
	return (Array.isArray(found) ? (found as readonly JsonValue[]) : []).flatMap(item =>
		isMapping(item) && typeof item['name'] === 'string'
			? [[...list, {keys: [['name', item['name']] as const]}]]
			: [],
	);
};

/** Returns the prefix of `path` that the document explicitly sets to null, if any. */
export const findNullAncestor = (document: JsonValue, path: FieldPath): FieldPath | null => {
	const length = path.findIndex((_step, index) => lookupField(document, path.slice(0, index + 1))?.value === null);
	return length === -1 ? null : path.slice(0, length + 1);
};

/** Looks up a field, treating an explicit null as missing. */
export const lookupNonNullField = (document: JsonValue, path: FieldPath): FieldLookup => {
	const found = lookupField(document, path);
	return found?.value === null ? null : found;
};

/** Returns the longest prefix of `path` that has a value in the document. */
export const findExistingAncestor = (document: JsonValue, path: FieldPath): FieldPath => {
	let {length} = path;
	while (length > 0 && lookupNonNullField(document, path.slice(0, length)) === null) {
		length--;
	}

	return path.slice(0, length);
};

export const formatManifestReasonPrefix = (revision: number | null): string =>
	revision === null ? 'The chart has' : `Revision ${revision} has`;

/** Two missing fields count as equal. */
export const areLookupsEqual = (left: FieldLookup, right: FieldLookup): boolean =>
	left === null || right === null ? left === right : isJsonEqual(left.value, right.value);
