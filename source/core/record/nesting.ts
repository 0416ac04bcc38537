import {setOwnProperty} from './define-key.ts';
import {isList, type Mapping} from './json-kinds.ts';
import type {JsonValue} from './types.ts';

/** Helm accepts 10,000 levels, but printing that many would overflow the stack. Real charts use about a dozen. */
export const maxDisplayDepth = 500;

/** Replaces objects and arrays nested deeper than `levels` with null. */
export function truncateToDepth(value: JsonValue, levels: number): JsonValue {
	function truncate(part: JsonValue, remainingLevels: number): JsonValue {
		if (typeof part !== 'object' || part === null) {
			return part;
		}

		if (remainingLevels === 0) {
			return null;
		}

		if (isList(part)) {
			const items: JsonValue[] = [];
			for (const item of part) {
				items.push(truncate(item, remainingLevels - 1));
			}

			return items;
		}

		const object: Record<string, JsonValue> = {};
		for (const [key, child] of Object.entries(part)) {
			setOwnProperty(object, key, truncate(child, remainingLevels - 1));
		}

		return object;
	}

	return truncate(value, levels);
}

const exceedsDepth = (value: JsonValue, levels: number): boolean => {
	if (typeof value !== 'object' || value === null) {
		return false;
	}

	if (levels === 0) {
		return true;
	}

	// Most values in a large mapping are scalars, so avoid the recursive call for them.
	const isChildTooDeep = (child: JsonValue): boolean => typeof child === 'object' && exceedsDepth(child, levels - 1);
	if (isList(value)) {
		return value.some(item => isChildTooDeep(item));
	}

	const mapping = value as Mapping;
	return Object.keys(mapping).some(key => isChildTooDeep(mapping[key]!));
};

/** Returns a truncated copy if the value is too deep to display. API objects can be nested 10,000 levels deep. */
export const truncateToDisplayDepth = (value: JsonValue): JsonValue => exceedsDepth(value, maxDisplayDepth) ? truncateToDepth(value, maxDisplayDepth) : value;
