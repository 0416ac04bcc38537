/** Merges listings, decoded records and health into the sorted rows of the release list. */
import type {ReleaseHealth} from '../../../health/releases/evaluate.ts';
import {
	createStatusLookup,
	listRowsWithoutRecords,
	listGitOpsReadErrors,
	maxReleasesToCheck,
	type RowWithHealth,
} from '../../../health/releases/rows.ts';
import {getRecordCacheKey} from '../../../kubernetes/object-metadata.ts';
import {buildReleaseRow, getReleaseRowKey} from '../../../release/history/summaries.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseRecord, ReleaseRow, ReleaseSummary} from '../../../release/history/types.ts';
import type {ReleaseName} from '../../state/effect.ts';
import {toLockClock, type ScreenContext, type ServerClock} from '../../state/environment.ts';
import {clampListPosition} from '../../state/scroll.ts';
import {filterReleaseRows, findBestMatch} from './filter.ts';
import {createStateLookup, type GetRowState} from './row-state.ts';
import {affectsSortOrder, sortReleaseRows} from './sort.ts';
import {getLatestRecordKey, getReleaseListHeight, type ReleasesState} from './state.ts';

export const getListingClock = ({releases}: ReleasesState, now: number): ServerClock => {
	const {serverTime = null, serverTimeIsFloor = true} = releases.value?.listing ?? {};
	return {time: serverTime, floor: serverTimeIsFloor, at: releases.at ?? now};
};

const getListingLockClock = (state: ReleasesState, {now, staleAfter}: ScreenContext): LockClock =>
	toLockClock(getListingClock(state, now), now, staleAfter);

const createLookup = (state: ReleasesState, context: ScreenContext): ReturnType<typeof createStatusLookup> =>
	createStatusLookup(state.health.value, getListingLockClock(state, context).now ?? context.now);

export const lookUpStates = (state: ReleasesState, context: ScreenContext): GetRowState =>
	createStateLookup(state, getListingLockClock(state, context));

export const getVisibleRows = (state: ReleasesState, context: ScreenContext): readonly RowWithHealth[] =>
	state.rows.slice(state.position.top, state.position.top + getReleaseListHeight(state, context));

export const getSelectedRow = (state: ReleasesState): RowWithHealth | null => state.rows[state.position.cursor] ?? null;

/** The rows whose latest record is read: all of a short list, or else those on screen. */
export const getRowsToCheck = (state: ReleasesState, context: ScreenContext): readonly RowWithHealth[] =>
	state.rows.length <= maxReleasesToCheck ? state.rows : getVisibleRows(state, context);

/**
 * Stores the sorted rows and applies the filter. The cursor follows the selected release. With `followsTop`, a cursor
 * on the first row stays there instead.
 */
export const setSortedRows = (
	state: ReleasesState,
	sorted: readonly RowWithHealth[],
	context: ScreenContext,
	followsTop = !state.hasSelection,
): ReleasesState => {
	const current = getSelectedRow(state);
	const rows = filterReleaseRows(sorted, state.filter, lookUpStates(state, context));
	const isUnchanged =
		rows === state.rows || (rows.length === state.rows.length && rows.every((row, at) => row === state.rows[at]));
	const {cursor, top} = state.position;
	const index =
		current === null || (followsTop && cursor === 0)
			? -1
			: rows.findIndex(row => row.name === current.name && getReleaseRowKey(row) === getReleaseRowKey(current));
	// An unscrolled list stays unscrolled, so that a release that rises to the top is visible.
	const position =
		index === -1
			? {cursor: (current === null ? findBestMatch(rows, state.filter) : null) ?? cursor, top}
			: {cursor: index, top: top === 0 ? 0 : top + index - cursor};
	return {
		...state,
		sorted,
		rows,
		order: isUnchanged ? state.order : {},
		position: clampListPosition(position, rows.length, getReleaseListHeight(state, context)),
	};
};

export const sortAndSetRows = (
	state: ReleasesState,
	rows: readonly RowWithHealth[],
	context: ScreenContext,
	followsTop?: boolean,
): ReleasesState =>
	setSortedRows(state, sortReleaseRows(rows, state.sort, lookUpStates(state, context)), context, followsTop);

/** Applies a new filter and selects its best match. */
export const setFilter = (state: ReleasesState, filter: string, context: ScreenContext): ReleasesState => {
	const filtered = setSortedRows({...state, filter}, state.sorted, context, true);
	const cursor = findBestMatch(filtered.rows, filter);
	if (cursor === null) {
		return filtered;
	}

	const position = clampListPosition({cursor, top: 0}, filtered.rows.length, getReleaseListHeight(state, context));
	return {...filtered, hasSelection: true, position};
};

/** Rebuilds a row with a decoded record, if the release still has that version of the record. */
const withRecord = (row: RowWithHealth, record: ReleaseRecord | null): RowWithHealth => {
	if (!record?.decoded) {
		return row;
	}

	const key = getRecordCacheKey(record.object);
	const records = row.objects.map(object => (getRecordCacheKey(object) === key ? record : {object, decoded: null}));
	return records.includes(record) ? {...row, ...buildReleaseRow({...row, records})} : row;
};

/** Replaces rows built from labels with rows built from decoded records. */
export const mergeDecodedRows = (
	state: ReleasesState,
	loaded: readonly ReleaseRow[],
	context: ScreenContext,
): ReleasesState => {
	const byKey = new Map(loaded.map(row => [getReleaseRowKey(row), row]));
	const getStatus = createLookup(state, context);
	const replaced = new Map<RowWithHealth, RowWithHealth>();
	for (const row of getRowsToCheck(state, context)) {
		const match = byKey.get(getReleaseRowKey(row));
		if (match !== undefined) {
			const decoded = hasSameRecords(row, match) ? match : withRecord(row, match.newest);
			replaced.set(row, {...decoded, ...getStatus(decoded)});
		}
	}

	const getState = lookUpStates(state, context);
	const replaceRows = (rows: readonly RowWithHealth[]): readonly RowWithHealth[] => {
		const copy = [...rows];
		for (const [before, after] of replaced) {
			copy[rows.indexOf(before)] = after;
		}

		return copy;
	};

	return replaced.entries().some(([before, after]) => affectsSortOrder(before, after, getState))
		? sortAndSetRows(state, replaceRows(state.sorted), context)
		: {...state, sorted: replaceRows(state.sorted), rows: replaceRows(state.rows), order: {}};
};

const hasSameRecords = ({objects: a}: ReleaseSummary, {objects: b}: ReleaseSummary): boolean =>
	a === b ||
	(a.length === b.length &&
		a.every(
			({uid, resourceVersion}, index) => uid === b[index]!.uid && resourceVersion === b[index]!.resourceVersion,
		));

const isSameHealth = (a: ReleaseHealth, b: ReleaseHealth): boolean =>
	a.version === b.version &&
	a.status === b.status &&
	a.problem === b.problem &&
	a.ready === b.ready &&
	a.isVerified === b.isVerified;

type MergedRows = {readonly state: ReleasesState; readonly changed: readonly ReleaseName[]};

/**
 * Makes `listed` the rows of the list, with the current health. Unchanged rows keep their identity and their order,
 * which makes sorting and filtering them again cheap.
 */
export const mergeListedRows = (
	state: ReleasesState,
	listed: readonly ReleaseRow[],
	context: ScreenContext,
): MergedRows => {
	const live = state.health.value;
	const getStatus = createLookup(state, context);
	const added = new Map(
		[...listRowsWithoutRecords(listed, live?.flux, live?.index.applications.items), ...listed].map(row => [
			getReleaseRowKey(row),
			row,
		]),
	);
	const rows: RowWithHealth[] = [];
	const changed: ReleaseSummary[] = [];
	for (const before of state.sorted) {
		const key = getReleaseRowKey(before);
		const row = added.get(key);
		added.delete(key);
		if (row !== undefined) {
			const isSame = hasSameRecords(before, row);
			const current =
				isSame && row.newest !== null
					? before
					: withRecord(
							{...before, ...row},
							getLatestRecordKey(row) === getLatestRecordKey(before) ? before.newest : null,
						);
			const status = getStatus(current);
			const isUnchanged =
				isSame &&
				isSameHealth(before.health, status.health) &&
				before.helmRelease?.version === status.helmRelease?.version &&
				before.application?.status?.version === current.application?.status?.version &&
				before.gitOpsProblem === status.gitOpsProblem;
			rows.push(isUnchanged ? before : {...current, ...status});
		}

		if (rows.at(-1) !== before) {
			changed.push(before);
		}
	}

	for (const row of added.values()) {
		rows.push({...row, ...getStatus(row)});
		changed.push(row);
	}

	const [gitOpsError] = live === null ? [] : listGitOpsReadErrors(live, listed);
	return {state: sortAndSetRows({...state, gitOpsError}, rows, context), changed};
};
