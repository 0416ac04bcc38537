import type {History} from '../../ledger/types.ts';
import type {JsonValue} from '../../record/types.ts';
import type {ConcurrentWrite} from '../outcome.ts';
import type {Plan} from '../types.ts';

/** The phases of a plan that writes directly to the Kubernetes API, in order. */
export type WritePhase = 'verify' | 'backup' | 'write' | 'check' | 'watch' | 'done';

/**
 * The state of a plan that writes directly to the Kubernetes API, used for both live progress and the final report. Its
 * text is not redacted until it is displayed.
 */
export type WriteOutcome = {
	readonly plan: Plan;
	readonly phase: WritePhase;
	/** The backup directory. Null until the backup is written. */
	readonly backup: string | null;
	/** The ID to pass to `undo`. Null until the backup is written. */
	readonly backupId: string | null;
	/** Titles of the write steps that the API server confirmed, in order. */
	readonly written: readonly string[];
	readonly before: History;
	/** The target resources at backup time, keyed by address. Null means that the resource did not exist. */
	readonly targets: ReadonlyMap<string, JsonValue>;
	/** Null until the writes complete. */
	readonly after: History | null;
	/** The target resources after the writes. Null until then, or if they could not be read. */
	readonly targetsAfter: ReadonlyMap<string, JsonValue> | null;
	/** Concurrent writes by other clients since the preview. */
	readonly strangers: readonly ConcurrentWrite[];
	/** Progress, in seconds, of watching the release records for late writes. Null if no watch is needed. */
	readonly watch: {readonly passed: number; readonly total: number; readonly skipped: boolean} | null;
	/** The resulting state, one sentence per item. */
	readonly facts: readonly string[];
};
