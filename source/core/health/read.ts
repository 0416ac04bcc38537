import {isApiObject, objectAt, textAt, type ApiObject} from '../object/api-value.ts';
import {tidy} from './words.ts';

/** An entry of `status.conditions`. Missing fields are empty strings. */
export type Condition = {readonly type: string; readonly status: string; readonly reason: string; readonly message: string};

/** Returns null if the field is missing or not an integer. The API server omits zero counts from a status. */
export const countAt = (value: ApiObject, key: string): number | null => {
	const text = textAt(value, key);
	const count = text === null || text.trim() === '' ? NaN : Number(text);
	return Number.isSafeInteger(count) ? count : null;
};

/** Returns the objects in an array field, or an empty array if the field is not an array. */
export const objectsAt = (value: ApiObject, key: string): readonly ApiObject[] => {
	const list = Object.hasOwn(value, key) ? value[key] : null;
	return Array.isArray(list) ? list.filter(isApiObject) : [];
};

/** Returns the strings in an array field, or an empty array if the field is not an array. */
export const textListAt = (value: ApiObject, key: string): readonly string[] => {
	const list = Object.hasOwn(value, key) ? value[key] : null;
	return Array.isArray(list) ? list.filter(item => typeof item === 'string') : [];
};

export const specOf = (object: ApiObject): ApiObject => objectAt(object, 'spec');

export const statusOf = (object: ApiObject): ApiObject => objectAt(object, 'status');

export const conditionsIn = (list: readonly ApiObject[]): readonly Condition[] => list.map(condition => ({
	type: textAt(condition, 'type') ?? '',
	status: textAt(condition, 'status') ?? '',
	reason: tidy(textAt(condition, 'reason')),
	message: tidy(textAt(condition, 'message')),
}));

export const conditionsOf = (object: ApiObject): readonly Condition[] => conditionsIn(objectsAt(statusOf(object), 'conditions'));

export const conditionOf = (object: ApiObject, type: string): Condition | null => conditionsOf(object).find(condition => condition.type === type) ?? null;

export const conditionWith = (object: ApiObject, type: string, status: 'True' | 'False' | 'Unknown'): Condition | null => {
	const found = conditionOf(object, type);
	return found !== null && hasStatus(found, status) ? found : null;
};

/** Ignores case, because an unquoted `True` in YAML is parsed as the boolean `true`. */
export const hasStatus = (condition: Condition, status: 'True' | 'False' | 'Unknown'): boolean => condition.status.toLowerCase() === status.toLowerCase();

/** Returns milliseconds since the epoch, or null if the field is missing or not a valid time. */
export const timeAt = (value: ApiObject, key: string): number | null => {
	const time = Date.parse(textAt(value, key) ?? '');
	return Number.isNaN(time) ? null : time;
};
