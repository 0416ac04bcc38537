import {getRevisionsVisibleToHelm} from '../../ledger/believed.ts';
import type {History, Revision} from '../../ledger/types.ts';
import type {PrunedRecord} from '../types.ts';

/**
 * Returns the records that Helm deletes so that at most `maximum` remain after it adds one. It deletes the oldest
 * regardless of status, except for the latest deployed record. `records` must be sorted oldest first.
 * A maximum of 0 or less keeps everything (Helm's `removeLeastRecent`; verified on 3.22.0 and 4.3.1).
 */
export const selectRecordsToPrune = <T>(records: readonly T[], maximum: number, isDeployed: (record: T) => boolean): readonly T[] => {
	if (maximum <= 0 || records.length < maximum) {
		return [];
	}

	const deployed = records.findLast(record => isDeployed(record));
	return records.filter(record => record !== deployed).slice(0, records.length - (maximum - 1));
};

const hasDeployedLabel = ({record}: Revision): boolean => record.object.labels['status'] === 'deployed';

/** Returns the records that Helm prunes before a rollback. It counts and deletes only records that it can decode. */
export const predictPrunedRecords = (history: History, historyMax: number): readonly PrunedRecord[] => {
	const records = getRevisionsVisibleToHelm(history).toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
	return selectRecordsToPrune(records, historyMax, hasDeployedLabel).map(({revision, status, record}) => ({name: record.object.name, revision, status}));
};
