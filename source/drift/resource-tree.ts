import {listSelectedPods} from '../graph/queries.ts';
import type {ResourceGraph} from '../graph/types.ts';
import {mergeWarnings} from '../health/events.ts';
import {evaluatePods, isWorkloadFailure, toEventTarget, type WorkloadDependents} from '../health/owned-pods.ts';
import {labelPod, type EvaluatedPod} from '../health/pods.ts';
import type {EventRecord, EventTarget, HealthStatus, LogSource, WarningEvent} from '../health/types.ts';
import {getAnnotations, getContainers, isPodReady, objectAt, textAt, timeAt} from '../kubernetes/fields.ts';
import {getIntegerField} from '../kubernetes/object-fields.ts';
import {capitalize, chainComparisons, formatCount} from '../shared/format.ts';
import {getOwnField, isApiObject, type ApiObject, type JsonValue} from '../shared/json.ts';
import type {DriftState, ObjectDrift} from './types.ts';

/** A resource of a release, or a Job or pod that it owns. Its text and `live` are not redacted. */
export type ResourceNode = {
	/** Unique within the tree. */
	readonly id: string;
	readonly kind: string;
	readonly name: string;
	readonly isHook: boolean;
	readonly status: HealthStatus;
	/** A few words, as in the STATUS column of kubectl. */
	readonly label: string;
	readonly ready: string;
	readonly restarts: number | null;
	/** For a pod, the Helm revision whose template it runs. */
	readonly revision: number | null;
	readonly created: number | null;
	/** Why the resource is unhealthy. */
	readonly details: readonly string[];
	/** Newest first. */
	readonly warnings: readonly WarningEvent[];
	/** For a pod, the log that says the most about it. */
	readonly log: LogSource | null;
	readonly live: JsonValue;
	/** The comparison with the manifest, for a resource that is in it. */
	readonly drift: ObjectDrift | null;
	readonly children: readonly ResourceNode[];
};

/** The pod templates of one resource, newest first. */
export type StoredTemplates = ReadonlyArray<{readonly revision: number | null; readonly template: ApiObject}>;

export type TreeInput = {
	readonly resources: ReadonlyArray<
		Pick<ObjectDrift, 'address' | 'kind' | 'name' | 'live' | 'health'> & {
			readonly drift: ObjectDrift | null;
			readonly templates: StoredTemplates;
		}
	>;
	readonly graph: ResourceGraph;
	readonly findDependents: (owner: ApiObject) => WorkloadDependents;
	readonly findWarnings: (target: EventTarget) => readonly EventRecord[];
	readonly now: number | null;
};

/** Counts the stored values that the live object has, minus those that it lacks. */
function scoreMatch(stored: unknown, live: unknown): number {
	if (typeof stored !== 'object') {
		return stored === live ? 1 : -1;
	}

	let score = 0;
	for (const [key, value] of Object.entries(stored ?? {})) {
		const name = textAt(value, 'name');
		const counterpart: unknown = Array.isArray(live)
			? live.find((item, index) => (name === null ? String(index) === key : textAt(item, 'name') === name))
			: getOwnField(live, key);
		score += scoreMatch(value, counterpart);
	}

	return score;
}

/**
 * Pods do not record a Helm revision, and the API server normalizes their spec, so this picks the newest of the closest
 * templates. A pod with an image that was set outside Helm has no revision.
 */
export function findPodRevision(pod: ApiObject, templates: StoredTemplates): number | null {
	const images = getContainers(pod).map(container => textAt(container, 'image') ?? '');
	const [best] = templates
		.filter(({template}) =>
			// An admission webhook may prepend a registry.
			getContainers(template).every(container =>
				images.some(image => `/${image}`.endsWith(`/${textAt(container, 'image') ?? ''}`)),
			),
		)
		.map(({revision, template}) => ({revision, score: scoreMatch(template, pod)}))
		.toSorted((a, b) => b.score - a.score);
	return best?.revision ?? null;
}

function toPodNode(
	pod: EvaluatedPod,
	{address, drift, templates}: TreeInput['resources'][number],
	{findWarnings}: TreeInput,
): ResourceNode {
	const {name, namespace, live, containers, reason, previous} = pod;
	const running = containers.filter(({role}) => role !== 'init container');
	const container =
		pod.container ??
		getAnnotations(live)['kubectl.kubernetes.io/default-container'] ??
		containers.find(({role}) => role === 'container')?.name;
	return {
		id: `${address} ${name}`,
		kind: 'Pod',
		name,
		isHook: drift === null,
		status: pod.isFailing ? 'failed' : pod.status,
		label: labelPod(pod),
		ready: `${running.filter(({status}) => status['ready'] === true).length}/${running.length}`,
		restarts: pod.restarts,
		revision: findPodRevision(live, templates),
		created: pod.created,
		details: reason === null ? [] : [capitalize(reason)],
		warnings: mergeWarnings(findWarnings(toEventTarget(live))),
		log: container === undefined ? null : {namespace: namespace ?? '', pod: name, container, previous},
		live: live as JsonValue,
		drift: null,
		children: [],
	};
}

function countReady(kind: string, live: JsonValue): string {
	const count = (section: string, field: string): number | null => getIntegerField(objectAt(live, section), field);
	const [ready, desired] =
		kind === 'DaemonSet'
			? [count('status', 'numberReady'), count('status', 'desiredNumberScheduled')]
			: kind === 'Job'
				? [count('status', 'succeeded'), count('spec', 'completions')]
				: [count('status', 'readyReplicas'), count('spec', 'replicas')];
	return desired === null ? '' : `${ready ?? 0}/${desired}`;
}

const ownershipLabels: Readonly<Partial<Record<DriftState, readonly [HealthStatus, string]>>> = {
	missing: ['failed', 'missing'],
	foreign: ['failed', 'has another owner'],
	unlisted: ['unknown', 'not in the manifest'],
	unknown: ['unknown', 'not read'],
	waiting: ['progressing', 'not applied yet'],
};

function describeStatus(
	{kind, live, health, drift}: TreeInput['resources'][number],
	pods: readonly EvaluatedPod[],
	{graph}: TreeInput,
): readonly [HealthStatus, string] {
	const ownership = drift === null ? undefined : ownershipLabels[drift.isUnsaved === true ? 'unknown' : drift.state];
	if (ownership !== undefined || health === null || !isApiObject(live)) {
		return ownership ?? ['unknown', 'not read'];
	}

	const {status} = health;
	if (status === 'failed' || pods.some(pod => isWorkloadFailure({kind, status}, pod))) {
		const isStuck = pods.some(({current, ready}) => current === false && ready);
		return ['failed', isStuck ? 'rollout stuck' : 'failing'];
	}

	const selected = kind === 'Service' && status === 'ready' ? listSelectedPods(graph, live) : null;
	if (selected !== null) {
		const {length} = selected.filter(pod => isPodReady(pod));
		return length === 0
			? [selected.length === 0 ? 'unknown' : 'failed', 'no ready pods']
			: [status, formatCount(length, 'ready pod')];
	}

	return [status, {ready: 'ready', progressing: 'not ready', unknown: 'no status'}[status]];
}

const statusOrder: readonly HealthStatus[] = ['failed', 'progressing', 'unknown', 'ready'];

/** Puts the least healthy resources first, and workloads before the rest. ReplicaSets are left out. */
export const buildResourceTree = (input: TreeInput): readonly ResourceNode[] =>
	input.resources
		.map((resource): ResourceNode => {
			const {address, kind, name, live, health, drift} = resource;
			const object = isApiObject(live) ? live : {};
			const isPod = kind === 'Pod' && isApiObject(live);
			const dependents = isPod ? {pods: [object], between: []} : input.findDependents(object);
			const pods = evaluatePods(object, dependents, input.findWarnings, input.now);
			const children = pods.map(pod => toPodNode(pod, resource, input));
			if (isPod) {
				return {...children[0]!, id: address, drift};
			}

			const [status, label] = describeStatus(resource, pods, input);
			return {
				id: address,
				kind,
				name,
				isHook: drift === null,
				status,
				label,
				ready: countReady(kind, live),
				restarts: null,
				revision: null,
				created: timeAt(live, 'metadata.creationTimestamp'),
				details: [drift?.why, health?.reason].flatMap(text =>
					typeof text === 'string' ? [capitalize(text)] : [],
				),
				warnings: health?.events ?? [],
				log: null,
				live,
				drift,
				children,
			};
		})
		.toSorted((a, b) =>
			chainComparisons(
				statusOrder.indexOf(a.status) - statusOrder.indexOf(b.status),
				Number(b.ready !== '') - Number(a.ready !== ''),
			),
		);
