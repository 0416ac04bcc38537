import {defineKey} from '../../record/define-key.ts';
import type {JsonValue} from '../../record/types.ts';
import {floatKey} from './float-key.ts';
import type {ScalarType} from './resolve.ts';

/** The original key types of each mapping that has a non-string key. */
export type KeyTypes = Map<object, Map<string, ScalarType>>;

export type Draft = Record<string, JsonValue>;

/**
 * Converts a key to its JSON string. Returns null for keys that Helm rejects: null, collections and integers above
 * int64. `digits` is the exact form of an unsafe integer.
 */
export const keyText = (type: string, value: JsonValue, digits: string | null): string | null => {
	switch (type) {
		case 'string': {
			return value as string;
		}

		case 'integer':
		case 'boolean': {
			return digits ?? JSON.stringify(value);
		}

		case 'float': {
			return floatKey(value as number);
		}

		default: {
			return null;
		}
	}
};

/**
 * The last duplicate wins. Returns false if a key of another type has the same string form, such as `1` and `"1"`,
 * because Helm then picks one at random.
 */
export const setKey = (types: KeyTypes, draft: Draft, key: {readonly text: string; readonly type: ScalarType}, value: JsonValue): boolean => {
	const {text, type} = key;
	const known = types.get(draft);
	if (type === 'string' && known === undefined) {
		defineKey(draft, text, value);
		return true;
	}

	const before = Object.hasOwn(draft, text) ? known?.get(text) ?? 'string' : type;
	types.set(draft, (known ?? new Map<string, ScalarType>()).set(text, type));
	defineKey(draft, text, value);
	return before === type;
};

/**
 * As in Helm, merged keys override earlier keys, although the YAML spec lets explicit keys always win. Returns false if
 * a key is ambiguous.
 */
export const merge = (types: KeyTypes, draft: Draft, source: Readonly<Record<string, JsonValue>>): boolean => {
	const known = types.get(source);
	return Object.entries(source).map(([text, value]) => setKey(types, draft, {text, type: known?.get(text) ?? 'string'}, value)).every(Boolean);
};
