import {formatAuditResult, type AuditEntry} from '../../../../audit/entries.ts';
import {formatChartWithVersion} from '../../../../release/history/revisions.ts';
import {parseDescription} from '../../../../release/history/status.ts';
import type {Revision} from '../../../../release/history/types.ts';
import {formatAge, formatDuration} from '../../../../shared/time.ts';
import type {KeyCommand} from '../../../keys/table.ts';
import {estimateServerTime, type ScreenContext} from '../../../state/environment.ts';
import {tonesByStatus, withTone, type Tone, type TonedText} from '../../../state/model.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {drawStateDiagram, inferReleaseTransitions} from '../../../state/state-machine.ts';
import {
	getComparedRevisions,
	getPreviousRevisionNumber,
	goToRevision,
	openDiff,
	openPlan,
	openTab,
} from '../navigation.ts';
import {getHistoryPageSize, getLoadedRevisions, getSelectedRevision, type ReleaseState} from '../state.ts';

/** An action from the local journal, displayed between the revisions. */
export type AuditRowModel = {
	readonly kind: 'act';
	readonly action: string;
	readonly when: string;
	readonly took: string;
	readonly what: string;
	readonly tone: Tone;
};

const parseTimestampMs = (time: string | null): number | null => {
	const parsed = time === null ? NaN : Date.parse(time);
	return Number.isNaN(parsed) ? null : parsed;
};

const getAuditEntryTone = ({result, ended}: AuditEntry): Tone => {
	if (ended === null) {
		return 'attention';
	}

	return ['failed', 'late write'].includes(result ?? '') ? 'bad' : 'plain';
};

/** `now` must be the local time, because journal timestamps use the local clock. */
const toAuditRow = (entry: AuditEntry, now: number): AuditRowModel => {
	const began = parseTimestampMs(entry.began);
	const ended = parseTimestampMs(entry.ended);
	return {
		kind: 'act',
		action: entry.action,
		when: formatAge(began, now, 'sentence'),
		took: formatDuration(began === null || ended === null ? null : (ended - began) / 1000),
		what: [formatAuditResult(entry), entry.person === null ? null : `by ${entry.person}`, entry.about]
			.filter(part => part !== null && part !== '')
			.join(', '),
		tone: getAuditEntryTone(entry),
	};
};

/**
 * Returns the creation times, clamped to descending order. A revision without a timestamp takes that of the next newer
 * one.
 */
const getRevisionTimes = (revisions: ReadonlyArray<{readonly created: string | null}>): readonly number[] => {
	let newerTime = Infinity;
	return revisions.map(({created}) => {
		newerTime = Math.min(newerTime, parseTimestampMs(created) ?? newerTime);
		return newerTime;
	});
};

/** Returns the actions that ended at or after `since` and before `before`, newest first. */
const findAuditEntriesBetween = (
	auditEntries: readonly AuditEntry[],
	{before, since}: {readonly before: number; readonly since: number},
): readonly AuditEntry[] =>
	auditEntries
		.filter(({ended, began}) => {
			const timestamp = parseTimestampMs(ended ?? began) ?? -Infinity;
			return timestamp < before && timestamp >= since;
		})
		.toReversed();

type HistoryUpdate = ScreenUpdate<ReleaseState>;

/** Toggles the mark on the selected revision. If another revision is already marked, opens their diff. */
const toggleRevisionMark = (state: ReleaseState): HistoryUpdate => {
	const selected = getSelectedRevision(state)?.revision ?? null;
	if (selected === null || selected === state.marked) {
		return nextState({...state, marked: null});
	}

	const diff = state.marked === null ? null : openDiff(state, state.marked, selected);
	return diff === null
		? {
				state: {...state, marked: selected},
				effects: [],
				intents: [
					{
						kind: 'flash',
						tone: 'said',
						text: `Marked revision ${selected}. Mark another revision to compare them.`,
					},
				],
			}
		: withIntents({...state, marked: null}, diff);
};

const diffWithPrevious = (state: ReleaseState): HistoryUpdate => {
	const [selected, before] = [getSelectedRevision(state)?.revision ?? null, getPreviousRevisionNumber(state)];
	const diff = selected === null || before === null ? null : openDiff(state, before, selected);
	return diff === null ? nextState(state) : withIntents(state, diff);
};

/** Returns null if the History tab does not handle the command. */
export const handleHistoryCommand = (
	state: ReleaseState,
	verb: KeyCommand,
	context: ScreenContext,
): HistoryUpdate | null => {
	const moved = moveCursor(state.history, verb, getLoadedRevisions(state).length, getHistoryPageSize(context));
	if (moved !== null) {
		return goToRevision({...state, history: moved}, moved.cursor, context);
	}

	switch (verb) {
		case 'open': {
			const compared = getComparedRevisions(state);
			const diff = compared && openDiff(state, ...compared);
			return diff === null ? openTab(state, 'record') : withIntents(state, diff);
		}

		case 'evidence': {
			return openTab(state, 'record');
		}

		case 'mark': {
			return toggleRevisionMark(state);
		}

		case 'diff': {
			return diffWithPrevious(state);
		}

		case 'machine': {
			return state.opened.value === null
				? nextState(state)
				: withIntents(state, {kind: 'machine', use: inferReleaseTransitions(state.opened.value.history)});
		}

		case 'rollback': {
			// Roll back to the selected revision, or to the recommended one if the latest is selected.
			return withIntents(
				state,
				openPlan(state, {
					kind: 'rollback',
					to: state.history.cursor === 0 ? null : (getSelectedRevision(state)?.revision ?? null),
					force: false,
				}),
			);
		}

		default: {
			return null;
		}
	}
};

type TimelineNode = 'newest' | 'between' | 'oldest' | 'rollback' | 'only';

export type RevisionModel = {
	readonly kind: 'revision';
	readonly revision: string;
	readonly rail: string;
	readonly status: string;
	readonly tone: Tone;
	readonly when: string;
	readonly took: string;
	readonly chart: string;
	readonly app: string;
	readonly writer: string;
	readonly what: string;
	readonly current: boolean;
	/** Whether the revision is marked for comparison. */
	readonly marked: boolean;
};

type RevisionGapModel = {readonly kind: 'gap'; readonly text: string};

export type HistoryModel = {
	readonly kind: 'history';
	readonly rows: ReadonlyArray<RevisionModel | RevisionGapModel | AuditRowModel>;
	/** The index of the selected revision in `rows`. */
	readonly focus: number;
	/** The numbers of revisions that are too far from the cursor to be in `rows`. */
	readonly omitted: {readonly above: number; readonly below: number};
	/** The full description of the selected revision. */
	readonly detail: string | null;
	readonly summary: readonly TonedText[];
	readonly anomalies: readonly string[];
	/** The state diagram for the selected revision, and its path in words. */
	readonly machine: {readonly drawing: ReadonlyArray<readonly TonedText[]>; readonly path: string};
};

const timelineGlyphs: Readonly<Record<TimelineNode, string>> = {
	newest: '┬',
	between: '┼',
	oldest: '┴',
	rollback: '╪',
	only: '─',
};

const getTimelineNode = ({description, record}: Revision, index: number, count: number): TimelineNode => {
	const {kind} = parseDescription(description);
	if (
		kind === 'rollback-to' ||
		kind === 'rollback-failed' ||
		(record.decoded?.release?.rollbackRevision ?? null) !== null
	) {
		return 'rollback';
	}

	if (count === 1) {
		return 'only';
	}

	return index === 0 ? 'newest' : index === count - 1 ? 'oldest' : 'between';
};

const stripFailurePrefix = (text: string): string =>
	text.replace(/^(?:Release|Upgrade|Rollback) "[^"]*" failed: /u, '').trim();

const summarizeRevision = ({scar, fault, description, mismatches}: Revision, changes = ''): string => {
	if (scar !== null) {
		return [`stuck until revision ${scar.releasedBy}`, changes].filter(Boolean).join(' · ');
	}

	if (fault !== null) {
		return fault.message;
	}

	const message = stripFailurePrefix(description ?? '');
	const mismatch =
		mismatches.length === 0 ? '' : `${mismatches.map(({field}) => field).join(' and ')} differs from its label`;
	const repeatsStatus = changes !== '' && ['Upgrade complete', 'Preparing upgrade'].includes(message);
	const parts =
		parseDescription(description).kind === 'rollback-to'
			? [message, changes]
			: [changes, repeatsStatus ? '' : message];
	return [mismatch, ...parts].filter(Boolean).join(' · ');
};

type RevisionRowContext = {
	readonly changes: string | undefined;
	readonly index: number;
	readonly count: number;
	readonly now: number | null;
	readonly current: boolean;
	readonly marked: number | null;
};

const toRevisionRow = (
	revision: Revision,
	{index, count, now, current, marked, changes}: RevisionRowContext,
): RevisionModel => {
	const status = revision.fault === null ? (revision.status ?? '·') : 'unreadable';
	const created = revision.created === null ? NaN : Date.parse(revision.created);
	const isAbandoned = revision.scar !== null;
	return {
		kind: 'revision',
		revision: revision.revision === null ? '·' : String(revision.revision),
		rail: timelineGlyphs[getTimelineNode(revision, index, count)],
		status,
		tone: revision.fault === null ? (isAbandoned ? 'quiet' : (tonesByStatus[status] ?? 'plain')) : 'odd',
		when: now === null || Number.isNaN(created) ? '·' : formatAge(created, now, 'sentence'),
		took: formatDuration(revision.took),
		chart: formatChartWithVersion(revision) ?? '·',
		app: revision.appVersion ?? '·',
		writer: revision.writer ?? '·',
		what: summarizeRevision(revision, changes),
		current,
		marked: marked !== null && revision.revision === marked,
	};
};

const formatRevisionRange = (low: number, high: number): string =>
	low === high ? `revision ${low}` : `revisions ${low} to ${high}`;

/** Describes the revision numbers missing between two adjacent records. */
const findRevisionGap = (upper: number | null, lower: number | null): RevisionGapModel | null => {
	if (upper === null) {
		return null;
	}

	const from = (lower ?? 0) + 1;
	return from > upper - 1 ? null : {kind: 'gap', text: `${formatRevisionRange(from, upper - 1)}: pruned or deleted`};
};

const selectHistorySummary = (state: ReleaseState): readonly TonedText[] => {
	const loadedRelease = state.opened.value!;
	const {
		history,
		triage: {target},
	} = loadedRelease;
	const lastGood =
		history.revisions.find(({completed, status}) => completed === true && status === 'deployed')?.revision ??
		target.revision;
	const count = history.anomalies.length;
	return [
		lastGood === null
			? withTone('No successful revision', 'attention')
			: withTone(`Last successful revision: ${lastGood}`, 'fine'),
		...(target.revision === null || target.revision === lastGood
			? []
			: [withTone(`rollback target: ${target.revision}`)]),
		...(state.marked === null ? [] : [withTone(`* revision ${state.marked} marked`, 'accent')]),
		...(count === 0 ? [] : [withTone(count === 1 ? '1 anomaly' : `${count} anomalies`, 'attention')]),
	];
};

const formatRevisionDetails = (
	{revision, description, fault, completed, chart, chartVersion}: Revision,
	skippedTargets: ReadonlyArray<{readonly revision: number; readonly why: string}>,
	changes = '',
): string | null => {
	const skipReason = skippedTargets.find(other => other.revision === revision)?.why ?? null;
	const message = fault === null ? (description ?? '') : fault.message;
	const parts = [
		changes,
		message.replaceAll(/\s+/gu, ' ').trim(),
		...(skipReason === null ? [] : [`not a rollback target: ${skipReason}`]),
		...(completed === null && skipReason === null && fault === null && message !== ''
			? ['unknown whether it completed']
			: []),
	].filter(part => part !== '');
	return parts.length === 0
		? null
		: `Revision ${revision ?? '·'}${chart === null ? '' : ` (${chart}-${chartVersion ?? '·'})`}: ${parts.join(' · ')}`;
};

/** Returns null until the release has loaded. */
export const selectHistory = (state: ReleaseState, {now, height}: ScreenContext): HistoryModel | null => {
	const loadedRelease = state.opened.value;
	if (loadedRelease === null) {
		return null;
	}

	const revisions = getLoadedRevisions(state);
	const time = estimateServerTime(
		{time: loadedRelease.serverTime, floor: loadedRelease.serverTimeIsFloor, at: state.opened.at ?? now},
		now,
	);
	const cursor = Math.min(state.history.cursor, Math.max(revisions.length - 1, 0));
	// Build only the rows within one screen of the cursor, so that long histories stay fast.
	const from = Math.max(cursor - height, 0);
	const rows: Array<RevisionModel | RevisionGapModel | AuditRowModel> = [];
	const auditEntries = state.acts.value ?? [];
	const times = auditEntries.length === 0 ? [] : getRevisionTimes(revisions);
	const getAuditRows = (before: number, since: number): readonly AuditRowModel[] =>
		findAuditEntriesBetween(auditEntries, {before, since}).map(entry => toAuditRow(entry, now));
	let focus = 0;
	for (const [offset, revision] of revisions.slice(from, cursor + height + 1).entries()) {
		const index = from + offset;
		rows.push(...getAuditRows(times[index - 1] ?? Infinity, times[index] ?? Infinity));
		focus = index === cursor ? rows.length : focus;
		rows.push(
			toRevisionRow(revision, {
				index,
				count: revisions.length,
				now: time,
				current: index === cursor,
				marked: state.marked,
				changes: state.changes.value?.get(revision.revision ?? -1),
			}),
		);
		const gap = findRevisionGap(revision.revision, revisions[index + 1]?.revision ?? null);
		if (gap !== null) {
			rows.push(gap);
		}
	}

	if (cursor + height + 1 >= revisions.length) {
		rows.push(...getAuditRows(times.at(-1) ?? Infinity, -Infinity));
	}

	const current = revisions[cursor];
	const transitions = inferReleaseTransitions({
		...loadedRelease.history,
		revisions: revisions.slice(cursor, cursor + 1),
	});
	return {
		kind: 'history',
		rows,
		focus,
		omitted: {above: from, below: Math.max(revisions.length - cursor - height - 1, 0)},
		detail:
			current === undefined
				? null
				: formatRevisionDetails(
						current,
						loadedRelease.triage.target.passedOver,
						state.changes.value?.get(current.revision ?? -1),
					),
		summary: selectHistorySummary(state),
		anomalies: [
			...loadedRelease.history.anomalies.map(({message}) => message),
			...(state.acts.problem === null ? [] : [`Cannot read the local journal: ${state.acts.problem.message}`]),
			...(state.changes.problem === null ? [] : [state.changes.problem.message]),
		],
		machine: {
			drawing: drawStateDiagram(transitions),
			path: transitions.paths
				.map(({revision, steps}) => `Path of revision ${revision}: ${steps.join(' → ')}`)
				.join(''),
		},
	};
};
