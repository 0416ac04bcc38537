import {compareText, firstDifference} from './compare.ts';
import {isOverdue, type LockClock} from './lock-clock.ts';
import {isPending} from './status.ts';
import {millisecondsOf} from './times.ts';
import type {ReleaseRow} from './types.ts';

/**
 * Based only on the latest record: `broken` needs attention, `running` may have an operation in progress, `fine` is
 * deployed, and `gone` was uninstalled with `--keep-history`.
 */
export type Urgency = 'broken' | 'running' | 'fine' | 'gone';

const order: readonly Urgency[] = ['broken', 'running', 'fine', 'gone'];

/** These errors do not make a release count as broken. */
const harmless = new Set(['helm2']);

/**
 * A pending or uninstalling release counts as running until the stale threshold has passed since its creation (for
 * `uninstalling`, since its last change). If its age is unknown, it counts as broken.
 */
export const urgencyOf = (row: ReleaseRow, clock: LockClock): Urgency => {
	if (row.faults.some(({code}) => !harmless.has(code))) {
		return 'broken';
	}

	if (isPending(row.status) || row.status === 'uninstalling') {
		const since = row.status === 'uninstalling' ? row.updated : row.created;
		return isOverdue(millisecondsOf(since), clock) === false ? 'running' : 'broken';
	}

	if (row.status === 'uninstalled') {
		return 'gone';
	}

	return row.status === 'deployed' ? 'fine' : 'broken';
};

const weight: Readonly<Record<string, number>> = {
	'pending-upgrade': 0,
	'pending-rollback': 1,
	'pending-install': 2,
	failed: 3,
	uninstalling: 5,
};

/** Orders broken releases: pending, failed, unreadable, uninstalling, then deployed. */
const weightOf = (row: ReleaseRow): number => weight[row.status ?? ''] ?? (row.status === 'deployed' ? 6 : 4);

/** Breaks ties by status, namespace and name, so the order is deterministic. */
export const worstFirst = (rows: readonly ReleaseRow[], clock: LockClock): readonly ReleaseRow[] => rows
	.map(row => ({row, urgency: order.indexOf(urgencyOf(row, clock)), weight: weightOf(row)}))
	.toSorted((a, b) => firstDifference(
		a.urgency - b.urgency,
		a.urgency === 0 ? a.weight - b.weight : 0,
		compareText(a.row.namespace ?? '', b.row.namespace ?? ''),
		compareText(a.row.name, b.row.name),
		compareText(a.row.driver, b.row.driver),
	))
	.map(({row}) => row);
