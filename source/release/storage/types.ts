import type {StoredObject, StoredRecord} from '../../kubernetes/object-metadata.ts';
import type {ObjectPatch, PlannedChange} from '../../kubernetes/object-patch.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import type {AppError, Result} from '../../shared/result.ts';

/**
 * A direct write to a release record. Paths refer to the payload JSON (`info.status`) or to labels
 * (`metadata.labels.status`).
 */
export type RecordPatch = {
	readonly subject: 'record';
	/** Example: `Secret/NAMESPACE/NAME`. */
	readonly object: string;
	readonly operation: 'create' | 'patch' | 'delete';
	readonly changes: readonly PlannedChange[];
};

/** A direct write to a release record or a live resource. */
export type PlannedPatch = RecordPatch | ObjectPatch;

/** Filters release records by namespace and release name. Null matches all. */
export type ReleaseRecordFilter = {readonly namespace: string | null; readonly name: string | null};

export type ReleaseRecordListing = {
	readonly objects: readonly StoredObject[];
	/**
	 * The server time of the last response, in epoch milliseconds. For offline input, the latest timestamp in it, or
	 * null if there is none.
	 */
	readonly serverTime: number | null;
	/** True for offline input, where `serverTime` is only a lower bound on the current time. */
	readonly serverTimeIsFloor: boolean;
	/** The namespace used as a fallback when listing all namespaces is forbidden. */
	readonly narrowedTo: string | null;
	/** Errors for records that could not be listed, including any missing permission. */
	readonly readErrors: readonly AppError[];
	/** The number of resources in offline input that are not release records. */
	readonly others: number;
	/** Where a watch of the records can start. A store that omits it is polled. */
	readonly resourceVersion?: string | null;
	/** Notes about offline input: content that was stripped and files that were skipped. */
	readonly notes?: readonly string[];
};

/**
 * Reads Helm release records.
 * The Kubernetes, offline and in-memory implementations share one contract test suite.
 */
export type ReleaseStore = {
	/** Lists record metadata. May first yield a partial listing without the superseded records. */
	readonly list: (scope: ReleaseRecordFilter, signal: AbortSignal) => AsyncTask<ReleaseRecordListing>;
	/** Reads a record including its body. Fails with `not-found` if it was deleted. */
	readonly read: (object: StoredObject, signal: AbortSignal) => Promise<Result<StoredRecord>>;
};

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
