/** What is seen to be wrong with each workload, and since when. */
import {getTemplate, type LogEntry} from '../../health/logs/entries.ts';
import {explainExit, isError} from '../../health/logs/errors.ts';
import {logLimits} from '../../health/logs/reader.ts';
import {isRoutine} from '../../health/logs/trends.ts';
import {isBatchKind, isObsoletePod, isWorkloadFailure} from '../../health/owned-pods.ts';
import type {EvaluatedPod} from '../../health/pods.ts';
import {getTransitionTime, timeAt} from '../../kubernetes/fields.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {evaluateWorkloadPods, getWorkloads, isSameResource} from '../facts/workloads.ts';
import type {Facts, ResourceReference, Workload} from '../types.ts';
import {getLogEntries, listLogTrends, type LogTrend} from './log-entries.ts';
import {perFacts} from './per-facts.ts';

/** `earlier-error` is the oldest error of a log that was read only in part, so the failure may be older. */
export type Onset = {
	readonly time: number;
	/** A pod may have worked for a while before its first crash. That was no later than this. */
	readonly latest?: number;
	readonly kind: 'first-error' | 'earlier-error' | 'pod-created' | 'pod-unready';
};

export type Symptom = {
	readonly workload: Workload;
	/** The least healthy pod, or null if the pods are ready or missing. */
	readonly pod: EvaluatedPod | null;
	readonly errors: LogTrend | null;
	/** What the failing container logged about its failure. */
	readonly messages: readonly string[];
	readonly onset: Onset | null;
};

/** Excludes test hooks and hooks left by an earlier operation. */
export function isCurrentHook({history}: Facts, {live, kind, name}: Workload): boolean {
	const last = getLastRevision(history);
	const events =
		last?.record.decoded?.release?.hooks.find(hook => hook.kind === kind && hook.name === name)?.events ?? [];
	const created = timeAt(live, 'metadata.creationTimestamp') ?? Infinity;
	const isComplete = last?.status === 'deployed' || last?.status === 'uninstalled';
	return (
		events.some(event => event.endsWith('-delete') || (!isComplete && !event.startsWith('test'))) &&
		created >= (parseTimestamp(last?.record.object.createdAt ?? null) ?? 0)
	);
}

/** A change is close to a failure that begins within this time after it. */
export const maxLeadMs = 10 * 60_000;

const maxRestartBackoffMs = 300_000;

/** The earliest time at which a pod can have begun to fail. One that crashes can be ready in between. */
export function estimateFailureStart({live, phase, restarts, created, survivedMs}: EvaluatedPod): number {
	const transition = phase === 'Pending' && restarts === 0 ? 0 : (getTransitionTime(live, 'Ready') ?? Infinity);
	const cycleMs = maxRestartBackoffMs + (restarts > 1 ? (survivedMs ?? 0) : 0);
	return Math.max(created ?? Infinity, transition - restarts * cycleMs);
}

/** The kubelet restarts a container at once, then after 10 seconds, and doubles that each time. */
function estimateLatestFirstCrash({containers, container, restarts}: EvaluatedPod): number | null {
	const lastCrash = containers.find(({name}) => name === container)?.lastRun?.finishedAt ?? null;
	const waits = Math.max(0, restarts - 2);
	const doublings = Math.min(waits, 5);
	const waitedMs = 10_000 * (2 ** doublings - 1) + (waits - doublings) * maxRestartBackoffMs;
	return lastCrash === null ? null : lastCrash - waitedMs;
}

function findPodOnset(pod: EvaluatedPod, isBatch: boolean): Onset | null {
	// A pod that has never been ready has had that condition since its node accepted it.
	const accepted = Math.max(pod.created ?? 0, timeAt(pod.live, 'status.startTime') ?? 0) + 2000;
	if (pod.created !== null && (pod.phase === 'Failed' ? isBatch : estimateFailureStart(pod) <= accepted)) {
		return {
			time: pod.created,
			latest: Math.max(pod.created, estimateLatestFirstCrash(pod) ?? 0),
			kind: 'pod-created',
		};
	}

	const time = pod.ready ? null : getTransitionTime(pod.live, 'Ready');
	return time === null ? null : {time, kind: 'pod-unready'};
}

const minPauseMs = 30_000;

/** If nearly all failed requests come in one run at the end, the few before the last success are another matter. */
function dropIsolatedErrors(errors: readonly LogEntry[], entries: readonly LogEntry[]): readonly LogEntry[] {
	const lastSuccess = entries.findLastIndex(entry => entry.request !== null && !isError(entry) && !isRoutine(entry));
	const later = new Set(entries.slice(lastSuccess + 1));
	const run = errors.filter(error => later.has(error));
	return errors[0]!.request !== null && run.length >= 0.7 * errors.length ? run : errors;
}

/** The errors begin after their last long pause, because a few retries at startup are not this failure. */
function findErrorOnset({errors, log}: LogTrend, entries: readonly LogEntry[]): Onset | null {
	const times = dropIsolatedErrors(errors, entries).flatMap(({time}) => time ?? []);
	const gaps = times.map((time, index) => time - (times[index - 1] ?? time));
	const usualGap = gaps.toSorted((a, b) => a - b)[Math.floor(gaps.length * 0.75)] ?? 0;
	const pauseMs = Math.max(minPauseMs, 4 * usualGap);
	const start = gaps.findLastIndex(gap => gap > pauseMs);
	const time = times[Math.max(start, 0)];
	if (time === undefined) {
		return null;
	}

	// A trend covers only the last minutes of a log, and a sample only its last lines.
	const continues = entries
		.slice(0, entries.indexOf(errors[0]!))
		.some(entry => getTemplate(entry) === getTemplate(errors[0]!) && time - (entry.time ?? 0) <= pauseMs);
	const isFull = log.lines.length >= logLimits.lines || log.lines.join('\n').length >= 0.9 * logLimits.bytes;
	const isAtEdge = isFull && time - (entries[0]!.time ?? 0) <= 3 * usualGap + 1000;
	return {time, kind: continues || isAtEdge ? 'earlier-error' : 'first-error'};
}

function listFailureMessages(facts: Facts, {logs = []}: Workload): readonly string[] {
	return logs
		.filter(({purpose}) => purpose === 'failure')
		.flatMap(log => {
			const entries = getLogEntries(facts, log);
			const exit = explainExit(entries);
			return [...(exit ? [exit.entry] : []), ...entries.filter(entry => isError(entry)).slice(-5)];
		})
		.map(({message}) => message);
}

function findSymptom(facts: Facts, workload: Workload): Symptom | null {
	const {kind, health} = workload;
	const pod = evaluateWorkloadPods(facts, workload)
		.filter(
			item =>
				isWorkloadFailure({kind, status: health.status}, item) ||
				(item.problem !== null && !item.ready && !isObsoletePod(item) && !isBatchKind(kind)),
		)
		.toSorted((a, b) => Number(isObsoletePod(a)) - Number(isObsoletePod(b)))[0];
	if (pod !== undefined) {
		return {
			workload,
			pod,
			errors: null,
			messages: listFailureMessages(facts, workload),
			onset: findPodOnset(pod, isBatchKind(kind)),
		};
	}

	const [errors] = listLogTrends(facts, workload)
		.filter(({isSustained, isPast}) => isSustained && !isPast)
		.toSorted((a, b) => Number(b.errors[0]!.request !== null) - Number(a.errors[0]!.request !== null));
	if (errors === undefined) {
		const isUnready = health.status === 'failed' || (health.status === 'progressing' && !isBatchKind(kind));
		return isUnready ? {workload, pod: null, errors: null, messages: [], onset: null} : null;
	}

	const entries = getLogEntries(facts, errors.log);
	const recent = entries.filter(entry => entry.request === null && isError(entry)).slice(-5);
	return {
		workload,
		pod: null,
		errors,
		messages: [...(errors.cause ? [errors.cause] : []), ...recent].map(({message}) => message),
		onset: findErrorOnset(errors, entries),
	};
}

export const listSymptoms = perFacts((facts): readonly Symptom[] =>
	getWorkloads(facts)
		.filter(workload => !workload.isHook || isCurrentHook(facts, workload))
		.flatMap(workload => findSymptom(facts, workload) ?? []),
);

export const findSymptomOf = (facts: Facts, resource: ResourceReference): Symptom | undefined =>
	listSymptoms(facts).find(({workload}) => isSameResource(workload, resource));
