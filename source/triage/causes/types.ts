import type {Confidence, ExplainFinding, RuleId, Severity} from '../../explain/types.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import type {History} from '../../release/history/types.ts';
import type {ReadFailure} from '../../session/read-errors.ts';
import type {CachedSession} from '../../session/types.ts';
import type {ManualEdit, TimelineEntry} from '../timeline-entry.ts';
import type {ValueEdit} from '../options/value-edits.ts';
import type {DecodedRevision} from '../revisions.ts';
import type {Change, Evidence, Facts, Impact, Option, OptionId, ResourceReference, Setting, Triage} from '../types.ts';

/** Fields that can produce a cause. Only changes to these fields, or to their resource's existence, are blamed. */
export type Suspect = {
	readonly resource: ResourceReference;
	/** Matches formatted paths such as `spec.template.spec.containers[name=api].image`. Omit to match every field. */
	readonly path?: RegExp;
	/** The new value must contain this resource name. */
	readonly mentions?: string;
};

/** A root cause as reported by a detector. The blamed changes and the rollback option are derived from it. */
export type Cause = {
	/** A stable identifier that appears in JSON output, such as `oom-killed`. */
	readonly code: string;
	/** The rule that reports the cause, unless it explains a release state with another rule. */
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
	/** The workloads that the failing resource scales or rolls out. */
	readonly controlled?: readonly ResourceReference[];
	/** The release states that this cause explains. */
	readonly symptoms?: readonly RuleId[];
	/** Pod failures with the same key are reported as one finding. */
	readonly groupKey?: string;
	readonly avoid?: readonly string[];
	/** What to do before any option that changes something. */
	readonly caution?: string;
	/** Defaults to what the impact implies. */
	readonly severity?: Severity;
	/** A state of the release, such as a lock or a timeout, which another cause may explain. */
	readonly isReleaseState?: boolean;
	/** A release state that names the rejected resource, and so is reported with its code. */
	readonly isRejection?: boolean;
	/** The error in the user's log that the cause was found in. */
	readonly logError?: ExplainFinding;
	/** Advice against a rollback that holds only while no other cause explains this one. */
	readonly rollbackWarning?: string;
	/** Set if the detector has weighed the options itself. Nothing is then added to `fixes`. */
	readonly recommended?: OptionId | null;
	/** The redacted, complete error, by which changes are ranked and dependencies are found. */
	readonly error?: {
		readonly text: string;
		readonly pod: string | null;
		readonly container: string | null;
		readonly isApplication: boolean;
	};
	/** The resource that the failing pod needs but does not get. */
	readonly dependency?: PodFailure['dependency'];
	/** The summary starts with an ordinary word instead of a name, so it is lowercased inside a sentence. */
	readonly startsWithWord?: boolean;
	/** How long the failing container ran before it last failed. */
	readonly survivedMs?: number | null;
	/** Whether the evidence of a pod that is still starting includes lines of its log. */
	readonly quotesLog?: boolean;
	/** Changes that the detector has already blamed. */
	readonly changes?: readonly Change[];
	/** The same with what is needed to undo them. */
	readonly blame?: Blame;
	/** The log message that the summary quotes, which is shortened if it is long. */
	readonly quote?: string | undefined;
	/** The summary without the quote, for a headline that would be too long. */
	readonly unquoted?: string | undefined;
	/** The topic of the setting that the summary already states. */
	readonly setting?: Setting['topic'];
	/** The next upgrade will be rejected, although the impact on what runs is only a risk. */
	readonly failsNextDeploy?: boolean;
	/** A sentence that says why undoing the change would not help. */
	readonly survivesRollback?: string;
	/** The other release that is at fault. */
	readonly upstream?: ReleaseAddress;
};

export type Blame = {
	readonly changes: readonly Change[];
	/** The Helm values behind the changes. Empty unless they account for all of them. */
	readonly values: ReadonlyArray<readonly string[]>;
	readonly edits: readonly ManualEdit[];
	/** Successful revisions from before the blamed change, newest first. */
	readonly baselines: readonly DecodedRevision[];
	/** A sentence about state that a rollback would leave in place. */
	readonly survivesRollback: string | null;
	/** A sentence about what to check before a rollback that is expected to work. */
	readonly caution?: string;
	/** The latest revision is a rollback that no longer fits the stored data. The first baseline does. */
	readonly causedByRollback: boolean;
	/** Nothing in the error points at the changes. */
	readonly isByElimination?: boolean;
	/** The changes are unlikely to be the cause. Their rollback is offered as a guess, but they are not blamed. */
	readonly isRoutine?: boolean;
	/** Set if the changes are to something that the failing workload calls, other than by a revision of its release. */
	readonly server?: {
		readonly resource: ResourceReference;
		readonly release: ReleaseAddress | null;
		readonly isDirect: boolean;
		/** How long before the failure it changed. Null if that is not known, or was long before. */
		readonly leadMs: number | null;
	};
};

export type ServerQuery = {
	readonly release: ReleaseAddress;
	readonly service: ResourceReference;
	readonly error: string;
	readonly since: number | null;
};

/** What a detector may ask the blame stage, when the choice between two causes depends on what changed. */
export type ChangeSearch = {
	readonly blameCause: (cause: Cause) => Blame;
	/** Lists the changes that the error itself points at, as opposed to those that are blamed for lack of any other. */
	readonly listLikelyChanges: (cause: Cause) => readonly Change[];
	readonly describeEntry: (entry: TimelineEntry) => readonly Change[];
	/** Finds what a failed revision tried to change in the fields that the API server rejected. */
	readonly blameRejection: (suspect: Suspect) => Blame;
	/** Finds what the latest revision of another release changed in a server that gives its clients `error`. */
	readonly blameServer: (query: ServerQuery) => Blame | null;
};

/** Finds root causes in collected facts. It returns nothing if the facts it needs are unknown. */
export type Detector = (facts: Facts, search: ChangeSearch) => readonly Cause[];

/** What one subject, such as storage or GitOps, contributes to each stage of a diagnosis. */
export type Subject = {
	/** Runs in parallel with the reads of live resources, even if the release has no records. */
	readonly collect?: (session: CachedSession, history: History, signal: AbortSignal) => Promise<Partial<Facts>>;
	/** Collects slow facts after the first diagnosis. Lists, scans and plans skip this. */
	readonly refine?: (
		session: CachedSession,
		facts: Facts,
		diagnosis: Triage,
		signal: AbortSignal,
	) => Promise<Partial<Facts>>;
	readonly detectors: readonly Detector[];
	/** Finds deeper causes of the detected ones. */
	readonly trace?: (facts: Facts, causes: readonly Cause[], search: ChangeSearch) => readonly Cause[];
	/** Links two causes that `Cause.explains` does not. */
	readonly dependsOn?: (facts: Facts, effect: Cause, cause: Cause) => boolean;
	/** Phrases for the verdict on a healthy release, such as `no errors in 2 logs`. */
	readonly listChecked?: (facts: Facts) => readonly string[];
	readonly listUnchecked?: (facts: Facts) => readonly ReadFailure[];
};

/** A setting that was seen to be at fault. Of `edits`, the first for which the chart has a value is offered. */
export type SettingFix = {
	readonly title: string;
	readonly note?: string;
	readonly isGuess?: boolean;
	readonly edits: readonly ValueEdit[];
};

/** Why a pod fails or cannot be created, independent of the workload that it belongs to. */
export type PodFailure = {
	readonly code: string;
	readonly reason: string | null;
	/** Follows the workload's name: `cannot pull web:2 (ImagePullBackOff)`. */
	readonly message: string;
	/** Kubernetes' own error, which is redacted, shortened and appended to the message. */
	readonly detail?: string;
	/** The log message that `message` quotes, which is shortened if it is long. */
	readonly quote?: string | undefined;
	/** The summary without the quote, for a headline that would be too long. */
	readonly unquoted?: string | undefined;
	/** Identifies the failure across workloads, if their messages can differ. */
	readonly groupKey?: string;
	readonly fix?: SettingFix | undefined;
	/** Fields of the failing container, or of any container if none is to blame, that can cause the failure. */
	readonly containerFields?: readonly string[];
	/** The containers that the error names, if no pod exists. */
	readonly containers?: readonly string[] | undefined;
	readonly podFields?: readonly string[];
	/** The resource that the pod needs but does not get. */
	readonly dependency?: {readonly kind: string; readonly name: string};
	/** The application itself fails, so any of its configuration may be the cause. */
	readonly isApplicationError?: boolean;
};
