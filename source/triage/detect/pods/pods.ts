import type {RuleId} from '../../../explain/types.ts';
import {findDecisiveJob, isJobFinished, usesCurrentTemplate} from '../../../health/jobs.ts';
import type {LogEntry} from '../../../health/logs/entries.ts';
import {isError} from '../../../health/logs/errors.ts';
import {isBatchKind, isObsoletePod, isWorkloadFailure} from '../../../health/owned-pods.ts';
import {podGracePeriodMs, type EvaluatedPod} from '../../../health/pods.ts';
import {getTransitionTime, objectAt} from '../../../kubernetes/fields.ts';
import {
	findCondition,
	findConditionWithStatus,
	getIntegerField,
	getResourceStatus,
} from '../../../kubernetes/object-fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {compact} from '../../../shared/compact.ts';
import {chainComparisons, formatCount} from '../../../shared/format.ts';
import {formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {buildKubectlCommand, buildWaitOption} from '../../options/options.ts';
import type {Evidence, Facts, Workload} from '../../types.ts';
import {buildFix, createCause, formatResource} from '../../causes/cause.ts';
import {createEvidence, getFirstLine} from '../../causes/evidence.ts';
import type {Cause, PodFailure, Suspect} from '../../causes/types.ts';
import {explainFailure, isConnectionError, joinEntries, quoteEntries} from './crash-output.ts';
import {estimateFailureStart, isCurrentHook} from '../../evidence/symptoms.ts';
import {getLogEntries} from '../../evidence/log-entries.ts';
import {offerFsGroup, offerPodFix} from './fixes.ts';
import {describeImpact} from './impact.ts';
import {diagnoseLogErrors} from './log-errors.ts';
import {classifyCreationFailure} from './placement-failures.ts';
import {describePodFailure} from './pod-failures.ts';
import {evaluateWorkloadPods, getWorkloads} from '../../facts/workloads.ts';

/** Rules that report that resources are not ready without saying why. */
export const unreadySymptoms: readonly RuleId[] = [
	'no-deployed-release',
	'sequence-stuck',
	'wait-timed-out',
	'failed-but-serving',
	'not-ready',
];

/** After this long, an error in the log of an unready container shows that it is not merely slow. */
const minUnreadyMs = 20_000;

/** A failure with what the container logged. `pod` is null if the pods were never created or are gone. */
type Observation = {
	readonly pod: EvaluatedPod | null;
	readonly failure: PodFailure;
	readonly entries: readonly LogEntry[];
	/** What the container logged just before its error, which often names the file or server. */
	readonly preceding?: readonly LogEntry[];
	readonly evidence: readonly Evidence[];
};

function hasRolledOut({kind, live}: Workload): boolean {
	const status = getResourceStatus(live);
	return kind === 'Deployment'
		? findCondition(live, 'Progressing')?.reason === 'NewReplicaSetAvailable'
		: status['currentRevision'] === status['updateRevision'] &&
				status['updatedNumberScheduled'] === status['desiredNumberScheduled'];
}

/** Whether a rollout that has just begun will replace the pod. */
function awaitsReplacement({now, history}: Facts, {kind, live, health}: Workload, {current}: EvaluatedPod): boolean {
	const last = getLastRevision(history);
	const isRecent =
		last?.status === 'deployed' && now !== null && now - (parseTimestamp(last.created) ?? 0) <= podGracePeriodMs;
	// Until the controller observes a change, the pods of the previous template still count as current.
	const isUnobserved =
		(getIntegerField(getResourceStatus(live), 'observedGeneration') ?? Infinity) <
		(getIntegerField(objectAt(live, 'metadata'), 'generation') ?? 0);
	return kind === 'Deployment' && health.status === 'progressing' && isRecent && (current === false || isUnobserved);
}

/** Helm also fails without waiting, as when a resource is rejected. That says nothing about a pod. */
const failedWaitPattern = /timed out|timeout|deadline|not ready|cancel|stalled|Marked failed/iu;

/** Whether Helm has waited for the pod in vain. */
function hasHelmStopped({history, lock}: Facts, {created}: EvaluatedPod): boolean {
	const last = getLastRevision(history);
	if (last?.status !== 'failed') {
		return last?.status !== 'deployed' && lock?.verdict !== 'held' && lock?.verdict !== 'cannot-tell';
	}

	return failedWaitPattern.test(last.description ?? '') || (created ?? 0) < (parseTimestamp(last.created) ?? 0);
}

function listSuspects(workload: Workload, {failure, pod}: Observation): readonly Suspect[] {
	const {containerFields = [], podFields = [], dependency} = failure;
	const names = (failure.containers ?? compact([pod?.container])).map(item => item.replaceAll(/[^\w-]/gu, '.'));
	const name = names.length === 0 ? String.raw`[^\]]+` : `(?:${names.join('|')})`;
	const fields = [
		...containerFields.map(field => String.raw`[cC]ontainers(?:$|\[name=${name}\](?:$|\.${field}))`),
		...podFields.map(field => String.raw`(?:^|\.)spec\.${field}`),
	].map((path): Suspect => ({resource: workload, path: new RegExp(path, 'u')}));
	if (dependency === undefined) {
		return fields;
	}

	return [
		{resource: {...dependency, namespace: workload.namespace}, path: /^(?:data|stringData|binaryData|spec)/u},
		...fields.map(field => (failure.code.startsWith('missing-') ? {...field, mentions: dependency.name} : field)),
	];
}

/** Finds a failure that no pod shows, because pods were never created or their Job deleted them. */
function observeController(facts: Facts, workload: Workload, hasFailingPods: boolean): Observation | null {
	const {live, health} = workload;
	const observe = (failure: PodFailure, message: string): Observation => ({
		...explainFailure(facts, failure, []),
		pod: null,
		evidence: [createEvidence(`${failure.reason}: ${message}`, formatResource(workload))],
	});
	if (health.podRejection !== undefined) {
		return observe(classifyCreationFailure(health.podRejection), health.podRejection);
	}

	const job = workload.kind === 'CronJob' ? findDecisiveJob(live, workload.podOwners) : live;
	const failed =
		isBatchKind(workload.kind) && !hasFailingPods ? findConditionWithStatus(job ?? {}, 'Failed', 'True') : null;
	if (failed === null) {
		return null;
	}

	const {reason, message} = failed;
	return observe(
		{
			code: 'job-failed',
			reason,
			message: `failed (${reason})`,
			podFields: ['activeDeadlineSeconds'],
			isApplicationError: true,
		},
		message,
	);
}

const findContainer = ({containers, container}: EvaluatedPod) => containers.find(({name}) => name === container);

function observePod(facts: Facts, workload: Workload, pod: EvaluatedPod): Observation {
	const log = workload.logs?.find(
		({purpose, source}) => purpose === 'failure' && source.pod === pod.name && source.container === pod.container,
	);
	const logged = log === undefined ? [] : getLogEntries(facts, log);
	// If the node has removed the failed run, the log is that of a later one, which may not have failed yet.
	const isLaterRun = pod.previous && log?.source.previous === false && findContainer(pod)?.startedAt !== null;
	const output = isLaterRun && !logged.some(entry => isError(entry)) ? [] : logged;
	const {failure, entries} = explainFailure(
		facts,
		describePodFailure(pod, pod.problem!, logged),
		output,
		findContainer(pod)?.lastRun?.message,
	);
	// A process that is killed reports no error. Its last entry says what it was doing.
	const quoted = entries.length > 0 ? entries : output.slice(failure.code === 'oom-killed' ? -2 : -1).toReversed();
	const evidence = [
		{...createEvidence(`pod ${pod.name}: ${pod.reason}`, formatResource(workload)), kind: 'status' as const},
		...(log === undefined ? [] : quoteEntries(facts, log, quoted)),
	];
	const preceding = output.slice(0, Math.max(0, output.indexOf(entries[0]!))).slice(-2);
	return {pod, failure, entries, preceding, evidence};
}

function listSymptoms({isHook}: Workload, {reason, code}: PodFailure): readonly RuleId[] {
	if (isHook) {
		return ['hook-failed', 'no-deployed-release', 'failed-but-serving'];
	}

	return reason === 'FailedCreate' && code !== 'pod-rejected'
		? [...unreadySymptoms, 'cluster-blocks']
		: unreadySymptoms;
}

function getConfidence({failure, pod}: Observation): Cause['confidence'] {
	const problem = pod?.problem;
	// Without an Unhealthy event, the probe failure was only inferred from how long the container ran.
	const isInferredProbe = failure.reason === 'Unhealthy' && problem?.detail === '';
	return failure.code === 'pod-not-ready' || isInferredProbe || problem?.mayBeRecovering ? 'likely' : 'certain';
}

function reportFailure(
	facts: Facts,
	workload: Workload,
	observation: Observation,
	failing: readonly EvaluatedPod[],
): Cause {
	const {pod, failure, entries, preceding = [], evidence} = observation;
	const {code, reason, message, isApplicationError: isApplication = false} = failure;
	const {isHook} = workload;
	const {name = null, container = null, survivedMs = null, problem} = pod ?? {};
	const since = Math.min(
		getTransitionTime(workload.live, 'ReplicaFailure') ?? Infinity,
		...failing.filter(other => other.problem?.code === problem?.code).map(other => estimateFailureStart(other)),
	);
	const text =
		entries.length > 0
			? joinEntries([...entries, ...preceding])
			: facts.redactor.text(problem?.detail ?? failure.detail ?? '');
	const error = {text, pod: name, container, isApplication};
	const subject = `${isHook ? 'Hook ' : ''}${formatResource(workload)}`;
	return createCause({
		code,
		rule: isHook ? 'hook-failed' : 'not-ready',
		resource: workload,
		reason,
		summary: `${subject} ${message}`,
		startsWithWord: isHook,
		dependency: failure.dependency,
		quote: failure.quote,
		unquoted: failure.unquoted && `${subject} ${failure.unquoted}`,
		confidence: getConfidence(observation),
		impact: describeImpact(facts, workload, failing),
		evidence,
		error,
		survivedMs,
		suspects: listSuspects(workload, observation),
		fixes: [offerFsGroup(facts, workload, error) ?? offerPodFix(facts, workload, failure)],
		since: Number.isFinite(since) ? since : null,
		wasHealthy: !isBatchKind(workload.kind) && hasRolledOut(workload),
		symptoms: listSymptoms(workload, failure),
		// Unrelated applications can crash with the same message, but a shared image or Secret is one cause.
		...(!isApplication && !isHook && {groupKey: failure.groupKey ?? message}),
	});
}

/** Reports a pod that is not ready yet. Its log can show that waiting will not help. */
function diagnoseStart(facts: Facts, workload: Workload, pod: EvaluatedPod): Cause | null {
	const startedAt = findContainer(pod)?.startedAt ?? pod.created;
	if (startedAt === null || facts.now === null) {
		return null;
	}

	const observation = observePod(facts, workload, pod);
	const {failure, entries, evidence} = observation;
	const elapsedMs = Math.max(0, facts.now - startedAt);
	const hasLastingError = entries.some(
		entry =>
			isError(entry) &&
			!/retry|waiting|starting|loading|warming/iu.test(entry.message) &&
			facts.now! - (entry.time ?? 0) < minUnreadyMs,
	);
	if (
		elapsedMs >= minUnreadyMs &&
		(hasLastingError || (failure.reason === 'Unhealthy' && failure.fix !== undefined))
	) {
		return {...reportFailure(facts, workload, observation, [pod]), confidence: 'likely'};
	}

	const status = failure.code === 'pod-not-ready' && entries.length === 0 ? '' : `: so far it ${failure.message}`;
	const graceEndsAt = pod.problem?.graceEndsAt ?? (pod.created ?? startedAt) + podGracePeriodMs;
	const remaining = formatShortDuration(Math.max(0, graceEndsAt - facts.now) / 1000);
	return createCause({
		code: 'pod-starting',
		rule: 'not-ready',
		resource: workload,
		summary:
			pod.problem?.code === 'awaiting-node'
				? `${formatResource(workload)} ${failure.message}`
				: `${formatResource(workload)} is still starting after ${formatShortDuration(elapsedMs / 1000)}${status}`,
		confidence: 'likely',
		impact: hasHelmStopped(facts, pod)
			? {level: 'blocked', summary: 'Helm stopped waiting, but the pod still has time to start.'}
			: {level: 'info', summary: 'The pod is not ready yet, and may only be slow to start.'},
		evidence,
		// The first evidence item is the pod's status, and any others are log lines.
		quotesLog: evidence.length > 1,
		fixes: [
			buildWaitOption(
				`up to ${remaining}`,
				'Run triage again. A pod that is not ready by then counts as failing.',
			),
		],
		recommended: 'wait',
		symptoms: unreadySymptoms,
	});
}

/** A crash that has not repeated is worth knowing, but is not an incident. */
function reportRestart(facts: Facts, workload: Workload, pod: EvaluatedPod): Cause {
	const {restarts, startedAt, lastRun} = findContainer(pod)!;
	const uptime = formatShortDuration(Math.max(0, (facts.now ?? 0) - (startedAt ?? lastRun?.finishedAt ?? 0)) / 1000);
	return createCause({
		code: 'recent-restart',
		rule: 'not-ready',
		resource: workload,
		summary: `${formatResource(workload)} has been up for ${uptime} after ${formatCount(restarts, 'restart')}`,
		impact: {level: 'info', summary: 'The container has not crashed since.'},
		evidence: observePod(facts, workload, pod).evidence,
		survivedMs: pod.survivedMs,
		fixes: [],
		recommended: null,
	});
}

/** The template has changed since a CronJob's failed run, so undoing that change cannot help, and it may be the fix. */
function discountEarlierTemplate(
	facts: Facts,
	{kind, name, namespace, live, podOwners}: Workload,
	cause: Cause,
): Cause {
	const job = kind === 'CronJob' ? findDecisiveJob(live, podOwners) : null;
	if (job === null || !isJobFinished(job) || usesCurrentTemplate(job, live)) {
		return cause;
	}

	const runNow = buildFix(
		'Run it now with the current template',
		buildKubectlCommand(facts, ['create', 'job', `${name}-manual`, `--from=cronjob/${name}`], namespace),
		'Starts an extra run. Otherwise the next scheduled run shows whether it works.',
		'The effects of the run cannot be undone.',
	);
	return {
		...cause,
		impact: {
			...cause.impact,
			summary: 'Its latest run failed. The template has changed since, and has not run yet.',
		},
		changes: [],
		suspects: [],
		fixes: [runNow],
		recommended: null,
	};
}

function diagnoseWorkload(facts: Facts, workload: Workload): ReadonlyArray<Cause | null> {
	const {kind, health} = workload;
	// The pods that decide the rollout come first.
	const pods = evaluateWorkloadPods(facts, workload)
		.filter(pod => pod.problem !== null && !awaitsReplacement(facts, workload, pod))
		.toSorted((a, b) => Number(isObsoletePod(a)) - Number(isObsoletePod(b)));
	const failing = pods.filter(pod =>
		isWorkloadFailure({kind, status: health.status}, pod, hasHelmStopped(facts, pod)),
	);
	const observation =
		observeController(facts, workload, failing.length > 0) ??
		(failing[0] && observePod(facts, workload, failing[0]));
	if (observation !== undefined) {
		return [discountEarlierTemplate(facts, workload, reportFailure(facts, workload, observation, failing))];
	}

	const pod = pods.find(candidate => !isObsoletePod(candidate) && !isBatchKind(workload.kind));
	const diagnose = pod?.status === 'ready' ? reportRestart : diagnoseStart;
	return [diagnoseLogErrors(facts, workload), pod === undefined ? null : diagnose(facts, workload, pod)];
}

/** Application errors often follow from other failures, and errors of running containers from any. */
function rankCause({code, error, rule}: Cause): number {
	if (error?.isApplication === false || code === 'oom-killed') {
		return 0;
	}

	return code === 'crash-loop' ? 1 : rule === 'log-errors' ? 3 : 2;
}

/** Explains each failing workload and hook, likely root causes first. */
export const detectPodFailures = (facts: Facts): readonly Cause[] =>
	getWorkloads(facts)
		.filter(workload => !workload.isHook || isCurrentHook(facts, workload))
		.flatMap(workload => diagnoseWorkload(facts, workload))
		.filter(cause => cause !== null)
		.toSorted((a, b) =>
			chainComparisons(
				rankCause(a) - rankCause(b),
				Number(isConnectionError(getFirstLine(a.error?.text ?? null))) -
					Number(isConnectionError(getFirstLine(b.error?.text ?? null))),
			),
		);

/** Whether a workload is unready only because its pods are still starting. */
export function isStarting(facts: Facts, {kind, name}: Pick<Workload, 'kind' | 'name'>): boolean {
	const workload = getWorkloads(facts).find(other => other.kind === kind && other.name === name);
	return workload !== undefined && diagnoseWorkload(facts, workload).some(cause => cause?.code === 'pod-starting');
}
