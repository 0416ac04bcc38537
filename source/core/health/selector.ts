import {getObjectField, getStringField, getStringMapField, type ApiObject} from '../object/api-value.ts';
import {matchesRequirement} from '../object/selectors.ts';
import {getObjectList, getStringList} from './read.ts';

type Labels = Readonly<Record<string, string>>;

const matchesAllRequirements = (matchLabels: Labels, expressions: readonly ApiObject[], labels: Labels): boolean => [
	...Object.entries(matchLabels).map(([key, value]) => ({key, operator: 'In', values: [value]})),
	...expressions.map(expression => ({key: getStringField(expression, 'key') ?? '', operator: getStringField(expression, 'operator'), values: getStringList(expression, 'values')})),
].every(requirement => matchesRequirement(requirement, labels));

/** As in the Kubernetes API, an empty label selector matches everything. */
export const labelSelectorMatches = (selector: ApiObject, labels: Labels): boolean => matchesAllRequirements(getStringMapField(selector, 'matchLabels'), getObjectList(selector, 'matchExpressions'), labels);

/**
 * Matches labels against a workload's `spec.selector`, which is a label selector or, for a ReplicationController, a
 * plain map. An empty selector matches nothing, so that one workload is not assigned every pod in its namespace.
 */
export const matchesWorkloadSelector = (workload: ApiObject, labels: Labels): boolean => {
	const selector = getObjectField(getObjectField(workload, 'spec'), 'selector');
	const isStructured = Object.hasOwn(selector, 'matchLabels') || Object.hasOwn(selector, 'matchExpressions');
	const matchLabels = isStructured ? getStringMapField(selector, 'matchLabels') : getStringMapField(getObjectField(workload, 'spec'), 'selector');
	const expressions = isStructured ? getObjectList(selector, 'matchExpressions') : [];
	return Object.keys(matchLabels).length + expressions.length > 0 && matchesAllRequirements(matchLabels, expressions, labels);
};
