/** Strict field accessors. Unlike in hand-written input, numbers in a manifest are never coerced to strings. */
import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';

const valueAt = (value: Mapping, key: string): JsonValue => Object.hasOwn(value, key) ? value[key]! : null;

export const filledStringAt = (value: Mapping, key: string): string | null => {
	const inner = valueAt(value, key);
	return typeof inner === 'string' && inner !== '' ? inner : null;
};

/** Keeps only the entries whose value is a string. */
export const stringsAt = (value: Mapping, key: string): Readonly<Record<string, string>> => {
	const inner = valueAt(value, key);
	return isMapping(inner) ? Object.fromEntries(Object.entries(inner).filter((entry): entry is [string, string] => typeof entry[1] === 'string')) : {};
};
