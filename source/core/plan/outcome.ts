import type {History} from '../ledger/types.ts';
import type {Plan, RollbackPlan} from './types.ts';

/** The phases of a plan that runs Helm, in order. `watch` runs only if the release was locked. */
export type HelmPhase = 'verify' | 'backup' | 'run' | 'check' | 'watch' | 'done';

/** A change to the release records made by another client. */
export type ConcurrentWrite = {
	/** Null if the record has no revision number. */
	readonly revision: number | null;
	readonly what: string;
};

/** A resource that should have been deleted but still exists after Helm exits. */
export type RemainingResource = {
	/** Example: `Deployment.apps/NAMESPACE/NAME`. */
	readonly address: string;
	/** The deletionTimestamp (RFC 3339), or null if deletion was never requested. */
	readonly deletedAt: string | null;
	readonly finalizers: readonly string[];
};

/**
 * The state of a plan that runs Helm, used for both live progress and the final report. Its text is not redacted until
 * it is displayed.
 */
export type HelmOutcome<P extends Plan = Plan> = {
	readonly plan: P;
	readonly phase: HelmPhase;
	/** The backup directory. Null until the backup is written. */
	readonly backup: string | null;
	/** The ID to pass to `undo`. Null until the backup is written. */
	readonly backupId: string | null;
	/** The last lines of Helm's output and the total line count. */
	readonly output: {readonly lines: readonly string[]; readonly total: number};
	/** The file with Helm's full output. Null in the demo and until Helm exits. */
	readonly outputFile: string | null;
	/** Null while Helm is running, or if a signal terminated it. */
	readonly exitCode: number | null;
	/** The signal that terminated Helm. */
	readonly signal: string | null;
	readonly before: History;
	/** Null until Helm exits. */
	readonly after: History | null;
	/** The revision that the action created, or null if it has not created one. */
	readonly revision: number | null;
	/** Concurrent writes by other clients since the preview, in the order observed. */
	readonly strangers: readonly ConcurrentWrite[];
	/** Progress, in seconds, of watching a previously locked release for late writes. Null if no watch is needed. */
	readonly watch: {readonly passed: number; readonly total: number; readonly skipped: boolean} | null;
	/**
	 * Resources that should have been deleted but still exist. Null if not checked, or if the action does not verify
	 * deletions.
	 */
	readonly left: readonly RemainingResource[] | null;
	/** The resulting state, one sentence per item. */
	readonly facts: readonly string[];
};

export type RollbackOutcome = HelmOutcome<RollbackPlan>;

export type RollbackPhase = HelmPhase;
