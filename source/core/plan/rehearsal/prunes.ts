import {readByHelm} from '../../ledger/believed.ts';
import type {History, Revision} from '../../ledger/types.ts';
import type {PrunedRecord} from '../types.ts';

/**
 * Returns the records that Helm deletes so that at most `maximum` remain after it adds one. It deletes the oldest
 * regardless of status, except for the latest deployed record. `records` must be sorted oldest first.
 * A maximum of 0 or less keeps everything (Helm's `removeLeastRecent`; verified on 3.22.0 and 4.3.1).
 */
export const oldestBeyond = <T>(held: readonly T[], maximum: number, isDeployed: (one: T) => boolean): readonly T[] => {
	if (maximum <= 0 || held.length < maximum) {
		return [];
	}

	const deployed = held.findLast(one => isDeployed(one));
	return held.filter(one => one !== deployed).slice(0, held.length - (maximum - 1));
};

const labelled = ({record}: Revision): boolean => record.object.labels['status'] === 'deployed';

/** Returns the records that Helm prunes before a rollback. It counts and deletes only records that it can decode. */
export const prunedRecords = (history: History, historyMax: number): readonly PrunedRecord[] => {
	const held = readByHelm(history).toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
	return oldestBeyond(held, historyMax, labelled).map(({revision, status, record}) => ({name: record.object.name, revision, status}));
};
