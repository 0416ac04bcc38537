import {Buffer} from 'node:buffer';
import type {StoredObject, StoredRecord} from '../../core/object/stored-object.ts';
import {triageFieldManager} from '../../core/plan/writes/our-manager.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {ReleaseRecordWriter} from '../../ports/ledger-writer.ts';
import type {MemoryRecordStorage, RecordWrite, RecordWriteResult} from './records.ts';

const failRecordChanged = ({kind, name, namespace}: StoredObject, status: number): ReturnType<typeof fail> => fail('moved', `${kind} ${name} in ${namespace ?? 'no namespace'} was ${status === 404 ? 'deleted' : 'modified'} after it was read.`, 'Nothing was written. Reload the release and review the new plan.');

const toRecordResult = (written: RecordWriteResult, object: StoredObject): Result<StoredRecord> => written.ok ? ok(written.record) : failRecordChanged(object, written.status);

/**
 * Writes in-memory release records. Like the Kubernetes writer, it uses uid and resourceVersion preconditions and
 * preserves annotations.
 */
export const createMemoryReleaseWriter = (records: MemoryRecordStorage): ReleaseRecordWriter => {
	const buildWrite = (object: StoredObject, payload: string, labels: RecordWrite['labels']): RecordWrite => ({
		driver: object.kind === 'Secret' ? 'secret' : 'configmap',
		namespace: object.namespace ?? '',
		name: object.name,
		labels,
		annotations: object.annotations,
		payload: object.kind === 'Secret' ? Buffer.from(payload, 'base64').toString() : payload,
		manager: triageFieldManager,
	});

	return {
		rewrite: async ({object}, {payload, labels}) => toRecordResult(records.replace(buildWrite(object, payload, labels), object), object),
		async remove(object) {
			const removed = records.remove(object, object);
			return removed.ok ? ok(null) : failRecordChanged(object, removed.status);
		},
		restore: async ({object, payload}) => toRecordResult(records.create(buildWrite(object, payload ?? '', object.labels)), object),
	};
};
