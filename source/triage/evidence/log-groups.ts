/** Groups the lines of every log that was read, and orders them. Nothing is filtered out, only ranked lower. */
import {getTemplate, type LogEntry} from '../../health/logs/entries.ts';
import {explainExit, isError, isSpecific, isTolerated} from '../../health/logs/errors.ts';
import {rankSupportingEntries} from '../../health/logs/supporting.ts';
import {isRoutine} from '../../health/logs/trends.ts';
import {mentionsError} from '../../health/logs/wording.ts';
import type {ContainerLog} from '../../health/types.ts';
import {isPodReady, getTransitionTime} from '../../kubernetes/fields.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {chainComparisons} from '../../shared/format.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {toReference} from '../causes/cause.ts';
import {getWorkloads} from '../facts/workloads.ts';
import {getLastWriteTime} from '../resources/lookup.ts';
import type {Facts, Workload, LogGroup} from '../types.ts';
import {listCalls} from './calls.ts';
import {getFailurePaths} from './failing.ts';
import {endedBeforeLatestRevision, getLogEntries, getStartTime} from './log-entries.ts';
import {perFacts} from './per-facts.ts';
import {findSymptomOf} from './symptoms.ts';
import {getTimeline} from './timeline.ts';

const weights = {
	level: {error: 60, warning: 40, access: 0, info: 0},
	failedRequest: 35,
	newRejectedRequest: 32,
	status: {'last-before-exit': 45, latest: 35, new: 8, current: 0, stopped: 22, old: -32, past: -45},
	supportsExit: 45,
	inFailingWorkload: 12,
	perCall: 3,
	recurring: 5,
	tolerated: -15,
	routine: -60,
	/** From this score on, a group is shown without being asked for. */
	prominent: 32,
} as const;

const minRecurringCount = 3;
const minSilenceMs = 60_000;
/** Lines in the first moments of a log are not new: there is no earlier time without them. */
const minEarlierLogMs = 20_000;

function getLevel(entry: LogEntry): LogGroup['level'] {
	if (entry.request !== null) {
		return 'access';
	}

	if (isError(entry)) {
		return 'error';
	}

	return entry.level === 'warning' || mentionsError(entry.message) ? 'warning' : 'info';
}

/** What one container of a workload logged, in all of its pods. */
type ContainerEntries = {
	readonly current: readonly LogEntry[];
	/** From a pod of an older template, or the start of a long log. */
	readonly earlier: readonly LogEntry[];
	/** The entry that says most about the state of a container that is not ready. */
	readonly decisive: LogEntry | undefined;
	readonly hasExited: boolean;
	readonly startedAt: number | null;
	readonly supporting: readonly LogEntry[];
	/** The times of the changes that may have ended its errors. Empty while the workload fails. */
	readonly changeTimes: readonly number[];
};

/** Another release is read only during a failure, so its pods and Service stand for its changes. */
function listChangeTimes(facts: Facts, workload: Workload): readonly number[] {
	const ofServers = listCalls(facts, workload).flatMap(({service, pods}) => [
		getLastWriteTime({live: service}),
		...(pods ?? []).filter(pod => isPodReady(pod)).map(pod => getTransitionTime(pod, 'Ready')),
	]);
	return [...getTimeline(facts).map(({time}) => time), ...ofServers].filter(time => time !== null);
}

function readContainer(facts: Facts, workload: Workload, logs: readonly ContainerLog[]): ContainerEntries {
	const read = (isBaseline: boolean): readonly LogEntry[] =>
		logs
			.filter(({purpose}) => (purpose === 'baseline') === isBaseline)
			.flatMap(log => getLogEntries(facts, log))
			.toSorted((a, b) => (a.time ?? 0) - (b.time ?? 0));
	const failure = findSymptomOf(facts, workload)?.pod ? logs.find(({purpose}) => purpose === 'failure') : undefined;
	const entries = failure === undefined ? [] : getLogEntries(facts, failure);
	const exit = explainExit(entries);
	const decisive = exit?.isError
		? exit.entry
		: entries.findLast(entry => entry.request === null && isSpecific(entry));
	const container = findSymptomOf(facts, workload)?.pod?.containers.find(
		({name}) => name === failure?.source.container,
	);
	return {
		current: read(false),
		earlier: read(true),
		decisive,
		hasExited: failure?.source.previous === true || container?.startedAt === null,
		startedAt: getStartTime(workload, logs.find(({purpose}) => purpose !== 'baseline') ?? logs[0]!),
		supporting: decisive === undefined ? [] : rankSupportingEntries(entries, decisive).slice(0, 3),
		changeTimes: findSymptomOf(facts, workload) ? [] : listChangeTimes(facts, workload),
	};
}

function hasGoneSilent(facts: Facts, group: readonly LogEntry[]): boolean {
	const times = group.flatMap(({time}) => time ?? []);
	const longestGap = Math.max(0, ...times.map((time, index) => time - (times[index - 1] ?? time)));
	return (facts.now ?? 0) - (times.at(-1) ?? Infinity) > Math.max(minSilenceMs, 3 * longestGap);
}

/** Requests that were under way, or that a Service still routes the old way, fail for a moment after a fix. */
const maxSettleMs = 15_000;

/** Whether errors began before a change and ended with it, and the container has logged something else since. */
function endedWithChange(group: readonly LogEntry[], {changeTimes, current}: ContainerEntries): boolean {
	const [first, last] = [group[0]!, group.at(-1)!];
	return (
		!isError(current.at(-1)!) &&
		last !== current.at(-1) &&
		changeTimes.some(time => (first.time ?? Infinity) < time && last.time! <= time + maxSettleMs)
	);
}

function getNovelty(facts: Facts, first: LogEntry, {current, earlier}: ContainerEntries): LogGroup['status'] {
	const since = earlier.find(entry => getTemplate(entry) === getTemplate(first))?.time ?? first.time;
	const changed = parseTimestamp(getLastRevision(facts.history)?.created ?? null) ?? 0;
	const start = Math.min(earlier[0]?.time ?? Infinity, current[0]!.time ?? Infinity);
	if (since !== null && since - start > minEarlierLogMs) {
		return since >= changed ? 'new' : 'current';
	}

	return since !== null && since < Math.max(changed, (facts.now ?? 0) - 24 * 60 * 60_000) ? 'old' : 'current';
}

function getStatus(facts: Facts, group: readonly LogEntry[], container: ContainerEntries): LogGroup['status'] {
	const {decisive, hasExited, startedAt} = container;
	const [first, last] = [group[0]!, group.at(-1)!];
	if (decisive !== undefined) {
		const status = hasExited ? 'last-before-exit' : 'latest';
		return getTemplate(decisive) === getTemplate(first) ? status : 'current';
	}

	const isWork = !isError(last) && getLevel(last) !== 'warning';
	if (!isWork && (endedBeforeLatestRevision(facts, last.time, startedAt) || endedWithChange(group, container))) {
		return 'past';
	}

	if (hasGoneSilent(facts, group)) {
		const duration = (last.time ?? 0) - (first.time ?? 0);
		return isWork && group.length >= 2 * minRecurringCount && duration >= minEarlierLogMs ? 'stopped' : 'past';
	}

	return getNovelty(facts, first, container);
}

function scoreRequest({request}: LogEntry, status: LogGroup['status']): number {
	if (request === null || request.status < 400) {
		return 0;
	}

	return request.status >= 500 ? weights.failedRequest : Number(status === 'new') * weights.newRejectedRequest;
}

function groupContainer(facts: Facts, workload: Workload, logs: readonly ContainerLog[]): readonly ScoredGroup[] {
	const container = readContainer(facts, workload, logs);
	const path = getFailurePaths(facts).get(workload);
	const depth = path === undefined ? 0 : weights.inFailingWorkload + weights.perCall * Math.min(path.length - 1, 4);
	const trend = findSymptomOf(facts, workload)?.errors;
	const isLastError = (entry: LogEntry): boolean =>
		[trend?.cause, trend?.errors.at(-1)].some(error => error && getTemplate(error) === getTemplate(entry));
	return Array.from(Map.groupBy(container.current, getTemplate).values(), group => {
		const status = getStatus(facts, group, container);
		const entry = status === 'last-before-exit' ? container.decisive! : group.at(-1)!;
		const level = getLevel(entry);
		const isSupporting = group.some(item => container.supporting.includes(item));
		// What a failing workload keeps logging matters, however long it has done so, and also once its clients give up.
		const isOfFailure = status === 'old' ? path !== undefined : status === 'past' && isLastError(entry);
		const statusWeight = isOfFailure ? 0 : weights.status[status];
		const score =
			Math.max(weights.level[level] + scoreRequest(entry, status), Number(isSupporting) * weights.supportsExit) +
			statusWeight +
			depth +
			Number(group.length >= minRecurringCount) * weights.recurring +
			Number(isTolerated(entry)) * weights.tolerated +
			Number(isRoutine(entry) && !isError(entry)) * weights.routine;
		const {request} = entry;
		return {
			resource: toReference(workload),
			container: logs[0]!.source.container,
			message: request === null ? entry.message : `HTTP ${request.status} on ${request.path}`,
			level,
			status,
			count: group.length,
			firstTime: group[0]!.time,
			lastTime: group.at(-1)!.time,
			isProminent: score >= weights.prominent,
			score,
		};
	});
}

type ScoredGroup = LogGroup & {readonly score: number};

/** The most telling come first. */
export const listLogGroups = perFacts((facts): readonly LogGroup[] =>
	getWorkloads(facts)
		.flatMap(workload =>
			[...Map.groupBy(workload.logs ?? [], ({source}) => source.container).values()].flatMap(logs =>
				groupContainer(facts, workload, logs),
			),
		)
		.toSorted((a, b) => chainComparisons(b.score - a.score, (b.lastTime ?? 0) - (a.lastTime ?? 0)))
		.map(({score: _score, ...group}) => group),
);

/** Counts the errors, warnings and failed requests that still recur, whether or not they raise an alarm. */
export const countRecurringProblems = (facts: Facts): number =>
	listLogGroups(facts)
		.filter(
			({isProminent, level, status}) => isProminent && level !== 'info' && ['new', 'current'].includes(status),
		)
		.filter(({count}) => count >= minRecurringCount)
		.reduce((sum, {count}) => sum + count, 0);
