import type {HelmApplyMethod} from '../drift/next/types.ts';
import type {FieldPath} from '../drift/path.ts';
import type {FieldOwner, ApplyOutcomeStatus} from '../drift/types.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {ReleaseReference} from '../ledger/types.ts';
import type {ObjectName} from '../manifest/address.ts';
import type {Policy} from '../policy/policy.ts';
import type {JsonValue} from '../record/types.ts';

/** A failed preflight check. `acknowledge` is the code that overrides it, or null if it cannot be overridden. */
export type PlanBlocker = {
	readonly code: string;
	readonly message: string;
	readonly object: string | null;
	readonly acknowledge: string | null;
	/** An acknowledged blocker no longer prevents execution. */
	readonly acknowledged: boolean;
};

/** The name of a plan in output and in the journal, usually the name of its action. */
export type PlanAction = string;

/** A field that helm-triage changes directly. Values are unredacted, and null means that the field is absent. */
export type PlannedChange = {readonly path: string; readonly from: JsonValue; readonly to: JsonValue};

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

/**
 * A change to a live resource. `path` is for display, and `pointer` is the RFC 6901 JSON Pointer. Lists are always
 * replaced in full.
 */
export type ObjectChange = PlannedChange & {readonly pointer: string};

/**
 * The identity of a live resource at planning time. Every write requires the same UID. A deletion also requires this
 * resourceVersion; a patch requires the old field values and a freshly read resourceVersion.
 */
export type PinnedResource = ObjectName & {readonly uid: string; readonly resourceVersion: string};

/** Identifies an entry in `managedFields`. */
export type ManagerReference = {readonly manager: string; readonly operation: string};

/** A JSON patch or deletion of a live resource. helm-triage never creates resources directly. */
export type ObjectPatch = {
	readonly subject: 'object';
	/** Example: `Deployment.apps/NAMESPACE/NAME`. */
	readonly object: string;
	readonly operation: 'patch' | 'delete';
	/** Empty for a deletion. */
	readonly changes: readonly ObjectChange[];
	readonly target: PinnedResource;
	/** The deletion propagation policy. Null for a patch. */
	readonly propagation: PropagationPolicy | null;
	/**
	 * Entries to remove from `managedFields`. Their fields keep their values but no longer cause server-side apply
	 * conflicts.
	 */
	readonly disowned: readonly ManagerReference[];
	/** Entries to restore to `managedFields`. */
	readonly owned: readonly JsonValue[];
};

export type PropagationPolicy = 'Background' | 'Foreground' | 'Orphan';

/** A direct write to a release record or a live resource. */
export type PlannedPatch = RecordPatch | ObjectPatch;

export type PlanStep = {
	/** `run` invokes Helm, and `write` calls the Kubernetes API directly. */
	readonly id: 'backup' | 'run' | 'write' | 'check' | 'watch';
	readonly title: string;
	/** The program and its exact arguments. Null if the step runs no program. */
	readonly command: readonly string[] | null;
	/** Set only for `write` steps. */
	readonly patch: PlannedPatch | null;
	readonly effect: string;
	readonly precondition: string;
	readonly reverse: string;
};

/** The predicted change to one field of a live resource. Values are unredacted. */
export type PlannedField = {
	readonly path: FieldPath;
	/** The current value, or null if the field is absent. */
	readonly live: JsonValue;
	/** The desired value, or null if the field is removed. */
	readonly wanted: JsonValue;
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
export type ResourceRejection = {readonly code: 'conflict' | 'refused' | 'may-be-refused' | 'may-not-write'; readonly message: string};

export type PlannedObject = {
	/** Example: `Deployment.apps/NAMESPACE/NAME`. */
	readonly address: string;
	readonly apiVersion: string;
	readonly kind: string;
	readonly change: 'create' | 'patch' | 'delete' | 'keep' | 'same' | 'unknown';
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
};

/**
 * An image of the target revision and its use in the namespace: by a pod (`running`), only by a ReplicaSet without pods
 * (`kept`) or not at all (`nowhere`).
 */
export type PlannedImage = {readonly image: string; readonly seen: 'running' | 'kept' | 'nowhere' | 'unknown'};

/** A release record deleted because of `--history-max`. */
export type PrunedRecord = {readonly name: string; readonly revision: number | null; readonly status: string | null};

/** A complete description of an action. The same value is previewed, executed and reported. */
export type Plan = {
	readonly action: PlanAction;
	readonly release: ReleaseReference;
	readonly from: number | null;
	/** The target revision if the plan performs a rollback, otherwise null. */
	readonly to: number | null;
	readonly cluster: ClusterIdentity;
	/** A hexadecimal SHA-256 from `computePlanDigest`. */
	readonly digest: string;
	readonly verdict: 'go' | 'stop';
	readonly reasons: readonly PlanBlocker[];
	readonly steps: readonly PlanStep[];
	readonly objects: readonly PlannedObject[];
	/** Labels of the hooks that will run, such as `pre-rollback Job/name`. */
	readonly hooks: readonly string[];
	/** Records that Helm prunes before creating the new revision. Empty with `--history-max=0`. */
	readonly prunes: readonly PrunedRecord[];
	/** Server-side or client-side apply. Null if Helm applies nothing or the method is unknown. */
	readonly method: HelmApplyMethod | null;
	readonly images: readonly PlannedImage[];
	/** The resolved Helm settings and their sources. Null if the action does not run Helm. */
	readonly policy: Policy | null;
	readonly notes: readonly string[];
	/** True if the user must also confirm the kube context name. */
	readonly protectedContext: boolean;
	/** `CONTEXT › NAMESPACE › RELEASE`, shown in the heading and the confirmation prompt. */
	readonly where: string;
	/** The release records at planning time. If they change before execution, the command exits with code 7. */
	readonly records: readonly PinnedRecord[];
	/** Set if the session is read-only or offline and cannot execute the plan, regardless of the verdict. */
	readonly unavailable: PlanBlocker | null;
};

export type RollbackPlan = Plan & {readonly action: 'rollback'; readonly to: number; readonly policy: Policy};

export const isRollbackPlan = (plan: Plan): plan is RollbackPlan => plan.action === 'rollback' && plan.to !== null && plan.policy !== null;

/** A release record's identity and version at planning time. */
export type PinnedRecord = {
	readonly name: string;
	readonly uid: string | null;
	readonly resourceVersion: string | null;
	readonly revision: number | null;
};
