/** The policies, quotas and webhooks that apply to the pods of a release. */
import {appliesTo} from '../../graph/graph.ts';
import {
	getLabels,
	getNamespace,
	getPodTemplate,
	listAt,
	objectAt,
	isPodActive,
	type Labels,
} from '../../kubernetes/fields.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import type {ApiObject} from '../../shared/json.ts';
import {matchesWebhook} from '../collect/cluster-conditions.ts';
import {getWorkloads} from '../facts/workloads.ts';
import {isInManifest} from '../resources/lookup.ts';
import type {Facts, Workload} from '../types.ts';
import {getWideGraph, referTo} from './calls.ts';
import {perFacts} from './per-facts.ts';

export function getNamespaceLabels(facts: Facts, name: string | null): Labels | null {
	const namespace = getWideGraph(facts).find({kind: 'Namespace', namespace: null, name: name ?? ''});
	return namespace ? getLabels(namespace) : null;
}

/** A workload that has no pods is represented by its template. */
export function listPodsOrTemplate({pods, live, namespace}: Workload): readonly ApiObject[] {
	const template = getPodTemplate(live);
	return pods !== null && pods.length > 0
		? pods
		: [{...template, metadata: {...objectAt(template, 'metadata'), namespace}}];
}

function selectsPod(facts: Facts, object: ApiObject, pod: ApiObject): boolean {
	switch (object['kind']) {
		case 'NetworkPolicy': {
			return getNamespace(object) === getNamespace(pod) && appliesTo(object, pod);
		}

		case 'LimitRange':
		case 'ResourceQuota': {
			return getNamespace(object) === getNamespace(pod);
		}

		default: {
			const target = {apiVersion: 'v1', kind: 'Pod', plural: 'pods', namespaced: true, labels: [getLabels(pod)]};
			const namespaceLabels = getNamespaceLabels(facts, getNamespace(pod));
			return listAt(object, 'webhooks').some(webhook => matchesWebhook(webhook, target, namespaceLabels));
		}
	}
}

const actingKinds = [
	'NetworkPolicy',
	'LimitRange',
	'ResourceQuota',
	'MutatingWebhookConfiguration',
	'ValidatingWebhookConfiguration',
];

/** Lists what applies to any of the pods, whoever owns it. */
export const listActingOn = (facts: Facts, pods: readonly ApiObject[]): readonly ApiObject[] =>
	actingKinds
		.flatMap(kind => getWideGraph(facts).list(kind))
		.filter(object => pods.some(pod => selectsPod(facts, object, pod)));

/** Lists what applies to the pods of the release and is not part of it. */
export const listOutsideActors = perFacts((facts): readonly ApiObject[] =>
	listActingOn(
		facts,
		getWorkloads(facts).flatMap(workload => listPodsOrTemplate(workload).slice(0, 1)),
	).filter(object => !isInManifest(facts, referTo(object))),
);

/** Lists the active pods in the release's namespace that it does not own. */
export function listNeighborPods(facts: Facts): readonly ApiObject[] {
	const own = new Set(getWorkloads(facts).flatMap(({pods}) => pods ?? []));
	return getWideGraph(facts)
		.list('Pod', getTargetNamespace(facts.release))
		.filter(pod => isPodActive(pod) && !own.has(pod));
}
