import type {Policy, ReleasePolicies} from '../../config/policy.ts';
import type {ProtectionConfig} from '../../config/protected.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {validateCommandTarget} from '../../helm/command.ts';
import type {HelmBinary} from '../../helm/types.ts';
import type {ClusterIdentity} from '../../kubernetes/types.ts';
import type {KindScope} from '../../manifest/address.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import type {History, Lock, ReleaseReference} from '../../release/history/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {AppError, MaybeKnown} from '../../shared/result.ts';
import {stripControlCharacters} from '../../shared/safe-text.ts';
import type {ExternalOwner} from '../../triage/owners.ts';
import type {UnfinishedHelmRun} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';

/** What every plan that runs Helm knows before it reads a manifest. */
export type HelmContext = {
	readonly release: ReleaseReference;
	readonly history: History;
	readonly cluster: ClusterIdentity;
	readonly lock: Lock | null;
	readonly localRun?: MaybeKnown<UnfinishedHelmRun | null> | undefined;
	/** The reason given with `--client-dead` to assert that the Helm client holding the lock has exited. */
	readonly clientDead: string | null;
	/** Server time, milliseconds since the epoch. */
	readonly now: number | null;
	/** Age in seconds after which a lock counts as stale. */
	readonly staleAfter: number;
	readonly owners: readonly ExternalOwner[];
	readonly gitops?: Facts['gitops'] | undefined;
	readonly helm: HelmBinary | null;
	/** The error from locating the Helm binary. Null if it was found or not searched for. */
	readonly helmProblem: AppError | null;
	/** Helm connection flags other than context and namespace. */
	readonly helmFlags: readonly string[];
	readonly policy: Policy;
	/** The config file settings from which `policy` was resolved. */
	readonly policies: ReleasePolicies;
	readonly acknowledge: readonly string[];
	/** Determines which contexts and namespaces need an extra confirmation. */
	readonly protection: ProtectionConfig;
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly readOnly: boolean;
};

/** An RBAC permission that the user lacks. A null `address` refers to the release records. */
export type DeniedPermission = {readonly verb: 'create' | 'update' | 'delete'; readonly address: string | null};

export type HelmFacts = HelmContext & {
	/** Uncached API discovery results. */
	readonly served: MaybeKnown<{readonly kinds: readonly KindScope[]; readonly unavailableGroups: readonly string[]}>;
	/** The release's live resources, keyed by address. Null means that the resource does not exist. */
	readonly live: ReadonlyMap<string, MaybeKnown<JsonValue>>;
	/** Resources outside the manifests, such as pods, claims and the objects of a CRD. */
	readonly related: RelatedLookup;
	readonly denied: readonly DeniedPermission[];
};

export const isDenied = ({denied}: HelmFacts, verb: DeniedPermission['verb'], address: string | null): boolean =>
	denied.some(permission => permission.verb === verb && permission.address === address);

export type ReleaseOwner = Pick<HelmContext, 'release'> & {readonly cluster: Pick<ClusterIdentity, 'namespace'>};

/** Returns `NAMESPACE/NAME` as the ownership annotations of the release's resources give it. */
export const getOwnerName = ({cluster, release}: ReleaseOwner): string =>
	`${release.targetNamespace ?? cluster.namespace}/${release.name}`;

export const resolveResources = (
	{cluster, served}: Pick<HelmFacts, 'cluster' | 'served'>,
	documents: readonly ManifestDocument[],
): readonly ManifestObject[] =>
	resolveManifestObjects(documents, cluster.namespace, served.known ? served.value.kinds : null);

/** Returns why the names or flags cannot be used in a Helm command, or null if they are valid. */
export const validateHelmArguments = ({release, cluster, helmFlags}: HelmContext): string | null =>
	validateCommandTarget({release: release.name, namespace: cluster.namespace, context: cluster.context}) ??
	(helmFlags.some(flag => stripControlCharacters(flag, 'mark') !== flag)
		? 'a connection flag contains a control character'
		: null);

/** Returns null if the resource does not exist or was not read. */
export const getKnownResource = (found: MaybeKnown<JsonValue> | undefined): JsonValue =>
	found?.known === true ? found.value : null;

/** A resource that was not read is not known to be absent. */
export const isAbsent = (found: MaybeKnown<JsonValue> | undefined): boolean =>
	found?.known === true && found.value === null;

/** Keeps the last item with each key, in the position of the first. */
export const keepLast = <T>(items: readonly T[], getKey: (item: T) => string): readonly T[] => [
	...new Map(items.map(item => [getKey(item), item])).values(),
];
