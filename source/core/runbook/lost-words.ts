import {printPath} from '../drift/path.ts';
import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {nameClass} from '../redact/secret-names.ts';
import {counted} from '../text/plural.ts';
import type {LostValue} from './lost-values.ts';

const most = 60;

const isPlain = (text: string): boolean => text.length <= most && /^[\p{Letter}\p{Number}][\p{Letter}\p{Number}+,\-.\/:@_]*$/v.test(text);

const textInWords = (text: string): string | null => {
	if (isPlain(text)) {
		return text;
	}

	return text.length > most || text.includes('\n') ? null : JSON.stringify(text);
};

/** Formats a value for use in a sentence. Returns null if it is too long. */
const inWords = (value: JsonValue): string | null => {
	if (isMapping(value)) {
		return Object.keys(value).length === 0 ? 'an empty map' : `a map with ${counted(Object.keys(value).length, 'key')}`;
	}

	if (isList(value)) {
		return value.length === 0 ? 'an empty list' : `a list of ${counted(value.length, 'item')}`;
	}

	return typeof value === 'string' ? textInWords(value) : String(value);
};

/** Whether any key in the path looks sensitive. Such values are never printed, regardless of the redactor. */
const isSecret = (path: LostValue['path']): boolean => path.some(key => nameClass(key) !== 'none');

/**
 * Example: `replicas: 3 in revision 4; not set in revision 5, so the chart default 1 applies`. Sensitive and long
 * values are omitted.
 */
export const lostInWords = ({path, before, after}: LostValue, given: number | null, missing: number | null): string => {
	const hidden = isSecret(path);
	const [old, now] = [hidden ? null : inWords(before), hidden || after === null ? null : inWords(after.value)];
	const was = old === null ? `set in revision ${given}` : `${old} in revision ${given}`;
	const is = after === null ? 'and the chart has no default' : (now === null ? 'so the chart default applies' : `so the chart default ${now} applies`);
	return `${printPath(path)}: ${was}; not set in revision ${missing}, ${is}`;
};
