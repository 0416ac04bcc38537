import type {History} from '../../core/ledger/types.ts';
import {buildRevisionRecord} from '../../core/plan/repair/apis/new-record.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import {createPatchWriteSource, type WriteSource} from './write-source.ts';

/** `maxBytes` limits the decompressed size of a release record. */
type RepairSourceOptions = {readonly history: History; readonly now: number; readonly maxBytes: number};

/**
 * Applies the plan's field changes. A new revision is copied from the revision in the `from` value of its `version`
 * change.
 */
export const createRepairWriteSource = ({history, now, maxBytes}: RepairSourceOptions): WriteSource => ({
	...createPatchWriteSource(maxBytes),
	saved(patch) {
		const from = patch.changes.find(({path}) => path === 'version')?.from;
		const source = history.revisions.find(({revision, record}) => revision === from && record.decoded?.ok === true);
		if (source === undefined) {
			return fail('moved', `Cannot create ${patch.object}: its source revision no longer exists.`, 'The record was not created. Reload the release and try again.');
		}

		const created = buildRevisionRecord(source.record, patch, now);
		return created.ok ? ok(created.record) : fail('action-failed', `${patch.object} would be ${created.bytes} bytes, which exceeds the API server's size limit.`, 'The record was not created.');
	},
});
