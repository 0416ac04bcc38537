import {filledTextAt, objectAt, textAt, type ApiObject} from '../object/api-value.ts';
import type {EventRecord, EventTarget} from './events.ts';
import {isOwnedBy, newestJob, newestReplicaSet, type Family} from './family.ts';
import {judgePod, type JudgedPod} from './pods/judge-pod.ts';
import {badness} from './pods/trouble.ts';
import type {PodHealth} from './types.ts';

const most = 20;

export const targetOf = (object: ApiObject): EventTarget => {
	const metadata = objectAt(object, 'metadata');
	return {kind: textAt(object, 'kind') ?? '', namespace: filledTextAt(metadata, 'namespace'), name: textAt(metadata, 'name') ?? '', uid: filledTextAt(metadata, 'uid')};
};

/** On equal severity, pods of the latest revision come first, because the rollout is waiting for them. */
const byBadness = (one: JudgedPod, other: JudgedPod): number => [
	badness(other) - badness(one),
	Number(one.current === false) - Number(other.current === false),
	Number(one.leftOver) - Number(other.leftOver),
	other.restarts - one.restarts,
	one.name < other.name ? -1 : 1,
].find(difference => difference !== 0) ?? 0;

/** The latest ReplicaSet of a Deployment or Job of a CronJob. Null for other kinds. */
const newestOf = (owner: ApiObject, {between}: Family): ApiObject | null => {
	const kind = textAt(owner, 'kind');
	return kind === 'Deployment' ? newestReplicaSet(between) : (kind === 'CronJob' ? newestJob(between) : null);
};

/**
 * Evaluates the pods of a workload, least healthy first. Pods of an older ReplicaSet or Job are not `current`.
 * `findWarnings` must return the newest event first. `now` is in milliseconds since the epoch.
 */
export const judgePods = (owner: ApiObject, family: Family, warningsAbout: (target: EventTarget) => readonly EventRecord[], now: number | null): readonly JudgedPod[] => {
	const newest = newestOf(owner, family);
	return family.pods
		.map(pod => ({...judgePod(pod, warningsAbout(targetOf(pod)), now), current: newest === null ? null : isOwnedBy(pod, newest)}))
		.toSorted(byBadness);
};

/** Limits the list for output and drops the fields that only evaluation needs. */
export const toldPods = (pods: readonly JudgedPod[]): readonly PodHealth[] => pods.slice(0, most).map(({name, namespace, phase, status, ready, restarts, reason, container, started, previous}) => ({
	name, namespace, phase, status, ready, restarts, reason, container, started, previous,
}));
