import {defineKey} from '../record/define-key.ts';
import {isList} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Leaf, Tree} from './tree.ts';

/** Values nested more deeply are redacted as plain text. */
const deepest = 200;

const kindOf = (value: JsonValue): Leaf['kind'] => {
	if (typeof value === 'string') {
		return 'string';
	}

	return typeof value === 'number' ? 'number' : 'other';
};

/**
 * Converts JSON to a tree. Scalars are numbered in traversal order so that `replaceJsonScalars` can find them again.
 */
export function treeOfJson(value: JsonValue): Tree {
	let id = 0;
	const leafOf = (text: string, kind: Leaf['kind']): Tree => ({type: 'leaf', text, kind, id: id++});

	function convert(part: JsonValue, depth: number): Tree {
		if (typeof part !== 'object' || part === null) {
			return leafOf(String(part), kindOf(part));
		}

		if (depth > deepest) {
			return leafOf(JSON.stringify(part), 'string');
		}

		if (isList(part)) {
			const items: Tree[] = [];
			for (const item of part) {
				items.push(convert(item, depth + 1));
			}

			return {type: 'list', items};
		}

		const entries: Array<readonly [string, Tree]> = [];
		for (const [key, inner] of Object.entries(part)) {
			entries.push([key, convert(inner, depth + 1)]);
		}

		return {type: 'map', entries};
	}

	return convert(value, 0);
}

/** Returns the value with scalars replaced. `replacements` is keyed by the IDs that `buildJsonTree` assigns. */
export function replaceInJson(value: JsonValue, replacements: ReadonlyMap<number, string>): JsonValue {
	let id = 0;

	function convert(part: JsonValue, depth: number): JsonValue {
		if (typeof part !== 'object' || part === null || depth > deepest) {
			return replacements.get(id++) ?? part;
		}

		if (isList(part)) {
			const items: JsonValue[] = [];
			for (const item of part) {
				items.push(convert(item, depth + 1));
			}

			return items;
		}

		const object: Record<string, JsonValue> = {};
		for (const [key, inner] of Object.entries(part)) {
			defineKey(object, key, convert(inner, depth + 1));
		}

		return object;
	}

	return replacements.size === 0 ? value : convert(value, 0);
}
