import {whyNoCommand} from '../command/command.ts';
import type {Surroundings} from '../drift/fold.ts';
import {plannedMethods} from '../drift/next/method.ts';
import type {WriteMethod} from '../drift/next/types.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {HelmFound} from '../helm/found.ts';
import {revisionByNumber} from '../ledger/believed.ts';
import type {History, Lock, ReleaseReference, Revision} from '../ledger/types.ts';
import type {KindScope} from '../manifest/address.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {Owner} from '../ownership/types.ts';
import type {Policy} from '../policy/policy.ts';
import type {ReleasePolicies} from '../policy/types.ts';
import type {Known} from '../problem/known.ts';
import type {Problem} from '../problem/problem.ts';
import type {JsonValue} from '../record/types.ts';
import type {Recommendation} from '../runbook/types.ts';
import {stripControl} from '../text/sanitise.ts';
import type {Protection} from './protected.ts';
import type {RunningImages} from './rehearsal/images.ts';
import type {FoundHookObject, TriedWrite} from './rehearsal/tried.ts';

/** An RBAC permission that the user lacks. A null `address` refers to the release records. */
export type DeniedRight = {readonly verb: 'create' | 'update' | 'delete'; readonly address: string | null};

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
	readonly owners: readonly Owner[];
	readonly helm: HelmFound | null;
	/** The error from locating the Helm binary. Null if it was found or not searched for. */
	readonly helmProblem: Problem | null;
	readonly cluster: ClusterIdentity;
	/** Helm connection flags other than context and namespace. */
	readonly helmFlags: readonly string[];
	/** Uncached API discovery results. `unanswered` lists the group versions that did not respond. */
	readonly served: Known<{readonly kinds: readonly KindScope[]; readonly unanswered: readonly string[]}>;
	/** The manifest of the latest revision that Helm can read. */
	readonly current: readonly ManifestDocument[];
	readonly target: readonly ManifestDocument[];
	/** The manifests of the target revision's rollback hooks. */
	readonly hooks: readonly ManifestDocument[];
	/** Live resources of both manifests, keyed by address. Null means that the resource does not exist. */
	readonly live: ReadonlyMap<string, Known<JsonValue>>;
	/** Server-side dry-run results, keyed by address. Empty if no dry run was made. */
	readonly tried: ReadonlyMap<string, TriedWrite>;
	/** Hook resources that an earlier run may have left behind, keyed by address. Empty if not checked. */
	readonly hookObjects: ReadonlyMap<string, FoundHookObject>;
	/** Permissions that the rollback needs and the API server denies. */
	readonly denied: readonly DeniedRight[];
	readonly surroundings: Surroundings;
	/** Container images in use in the release namespace. */
	readonly running: Known<RunningImages>;
	readonly policy: Policy;
	/** The config file settings from which `policy` was resolved. */
	readonly policies: ReleasePolicies;
	readonly acknowledge: readonly string[];
	/** Determines which contexts and namespaces need an extra confirmation. */
	readonly protection: Protection;
	readonly world: 'cluster' | 'folder' | 'demo';
	readonly readOnly: boolean;
};

/** If several records have this revision number, prefers the one that Helm would read. */
export const revisionOf = (history: History, number: number | null): Revision | null => number === null
	? null
	: revisionByNumber(history, number) ?? history.revisions.find(({revision}) => revision === number) ?? null;

/** Returns the record with the highest revision number, even if Helm cannot decode it. */
export const newestOf = (history: History): Revision | null => history.revisions
	.filter(({record}) => (record.decoded?.helm2 ?? null) === null)
	.toSorted((a, b) => (b.revision ?? -1) - (a.revision ?? -1))[0] ?? null;

/** Returns why the names or flags cannot be used in a Helm command, or null if they are valid. */
export const whyNoRollback = ({release, cluster, helmFlags}: Pick<RollbackFacts, 'release' | 'cluster' | 'helmFlags'>): string | null => whyNoCommand({release: release.name, namespace: cluster.namespace, context: cluster.context})
	?? (helmFlags.some(flag => stripControl(flag, 'mark') !== flag) ? 'a connection flag contains a control character' : null);

/**
 * Derives the apply method from the target revision and the installed Helm version. Without a Helm binary, assumes the
 * major version that wrote the target.
 */
export const methodOf = ({helm, history, to}: Pick<RollbackFacts, 'helm' | 'history' | 'to'>): WriteMethod => {
	const target = revisionOf(history, to)?.applyMethod ?? null;
	const {rollback} = plannedMethods({
		major: helm?.major ?? (target === 'ssa' ? 4 : null),
		last: null,
		deployed: null,
		target,
	});
	return rollback.method ?? 'csa';
};
