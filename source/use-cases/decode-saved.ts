import type {ReleaseRecord} from '../core/ledger/types.ts';
import type {Backup} from '../core/plan/undo/saved-records.ts';
import {decodeRecord} from '../core/record/decode-record.ts';
import type {Session} from '../ports/session.ts';

/** Decodes the release records in a backup and registers their secrets with the redactor. */
export const decodeBackupRecords = ({redactor, maxDecodedBytes}: Pick<Session, 'redactor' | 'maxDecodedBytes'>, {records}: Backup): readonly ReleaseRecord[] => records.map(record => {
	const decoded = decodeRecord(record, {maxBytes: maxDecodedBytes});
	if (decoded.release !== null) {
		redactor.learnRelease(decoded.release);
	}

	return {object: record.object, decoded};
});
