/** Combines the rows of the list with their diagnoses, and counts them by category. */
import {decideReleaseState, type ListedState} from '../../../health/release-state.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import type {Result} from '../../../shared/result.ts';
import type {Diagnosis} from '../../state/diagnosis.ts';
import {describeReleaseRow, type ReleaseRowStatus} from './row-status.ts';
import {findDiagnosis, getWatchStatus, type ReleasesState} from './state.ts';

/** What was healthy before the connection was lost may not be any more. */
export const isListOffline = (state: ReleasesState): boolean => getWatchStatus(state).kind === 'offline';

/** A diagnosis is withheld while the cluster is unreachable. */
export const getResult = (state: ReleasesState, row: RowWithHealth): Result<Diagnosis> | undefined =>
	isListOffline(state) ? undefined : findDiagnosis(state, row)?.result;

export const evaluateRow = (state: ReleasesState, row: RowWithHealth, clock: LockClock): ReleaseRowStatus => {
	const result = getResult(state, row);
	const status = describeReleaseRow(row, clock, result?.ok === true ? result.value : null);
	return status.kind === 'ready' && isListOffline(state) ? {...status, what: ''} : status;
};

type UntriagedRow = {readonly name: string; readonly kind: ListedState; readonly width: number};

/**
 * Caches categories, because typing a filter recounts thousands of rows. Only deployed releases are cached: a pending
 * one changes category when its lock becomes stale.
 */
const deployedRows = new WeakMap<RowWithHealth, UntriagedRow>();

function describeUntriagedRow(row: RowWithHealth, clock: LockClock): UntriagedRow {
	const {name, namespace, status, health} = row;
	const category = decideReleaseState(row, clock);
	// Most rows of a large cluster are unchecked only because nobody has looked at them.
	const kind = category === 'unchecked' && health.status === 'ready' ? 'ready' : category;
	const described = {name, kind, width: (namespace ?? '').length + name.length + 1};
	if (status === 'deployed') {
		deployedRows.set(row, described);
	}

	return described;
}

export type ReleaseListCounts = {
	readonly timeBucket: number;
	readonly kinds: Readonly<Partial<Record<ListedState, number>>>;
	readonly widest: number;
};

/** Entries expire within ten seconds because a pending release can become stale. */
const countsByOrder = new WeakMap<ReleasesState['order'], ReleaseListCounts>();

export function countReleases(state: ReleasesState, clock: LockClock): ReleaseListCounts {
	const {rows, order, diagnosedNames} = state;
	const timeBucket = Math.floor((clock.now ?? 0) / 10_000);
	const cached = countsByOrder.get(order);
	if (cached?.timeBucket === timeBucket) {
		return cached;
	}

	const kinds: Partial<Record<ListedState, number>> = {};
	let widest = 0;
	for (const row of rows) {
		const untriaged = deployedRows.get(row) ?? describeUntriagedRow(row, clock);
		const isTriaged = diagnosedNames.has(untriaged.name) && findDiagnosis(state, row) !== undefined;
		const {kind} = isTriaged ? evaluateRow(state, row, clock) : untriaged;
		kinds[kind] = (kinds[kind] ?? 0) + 1;
		widest = Math.max(widest, untriaged.width);
	}

	const counts = {timeBucket, kinds, widest};
	countsByOrder.set(order, counts);
	return counts;
}
