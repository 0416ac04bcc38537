import {buildGraph} from '../graph/graph.ts';
import {isOwnedByKind} from '../graph/owners.ts';
import {findOwnerEdge, listDependents, listOwners} from '../graph/queries.ts';
import type {ResourceGraph} from '../graph/types.ts';
import {getLabels, getName, getNamespace, getUid, isPodActive, objectAt, textAt} from '../kubernetes/fields.ts';
import {getIntegerField} from '../kubernetes/object-fields.ts';
import {getApiGroup, getLiveObjectName, type ObjectName} from '../kubernetes/resource-name.ts';
import {matchesWorkloadSelector} from '../kubernetes/selectors.ts';
import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../shared/json.ts';
import {getPodSeverity} from './containers.ts';
import {applyEvictions} from './evictions.ts';
import {findDecisiveJob} from './jobs.ts';
import {evaluatePod, type EvaluatedPod} from './pods.ts';
import type {EventRecord, EventTarget, HealthStatus, PodHealth} from './types.ts';

/** The pods of a workload, and in `between` the resources through which it owns them, such as ReplicaSets. */
export type WorkloadDependents = {readonly pods: readonly ApiObject[]; readonly between: readonly ApiObject[]};

/** Keyed by the first object. A scan passes the same objects for every release in a namespace. */
const graphs = new WeakMap<ApiObject, {readonly objects: readonly ApiObject[]; readonly graph: ResourceGraph}>();

function getGraph(objects: readonly ApiObject[]): ResourceGraph {
	const [key = {}] = objects;
	const cached = graphs.get(key);
	const isSame =
		cached?.objects.length === objects.length &&
		cached.objects.every((object, position) => object === objects[position]);
	const graph = isSame ? cached.graph : buildGraph(objects);
	graphs.set(key, {objects, graph});
	return graph;
}

/** The owner need not be in the graph. Its name may have been reused, so UIDs must agree if both are known. */
const listChildren = (graph: ResourceGraph, owner: ApiObject): readonly ApiObject[] =>
	graph
		.edgesTo(getLiveObjectName(owner), 'owner')
		.filter(({source}) => (textAt(source, 'uid') ?? getUid(owner)) === (getUid(owner) ?? textAt(source, 'uid')))
		.map(({from}) => from);

/** Whether the workload's selector matches a pod that has no owner, or whose ReplicaSet could not be read. */
function isLikelyOwnedPod(graph: ResourceGraph, owner: ApiObject, pod: ApiObject): boolean {
	if (getNamespace(pod) !== getNamespace(owner) || !matchesWorkloadSelector(owner, getLabels(pod))) {
		return false;
	}

	const edge = findOwnerEdge(graph, pod);
	return (
		edge === undefined ||
		(edge.state === 'unknown' &&
			edge.to.kind === 'ReplicaSet' &&
			edge.to.name.startsWith(`${getName(owner)}-`) &&
			['Deployment', 'Rollout'].includes(String(owner['kind'])))
	);
}

/** An operator's past Jobs, such as backups, say nothing about its resource now. */
const isFinishedTask = (owner: ApiObject, pod: ApiObject): boolean =>
	owner['kind'] !== 'Job' && owner['kind'] !== 'CronJob' && !isPodActive(pod) && isOwnedByKind(pod, 'Job');

/**
 * If owner references lead to no pods, the lookup falls back to the selector. That covers dumps without owner
 * references and users who cannot list ReplicaSets.
 */
export function createDependentsFinder(
	pods: readonly ApiObject[],
	owners: readonly ApiObject[],
): (owner: ApiObject) => WorkloadDependents {
	const graph = getGraph([...pods, ...owners]);
	const podSet = new Set(pods);
	return owner => {
		const all = [...new Set(listChildren(graph, owner).flatMap(child => [child, ...listDependents(graph, child)]))];
		const owned = all.filter(object => podSet.has(object) && !isFinishedTask(owner, object));
		return {
			pods: owned.length > 0 ? owned : pods.filter(pod => isLikelyOwnedPod(graph, owner, pod)),
			between: all.filter(object => !podSet.has(object)),
		};
	};
}

/** Follows each pod upwards, and names the owners at which the known objects end. */
export function listMissingOwners(pods: readonly ApiObject[], owners: readonly ApiObject[]): readonly ObjectName[] {
	const graph = getGraph([...pods, ...owners]);
	const missing = pods
		.flatMap(pod => findOwnerEdge(graph, listOwners(graph, pod).at(-1) ?? pod) ?? [])
		.filter(({state}) => state === 'unknown')
		.map(({to}) => to);
	return [...new Map(missing.map(name => [`${name.kind}/${name.namespace}/${name.name}`, name])).values()];
}

export const listClaimUsers = (pods: readonly ApiObject[], claim: ApiObject): readonly ApiObject[] =>
	buildGraph(pods)
		.edgesTo(getLiveObjectName(claim), 'claim')
		.map(({from}) => from);

/** Picks the ReplicaSet with the highest `deployment.kubernetes.io/revision` annotation. */
export function findLatestReplicaSet(objects: readonly ApiObject[]): ApiObject | null {
	const getRevision = (set: ApiObject): number =>
		getIntegerField(objectAt(set, 'metadata.annotations'), 'deployment.kubernetes.io/revision') ?? 0;
	return (
		objects.filter(({kind}) => kind === 'ReplicaSet').toSorted((a, b) => getRevision(b) - getRevision(a))[0] ?? null
	);
}

/**
 * Returns a function that tells whether a pod belongs to the latest ReplicaSet of its Deployment, or the decisive Job
 * of its CronJob. The answer is null for other pods.
 */
function createCurrentPodTest(owner: ApiObject, {between}: WorkloadDependents): (pod: ApiObject) => boolean | null {
	const graph = buildGraph([owner, ...between]);
	const findCurrent = (controller: ApiObject): ApiObject | null => {
		const children = controller === owner ? between : listChildren(graph, controller);
		if (controller['kind'] === 'CronJob') {
			return findDecisiveJob(controller, children);
		}

		return controller['kind'] === 'Deployment' ? findLatestReplicaSet(children) : null;
	};

	const current = new Map(graph.objects.map(object => [object, findCurrent(object)]));
	return pod => {
		const [parent, controller = owner] = listOwners(graph, pod);
		const latest = current.get(controller) ?? null;
		return latest === null ? null : latest === parent;
	};
}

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

export const isCustomResource = ({apiVersion}: Pick<TypeMeta, 'apiVersion'>): boolean =>
	!isBuiltInGroup(getApiGroup(apiVersion));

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
		Number(a.aftermath === 'replaced') - Number(b.aftermath === 'replaced'),
		getPodSeverity(b) - getPodSeverity(a),
		Number(a.current === false) - Number(b.current === false),
		Number(a.leftOver) - Number(b.leftOver),
		b.restarts - a.restarts,
		a.name < b.name ? -1 : 1,
	].find(difference => difference !== 0) ?? 0;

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
	const isCurrent = createCurrentPodTest(owner, dependents);
	const pods = dependents.pods.map(pod => ({
		...evaluatePod(pod, findWarnings(toEventTarget(pod)), now),
		current: isCurrent(pod),
	}));
	const findPredecessorEvents = ({live}: EvaluatedPod) => findWarnings({...toEventTarget(live), uid: null});
	return (isBatchKind(String(owner['kind'])) ? pods : applyEvictions(pods, findPredecessorEvents, now)).toSorted(
		comparePodsBySeverity,
	);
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
export const isObsoletePod = ({leftOver, current, aftermath}: EvaluatedPod): boolean =>
	(leftOver && aftermath !== 'repeated') || current === false;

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
	if (pod.aftermath !== undefined) {
		return pod.aftermath === 'repeated';
	}

	const isBatch = isBatchKind(kind);
	const isReplaced =
		(status === 'ready' && (leftOver || phase === 'Failed')) || (kind === 'CronJob' && current === false);
	if (problem === null || isReplaced) {
		return false;
	}

	if (
		pod.status === 'ready' ||
		['pod-terminating', 'awaiting-node'].includes(problem.code) ||
		isWithinStartupProbe(pod)
	) {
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
