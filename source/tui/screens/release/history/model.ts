import type {ChangePhrase} from '../../../../diff/revision-changes.ts';
import {getRevisionVerdict} from '../../../../health/verdict.ts';
import {formatChartWithVersion} from '../../../../release/history/revisions.ts';
import {stripFailurePrefix, parseDescription} from '../../../../release/history/status.ts';
import type {Revision} from '../../../../release/history/types.ts';
import {createStyledLine} from '../../../../shared/styled-line.ts';
import {parseTimestamp, formatAge, formatDuration} from '../../../../shared/time.ts';
import type {LoadedRelease} from '../../../state/effect.ts';
import {estimateServerTime, isWideLayout, type ScreenContext} from '../../../state/environment.ts';
import {tonesByStatus, withTone, type TonedText} from '../../../state/model.ts';
import {createChangesCell, buildTable, type Column, type TableModel, type ChangeList} from '../../../state/table.ts';
import {toDiffRow, type DiffRow} from '../../../state/text-pane.ts';
import {getComparedRevisions} from '../navigation.ts';
import {getLoadedRevisions, getSelectedRevision, type ReleaseState} from '../state.ts';
import {drawRevisionPath} from './machine.ts';

/** A revision, or a `note` about missing revisions. */
type HistoryRow = Partial<Record<'when' | 'took' | 'chart' | 'app' | 'writer' | 'revision' | 'note', string>> & {
	readonly changes?: ChangeList;
	readonly status?: TonedText;
	readonly result?: TonedText;
	readonly selected?: boolean;
	readonly marked?: boolean;
};

const historyColumns: ReadonlyArray<Column<HistoryRow>> = [
	{title: 'REV', kind: 'number', cell: ({revision = ''}) => withTone(revision, 'strong')},
	{title: 'HELM', max: 16, cell: ({status = ''}) => status},
	{title: 'RESULT', max: 22, min: 8, cell: ({result = ''}) => result},
	{title: 'WHEN', kind: 'number', cell: ({when = ''}) => when},
	...(['took', 'chart', 'app', 'writer'] as const).map(key => ({
		title: key.toUpperCase(),
		max: 22,
		isOptional: true,
		cell: (row: HistoryRow) => withTone(row[key] ?? '', 'quiet'),
	})),
	{
		title: 'CHANGES',
		min: 8,
		comfortable: 28,
		reserved: 48,
		cell: ({changes}) => (changes ? createChangesCell(changes) : ''),
	},
];

const toPhrases = (...texts: ReadonlyArray<string | null>): readonly ChangePhrase[] =>
	texts.flatMap(text => (text ? [{text}] : []));

export type HistoryModel = {
	readonly kind: 'history';
	readonly table: TableModel;
	/** The numbers of revisions that are too far from the cursor to be in `table`. */
	readonly omitted: {readonly above: number; readonly below: number};
	readonly warnings: readonly string[];
	/** The full description of the selected revision. */
	readonly detail: string;
	readonly diff: {readonly title: string; readonly rows: readonly DiffRow[]} | null;
	readonly machine: ReadonlyArray<readonly TonedText[]>;
};

function summarizeRevision(
	{abandoned, decodeError, description, mismatches}: Revision,
	changes: readonly ChangePhrase[] = [],
): ChangeList {
	if (abandoned !== null) {
		return {groups: [toPhrases(`stuck until revision ${abandoned.releasedBy}`), changes]};
	}

	if (decodeError !== null) {
		return {groups: [toPhrases('cannot be decoded')]};
	}

	const message = stripFailurePrefix(description ?? '');
	const mismatch = toPhrases(
		mismatches.length === 0 ? null : `${mismatches.map(({field}) => field).join(' and ')} differs from its label`,
	);
	const {kind} = parseDescription(description);
	if (kind === 'rollback-to' || changes.length === 0) {
		return {groups: [mismatch, toPhrases(message), changes]};
	}

	const repeatsStatus = message === '' || kind === 'upgrade-complete' || kind === 'upgrade-preparing';
	return {groups: [mismatch, changes], message: repeatsStatus ? undefined : message};
}

/** Kubernetes' reasons that name a failure, such as `CrashLoopBackOff` or `CreateContainerConfigError`. */
const specificReasonPattern = /OOMKilled|\w+(?:BackOff|Error)\b/u;
const maxLabelLength = 18;

/** Helm calls a revision deployed whether or not it works, so this says what was observed. */
function describeResult(revision: Revision, {triage, history}: LoadedRelease): TonedText {
	const current = revision === history.revisions[0] ? triage.observed : null;
	const {status, reason} = getRevisionVerdict(revision, current);
	if (status === 'working') {
		return withTone('✔ working', 'fine');
	}

	if (status === 'failing') {
		const kubernetesReason =
			current?.status === 'failing' ? triage.findings[0]?.cause?.reason : revision.seenReason;
		// A sentence would be cut off before it says anything.
		const label = reason !== '' && reason.length <= maxLabelLength ? reason : status;
		return withTone(`✖ ${specificReasonPattern.exec(kubernetesReason ?? '')?.[0] ?? label}`, 'bad');
	}

	return revision.revision !== null && revision.revision === triage.target.revision
		? withTone('◂ target', 'accent')
		: withTone(reason, 'quiet');
}

function toRevisionRow(revision: Revision, state: ReleaseState, now: number | null): HistoryRow {
	const status = revision.decodeError === null ? (revision.status ?? '·') : 'unreadable';
	const created = parseTimestamp(revision.created);
	return {
		revision: String(revision.revision ?? '·'),
		status: withTone(status, revision.abandoned === null ? (tonesByStatus[status] ?? 'plain') : 'quiet'),
		result: describeResult(revision, state.opened.value!),
		when: now === null || created === null ? '·' : formatAge(created, now),
		took: formatDuration(revision.took),
		chart: formatChartWithVersion(revision) ?? '·',
		app: revision.appVersion ?? '·',
		writer: revision.writer ?? '·',
		changes: summarizeRevision(revision, state.changes.value?.get(revision.revision ?? -1)),
		selected: revision === getSelectedRevision(state),
		marked: state.marked !== null && revision.revision === state.marked,
	};
}

const formatRevisionRange = (low: number, high: number): string =>
	low === high ? `revision ${low}` : `revisions ${low} to ${high}`;

/** Describes the revision numbers missing between two adjacent records. */
const findRevisionGap = (upper: number | null, lower: number | null): HistoryRow | null => {
	if (upper === null) {
		return null;
	}

	const from = (lower ?? 0) + 1;
	return from > upper - 1 ? null : {note: `⋮ ${formatRevisionRange(from, upper - 1)}: pruned or deleted`};
};

const formatRevisionDetails = (
	{revision, description, decodeError, completed, seenFailing, chart, chartVersion, appVersion, writer}: Revision,
	skippedTargets: ReadonlyArray<{readonly revision: number; readonly why: string}>,
): string => {
	const skipReason = skippedTargets.find(other => other.revision === revision)?.why ?? null;
	const message = decodeError === null ? (description ?? '') : decodeError.message;
	const parts = [
		message.replaceAll(/\s+/gu, ' ').trim(),
		...(seenFailing === undefined || skipReason !== null ? [] : [`seen failing: ${seenFailing}`]),
		...(skipReason === null ? [] : [`not a rollback target: ${skipReason}`]),
		...(completed === null && skipReason === null && decodeError === null && message !== ''
			? ['unknown whether it completed']
			: []),
		appVersion === null ? '' : `app ${appVersion}`,
		writer === null ? '' : `by ${writer}`,
	].filter(part => part !== '');
	return `Revision ${revision ?? '·'}${chart === null ? '' : ` (${chart}-${chartVersion ?? '·'})`}: ${parts.join(' · ')}`;
};

function selectDiff(state: ReleaseState, height: number): HistoryModel['diff'] {
	const compared = getComparedRevisions(state);
	const {value, problem} = state.diff.text;
	const lines = value?.lines.slice(0, height) ?? [
		createStyledLine(problem?.message ?? 'Comparing …', problem === null ? 'quiet' : 'bad'),
	];
	return (
		compared && {
			title: `Revision ${compared.join(' → ')}${lines.length === 0 ? ': no differences' : ''}`,
			rows: lines.map(item => toDiffRow(item)),
		}
	);
}

/** Returns null until the release has loaded. */
export const selectHistory = (state: ReleaseState, {now, height, size}: ScreenContext): HistoryModel | null => {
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
	const rows: HistoryRow[] = [];
	for (const [offset, revision] of revisions.slice(from, cursor + height + 1).entries()) {
		const index = from + offset;
		rows.push(toRevisionRow(revision, state, time));
		const gap = findRevisionGap(revision.revision, revisions[index + 1]?.revision ?? null);
		if (gap !== null) {
			rows.push(gap);
		}
	}

	const current = revisions[cursor];
	return {
		kind: 'history',
		table: buildTable(historyColumns, rows, ({selected, marked, note}) => ({
			...(selected !== undefined && {selected, marked: marked === true}),
			...(note !== undefined && {note}),
		})),
		omitted: {above: from, below: Math.max(revisions.length - cursor - height - 1, 0)},
		warnings: [
			...(revisions.some(({completed}) => completed !== false) ? [] : ['No revision was deployed successfully.']),
			...loadedRelease.history.anomalies.map(({message}) => message),
			...(state.changes.problem === null ? [] : [state.changes.problem.message]),
		],
		detail: current === undefined ? '' : formatRevisionDetails(current, loadedRelease.triage.target.passedOver),
		// The details already give the reason why a record cannot be compared.
		diff: current?.record.decoded?.release === null ? null : selectDiff(state, height),
		machine:
			current === undefined
				? []
				: drawRevisionPath(
						state,
						loadedRelease,
						current,
						isWideLayout(size) ? Math.floor(size.columns / 2) : size.columns,
					),
	};
};
