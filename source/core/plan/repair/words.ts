import type {Revision} from '../../ledger/types.ts';
import type {Blocker, BlockerCode} from '../stops/stop.ts';
import type {PlannedRepair} from './types.ts';

/** Returns `revision 3`, or the record name if the revision number is missing or ambiguous. */
export const formatRepairRecordLabel = ({revision, record}: Revision, isUnique = true): string => revision === null || !isUnique ? record.object.name : `revision ${revision}`;

/** A null `object` means that the blocker applies to the whole release. */
export const createBlocker = (code: BlockerCode, message: string, object: string | null = null): Blocker => ({code, message, object});

export const createBlockedRepair = (...blockers: readonly Blocker[]): PlannedRepair => ({
	from: null, writes: [], blockers, notes: [], check: 'check that the release records are unchanged',
});
