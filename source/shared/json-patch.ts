import {lookupSegment, type FieldLookup} from './field-path.ts';
import {isJsonEqual, isList, isMapping, omitKeys, type JsonValue, type Mapping} from './json.ts';

/** The subset of JSON Patch (RFC 6902) that this tool sends. Paths are JSON Pointers (RFC 6901). */
export type JsonPatchOperation =
	| {readonly op: 'test'; readonly path: string; readonly value: JsonValue}
	| {readonly op: 'add' | 'replace'; readonly path: string; readonly value: JsonValue}
	| {readonly op: 'remove'; readonly path: string};

export type JsonPatch = readonly JsonPatchOperation[];

/** Builds an escaped JSON Pointer such as `/metadata/annotations/meta.helm.sh~1release-name`. */
export const toJsonPointer = (keys: ReadonlyArray<string | number>): string =>
	keys.map(key => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

export const splitJsonPointer = (pointer: string): readonly string[] =>
	pointer === ''
		? []
		: pointer
				.slice(1)
				.split('/')
				.map(key => key.replaceAll('~1', '/').replaceAll('~0', '~'));

const parseListIndex = (list: readonly JsonValue[], key: string): number =>
	/^(?:0|[1-9]\d*)$/u.test(key) && Number(key) < list.length ? Number(key) : -1;

const getChildValue = (value: JsonValue, key: string): FieldLookup =>
	lookupSegment(value, isList(value) ? parseListIndex(value, key) : key);

/** Returns null if the path does not exist. The value is wrapped because it can itself be null. */
export const resolveJsonPointer = (root: JsonValue, pointer: string): FieldLookup => {
	let found: FieldLookup = {value: root};
	for (const key of splitJsonPointer(pointer)) {
		found = found === null ? null : getChildValue(found.value, key);
	}

	return found;
};

type JsonPatchEdit = {readonly op: 'add' | 'replace'; readonly value: JsonValue} | {readonly op: 'remove'};

const applyListEdit = (list: readonly JsonValue[], key: string, edit: JsonPatchEdit): JsonValue | undefined => {
	const position =
		edit.op === 'add' && (key === '-' || key === String(list.length)) ? list.length : parseListIndex(list, key);
	return position === -1
		? undefined
		: list.toSpliced(position, edit.op === 'add' ? 0 : 1, ...(edit.op === 'remove' ? [] : [edit.value]));
};

const applyMappingEdit = (mapping: Mapping, key: string, edit: JsonPatchEdit): JsonValue | undefined => {
	if (!Object.hasOwn(mapping, key) && edit.op !== 'add') {
		return undefined;
	}

	return edit.op === 'remove' ? omitKeys(mapping, [key]) : {...mapping, [key]: edit.value};
};

/** Returns an edited copy, or undefined if the path does not exist. */
const applyEditAtPath = (value: JsonValue, keys: readonly string[], edit: JsonPatchEdit): JsonValue | undefined => {
	const [key, ...rest] = keys;
	if (key === undefined) {
		return edit.op === 'remove' ? undefined : edit.value;
	}

	const found = rest.length === 0 ? null : getChildValue(value, key);
	const editedChild = found === null ? undefined : applyEditAtPath(found.value, rest, edit);
	if (rest.length > 0 && editedChild === undefined) {
		return undefined;
	}

	const effectiveEdit: JsonPatchEdit = editedChild === undefined ? edit : {op: 'replace', value: editedChild};
	return isList(value)
		? applyListEdit(value, key, effectiveEdit)
		: isMapping(value)
			? applyMappingEdit(value, key, effectiveEdit)
			: undefined;
};

/** The patched document, or the first operation that failed. */
type JsonPatchResult =
	| {readonly ok: true; readonly value: JsonValue}
	| {readonly ok: false; readonly failed: JsonPatchOperation};

/** Applies a JSON Patch atomically, as the API server does (RFC 6902). */
export const applyJsonPatch = (document: JsonValue, patch: JsonPatch): JsonPatchResult => {
	let value = document;
	for (const operation of patch) {
		if (operation.op === 'test') {
			const found = resolveJsonPointer(value, operation.path);
			if (found === null || !isJsonEqual(found.value, operation.value)) {
				return {ok: false, failed: operation};
			}

			continue;
		}

		const changed = applyEditAtPath(value, splitJsonPointer(operation.path), operation);
		if (changed === undefined) {
			return {ok: false, failed: operation};
		}

		value = changed;
	}

	return {ok: true, value};
};
