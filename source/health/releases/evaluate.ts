/** Summarizes the health of every release from its workloads and pods. */
import type {Release} from '../../helm/types.ts';
import {getIntegerField, getSpec} from '../../kubernetes/object-fields.ts';
import {labelSelectorMatches} from '../../kubernetes/selectors.ts';
import {splitManifest} from '../../manifest/split.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import type {ReleaseRecord, ReleaseRow} from '../../release/history/types.ts';
import {compact} from '../../shared/compact.ts';
import {isApiObject} from '../../shared/json.ts';
import type {AppError} from '../../shared/result.ts';
import {getPodSeverity, readinessGracePeriodMs} from '../containers.ts';
import {indexWarnings} from '../events.ts';
import {applyEvictions, getEndTime, isStoppedByNode} from '../evictions.ts';
import {isBatchKind, isWorkloadFailure, toEventTarget} from '../owned-pods.ts';
import {evaluatePod, type EvaluatedPod} from '../pods.ts';
import {getApplicationKey, type ListedApplication} from './applications.ts';
import type {EventSummary, PodSummary, WorkloadSummary} from './summaries.ts';

/** Worst first. `none` means that the release has no Deployment, StatefulSet or DaemonSet. */
const releaseHealthStatuses = ['down', 'degraded', 'progressing', 'unknown', 'ready', 'none'] as const;

export type ReleaseHealth = {
	readonly status: (typeof releaseHealthStatuses)[number];
	/** Pod counts. They are null if the health is unknown. */
	readonly ready: number | null;
	readonly desired: number | null;
	/** How many pods are failing. During a stuck rollout they come in addition to the ready ones. */
	readonly failing?: number;
	/** In Kubernetes terms where there is one, such as `OOMKilled`. */
	readonly problem: string | null;
	/** The cause code of the problem, if the pods show one. */
	readonly code?: string | undefined;
	/** Whether the failing pods come in addition to enough ready ones. */
	readonly isSurge?: boolean;
	/** Differs whenever a workload, or a pod of an unready workload, has changed. */
	readonly version: string;
	readonly workloads: readonly string[];
	/** Whether the latest record was read and all its workloads were looked for. Only then is a release healthy. */
	readonly isVerified: boolean;
};

export type HealthIndex = {
	readonly releases: ReadonlyMap<string, ReleaseHealth>;
	readonly applications: SummaryList<ListedApplication>;
	/** The health of a release for which no workload was found. */
	readonly fallback: ReleaseHealth;
	/** `NAMESPACE/NAME` of all workloads, for each kind that was listed completely. */
	readonly existing: ReadonlyMap<string, ReadonlySet<string>>;
	readonly readErrors: readonly AppError[];
};

export const unknownHealth: ReleaseHealth = {
	status: 'unknown',
	ready: null,
	desired: null,
	problem: null,
	version: '',
	workloads: [],
	isVerified: false,
};
const noWorkloads: ReleaseHealth = {...unknownHealth, status: 'none', ready: 0, desired: 0};

const notReady = 'pods not ready';

/** Names a pod's problem in a few words, as `kubectl get pods` does where it can. */
function labelPodProblem({problem, container, containers, status}: EvaluatedPod, isSurge: boolean): string {
	const {code, reason} = problem!;
	if (reason === 'Unhealthy') {
		const probe = `${code.replace('-', ' ')} fails`;
		return status === 'failed' ? `CrashLoopBackOff (${probe})` : probe;
	}

	if (reason === null || reason === 'ContainersNotReady') {
		return isSurge ? `new ${notReady}` : notReady;
	}

	const isInit = status === 'failed' && containers.some(({name, role}) => name === container && role !== 'container');
	return isInit ? `Init:${reason}` : reason;
}

function evaluateWorkload(
	workload: WorkloadSummary,
	pods: readonly EvaluatedPod[],
	now: number,
): Pick<ReleaseHealth, 'status' | 'problem' | 'failing' | 'code' | 'isSurge'> {
	const {kind, status, ready, desired, failure, changedAt} = workload;
	const failing = pods
		.filter(pod => isWorkloadFailure(workload, pod))
		.toSorted((a, b) => getPodSeverity(b) - getPodSeverity(a));
	const isStalled =
		status === 'progressing' && pods.every(pod => pod.ready) && now - changedAt > readinessGracePeriodMs;
	const problem =
		failing[0] === undefined
			? (failure ?? (isStalled && ready < desired ? notReady : null))
			: labelPodProblem(failing[0], ready >= desired);
	if (problem !== null) {
		const stable = ready - failing.filter(pod => pod.ready && pod.status === 'failed').length;
		return {
			status: stable <= 0 && desired > 0 ? 'down' : 'degraded',
			problem,
			failing: failing.length,
			code: failing[0]?.problem?.code,
			isSurge: ready >= desired && failing.every(pod => !pod.ready),
		};
	}

	if (status === 'ready' || status === 'unknown') {
		return {status: isBatchKind(kind) ? 'none' : status, problem};
	}

	const progress = isStalled ? 'rollout stalled' : 'rollout in progress';
	return {
		status: 'progressing',
		problem: pods.some(pod => pod.problem?.code === 'awaiting-node') ? 'waiting for a new node' : progress,
	};
}

const combineHealth = (a: ReleaseHealth, b: ReleaseHealth): ReleaseHealth => ({
	...(releaseHealthStatuses.indexOf(b.status) < releaseHealthStatuses.indexOf(a.status) ? b : a),
	ready: (a.ready ?? 0) + (b.ready ?? 0),
	desired: (a.desired ?? 0) + (b.desired ?? 0),
	failing: (a.failing ?? 0) + (b.failing ?? 0),
	version: `${a.version} ${b.version}`,
	workloads: [...a.workloads, ...b.workloads],
});

/** The resources of one kind, or the reason that they could not be listed. */
export type SummaryList<T> = {readonly kind: string; readonly items: readonly T[]; readonly problem: AppError | null};

export type HealthFacts = {
	readonly workloads: ReadonlyArray<SummaryList<WorkloadSummary>>;
	readonly applications: SummaryList<ListedApplication>;
	readonly pods: ReadonlyArray<SummaryList<PodSummary>>;
	readonly events: ReadonlyArray<SummaryList<EventSummary>>;
	/** Saved files may have the workloads of only some namespaces. */
	readonly isPartial: boolean;
};

/** Whether the health can still change with time alone. */
export const hasGracePeriod = ({workloads, pods}: HealthFacts, now: number): boolean =>
	workloads.some(({items}) =>
		items.some(({status, changedAt}) => status !== 'ready' && now - changedAt <= readinessGracePeriodMs),
	) || pods.some(({items}) => items.length > 0);

/** `not-found` only means that offline input has no resources of a kind. */
export const listReadErrors = (lists: ReadonlyArray<SummaryList<unknown>>): readonly AppError[] =>
	lists.flatMap(({problem}) => (problem === null || problem.code === 'not-found' ? [] : [problem]));

/** If a kind of workload could not be listed, problems are still reported but no release counts as ready. */
export const buildHealthIndex = (
	{workloads, applications, pods, events, isPartial}: HealthFacts,
	now: number,
): HealthIndex => {
	const podsByNamespace = Map.groupBy(
		pods.flatMap(({items}) => items),
		({namespace}) => namespace,
	);
	const findWarnings = indexWarnings(events.flatMap(({items}) => items).toSorted((a, b) => b.at - a.at));
	const releases = new Map<string, ReleaseHealth>();
	for (const workload of workloads.flatMap(({items}) => items)) {
		const {kind, namespace, name, release, application, selector, ready, desired} = workload;
		const owners = compact([release, application && getApplicationKey(namespace, application.name)]);
		if (owners.length === 0) {
			continue;
		}

		const selected =
			(selector &&
				podsByNamespace
					.get(namespace)
					?.filter(
						({labels, isJobPod}) =>
							isJobPod === isBatchKind(kind) && labelSelectorMatches(selector, labels),
					)) ??
			[];
		// Without ReplicaSets, an evicted pod is known to have the current template only if it outlasted the rollout.
		const evaluated = applyEvictions(
			selected
				.map(({live}) => evaluatePod(live, findWarnings(toEventTarget(live)), now))
				.filter(pod => !isStoppedByNode(pod) || (!isBatchKind(kind) && getEndTime(pod) > workload.settledAt)),
			({live}) => findWarnings({...toEventTarget(live), uid: null}),
			now,
		).filter(pod => !isStoppedByNode(pod) || pod.aftermath === 'repeated');
		const version = [workload, ...selected].map(resource => resource.version).join(',');
		const health = {
			...evaluateWorkload(workload, evaluated, now),
			ready,
			desired,
			version,
			workloads: [name],
			isVerified: false,
		};
		for (const owner of owners) {
			const others = releases.get(owner);
			releases.set(owner, others === undefined ? health : combineHealth(others, health));
		}
	}

	const rollouts = workloads.filter(({kind}) => !isBatchKind(kind));
	const isIncomplete = listReadErrors(rollouts).length > 0;
	for (const [key, health] of releases) {
		if (health.status === 'unknown' || (health.problem === null && isIncomplete)) {
			releases.set(key, {...health, status: 'unknown', ready: null, desired: null});
		}
	}

	const complete = rollouts.filter(({problem}) => problem === null && !isPartial);
	return {
		releases,
		applications,
		fallback: rollouts.every(({problem}) => problem === null) ? noWorkloads : unknownHealth,
		existing: new Map(
			complete.map(({kind, items}) => [kind, new Set(items.map(item => `${item.namespace}/${item.name}`))]),
		),
		readErrors: [...listReadErrors(workloads), ...listReadErrors(pods).slice(0, 1)],
	};
};

const rolloutKindPattern = /kind"?: *["']?(?:Deployment|StatefulSet|DaemonSet)\b/u;
const storedWorkloads = new WeakMap<Release, readonly ManifestDocument[]>();

/** Parses only the documents that may be workloads. Jobs are left out, because they may delete themselves. */
function listStoredWorkloads(release: Release): readonly ManifestDocument[] {
	const documents =
		storedWorkloads.get(release) ??
		splitManifest(release.manifest, text => rolloutKindPattern.test(text)).filter(
			({apiVersion}) => apiVersion === 'apps/v1',
		);
	storedWorkloads.set(release, documents);
	return documents;
}

/** `namespace` is that of the release's resources. Deleted workloads are found once `newest` has been decoded. */
export function getReleaseHealth(
	index: HealthIndex | null,
	{
		namespace,
		name,
		status,
		newest,
	}: Pick<ReleaseRow, 'namespace' | 'name' | 'status'> & {readonly newest: ReleaseRecord | null},
): ReleaseHealth {
	const health = index?.releases.get(`${namespace}/${name}`) ?? index?.fallback ?? unknownHealth;
	const release = newest?.decoded?.release ?? null;
	if (index === null || release === null) {
		return health;
	}

	const stored = status === 'deployed' ? listStoredWorkloads(release) : [];
	const exists = (document: ManifestDocument): boolean | undefined =>
		index.existing.get(document.kind ?? '')?.has(`${document.namespace ?? namespace}/${document.name}`);
	const missing = stored.filter(
		document => exists(document) === false && (document.namespace ?? namespace) === namespace,
	);
	const [first] = missing;
	if (first === undefined) {
		return {
			...health,
			isVerified:
				index.readErrors.length === 0 &&
				stored.every(document => exists(document) ?? health.workloads.includes(document.name ?? '')),
		};
	}

	const desired = missing.reduce(
		(sum, {value}) => sum + (isApiObject(value) ? (getIntegerField(getSpec(value), 'replicas') ?? 1) : 1),
		0,
	);
	const problem = `${first.kind}/${first.name} ${missing.length > 1 ? `and ${missing.length - 1} more are` : 'is'} missing`;
	return combineHealth(
		{...noWorkloads, status: 'down', desired, problem, code: 'resource-deleted', isVerified: true},
		health,
	);
}

export const isUnhealthy = ({status}: ReleaseHealth): boolean => status === 'down' || status === 'degraded';

export const formatReadyPods = ({status, ready, desired}: ReleaseHealth): string =>
	status === 'unknown' ? '·' : status === 'none' ? '-' : `${ready}/${desired}`;
