import type {DriftClusterContext} from '../../drift/normalizer.ts';
import {predictApplyMethods, type HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import {isHelmAtLeast} from '../../helm/command.ts';
import type {Release} from '../../helm/types.ts';
import {listWorkloadImages} from '../../kubernetes/workloads.ts';
import type {ManifestChanges} from '../../manifest/objects.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import type {Recommendation} from '../../release/history/rollback-target.ts';
import type {History, Revision} from '../../release/history/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {HelmContext, HelmFacts} from '../plan/context.ts';
import {listHooksForEvents} from '../plan/hooks.ts';
import type {ApplyOptions, PlannedImage, PlannedObject} from '../plan/types.ts';
import type {DryRunResult, LiveHookResource} from './dry-run-result.ts';
import type {UserIdentity} from './permissions.ts';

export type RunningImages = {readonly pods: ReadonlySet<string>; readonly replicaSets: ReadonlySet<string>};

/**
 * Reports whether each image of the target revision is still used in the namespace. Registries are not queried, so this
 * is the only evidence that an image is available. Includes Jobs and CronJobs but not hooks.
 */
export const findImageUsage = (
	target: readonly JsonValue[],
	running: MaybeKnown<RunningImages>,
): readonly PlannedImage[] => {
	const getUsage = (image: string): PlannedImage['seen'] => {
		if (!running.known) {
			return 'unknown';
		}

		const {pods, replicaSets} = running.value;
		if (pods.has(image)) {
			return 'running';
		}

		return replicaSets.has(image) ? 'kept' : 'nowhere';
	};

	return [...new Set(target.flatMap(object => listWorkloadImages(object)))].map(image => ({
		image,
		seen: getUsage(image),
	}));
};

/** The inputs to a rollback plan. Data that could not be read is treated as unknown, never as absent. */
export type ApplyFacts = HelmFacts & {
	readonly to: number;
	/** Set if `to` is a new revision rendered from a chart instead of a stored one. */
	readonly rendered?: {readonly operation: 'upgrade' | 'install'; readonly release: Release | null};
	/** Why the target revision was chosen, or null if the user specified it. */
	readonly recommendation: Recommendation | null;
	/** The manifest of the latest revision that Helm can read. */
	readonly current: readonly ManifestDocument[];
	readonly target: readonly ManifestDocument[];
	/** The manifests of the target revision's rollback hooks. */
	readonly hooks: readonly ManifestDocument[];
	/** The CRDs in the chart's `crds/`, if `--apply-crds` or an install applies them. */
	readonly crds?: readonly PlannedObject[];
	/** Server-side dry-run results, keyed by address. Empty if no dry run was made. */
	readonly dryRunResult: ReadonlyMap<string, DryRunResult>;
	/** Hook resources that an earlier run may have left behind, keyed by address. Empty if not checked. */
	readonly hookObjects: ReadonlyMap<string, LiveHookResource>;
	readonly clusterContext: DriftClusterContext;
	/** Container images in use in the release namespace. */
	readonly running: MaybeKnown<RunningImages>;
	readonly request: ApplyOptions;
	/** Why some of the plan's own writes would fail. */
	readonly writeBlockers?: readonly Blocker[];
	/** Read only for a recreation. */
	readonly user?: UserIdentity;
};

/** If several records have this revision number, prefers the one that Helm would read. */
export const findStoredRevision = (history: History, number: number | null): Revision | null =>
	number === null
		? null
		: (getRevisionByNumber(history, number) ?? history.revisions.find(({revision}) => revision === number) ?? null);

/** Returns the record with the highest revision number, even if Helm cannot decode it. */
export const findNewestRecord = (history: History): Revision | null =>
	history.revisions
		.filter(({record}) => (record.decoded?.helm2 ?? null) === null)
		.toSorted((a, b) => (b.revision ?? -1) - (a.revision ?? -1))[0] ?? null;

/**
 * Derives the apply method from the target revision and the installed Helm version. Without a Helm binary, assumes the
 * major version that wrote the target.
 */
export const getApplyMethod = ({helm, history, to, rendered}: BaseApplyFacts): HelmApplyMethod => {
	if (rendered?.operation === 'install') {
		return isHelmAtLeast(helm, 4, 0) ? 'ssa' : 'csa';
	}

	// An upgrade keeps the method of the latest revision.
	const target = findStoredRevision(history, rendered ? history.helmView.last : to)?.applyMethod ?? null;
	const {rollback} = predictApplyMethods({
		major: helm?.major ?? (target === 'ssa' ? 4 : null),
		last: null,
		deployed: null,
		target,
	});
	return rollback.method ?? 'csa';
};

type OperationFacts = Pick<ApplyFacts, 'history' | 'to' | 'rendered'>;

export const getOperation = ({rendered}: Pick<ApplyFacts, 'rendered'>): 'rollback' | 'upgrade' | 'install' =>
	rendered?.operation ?? 'rollback';

export const findStoredRelease = (history: History, number: number | null): Release | null =>
	findStoredRevision(history, number)?.record.decoded?.release ?? null;

export const getTargetRelease = ({history, to, rendered}: OperationFacts): Release | null =>
	rendered ? rendered.release : findStoredRelease(history, to);

/** A plain rollback stays pending if a hook or manifest fails. A sequenced one (HIP-0025) records the failure. */
export const isSequencedRollback = (facts: OperationFacts & Pick<ApplyFacts, 'helm'>): boolean =>
	!facts.rendered && facts.helm?.orderedWait === true && getTargetRelease(facts)?.sequenced === true;

/** Returns the revision from which Helm computes patches and deletions. */
export const getBaseRevision = (facts: OperationFacts): number | null => {
	const {last, deployed} = facts.history.helmView;
	return {rollback: last, upgrade: deployed ?? last, install: null}[getOperation(facts)];
};

export const listTargetHooks = (facts: OperationFacts): ReturnType<typeof listHooksForEvents> =>
	listHooksForEvents(getTargetRelease(facts), [`pre-${getOperation(facts)}`, `post-${getOperation(facts)}`]);

/** The facts that are known before any manifest is read. */
export type BaseApplyFacts = HelmContext & Pick<ApplyFacts, 'to' | 'rendered' | 'recommendation' | 'request'>;

export type ApplyCheck = (
	facts: ApplyFacts,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
) => readonly Blocker[];
