import {setOwnProperty} from '../record/define-key.ts';
import {isList} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {ScalarNode, DocumentNode} from './tree.ts';

/** Values nested more deeply are redacted as plain text. */
const maxJsonTreeDepth = 200;

const getJsonScalarKind = (value: JsonValue): ScalarNode['kind'] => {
	if (typeof value === 'string') {
		return 'string';
	}

	return typeof value === 'number' ? 'number' : 'other';
};

/**
 * Converts JSON to a tree. Scalars are numbered in traversal order so that `replaceJsonScalars` can find them again.
 */
export function buildJsonTree(value: JsonValue): DocumentNode {
	let id = 0;
	const createScalarNode = (text: string, kind: ScalarNode['kind']): DocumentNode => ({type: 'leaf', text, kind, id: id++});

	function convert(node: JsonValue, depth: number): DocumentNode {
		if (typeof node !== 'object' || node === null) {
			return createScalarNode(String(node), getJsonScalarKind(node));
		}

		if (depth > maxJsonTreeDepth) {
			return createScalarNode(JSON.stringify(node), 'string');
		}

		if (isList(node)) {
			const items: DocumentNode[] = [];
			for (const item of node) {
				items.push(convert(item, depth + 1));
			}

			return {type: 'list', items};
		}

		const entries: Array<readonly [string, DocumentNode]> = [];
		for (const [key, child] of Object.entries(node)) {
			entries.push([key, convert(child, depth + 1)]);
		}

		return {type: 'map', entries};
	}

	return convert(value, 0);
}

/** Returns the value with scalars replaced. `replacements` is keyed by the IDs that `buildJsonTree` assigns. */
export function replaceJsonScalars(value: JsonValue, replacements: ReadonlyMap<number, string>): JsonValue {
	let id = 0;

	function convert(node: JsonValue, depth: number): JsonValue {
		if (typeof node !== 'object' || node === null || depth > maxJsonTreeDepth) {
			return replacements.get(id++) ?? node;
		}

		if (isList(node)) {
			const items: JsonValue[] = [];
			for (const item of node) {
				items.push(convert(item, depth + 1));
			}

			return items;
		}

		const object: Record<string, JsonValue> = {};
		for (const [key, child] of Object.entries(node)) {
			setOwnProperty(object, key, convert(child, depth + 1));
		}

		return object;
	}

	return replacements.size === 0 ? value : convert(value, 0);
}
