import {objectAt, textAt, textsAt, type ApiObject} from '../object/api-value.ts';
import {matchesRequirement} from '../object/selectors.ts';
import {objectsAt, textListAt} from './read.ts';

type Labels = Readonly<Record<string, string>>;

const takesAll = (wanted: Labels, expressions: readonly ApiObject[], labels: Labels): boolean => [
	...Object.entries(wanted).map(([key, value]) => ({key, operator: 'In', values: [value]})),
	...expressions.map(expression => ({key: textAt(expression, 'key') ?? '', operator: textAt(expression, 'operator'), values: textListAt(expression, 'values')})),
].every(requirement => matchesRequirement(requirement, labels));

/** As in the Kubernetes API, an empty label selector matches everything. */
export const selectorTakes = (selector: ApiObject, labels: Labels): boolean => takesAll(textsAt(selector, 'matchLabels'), objectsAt(selector, 'matchExpressions'), labels);

/**
 * Matches labels against a workload's `spec.selector`, which is a label selector or, for a ReplicationController, a
 * plain map. An empty selector matches nothing, so that one workload is not assigned every pod in its namespace.
 */
export const selects = (workload: ApiObject, labels: Labels): boolean => {
	const selector = objectAt(objectAt(workload, 'spec'), 'selector');
	const isStructured = Object.hasOwn(selector, 'matchLabels') || Object.hasOwn(selector, 'matchExpressions');
	const wanted = isStructured ? textsAt(selector, 'matchLabels') : textsAt(objectAt(workload, 'spec'), 'selector');
	const expressions = isStructured ? objectsAt(selector, 'matchExpressions') : [];
	return Object.keys(wanted).length + expressions.length > 0 && takesAll(wanted, expressions, labels);
};
