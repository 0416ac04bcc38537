import {Buffer} from 'node:buffer';
import {textAt} from '../../kubernetes/fields.ts';
import {lookupField, type FieldLookup, type FieldPath} from '../../shared/field-path.ts';
import {asList, asMapping, isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';

/**
 * Encodes a Secret's `stringData` into `data` as the API server does, overriding keys of the same name (verified on
 * Kubernetes 1.37.2). Other documents are returned unchanged.
 */
export const encodeStringData = (document: JsonValue): JsonValue => {
	const {stringData, ...rest} = asMapping(document);
	if (rest['kind'] !== 'Secret' || !isMapping(stringData)) {
		return document;
	}

	const encoded = Object.entries(stringData).map(
		([key, value]) => [key, Buffer.from(typeof value === 'string' ? value : '').toString('base64')] as const,
	);
	return {...rest, data: {...asMapping(rest['data']), ...Object.fromEntries(encoded)}};
};

/** Returns null for kinds that have no Pod spec. */
export const getPodSpecPath = (document: JsonValue): FieldPath | null => {
	const kind = textAt(document, 'kind') ?? '';
	if (['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Job'].includes(kind)) {
		return ['spec', 'template', 'spec'];
	}

	return kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec', 'template', 'spec'] : kind === 'Pod' ? ['spec'] : null;
};

/** Returns the path of each list item that has a `name`. */
export const listNamedItemPaths = (document: JsonValue, list: FieldPath): readonly FieldPath[] =>
	asList(lookupField(document, list)?.value).flatMap(item =>
		isMapping(item) && typeof item['name'] === 'string'
			? [[...list, {keys: [['name', item['name']] as const]}]]
			: [],
	);

export function listContainerPaths(
	document: JsonValue,
	lists = ['containers', 'initContainers'],
): readonly FieldPath[] {
	const podSpec = getPodSpecPath(document);
	return podSpec === null ? [] : lists.flatMap(list => listNamedItemPaths(document, [...podSpec, list]));
}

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
