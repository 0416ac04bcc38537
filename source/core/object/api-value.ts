/** Unvalidated data from the API server or from a file. */

export type ApiObject = Readonly<Record<string, unknown>>;

export const isApiObject = (value: unknown): value is ApiObject => typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns an empty object if the key is missing or its value is not an object. */
export const getObjectField = (value: ApiObject, key: string): ApiObject => {
	const field = Object.hasOwn(value, key) ? value[key] : null;
	return isApiObject(field) ? field : {};
};

/**
 * Converts numbers and booleans to strings, because handwritten YAML often omits quotes. Returns null for other types.
 */
export const getStringField = (value: ApiObject, key: string): string | null => {
	const field = Object.hasOwn(value, key) ? value[key] : null;
	return typeof field === 'string' ? field : ((typeof field === 'number' || typeof field === 'boolean') ? String(field) : null);
};

export const getNonEmptyStringField = (value: ApiObject, key: string): string | null => {
	const text = getStringField(value, key);
	return text === '' ? null : text;
};

const isStringMap = (value: ApiObject): value is Readonly<Record<string, string>> => Object.values(value).every(field => typeof field === 'string');

/**
 * Reads a string map such as labels, preserving keys like `__proto__`. Avoids a copy if all values are already strings.
 */
export const getStringMapField = (value: ApiObject, key: string): Readonly<Record<string, string>> => {
	const field = getObjectField(value, key);
	return isStringMap(field) ? field : Object.fromEntries(Object.keys(field).map(name => [name, getStringField(field, name)] as const).filter((entry): entry is readonly [string, string] => entry[1] !== null));
};
