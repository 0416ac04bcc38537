import {getUid, listAt, objectAt} from '../kubernetes/fields.ts';
import {getIntegerField} from '../kubernetes/object-fields.ts';
import {getApiGroup, type ObjectName} from '../kubernetes/resource-name.ts';
import {matchesWorkloadSelector} from '../kubernetes/selectors.ts';
import {
	getNonEmptyStringField,
	getObjectField,
	getStringField,
	getStringMapField,
	type ApiObject,
} from '../shared/json.ts';
import {getPodSeverity} from './containers.ts';
import {findDecisiveJob} from './jobs.ts';
import {evaluatePod, type EvaluatedPod} from './pods.ts';
import type {EventRecord, EventTarget, HealthStatus, PodHealth} from './types.ts';

/** The pods of a workload, and in `between` the ReplicaSets or Jobs through which it owns them. */
export type WorkloadDependents = {readonly pods: readonly ApiObject[]; readonly between: readonly ApiObject[]};

type DependentsFinder = (owner: ApiObject) => WorkloadDependents;

/** Deep enough for custom resource → CronJob → Job → Pod. */
const maxOwnerDepth = 4;

const buildOwnerKey = (namespace: string | null, kind: string | null, name: string | null): string =>
	JSON.stringify([namespace ?? '', kind ?? '', name ?? '']);
const getOwnerReferences = (object: ApiObject): readonly ApiObject[] => listAt(object, 'metadata.ownerReferences');

type OwnerIndex = {
	readonly byUid: ReadonlyMap<string, readonly ApiObject[]>;
	readonly byName: ReadonlyMap<string, readonly ApiObject[]>;
};

const buildOwnerIndex = (objects: readonly ApiObject[]): OwnerIndex => {
	const references = objects.flatMap(object => getOwnerReferences(object).map(owner => ({object, owner})));
	const toObjectIndex = (groups: ReadonlyMap<string, typeof references>): OwnerIndex['byUid'] =>
		new Map([...groups].map(([key, found]) => [key, found.map(({object}) => object)]));
	return {
		byUid: toObjectIndex(Map.groupBy(references, ({owner}) => getStringField(owner, 'uid') ?? '')),
		byName: toObjectIndex(
			Map.groupBy(references, ({object, owner}) =>
				buildOwnerKey(
					getStringField(objectAt(object, 'metadata'), 'namespace'),
					getStringField(owner, 'kind'),
					getStringField(owner, 'name'),
				),
			),
		),
	};
};

/** Keyed by the first object. A scan passes the same objects for every release in a namespace. */
const ownerIndexes = new WeakMap<ApiObject, {readonly objects: readonly ApiObject[]; readonly index: OwnerIndex}>();

const getOwnerIndex = (objects: readonly ApiObject[]): OwnerIndex => {
	const [key = {}] = objects;
	const cached = ownerIndexes.get(key);
	const isSame =
		cached?.objects.length === objects.length &&
		cached.objects.every((object, position) => object === objects[position]);
	const index = isSame ? cached.index : buildOwnerIndex(objects);
	ownerIndexes.set(key, {objects, index});
	return index;
};

/**
 * Matches owner references by UID, because names can be reused. Falls back to kind and name if either UID is missing.
 */
const isOwnedBy = (object: ApiObject, owner: ApiObject): boolean => {
	const metadata = objectAt(owner, 'metadata');
	const uid = getNonEmptyStringField(metadata, 'uid');
	return getOwnerReferences(object).some(reference => {
		const named = getNonEmptyStringField(reference, 'uid');
		return uid === null || named === null
			? getStringField(reference, 'kind') === getStringField(owner, 'kind') &&
					getStringField(reference, 'name') === getStringField(metadata, 'name')
			: uid === named;
	});
};

const findDirectDependents = (owner: ApiObject, {byUid, byName}: OwnerIndex): readonly ApiObject[] => {
	const metadata = objectAt(owner, 'metadata');
	const named =
		byName.get(
			buildOwnerKey(
				getStringField(metadata, 'namespace'),
				getStringField(owner, 'kind'),
				getStringField(metadata, 'name'),
			),
		) ?? [];
	return [
		...new Set([
			...(byUid.get(getNonEmptyStringField(metadata, 'uid') ?? 'none') ?? []),
			...named.filter(child => isOwnedBy(child, owner)),
		]),
	];
};

/** Whether the workload's selector matches a pod that has no owner, or whose ReplicaSet could not be read. */
const isLikelyOwnedPod = (owner: ApiObject, pod: ApiObject, listedUids: ReadonlySet<string>): boolean => {
	const [metadata, ownerMetadata] = [objectAt(pod, 'metadata'), objectAt(owner, 'metadata')];
	const owners = getOwnerReferences(pod);
	const hasUnlistedReplicaSet = owners.some(
		reference =>
			getStringField(owner, 'kind') === 'Deployment' &&
			getStringField(reference, 'kind') === 'ReplicaSet' &&
			(getStringField(reference, 'name') ?? '').startsWith(`${getStringField(ownerMetadata, 'name') ?? ''}-`) &&
			!listedUids.has(getStringField(reference, 'uid') ?? ''),
	);
	return (
		(getStringField(metadata, 'namespace') ?? '') === (getStringField(ownerMetadata, 'namespace') ?? '') &&
		(owners.length === 0 || hasUnlistedReplicaSet) &&
		matchesWorkloadSelector(owner, getStringMapField(metadata, 'labels'))
	);
};

/**
 * Indexes pods, ReplicaSets and Jobs by `ownerReferences`. If a lookup finds no pods it falls back to the selector,
 * which covers dumps without owner references and users who cannot list ReplicaSets.
 */
export const createDependentsFinder = (
	pods: readonly ApiObject[],
	intermediateOwners: readonly ApiObject[],
): DependentsFinder => {
	const index = getOwnerIndex([...pods, ...intermediateOwners]);
	const podSet = new Set(pods);
	const listedUids = new Set(intermediateOwners.map(object => getUid(object) ?? ''));
	return owner => {
		const found = new Set<ApiObject>();
		const visit = (object: ApiObject, depth: number): void => {
			for (const child of depth < maxOwnerDepth ? findDirectDependents(object, index) : []) {
				if (found.has(child)) {
					continue;
				}

				found.add(child);
				visit(child, depth + 1);
			}
		};

		visit(owner, 0);
		const all = [...found];
		const owned = all.filter(object => podSet.has(object));
		return {
			pods: owned.length > 0 ? owned : pods.filter(pod => isLikelyOwnedPod(owner, pod, listedUids)),
			between: all.filter(object => !podSet.has(object)),
		};
	};
};

/** Picks the ReplicaSet with the highest `deployment.kubernetes.io/revision` annotation. */
export const findLatestReplicaSet = (intermediateOwners: readonly ApiObject[]): ApiObject | null => {
	const getRevision = (set: ApiObject): number =>
		getIntegerField(objectAt(set, 'metadata.annotations'), 'deployment.kubernetes.io/revision') ?? 0;
	return (
		intermediateOwners
			.filter(object => getStringField(object, 'kind') === 'ReplicaSet')
			.toSorted((a, b) => getRevision(b) - getRevision(a))[0] ?? null
	);
};

type TypeMeta = Pick<ObjectName, 'apiVersion' | 'kind'>;

const builtInGroups = new Set(['', 'apps', 'autoscaling', 'batch', 'extensions', 'policy']);

export const isBuiltInGroup = (group: string): boolean => builtInGroups.has(group) || group.endsWith('.k8s.io');

const workloadKinds = new Set([
	'Deployment',
	'StatefulSet',
	'DaemonSet',
	'ReplicaSet',
	'ReplicationController',
	'Job',
	'CronJob',
	'Pod',
]);

/** True for workloads, and for custom resources because their operators may create pods. */
export const mayHavePods = ({apiVersion, kind}: TypeMeta): boolean =>
	isBuiltInGroup(getApiGroup(apiVersion)) ? workloadKinds.has(kind) : true;

export const isBatchKind = (kind: string): boolean => kind === 'Job' || kind === 'CronJob';

export const isPvcKind = ({apiVersion, kind}: TypeMeta): boolean =>
	getApiGroup(apiVersion) === '' && kind === 'PersistentVolumeClaim';

export const maxListedPods = 20;

export const toEventTarget = (object: ApiObject): EventTarget => {
	const metadata = getObjectField(object, 'metadata');
	return {
		kind: getStringField(object, 'kind') ?? '',
		namespace: getNonEmptyStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
		uid: getNonEmptyStringField(metadata, 'uid'),
	};
};

/** On equal severity, pods of the latest revision come first, because the rollout is waiting for them. */
const comparePodsBySeverity = (a: EvaluatedPod, b: EvaluatedPod): number =>
	[
		getPodSeverity(b) - getPodSeverity(a),
		Number(a.current === false) - Number(b.current === false),
		Number(a.leftOver) - Number(b.leftOver),
		b.restarts - a.restarts,
		a.name < b.name ? -1 : 1,
	].find(difference => difference !== 0) ?? 0;

/** The latest ReplicaSet of a Deployment, or the decisive Job of a CronJob. Null for other kinds. */
const findCurrentPodOwner = (owner: ApiObject, {between: intermediateOwners}: WorkloadDependents): ApiObject | null => {
	const kind = getStringField(owner, 'kind');
	return kind === 'Deployment'
		? findLatestReplicaSet(intermediateOwners)
		: kind === 'CronJob'
			? findDecisiveJob(owner, intermediateOwners)
			: null;
};

/**
 * Evaluates the pods of a workload, least healthy first. Pods of an older ReplicaSet or Job are not `current`.
 * `findWarnings` must return the newest event first. `now` is in milliseconds since the epoch.
 */
export const evaluatePods = (
	owner: ApiObject,
	dependents: WorkloadDependents,
	findWarnings: (target: EventTarget) => readonly EventRecord[],
	now: number | null,
): readonly EvaluatedPod[] => {
	const currentOwner = findCurrentPodOwner(owner, dependents);
	return dependents.pods
		.map(pod => ({
			...evaluatePod(pod, findWarnings(toEventTarget(pod)), now),
			current: currentOwner === null ? null : isOwnedBy(pod, currentOwner),
		}))
		.toSorted(comparePodsBySeverity);
};

/** Limits the list for output and drops the fields that only evaluation needs. */
export const toPodSummaries = (pods: readonly EvaluatedPod[]): readonly PodHealth[] =>
	pods
		.slice(0, maxListedPods)
		.map(({name, namespace, phase, status, ready, restarts, reason, container, started, previous}) => ({
			name,
			namespace,
			phase,
			status,
			ready,
			restarts,
			reason,
			container,
			started,
			previous,
		}));

/** Evicted, terminating and old-revision pods do not predict the outcome of the current rollout. */
export const isObsoletePod = ({leftOver, current}: EvaluatedPod): boolean => leftOver || current === false;

/**
 * Whether a pod's problem is one for its workload. A Job retries failed pods, and other controllers replace pods that
 * were evicted or have an older template. `hasTimedOut` means that Helm has stopped waiting for the workload.
 */
export function isWorkloadFailure(
	{kind, status}: {readonly kind: string; readonly status: HealthStatus},
	pod: EvaluatedPod,
	hasTimedOut = false,
): boolean {
	const {problem, isFailing, current, leftOver, phase} = pod;
	const isBatch = isBatchKind(kind);
	const isReplaced =
		(status === 'ready' && (leftOver || phase === 'Failed')) || (kind === 'CronJob' && current === false);
	if (problem === null || isReplaced) {
		return false;
	}

	if (pod.status === 'ready' || problem.code === 'pod-terminating' || isWithinStartupProbe(pod)) {
		return isFailing;
	}

	const hasGivenUp = hasTimedOut || status === 'failed';
	if (pod.status === 'failed') {
		return hasGivenUp || !((isBatch && phase === 'Failed') || current === false);
	}

	return (isFailing || hasGivenUp) && !(isBatch && problem.code === 'pod-not-ready');
}

/** The kubelet restarts a container that exceeds the budget of its startup probe. Until then, it is not stuck. */
const isWithinStartupProbe = ({status, container, containers}: EvaluatedPod): boolean =>
	status === 'progressing' &&
	containers.some(
		item =>
			item.name === container &&
			item.startedAt !== null &&
			item.restarts === 0 &&
			item.status['started'] === false &&
			'startupProbe' in item.spec,
	);
