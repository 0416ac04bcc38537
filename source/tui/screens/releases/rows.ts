/** Merges listings, decoded records and health into the sorted rows of the release list. */
import {getReleaseHealth, type ReleaseHealth, type RowWithHealth} from '../../../health/releases/evaluate.ts';
import {getRecordCacheKey} from '../../../kubernetes/object-metadata.ts';
import {buildReleaseRow, getReleaseRowKey} from '../../../release/history/summaries.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseRecord, ReleaseRow} from '../../../release/history/types.ts';
import type {ReleaseName} from '../../state/effect.ts';
import {toLockClock, type ScreenContext, type ServerClock} from '../../state/environment.ts';
import {clampListPosition} from '../../state/scroll.ts';
import {filterReleaseRows} from './filter.ts';
import {
	affectsSortOrder,
	getLatestRecordKey,
	getReleaseListHeight,
	sortReleaseRows,
	type ReleasesState,
} from './state.ts';

export const getListingClock = ({releases}: ReleasesState, now: number): ServerClock => {
	const {serverTime = null, serverTimeIsFloor = true} = releases.value?.listing ?? {};
	return {time: serverTime, floor: serverTimeIsFloor, at: releases.at ?? now};
};

const getListingLockClock = (state: ReleasesState, {now, staleAfter}: ScreenContext): LockClock =>
	toLockClock(getListingClock(state, now), now, staleAfter);

export const getSelectedRow = (state: ReleasesState): RowWithHealth | null => state.rows[state.position.cursor] ?? null;

export const getVisibleRows = (state: ReleasesState, height: number): readonly RowWithHealth[] =>
	state.rows.slice(state.position.top, state.position.top + getReleaseListHeight(state, height));

/**
 * Stores the sorted rows and applies the filter. The cursor follows the selected release. With `followsTop`, a cursor
 * on the first row stays there instead.
 */
export const setSortedRows = (
	state: ReleasesState,
	sorted: readonly RowWithHealth[],
	height: number,
	followsTop = !state.hasSelection,
): ReleasesState => {
	const current = getSelectedRow(state);
	const rows = filterReleaseRows(sorted, state.filter);
	const isUnchanged = rows.length === state.rows.length && rows.every((row, at) => row === state.rows[at]);
	const {cursor, top} = state.position;
	const index =
		current === null || (followsTop && cursor === 0)
			? -1
			: rows.findIndex(row => row.name === current.name && getReleaseRowKey(row) === getReleaseRowKey(current));
	// An unscrolled list stays unscrolled, so that a release that rises to the top is visible.
	const position = index === -1 ? state.position : {cursor: index, top: top === 0 ? 0 : top + index - cursor};
	return {
		...state,
		sorted,
		rows,
		order: isUnchanged ? state.order : {sort: state.sort, filter: state.filter},
		position: clampListPosition(position, rows.length, getReleaseListHeight(state, height)),
	};
};

export const sortAndSetRows = (
	state: ReleasesState,
	rows: readonly RowWithHealth[],
	context: ScreenContext,
	followsTop?: boolean,
): ReleasesState =>
	setSortedRows(
		state,
		sortReleaseRows(rows, state.sort, getListingLockClock(state, context)),
		context.height,
		followsTop,
	);

/** Rebuilds a row with a decoded record, if the release still has that version of the record. */
const withRecord = (row: RowWithHealth, record: ReleaseRecord): RowWithHealth => {
	if (record.decoded === null) {
		return row;
	}

	const key = getRecordCacheKey(record.object);
	const records = row.objects.map(object => (getRecordCacheKey(object) === key ? record : {object, decoded: null}));
	return records.includes(record) ? {...buildReleaseRow({...row, records}), health: row.health} : row;
};

/** Replaces visible rows built from labels with rows built from decoded records. */
export const mergeDecodedRows = (
	state: ReleasesState,
	loaded: readonly ReleaseRow[],
	context: ScreenContext,
): ReleasesState => {
	const byKey = new Map(loaded.map(row => [getReleaseRowKey(row), row]));
	const replaced = new Map<RowWithHealth, RowWithHealth>();
	for (const row of getVisibleRows(state, context.height)) {
		const match = byKey.get(getReleaseRowKey(row));
		if (match !== undefined) {
			replaced.set(
				row,
				hasSameRecords(row, match) ? {...match, health: row.health} : withRecord(row, match.newest),
			);
		}
	}

	const clock = getListingLockClock(state, context);
	const replaceRows = (rows: readonly RowWithHealth[]): readonly RowWithHealth[] => {
		const copy = [...rows];
		for (const [before, after] of replaced) {
			copy[rows.indexOf(before)] = after;
		}

		return copy;
	};

	return replaced.entries().some(([before, after]) => affectsSortOrder(before, after, state.sort, clock))
		? sortAndSetRows(state, replaceRows(state.sorted), context)
		: {...state, sorted: replaceRows(state.sorted), rows: replaceRows(state.rows)};
};

const hasSameRecords = ({objects: a}: ReleaseRow, {objects: b}: ReleaseRow): boolean =>
	a === b ||
	(a.length === b.length &&
		a.every(
			({uid, resourceVersion}, index) => uid === b[index]!.uid && resourceVersion === b[index]!.resourceVersion,
		));

const isSameHealth = (a: ReleaseHealth, b: ReleaseHealth): boolean =>
	a.version === b.version && a.status === b.status && a.problem === b.problem && a.ready === b.ready;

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
	const index = state.health.value?.index ?? null;
	const added = new Map(listed.map(row => [getReleaseRowKey(row), row]));
	const rows: RowWithHealth[] = [];
	const changed: ReleaseRow[] = [];
	for (const before of state.sorted) {
		const key = getReleaseRowKey(before);
		const row = added.get(key);
		const health = getReleaseHealth(index, before);
		added.delete(key);
		if (row !== undefined && hasSameRecords(before, row)) {
			rows.push(isSameHealth(before.health, health) ? before : {...before, health});
		} else if (row !== undefined) {
			const isSameLatest = getLatestRecordKey(row) === getLatestRecordKey(before);
			rows.push(isSameLatest ? withRecord({...row, health}, before.newest) : {...row, health});
		}

		if (rows.at(-1) !== before) {
			changed.push(before);
		}
	}

	for (const row of added.values()) {
		rows.push({...row, health: getReleaseHealth(index, row)});
		changed.push(row);
	}

	return {state: sortAndSetRows(state, rows, context), changed};
};
