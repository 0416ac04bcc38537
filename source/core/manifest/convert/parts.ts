import {isList, isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';

/** Returns an empty mapping if the field is missing or has another type. */
export const mappingAt = (value: Mapping, key: string): Mapping => {
	const inner = value[key];
	return isMapping(inner) ? inner : {};
};

/** Returns an empty list if the field is missing or has another type. */
export const itemsAt = (value: Mapping, key: string): readonly JsonValue[] => {
	const inner = value[key];
	return inner !== undefined && isList(inner) ? inner : [];
};

/** Returns a copy with one key set, preserving key order. An undefined value removes the key. */
export const withKey = (value: Mapping, key: string, next: JsonValue | undefined): Mapping => next === undefined
	? Object.fromEntries(Object.entries(value).filter(([name]) => name !== key))
	: {...value, [key]: next};

/** Returns a copy with one key renamed, preserving key order. */
export const renamed = (value: Mapping, from: string, to: string): Mapping =>
	Object.fromEntries(Object.entries(value).map(([name, inner]) => [name === from ? to : name, inner]));

/** Transforms each mapping in a list field and leaves other items unchanged. */
export const eachAt = (value: Mapping, key: string, change: (item: Mapping, index: number) => Mapping): Mapping => isList(value[key] ?? null)
	? {...value, [key]: itemsAt(value, key).map((item, index) => isMapping(item) ? change(item, index) : item)}
	: value;
