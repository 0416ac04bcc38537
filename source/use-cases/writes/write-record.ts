import type {StoredObject} from '../../core/object/stored-object.ts';
import {diffPinnedRecords} from '../../core/plan/moved.ts';
import type {PinnedRecord, RecordPatch} from '../../core/plan/types.ts';
import type {WriteOutcome} from '../../core/plan/writes/outcome.ts';
import {getPatchRecordName} from '../../core/plan/writes/record-address.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {ReleaseRecordWriter} from '../../ports/ledger-writer.ts';
import type {Session} from '../../ports/session.ts';
import {failStalePlan} from '../acting/verify.ts';
import type {WriteSource} from './write-source.ts';

export type RecordWriteContext = {readonly session: Session; readonly writer: ReleaseRecordWriter; readonly source: WriteSource};

/** The UID and resourceVersion of each release record after the last write. */
export type ExpectedRecordVersions = readonly PinnedRecord[];

const {signal: recordWriteSignal} = new AbortController();

const toExpectedRecordVersion = ({name, uid, resourceVersion}: StoredObject, revision: number | null): PinnedRecord => ({
	name,
	uid,
	resourceVersion,
	revision,
});

/** Creates, patches or deletes one release record and returns the expected versions of all records afterwards. */
export const writeRecord = async ({session: {store}, writer, source}: RecordWriteContext, patch: RecordPatch, {plan: {release, cluster}, before}: WriteOutcome, pinned: ExpectedRecordVersions): Promise<Result<ExpectedRecordVersions>> => {
	const name = getPatchRecordName(patch);
	const others = pinned.filter(record => record.name !== name);
	if (patch.operation === 'create') {
		const saved = source.saved(patch);
		const restored = saved.ok ? await writer.restore(saved.value) : saved;
		return restored.ok ? ok([...others, toExpectedRecordVersion(restored.value.object, null)]) : restored;
	}

	const expected = pinned.find(record => record.name === name);
	const original = before.revisions.find(({record}) => record.object.name === name);
	if (expected === undefined || original === undefined) {
		return failStalePlan([`${name} in namespace ${release.namespace ?? cluster.namespace} was deleted.`]);
	}

	if (patch.operation === 'delete') {
		const removed = await writer.remove({...original.record.object, uid: expected.uid, resourceVersion: expected.resourceVersion});
		return removed.ok ? ok(others) : removed;
	}

	const read = await store.read(original.record.object, recordWriteSignal);
	if (!read.ok) {
		return read.problem.code === 'not-found' ? failStalePlan([`${name} was deleted.`]) : read;
	}

	const changes = diffPinnedRecords([expected], [toExpectedRecordVersion(read.value.object, null)]);
	if (changes.length > 0) {
		return failStalePlan(changes);
	}

	const content = source.contentOf(patch, read.value);
	const written = content.ok ? await writer.rewrite(read.value, content.value) : content;
	return written.ok ? ok([...others, toExpectedRecordVersion(written.value.object, expected.revision)]) : written;
};
