/** Which nodes a pod may run on. The scheduler's message counts nodes, but does not name them. */
import {getLabels, listAt, getName, mapAt, textAt} from '../kubernetes/fields.ts';
import {getSpec} from '../kubernetes/object-fields.ts';
import {labelSelectorMatches} from '../kubernetes/selectors.ts';
import type {ApiObject} from '../shared/json.ts';
import type {ResourceGraph} from './types.ts';

/** Returns null for a comparison that this does not evaluate. */
function isSelected(pod: ApiObject, node: ApiObject): boolean | null {
	const labels = getLabels(node);
	const terms = listAt(
		pod,
		'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms',
	);
	if (
		terms
			.flatMap(term => listAt(term, 'matchExpressions'))
			.some(({operator}) => operator === 'Gt' || operator === 'Lt')
	) {
		return null;
	}

	const matches = (term: ApiObject): boolean =>
		labelSelectorMatches(term, labels) &&
		labelSelectorMatches({matchExpressions: term['matchFields']}, {'metadata.name': getName(node)});
	return (
		labelSelectorMatches({matchLabels: mapAt(pod, 'spec.nodeSelector')}, labels) &&
		(terms.length === 0 || terms.some(term => matches(term)))
	);
}

const tolerates = (pod: ApiObject, taint: ApiObject): boolean =>
	listAt(pod, 'spec.tolerations').some(
		toleration =>
			['key', 'effect'].every(field => [null, taint[field]].includes(textAt(toleration, field))) &&
			(toleration['operator'] === 'Exists' || textAt(toleration, 'value') === textAt(taint, 'value')),
	);

export type NodeObstacle = {
	readonly node: ApiObject;
	readonly reason: 'cordoned' | 'not ready' | 'tainted';
	/** The key of the taint, if that is the reason. */
	readonly taint?: string;
};

const cordonTaint = 'node.kubernetes.io/unschedulable';

function findObstacle(pod: ApiObject, node: ApiObject): NodeObstacle | null {
	const taints = [
		...listAt(node, 'spec.taints'),
		...(getSpec(node)['unschedulable'] === true ? [{key: cordonTaint, effect: 'NoSchedule'}] : []),
	]
		.filter(taint => textAt(taint, 'effect') !== 'PreferNoSchedule' && !tolerates(pod, taint))
		.map(taint => textAt(taint, 'key') ?? '');
	// A node that is reserved for other pods stays unusable when it is ready and uncordoned.
	const reservation = taints.find(key => !key.startsWith('node.kubernetes.io/'));
	if (reservation === undefined && taints.some(key => /\/(?:not-ready|unreachable)$/u.test(key))) {
		return {node, reason: 'not ready'};
	}

	const key = reservation ?? taints[0];
	if (key === undefined) {
		return null;
	}

	return key === cordonTaint ? {node, reason: 'cordoned'} : {node, reason: 'tainted', taint: key};
}

/** Lists what keeps a pod off each node that it selects. Empty if there is one that it could use, or none at all. */
export function listNodeObstacles(graph: ResourceGraph, pod: ApiObject): readonly NodeObstacle[] {
	const obstacles = (graph.isListed('Node') ? graph.list('Node') : [])
		.filter(node => isSelected(pod, node) === true)
		.map(node => findObstacle(pod, node));
	return obstacles.every(item => item !== null) ? obstacles : [];
}
