import type {JsonValue} from './types.ts';

/** Sets a key safely: a plain assignment to `__proto__` would change the prototype instead. */
export const setOwnProperty = (mapping: Record<string, JsonValue>, key: string, value: JsonValue): void => {
	if (key === '__proto__') {
		Object.defineProperty(mapping, key, {value, enumerable: true, configurable: true, writable: true});
	} else {
		mapping[key] = value;
	}
};
