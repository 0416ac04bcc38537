import type {ObjectDrift} from '../../drift/types.ts';
import {indexWarnings} from '../../health/events.ts';
import {evaluatePods} from '../../health/owned-pods.ts';
import type {EvaluatedPod} from '../../health/pods.ts';
import {getObjectList, getResourceStatus, getSpec} from '../../kubernetes/object-fields.ts';
import type {ReadFailure} from '../../session/read-errors.ts';
import {getStringField} from '../../shared/json.ts';
import type {Facts, ResourceReference, Workload} from '../types.ts';

export const getWorkloads = ({health}: Pick<Facts, 'health'>): readonly Workload[] =>
	health.known ? (health.value.workloads ?? []) : [];

const evaluatedPods = new WeakMap<Workload, Pick<Facts, 'now'> & {readonly pods: readonly EvaluatedPod[]}>();

/** Classifies a workload's pods by the server's clock, least healthy first. Detectors share the result. */
export function evaluateWorkloadPods({now}: Pick<Facts, 'now'>, workload: Workload): readonly EvaluatedPod[] {
	const cached = evaluatedPods.get(workload);
	if (cached?.now === now) {
		return cached.pods;
	}

	const {live, podOwners, events} = workload;
	const pods = evaluatePods(live, {pods: workload.pods ?? [], between: podOwners}, indexWarnings(events), now);
	evaluatedPods.set(workload, {now, pods});
	return pods;
}

export const isSameResource = (a: ResourceReference, b: ResourceReference): boolean =>
	a.kind === b.kind &&
	a.name === b.name &&
	(a.namespace === null || b.namespace === null || a.namespace === b.namespace);

/** The resources of the latest revision with their live state. Empty if that was not read. */
export const listLiveResources = ({drift}: Pick<Facts, 'drift'>): readonly ObjectDrift[] =>
	drift.known ? drift.value.report.objects.filter(({state}) => state !== 'unlisted') : [];

/** The images that a container runs in a workload's pods, or null if the pods are unknown. */
export function listRunningImages(
	facts: Pick<Facts, 'drift' | 'health'>,
	address: string,
	container: string,
): readonly string[] | null {
	const resource = listLiveResources(facts).find(object => object.address === address);
	const pods = getWorkloads(facts).find(
		workload => resource !== undefined && isSameResource(workload, resource),
	)?.pods;
	// The image in a container status can be any alias known to the runtime, so the name comes from the pod's spec.
	const images = pods
		?.filter(pod => getResourceStatus(pod)['phase'] === 'Running')
		.flatMap(pod => ['initContainers', 'containers'].flatMap(list => getObjectList(getSpec(pod), list)))
		.filter(({name}) => name === container)
		.map(spec => getStringField(spec, 'image') ?? '');
	return images === undefined ? null : [...new Set(images)].toSorted();
}

export const getWorkloadReadErrors = ({health}: Pick<Facts, 'health'>): readonly ReadFailure[] =>
	health.known ? (health.value.readErrors ?? []) : [];
