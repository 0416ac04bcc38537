import {normalizeStatusMessage} from '../shared/format.ts';
import {getObjectField, getOwnField, getStringField, isApiObject, type ApiObject} from '../shared/json.ts';

/** An entry of `status.conditions`. Missing fields are empty strings. */
export type Condition = {
	readonly type: string;
	readonly status: string;
	readonly reason: string;
	readonly message: string;
};

/** Returns null if the field is missing or not an integer. The API server omits zero counts from a status. */
export const getIntegerField = (value: unknown, key: string): number | null => {
	const text = getStringField(value, key);
	const count = text === null || text.trim() === '' ? NaN : Number(text);
	return Number.isSafeInteger(count) ? count : null;
};

/** Returns the objects in an array field, or an empty array if the field is not an array. */
export const getObjectList = (value: unknown, key: string): readonly ApiObject[] => {
	const list = getOwnField(value, key);
	return Array.isArray(list) ? list.filter(isApiObject) : [];
};

/** Returns the strings in an array field, or an empty array if the field is not an array. */
export const getStringList = (value: unknown, key: string): readonly string[] => {
	const list = getOwnField(value, key);
	return Array.isArray(list) ? list.filter(item => typeof item === 'string') : [];
};

export const getSpec = (object: unknown): ApiObject => getObjectField(object, 'spec');

export const getResourceStatus = (object: unknown): ApiObject => getObjectField(object, 'status');

export const parseConditions = (list: readonly ApiObject[]): readonly Condition[] =>
	list.map(condition => ({
		type: getStringField(condition, 'type') ?? '',
		status: getStringField(condition, 'status') ?? '',
		reason: normalizeStatusMessage(getStringField(condition, 'reason')),
		message: normalizeStatusMessage(getStringField(condition, 'message')),
	}));

export const getConditions = (object: unknown): readonly Condition[] =>
	parseConditions(getObjectList(getResourceStatus(object), 'conditions'));

export const findCondition = (object: unknown, type: string): Condition | null =>
	getConditions(object).find(condition => condition.type === type) ?? null;

export const findConditionWithStatus = (
	object: unknown,
	type: string,
	status: 'True' | 'False' | 'Unknown',
): Condition | null => {
	const found = findCondition(object, type);
	return found !== null && hasStatus(found, status) ? found : null;
};

/** Ignores case, because an unquoted `True` in YAML is parsed as the boolean `true`. */
export const hasStatus = (condition: Condition, status: 'True' | 'False' | 'Unknown'): boolean =>
	condition.status.toLowerCase() === status.toLowerCase();

/** Returns milliseconds since the epoch, or null if the field is missing or not a valid time. */
export const getTimestampField = (value: unknown, key: string): number | null => {
	const time = Date.parse(getStringField(value, key) ?? '');
	return Number.isNaN(time) ? null : time;
};
