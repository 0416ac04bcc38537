import {isApiObject, objectAt, textAt, textsAt, type ApiObject} from './api-value.ts';

type Selects = (object: ApiObject) => boolean;

/** One entry of `matchExpressions`. Every other form of label selector reduces to these. */
type LabelRequirement = {readonly key: string; readonly operator: string | null; readonly values: readonly string[]};

export const matchesRequirement = ({key, operator, values}: LabelRequirement, labels: Readonly<Record<string, string>>): boolean => {
	const exists = Object.hasOwn(labels, key);
	const isListed = exists && values.includes(labels[key]!);
	return operator === (exists ? 'Exists' : 'DoesNotExist') || operator === (isListed ? 'In' : 'NotIn');
};

const selectBy = (key: string, operator: string, values: readonly string[] = []): Selects =>
	object => matchesRequirement({key, operator, values}, textsAt(objectAt(object, 'metadata'), 'labels'));

const choiceTerm = /^(?<key>[^\s!\(\),=]+)\s+(?<operator>in|notin)\s*\((?<values>[^\(\)]*)\)$/v;
const equalTerm = /^(?<key>[^\s!\(\),=]+)\s*(?<operator>={1,2}|!=)\s*(?<value>[^\s!\(\),=]*)$/v;
const existsTerm = /^(?<not>!?)\s*(?<key>[^\s!\(\),=]+)$/v;

const labelTerm = (term: string): Selects | null => {
	const choice = choiceTerm.exec(term)?.groups;
	if (choice !== undefined) {
		return selectBy(choice['key']!, choice['operator'] === 'in' ? 'In' : 'NotIn', choice['values']!.split(',').map(value => value.trim()));
	}

	const equal = equalTerm.exec(term)?.groups;
	if (equal !== undefined) {
		return selectBy(equal['key']!, equal['operator'] === '!=' ? 'NotIn' : 'In', [equal['value']!]);
	}

	const exists = existsTerm.exec(term)?.groups;
	return exists === undefined ? null : selectBy(exists['key']!, exists['not'] === '!' ? 'DoesNotExist' : 'Exists');
};

/** Treats a missing field as an empty string, as the API server does. */
const fieldAt = (object: ApiObject, keys: readonly string[]): string => {
	const [key = '', ...rest] = keys;
	if (rest.length === 0) {
		return textAt(object, key) ?? '';
	}

	const inner = Object.hasOwn(object, key) ? object[key] : null;
	return isApiObject(inner) ? fieldAt(inner, rest) : '';
};

const fieldTerm = (term: string): Selects | null => {
	const equal = /^(?<path>[^!=]+)(?<operator>={1,2}|!=)(?<value>[^=]*)$/v.exec(term)?.groups;
	return equal === undefined ? null : object => (fieldAt(object, equal['path']!.split('.')) === equal['value']) === (equal['operator'] !== '!=');
};

/** Splits at commas outside parentheses. */
const termsOf = (selector: string): readonly string[] => {
	const terms: string[] = [''];
	let isInside = false;
	for (const character of selector) {
		isInside = character === '(' || (isInside && character !== ')');
		if (character === ',' && !isInside) {
			terms.push('');
		} else {
			terms[terms.length - 1] += character;
		}
	}

	return terms;
};

const all = (selector: string | null, read: (term: string) => Selects | null): Selects | null => {
	const terms = termsOf(selector ?? '').map(term => term.trim()).filter(term => term !== '').map(term => read(term));
	return terms.includes(null) ? null : object => terms.every(term => term!(object));
};

/**
 * Parses comma-separated `a=b`, `a!=b`, `a in (b,c)`, `a notin (b,c)`, `a` and `!a` terms. As on the API server, `!=`
 * and `notin` match objects without the label, and an empty selector matches everything. Returns null if the selector
 * is invalid.
 */
export const labelSelector = (selector: string | null): Selects | null => all(selector, labelTerm);

/**
 * Parses a selector such as `metadata.name=api,type!=Normal`, or returns null if it is invalid. Unlike the API server,
 * it accepts any field path.
 */
export const fieldSelector = (selector: string | null): Selects | null => all(selector, fieldTerm);
