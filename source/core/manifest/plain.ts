/** Strict field accessors. Unlike in hand-written input, numbers in a manifest are never coerced to strings. */
import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';

const getOwnField = (value: Mapping, key: string): JsonValue => Object.hasOwn(value, key) ? value[key]! : null;

export const getManifestString = (value: Mapping, key: string): string | null => {
	const child = getOwnField(value, key);
	return typeof child === 'string' && child !== '' ? child : null;
};

/** Keeps only the entries whose value is a string. */
export const getManifestStringMap = (value: Mapping, key: string): Readonly<Record<string, string>> => {
	const child = getOwnField(value, key);
	return isMapping(child) ? Object.fromEntries(Object.entries(child).filter((entry): entry is [string, string] => typeof entry[1] === 'string')) : {};
};
