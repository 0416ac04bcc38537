import type {JsonValue} from '../../record/types.ts';
import {linesOf} from '../read-document.ts';
import {readYaml} from '../read-yaml.ts';

/** Whether a string needs no quotes in either block or flow context. For example, `y` needs them in Helm's YAML 1.1. */
const isPlain = (text: string): boolean => {
	if (!/^[\w.][\w\-.\/]*$/v.test(text)) {
		return false;
	}

	const read = readYaml(linesOf(text));
	return read.ok && read.value === text;
};

/** Serializes a scalar in the quoting style of the text it replaces, adding quotes if necessary. */
export const writeScalar = (value: JsonValue, old: string): string => {
	if (typeof value !== 'string') {
		return JSON.stringify(value);
	}

	if (old.startsWith('\'') && !/\p{Control}/v.test(value)) {
		return `'${value.replaceAll('\'', '\'\'')}'`;
	}

	return !old.startsWith('"') && isPlain(value) ? value : JSON.stringify(value);
};
