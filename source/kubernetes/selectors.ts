import {getObjectField, getStringField, getStringMapField, type ApiObject} from '../shared/json.ts';
import {getLabels, objectAt, textAt, type Labels} from './fields.ts';
import {getObjectList, getStringList} from './object-fields.ts';
import type {ListQuery} from './types.ts';

type ObjectPredicate = (object: ApiObject) => boolean;

/** One entry of `matchExpressions`. Every other form of label selector reduces to these. */
type LabelRequirement = {readonly key: string; readonly operator: string | null; readonly values: readonly string[]};

const matchesRequirement = ({key, operator, values}: LabelRequirement, labels: Labels): boolean => {
	const exists = Object.hasOwn(labels, key);
	const isListed = exists && values.includes(labels[key]!);
	return operator === (exists ? 'Exists' : 'DoesNotExist') || operator === (isListed ? 'In' : 'NotIn');
};

const createLabelPredicate =
	(key: string, operator: string, values: readonly string[] = []): ObjectPredicate =>
	object =>
		matchesRequirement({key, operator, values}, getLabels(object));

const setTermPattern = /^(?<key>[^\s!(),=]+)\s+(?<operator>in|notin)\s*\((?<values>[^()]*)\)$/u;
const equalityTermPattern = /^(?<key>[^\s!(),=]+)\s*(?<operator>={1,2}|!=)\s*(?<value>[^\s!(),=]*)$/u;
const existsTermPattern = /^(?<not>!?)\s*(?<key>[^\s!(),=]+)$/u;

const parseLabelTerm = (term: string): ObjectPredicate | null => {
	const setMatch = setTermPattern.exec(term)?.groups;
	if (setMatch !== undefined) {
		return createLabelPredicate(
			setMatch['key']!,
			setMatch['operator'] === 'in' ? 'In' : 'NotIn',
			setMatch['values']!.split(',').map(value => value.trim()),
		);
	}

	const equalityMatch = equalityTermPattern.exec(term)?.groups;
	if (equalityMatch !== undefined) {
		return createLabelPredicate(equalityMatch['key']!, equalityMatch['operator'] === '!=' ? 'NotIn' : 'In', [
			equalityMatch['value']!,
		]);
	}

	const exists = existsTermPattern.exec(term)?.groups;
	return exists === undefined
		? null
		: createLabelPredicate(exists['key']!, exists['not'] === '!' ? 'DoesNotExist' : 'Exists');
};

/** Treats a missing field as an empty string, as the API server does. */
const getSelectorFieldValue = (object: ApiObject, path: string): string => textAt(object, path) ?? '';

const parseFieldTerm = (term: string): ObjectPredicate | null => {
	const equalityMatch = /^(?<path>[^!=]+)(?<operator>={1,2}|!=)(?<value>[^=]*)$/u.exec(term)?.groups;
	return equalityMatch === undefined
		? null
		: object =>
				(getSelectorFieldValue(object, equalityMatch['path']!) === equalityMatch['value']) ===
				(equalityMatch['operator'] !== '!=');
};

/** Splits at commas outside parentheses. */
const splitSelectorTerms = (selector: string): readonly string[] => selector.match(/(?:\([^)]*\)?|[^(,])+/gu) ?? [];

const parseSelector = (
	selector: string | null,
	parseTerm: (term: string) => ObjectPredicate | null,
): ObjectPredicate | null => {
	const terms = splitSelectorTerms(selector ?? '')
		.map(term => term.trim())
		.filter(term => term !== '')
		.map(term => parseTerm(term));
	return terms.includes(null) ? null : object => terms.every(term => term!(object));
};

/**
 * Parses comma-separated `a=b`, `a!=b`, `a in (b,c)`, `a notin (b,c)`, `a` and `!a` terms. As on the API server, `!=`
 * and `notin` match objects without the label, and an empty selector matches everything. Returns null if the selector
 * is invalid.
 */
export const parseLabelSelector = (selector: string | null): ObjectPredicate | null =>
	parseSelector(selector, parseLabelTerm);

/**
 * Parses a selector such as `metadata.name=api,type!=Normal`, or returns null if it is invalid. Unlike the API server,
 * it accepts any field path.
 */
export const parseFieldSelector = (selector: string | null): ObjectPredicate | null =>
	parseSelector(selector, parseFieldTerm);

const matchesAllRequirements = (matchLabels: Labels, expressions: readonly ApiObject[], labels: Labels): boolean =>
	[
		...Object.entries(matchLabels).map(([key, value]) => ({key, operator: 'In', values: [value]})),
		...expressions.map(expression => ({
			key: getStringField(expression, 'key') ?? '',
			operator: getStringField(expression, 'operator'),
			values: getStringList(expression, 'values'),
		})),
	].every(requirement => matchesRequirement(requirement, labels));

/** As in the Kubernetes API, an empty label selector matches everything. */
export const labelSelectorMatches = (selector: ApiObject, labels: Labels): boolean =>
	matchesAllRequirements(
		getStringMapField(selector, 'matchLabels'),
		getObjectList(selector, 'matchExpressions'),
		labels,
	);

/**
 * Matches labels against a workload's `spec.selector`, which is a label selector or, for a ReplicationController, a
 * plain map. An empty selector matches nothing, so that one workload is not assigned every pod in its namespace.
 */
export const matchesWorkloadSelector = (workload: ApiObject, labels: Labels): boolean => {
	const selector = objectAt(workload, 'spec.selector');
	const isStructured = Object.hasOwn(selector, 'matchLabels') || Object.hasOwn(selector, 'matchExpressions');
	const matchLabels = isStructured
		? getStringMapField(selector, 'matchLabels')
		: getStringMapField(getObjectField(workload, 'spec'), 'selector');
	const expressions = isStructured ? getObjectList(selector, 'matchExpressions') : [];
	return (
		Object.keys(matchLabels).length + expressions.length > 0 &&
		matchesAllRequirements(matchLabels, expressions, labels)
	);
};

export const buildListQuery = (
	apiVersion: string,
	kind: string,
	namespace: string | null,
	filters: Partial<Pick<ListQuery, 'labelSelector' | 'fieldSelector' | 'limit'>> = {},
): ListQuery => ({apiVersion, kind, namespace, labelSelector: null, fieldSelector: null, limit: null, ...filters});

/** Whether a list in an RBAC or webhook rule, such as `verbs`, has the value or `*`. */
export const includesOrWildcard = (list: readonly string[], value: string): boolean =>
	list.includes('*') || list.includes(value);
