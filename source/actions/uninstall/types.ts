import type {Policy} from '../../config/policy.ts';
import {isHelmAtLeast} from '../../helm/command.ts';
import type {Release, Hook} from '../../helm/types.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import type {NamespaceState} from '../../triage/queries.ts';
import type {HelmOutcome} from '../execute/helm-outcome.ts';
import type {Plan} from '../plan/types.ts';
import type {DryRunResult} from '../preflight/dry-run-result.ts';
import type {HelmFacts} from '../plan/context.ts';
import type {ControllerSearchResult} from '../preflight/finalizer-controller.ts';

/** The inputs to an uninstall plan. Data that could not be read is treated as unknown, never as absent. */
export type UninstallFacts = HelmFacts & {
	/** The manifest of the latest revision that Helm can read. */
	readonly documents: readonly ManifestDocument[];
	/** That revision's hooks, each with its documents. */
	readonly hooks: ReadonlyArray<{readonly hook: Hook; readonly documents: readonly ManifestDocument[]}>;
	/** Names of the CRDs in the chart's `crds/` directory, which an uninstall never deletes. */
	readonly crds: readonly string[];
	/**
	 * Dry-run results for hooks whose resources already exist, keyed by address. Empty unless Helm uses server-side
	 * apply.
	 */
	readonly hookDryRuns: ReadonlyMap<string, DryRunResult>;
	/** Other releases in each namespace to be deleted, keyed by namespace. Null if they cannot be listed. */
	readonly releasesIn: ReadonlyMap<string, readonly string[] | null>;
	/** Likely controllers for the third-party finalizers on resources to be deleted, keyed by `getFinalizerKey`. */
	readonly controllers: ReadonlyMap<string, ControllerSearchResult>;
	/** The release namespace, or null if it does not exist. */
	readonly home: MaybeKnown<NamespaceState | null>;
	/** Releases that depend on this one according to the config file and will stay installed. */
	readonly dependents: readonly DependentRelease[];
	readonly keepHistory: boolean;
};

/** `seen` is false if the release's existence could not be verified. */
export type DependentRelease = {readonly release: string; readonly seen: boolean};

export const getFinalizerKey = (address: string, finalizer: string): string => `${address} ${finalizer}`;

/** Helm uninstalls the latest revision that it can decode. Returns null if the record could not be read. */
export const getReleaseToUninstall = (facts: Pick<UninstallFacts, 'history'>): Release | null =>
	getLastRevision(facts.history)?.record.decoded?.release ?? null;

/**
 * For a release already uninstalled with `--keep-history`, Helm deletes no resources and runs no hooks (verified on
 * Helm 3.22.0 and 4.3.1).
 */
export const isAlreadyUninstalled = (facts: Pick<UninstallFacts, 'history'>): boolean =>
	getLastRevision(facts.history)?.status === 'uninstalled';

/**
 * Helm 4.3 and later check ownership before deleting a resource (verified on 4.3.1; 3.22.0 deletes by name). Without a
 * Helm binary, assumes the older, more destructive behavior.
 */
export const skipsUnownedResources = ({helm}: Pick<UninstallFacts, 'helm'>): boolean => isHelmAtLeast(helm, 4, 3);

/** A plan in which Helm deletes the resources of the latest readable revision and the release records. */
export type UninstallPlan = Plan & {
	readonly action: 'uninstall';
	readonly to: null;
	readonly policy: Policy;
	/** Keep the release records and mark the latest one `uninstalled`. */
	readonly keepHistory: boolean;
};

export type UninstallOutcome = HelmOutcome<UninstallPlan>;

/** A plan that cancels an interrupted uninstall by editing the latest release record. */
export type CancelUninstallPlan = Plan & {readonly action: 'uninstall'; readonly to: null; readonly policy: null};

export const isCancelUninstallPlan = (plan: Plan): plan is CancelUninstallPlan =>
	plan.action === 'uninstall' && plan.policy === null;
