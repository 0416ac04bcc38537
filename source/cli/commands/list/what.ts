import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {formatShortDuration} from '../../../core/text/times.ts';

/** The cluster's time in epoch milliseconds, or null if unknown. With `isLowerBound`, it is only a lower bound. */
export type ClusterTime = {readonly time: number | null; readonly isFloor: boolean};

/**
 * Formats an age such as ` 41m`. For file input the age is only a lower bound, and is omitted if it is under a minute.
 */
const formatAgeSuffix = (created: string | null, {time, isFloor: isLowerBound}: ClusterTime): string => {
	if (created === null || time === null) {
		return '';
	}

	const seconds = (time - Date.parse(created)) / 1000;
	return isLowerBound ? (seconds < 60 ? '' : ` at least ${formatShortDuration(seconds)}`) : ` ${formatShortDuration(seconds)}`;
};

/**
 * Summarizes a release for the list: its decode errors, lock age or last good revision.
 * It makes no claims that would require decoding more records or reading live resources.
 */
export const summarizeReleaseRow = ({status, faults, created, lastGood}: ReleaseRow, now: ClusterTime): string => {
	if (faults.length > 0) {
		return faults.map(({message}) => message).join('; ');
	}

	const age = formatAgeSuffix(created, now);
	const rollbackHint = lastGood === null ? 'no earlier good revision' : `last good rev ${lastGood}`;

	switch (status) {
		case 'pending-install': {
			return `install pending${age}`;
		}

		case 'pending-upgrade':
		case 'pending-rollback': {
			return `locked${age}, ${rollbackHint}`;
		}

		case 'failed': {
			return rollbackHint;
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
