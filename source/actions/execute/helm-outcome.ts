import {extractHelmError} from '../../audit/entries.ts';
import {describeExpiredTimeout} from '../../config/describe-policy.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {describeCurrentReleaseState} from '../../session/journal.ts';
import type {Plan, RollbackPlan} from '../plan/types.ts';
import type {PodProgress, Recheck, Symptoms, Uptime} from '../recovery/types.ts';
import type {PlanComparison} from './compare.ts';
import type {ConcurrentWrite} from './concurrent-writes.ts';

/** In order. An action either runs Helm or writes to the API itself. `watch` runs only if the release was locked. */
export type ActionPhase = 'verify' | 'backup' | 'run' | 'write' | 'check' | 'watch' | 'observe' | 'done';

/** A resource that should have been deleted but still exists after Helm exits. */
export type RemainingResource = {
	/** Example: `Deployment.apps/NAMESPACE/NAME`. */
	readonly address: string;
	/** The deletionTimestamp (RFC 3339), or null if deletion was never requested. */
	readonly deletedAt: string | null;
	readonly finalizers: readonly string[];
	readonly isUnreadable?: true;
};

/** The state of an action, for live progress and the final report. Its text is redacted only for display. */
export type BaseOutcome<P extends Plan = Plan> = {
	readonly plan: P;
	readonly phase: ActionPhase;
	/** The backup directory. Null until the backup is written. */
	readonly backup: string | null;
	/** The ID to pass to `undo`. Null until the backup is written. */
	readonly backupId: string | null;
	readonly before: History;
	/** Null until the changes are made. */
	readonly after: History | null;
	/** Concurrent writes by other clients since the preview, in the order observed. */
	readonly concurrentWrites: readonly ConcurrentWrite[];
	/** Progress, in seconds, of watching a previously locked release for late writes. Null if no watch is needed. */
	readonly watch: {readonly passed: number; readonly total: number; readonly skipped: boolean} | null;
	/** The resulting state, one sentence per item. */
	readonly facts: readonly string[];
	/** Titles of the write steps that the API server confirmed, in order. */
	readonly written: readonly string[];
	/** Whether the resources ended as predicted. Set once the action has succeeded. */
	readonly comparison?: PlanComparison;
	readonly symptoms: Symptoms;
	/** In the `observe` phase: its limit in seconds, and why recovery is not confirmed yet. */
	readonly observing?: {readonly limit: number; readonly reason: string; readonly uptime: Uptime | undefined};
	readonly pods?: PodProgress | null;
	readonly recheck?: Recheck;
	/** Helm reported success, but the result could not be read. */
	readonly isUnconfirmed?: boolean;
};

export type HelmOutcome<P extends Plan = Plan> = BaseOutcome<P> & {
	/** The last lines of Helm's output and the total line count. */
	readonly output: {readonly lines: readonly string[]; readonly total: number};
	/** The file with Helm's full output. Null in the demo and until Helm exits. */
	readonly outputFile: string | null;
	/** Null while Helm is running, or if a signal terminated it. */
	readonly exitCode: number | null;
	/** The signal that terminated Helm. */
	readonly signal: string | null;
	/** The revision that the action created, or null if it has not created one. */
	readonly revision: number | null;
	/**
	 * Resources that should have been deleted but still exist. Null if not checked, or if the action does not verify
	 * deletions.
	 */
	readonly left: readonly RemainingResource[] | null;
};

export type RollbackOutcome = HelmOutcome<RollbackPlan>;

/** Describes the exit status and error of a failed Helm process. Callers append the result to a sentence. */
const describeHelmExit = ({exitCode, signal, output}: Pick<HelmOutcome, 'exitCode' | 'signal' | 'output'>): string => {
	const error = extractHelmError(output.lines.join('\n'));
	const exitStatus = signal === null ? `exited with code ${exitCode ?? 'unknown'}` : `was terminated by ${signal}`;
	return `Helm ${exitStatus}${error === null ? ' and printed nothing.' : `:\n${error}`}`;
};

/** Says why Helm failed, or returns `unconfirmed` if it exited with 0. */
export const describeHelmFailure = (outcome: HelmOutcome, subject: string, unconfirmed: string): readonly string[] => {
	const {exitCode, plan, output} = outcome;
	const timeout = plan.policy && describeExpiredTimeout(plan.policy, output.lines.join('\n'));
	return exitCode === 0
		? [unconfirmed]
		: [`${subject} failed: ${describeHelmExit(outcome)}`, ...(timeout === null ? [] : [timeout])];
};

/** Lists the steps that changed something, and those that were not reached. Empty if none was done. */
export function describeSteps({plan, written}: BaseOutcome, hasRunHelm = false): readonly string[] {
	const remaining = plan.steps
		.filter(({id, title}) => (id === 'write' && !written.includes(title)) || (id === 'run' && !hasRunHelm))
		.map(({title}) => title);
	return written.length === 0
		? []
		: [
				`Completed steps: ${written.join('; ')}.`,
				...(remaining.length === 0 ? [] : [`Not done: ${remaining.join('; ')}.`]),
			];
}

/** Describes the release after an action, including the writes of other clients. */
export const describeFinalState = ({after, concurrentWrites}: BaseOutcome): readonly string[] => [
	...(after === null ? ['The release records could not be read afterward.'] : describeCurrentReleaseState(after)),
	...concurrentWrites.map(({what}) => what),
];

export const describeUnconfirmedRun = (outcome: HelmOutcome): readonly string[] => [
	`Helm reported that the ${outcome.plan.action} succeeded, but this is not confirmed. Do not repeat it before you have checked.`,
	...describeFinalState(outcome),
	...(outcome.left ?? []).flatMap(({address, isUnreadable}) =>
		isUnreadable ? [`${address} could not be read.`] : [],
	),
	...(outcome.backup === null ? [] : [`The previous state is backed up in ${outcome.backup}.`]),
];

/**
 * The action-specific part of running Helm: evaluating and describing the result. Backup, stale-plan checks,
 * journaling, interruption and watching are shared by all actions.
 */
export type HelmResultEvaluator<P extends Plan> = {
	/** Finds the revision that the action created. */
	readonly findRevision?: (outcome: HelmOutcome<P>, after: History) => Revision | null;
	/** Whether overwriting a revision that was created after planning fails the action. */
	readonly failsOnOverwrite?: true;
	/** Whether the release records and resources confirm success. */
	readonly hasSucceeded: (outcome: HelmOutcome<P>) => boolean;
	/** Whether only a failed read of a resource keeps `hasSucceeded` from being true. */
	readonly isUnconfirmed?: (outcome: HelmOutcome<P>) => boolean;
	/** Describes the state after success, one sentence per item. */
	readonly describeSuccess: (outcome: HelmOutcome<P>) => readonly string[];
	/** Describes the failure and the resulting state on separate lines. */
	readonly describeFailure: (outcome: HelmOutcome<P>) => string;
	/** Suggests the next step after a failure. */
	readonly failureHint: (outcome: HelmOutcome<P>) => string;
	/** Returns an opening clause stating that the action completed. */
	readonly wasDone: (outcome: HelmOutcome<P>) => string;
};
