import {stateNames} from '../../../health/release-state.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {chainComparisons, compareText} from '../../../shared/format.ts';
import type {GetRowState} from './row-state.ts';
import type {ReleasesState} from './state.ts';

const compareByName = (a: RowWithHealth, b: RowWithHealth): number =>
	chainComparisons(compareText(a.namespace ?? '', b.namespace ?? ''), compareText(a.name, b.name));

const compareByAge = (a: RowWithHealth, b: RowWithHealth): number =>
	chainComparisons(compareText(b.created ?? b.updated ?? '', a.created ?? a.updated ?? ''), compareByName(a, b));

/** A release that waits for triage ranks with the working ones, so it moves only if something is found. */
function rankRow(row: RowWithHealth, getState: GetRowState): number {
	const {name, isWaiting} = getState(row);
	return name === 'unknown' && row.status === 'uninstalled'
		? stateNames.length
		: stateNames.indexOf(isWaiting ? 'working' : name);
}

export function sortReleaseRows(
	rows: readonly RowWithHealth[],
	sort: ReleasesState['sort'],
	getState: GetRowState,
): readonly RowWithHealth[] {
	if (sort !== 'worst first') {
		return rows.toSorted(sort === 'newest first' ? compareByAge : compareByName);
	}

	return rows
		.map(row => ({row, rank: rankRow(row, getState)}))
		.toSorted((a, b) => (a.rank === b.rank ? compareByName(a.row, b.row) : a.rank - b.rank))
		.map(({row}) => row);
}

/** Avoids sorting thousands of rows again when a decoded record only confirms its labels. */
export const affectsSortOrder = (before: RowWithHealth, after: RowWithHealth, getState: GetRowState): boolean =>
	rankRow(before, getState) !== rankRow(after, getState) ||
	(before.created ?? before.updated) !== (after.created ?? after.updated);
