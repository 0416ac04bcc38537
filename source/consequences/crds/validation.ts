import {asList, getOwnField, isJsonEqual, isList, isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';
import {matchesPattern} from './pattern.ts';
import {getDefault, hasField, joinPath, type SchemaNode} from './schema.ts';

/** Returns whether the value is valid, or null if that is unknown. */
type Check = (value: JsonValue, argument: JsonValue, schema: Mapping) => boolean | null;

function hasType(value: JsonValue, type: JsonValue): boolean {
	if (type === 'integer') {
		return Number.isInteger(value);
	}

	return type === '' || type === (isList(value) ? 'array' : typeof value);
}

const getNumber = (value: JsonValue): number | null => (typeof value === 'number' ? value : null);
const countCharacters = (value: JsonValue): number | null =>
	typeof value === 'string' ? (value.match(/./gsu)?.length ?? 0) : null;
const countItems = (value: JsonValue): number | null => (isList(value) ? value.length : null);
const countProperties = (value: JsonValue): number | null =>
	isMapping(value) ? Object.values(value).filter(field => field !== null).length : null;

/** A bound does not apply to values of other types. */
const atLeast =
	(measure: (value: JsonValue) => number | null): Check =>
	(value, bound) =>
		(measure(value) ?? Infinity) >= Number(bound);

const atMost =
	(measure: (value: JsonValue) => number | null): Check =>
	(value, bound) =>
		(measure(value) ?? -Infinity) <= Number(bound);

const notChecked: Check = () => null;

const checks: Readonly<Record<string, Check>> = {
	type: hasType,
	'x-kubernetes-int-or-string': (value, isSet) =>
		isSet !== true || hasType(value, 'integer') || hasType(value, 'string'),
	enum: (value, options) => asList(options).length === 0 || asList(options).some(item => isJsonEqual(item, value)),
	minimum: atLeast(getNumber),
	maximum: atMost(getNumber),
	exclusiveMinimum: (value, isSet, {minimum}) => isSet !== true || value !== minimum,
	exclusiveMaximum: (value, isSet, {maximum}) => isSet !== true || value !== maximum,
	minLength: atLeast(countCharacters),
	maxLength: atMost(countCharacters),
	minItems: atLeast(countItems),
	maxItems: atMost(countItems),
	minProperties: atLeast(countProperties),
	maxProperties: atMost(countProperties),
	pattern: (value, pattern) =>
		typeof value !== 'string' || typeof pattern !== 'string' || matchesPattern(pattern, value),
	multipleOf: notChecked,
	format: notChecked,
	allOf: notChecked,
	anyOf: notChecked,
	oneOf: notChecked,
	not: notChecked,
	'x-kubernetes-list-type': (_value, type) => (type === 'atomic' ? true : null),
	'x-kubernetes-list-map-keys': notChecked,
};

/** An exclusive bound must be checked again when only its number changes. */
const relatedKeywords: Readonly<Record<string, string>> = {exclusiveMinimum: 'minimum', exclusiveMaximum: 'maximum'};

export type ValidationFinding = {
	readonly path: string;
	/** The schema keyword, or `CEL rule`. */
	readonly rule: string;
	/** False if the rule could not be evaluated, so the value may be valid. */
	readonly isChecked: boolean;
};

function findMissingFields({path, value, current, target}: SchemaNode): readonly ValidationFinding[] {
	const isRequired = (schema: Mapping, key: string): boolean =>
		asList(schema['required']).includes(key) && getDefault(schema, key) === null;
	return asList(target['required'])
		.filter(key => typeof key === 'string')
		.filter(key => isMapping(value) && !hasField(value, key, target))
		.filter(key => isRequired(target, key) && !isRequired(current, key))
		.map(key => ({path: joinPath(path, key), rule: 'required', isChecked: true}));
}

const listCelRules = (schema: Mapping): readonly JsonValue[] =>
	asList(schema['x-kubernetes-validations']).map(validation => getOwnField(validation, 'rule'));

/** Checks one value, without its children, against the rules that the target schema adds or changes. */
export function validateNode(node: SchemaNode): readonly ValidationFinding[] {
	const {path, value, current, target} = node;
	const isChanged = (keyword: string): boolean =>
		!isJsonEqual(getOwnField(current, keyword), getOwnField(target, keyword));
	const findings = [...findMissingFields(node)];
	for (const [rule, check] of Object.entries(checks)) {
		const argument = getOwnField(target, rule);
		if (argument === null || !(isChanged(rule) || isChanged(relatedKeywords[rule] ?? rule))) {
			continue;
		}

		const isValid = check(value, argument, target);
		if (isValid !== true) {
			findings.push({path, rule, isChecked: isValid === false});
		}
	}

	if (listCelRules(target).some(rule => !listCelRules(current).includes(rule))) {
		findings.push({path, rule: 'CEL rule', isChecked: false});
	}

	return findings;
}
