/** Keeps what unready pods showed, because Helm can time out and remove them before they count as failing. */
import {formatCount} from '../shared/format.ts';
import {isObsoletePod} from '../health/owned-pods.ts';
import {parseLogLine, redactLogLines} from '../kubernetes/log-lines.ts';
import {evaluateWorkloadPods, getWorkloads} from '../triage/facts/workloads.ts';
import type {Facts, Workload} from '../triage/types.ts';
import {maxReportedLines, type Section} from './hook-logs.ts';

type UnreadyPod = {
	readonly name: string;
	readonly state: string;
	readonly events: readonly string[];
	/** Redacted. */
	readonly log: Section | null;
};

/** One pod of each workload, by the workload's `Kind/name`. */
export type UnreadyPods = ReadonlyMap<string, UnreadyPod>;

const maxReportedEvents = 5;
const maxReportedPods = 5;

function readLog({redactor}: Facts, {logs = [], isHook}: Workload): Section | null {
	const log = logs.find(({purpose, lines}) => purpose === 'failure' && lines.length > 0);
	// HookLogs reads those of hooks more often.
	return log === undefined || isHook
		? null
		: {
				title: `Last log of ${log.source.pod}/${log.source.container}`,
				lines: redactLogLines(log.lines, redactor.text)
					.slice(-maxReportedLines)
					.map(line => parseLogLine(line).text),
			};
}

function observeWorkload(facts: Facts, workload: Workload, kept: UnreadyPod | undefined): UnreadyPod | undefined {
	const pods = evaluateWorkloadPods(facts, workload).filter(pod => pod.status !== 'ready' && !isObsoletePod(pod));
	const pod = pods.find(({current}) => current !== false) ?? pods[0];
	if (pod === undefined) {
		return workload.health.status === 'ready' && workload.pods !== null ? undefined : kept;
	}

	const {name, phase, restarts, reason} = pod;
	const events = workload.events
		.filter(({about}) => about.kind === 'Pod' && about.name === name)
		.slice(0, maxReportedEvents)
		.map(event => `${event.reason}: ${event.message}${event.count > 1 ? ` (${event.count} times)` : ''}`);
	return {
		name,
		state: `${phase ?? 'Unknown'}, ${formatCount(restarts, 'restart')}${reason === null ? '' : `: ${reason}`}`,
		events: events.length === 0 && kept?.name === name ? kept.events : events,
		log: readLog(facts, workload) ?? kept?.log ?? null,
	};
}

/** A workload is forgotten only when it is seen to be ready, not when its pods or log can no longer be read. */
export function updateUnreadyPods(kept: UnreadyPods, facts: Facts): UnreadyPods {
	const updated = new Map(kept);
	for (const workload of getWorkloads(facts)) {
		const key = `${workload.kind}/${workload.name}`;
		const pod = observeWorkload(facts, workload, kept.get(key));
		if (pod === undefined) {
			updated.delete(key);
		} else {
			updated.set(key, pod);
		}
	}

	return updated;
}

export function describeUnreadyPods(pods: UnreadyPods): readonly Section[] {
	// Pods that have logged something usually explain the others.
	const sorted = [...pods].toSorted(([, a], [, b]) => Number(b.log !== null) - Number(a.log !== null));
	const others = sorted.slice(maxReportedPods).map(([, {name, state}]) => `${name}: ${state}`);
	return [
		...sorted
			.slice(0, maxReportedPods)
			.flatMap(([workload, {name, state, events, log}]) => [
				{
					title: `Last state of pod ${name} of ${workload}`,
					lines: [state, ...events.map(event => `Event ${event}`)],
				},
				...(log === null ? [] : [log]),
			]),
		...(others.length === 0 ? [] : [{title: 'Other unready pods', lines: others}]),
	];
}
