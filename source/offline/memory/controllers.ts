/** Simulates the Deployment, StatefulSet and EndpointSlice controllers, so that a fix in the demo replaces pods. */
import {createHash} from 'node:crypto';
import {isPodReady} from '../../kubernetes/fields.ts';
import {getObjectList} from '../../kubernetes/object-fields.ts';
import {getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {LogQuery} from '../../kubernetes/types.ts';
import {countRolledOutPods, getDesiredPods, isObserved} from '../../kubernetes/workloads.ts';
import type {Clock} from '../../shared/clock.ts';
import {getChildMapping, isJsonEqual, isJsonSuperset, type JsonValue, type Mapping} from '../../shared/json.ts';
import {getPodTemplate} from './deployment.ts';
import {buildPodEvents, buildPodLog, buildPodStatus, findBehavior, type KubernetesObject, type Pod} from './kubelet.ts';
import {removeFieldAtPath} from './merge.ts';
import {formatServerTimestamp, type LiveObjects} from './objects.ts';
import type {ContainerBehavior} from './simulation.ts';

type Workload = KubernetesObject<{
	readonly template: {readonly metadata: {readonly labels: Mapping}; readonly spec: Mapping};
	readonly strategy?: {readonly type: string};
	readonly volumeClaimTemplates?: ReadonlyArray<{readonly metadata: {readonly name: string}}>;
}>;

type Context = {readonly live: LiveObjects; readonly now: string; readonly runPod: (pod: Pod) => void};

/** A rollout takes one step per interval, which is slow enough to watch. */
export const reconcileIntervalMs = 500;

const revisionAnnotation = 'deployment.kubernetes.io/revision';

const isWorkload = ({kind}: {readonly kind: string}): boolean => kind === 'Deployment' || kind === 'StatefulSet';

const listKind = <T = KubernetesObject>(live: LiveObjects, kind: string): readonly T[] =>
	live
		.all()
		.filter(object => object.kind === kind)
		.map(({value}) => value as T);

const isOwnedBy = (object: KubernetesObject, owner: KubernetesObject): boolean =>
	object.metadata.ownerReferences?.[0]?.uid === owner.metadata.uid;

const selectPods = (pods: readonly Pod[], {metadata}: KubernetesObject, labels: Mapping): readonly Pod[] =>
	pods.filter(
		pod => pod.metadata.namespace === metadata.namespace && isJsonSuperset(pod.metadata.labels ?? {}, labels),
	);

const selectWorkloadPods = (pods: readonly Pod[], workload: Workload): readonly Pod[] =>
	selectPods(pods, workload, getChildMapping(getChildMapping(workload.spec, 'selector'), 'matchLabels'));

const save = (live: LiveObjects, value: Mapping): KubernetesObject => {
	live.write(getLiveObjectName(value), value);
	return live.get(getLiveObjectName(value)) as KubernetesObject;
};

/** Uses the alphabet of generated Kubernetes names. */
const hashName = (seed: JsonValue, length: number): string =>
	Array.from(
		createHash('sha256').update(JSON.stringify(seed)).digest().subarray(0, length),
		byte => 'bcdfghjklmnpqrstvwxz2456789'[byte % 27],
	).join('');

const buildChildMetadata = ({apiVersion, kind, metadata}: KubernetesObject, suffix: string | number): Mapping => ({
	name: `${metadata.name}-${suffix}`,
	namespace: metadata.namespace,
	ownerReferences: [{apiVersion, kind, name: metadata.name, uid: metadata.uid, controller: true}],
});

const createPod = ({live, runPod}: Context, owner: Workload, suffix: string | number, labels: Mapping = {}): void => {
	const {template, volumeClaimTemplates = []} = owner.spec;
	const claims = volumeClaimTemplates.map(({metadata: {name}}) => ({
		name,
		persistentVolumeClaim: {claimName: `${name}-${owner.metadata.name}-${suffix}`},
	}));
	const pod = save(live, {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {
			...template.metadata,
			...buildChildMetadata(owner, suffix),
			labels: {...template.metadata.labels, ...labels},
		},
		spec: {
			...template.spec,
			nodeName: listKind(live, 'Node')[0]?.metadata.name ?? '',
			volumes: [...claims, ...(getObjectList(template.spec, 'volumes') as Mapping[])],
		},
	});
	runPod(pod as Pod);
};

const countPods = ({metadata}: KubernetesObject, pods: readonly Pod[]): Mapping => ({
	observedGeneration: metadata.generation ?? 1,
	replicas: pods.length,
	readyReplicas: pods.filter(isPodReady).length,
	availableReplicas: pods.filter(isPodReady).length,
});

const listReplicaSets = (live: LiveObjects, deployment: Workload): readonly Workload[] =>
	listKind<Workload>(live, 'ReplicaSet').filter(replicaSet => isOwnedBy(replicaSet, deployment));

/** Finds or creates the ReplicaSet for the current template, and gives it the highest revision. */
const ensureReplicaSet = (live: LiveObjects, deployment: Workload): Workload => {
	const {template} = deployment.spec;
	const all = listReplicaSets(live, deployment);
	const hash = hashName(template, 10);
	const labels = {...template.metadata.labels, 'pod-template-hash': hash};
	const current = all.find(replicaSet => isJsonEqual(getPodTemplate(replicaSet), template)) ?? {
		apiVersion: 'apps/v1',
		kind: 'ReplicaSet',
		metadata: {...buildChildMetadata(deployment, hash), labels},
		spec: {selector: {matchLabels: labels}, template: {...template, metadata: {...template.metadata, labels}}},
	};
	const revisions = all
		.filter(other => other !== current)
		.map(({metadata}) => Number(metadata.annotations?.[revisionAnnotation] ?? 0));
	const annotations = {...deployment.metadata.annotations, [revisionAnnotation]: `${Math.max(0, ...revisions) + 1}`};
	return save(live, {...current, metadata: {...current.metadata, annotations}}) as Workload;
};

const reconcileDeployment = (context: Context, deployment: Workload): void => {
	const {live, now} = context;
	const desired = getDesiredPods(deployment);
	const current = ensureReplicaSet(live, deployment);
	const listPods = (): readonly Pod[] => selectWorkloadPods(listKind<Pod>(live, 'Pod'), deployment);
	const listUpdated = (): readonly Pod[] => listPods().filter(pod => isOwnedBy(pod, current));
	const wanted = listUpdated().slice(0, desired);
	for (const pod of listPods().filter(other => !wanted.includes(other))) {
		const isNeeded = isPodReady(pod) && listPods().filter(isPodReady).length <= desired;
		if (!isNeeded || deployment.spec.strategy?.type === 'Recreate') {
			live.remove(getLiveObjectName(pod));
		}
	}

	if (wanted.length < desired && listPods().length <= desired) {
		createPod(context, current, hashName([current.metadata, now, wanted.length], 5));
	}

	const pods = listPods();
	for (const replicaSet of listReplicaSets(live, deployment)) {
		const own = pods.filter(pod => isOwnedBy(pod, replicaSet));
		const scaled = save(live, {...replicaSet, spec: {...replicaSet.spec, replicas: own.length}});
		save(live, {...scaled, status: countPods(scaled, own)});
	}

	const buildCondition = (type: string, status: string, reason: string): Mapping =>
		(getObjectList(deployment.status ?? {}, 'conditions') as Mapping[]).find(old => old['reason'] === reason) ?? {
			type,
			status,
			reason,
			lastUpdateTime: now,
			lastTransitionTime: now,
		};
	const isComplete = listUpdated().filter(isPodReady).length === desired;
	save(live, {
		...deployment,
		metadata: {...deployment.metadata, annotations: current.metadata.annotations ?? {}},
		status: {
			...countPods(deployment, pods),
			updatedReplicas: listUpdated().length,
			conditions: [
				pods.filter(isPodReady).length >= desired
					? buildCondition('Available', 'True', 'MinimumReplicasAvailable')
					: buildCondition('Available', 'False', 'MinimumReplicasUnavailable'),
				buildCondition('Progressing', 'True', isComplete ? 'NewReplicaSetAvailable' : 'ReplicaSetUpdated'),
			],
		},
	});
};

/** Like the real controller with `OrderedReady`, this never replaces an unready pod. */
const reconcileStatefulSet = (context: Context, statefulSet: Workload): void => {
	const {live} = context;
	const {metadata, spec, status} = statefulSet;
	const updateRevision =
		listKind(live, 'ControllerRevision').find(
			revision =>
				isOwnedBy(revision, statefulSet) &&
				isJsonEqual(
					removeFieldAtPath(getPodTemplate(getChildMapping(revision, 'data')), ['$patch']),
					spec.template,
				),
		)?.metadata.name ?? `${metadata.name}-${hashName(spec.template, 10)}`;
	const isUpdated = (pod: Pod): boolean => pod.metadata.labels?.['controller-revision-hash'] === updateRevision;
	const listPods = (): readonly Pod[] => selectWorkloadPods(listKind<Pod>(live, 'Pod'), statefulSet);
	const ordered = Array.from({length: getDesiredPods(statefulSet)}, (_, ordinal) =>
		listPods().find(pod => pod.metadata.name === `${metadata.name}-${ordinal}`),
	);
	const ordinal = ordered.findIndex(pod => pod === undefined || !isPodReady(pod));
	const obsolete =
		listPods().findLast(pod => !ordered.includes(pod)) ??
		ordered.findLast(pod => pod !== undefined && !isUpdated(pod));
	if (ordinal === -1 && obsolete !== undefined) {
		live.remove(getLiveObjectName(obsolete));
	} else if (ordinal !== -1 && ordered[ordinal] === undefined) {
		createPod(context, statefulSet, ordinal, {'controller-revision-hash': updateRevision});
	}

	const pods = listPods();
	const updatedReplicas = pods.filter(isUpdated).length;
	const isComplete = updatedReplicas === pods.length;
	save(live, {
		...statefulSet,
		status: {
			...countPods(statefulSet, pods),
			updateRevision,
			updatedReplicas,
			currentRevision: isComplete ? updateRevision : (status?.['currentRevision'] ?? updateRevision),
			currentReplicas: isComplete ? pods.length : pods.length - updatedReplicas,
		},
	});
};

const reconcileEndpoints = (live: LiveObjects, workload: Workload): void => {
	for (const service of listKind(live, 'Service')) {
		const {name, namespace} = service.metadata;
		const selector = getChildMapping(service.spec, 'selector');
		if (
			namespace !== workload.metadata.namespace ||
			!isJsonSuperset(workload.spec.template.metadata.labels, selector)
		) {
			continue;
		}

		const slice = listKind(live, 'EndpointSlice').find(candidate => isOwnedBy(candidate, service)) ?? {
			apiVersion: 'discovery.k8s.io/v1',
			kind: 'EndpointSlice',
			addressType: 'IPv4',
			metadata: {...buildChildMetadata(service, hashName(name, 5)), labels: {'kubernetes.io/service-name': name}},
		};
		const endpoints = selectPods(listKind<Pod>(live, 'Pod'), service, selector).map(pod => ({
			addresses: [pod.status?.['podIP'] ?? ''],
			conditions: {ready: isPodReady(pod), serving: isPodReady(pod), terminating: false},
			targetRef: {kind: 'Pod', namespace, name: pod.metadata.name, uid: pod.metadata.uid},
		}));
		save(live, {...slice, endpoints});
	}
};

const isRolledOut = (workload: Workload): boolean =>
	countRolledOutPods(workload) === getDesiredPods(workload) &&
	workload.status?.['replicas'] === getDesiredPods(workload);

export type Controllers = {
	/**
	 * Takes the next step of every rollout, and returns whether one was due. Readers call this, so that no timer keeps
	 * the process alive.
	 */
	readonly reconcile: () => boolean;
	/** Whether `helm --wait` would accept the resource. */
	readonly isReady: (target: ObjectName) => boolean;
	readonly readLog: (query: LogQuery) => readonly string[] | null;
};

/** A recorded workload keeps its recorded state until its spec or its pods change. */
export const createControllers = (
	live: LiveObjects,
	behaviors: readonly ContainerBehavior[],
	clock: Clock,
): Controllers => {
	const recordedPods = new Set(listKind(live, 'Pod').map(({metadata}) => metadata.uid));
	const lastingBehaviors = behaviors.filter(({transient}) => transient !== true);
	const getBehavior = (pod: Pod): ContainerBehavior =>
		findBehavior(pod, recordedPods.has(pod.metadata.uid) ? behaviors : lastingBehaviors);
	const runPod = (pod: Pod): void => {
		const status = {...pod.status, ...buildPodStatus(pod, getBehavior(pod), clock.now())};
		if (!isJsonEqual(status, pod.status ?? null)) {
			for (const object of [{...pod, status}, ...buildPodEvents(pod, getBehavior(pod), clock.now())]) {
				save(live, object);
			}
		}
	};

	const rollingOut = new Set<string>();
	const needsReconcile = (workload: Workload, pods: readonly Pod[]): boolean =>
		(rollingOut.has(workload.metadata.uid) && !isRolledOut(workload)) ||
		!isObserved(workload) ||
		pods.length !== (workload.status?.['replicas'] ?? 0) ||
		pods.filter(isPodReady).length !== (workload.status?.['readyReplicas'] ?? 0);

	let reconciledAt = clock.now();
	return {
		reconcile() {
			if (clock.now() - reconciledAt < reconcileIntervalMs) {
				return false;
			}

			reconciledAt = clock.now();
			for (const pod of listKind<Pod>(live, 'Pod').filter(candidate => !isPodReady(candidate))) {
				runPod(pod);
			}

			const context = {live, runPod, now: formatServerTimestamp(reconciledAt)};
			const pods = listKind<Pod>(live, 'Pod');
			for (const {value} of live.all().filter(isWorkload)) {
				const workload = value as Workload;
				if (needsReconcile(workload, selectWorkloadPods(pods, workload))) {
					rollingOut.add(workload.metadata.uid);
					(workload.kind === 'Deployment' ? reconcileDeployment : reconcileStatefulSet)(context, workload);
					reconcileEndpoints(live, workload);
				}
			}

			return true;
		},
		isReady: target =>
			!isWorkload(target) || (live.get(target) !== null && isRolledOut(live.get(target) as Workload)),
		readLog({namespace, pod: name, container, previous}) {
			const pod = live.get({apiVersion: 'v1', kind: 'Pod', namespace, name}) as Pod | null;
			return pod?.spec.containers[0].name === container
				? buildPodLog(pod, getBehavior(pod), clock.now(), previous)
				: null;
		},
	};
};
