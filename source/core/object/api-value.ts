/** Unvalidated data from the API server or from a file. */

export type ApiObject = Readonly<Record<string, unknown>>;

export const isApiObject = (value: unknown): value is ApiObject => typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns an empty object if the key is missing or its value is not an object. */
export const objectAt = (value: ApiObject, key: string): ApiObject => {
	const inner = Object.hasOwn(value, key) ? value[key] : null;
	return isApiObject(inner) ? inner : {};
};

/**
 * Converts numbers and booleans to strings, because handwritten YAML often omits quotes. Returns null for other types.
 */
export const textAt = (value: ApiObject, key: string): string | null => {
	const inner = Object.hasOwn(value, key) ? value[key] : null;
	return typeof inner === 'string' ? inner : ((typeof inner === 'number' || typeof inner === 'boolean') ? String(inner) : null);
};

export const filledTextAt = (value: ApiObject, key: string): string | null => {
	const text = textAt(value, key);
	return text === '' ? null : text;
};

const areTexts = (value: ApiObject): value is Readonly<Record<string, string>> => Object.values(value).every(inner => typeof inner === 'string');

/**
 * Reads a string map such as labels, preserving keys like `__proto__`. Avoids a copy if all values are already strings.
 */
export const textsAt = (value: ApiObject, key: string): Readonly<Record<string, string>> => {
	const inner = objectAt(value, key);
	return areTexts(inner) ? inner : Object.fromEntries(Object.keys(inner).map(name => [name, textAt(inner, name)] as const).filter((entry): entry is readonly [string, string] => entry[1] !== null));
};
