import type {Policy, ReleasePolicies} from '../../config/policy.ts';
import type {ProtectionConfig} from '../../config/protected.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import type {DriftClusterContext} from '../../drift/normalize/types.ts';
import {predictApplyMethods, type HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import {getPodSpecPath} from '../../drift/predict/documents.ts';
import {isHelmAtLeast, validateCommandTarget} from '../../helm/command.ts';
import type {HelmBinary, Release} from '../../helm/types.ts';
import type {ClusterIdentity} from '../../kubernetes/types.ts';
import type {KindScope} from '../../manifest/address.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import type {Recommendation} from '../../release/history/rollback-target.ts';
import type {History, Lock, ReleaseReference, Revision} from '../../release/history/types.ts';
import {lookupField, lookupSegment} from '../../shared/field-path.ts';
import {isList, type JsonValue} from '../../shared/json.ts';
import type {AppError, MaybeKnown} from '../../shared/result.ts';
import {stripControlCharacters} from '../../shared/safe-text.ts';
import type {ExternalOwner} from '../../triage/ownership/owner.ts';
import type {PlannedImage} from '../plan/types.ts';
import type {DryRunResult, LiveHookResource} from '../preflight/dry-run-result.ts';
import {listHooksForEvents} from '../plan/hooks.ts';

/** Images used by a namespace's pods and ReplicaSets. */
export type RunningImages = {readonly pods: ReadonlySet<string>; readonly replicaSets: ReadonlySet<string>};

/** Includes init containers. */
export const listWorkloadImages = (object: JsonValue): readonly string[] => {
	const spec = getPodSpecPath(object);
	return spec === null
		? []
		: ['initContainers', 'containers'].flatMap(list => {
				const found = lookupField(object, [...spec, list])?.value ?? null;
				return isList(found)
					? found
							.map(container => lookupSegment(container, 'image')?.value ?? null)
							.filter(image => typeof image === 'string')
					: [];
			});
};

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

/** An RBAC permission that the user lacks. A null `address` refers to the release records. */
export type DeniedRollbackPermission = {readonly verb: 'create' | 'update' | 'delete'; readonly address: string | null};

/** The inputs to a rollback plan. Data that could not be read is treated as unknown, never as absent. */
export type RollbackFacts = {
	readonly release: ReleaseReference;
	readonly history: History;
	readonly lock: Lock | null;
	/** The reason given with `--client-dead` to assert that the Helm client holding the lock has exited. */
	readonly clientDead: string | null;
	/** Server time, milliseconds since the epoch. */
	readonly now: number | null;
	/** Age in seconds after which a lock counts as stale. */
	readonly staleAfter: number;
	readonly to: number;
	/** Set if `to` is a new revision rendered from a chart instead of a stored one. */
	readonly rendered?: {readonly operation: 'upgrade' | 'install'; readonly release: Release | null};
	/** Why the target revision was chosen, or null if the user specified it. */
	readonly recommendation: Recommendation | null;
	readonly owners: readonly ExternalOwner[];
	readonly helm: HelmBinary | null;
	/** The error from locating the Helm binary. Null if it was found or not searched for. */
	readonly helmProblem: AppError | null;
	readonly cluster: ClusterIdentity;
	/** Helm connection flags other than context and namespace. */
	readonly helmFlags: readonly string[];
	/** Uncached API discovery results. `unanswered` lists the group versions that did not respond. */
	readonly served: MaybeKnown<{readonly kinds: readonly KindScope[]; readonly unavailableGroups: readonly string[]}>;
	/** The manifest of the latest revision that Helm can read. */
	readonly current: readonly ManifestDocument[];
	readonly target: readonly ManifestDocument[];
	/** The manifests of the target revision's rollback hooks. */
	readonly hooks: readonly ManifestDocument[];
	/** Live resources of both manifests, keyed by address. Null means that the resource does not exist. */
	readonly live: ReadonlyMap<string, MaybeKnown<JsonValue>>;
	/** Server-side dry-run results, keyed by address. Empty if no dry run was made. */
	readonly dryRunResult: ReadonlyMap<string, DryRunResult>;
	/** Hook resources that an earlier run may have left behind, keyed by address. Empty if not checked. */
	readonly hookObjects: ReadonlyMap<string, LiveHookResource>;
	/** Permissions that the rollback needs and the API server denies. */
	readonly denied: readonly DeniedRollbackPermission[];
	readonly clusterContext: DriftClusterContext;
	/** Container images in use in the release namespace. */
	readonly running: MaybeKnown<RunningImages>;
	/** Resources outside the manifests, such as pods, claims and the objects of a CRD. */
	readonly related: RelatedLookup;
	/** Leaves pod deletions and restarts out of the plan. */
	readonly keepPods?: boolean;
	/** The addresses of pods and workloads that the user may not delete or restart. */
	readonly deniedPodWrites?: ReadonlyArray<string | null>;
	readonly policy: Policy;
	/** The config file settings from which `policy` was resolved. */
	readonly policies: ReleasePolicies;
	readonly acknowledge: readonly string[];
	/** Determines which contexts and namespaces need an extra confirmation. */
	readonly protection: ProtectionConfig;
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly readOnly: boolean;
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

/** Returns why the names or flags cannot be used in a Helm command, or null if they are valid. */
export const validateRollbackArguments = ({
	release,
	cluster,
	helmFlags,
}: Pick<RollbackFacts, 'release' | 'cluster' | 'helmFlags'>): string | null =>
	validateCommandTarget({release: release.name, namespace: cluster.namespace, context: cluster.context}) ??
	(helmFlags.some(flag => stripControlCharacters(flag, 'mark') !== flag)
		? 'a connection flag contains a control character'
		: null);

/**
 * Derives the apply method from the target revision and the installed Helm version. Without a Helm binary, assumes the
 * major version that wrote the target.
 */
export const getRollbackApplyMethod = ({
	helm,
	history,
	to,
	rendered,
}: Pick<RollbackFacts, 'helm' | 'history' | 'to' | 'rendered'>): HelmApplyMethod => {
	if (rendered?.operation === 'install') {
		return isHelmAtLeast(helm, 4, 0) ? 'ssa' : 'csa';
	}

	// An upgrade keeps the method of the latest revision.
	const target = findStoredRevision(history, rendered ? history.believed.last : to)?.applyMethod ?? null;
	const {rollback} = predictApplyMethods({
		major: helm?.major ?? (target === 'ssa' ? 4 : null),
		last: null,
		deployed: null,
		target,
	});
	return rollback.method ?? 'csa';
};

type OperationFacts = Pick<RollbackFacts, 'history' | 'to' | 'rendered'>;

export const getOperation = ({rendered}: Pick<RollbackFacts, 'rendered'>): 'rollback' | 'upgrade' | 'install' =>
	rendered?.operation ?? 'rollback';

export const findStoredRelease = (history: History, number: number | null): Release | null =>
	findStoredRevision(history, number)?.record.decoded?.release ?? null;

export const getTargetRelease = ({history, to, rendered}: OperationFacts): Release | null =>
	rendered ? rendered.release : findStoredRelease(history, to);

/** A plain rollback stays pending if a hook or manifest fails. A sequenced one (HIP-0025) records the failure. */
export const isSequencedRollback = (facts: OperationFacts & Pick<RollbackFacts, 'helm'>): boolean =>
	!facts.rendered && facts.helm?.orderedWait === true && getTargetRelease(facts)?.sequenced === true;

/** Returns the revision from which Helm computes patches and deletions. */
export const getBaseRevision = (facts: OperationFacts): number | null => {
	const {last, deployed} = facts.history.believed;
	return {rollback: last, upgrade: deployed ?? last, install: null}[getOperation(facts)];
};

export const listTargetHooks = (facts: OperationFacts): ReturnType<typeof listHooksForEvents> =>
	listHooksForEvents(getTargetRelease(facts), [`pre-${getOperation(facts)}`, `post-${getOperation(facts)}`]);

/** The facts that are known before any manifest is read. */
export type BaseRollbackFacts = Omit<
	RollbackFacts,
	| 'current'
	| 'target'
	| 'hooks'
	| 'served'
	| 'live'
	| 'dryRunResult'
	| 'hookObjects'
	| 'denied'
	| 'clusterContext'
	| 'running'
	| 'related'
>;
