import {maxRecordBytes} from '../ledger/anomalies/size.ts';
import {getRevisionsVisibleToHelm} from '../ledger/believed.ts';
import type {History, Revision} from '../ledger/types.ts';
import {formatBytes} from '../text/numbers.ts';

/** `size` is the number of bytes that count toward the API server's limit. */
export type RevisionSize = {readonly revision: Revision; readonly size: number};

/** Returns the sizes of the records whose body was read, newest first. */
export const getRevisionSizes = (history: History): readonly RevisionSize[] => getRevisionsVisibleToHelm(history).flatMap(revision => {
	const size = revision.record.decoded?.sizes.payload ?? null;
	return size === null ? [] : [{revision, size}];
});

/** Returns a size as a whole percentage of the 1,048,576-byte limit. */
export const toPercentOfLimit = (size: number): number => Math.floor(100 * size / maxRecordBytes);

/** Lists the largest parts of a record body, largest first. Example: `chart files 812.0 KiB (78 %)`. */
export const describeLargestParts = ({record}: Revision, limit = 3): readonly string[] => {
	const {parts = {}} = record.decoded?.sizes ?? {};
	const total = Object.values(parts).reduce((sum, size) => sum + size, 0);
	return Object.entries(parts)
		.filter(([, size]) => size > 0)
		.toSorted(([, a], [, b]) => b - a)
		.slice(0, limit)
		.map(([part, size]) => `${part} ${formatBytes(size)} (${Math.round(100 * size / total)} %)`);
};
