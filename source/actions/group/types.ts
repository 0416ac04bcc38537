import type {ReleaseReference} from '../../release/history/types.ts';
import type {AppError} from '../../shared/result.ts';
import type {HelmOutcome} from '../execute/helm-outcome.ts';
import type {Plan, PlanBlocker} from '../plan/types.ts';

export type GroupMember = {
	/** The release as `NAMESPACE/NAME`. */
	readonly release: string;
	readonly reference: ReleaseReference;
	/** The members that must run first and whose failure blocks this release, in execution order. */
	readonly after: readonly string[];
	/** False if the release was included as a dependent rather than named by the user. */
	readonly named: boolean;
	/** The current revision. Null if it is unknown or the release has no records. */
	readonly from: number | null;
	/** The rollback target. Null for an uninstall or if there is no usable revision. */
	readonly to: number | null;
	/** The reason for skipping the release, or null if it still has to run. */
	readonly skip: string | null;
	/** Null if the release is skipped or could not be planned. */
	readonly plan: Plan | null;
	/** The blockers from the release's own plan and from the group. */
	readonly reasons: readonly PlanBlocker[];
};

/** The plans for several releases, in execution order, confirmed together. */
export type GroupPlan = {
	readonly action: string;
	readonly members: readonly GroupMember[];
	/** The hexadecimal SHA-256 of all member plans and their order. */
	readonly digest: string;
	/** `stop` if any member is blocked. */
	readonly verdict: 'go' | 'stop';
	/** The heading of the plan and the confirmation prompt, such as `CONTEXT › 5 releases in shop`. */
	readonly where: string;
	/** The text that the user types to confirm, such as `5 releases in shop`. */
	readonly confirm: string;
	/** The name of a protected context that the user must also type, if any. */
	readonly context: string | null;
	/** Acknowledged external owners, such as Flux. The user must type each name. */
	readonly owners: readonly string[];
	readonly notes: readonly string[];
	/** The reason this session cannot run the plan regardless of its verdict, if any. */
	readonly unavailable: PlanBlocker | null;
	/** The start time (RFC 3339) of the run being resumed from the local journal. Null for a new run. */
	readonly resumes: string | null;
};

/**
 * `blocked`: a prerequisite release failed or was not run.
 * `moved`: the release changed since planning, so nothing was run.
 * `not-run`: the group was interrupted first, or the plan was rejected before it started.
 */
export type MemberState = 'waiting' | 'running' | 'done' | 'skipped' | 'failed' | 'moved' | 'blocked' | 'not-run';

export type MemberOutcome = {
	readonly release: string;
	readonly state: MemberState;
	/** An unredacted explanation of the state, if any. */
	readonly why: string | null;
	readonly problem: AppError | null;
	/** The progress or result of the member's plan. Null until it starts. */
	readonly outcome: HelmOutcome | null;
};

/** The state of a group run, used for both live progress and the final report. */
export type GroupOutcome = {
	readonly plan: GroupPlan;
	readonly members: readonly MemberOutcome[];
	/** True once the user has asked to stop. No further releases are started. */
	readonly stopping: boolean;
	readonly phase: 'run' | 'done';
};
