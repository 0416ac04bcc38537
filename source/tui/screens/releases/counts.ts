/** Counts the releases in each state, and measures the columns over all rows so that they hold still. */
import type {StateName} from '../../../health/release-state.ts';
import {formatReadyPods} from '../../../health/releases/evaluate.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import type {GetRowState} from './row-state.ts';
import {getWatchStatus, type ReleasesState} from './state.ts';

export const formatHelmStatus = ({status, newest, errors, application}: RowWithHealth): string => {
	if (application !== undefined) {
		return 'Argo CD';
	}

	if (newest === null) {
		return status ?? 'no record';
	}

	if (newest.decoded?.ok === false && errors[0]?.code !== 'helm2') {
		return 'unreadable';
	}

	// Helm 2 wrote its statuses in upper case.
	return status?.toLowerCase() ?? '-';
};

export type ReleaseListCounts = {
	readonly states: Readonly<Partial<Record<StateName, number>>>;
	/** The releases that have no state until they are triaged. */
	readonly waiting: number;
	readonly widths: Readonly<Record<'name' | 'status' | 'pods' | 'revision', number>>;
};

const countsByOrder = new WeakMap<ReleasesState['order'], ReleaseListCounts>();

const widthsByRows = new WeakMap<readonly RowWithHealth[], ReleaseListCounts['widths']>();

function measureColumns(rows: readonly RowWithHealth[]): ReleaseListCounts['widths'] {
	const widths = {name: 0, status: 0, pods: 0, revision: 0};
	for (const row of rows) {
		widths.name = Math.max(widths.name, (row.namespace ?? '').length + row.name.length + 1);
		widths.status = Math.max(widths.status, formatHelmStatus(row).length);
		widths.pods = Math.max(widths.pods, formatReadyPods(row.health).length);
		widths.revision = Math.max(widths.revision, String(row.revision ?? '').length);
	}

	widthsByRows.set(rows, widths);
	return widths;
}

export function countReleases(state: ReleasesState, getState: GetRowState): ReleaseListCounts {
	const {rows, sorted, order} = state;
	const isCacheable = getWatchStatus(state).kind !== 'offline';
	const cached = isCacheable ? countsByOrder.get(order) : undefined;
	if (cached !== undefined) {
		return cached;
	}

	const states: Partial<Record<StateName, number>> = {};
	let waiting = 0;
	for (const row of rows) {
		const {name, isWaiting} = getState(row);
		if (isWaiting) {
			waiting++;
		} else {
			states[name] = (states[name] ?? 0) + 1;
		}
	}

	const counts = {states, waiting, widths: widthsByRows.get(sorted) ?? measureColumns(sorted)};
	if (isCacheable) {
		countsByOrder.set(order, counts);
	}

	return counts;
}
