import {isScalar} from 'yaml';
import {joinWithAnd} from '../ledger/words.ts';
import {parseDuration} from '../text/parse-duration.ts';
import {suggestClosestMatch} from '../text/suggest.ts';
import {reportWrongType, type ConfigReader} from './read.ts';
import type {ConfigSource, ConfigField} from './source.ts';

/** Returns undefined if the node is empty or is not a scalar. */
const getScalarValue = ({node}: ConfigField, {resolved}: ConfigSource): unknown => {
	const found = resolved(node);
	return isScalar(found) ? found.value ?? undefined : undefined;
};

/** In YAML 1.2, `yes`, `no`, `on` and `off` are strings, not booleans. */
export const readConfigBoolean: ConfigReader<boolean> = (field, source) => {
	const value = getScalarValue(field, source);
	return typeof value === 'boolean' ? value : reportWrongType(field, source.resolved(field.node), 'true or false', source);
};

export const readConfigCount: ConfigReader<number> = (field, source) => {
	const value = getScalarValue(field, source);
	if (typeof value !== 'number') {
		return reportWrongType(field, source.resolved(field.node), 'a number', source);
	}

	// The upper bound matches that of the command-line flag.
	return Number.isSafeInteger(value) && value >= 0 && value <= 999_999
		? value
		: source.fault(field.at, `${field.name} is ${value}; expected an integer from 0 to 999999`);
};

const expectedDurationFormat = 'a duration with units, such as 90s, 5m or 1h30m';

/** Reads a Go duration and returns seconds. As in Go, only 0 may omit the unit. */
export const readConfigDuration: ConfigReader<number> = (field, source) => {
	const value = getScalarValue(field, source);
	if (typeof value !== 'string' && typeof value !== 'number') {
		return reportWrongType(field, source.resolved(field.node), expectedDurationFormat, source);
	}

	const text = String(value);
	const seconds = parseDuration(text);
	if (seconds !== null) {
		return seconds;
	}

	return text.startsWith('-')
		? source.fault(field.at, `${field.name} is ${text}, which is negative; expected ${expectedDurationFormat}`)
		: source.fault(field.at, `${field.name} is ${typeof value === 'number' ? `the number ${text}` : JSON.stringify(text)}; expected ${expectedDurationFormat}`);
};

export const createEnumReader = <T extends string>(choices: readonly T[]): ConfigReader<T> => (field, source) => {
	const value = getScalarValue(field, source);
	const found = choices.find(choice => choice === value);
	if (found !== undefined) {
		return found;
	}

	const expected = `one of ${joinWithAnd(choices)}`;
	if (typeof value !== 'string') {
		return reportWrongType(field, source.resolved(field.node), expected, source);
	}

	const suggestion = suggestClosestMatch(value, choices);
	return source.fault(field.at, `${field.name} is ${JSON.stringify(value)}; expected ${expected}${suggestion === null ? '' : `. Did you mean ${suggestion}?`}`);
};
