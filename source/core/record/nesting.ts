import {defineKey} from './define-key.ts';
import {isList, type Mapping} from './json-kinds.ts';
import type {JsonValue} from './types.ts';

/** Helm accepts 10,000 levels, but printing that many would overflow the stack. Real charts use about a dozen. */
export const deepestShown = 500;

/** Replaces objects and arrays nested deeper than `levels` with null. */
export function cutBelow(value: JsonValue, levels: number): JsonValue {
	function cut(part: JsonValue, left: number): JsonValue {
		if (typeof part !== 'object' || part === null) {
			return part;
		}

		if (left === 0) {
			return null;
		}

		if (isList(part)) {
			const items: JsonValue[] = [];
			for (const item of part) {
				items.push(cut(item, left - 1));
			}

			return items;
		}

		const object: Record<string, JsonValue> = {};
		for (const [key, inner] of Object.entries(part)) {
			defineKey(object, key, cut(inner, left - 1));
		}

		return object;
	}

	return cut(value, levels);
}

const isDeeper = (value: JsonValue, levels: number): boolean => {
	if (typeof value !== 'object' || value === null) {
		return false;
	}

	if (levels === 0) {
		return true;
	}

	// Most values in a large mapping are scalars, so avoid the recursive call for them.
	const isInnerDeeper = (inner: JsonValue): boolean => typeof inner === 'object' && isDeeper(inner, levels - 1);
	if (isList(value)) {
		return value.some(item => isInnerDeeper(item));
	}

	const mapping = value as Mapping;
	return Object.keys(mapping).some(key => isInnerDeeper(mapping[key]!));
};

/** Returns a truncated copy if the value is too deep to display. API objects can be nested 10,000 levels deep. */
export const cutDeep = (value: JsonValue): JsonValue => isDeeper(value, deepestShown) ? cutBelow(value, deepestShown) : value;
