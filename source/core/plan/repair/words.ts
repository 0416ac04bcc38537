import type {Revision} from '../../ledger/types.ts';
import type {Stop, StopCode} from '../stops/stop.ts';
import type {PlannedRepair} from './types.ts';

/** Returns `revision 3`, or the record name if the revision number is missing or ambiguous. */
export const recordWords = ({revision, record}: Revision, isUnique = true): string => revision === null || !isUnique ? record.object.name : `revision ${revision}`;

/** A null `object` means that the blocker applies to the whole release. */
export const stop = (code: StopCode, message: string, object: string | null = null): Stop => ({code, message, object});

export const unplanned = (...stops: readonly Stop[]): PlannedRepair => ({
	from: null, writes: [], stops, notes: [], check: 'check that the release records are unchanged',
});
