import type {StoredObject, StoredRecord} from '../core/object/stored-object.ts';
import type {AppError, Result} from '../core/problem/problem.ts';
import type {AsyncTask} from './step.ts';

/** Filters release records by namespace and release name. Null matches all. */
export type ReleaseRecordFilter = {
	readonly namespace: string | null;
	readonly name: string | null;
};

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
