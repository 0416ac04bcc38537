/** Measures how long containers have run since an action, and how long they must run to confirm it. */
import {listContainers, parseRun} from '../../health/containers.ts';
import {isBatchKind} from '../../health/owned-pods.ts';
import type {ContainerContext} from '../../health/types.ts';
import {
	getContainerStatuses,
	getName,
	isPodActive,
	isPodReady,
	listAt,
	objectAt,
	textAt,
	timeAt,
} from '../../kubernetes/fields.ts';
import {getIntegerField} from '../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../shared/json.ts';
import {findMaxOrNull} from '../../shared/time.ts';
import {evaluateWorkloadPods, formatResource, getWorkloads} from '../../triage/queries.ts';
import type {Facts, Workload} from '../../triage/types.ts';
import type {PodProgress, Symptoms, Uptime} from './types.ts';

/** The kubelet resets its restart back-off after this time. */
const recentCrashMs = 600_000;
const minMarginSeconds = 10;

/** Errors in a new pod's log need some time to count as sustained. */
const logWindowSeconds = 30;

export const listLongRunning = (facts: Pick<Facts, 'health'>): readonly Workload[] =>
	getWorkloads(facts).filter(({kind, isHook}) => !isHook && !isBatchKind(kind));

export const listActivePods = ({pods}: Workload): readonly ApiObject[] => (pods ?? []).filter(pod => isPodActive(pod));

export const getPodUid = (pod: ApiObject): string => textAt(pod, 'metadata.uid') ?? getName(pod);

const listNewPods = (workload: Workload, {podUids}: Symptoms): readonly ApiObject[] =>
	listActivePods(workload).filter(pod => !podUids.includes(getPodUid(pod)));

export const countRestarts = (pods: readonly ApiObject[]): number =>
	pods
		.flatMap(pod => getContainerStatuses(pod))
		.reduce((sum, status) => sum + (getIntegerField(status, 'restartCount') ?? 0), 0);

type Run = {readonly endedAt: number; readonly seconds: number};

function readRun(terminated: ApiObject): Run | null {
	const {finishedAt, durationMs} = parseRun(terminated);
	return finishedAt === null ? null : {endedAt: finishedAt, seconds: (durationMs ?? 0) / 1000};
}

const estimateRun = ({startedAt, estimatedRunMs}: ContainerContext): Run | null =>
	startedAt === null || estimatedRunMs === null ? null : {endedAt: startedAt, seconds: estimatedRunMs / 1000};

/** The longest run that ended recently, in seconds. Init containers that completed do not count. */
export function measureSurvival(pods: readonly ApiObject[], now: number | null): number | null {
	const runs = pods.flatMap(pod => [
		...listContainers(pod).map(
			container => readRun(objectAt(container.status, 'lastState.terminated')) ?? estimateRun(container),
		),
		...listAt(pod, 'status.containerStatuses').map(status => readRun(objectAt(status, 'state.terminated'))),
	]);
	return findMaxOrNull(
		runs.map(run => (run === null || (now ?? run.endedAt) - run.endedAt > recentCrashMs ? null : run.seconds)),
	);
}

type WorkloadState = {
	readonly name: string;
	readonly restarts: number;
	readonly survived: number | null;
	readonly uptime: Uptime | null;
	/** Whether a pod created since the action is failing. Pods whose problem has `mayBeRecovering` do not count. */
	readonly isFailing: boolean;
	readonly pods: PodProgress;
};

/** Covers the workloads that crashed before the action or have new pods since. */
export function measureWorkloads(
	{facts}: {readonly facts: Pick<Facts, 'health' | 'now'>},
	{symptoms, settleSeconds}: {readonly symptoms: Symptoms; readonly settleSeconds: number | null},
): readonly WorkloadState[] {
	const minSeconds = symptoms.findings.some(({row}) => row === 'log-errors') ? logWindowSeconds : settleSeconds;
	return listLongRunning(facts).flatMap(workload => {
		const name = formatResource(workload);
		const [pods, newPods] = [listActivePods(workload), listNewPods(workload, symptoms)];
		const survived = findMaxOrNull([symptoms.survivedSeconds[name] ?? null, measureSurvival(newPods, facts.now)]);
		if (survived === null && newPods.length === 0) {
			return [];
		}

		const starts = pods
			.flatMap(pod => getContainerStatuses(pod))
			.map(status => timeAt(status, 'state.running.startedAt'));
		const youngest = findMaxOrNull(starts);
		const passed =
			youngest === null || facts.now === null ? 0 : Math.max(Math.floor((facts.now - youngest) / 1000), 0);
		const total = survived === null ? minSeconds : Math.ceil(survived + Math.max(minMarginSeconds, survived / 4));
		const failing = evaluateWorkloadPods(facts, workload).filter(
			({isFailing, problem}) => isFailing && problem?.mayBeRecovering !== true,
		);
		return {
			name,
			survived,
			restarts: countRestarts(newPods),
			uptime: settleSeconds === null || total === null ? null : {workload: name, passed, total},
			isFailing: failing.some(({live}) => newPods.includes(live)),
			pods: {ready: pods.filter(pod => isPodReady(pod)).length, total: pods.length},
		};
	});
}
