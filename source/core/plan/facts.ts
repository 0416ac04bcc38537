import {validateCommandTarget} from '../command/command.ts';
import type {DriftClusterContext} from '../drift/fold.ts';
import {predictApplyMethods} from '../drift/next/method.ts';
import type {HelmApplyMethod} from '../drift/next/types.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {HelmBinary} from '../helm/found.ts';
import {getRevisionByNumber} from '../ledger/believed.ts';
import type {History, Lock, ReleaseReference, Revision} from '../ledger/types.ts';
import type {KindScope} from '../manifest/address.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {ExternalOwner} from '../ownership/types.ts';
import type {Policy} from '../policy/policy.ts';
import type {ReleasePolicies} from '../policy/types.ts';
import type {MaybeKnown} from '../problem/known.ts';
import type {AppError} from '../problem/problem.ts';
import type {JsonValue} from '../record/types.ts';
import type {Recommendation} from '../runbook/types.ts';
import {stripControlCharacters} from '../text/sanitise.ts';
import type {ProtectionConfig} from './protected.ts';
import type {RunningImages} from './rehearsal/images.ts';
import type {LiveHookResource, DryRunResult} from './rehearsal/tried.ts';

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
export const findStoredRevision = (history: History, number: number | null): Revision | null => number === null
	? null
	: getRevisionByNumber(history, number) ?? history.revisions.find(({revision}) => revision === number) ?? null;

/** Returns the record with the highest revision number, even if Helm cannot decode it. */
export const findNewestRecord = (history: History): Revision | null => history.revisions
	.filter(({record}) => (record.decoded?.helm2 ?? null) === null)
	.toSorted((a, b) => (b.revision ?? -1) - (a.revision ?? -1))[0] ?? null;

/** Returns why the names or flags cannot be used in a Helm command, or null if they are valid. */
export const validateRollbackArguments = ({release, cluster, helmFlags}: Pick<RollbackFacts, 'release' | 'cluster' | 'helmFlags'>): string | null => validateCommandTarget({release: release.name, namespace: cluster.namespace, context: cluster.context})
	?? (helmFlags.some(flag => stripControlCharacters(flag, 'mark') !== flag) ? 'a connection flag contains a control character' : null);

/**
 * Derives the apply method from the target revision and the installed Helm version. Without a Helm binary, assumes the
 * major version that wrote the target.
 */
export const getRollbackApplyMethod = ({helm, history, to}: Pick<RollbackFacts, 'helm' | 'history' | 'to'>): HelmApplyMethod => {
	const target = findStoredRevision(history, to)?.applyMethod ?? null;
	const {rollback} = predictApplyMethods({
		major: helm?.major ?? (target === 'ssa' ? 4 : null),
		last: null,
		deployed: null,
		target,
	});
	return rollback.method ?? 'csa';
};
