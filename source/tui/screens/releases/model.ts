import {listGroupActions} from '../../../actions/registry.ts';
import {formatReadyPods, isUnhealthy} from '../../../health/releases/evaluate.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {formatChartWithVersion} from '../../../release/history/revisions.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import {formatInteger, pluralize} from '../../../shared/format.ts';
import {formatLocalTime, formatShortDuration} from '../../../shared/time.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import {getServerAgeSeconds, isWideLayout, toLockClock, type ScreenContext} from '../../state/environment.ts';
import {tonesByGlyph, withGlyphTone, withTone, type Tone, type TonedText} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {clampListPosition} from '../../state/scroll.ts';
import {buildTable, type Column, type TableModel} from '../../state/table.ts';
import {createNotice, createLoadingNotice, type NoticeModel} from '../../state/text-pane.ts';
import {selectPreview, type PreviewModel} from './preview.ts';
import {countReleases, evaluateRow, getResult, isListOffline, type ReleaseListCounts} from './counts.ts';
import type {ReleaseRowStatus} from './row-status.ts';
import {getListingClock} from './rows.ts';
import {
	findDiagnosis,
	getListWarnings,
	getReleaseListHeight,
	getWatchStatus,
	initialReleases,
	type ReleasesState,
} from './state.ts';
import {updateReleases} from './update.ts';

const getReleaseListBindings = (state: ReleasesState): readonly Binding[] => {
	const noSelectionReason = state.rows.length === 0 ? 'no release is selected' : null;
	const hasMarked = state.marked.size > 0;
	const backDisabledReason = hasMarked ? null : 'no filter or marks';
	return [
		...navigationBindings,
		bind('open', {hint: hasMarked ? false : 'open', unavailable: noSelectionReason}),
		bind('filter', {hint: 'filter', label: 'filter, as in status:failed ns:prod'}),
		bind('sort', {label: 'sort: worst first, newest first, by name'}),
		bind('mark', {hint: hasMarked, label: 'mark the release for a group action', unavailable: noSelectionReason}),
		...(hasMarked
			? listGroupActions().map(action =>
					bind(action, {
						hint: `${action.group.verb.base} ${state.marked.size}`,
						label: `${action.group.verb.base} the marked releases (opens a plan)`,
					}),
				)
			: [
					bind('rollback', {
						hint: true,
						label: 'roll back the release (opens a plan)',
						unavailable: noSelectionReason,
					}),
				]),
		bind('input', {hint: !hasMarked}),
		bind('changes', {hint: !hasMarked}),
		bind('logs', {unavailable: noSelectionReason}),
		bind('events', {unavailable: noSelectionReason}),
		bind('adopt', {hint: state.rows.length === 0, label: 'adopt resources, also before a first install'}),
		bind('undo', {label: 'list and restore backups for this cluster'}),
		bind('reload', {hint: state.releases.problem === null ? false : 'retry'}),
		bind('back', {
			hint: state.filter === '' ? (hasMarked ? 'unmark all' : false) : 'clear filter',
			label: state.filter === '' && hasMarked ? 'unmark all releases' : 'clear the filter',
			unavailable: state.filter === '' ? backDisabledReason : null,
		}),
	];
};

/** The header's connection indicator. Null while connecting, and for files. */
export const selectLiveStatus = (state: ReleasesState): TonedText | null => {
	const status = getWatchStatus(state);
	if (status.kind === 'connecting' || state.releases.value === null) {
		return null;
	}

	if (status.kind === 'offline') {
		const [time] = formatLocalTime(status.since, -new Date(status.since).getTimezoneOffset()).split(' ');
		return withTone(`✖ offline since ${time}`, 'bad');
	}

	return status.kind === 'live' ? withTone('● live', 'fine') : withTone('○ polling', 'attention');
};

export type ReleasesModel = {
	readonly summary: readonly TonedText[];
	/** The marked count, filter, sort order and scroll position, where they apply. */
	readonly aside: string | null;
	readonly notices: readonly string[];
	readonly table: TableModel;
	/** The notice to display when there are no rows. */
	readonly empty: NoticeModel | null;
	readonly preview: PreviewModel | null;
};

type ListedRow = {readonly row: RowWithHealth; readonly status: ReleaseRowStatus; readonly age: string};

const getRowTone = ({status: {glyph}}: ListedRow): Tone =>
	glyph === null || glyph === 'fine' ? 'plain' : tonesByGlyph[glyph];

/** Old pods that are still ready would otherwise hide the new ones that fail. */
function formatPods({row: {health}}: ListedRow): TonedText {
	const {ready, desired, failing = 0} = health;
	const isHidden = failing > 0 && (ready ?? 0) >= (desired ?? 0);
	return withTone(
		`${formatReadyPods(health)}${isHidden ? ` +${failing} bad` : ''}`,
		isUnhealthy(health) && (isHidden || (ready ?? 0) < (desired ?? 0)) ? 'bad' : 'plain',
	);
}

/** `nameWidth` comes from all rows, so that the columns stay in place while the list scrolls. */
const defineColumns = (nameWidth: number): ReadonlyArray<Column<ListedRow>> => [
	{
		title: 'RELEASE',
		kind: 'qualified',
		width: nameWidth,
		min: 14,
		comfortable: 17,
		cell: item => withTone([item.row.namespace, item.row.name].filter(Boolean).join('/'), getRowTone(item)),
	},
	{
		title: 'STATUS',
		max: 16,
		cell: item => withTone(item.status.status, item.status.status === 'deployed' ? 'plain' : getRowTone(item)),
	},
	{title: 'PODS', cell: formatPods},
	{title: 'REV', kind: 'number', cell: ({row}) => String(row.revision ?? '·')},
	{title: 'AGE', kind: 'number', cell: ({age}) => withTone(age, 'quiet')},
	{title: 'CHART', max: 20, isOptional: true, cell: ({row}) => withTone(formatChartWithVersion(row) ?? '·', 'quiet')},
	{title: 'APP', max: 10, isOptional: true, cell: ({row}) => withTone(row.appVersion ?? '·', 'quiet')},
	{title: 'WRITER', max: 15, isOptional: true, cell: ({row}) => withTone(row.writer ?? '·', 'quiet')},
	{
		title: 'PROBLEM',
		min: 8,
		comfortable: 20,
		reserved: 36,
		cell: item => withTone(item.status.what, getRowTone(item) === 'plain' ? 'quiet' : 'plain'),
	},
];

const formatSummaryCount = (number: number, text: string, tone: Tone): readonly TonedText[] =>
	number === 0 ? [] : [withTone(`${formatInteger(number)} ${text}`, tone)];

const selectListSummary = (state: ReleasesState, {kinds}: ReleaseListCounts): readonly TonedText[] => {
	const attentionCount = kinds.needs ?? 0;
	const {fine = 0, unchecked = 0, ready = 0} = kinds;
	const healthyCount = isListOffline(state) ? 0 : fine;
	return state.rows.length === 0
		? []
		: [
				...formatSummaryCount(attentionCount, `${pluralize(attentionCount, 'needs', 'need')} attention`, 'bad'),
				...formatSummaryCount(kinds.findings ?? 0, 'with findings', 'attention'),
				...formatSummaryCount(kinds.running ?? 0, 'in progress', 'progress'),
				...formatSummaryCount(healthyCount, 'healthy', 'fine'),
				...formatSummaryCount(isListOffline(state) ? 0 : ready, 'not triaged', 'plain'),
				...formatSummaryCount(unchecked + (isListOffline(state) ? fine + ready : 0), 'unknown', 'plain'),
				...formatSummaryCount(kinds.empty ?? 0, 'without workloads', 'plain'),
				...formatSummaryCount(kinds.helm2 ?? 0, 'from Helm 2', 'odd'),
				...formatSummaryCount(kinds.gone ?? 0, 'uninstalled', 'quiet'),
			];
};

const selectEmptyNotice = (state: ReleasesState, {location, backend}: ScreenContext): ReleasesModel['empty'] => {
	const {value, problem, busy} = state.releases;
	if (state.rows.length > 0) {
		return null;
	}

	if (value === null || busy) {
		return createLoadingNotice({problem: value === null ? problem : null}, 'Loading releases');
	}

	if (state.filter !== '') {
		const hint = 'Press Escape to clear the filter. Its fields are status:, health:, ns: and name:.';
		return createNotice(`No release matches ${state.filter}.`, 'plain', hint);
	}

	const scopeLabel =
		backend === 'folder'
			? 'here'
			: location.allNamespaces
				? 'in any namespace that you can access'
				: `in namespace ${location.namespace}`;
	const {others} = value.listing;
	const hint = others === 0 ? null : `Found ${formatInteger(others)} other ${pluralize(others, 'resource')}.`;
	return createNotice(`No Helm releases found ${scopeLabel}.`, 'plain', hint);
};

/** Builds models for the visible rows only. */
const selectReleases = (state: ReleasesState, context: ScreenContext): ReleasesModel => {
	const {height, size, now, staleAfter} = context;
	const clock = getListingClock(state, now);
	const rows = getReleaseListHeight(state, height);
	const {cursor, top} = clampListPosition(state.position, state.rows.length, rows);
	const lockClock = toLockClock(clock, now, staleAfter);
	const counts = countReleases(state, lockClock);
	const formatAgeOf = (time: string | null): string => {
		const age = getServerAgeSeconds(time, clock, now);
		return `${formatShortDuration(age)}${clock.floor && age !== null ? '+' : ''}`;
	};

	const visible = state.rows
		.slice(top, top + rows)
		.map(row => ({row, status: evaluateRow(state, row, lockClock), age: formatAgeOf(row.created ?? row.updated)}));
	const selected = visible[cursor - top];
	const total = state.sorted.length;
	const aside = [
		...(state.marked.size === 0 ? [] : [`${formatInteger(state.marked.size)} marked`]),
		...(state.filter === ''
			? []
			: [`/ ${state.filter}: ${formatInteger(state.rows.length)} of ${formatInteger(total)}`]),
		...(state.sort === 'worst first' ? [] : [state.sort]),
		...(state.rows.length > rows ? [`${formatInteger(cursor + 1)} of ${formatInteger(state.rows.length)}`] : []),
	].join(' '.repeat(3));
	return {
		summary: selectListSummary(state, counts),
		aside: aside === '' ? null : aside,
		notices: getListWarnings(state),
		table: buildTable(defineColumns(counts.widest), visible, item => ({
			...withGlyphTone(item.status.glyph),
			selected: item === selected,
			marked: state.marked.has(getReleaseRowKey(item.row)),
		})),
		empty: selectEmptyNotice(state, context),
		preview:
			isWideLayout(size) && selected !== undefined
				? selectPreview(selected.row, selected.status, getResult(state, selected.row), {
						formatAgeOf,
						elapsedMs: clock.floor ? 0 : now - (findDiagnosis(state, selected.row)?.at ?? now),
					})
				: null,
	};
};

export const releasesScreen: Screen<ReleasesState, ReleasesModel, unknown> = {
	open: () => initialReleases,
	update: updateReleases,
	select: selectReleases,
	bindings: getReleaseListBindings,
	helpTitle: () => 'release list',
	header: ({releases}, {backend, location}) => ({
		crumbs: backend === 'folder' ? [] : [location.allNamespaces ? 'all namespaces' : location.namespace],
		loading: releases,
	}),
};
