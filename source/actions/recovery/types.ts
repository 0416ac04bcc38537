import type {Finding} from '../../triage/types.ts';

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
	readonly verdict: 'recovered' | 'not-recovered' | 'not-confirmed';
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
