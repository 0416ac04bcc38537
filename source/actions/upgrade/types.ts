import type {Blocker} from '../plan/blocker.ts';
import type {ChartFiles, HelmInputs, Release} from '../../helm/types.ts';
import type {Mapping} from '../../shared/json.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import type {ApplyOptions, Plan, PlannedValue} from '../plan/types.ts';
import type {Policy} from '../../config/policy.ts';
import type {ServedKind} from '../../kubernetes/types.ts';
import type {CachedSession} from '../../session/types.ts';
import type {BaseApplyFacts} from '../preflight/apply-facts.ts';
import type {Subchart} from '../../values/subcharts.ts';

export type RenderContext = {
	readonly session: CachedSession;
	readonly facts: BaseApplyFacts;
	readonly signal: AbortSignal;
	/** Kinds that Helm's dry run must not check, because the plan changes their CRD first. */
	readonly pendingKinds?: readonly ServedKind[];
};

/** The whole chart is kept in memory, so that Helm deploys the same files that it rendered. */
export type SelectedChart = {
	readonly files: ChartFiles;
	/** `search` is a complete copy of the stored chart, already verified against the stored manifest. */
	readonly origin: 'record' | 'search' | 'user';
	/** What messages call it, unless it is from the record. */
	readonly source?: string;
	/** The subcharts that are empty in `files`. */
	readonly stubs?: readonly Subchart[];
};

export type UpgradeRequest = ApplyOptions & {
	readonly kind: 'upgrade';
	readonly set?: readonly string[];
	readonly setString?: readonly string[];
	readonly unset?: readonly string[];
	readonly valueFiles?: readonly string[];
	readonly valuesFrom?: number | null;
	/** Starts from no values instead of those of the latest revision. */
	readonly resetValues?: boolean;
	/** Opens the values in the user's editor. */
	readonly edit?: boolean;
	/** The result of all of the above, once known, and the latest revision at that time. */
	readonly resolved?: {readonly values: Mapping; readonly revision: number | null};
	/** Defaults to the chart stored in the latest revision. */
	readonly chart?: string | null;
	readonly version?: string | null;
	readonly dependencyUpdate?: boolean;
	/** Allows a download from the configured repositories if the stored chart lacks subcharts. */
	readonly downloadChart?: boolean;
	readonly skipSchemaValidation?: boolean;
	readonly install?: boolean;
	/** Applies the CRDs in the chart's `crds/` first. */
	readonly applyCrds?: boolean;
	/** The resources to adopt first, as the user named them. */
	readonly adopt?: readonly string[];
};

/** Writes that precede Helm, with their part of the preview. */
export type Preparation = Required<Pick<Plan, 'steps' | 'objects' | 'warnings' | 'notes'>> & {
	readonly blockers: readonly Blocker[];
	/** The kinds whose CRD these writes create or update. */
	readonly kinds: readonly ServedKind[];
};

export const noPreparation: Preparation = {steps: [], objects: [], blockers: [], warnings: [], notes: [], kinds: []};

/** What rendering the chart showed. */
export type UpgradePreview = {
	readonly inputs: HelmInputs;
	readonly chartSource?: string | undefined;
	/** Null if a blocker prevented rendering. */
	readonly release: Release | null;
	/** The flags that affect rendering. */
	readonly flags: readonly string[];
	readonly blockers: readonly Blocker[];
	readonly warnings: readonly string[];
	/** The keys of the values that have no effect. */
	readonly ignored: readonly string[];
	/** Compares two renders of the same inputs, resource by resource. */
	readonly repeated: readonly ObjectDiff[];
	/** Compares the latest revision with the new one. */
	readonly changes: readonly ObjectDiff[];
	readonly crds: Preparation;
};

export type UpgradePlan = Plan & {
	readonly action: 'upgrade' | 'install';
	readonly to: number;
	readonly policy: Policy;
	readonly values: readonly PlannedValue[];
	/** Unredacted. */
	readonly inputs: HelmInputs;
	/** Rebuilds this plan without reading standard input or opening the editor again. */
	readonly resolvedRequest: UpgradeRequest;
	/** The action to run if Helm fails. */
	readonly recovery: {readonly kind: 'rollback'; readonly to: number} | {readonly kind: 'uninstall'} | null;
	/** Null if the chart renders differently each time, or may do so once its CRDs are applied. */
	readonly expectedManifest: string | null;
};
