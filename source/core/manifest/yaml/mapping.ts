import {setOwnProperty} from '../../record/define-key.ts';
import type {JsonValue} from '../../record/types.ts';
import {formatFloatKey} from './float-key.ts';
import type {ScalarType} from './resolve.ts';

/** The original key types of each mapping that has a non-string key. */
export type KeyTypes = Map<object, Map<string, ScalarType>>;

export type PartialMapping = Record<string, JsonValue>;

/**
 * Converts a key to its JSON string. Returns null for keys that Helm rejects: null, collections and integers above
 * int64. `digits` is the exact form of an unsafe integer.
 */
export const stringifyMappingKey = (type: string, value: JsonValue, digits: string | null): string | null => {
	switch (type) {
		case 'string': {
			return value as string;
		}

		case 'integer':
		case 'boolean': {
			return digits ?? JSON.stringify(value);
		}

		case 'float': {
			return formatFloatKey(value as number);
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
export const setMappingKey = (types: KeyTypes, mapping: PartialMapping, key: {readonly text: string; readonly type: ScalarType}, value: JsonValue): boolean => {
	const {text, type} = key;
	const knownTypes = types.get(mapping);
	if (type === 'string' && knownTypes === undefined) {
		setOwnProperty(mapping, text, value);
		return true;
	}

	const previousType = Object.hasOwn(mapping, text) ? knownTypes?.get(text) ?? 'string' : type;
	types.set(mapping, (knownTypes ?? new Map<string, ScalarType>()).set(text, type));
	setOwnProperty(mapping, text, value);
	return previousType === type;
};

/**
 * As in Helm, merged keys override earlier keys, although the YAML spec lets explicit keys always win. Returns false if
 * a key is ambiguous.
 */
export const mergeMappingKeys = (types: KeyTypes, mapping: PartialMapping, source: Readonly<Record<string, JsonValue>>): boolean => {
	const knownTypes = types.get(source);
	return Object.entries(source).map(([text, value]) => setMappingKey(types, mapping, {text, type: knownTypes?.get(text) ?? 'string'}, value)).every(Boolean);
};
