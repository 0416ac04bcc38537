import {parseGroupRequest} from '../../../actions/arguments.ts';
import {findAction} from '../../../actions/registry.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseRow} from '../../../release/history/types.ts';
import type {KeyCommand} from '../../keys/table.ts';
import type {EffectRequest} from '../../state/effect.ts';
import {toLockClock, type ScreenContext, type ServerClock} from '../../state/environment.ts';
import type {Intent} from '../../state/intent.ts';
import {applyEffectReport, notLoaded} from '../../state/loading.ts';
import {nextState, type ScreenEvent, type ScreenUpdate} from '../../state/screen.ts';
import {clampListPosition, moveCursor} from '../../state/scroll.ts';
import {
	affectsSortOrder,
	canShowPreview,
	filterReleaseRows,
	getLatestRecordKey,
	getReleaseListHeight,
	getReleaseRowKey,
	releaseSortOrders,
	sortReleaseRows,
	type ReleasesState,
} from './state.ts';

export const getListingClock = ({releases}: ReleasesState, now: number): ServerClock => {
	const {serverTime = null, serverTimeIsFloor = true} = releases.value?.listing ?? {};
	return {time: serverTime, floor: serverTimeIsFloor, at: releases.at ?? now};
};

const getSelectedRow = (state: ReleasesState): ReleaseRow | null => state.rows[state.position.cursor] ?? null;

/** Stores the sorted rows and applies the filter to `candidates`. The cursor follows the selected release. */
const setSortedRows = (
	state: ReleasesState,
	sorted: readonly ReleaseRow[],
	height: number,
	candidates = sorted,
): ReleasesState => {
	const current = getSelectedRow(state);
	const rows = filterReleaseRows(candidates, state.filter);
	// A cursor on the first row stays there, so that the most urgent release remains selected.
	const keepsPosition = current === null || state.position.cursor === 0;
	const key = keepsPosition ? '' : getReleaseRowKey(current);
	const selectedIndex = keepsPosition ? -1 : rows.findIndex(row => getReleaseRowKey(row) === key);
	const position =
		selectedIndex === -1
			? state.position
			: {cursor: selectedIndex, top: state.position.top + selectedIndex - state.position.cursor};
	return {
		...state,
		sorted,
		rows,
		order: {sort: state.sort, filter: state.filter},
		position: clampListPosition(position, rows.length, getReleaseListHeight(state, height)),
	};
};

const getListingLockClock = (state: ReleasesState, {now, staleAfter}: ScreenContext): LockClock =>
	toLockClock(getListingClock(state, now), now, staleAfter);

const sortAndSetRows = (state: ReleasesState, rows: readonly ReleaseRow[], context: ScreenContext): ReleasesState => {
	const clock = getListingLockClock(state, context);
	return setSortedRows(state, sortReleaseRows(rows, state.sort, clock), context.height);
};

/** Replaces rows built from labels with rows built from decoded records. */
const mergeDecodedRows = (
	state: ReleasesState,
	loaded: readonly ReleaseRow[],
	context: ScreenContext,
): ReleasesState => {
	const pairs = loaded.flatMap(row => {
		const before = state.asked.get(getReleaseRowKey(row));
		return before === undefined || row.newest.decoded === null ? [] : [[before, row] as const];
	});
	if (pairs.length === 0) {
		return state;
	}

	const replaced = new Map(pairs);
	const clock = getListingLockClock(state, context);
	const replaceRows = (rows: readonly ReleaseRow[]): readonly ReleaseRow[] =>
		rows.map(row => replaced.get(row) ?? row);
	return pairs.some(([before, after]) => affectsSortOrder(before, after, state.sort, clock))
		? sortAndSetRows(state, replaceRows(state.sorted), context)
		: {...state, sorted: replaceRows(state.sorted), rows: replaceRows(state.rows)};
};

/** Requests the release records of visible rows that are not decoded yet. */
const requestVisibleRecords = (
	state: ReleasesState,
	height: number,
): {readonly state: ReleasesState; readonly effects: readonly EffectRequest[]} => {
	const visible = state.rows.slice(state.position.top, state.position.top + getReleaseListHeight(state, height));
	const undecoded = visible.filter(row => row.newest.decoded === null && !state.refused.has(getReleaseRowKey(row)));
	return undecoded.every(row => state.asked.has(getReleaseRowKey(row)))
		? {state, effects: []}
		: {
				state: {...state, asked: new Map(undecoded.map(row => [getReleaseRowKey(row), row]))},
				effects: [
					{
						use: 'check-releases',
						key: 'check',
						mode: 'latest',
						input: {rows: undecoded, objects: state.releases.value?.listing.objects ?? []},
					},
				],
			};
};

/** Requests a diagnosis of the selected release if the preview pane fits. */
const requestPreview = (
	state: ReleasesState,
	context: ScreenContext,
): {readonly state: ReleasesState; readonly effects: readonly EffectRequest[]} => {
	const row = getSelectedRow(state);
	if (row === null || !canShowPreview(context.size) || state.releases.at === null) {
		return {state, effects: []};
	}

	const key = `${getReleaseRowKey(row)} ${getLatestRecordKey(row)}`;
	return state.preview?.key === key
		? {state, effects: []}
		: {
				state: {...state, preview: {key, opened: notLoaded}},
				effects: [
					{
						use: 'triage-release',
						key: 'preview',
						mode: 'latest',
						input: {namespace: row.namespace, name: row.name, clientDead: null, settle: true},
					},
				],
			};
};

const loadVisibleData = (
	state: ReleasesState,
	context: ScreenContext,
	intents: readonly Intent[] = [],
): ScreenUpdate<ReleasesState> => {
	const checked = requestVisibleRecords(state, context.height);
	const previewed = requestPreview(checked.state, context);
	return nextState(previewed.state, [...checked.effects, ...previewed.effects], intents);
};

const requestReleaseList = ({location}: ScreenContext): EffectRequest => ({
	use: 'list-releases',
	key: 'list',
	mode: 'latest',
	input: {namespace: location.allNamespaces ? null : location.namespace},
});

const openReleaseRow = (row: ReleaseRow, tab: 'decision' | 'record'): Intent => ({
	kind: 'open-release',
	release: {namespace: row.namespace, name: row.name},
	row,
	tab,
});

/** If a local file or folder contains exactly one release, opens it immediately. */
const openSingleRelease = (state: ReleasesState, {backend}: ScreenContext): readonly Intent[] => {
	const [only, ...others] = state.rows;
	return backend === 'folder' && only !== undefined && others.length === 0
		? [openReleaseRow(only, only.revisions === 1 ? 'record' : 'decision')]
		: [];
};

/** Toggles the mark on the selected release and moves the cursor down. */
const toggleReleaseMark = (state: ReleasesState, context: ScreenContext): ScreenUpdate<ReleasesState> => {
	const row = getSelectedRow(state);
	if (row === null) {
		return nextState(state);
	}

	const key = getReleaseRowKey(row);
	const marked = new Map(state.marked);
	if (!marked.delete(key)) {
		marked.set(key, {namespace: row.namespace, name: row.name});
	}

	const position =
		moveCursor(state.position, 'down', state.rows.length, getReleaseListHeight(state, context.height)) ??
		state.position;
	return loadVisibleData(
		{...state, marked, position},
		context,
		marked.size === 1 && state.marked.size === 0
			? [
					{
						kind: 'flash',
						tone: 'said',
						text: 'Marked. Press R to roll back or D to uninstall all marked releases.',
					},
				]
			: [],
	);
};

const handleReleaseListCommand = (
	state: ReleasesState,
	verb: KeyCommand,
	context: ScreenContext,
): ScreenUpdate<ReleasesState> => {
	const position = moveCursor(state.position, verb, state.rows.length, getReleaseListHeight(state, context.height));
	if (position !== null) {
		return loadVisibleData({...state, position}, context);
	}

	const row = getSelectedRow(state);
	const action = findAction(verb);
	if (action?.group !== undefined && state.marked.size > 0) {
		const request = parseGroupRequest(action);
		return nextState(
			state,
			[],
			[
				request.ok
					? {kind: 'open-group', actionRequest: request.value, releases: state.marked.values().toArray()}
					: {kind: 'flash', tone: 'wrong', text: request.problem.message},
			],
		);
	}

	switch (verb) {
		case 'open': {
			return row === null ? nextState(state) : nextState(state, [], [openReleaseRow(row, 'decision')]);
		}

		case 'mark': {
			return toggleReleaseMark(state, context);
		}

		case 'rollback': {
			return row === null
				? nextState(state)
				: nextState(
						state,
						[],
						[
							{
								kind: 'open-plan',
								release: {namespace: row.namespace, name: row.name},
								actionRequest: {kind: 'rollback', to: null, force: false},
								clientDeadOverride: null,
							},
						],
					);
		}

		case 'undo': {
			return nextState(state, [], [{kind: 'open-backups', release: null}]);
		}

		case 'sort': {
			const sort = releaseSortOrders[(releaseSortOrders.indexOf(state.sort) + 1) % releaseSortOrders.length]!;
			return loadVisibleData(sortAndSetRows({...state, sort}, state.sorted, context), context, [
				{kind: 'flash', tone: 'said', text: `Sorted: ${sort}.`},
			]);
		}

		case 'filter': {
			return nextState(state, [], [{kind: 'filter', text: state.filter, prompt: '/'}]);
		}

		case 'back': {
			return state.filter === ''
				? nextState({...state, marked: new Map()})
				: loadVisibleData(setSortedRows({...state, filter: ''}, state.sorted, context.height), context);
		}

		case 'reload': {
			return nextState({...state, refused: new Set()}, [requestReleaseList(context)]);
		}

		default: {
			return nextState(state);
		}
	}
};

const handleReleaseListEffect = (
	state: ReleasesState,
	event: Extract<ScreenEvent, {kind: 'effect'}>['event'],
	context: ScreenContext,
): ScreenUpdate<ReleasesState> => {
	switch (event.use) {
		case 'list-releases': {
			const releases = applyEffectReport(state.releases, event.report, context.now);
			const loaded = {...state, releases};
			if (releases.value === null || releases.value === state.releases.value) {
				return loadVisibleData(loaded, context);
			}

			const listed = sortAndSetRows(loaded, releases.value.rows, context);
			const isComplete = releases.at !== null && !releases.busy;
			return loadVisibleData(
				{...listed, landed: state.landed || isComplete},
				context,
				isComplete && !state.landed ? openSingleRelease(listed, context) : [],
			);
		}

		case 'check-releases': {
			const {report} = event;
			if (report.kind === 'step' || report.kind === 'started') {
				return nextState(state);
			}

			if (report.kind !== 'ended') {
				return nextState({...state, asked: new Map()});
			}

			const rows = report.result.ok ? report.result.value : [];
			const loaded = new Set(rows.filter(row => row.newest.decoded !== null).map(row => getReleaseRowKey(row)));
			const refused = state.refused.union(new Set(state.asked.keys()).difference(loaded));
			return loadVisibleData({...mergeDecodedRows(state, rows, context), refused, asked: new Map()}, context);
		}

		case 'triage-release': {
			return nextState(
				state.preview === null
					? state
					: {
							...state,
							preview: {
								...state.preview,
								opened: applyEffectReport(state.preview.opened, event.report, context.now),
							},
						},
			);
		}

		default: {
			return nextState(state);
		}
	}
};

export const updateReleases = (
	state: ReleasesState,
	event: ScreenEvent,
	context: ScreenContext,
): ScreenUpdate<ReleasesState> => {
	switch (event.kind) {
		case 'opened':
		case 'changed': {
			return nextState({...state, preview: null}, [requestReleaseList(context)]);
		}

		case 'verb': {
			return handleReleaseListCommand(state, event.verb, context);
		}

		case 'effect': {
			return handleReleaseListEffect(state, event.event, context);
		}

		case 'filtered': {
			// Extending the query can only narrow the results, so only the current matches are searched.
			const candidates = event.text.startsWith(state.filter) ? state.rows : state.sorted;
			return loadVisibleData(
				setSortedRows({...state, filter: event.text}, state.sorted, context.height, candidates),
				context,
			);
		}

		case 'resized': {
			return loadVisibleData(
				{
					...state,
					position: clampListPosition(
						state.position,
						state.rows.length,
						getReleaseListHeight(state, context.height),
					),
				},
				context,
			);
		}

		case 'answer': {
			return nextState(state);
		}
	}
};
