import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {span} from '../../../core/text/times.ts';

/** The cluster's time in epoch milliseconds, or null if unknown. With `isFloor`, it is only a lower bound. */
export type Now = {readonly time: number | null; readonly isFloor: boolean};

/**
 * Formats an age such as ` 41m`. For file input the age is only a lower bound, and is omitted if it is under a minute.
 */
const standing = (created: string | null, {time, isFloor}: Now): string => {
	if (created === null || time === null) {
		return '';
	}

	const seconds = (time - Date.parse(created)) / 1000;
	return isFloor ? (seconds < 60 ? '' : ` at least ${span(seconds)}`) : ` ${span(seconds)}`;
};

/**
 * Summarizes a release for the list: its decode errors, lock age or last good revision.
 * It makes no claims that would require decoding more records or reading live resources.
 */
export const whatIsUp = ({status, faults, created, lastGood}: ReleaseRow, now: Now): string => {
	if (faults.length > 0) {
		return faults.map(({message}) => message).join('; ');
	}

	const age = standing(created, now);
	const back = lastGood === null ? 'no earlier good revision' : `last good rev ${lastGood}`;

	switch (status) {
		case 'pending-install': {
			return `install pending${age}`;
		}

		case 'pending-upgrade':
		case 'pending-rollback': {
			return `locked${age}, ${back}`;
		}

		case 'failed': {
			return back;
		}

		case 'uninstalling': {
			return `uninstall pending${age}`;
		}

		case 'uninstalled': {
			return 'uninstalled, history kept';
		}

		case 'deployed': {
			return '';
		}

		case 'superseded': {
			return 'latest revision is superseded: nothing is deployed';
		}

		default: {
			return 'not a valid Helm status';
		}
	}
};
