/** Turns the evidence into rows for a screen, each with a priority that decides whether there is room for it. */
import {formatImageChange} from '../../diff/condense.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {formatShortDuration, formatUtcTime} from '../../shared/time.ts';
import {formatResource} from '../causes/cause.ts';
import {createEvidence} from '../causes/evidence.ts';
import {formatChange} from '../changes.ts';
import {maxErrorLength, shortenError} from '../detect/pods/crash-output.ts';
import {isSameResource} from '../facts/workloads.ts';
import type {
	Change,
	Evidence,
	Failure,
	Finding,
	LogGroup,
	ReleaseEvidence,
	ResourceReference,
	TimelineEvent,
	Triage,
} from '../types.ts';
import {affectsUsers} from '../verdict.ts';

const sectionLabels = [
	'Logged',
	'Helm',
	'Impact',
	'Failing',
	'Log',
	'Evidence',
	'Timeline',
	'Settings',
	'Beside',
	'Not checked',
] as const;

export type Row = {
	readonly section: (typeof sectionLabels)[number];
	/** Rows with a lower number are shown first. `Infinity` is only for the full output. */
	readonly priority: number;
	/** Of a timeline event, on its first row. Its further rows have an empty one. */
	readonly age?: string;
	readonly mark?: 'blamed' | 'failure';
	readonly text: string;
	/** Follows `text`. It is the change of value, which stands out if it is blamed. */
	readonly emphasis?: string;
	/** Follows both, and is less important. */
	readonly aside?: string;
	/** The event that a timeline row belongs to, and whether the row is one of its changes. */
	readonly event?: TimelineEvent;
	readonly isChange?: boolean;
	/** The revision that the row is about. */
	readonly revision?: number | null;
};

type Scope = {
	readonly evidence: ReleaseEvidence;
	readonly finding: Finding | undefined;
	/** Whether something visible fails. Otherwise only what is new is worth a row. */
	readonly isFailing: boolean;
	readonly isFull: boolean;
};

const isSubject = ({finding}: Scope, resource: ResourceReference): boolean =>
	finding?.cause !== undefined && isSameResource(finding.cause.resource, resource);

/** Without a problem of its own, what surrounds the release is the best lead. */
const hasOwnProblem = ({isFailing, finding}: Scope): boolean =>
	isFailing || (finding !== undefined && finding.severity !== 'info');

const maxPathLength = 3;
const maxMessageLength = 300;

function formatPath(path: Failure['path'], isFull: boolean): string {
	const names = path.map(resource => formatResource(resource));
	return (isFull || names.length <= maxPathLength ? names : [names[0], '…', ...names.slice(-2)]).join(' → ');
}

/** Leaves out what the headline says about the same resource. */
function formatStatus(scope: Scope, {path, status, details = []}: Failure): string {
	const {finding, isFull} = scope;
	if (isFull) {
		return status;
	}

	const cause = isSubject(scope, path.at(-1)!) ? finding?.cause : undefined;
	const added =
		cause === undefined
			? []
			: details.filter(
					({text, code}, index) => index === 0 || (code !== cause.code && !cause.summary.includes(text)),
				);
	return added.map(({text}) => text).join(', ') || shortenError(status);
}

function listFailingRows(scope: Scope): readonly Row[] {
	const {failing} = scope.evidence;
	const isCaller = ({path}: Failure): boolean =>
		failing.some(other => other.path.slice(0, -1).some(resource => isSameResource(resource, path.at(-1)!)));
	const getPriority = (failure: Failure, index: number): number => {
		const isOwn = isSubject(scope, failure.path.at(-1)!);
		if (failure.type === 'event') {
			// The headline has what the events of its resource say.
			return isOwn ? Infinity : 4.5 + index / 2;
		}

		if (isOwn) {
			return 1;
		}

		const isRollingOut = scope.finding?.row === 'operation-in-progress';
		if ((failure.type === 'errors' || isRollingOut) && !scope.isFailing) {
			return Infinity;
		}

		return isCaller(failure) ? 9 : 2 + index;
	};

	const rows = failing
		.filter(({type}) => type !== 'neighbor')
		.map((failure, index): Row => ({
			section: 'Failing',
			priority: getPriority(failure, index),
			text: `${formatPath(failure.path, scope.isFull)}: ${formatStatus(scope, failure)}`,
		}));
	const neighbors = failing
		.filter(({type}) => type === 'neighbor')
		.map(({path, status}) => `${formatResource(path[0]!)} (${status})`);
	const text = `In this namespace: ${joinWithAnd(neighbors, scope.isFull ? Infinity : 2)}`;
	return [
		...rows.toSorted((a, b) => Math.min(a.priority, 99) - Math.min(b.priority, 99)),
		...(neighbors.length === 0
			? []
			: [{section: 'Beside', priority: hasOwnProblem(scope) ? 3.5 : 0, text} as const]),
	];
}

function describeOccurrence({status, count, firstTime, lastTime}: LogGroup, now: number | null): string {
	const formatAge = (time: number | null): string | null =>
		now === null || time === null ? null : formatShortDuration((now - time) / 1000);
	const times = count > 1 ? `${count}×` : null;
	const [first, last] = [formatAge(firstTime), formatAge(lastTime)];
	const recent = count > 1 ? [times, first && `in ${first}`].filter(Boolean).join(' ') : last && `${last} ago`;
	const parts = {
		'last-before-exit': [times, 'before the exit'],
		latest: [recent],
		new: ['new', recent],
		current: [recent],
		old: [recent, 'not new'],
		stopped: [times, last === null ? 'stopped' : `stopped ${last} ago`],
		past: [times, last === null ? 'past' : `last ${last} ago`],
	}[status];
	return parts.filter(Boolean).join(', ');
}

function listLogRows(scope: Scope): readonly Row[] {
	const {log, now} = scope.evidence;
	const getSource = ({resource, container}: LogGroup): string =>
		log.some(other => isSameResource(other.resource, resource) && other.container !== container)
			? `${resource.name}/${container}`
			: resource.name;
	const shown = log.filter(
		({isProminent, message, status}) =>
			isProminent &&
			(message !== scope.finding?.quote || message.length > maxErrorLength) &&
			(scope.isFailing || status !== 'latest' || scope.finding !== undefined),
	);
	const getPriority = (group: LogGroup): number => {
		const rank = shown.indexOf(group);
		const sameSource = shown.slice(0, rank).filter(other => getSource(other) === getSource(group)).length;
		// Programs often log one error twice, with and without its cause.
		const isRepetition =
			group.message === scope.finding?.quote ||
			shown.slice(0, rank).some(({message}) => message.startsWith(group.message));
		const isOnlyContext =
			isRepetition || (scope.finding?.quote !== undefined && ['access', 'info'].includes(group.level));
		return rank === -1
			? Infinity
			: (scope.isFailing ? 1 : 3) +
					rank +
					sameSource / 2 +
					3 * Number(isOnlyContext) +
					Number(scope.finding?.quote !== undefined) * 1.5;
	};

	return log.map(group => {
		const occurrence = describeOccurrence(group, now);
		const prefix = `${getSource(group)}: `;
		const message = scope.isFull ? group.message : shortenError(group.message, maxMessageLength);
		return {
			section: 'Log',
			priority: getPriority(group),
			text: message.startsWith(prefix) ? message : prefix + message,
			...(occurrence !== '' && {aside: `(${occurrence})`}),
		};
	});
}

/** An older change is only listed if nothing has happened since. */
const recentMs = 24 * 60 * 60_000;

const isLatestRevision = ({timeline}: ReleaseEvidence, event: TimelineEvent): boolean =>
	event === timeline.findLast(({source, release}) => source === 'revision' && release === null);

function getEventPriority({evidence, finding}: Scope, event: TimelineEvent): number {
	const {timeline, now} = evidence;
	const isDrift = finding?.row === 'drift' && finding.cause === undefined && event.source === 'edit';
	if (isDrift || event.changes.some(({isBlamed}) => isBlamed)) {
		return 1;
	}

	if (event.source === 'failure') {
		return 3.5;
	}

	// If nothing is blamed, the last change before the failure is the best lead.
	const precedesFailure = event.changes.length > 0 && timeline[timeline.indexOf(event) + 1]?.source === 'failure';
	if (precedesFailure && (finding?.changes ?? []).length === 0) {
		return 2;
	}

	const others = timeline.filter(({source}) => source !== 'failure').toReversed();
	const recency = others.indexOf(event);
	const isOld = now === null ? recency > 1 : now - (event.time ?? now) > recentMs;
	if ((isOld && !isLatestRevision(evidence, event)) || (event.changes.length === 0 && event.release !== null)) {
		return recency < 2 && finding !== undefined ? 10 : Infinity;
	}

	const isBare = event.changes.length === 0 && (event.source === 'revision' || event.source === 'pod');
	return 2.25 + Math.min(recency, 6) * 0.75 + 3 * Number(isBare && recency > 0);
}

/** Without the current time, gives the time of day in UTC, or the date for a day before the last event. */
function formatEventTime({now, timeline}: ReleaseEvidence, time: number | null): string {
	if (time === null || now !== null) {
		return formatShortDuration(time === null ? null : (now! - time) / 1000);
	}

	const [text, last] = [time, timeline.findLast(event => event.time !== null)!.time!].map(item =>
		formatUtcTime(item),
	);
	return text!.slice(0, 10) === last!.slice(0, 10) ? text!.slice(11, 16) : text!.slice(5, 10);
}

/** Two images usually share their registry and path. */
const shortenTransition = ({path, before, after}: Change, transition: string): string =>
	path.endsWith('.image') && before !== null && after !== null && transition === `${before} → ${after}`
		? formatImageChange(before, after)
		: transition;

function listEventRows(scope: Scope, event: TimelineEvent): readonly Row[] {
	const {time, source, title, notes, changes, release} = event;
	const priority = getEventPriority(scope, event);
	const common = {section: 'Timeline', event, revision: release === null ? event.revision : null} as const;
	// The fields of one edit were changed for one purpose, and are reverted together.
	const isBlamedEdit = source === 'edit' && priority === 1;
	const getDelay = (isBlamed: boolean, index: number): number =>
		isBlamedEdit ? 1 + index * 0.4 : (isBlamed ? 1 : 2) + index * 0.75;
	const candidateCount = changes.filter(({isBlamed}) => isBlamed).length;
	const candidateLabel = candidateCount === 1 ? 'a candidate' : `one of ${candidateCount} candidates`;
	const isOneResource = changes.every(({resource}) => isSameResource(resource, changes[0]!.resource));
	const rows = changes.map(({resource, parts, description, isBlamed, confidence, reason}, index): Row => {
		const prefix = `${formatResource(resource)} `;
		const isRepeated = index > 0 && isOneResource && parts?.subject.startsWith(prefix) === true;
		const isCandidate = confidence === 'cannot-tell';
		const note = scope.isFull && confidence !== 'certain' && reason;
		const aside = [isBlamed && isCandidate && (index === 0 || scope.isFull) && candidateLabel, note].filter(
			Boolean,
		);
		return {
			...common,
			priority: priority + (index === 0 ? 0 : getDelay(isBlamed, index)),
			age: '',
			isChange: true,
			...(isBlamed && {mark: 'blamed'}),
			...(parts === undefined || scope.isFull
				? {text: description}
				: {
						text: parts.subject.slice(isRepeated ? prefix.length : 0),
						emphasis: shortenTransition(changes[index]!, parts.transition),
					}),
			...(aside.length > 0 && {aside: `(${aside.join('; ')})`}),
		};
	});
	const age = formatEventTime(scope.evidence, time);
	// These findings already give the outcome or the changed values of the latest revision.
	const rule = !scope.isFull && isLatestRevision(scope.evidence, event) ? scope.finding?.row : undefined;
	const heading = notes.length === 0 || rule === 'hook-failed' ? title : `${title} (${notes.join(', ')})`;
	const listsValues = rule === 'values-lost' && scope.finding?.cause === undefined && !scope.isFailing;
	const [first, ...rest] = listsValues ? [] : rows;
	return first === undefined
		? [{...common, priority, age, text: heading, ...(source === 'failure' && {mark: 'failure'})}]
		: [{...first, age, text: `${heading}: ${first.text}`}, ...rest];
}

function listSettingRows(scope: Scope): readonly Row[] {
	const {
		outside = [],
		controller = [],
		others = [],
	} = Object.groupBy(scope.evidence.settings, ({topic}) =>
		topic === 'outside' || topic === 'controller' ? topic : 'others',
	);
	const names = outside.map(({resource}) => formatResource(resource));
	const text = `Applied to its pods from outside the release: ${joinWithAnd(names, scope.isFull ? Infinity : 3)}`;
	return [
		...others.map(({resource, summary, isMismatch, isDecisive = false, topic}, index): Row => {
			const isOwn = isSubject(scope, resource);
			const isNamed = isOwn || topic === 'call' || topic === 'certificate';
			const isAboutOther =
				topic === 'call' ||
				(topic === 'stale-config' && scope.evidence.failing.every(({type}) => type === 'neighbor'));
			const isInHeadline =
				(isOwn || isAboutOther) && (isMismatch || isDecisive) && scope.finding?.setting === topic;
			return {
				section: 'Settings',
				priority: isInHeadline ? Infinity : (isMismatch ? 1.25 : 1.75) + (isOwn ? 0 : 1.5) + index / 4,
				text: isNamed ? summary : `${formatResource(resource)}: ${summary}`,
			};
		}),
		...(names.length === 0 ? [] : [{section: 'Beside', priority: hasOwnProblem(scope) ? 7 : 0, text} as const]),
		...controller.map(({summary}, index): Row => ({
			section: 'Beside',
			priority: hasOwnProblem(scope) || index > 2 ? Infinity : (scope.finding ? 7 : 2.5) + 3 * index,
			text: summary,
		})),
	];
}

/** Names the record or the user as the source, unless the text already does. */
function formatEvidence({what, brief, where, revision, kind}: Evidence): string {
	const hasSource = revision !== null || kind === 'statement';
	const isNamed = what.toLowerCase().includes(where);
	return brief ?? (hasSource && !isNamed ? `${where}: ${what}` : what);
}

/** What the detector of a finding saw, apart from what the other sections show. */
function listFindingRows(scope: Scope): readonly Row[] {
	const {finding, evidence} = scope;
	if (finding === undefined || scope.isFull) {
		return [];
	}

	const isInFailing = evidence.failing.some(({type, path}) => type !== 'event' && isSubject(scope, path.at(-1)!));
	const isCovered = ({kind, unready, what, brief}: Evidence): boolean =>
		brief === null ||
		evidence.failing.some(({type, status}) => type === 'unready' && status.includes(what)) ||
		kind === 'status' ||
		(kind === 'log' && evidence.log.length > 0) ||
		kind === 'match' ||
		(unready !== undefined && evidence.failing.length > 0);
	// The timeline has the blamed changes, unless they are to something that it does not cover.
	const hasBlamed = evidence.timeline.some(({changes}) => changes.some(({isBlamed}) => isBlamed));
	const changes = (hasBlamed ? [] : (finding.changes ?? [])).map(change => createEvidence(formatChange(change)));
	return [
		...(isInFailing && affectsUsers(finding)
			? []
			: [{section: 'Impact', priority: 0, text: finding.meaning} as const]),
		...[...changes, ...finding.evidence.filter(item => item.seen && !isCovered(item))].map((item, index): Row => ({
			section: 'Evidence',
			priority:
				item.kind === 'statement' || item.kind === 'activity'
					? 0
					: (finding.cause === undefined ? 0.4 : 1.2) * (index + 1),
			text: formatEvidence(item),
			revision: item.revision,
		})),
	];
}

function listUncheckedRows({unknown}: Triage, {finding, evidence, isFull}: Scope): readonly Row[] {
	const texts = [
		...(isFull
			? [...unknown, ...evidence.missing.filter(({verb}) => verb === null)]
			: unknown.filter(({isImplied}) => !isImplied)
		).map(({what, verb}) => (verb === null ? what : `${what} (${verb})`)),
		...(isFull ? [] : (finding?.evidence ?? []).filter(({seen}) => !seen).map(({what}) => what)),
	];
	return texts.map((text, index) => ({section: 'Not checked', priority: index === 0 ? 2.5 : 5 + index, text}));
}

/**
 * Lists the rows about a finding, or about a release without one, in the order of their sections. The full output has
 * every row in full, and leaves the evidence of each finding to that finding.
 */
export function listRows(triage: Triage, finding: Finding | undefined, isFull = false): readonly Row[] {
	const {evidence} = triage;
	const scope = {evidence, finding, isFailing: triage.observed.status === 'failing', isFull};
	const rows = [
		...listFindingRows(scope),
		...listFailingRows(scope),
		...listLogRows(scope),
		...evidence.timeline.flatMap(event => listEventRows(scope, event)),
		...listSettingRows(scope),
		...listUncheckedRows(triage, scope),
	];
	return sectionLabels.flatMap(label => rows.filter(({section}) => section === label));
}

/** The fields that `fitRows` reads. It is looser than `Row`, because the UI adds sections and omits event details. */
type FittedRow = Pick<Row, 'priority' | 'age' | 'text' | 'emphasis' | 'aside' | 'isChange'> & {
	readonly section: string;
	readonly event?: Pick<TimelineEvent, 'changes' | 'omitted'> | undefined;
};

/** Says on the last row of each event how many of its changes are not among the rows. */
export function countHiddenChanges<T extends FittedRow>(rows: readonly T[]): readonly T[] {
	return rows.map(row => {
		const {event, aside} = row;
		const own = rows.filter(other => other.event === event);
		const hidden =
			(event?.changes.length ?? 0) + (event?.omitted ?? 0) - own.filter(({isChange}) => isChange).length;
		const count = `+${formatCount(hidden, 'change')}`;
		return event === undefined || hidden <= 0 || own.at(-1) !== row
			? row
			: {...row, aside: aside ? `${aside} ${count}` : count};
	});
}

/** Keeps the rows with the highest priority that fit into `height` lines. `measure` gives the lines of a row. */
export function fitRows<T extends FittedRow>(
	rows: readonly T[],
	height: number,
	measure: (row: T) => number,
): readonly T[] {
	const heights = new Map<string, number>();
	const getHeight = (row: T): number => {
		const key = [row.section, row.text, row.emphasis, row.aside].join('\n');
		heights.set(key, heights.get(key) ?? measure(row));
		return heights.get(key)!;
	};

	const candidates = rows.filter(({priority}) => priority < Infinity);
	const kept = new Set<T>();
	const listKept = (): readonly T[] => countHiddenChanges(candidates.filter(row => kept.has(row)));
	for (const row of candidates.toSorted((a, b) => a.priority - b.priority).slice(0, 2 * Math.max(height, 1))) {
		// A further change means nothing without the first row of its event.
		const isOrphan = row.age === '' && !kept.values().some(({event}) => event === row.event);
		kept.add(row);
		if (isOrphan || (kept.size > 1 && listKept().reduce((sum, item) => sum + getHeight(item), 0) > height)) {
			kept.delete(row);
		}
	}

	return listKept();
}
