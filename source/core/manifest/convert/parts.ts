import {isList, isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';

/** Returns an empty mapping if the field is missing or has another type. */
export const getChildMapping = (value: Mapping, key: string): Mapping => {
	const child = value[key];
	return isMapping(child) ? child : {};
};

/** Returns an empty list if the field is missing or has another type. */
export const getChildList = (value: Mapping, key: string): readonly JsonValue[] => {
	const child = value[key];
	return child !== undefined && isList(child) ? child : [];
};

/** Returns a copy with one key set, preserving key order. An undefined value removes the key. */
export const withKey = (value: Mapping, key: string, next: JsonValue | undefined): Mapping => next === undefined
	? Object.fromEntries(Object.entries(value).filter(([name]) => name !== key))
	: {...value, [key]: next};

/** Returns a copy with one key renamed, preserving key order. */
export const renameKey = (value: Mapping, from: string, to: string): Mapping =>
	Object.fromEntries(Object.entries(value).map(([name, child]) => [name === from ? to : name, child]));

/** Transforms each mapping in a list field and leaves other items unchanged. */
export const mapListField = (value: Mapping, key: string, transform: (item: Mapping, index: number) => Mapping): Mapping => isList(value[key] ?? null)
	? {...value, [key]: getChildList(value, key).map((item, index) => isMapping(item) ? transform(item, index) : item)}
	: value;
