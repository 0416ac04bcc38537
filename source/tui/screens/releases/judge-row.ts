import {isOverdue, staleThreshold, type LockClock} from '../../../core/ledger/lock-clock.ts';
import {isPending} from '../../../core/ledger/status.ts';
import {millisecondsOf} from '../../../core/ledger/times.ts';
import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {urgencyOf, type Urgency} from '../../../core/ledger/urgency.ts';
import {duration} from '../../../core/text/times.ts';
import type {Glyph} from '../../state/model.ts';

/** The category of a release in the summary line. `needs` means that it needs attention. */
export type RowKind = 'needs' | 'running' | 'fine' | 'gone' | 'helm2';

type RowVerdict = {readonly kind: RowKind; readonly glyph: Glyph; readonly status: string; readonly what: string};

/** Default descriptions in Helm 3 and 4 that add nothing to the status. */
const plain = new Set(['Install complete', 'Upgrade complete', 'Preparing upgrade', 'Initial install underway', 'Uninstallation complete', 'Deletion in progress (or silently failed)']);

/** Removes text that only repeats the release name and status. */
const shortDescription = (description: string | null): string => description === null || plain.has(description)
	? ''
	: description.replace(/^(?:Release|Upgrade|Rollback) "[^"]*" failed: /v, '').trim();

const leftOf = ({created}: ReleaseRow, {now, staleAfter}: LockClock): string => {
	const since = millisecondsOf(created);
	return since === null || now === null ? '' : `, stale in ${duration(staleThreshold(staleAfter) - ((now - since) / 1000))}`;
};

const goodOf = ({lastGood}: ReleaseRow): string => lastGood === null ? '' : `last good rev ${lastGood}`;

const joined = (...parts: readonly string[]): string => parts.filter(part => part !== '').join(', ');

const broken = (row: ReleaseRow, clock: LockClock): RowVerdict => {
	const status = row.status ?? '·';
	const unreadable = row.newest.decoded?.fault ?? null;
	if (unreadable !== null) {
		return {
			kind: 'needs', glyph: 'unreadable', status: row.newest.decoded?.ok === true ? status : 'unreadable', what: unreadable.message,
		};
	}

	const said = shortDescription(row.description);
	if (isPending(status)) {
		const sure = isOverdue(millisecondsOf(row.created), clock) === true;
		return {
			kind: 'needs', glyph: sure ? 'broken' : 'attention', status, what: joined(sure ? 'interrupted' : 'interrupted or still running', goodOf(row)),
		};
	}

	if (status === 'failed') {
		return {
			kind: 'needs', glyph: 'broken', status, what: said === '' ? goodOf(row) : said,
		};
	}

	const [fault] = row.faults;
	const what = fault?.message ?? (status === 'uninstalling' ? 'uninstall did not finish' : (said === '' ? `latest revision is ${status}` : said));
	return {
		kind: 'needs', glyph: status === 'uninstalling' ? 'broken' : 'attention', status, what,
	};
};

const isHelm2 = ({faults}: ReleaseRow): boolean => faults.some(({code}) => code === 'helm2');

const kinds: Readonly<Record<Urgency, RowKind>> = {
	broken: 'needs', running: 'running', fine: 'fine', gone: 'gone',
};

/** Categorizes a release without formatting any text, because this runs for thousands of rows. */
export const kindOf = (row: ReleaseRow, clock: LockClock): RowKind => isHelm2(row) ? 'helm2' : kinds[urgencyOf(row, clock)];

/**
 * Evaluates a release from its latest record, that record's age on the server clock, and decode errors. It does not
 * check live resources.
 */
export const judgeRow = (row: ReleaseRow, clock: LockClock): RowVerdict => {
	const status = row.status ?? '·';
	if (isHelm2(row)) {
		return {
			kind: 'helm2', glyph: 'unreadable', status: status.toLowerCase(), what: row.faults[0]!.message,
		};
	}

	switch (urgencyOf(row, clock)) {
		case 'broken': {
			return broken(row, clock);
		}

		case 'running': {
			return {
				kind: 'running', glyph: 'progress', status, what: status === 'uninstalling' ? 'may be in progress' : `may be in progress${leftOf(row, clock)}`,
			};
		}

		case 'gone': {
			return {
				kind: 'gone', glyph: 'gone', status, what: 'history kept',
			};
		}

		case 'fine': {
			return {
				kind: 'fine', glyph: 'fine', status, what: shortDescription(row.description),
			};
		}
	}
};
