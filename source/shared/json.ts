/** Unvalidated data from the API server or from a file. */

export type ApiObject = Readonly<Record<string, unknown>>;

export const isApiObject = (value: unknown): value is ApiObject =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns null if the value is not an object or does not have the key itself. */
export function getOwnField(value: JsonValue | undefined, key: string): JsonValue;
export function getOwnField(value: unknown, key: string): unknown;
export function getOwnField(value: unknown, key: string): unknown {
	return isApiObject(value) && Object.hasOwn(value, key) ? value[key] : null;
}

/** Returns an empty object if the key is missing or its value is not an object. */
export const getObjectField = (value: unknown, key: string): ApiObject => {
	const field = getOwnField(value, key);
	return isApiObject(field) ? field : {};
};

/**
 * Converts numbers and booleans to strings, because handwritten YAML often omits quotes. Returns null for other types.
 */
export const getStringField = (value: unknown, key: string): string | null => {
	const field = getOwnField(value, key);
	return typeof field === 'string' || typeof field === 'number' || typeof field === 'boolean' ? String(field) : null;
};

export const getNonEmptyStringField = (value: unknown, key: string): string | null =>
	asNonEmptyString(getStringField(value, key));

const isStringMap = (value: ApiObject): value is Readonly<Record<string, string>> =>
	Object.values(value).every(field => typeof field === 'string');

/**
 * Reads a string map such as labels, preserving keys like `__proto__`. Avoids a copy if all values are already strings.
 */
export const getStringMapField = (value: unknown, key: string): Readonly<Record<string, string>> => {
	const field = getObjectField(value, key);
	return isStringMap(field)
		? field
		: Object.fromEntries(
				Object.keys(field)
					.map(name => [name, getStringField(field, name)] as const)
					.filter((entry): entry is readonly [string, string] => entry[1] !== null),
			);
};

/** A parsed JSON value. Parsing loses precision above 2^53 and reorders integer-like keys. */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | {readonly [key: string]: JsonValue};

/** Sets a key safely: a plain assignment to `__proto__` would change the prototype instead. */
export const setOwnProperty = (mapping: Record<string, JsonValue>, key: string, value: JsonValue): void => {
	if (key === '__proto__') {
		Object.defineProperty(mapping, key, {value, enumerable: true, configurable: true, writable: true});
	} else {
		mapping[key] = value;
	}
};

export type Mapping = Readonly<Record<string, JsonValue>>;

export const isMapping = (value: JsonValue | undefined): value is Mapping =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

export const isList = (value: JsonValue): value is readonly JsonValue[] => Array.isArray(value);

export const asMapping = (value: JsonValue | undefined): Mapping => (isMapping(value) ? value : {});

export const asList = (value: JsonValue = null): readonly JsonValue[] => (isList(value) ? value : []);

export const asNonEmptyString = (value: unknown): string | null =>
	typeof value === 'string' && value !== '' ? value : null;

export const getChildMapping = (value: JsonValue, key: string): Mapping => asMapping(getOwnField(value, key));

export const omitKeys = <T>(mapping: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
	Object.fromEntries(Object.entries(mapping).filter(([key]) => !keys.includes(key)));

export const isEmptyMapping = (value: JsonValue | undefined): boolean =>
	isMapping(value) && Object.keys(value).length === 0;

export const mapChildren = (value: Mapping | readonly JsonValue[], map: (child: JsonValue) => JsonValue): JsonValue =>
	isList(value)
		? value.map(item => map(item))
		: Object.fromEntries(Object.entries(value).map(([key, child]) => [key, map(child)]));

/** Helm accepts 10,000 levels, but printing that many would overflow the stack. Real charts use about a dozen. */
export const maxDisplayDepth = 500;

/** Replaces objects and arrays nested deeper than `levels` with null. */
export function truncateToDepth(value: JsonValue, levels: number): JsonValue {
	if (typeof value !== 'object' || value === null) {
		return value;
	}

	if (levels === 0) {
		return null;
	}

	return mapChildren(value, child => truncateToDepth(child, levels - 1));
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
export const truncateToDisplayDepth = (value: JsonValue): JsonValue =>
	exceedsDepth(value, maxDisplayDepth) ? truncateToDepth(value, maxDisplayDepth) : value;

/** Returns null instead of throwing if the text is not valid JSON. */
export const parseJson = (text: string): JsonValue => {
	try {
		return JSON.parse(text) as JsonValue;
	} catch {
		return null;
	}
};

/** Deep equality that ignores key order and prototypes. 0 equals -0, and NaN (`.nan` in YAML) equals itself. */
export const isJsonEqual = (left: JsonValue, right: JsonValue): boolean => {
	if (isMapping(left) && isMapping(right)) {
		const keys = Object.keys(left);
		return (
			keys.length === Object.keys(right).length &&
			keys.every(key => Object.hasOwn(right, key) && isJsonEqual(left[key]!, right[key]!))
		);
	}

	return isList(left) && isList(right)
		? left.length === right.length && left.every((item, index) => isJsonEqual(item, right[index]!))
		: left === right || Object.is(left, right);
};

/**
 * Checks that `actual` has every field of `expected`. Extra keys and expected nulls are ignored; lists must have the
 * same length.
 */
export const isJsonSuperset = (actual: JsonValue, expected: JsonValue): boolean => {
	if (isMapping(expected)) {
		return (
			isMapping(actual) &&
			Object.keys(expected).every(
				name =>
					expected[name] === null ||
					(Object.hasOwn(actual, name) && isJsonSuperset(actual[name]!, expected[name]!)),
			)
		);
	}

	return isList(expected)
		? isList(actual) &&
				actual.length === expected.length &&
				expected.every((item, index) => isJsonSuperset(actual[index]!, item))
		: actual === expected;
};
