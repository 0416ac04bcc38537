import type {History} from '../ledger/types.ts';
import type {HelmOutcome, ConcurrentWrite} from './outcome.ts';
import type {ObservedRecord} from './strangers.ts';
import type {Plan} from './types.ts';

/** Separates the revision that the action wrote from concurrent writes by other clients. */
type WriteAttribution = {readonly revision: number | null; readonly strangers: readonly ConcurrentWrite[]};

/**
 * The action-specific part of running Helm: evaluating and describing the result. Backup, stale-plan checks,
 * journaling, interruption and watching are shared by all actions.
 */
export type HelmResultEvaluator<P extends Plan> = {
	/** Detects concurrent writes from record metadata after Helm's first write. */
	readonly atFirstWrite: (plan: P, now: readonly ObservedRecord[]) => readonly ConcurrentWrite[];
	/** Attributes the decoded records to this action or to other clients after Helm exits. */
	readonly afterwards: (plan: P, before: History, after: History) => WriteAttribution;
	/** Whether the release records and resources confirm success. */
	readonly hasSucceeded: (outcome: HelmOutcome<P>) => boolean;
	/**
	 * Returns writes showing that another client was active during a successful action. If there are any, the final
	 * watch is unnecessary.
	 */
	readonly alive: (outcome: HelmOutcome<P>) => readonly ConcurrentWrite[];
	/** Describes the state after success, one sentence per item. */
	readonly describeSuccess: (outcome: HelmOutcome<P>) => readonly string[];
	/** Describes the failure and the resulting state on separate lines. */
	readonly describeFailure: (outcome: HelmOutcome<P>) => string;
	/** Suggests the next step after a failure. */
	readonly failureHint: (outcome: HelmOutcome<P>) => string;
	/** Returns an opening clause stating that the action completed. */
	readonly wasDone: (plan: P) => string;
};
