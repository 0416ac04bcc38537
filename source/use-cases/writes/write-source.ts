import type {StoredRecord} from '../../core/object/stored-object.ts';
import type {RecordPatch} from '../../core/plan/types.ts';
import {splitRecordChanges} from '../../core/plan/writes/record-patch.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {decodeRecord} from '../../core/record/decode-record.ts';
import {rewriteRecord} from '../../core/record/rewrite-record.ts';
import type {RecordContent} from '../../ports/ledger-writer.ts';

/** Supplies the content for release record writes: `contentOf` for a patch, `saved` for a record to create. */
export type WriteSource = {
	readonly contentOf: (patch: RecordPatch, record: StoredRecord) => Result<RecordContent>;
	readonly saved: (patch: RecordPatch) => Result<StoredRecord>;
};

/** Applies the plan's field changes to existing records. It cannot create records. */
export const createPatchWriteSource = (maxBytes: number): WriteSource => ({
	contentOf(patch, record) {
		const {release} = decodeRecord(record, {maxBytes});
		if (release === null) {
			return fail('moved', `${patch.object} can no longer be decoded.`, 'The record was not changed. Reload the release and try again.');
		}

		const rewritten = rewriteRecord({object: record.object, json: release.json}, splitRecordChanges(patch));
		return rewritten.ok ? ok(rewritten) : fail('action-failed', `${patch.object} would be ${rewritten.bytes} bytes, which exceeds the API server's size limit.`, 'The record was not changed.');
	},
	saved: ({object}) => fail('action-failed', `Cannot recreate ${object}: there is no backup of it.`),
});
