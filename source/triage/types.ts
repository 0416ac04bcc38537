import type {Policy, PolicyOperation} from '../config/policy.ts';
import type {MatchScore} from '../drift/match-score.ts';
import type {DriftReport} from '../drift/types.ts';
import type {Confidence, ExplainFinding, RuleId, Severity} from '../explain/types.ts';
import type {ReleaseState} from '../health/release-state.ts';
import type {ContainerLog, EventRecord, Health} from '../health/types.ts';
import type {Verdict} from '../health/verdict.ts';
import type {HelmBinary} from '../helm/types.ts';
import type {Permission} from '../kubernetes/types.ts';
import type {StoredApis} from '../manifest/removed-apis.ts';
import type {Redactor} from '../redact/types.ts';
import type {ReleaseAddress} from '../release/address.ts';
import type {EvaluatedLock} from '../release/history/lock.ts';
import type {Recommendation} from '../release/history/rollback-target.ts';
import type {History, Lock, LockVerdict, ReleaseReference} from '../release/history/types.ts';
import type {SameNameRelease} from '../session/find-release.ts';
import type {ReadFailure} from '../session/read-errors.ts';
import type {ApiObject} from '../shared/json.ts';
import type {MaybeKnown} from '../shared/result.ts';
import type {ClusterContext} from './collect/cluster-conditions.ts';
import type {GitOpsSubjectFacts} from './facts/gitops.ts';
import type {UnfinishedPlanFacts} from './facts/unfinished-plan.ts';
import type {ValuesSubjectFacts} from './facts/values.ts';
import type {UnfinishedHelmRun} from './facts/locks/local-helm.ts';
import type {RunnerSearchResult, SampleComparison} from './facts/locks/types.ts';
import type {ExternalOwner, OwnedObject, ReleaseAnnotatedResource} from './owners.ts';
import type {Prerequisite} from './prerequisites.ts';
import type {OptionRequest, ValueSetting} from './request.ts';
import type {RelatedResources, Surroundings} from './resources/types.ts';

export type Risk = 'low' | 'medium' | 'high';

/**
 * An observation and its source. `seen` is false if it was not checked. `revision` lets the UI open the related record.
 */
export type Evidence = {
	readonly what: string;
	/** What it adds to the title of its finding, for the first screen. Null if it adds nothing. */
	readonly brief?: string | null | undefined;
	readonly where: string;
	readonly seen: boolean;
	readonly revision: number | null;
	/**
	 * `log` is a line of a container log, `statement` comes from the user, `activity` from watching a lock, and `match`
	 * from comparing live resources with a revision. `status` repeats the state of a revision or of a failing resource.
	 */
	readonly kind?: 'log' | 'statement' | 'activity' | 'match' | 'status';
	/** Set if it only says that this resource is not ready, which a cause says better. */
	readonly unready?: Pick<ResourceReference, 'kind' | 'name'>;
};

export type ResourceReference = {readonly kind: string; readonly namespace: string | null; readonly name: string};

/** A resource or hook of the latest revision that runs pods. */
export type Workload = ResourceReference & {
	readonly isHook: boolean;
	readonly live: ApiObject;
	readonly health: Health;
	/** Complete pod objects, or null if pods could not be listed. */
	readonly pods: readonly ApiObject[] | null;
	/** The ReplicaSets or Jobs through which the workload owns its pods. */
	readonly podOwners: readonly ApiObject[];
	/** All warning events in the workload's namespace, newest first. */
	readonly events: readonly EventRecord[];
	readonly logs?: readonly ContainerLog[];
};

/** The effect on users, most severe first. `blocked` means that deploys fail or do not take effect. */
export const impactLevels = ['outage', 'degraded', 'blocked', 'risk', 'info'] as const;

export type Impact = {readonly level: (typeof impactLevels)[number]; readonly summary: string};

/** A change that touches the failing field. Its values are already redacted. */
export type Change = {
	/** Set if another release made the change. */
	readonly release?: ReleaseAddress;
	/** Null for a change made outside Helm. */
	readonly revision: number | null;
	/** The field manager behind a change made outside Helm, if known. */
	readonly manager: string | null;
	readonly time: string | null;
	readonly resource: ResourceReference;
	/** Empty if the whole resource was added or removed. */
	readonly path: string;
	/** The Helm value that the field was rendered from, if it can be identified. */
	readonly valuePath: string | null;
	/** Null on the side that lacks the field. */
	readonly before: string | null;
	readonly after: string | null;
	/** Who made the change: `Revision 7` or `kubectl edit`. */
	readonly author: string;
	/** Example: `3 min ago`. Null if the time of the change or the current time is unknown. */
	readonly age: string | null;
	/** Example: `resources.limits.memory 1Gi → 64Mi`. */
	readonly description: string;
	/** The same in parts, for a change that the timeline shows: `resources.limits.memory` and `1Gi → 64Mi`. */
	readonly parts?: {
		readonly subject: string;
		readonly transition: string;
		/** Set if the subject is a whole resource. */
		readonly verb?: string | undefined;
	};
	/** How strongly the evidence points at this change. `cannot-tell` marks a mere candidate. */
	readonly confidence?: Confidence;
	readonly reason?: string;
};

export type OptionId =
	| 'wait'
	| 'rollback'
	| 'mark-failed'
	| 'complete'
	| 'set-aside'
	| 'upgrade'
	| 'uninstall'
	| 'adopt'
	| 'repair'
	| 'flux'
	| 'delete-pod'
	| 'restart'
	| 'finish'
	| 'undo'
	| 'fix'
	/** Its command only reads, so it is never recommended. */
	| 'inspect';

/** A remediation. `command` is a ready-to-run shell line. If it is null, `needs` describes what is missing. */
export type Option = {
	readonly id: OptionId;
	readonly title: string;
	readonly risk: Risk;
	readonly command: string | null;
	/** Plain Helm, if it does the same as `command` apart from the backup and the recovery check. Only JSON has it. */
	readonly helmCommand?: string | undefined;
	readonly needs: readonly Prerequisite[];
	readonly effect: string;
	readonly undo: string;
	/** The revision that the option acts on, such as a rollback target. */
	readonly revision: number | null;
	/** It undoes a change that nothing but its time ties to the failure, or tries a number that may not be enough. */
	readonly isGuess?: boolean;
	/** What the option does, for plans and further decisions. Absent for manual steps and kubectl commands. */
	readonly request?: OptionRequest;
	/** Alternative settings for this fix, among which a render decides. */
	readonly candidates?: ReadonlyArray<readonly ValueSetting[]>;
	/** The resources that a manual step deletes or restarts. Their consequences can raise the risk. */
	readonly disrupts?: ReadonlyArray<ResourceReference & {readonly how: 'delete' | 'orphan' | 'restart'}>;
};

/** `evidence` says why the options are restricted. */
export type Advice = Pick<Finding, 'options' | 'recommended' | 'avoid'> & {readonly evidence?: readonly Evidence[]};

/** A hook's state according to its live resource. Helm records a hook's completion only with its next write. */
export type LiveHook = {
	readonly kind: string;
	readonly name: string;
	readonly events: readonly string[];
	readonly outcome: 'absent' | 'running' | 'succeeded' | 'failed' | 'unknown';
	/** The creation time in milliseconds since the epoch, or null if the resource does not exist. */
	readonly created: number | null;
};

/**
 * Live resources compared with the latest revision. If that is pending or failed, `scores` continues with the deployed
 * and the last successful revision.
 */
type LiveDrift = {readonly report: DriftReport; readonly scores: readonly MatchScore[]};

/** The health of the latest revision's resources and hooks. */
export type LiveHealth = {
	readonly objects: ReadonlyArray<{
		readonly address: string;
		readonly kind: string;
		readonly name: string;
		readonly health: Health;
	}>;
	readonly hooks: readonly LiveHook[];
	readonly workloads?: readonly Workload[];
	/** All in the namespaces of those workloads. */
	readonly replicaSets?: readonly ApiObject[];
	/** The pods, events and logs of those workloads that could not be read. */
	readonly readErrors?: readonly ReadFailure[];
};

/**
 * A log's source (`upgrade.log`, `standard input`) and its parsed errors, which may include those of other releases.
 */
export type LogFacts = {readonly name: string; readonly findings: readonly ExplainFinding[]};

/** Another release, with its own diagnosis. */
export type Upstream = {readonly release: ReleaseAddress; readonly facts: Facts; readonly findings: readonly Finding[]};

/** The immutable input to every detector. `MaybeKnown` keeps "not read" apart from "absent". */
export type Facts = GitOpsSubjectFacts &
	UnfinishedPlanFacts &
	ValuesSubjectFacts & {
		readonly release: ReleaseReference;
		readonly history: History;
		readonly lock: EvaluatedLock | null;
		/** Server time at collection, in milliseconds since the epoch. Null for offline input without timestamps. */
		readonly now: number | null;
		/** Whether `now` is only a lower bound, taken from the newest timestamp in offline input. */
		readonly nowIsFloor: boolean;
		readonly clientDead: string | null;
		readonly staleAfter: number;
		readonly owners: readonly ExternalOwner[];
		readonly helm: MaybeKnown<HelmBinary>;
		readonly drift: MaybeKnown<LiveDrift>;
		readonly health: MaybeKnown<LiveHealth>;
		/** Collected only together with live resources. */
		readonly related?: RelatedResources | null;
		readonly surroundings?: Surroundings | null;
		/** The other releases that failing applications depend on, by `NAMESPACE/NAME`. */
		readonly upstreams?: ReadonlyMap<string, Upstream>;
		/** The live owners of the resources in the latest revision, the deployed revision and the rollback target. */
		readonly ownership: MaybeKnown<readonly OwnedObject[]>;
		/** The APIs in stored manifests that the cluster no longer serves. */
		readonly apis: MaybeKnown<StoredApis>;
		/** Which of the permissions needed for triage and rollback the user has. */
		readonly permissions: MaybeKnown<readonly Permission[]>;
		readonly clusterContext: MaybeKnown<ClusterContext>;
		/** Live resources with the release's ownership metadata. Collected only if it has no records. */
		readonly leftovers: MaybeKnown<readonly ReleaseAnnotatedResource[]>;
		/** Changes between two samples of a locked release. Collected only if the user asked to watch. */
		readonly samples: MaybeKnown<SampleComparison>;
		/** Pods that may be running, or may have run, the Helm client. Collected only for a locked release. */
		readonly runners: MaybeKnown<RunnerSearchResult>;
		/** The helm-triage run that may have created the lock, according to the local journal. */
		readonly localRun: MaybeKnown<UnfinishedHelmRun | null>;
		/** A log supplied by the user. It may be outdated or from another cluster. */
		readonly log: MaybeKnown<LogFacts>;
		/** Other releases of the same name. Collected only if a log or missing records suggest a wrong location. */
		readonly elsewhere: MaybeKnown<readonly SameNameRelease[]>;
		/** The configured Helm policy for each operation on this release. */
		readonly policies: Readonly<Record<PolicyOperation, Policy>>;
		/** The context, namespace and other global Helm flags for suggested commands. Null for offline input. */
		readonly target: {
			readonly context: string | null;
			readonly namespace: string;
			readonly flags: readonly string[];
		} | null;
		/** The flags that point another helm-triage command at the same cluster, excluding the namespace. */
		readonly connectionFlags: readonly string[];
		/** Findings quote changed values, and short secrets can be recognized only inside their document. */
		readonly redactor: Pick<Redactor, 'text' | 'json' | 'fingerprint'>;
	};

/** A problem as it is reported. `recommended` is null if no action is needed or the evidence is inconclusive. */
/** A shorter headline, and the clauses of the title that become rows below it. */
type SplitTitle = {
	readonly headline: string;
	/** Of the headline alone. */
	readonly confidence: Confidence;
	/** What happened to Helm's operation. */
	readonly operation: string | null;
	readonly logged: string | null;
};

export type Finding = {
	readonly row: RuleId;
	readonly severity: Severity;
	readonly confidence: Confidence;
	/** A one-sentence summary of the problem. */
	readonly title: string;
	/** Set if the title is too long for the first screen. */
	readonly split?: SplitTitle | undefined;
	/** The impact on what the user can do next. */
	readonly meaning: string;
	readonly evidence: readonly Evidence[];
	readonly options: readonly Option[];
	readonly recommended: OptionId | null;
	readonly avoid: readonly string[];
	/** The root cause, if a detector found one. */
	readonly cause?: {
		readonly code: string;
		readonly reason: string | null;
		readonly summary: string;
		readonly resource: ResourceReference;
	};
	readonly impact: Impact;
	readonly changes?: readonly Change[];
	/** The code of a cause that explains this finding and is reported by another one. */
	readonly symptomOf?: string;

	/** A remark that does not keep the release from being healthy. */
	readonly isNote?: boolean;
	/** The other release that is at fault. */
	readonly upstream?: ReleaseAddress;
	/** How long the failing container ran before it last failed. */
	readonly survivedMs?: number | null;
	/** The next upgrade will be rejected, although the impact on what runs is only a risk. */
	readonly failsNextDeploy?: boolean;
	/** The log message that the title quotes, which is shortened if it is long. */
	readonly quote?: string;
	/** The topic of the setting that the title already states. */
	readonly setting?: Setting['topic'];
};

export type Failure = {
	/** `errors` is a workload that is ready, and `neighbor` one in the namespace that is not part of the release. */
	readonly type: 'unready' | 'errors' | 'event' | 'neighbor';
	/** From where requests come in to the resource that fails. */
	readonly path: readonly ResourceReference[];
	readonly status: string;
	/** The parts of the status of a pod. `code` is the cause that a part stands for. */
	readonly details?: ReadonlyArray<{readonly text: string; readonly code?: string | undefined}>;
};

/** The lines of one container that differ only in numbers, addresses and IDs. */
export type LogGroup = {
	readonly resource: ResourceReference;
	readonly container: string;
	/** The latest line, redacted. */
	readonly message: string;
	readonly level: 'error' | 'warning' | 'access' | 'info';
	/**
	 * `new` needs an earlier log without it, and `old` predates the latest revision or the last day. `stopped` is
	 * recurring work that has ended, and `past` anything else that has. `latest` is from a container that is not ready.
	 */
	readonly status: 'last-before-exit' | 'latest' | 'new' | 'current' | 'old' | 'stopped' | 'past';
	readonly count: number;
	readonly firstTime: number | null;
	readonly lastTime: number | null;
	/** Whether it is shown without being asked for. */
	readonly isProminent: boolean;
};

/** A field that a symptom makes relevant. */
export type Setting = {
	readonly topic:
		| 'pod-differs'
		| 'stale-config'
		| 'probe'
		| 'user'
		| 'permissions'
		| 'declaration'
		| 'call'
		| 'resolver'
		| 'service-link'
		| 'variable'
		| 'replacement'
		| 'certificate'
		| 'controller'
		| 'outside';
	/** The workload or other resource that it concerns. */
	readonly resource: ResourceReference;
	readonly summary: string;
	/** Whether something else in the cluster disagrees with it. */
	readonly isMismatch: boolean;
	/** Whether it explains the symptom well enough for the headline. */
	readonly isDecisive?: boolean;
};

export type TimelineEvent = {
	/** In milliseconds since the epoch, or null if it was not recorded. */
	readonly time: number | null;
	/** `write` and `rollout` are known only from the changed object. `failure` marks where the failure began. */
	readonly source:
		| 'revision'
		| 'edit'
		| 'write'
		| 'rollout'
		| 'sync'
		| 'pod'
		| 'node'
		| 'certificate'
		| 'action'
		| 'failure';
	/** Set if it happened in another release. */
	readonly release: ReleaseAddress | null;
	readonly revision: number | null;
	/** Examples: `revision 4`, `kubectl edit`, `first error`. */
	readonly title: string;
	/** The outcome, the chart version and the hooks of a revision. */
	readonly notes: readonly string[];
	/** The blamed ones come first, then the riskiest. */
	readonly changes: ReadonlyArray<Change & {readonly isBlamed: boolean}>;
	/** The number of further changed fields, or null if the revision was not compared. */
	readonly omitted: number | null;
};

/** What was observed, by rules that know no application and no catalogue of causes. */
export type ReleaseEvidence = {
	/** The server time, or null if it is not known. */
	readonly now: number | null;
	readonly failing: readonly Failure[];
	/** The most telling come first. */
	readonly log: readonly LogGroup[];
	/** The number of further log groups, all of a lower rank. */
	readonly omittedLog: number;
	/** Oldest first. */
	readonly timeline: readonly TimelineEvent[];
	readonly settings: readonly Setting[];
	/** What could not be read about the surroundings of the release, and what the cluster does not record. */
	readonly missing: readonly ReadFailure[];
};

type RevisionMatch = Omit<MatchScore, 'images'> & {
	readonly status: string | null;
	/** `live` is the image in the pod template. `running` has those in the pods, or null if pods were not read. */
	readonly images: ReadonlyArray<MatchScore['images'][number] & {readonly running: readonly string[] | null}>;
};

/** The diagnosis shown by the `triage` command and the decision tab. */
export type Triage = {
	readonly release: ReleaseReference;
	/** What every screen and command calls the release. */
	readonly state: ReleaseState;
	/** The lock's verdict, `none` when there is no lock. */
	readonly verdict: LockVerdict;
	readonly lock: Lock | null;
	/** Whether the release works. One that does may still have findings, such as drift. */
	readonly observed: Verdict;
	readonly workloads: ReadonlyArray<ResourceReference & Verdict & {readonly isYoung?: true}>;
	readonly findings: readonly Finding[];
	readonly evidence: ReleaseEvidence;
	readonly recommended: Option | null;
	/** Set if nothing visible fails. The changes are riskiest first, and the rollback is offered but not recommended. */
	readonly lastUpgrade: {
		readonly revision: number;
		readonly changes: readonly Change[];
		readonly rollback: Option | null;
	} | null;
	readonly target: Recommendation;
	/** How closely the live resources match each compared revision, newest first. Empty if they were not read. */
	readonly match: readonly RevisionMatch[];
	/**
	 * Counts for the latest revision, or null if live resources were not read. `differs` counts drifted resources,
	 * `folded` ignored differences, and `added` additions made outside Helm.
	 */
	readonly live: {
		readonly objects: number;
		readonly ready: number;
		readonly unread: number;
		readonly differs: number;
		readonly folded: number;
		readonly added: number;
	} | null;
	/** What was checked besides readiness and drift. */
	readonly checked: readonly string[];
	/** Some pods, events or logs could not be read, so finding nothing does not prove health. */
	readonly hasUnreadWorkloads: boolean;
	/** Sentences about the workloads whose verdict is unknown. */
	readonly unproven: readonly string[];
	/** `isImplied` marks what files can never show. */
	readonly unknown: ReadonlyArray<{readonly what: string; readonly verb: string | null; readonly isImplied?: true}>;
};
