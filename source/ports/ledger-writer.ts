import type {StoredObject, StoredRecord} from '../core/object/stored-object.ts';
import type {Result} from '../core/problem/problem.ts';

export type RecordContent = {
	/** The `release` value as the API returns it. For a Secret, this includes the outer base64 layer. */
	readonly payload: string;
	/** All labels of the record, not only those that change. */
	readonly labels: Readonly<Record<string, string>>;
};

/**
 * Writes release records. Body and labels change together, and only if the record is unchanged since it was read.
 * Writes are atomic and cannot be canceled. If a response is lost, the record is read again to determine the outcome,
 * and an error is returned if that fails too.
 * Errors: `moved` if another client changed, deleted or recreated the record (nothing is written), `forbidden`, and
 * connection errors.
 */
export type ReleaseRecordWriter = {
	/** Replaces only the payload and labels, and returns the updated record. Requires the `update` permission. */
	readonly rewrite: (record: StoredRecord, content: RecordContent) => Promise<Result<StoredRecord>>;
	/** Requires the `delete` permission. */
	readonly remove: (object: StoredObject) => Promise<Result<null>>;
	/**
	 * Creates a record, either from a backup or for a new revision. The API server assigns its UID, resourceVersion and
	 * creation time. Fails with `moved` if the name is taken. Requires the `create` permission.
	 */
	readonly restore: (record: StoredRecord) => Promise<Result<StoredRecord>>;
};
