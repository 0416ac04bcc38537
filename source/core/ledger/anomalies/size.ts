import type {RecordSummary} from '../draft.ts';
import type {Anomaly} from '../types.ts';
import {capitalize, joinWithAnd, getRevisionNumbers, formatRecordLabel, formatRevisionList} from '../words.ts';

/** The API server's limit on the data in one Secret or ConfigMap. It applies to the encoded payload. */
export const maxRecordBytes = 1_048_576;

const sizeWarningRatios = [0.9, 0.7];

const getPayloadSize = ({record}: RecordSummary): number => record.decoded?.sizes.payload ?? 0;

/** Lists the three largest parts of a record as percentages of its JSON. */
const describeLargestParts = ({record}: RecordSummary): string => {
	const {parts = {}} = record.decoded?.sizes ?? {};
	const total = Object.values(parts).reduce((sum, bytes) => sum + bytes, 0);
	return joinWithAnd(Object.entries(parts)
		.filter(([, bytes]) => bytes > 0)
		.toSorted(([, a], [, b]) => b - a)
		.slice(0, 3)
		.map(([part, bytes]) => `${part} (${Math.round(100 * bytes / total)}%)`));
};

/**
 * Warns at 70% of the size limit, and more strongly at 90%.
 * Above the limit, an upgrade fails with `Too long: may not be more than 1048576 bytes` before its record is created
 * (verified on Helm 3 and 4). Pruning does not help, because the limit is per record.
 */
export const findRecordsNearSizeLimit = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const found = summaries.filter(summary => getPayloadSize(summary) >= sizeWarningRatios[1]! * maxRecordBytes);
	const [largest] = found.toSorted((a, b) => getPayloadSize(b) - getPayloadSize(a));
	if (largest === undefined) {
		return [];
	}

	const percentUsed = Math.floor(100 * getPayloadSize(largest) / maxRecordBytes);
	const parts = describeLargestParts(largest);
	return [{
		code: 'size-near-limit',
		revisions: getRevisionNumbers(found),
		message: `${capitalize(formatRevisionList(getRevisionNumbers(found)))} ${found.length === 1 ? 'is' : 'are'} near the record size limit of ${maxRecordBytes} bytes: ${formatRecordLabel(largest.revision, largest.record.object.name)} uses ${percentUsed}%${percentUsed >= 100 * sizeWarningRatios[0]! ? ', and the next one may not fit' : ''}.${parts === '' ? '' : ` Largest parts: ${parts}.`}`,
	}];
};
