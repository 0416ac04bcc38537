import {listGroupActions} from '../../../actions/registry.ts';
import {formatStateName, needsAttention, stateNames, stateStyles} from '../../../health/release-state.ts';
import {formatReadyPods} from '../../../health/releases/evaluate.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {formatChartWithVersion} from '../../../release/history/revisions.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import {formatInteger, pluralize} from '../../../shared/format.ts';
import {formatLocalTime, formatShortDuration} from '../../../shared/time.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import {getServerAgeSeconds, type ScreenContext} from '../../state/environment.ts';
import {releaseTabs} from '../../state/intent.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {clampListPosition} from '../../state/scroll.ts';
import {buildTable, type Column, type TableModel} from '../../state/table.ts';
import {createNotice, createLoadingNotice, type NoticeModel} from '../../state/text-pane.ts';
import {selectPreview, type PreviewModel} from './preview.ts';
import {countReleases, formatHelmStatus, type ReleaseListCounts} from './counts.ts';
import type {RowState} from './row-state.ts';
import {getListingClock, lookUpStates} from './rows.ts';
import {getListWarnings, getReleaseListHeight, getWatchStatus, initialReleases, type ReleasesState} from './state.ts';
import {updateReleases} from './update.ts';

const getReleaseListBindings = (state: ReleasesState): readonly Binding[] => {
	const noSelectionReason = state.rows.length === 0 ? 'no release is selected' : null;
	const hasMarked = state.marked.size > 0;
	const backDisabledReason = hasMarked ? null : 'no filter or marks';
	return [
		...navigationBindings,
		bind('open', {hint: hasMarked ? false : 'open', unavailable: noSelectionReason}),
		bind('filter', {hint: 'filter', label: 'filter, as in state:down ns:prod'}),
		bind('diff', {
			hint: !hasMarked,
			label: 'show what the blamed or latest revision changed',
			unavailable: noSelectionReason,
		}),
		bind('logs', {hint: !hasMarked, unavailable: noSelectionReason}),
		...releaseTabs.map(tab => bind(`tab-${tab}`, {unavailable: noSelectionReason})),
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
	/** How many releases wait for triage, if any. */
	readonly remaining: string | null;
	/** The marked count, filter, sort order and scroll position, where they apply. */
	readonly aside: string | null;
	readonly notices: readonly string[];
	readonly table: TableModel;
	/** The notice to display when there are no rows. */
	readonly empty: NoticeModel | null;
	readonly preview: PreviewModel | null;
};

type ListedRow = {readonly row: RowWithHealth; readonly state: RowState; readonly age: string};

const formatStateCell = ({state: {name, isWaiting}}: ListedRow): TonedText =>
	isWaiting ? withTone('·', 'quiet') : withTone(formatStateName(name), getStateTone(name));

/** Color marks what is wrong, so a working release has none. */
const getStateTone = (name: RowState['name']): TonedText['tone'] =>
	needsAttention(name) ? stateStyles[name].tone : 'plain';

const secondsPerYear = 365 * 86_400;

/** Keeps an age within four characters. */
const formatAgeCell = (seconds: number | null): string =>
	seconds !== null && seconds >= 2 * secondsPerYear
		? `${Math.floor(seconds / secondsPerYear)}y`
		: formatShortDuration(seconds);

/** No width depends on the rows that are visible, so that the columns stay in place while the list scrolls. */
const defineColumns = ({widths}: ReleaseListCounts, isAgeFloor: boolean): ReadonlyArray<Column<ListedRow>> => [
	{title: 'STATE', width: 8, cell: formatStateCell},
	{
		title: 'RELEASE',
		kind: 'qualified',
		width: widths.name,
		min: 14,
		comfortable: 21,
		cell: ({row}) => [row.namespace, row.name].filter(Boolean).join('/'),
	},
	{title: 'HELM', width: widths.status, max: 16, cell: ({row}) => formatHelmStatus(row)},
	{title: 'PODS', width: widths.pods, cell: ({row}) => formatReadyPods(row.health)},
	{title: 'REV', kind: 'number', width: widths.revision, cell: ({row}) => String(row.revision ?? '-')},
	{title: 'AGE', kind: 'number', width: isAgeFloor ? 5 : 4, cell: ({age}) => age},
	{title: 'PROBLEM', width: 16, cell: ({state}) => state.problem},
	{
		title: 'CHART',
		width: 20,
		isOptional: true,
		cell: ({row}) => withTone(formatChartWithVersion(row) ?? '', 'quiet'),
	},
	{title: 'APP', width: 10, isOptional: true, cell: ({row}) => withTone(row.appVersion ?? '', 'quiet')},
];

/** A narrow terminal leaves out whole columns, so that the state, the name and the problem stay readable. */
function fitColumns(columns: ReadonlyArray<Column<ListedRow>>, width: number): ReadonlyArray<Column<ListedRow>> {
	const hidden = new Set([
		...(width < 76 ? ['REV', 'AGE'] : []),
		...(width < 66 ? ['HELM'] : []),
		...(width < 48 ? ['PODS'] : []),
	]);
	return columns.filter(({title}) => !hidden.has(title));
}

const selectListSummary = ({states}: ReleaseListCounts): readonly TonedText[] =>
	stateNames.flatMap(name =>
		states[name] === undefined
			? []
			: [withTone(`${formatInteger(states[name])} ${formatStateName(name)}`, getStateTone(name))],
	);

const selectEmptyNotice = (state: ReleasesState, {location, backend}: ScreenContext): ReleasesModel['empty'] => {
	const {value, problem, busy} = state.releases;
	if (state.rows.length > 0) {
		return null;
	}

	// Rows without records arrive with the workloads.
	const awaitsWorkloads = state.sorted.length === 0 && state.health.value === null && state.health.problem === null;
	if (value === null || busy || awaitsWorkloads) {
		return createLoadingNotice({problem: value === null ? problem : null}, 'Loading releases');
	}

	if (state.filter !== '') {
		const hint = 'Press Escape to clear the filter. Its fields are state:, status:, health:, ns: and name:.';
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
	const {now} = context;
	const clock = getListingClock(state, now);
	const rows = getReleaseListHeight(state, context);
	const {cursor, top} = clampListPosition(state.position, state.rows.length, rows);
	const getState = lookUpStates(state, context);
	const counts = countReleases(state, getState);
	const formatAgeOf = (time: string | null): string => {
		const age = getServerAgeSeconds(time, clock, now);
		return `${formatAgeCell(age)}${clock.floor && age !== null ? '+' : ''}`;
	};

	const visible = state.rows
		.slice(top, top + rows)
		.map(row => ({row, state: getState(row), age: formatAgeOf(row.created ?? row.updated)}));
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
		summary: selectListSummary(counts),
		remaining: counts.waiting === 0 ? null : `${formatInteger(counts.waiting)} to check`,
		aside: aside === '' ? null : aside,
		notices: getListWarnings(state),
		table: buildTable(fitColumns(defineColumns(counts, clock.floor), context.size.columns), visible, item => ({
			selected: item === selected,
			marked: state.marked.has(getReleaseRowKey(item.row)),
		})),
		empty: selectEmptyNotice(state, context),
		preview: selected === undefined ? null : selectPreview(state, selected.row, context),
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
