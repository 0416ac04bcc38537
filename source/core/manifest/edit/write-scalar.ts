import type {JsonValue} from '../../record/types.ts';
import {ensureTrailingNewline} from '../read-document.ts';
import {parseHelmYaml} from '../read-yaml.ts';

/** Whether a string needs no quotes in either block or flow context. For example, `y` needs them in Helm's YAML 1.1. */
const isSafeUnquoted = (text: string): boolean => {
	if (!/^[\w.][\w\-.\/]*$/v.test(text)) {
		return false;
	}

	const parsed = parseHelmYaml(ensureTrailingNewline(text));
	return parsed.ok && parsed.value === text;
};

/** Serializes a scalar in the quoting style of the text it replaces, adding quotes if necessary. */
export const writeScalar = (value: JsonValue, originalText: string): string => {
	if (typeof value !== 'string') {
		return JSON.stringify(value);
	}

	if (originalText.startsWith('\'') && !/\p{Control}/v.test(value)) {
		return `'${value.replaceAll('\'', '\'\'')}'`;
	}

	return !originalText.startsWith('"') && isSafeUnquoted(value) ? value : JSON.stringify(value);
};
