import type {Invocation} from '../../audit/journal-format.ts';
import type {Policy, PolicyFlags} from '../../config/policy.ts';
import type {Consequence} from '../../consequences/types.ts';
import type {HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import type {ApplyOutcomeStatus, FieldOwner} from '../../drift/types.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ClusterIdentity} from '../../kubernetes/types.ts';
import type {PrunedRecord} from '../../release/history/revisions.ts';
import type {ReleaseReference} from '../../release/history/types.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import type {JsonValue, Mapping} from '../../shared/json.ts';
import type {AppError} from '../../shared/result.ts';
import type {Risk} from '../../triage/types.ts';
import type {HookRun} from './hooks.ts';

/** A change to the request that gets past a blocker. Each front end words it with its own flag or key. */
export type Remedy =
	| 'client-dead'
	| 'download-chart'
	| 'force-conflicts'
	| 'no-hooks'
	| 'suspend'
	| 'wait-legacy'
	| 'wait-ordered';

/** A failed preflight check. `acknowledge` is the code that overrides it, or null if it cannot be overridden. */
export type PlanBlocker = {
	readonly code: string;
	readonly message: string;
	/** Stands for a long message on the first screen of the UI. */
	readonly summary?: string;
	readonly object: string | null;
	readonly acknowledge: string | null;
	/** An acknowledged blocker no longer prevents execution. */
	readonly acknowledged: boolean;
	/** Tells apart the causes that share a released code: a missing RBAC permission, or a requested `--recreate`. */
	readonly subcode?: 'permission' | 'recreation';
	/** The argument of `--recreate` that removes this blocker. */
	readonly recreate?: string;
	readonly remedy?: Remedy;
};

export type PlanStep = {
	/** `run` invokes Helm, and `write` calls the Kubernetes API directly. */
	readonly id: 'backup' | 'run' | 'write' | 'check' | 'watch';
	readonly title: string;
	/** For a backup step, the title without the resources that it names. */
	readonly baseTitle?: string;
	/** The program and its exact arguments. Null if the step runs no program. */
	readonly command: readonly string[] | null;
	/** Set only for `write` steps. */
	readonly patch: PlannedPatch | null;
	readonly effect: string;
	readonly precondition: string;
	readonly reverse: string;
	/** Set if the next step starts only once the deleted resource is gone, or the CRD is served. */
	readonly isPrerequisite?: boolean;
};

/** The predicted change from the live value of a field to the desired one. Values are unredacted. */
export type PlannedField = FieldChange & {
	/**
	 * `restored`: the field is updated. `survives`: it keeps a value that differs from the target. `fails`: the update
	 * of the whole resource is rejected.
	 */
	readonly outcome: ApplyOutcomeStatus;
	readonly reason: string;
	/** The field manager of the live value. */
	readonly owner: FieldOwner | null;
	/** True if `--force-conflicts` takes the field from another manager. */
	readonly taken: boolean;
};

/**
 * Why a write is expected to fail: a server-side apply `conflict`, a rejection shown by a dry run or known rule
 * (`refused`), an unconfirmed rejection (`may-be-refused`) or a missing permission (`may-not-write`).
 */
export type ResourceRejection = {
	readonly code: 'conflict' | 'refused' | 'may-be-refused' | 'may-not-write';
	readonly message: string;
	/** Set if the write changes an immutable field, so that only a new resource can have the value. */
	readonly isImmutable?: true;
};

export type PlannedObject = ObjectName & {
	/** Example: `Deployment.apps/NAMESPACE/NAME`. */
	readonly address: string;
	readonly change: 'create' | 'patch' | 'recreate' | 'delete' | 'keep' | 'same' | 'unknown';
	readonly why: string;
	/** Fields that differ from the desired state. Empty if the resource is created or deleted. */
	readonly fields: readonly PlannedField[];
	/** Why the write is expected to fail, or null if it should succeed. */
	readonly refusal: ResourceRejection | null;
	/**
	 * The owning release (`NAMESPACE/NAME`) according to the live annotations. Null if the resource is unowned or
	 * missing.
	 */
	readonly owner: string | null;
	/** Null if the live resource is missing or was not read. */
	readonly uid: string | null;
	/** The full live and desired resources, needed as context for redacting field values. Null if absent. */
	readonly live: JsonValue;
	readonly wanted: JsonValue;
	/** The whole resource after the plan, if it will exist and its live state was read. Unredacted. */
	readonly predicted?: Mapping;
};

export type Prediction = Pick<PlannedObject, 'change' | 'why'>;

/**
 * An image of the target revision and its use in the namespace: by a pod (`running`), only by a ReplicaSet without pods
 * (`kept`) or not at all (`nowhere`).
 */
export type PlannedImage = {readonly image: string; readonly seen: 'running' | 'kept' | 'nowhere' | 'unknown'};

/** A workload whose pods change, by its update strategy or because the plan deletes them. */
export type PlannedRollout = {
	readonly workload: ObjectName;
	/** How many pods are started in place of others. */
	readonly pods: number;
	/** How many pods already have the predicted template, and keep running. */
	readonly keptPods?: number;
	readonly strategy: 'rolling' | 'recreate' | 'delete';
};

/** A workload, as `Kind/name`, whose pods must be replaced to get what is `stale`, but which the plan leaves running. */
export type SkippedRestart = {
	readonly workload: string;
	readonly stale: 'configuration' | 'template';
	/** The stale pods, if the plan knows them and their workload's status does not show it. */
	readonly podUids?: readonly string[];
	/** A container that starts after this time has the new configuration. The default is the time of the deploy. */
	readonly staleUntil?: number;
};

/** A changed value or hook field, already redacted. */
export type PlannedValue = FieldChange<string> & {
	/** False if the chart ignores this value. */
	readonly hasEffect?: boolean;
};

export type RiskReason = {
	readonly code:
		| 'target-seen-failing'
		| 'target-never-worked'
		| 'target-skipped'
		| 'hooks-ran'
		| 'removes-release'
		| 'data-loss'
		| 'outage'
		| 'not-checked'
		| 'harmful'
		| 'diagnosis';
	readonly level: Exclude<Risk, 'low'>;
	readonly message: string;
};

/** The reasons are in order, worst first. */
export type PlanRisk = {readonly level: Risk; readonly reasons: readonly RiskReason[]};

/** A complete description of an action. The same value is previewed, executed and reported. */
export type Plan = {
	/** The name in output and in the journal, usually that of the action. */
	readonly action: string;
	readonly release: ReleaseReference;
	readonly from: number | null;
	/** The target revision if the plan performs a rollback, otherwise null. */
	readonly to: number | null;
	readonly cluster: ClusterIdentity;
	/** A hexadecimal SHA-256 from `computePlanDigest`. */
	readonly digest: string;
	readonly verdict: 'go' | 'stop';
	readonly reasons: readonly PlanBlocker[];
	/** Added by `planAction`. The digest does not cover it. */
	readonly risk?: PlanRisk;
	/** Added by `planAction`, for the journal. */
	readonly invocation?: Invocation;
	readonly steps: readonly PlanStep[];
	readonly objects: readonly PlannedObject[];
	/** The hooks that will run, in order. Their manifests are unredacted. */
	readonly hooks: readonly HookRun[];
	/** Records that Helm prunes before creating the new revision. Empty with `--history-max=0`. */
	readonly prunes: readonly PrunedRecord[];
	/** Server-side or client-side apply. Null if Helm applies nothing or the method is unknown. */
	readonly method: HelmApplyMethod | null;
	readonly images: readonly PlannedImage[];
	/** The resolved Helm settings and their sources. Null if the action does not run Helm. */
	readonly policy: Policy | null;
	readonly notes: readonly string[];
	/** Notes that say how the action always works. Only the full view shows them. */
	readonly standardNotes?: readonly string[];
	/** Effects that do not block the plan but are shown before everything else. */
	readonly warnings?: readonly string[];
	/** What the plan destroys, including through controllers. Each is also a blocker or a warning. */
	readonly consequences?: readonly Consequence[];
	readonly rollouts?: readonly PlannedRollout[];
	readonly skippedRestarts?: readonly SkippedRestart[];
	/** The manifest that an upgrade previewed, or null if it differs at every render. */
	readonly expectedManifest?: string | null;
	/** The chart's name and version before and after. */
	readonly chart?: {readonly from: string; readonly to: string};
	readonly values?: readonly PlannedValue[];
	readonly hookChanges?: readonly PlannedValue[];
	/** SHA-256 hashes of further inputs that the digest covers, by their name in messages. */
	readonly checksums?: Readonly<Record<string, string>>;
	/** Replaces the request for later planning, so that interactive input is asked for only once. */
	readonly request?: {readonly kind: string};
	/** A request that failed during planning and might succeed if repeated. */
	readonly readError?: AppError;
	/** True if the user must also confirm the kube context name. */
	readonly protectedContext: boolean;
	/** `CONTEXT › NAMESPACE › RELEASE`, shown in the heading and the confirmation prompt. */
	readonly where: string;
	/** The release records at planning time. If they change before execution, the command exits with code 7. */
	readonly records: readonly PinnedRecord[];
	/** Set if the session is read-only or offline and cannot execute the plan, regardless of the verdict. */
	readonly unavailable: PlanBlocker | null;
};

/** The options that rollbacks and upgrades share. Planning passes the request on whole. */
export type ApplyOptions = {
	/** Overrides for the default Helm flags. */
	readonly flags?: PolicyFlags;
	/** Adds `--force-conflicts` from the plan screen. */
	readonly force?: boolean;
	/** Suspends the release's Flux HelmRelease before a rollback. */
	readonly suspend?: boolean;
	/** Leaves pod deletions and restarts out of the plan. */
	readonly keepPods?: boolean;
	/** The resources to delete before Helm runs, as the user named them. */
	readonly recreate?: readonly string[];
};

export type RollbackOptions = ApplyOptions & {
	/** Null selects the recommended revision. */
	readonly to: number | null;
};

export type RollbackPlan = Plan & {
	readonly action: 'rollback';
	readonly to: number;
	readonly policy: Policy;
	/** Rebuilds this plan. */
	readonly resolvedRequest: RollbackOptions;
	/** Notes about resources that had no server-side dry run. */
	readonly skippedDryRuns?: readonly string[];
	/** What the user still has to do. */
	readonly followUp?: readonly string[];
};

export type PinnedRecord = {
	readonly name: string;
	readonly uid: string | null;
	readonly resourceVersion: string | null;
	readonly revision: number | null;
};

type PlanWithBlockers = Pick<Plan, 'reasons'>;

export const getUnacknowledgedBlockers = ({reasons}: PlanWithBlockers): readonly PlanBlocker[] =>
	reasons.filter(({acknowledged}) => !acknowledged);

/** The codes are passed back in when the same plan is rebuilt. */
export const getAcknowledgedCodes = ({reasons}: PlanWithBlockers): readonly string[] =>
	reasons.filter(({acknowledged}) => acknowledged).map(({code}) => code);

export const getPlanVerdict = (reasons: readonly PlanBlocker[]): Plan['verdict'] =>
	getUnacknowledgedBlockers({reasons}).length > 0 ? 'stop' : 'go';

export type PlanTarget = {
	readonly namespace: string | null;
	readonly name: string;
	/** Codes of the blockers that the user has acknowledged. */
	readonly acknowledge: readonly string[];
};

export const listPatches = ({steps}: Pick<Plan, 'steps'>): readonly PlannedPatch[] =>
	steps.flatMap(({patch}) => patch ?? []);

export const listResourcePatches = (plan: Pick<Plan, 'steps'>): readonly ObjectPatch[] =>
	listPatches(plan).filter(patch => patch.subject === 'object');
