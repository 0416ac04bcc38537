import type {Facts, Finding, Triage} from '../../triage/types.ts';
import type {SkippedRestart} from '../plan/types.ts';

export type PodProgress = {readonly ready: number; readonly total: number};

/** What was wrong before an action. */
export type Symptoms = {
	readonly findings: ReadonlyArray<Pick<Finding, 'row' | 'cause'>>;
	/** How many seconds the failing containers ran before they exited, by `Kind/name` of their workload. */
	readonly survivedSeconds: Readonly<Record<string, number>>;
	/** The workloads that had pods, as `Kind/name`. */
	readonly running?: readonly string[];
	/** The workloads whose pods could not be read, as `Kind/name`. */
	readonly workloadsWithUnreadablePods?: readonly string[];
	readonly podUids: readonly string[];
};

/** The containers of a workload have run for `passed` seconds, and must reach `total`. */
export type Uptime = {readonly workload: string; readonly passed: number; readonly total: number};

/** What was observed after an action. */
export type Recheck = {
	/** `as-planned`: an undo or a partial revert has left or brought back a finding, as it was meant to. */
	readonly verdict: 'recovered' | 'as-planned' | 'not-recovered' | 'not-confirmed';
	readonly status: 'resolved' | 'remains' | 'changed' | 'pending' | 'unknown';
	readonly summary: string;
	/** One sentence per observation. */
	readonly observations: readonly string[];
	readonly watchedSeconds: number;
	/** The findings that still need attention. */
	readonly findings: ReadonlyArray<Pick<Finding, 'row' | 'title'>>;
	/** The command that triage recommends now. */
	readonly next: string | null;
};

export type Sample = {
	readonly facts: Facts;
	readonly triage: Pick<Triage, 'findings'>;
	readonly pods: PodProgress | null;
};

export type Expectation = {
	readonly symptoms: Symptoms;
	readonly action: string;
	/** The latest revision before and after the action. `revision` is null if a controller may deploy next. */
	readonly from: number | null;
	readonly revision: number | null;
	/** How long new containers must run if none crashed before. Null if the containers are simulated. */
	readonly settleSeconds: number | null;
	readonly skippedRestarts?: readonly SkippedRestart[];
	/** The addresses of the resources whose manual edits the action reverted. */
	readonly reverted?: readonly string[];
};

export type Assessment = Pick<Recheck, 'verdict' | 'status'> & {
	readonly reason: string;
	/** `unsettled` may still improve. `failing` may too, but the action has had its effect. */
	readonly outlook: 'final' | 'unsettled' | 'failing';
	readonly uptime?: Uptime;
	/** The action that completes the recovery, if the plan left one to the user. */
	readonly next?: {readonly action: string; readonly positionals: readonly string[]};
};
