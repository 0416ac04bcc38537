import type {Confidence, RuleId} from '../../explain/types.ts';
import type {Evidence, Facts, Impact, Option, ResourceReference} from '../types.ts';
import type {ValueEdit} from '../recommend/upgrade-options.ts';

/** Fields that can produce a cause. Only changes to these fields, or to their resource's existence, are blamed. */
export type Suspect = {
	readonly resource: ResourceReference;
	/** Matches formatted paths such as `spec.template.spec.containers[name=api].image`. Omit to match every field. */
	readonly path?: RegExp;
	/** The new value must contain this resource name. */
	readonly mentions?: string;
	/** Blamed only if the revision changed no other suspect. */
	readonly isFallback?: boolean;
};

/** A root cause as reported by a detector. The blamed changes and the rollback option are derived from it. */
export type Cause = {
	/** A stable identifier that appears in JSON output, such as `oom-killed`. */
	readonly code: string;
	/** The rule that reports the cause, unless a finding about the failed operation already covers it. */
	readonly rule: RuleId;
	readonly resource: ResourceReference;
	/** The reason as Kubernetes prints it, such as `ImagePullBackOff`. */
	readonly reason: string | null;
	/** The headline, without a final period: `Service/web selects no pods`. */
	readonly summary: string;
	readonly confidence: Confidence;
	readonly impact: Impact;
	readonly evidence: readonly Evidence[];
	/** Leave empty if a rollback cannot help. */
	readonly suspects: readonly Suspect[];
	/** Specific fixes, best first. The first is recommended unless a rollback undoes the cause. */
	readonly fixes: readonly Option[];
	/** Recommends the first fix even if a rollback would undo the cause. */
	readonly prefersFix?: boolean;
	/** When the problem began, in milliseconds since the epoch. Later changes are not blamed. */
	readonly since?: number | null;
	/** The resource worked after its last rollout, so changes made long before `since` are not blamed. */
	readonly wasHealthy?: boolean;
	/** Workloads that fail because of this cause. Their pod failures become its evidence. */
	readonly explains?: readonly ResourceReference[];
	/** Rules whose findings are symptoms of this cause. Such a finding keeps its rule ID and reports the cause. */
	readonly symptoms?: readonly RuleId[];
	/** Pod failures with the same key are reported as one finding. */
	readonly groupKey?: string;
	readonly avoid?: readonly string[];
};

/** Finds root causes in collected facts. It returns nothing if the facts it needs are unknown. */
export type Detector = (facts: Facts) => readonly Cause[];

/** Why a pod fails or cannot be created, independent of the workload that it belongs to. */
export type PodFailure = {
	readonly code: string;
	readonly reason: string | null;
	/** Follows the workload's name: `cannot pull web:2 (ImagePullBackOff)`. */
	readonly message: string;
	/** Kubernetes' own error, which is redacted, shortened and appended to the message. */
	readonly detail?: string;
	/** An imperative sentence without a final period. */
	readonly fix: string;
	/** The value that carries out the fix, if the chart has it. */
	readonly valueEdit?: ValueEdit;
	/** For a failure that no upgrade can fix: the kubectl arguments that show what to repair. */
	readonly inspect?: readonly string[];
	/** Fields of the failing container, or of any container if none is to blame, that can cause the failure. */
	readonly containerFields?: readonly string[];
	readonly podFields?: readonly string[];
	/** The resource that the pod needs but does not get. */
	readonly dependency?: {readonly kind: string; readonly name: string};
	/** The application itself fails, so any of its configuration may be the cause. */
	readonly isApplicationError?: boolean;
};
