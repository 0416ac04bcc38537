import {formatFieldPath} from '../drift/path.ts';
import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {getKeySensitivity} from '../redact/secret-names.ts';
import {formatCount} from '../text/plural.ts';
import type {LostValue} from './lost-values.ts';

const maxInlineValueLength = 60;

const canPrintUnquoted = (text: string): boolean => text.length <= maxInlineValueLength && /^[\p{Letter}\p{Number}][\p{Letter}\p{Number}+,\-.\/:@_]*$/v.test(text);

const formatInlineString = (text: string): string | null => {
	if (canPrintUnquoted(text)) {
		return text;
	}

	return text.length > maxInlineValueLength || text.includes('\n') ? null : JSON.stringify(text);
};

/** Formats a value for use in a sentence. Returns null if it is too long. */
const formatInlineValue = (value: JsonValue): string | null => {
	if (isMapping(value)) {
		return Object.keys(value).length === 0 ? 'an empty map' : `a map with ${formatCount(Object.keys(value).length, 'key')}`;
	}

	if (isList(value)) {
		return value.length === 0 ? 'an empty list' : `a list of ${formatCount(value.length, 'item')}`;
	}

	return typeof value === 'string' ? formatInlineString(value) : String(value);
};

/** Whether any key in the path looks sensitive. Such values are never printed, regardless of the redactor. */
const isSensitivePath = (path: LostValue['path']): boolean => path.some(key => getKeySensitivity(key) !== 'none');

/**
 * Example: `replicas: 3 in revision 4; not set in revision 5, so the chart default 1 applies`. Sensitive and long
 * values are omitted.
 */
export const formatLostValue = ({path, before, after}: LostValue, oldRevision: number | null, newRevision: number | null): string => {
	const hidden = isSensitivePath(path);
	const [oldValue, newValue] = [hidden ? null : formatInlineValue(before), hidden || after === null ? null : formatInlineValue(after.value)];
	const beforeText = oldValue === null ? `set in revision ${oldRevision}` : `${oldValue} in revision ${oldRevision}`;
	const afterText = after === null ? 'and the chart has no default' : (newValue === null ? 'so the chart default applies' : `so the chart default ${newValue} applies`);
	return `${formatFieldPath(path)}: ${beforeText}; not set in revision ${newRevision}, ${afterText}`;
};
