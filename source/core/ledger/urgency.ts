import {compareText, chainComparisons} from './compare.ts';
import {exceedsStaleThreshold, type LockClock} from './lock-clock.ts';
import {isPending} from './status.ts';
import {parseTimestamp} from './times.ts';
import type {ReleaseRow} from './types.ts';

/**
 * Based only on the latest record: `broken` needs attention, `running` may have an operation in progress, `fine` is
 * deployed, and `gone` was uninstalled with `--keep-history`.
 */
export type Urgency = 'broken' | 'running' | 'fine' | 'gone';

const urgencySortOrder: readonly Urgency[] = ['broken', 'running', 'fine', 'gone'];

/** These errors do not make a release count as broken. */
const informationalErrorCodes = new Set(['helm2']);

/**
 * A pending or uninstalling release counts as running until the stale threshold has passed since its creation (for
 * `uninstalling`, since its last change). If its age is unknown, it counts as broken.
 */
export const getReleaseUrgency = (row: ReleaseRow, clock: LockClock): Urgency => {
	if (row.faults.some(({code}) => !informationalErrorCodes.has(code))) {
		return 'broken';
	}

	if (isPending(row.status) || row.status === 'uninstalling') {
		const since = row.status === 'uninstalling' ? row.updated : row.created;
		return exceedsStaleThreshold(parseTimestamp(since), clock) === false ? 'running' : 'broken';
	}

	if (row.status === 'uninstalled') {
		return 'gone';
	}

	return row.status === 'deployed' ? 'fine' : 'broken';
};

const statusSortWeights: Readonly<Record<string, number>> = {
	'pending-upgrade': 0,
	'pending-rollback': 1,
	'pending-install': 2,
	failed: 3,
	uninstalling: 5,
};

/** Orders broken releases: pending, failed, unreadable, uninstalling, then deployed. */
const getStatusSortWeight = (row: ReleaseRow): number => statusSortWeights[row.status ?? ''] ?? (row.status === 'deployed' ? 6 : 4);

/** Breaks ties by status, namespace and name, so the order is deterministic. */
export const sortByUrgency = (rows: readonly ReleaseRow[], clock: LockClock): readonly ReleaseRow[] => rows
	.map(row => ({row, urgency: urgencySortOrder.indexOf(getReleaseUrgency(row, clock)), weight: getStatusSortWeight(row)}))
	.toSorted((a, b) => chainComparisons(
		a.urgency - b.urgency,
		a.urgency === 0 ? a.weight - b.weight : 0,
		compareText(a.row.namespace ?? '', b.row.namespace ?? ''),
		compareText(a.row.name, b.row.name),
		compareText(a.row.driver, b.row.driver),
	))
	.map(({row}) => row);
