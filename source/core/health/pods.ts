import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../object/api-value.ts';
import type {EventRecord, EventTarget} from './events.ts';
import {isOwnedBy, findLatestJob, findLatestReplicaSet, type WorkloadDependents} from './family.ts';
import {evaluatePod, type EvaluatedPod} from './pods/judge-pod.ts';
import {getPodSeverity} from './pods/trouble.ts';
import type {PodHealth} from './types.ts';

const maxListedPods = 20;

export const toEventTarget = (object: ApiObject): EventTarget => {
	const metadata = getObjectField(object, 'metadata');
	return {kind: getStringField(object, 'kind') ?? '', namespace: getNonEmptyStringField(metadata, 'namespace'), name: getStringField(metadata, 'name') ?? '', uid: getNonEmptyStringField(metadata, 'uid')};
};

/** On equal severity, pods of the latest revision come first, because the rollout is waiting for them. */
const comparePodsBySeverity = (a: EvaluatedPod, b: EvaluatedPod): number => [
	getPodSeverity(b) - getPodSeverity(a),
	Number(a.current === false) - Number(b.current === false),
	Number(a.leftOver) - Number(b.leftOver),
	b.restarts - a.restarts,
	a.name < b.name ? -1 : 1,
].find(difference => difference !== 0) ?? 0;

/** The latest ReplicaSet of a Deployment or Job of a CronJob. Null for other kinds. */
const findCurrentPodOwner = (owner: ApiObject, {between: intermediateOwners}: WorkloadDependents): ApiObject | null => {
	const kind = getStringField(owner, 'kind');
	return kind === 'Deployment' ? findLatestReplicaSet(intermediateOwners) : (kind === 'CronJob' ? findLatestJob(intermediateOwners) : null);
};

/**
 * Evaluates the pods of a workload, least healthy first. Pods of an older ReplicaSet or Job are not `current`.
 * `findWarnings` must return the newest event first. `now` is in milliseconds since the epoch.
 */
export const evaluatePods = (owner: ApiObject, dependents: WorkloadDependents, findWarnings: (target: EventTarget) => readonly EventRecord[], now: number | null): readonly EvaluatedPod[] => {
	const currentOwner = findCurrentPodOwner(owner, dependents);
	return dependents.pods
		.map(pod => ({...evaluatePod(pod, findWarnings(toEventTarget(pod)), now), current: currentOwner === null ? null : isOwnedBy(pod, currentOwner)}))
		.toSorted(comparePodsBySeverity);
};

/** Limits the list for output and drops the fields that only evaluation needs. */
export const toPodSummaries = (pods: readonly EvaluatedPod[]): readonly PodHealth[] => pods.slice(0, maxListedPods).map(({name, namespace, phase, status, ready, restarts, reason, container, started, previous}) => ({
	name, namespace, phase, status, ready, restarts, reason, container, started, previous,
}));
