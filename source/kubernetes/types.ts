import type {JsonValue} from '../shared/json.ts';
import type {Result} from '../shared/result.ts';
import type {ObjectPatch, PropagationPolicy, ResourcePatchContent} from './object-patch.ts';
import type {ObjectName} from './resource-name.ts';

/** Identifies the cluster that a plan targets. It is checked before each step, and any change exits with code 7. */
export type ClusterIdentity = {
	readonly context: string | null;
	readonly server: string | null;
	readonly namespace: string;
	/**
	 * The UID of the `kube-system` namespace. Null if reading it is forbidden; the release records' UIDs then identify
	 * the cluster.
	 */
	readonly uid: string | null;
};

/** An RBAC permission and whether the user has it. `without` describes what cannot be determined if it is denied. */
export type Permission = {
	readonly verb: string;
	/** Includes the API group, if any, as in `deployments.apps`. */
	readonly resource: string;
	/** Null for a cluster-scoped resource. */
	readonly namespace: string | null;
	/** Null if the access review gave no answer. */
	readonly allowed: boolean | null;
	readonly needed: 'triage' | 'rollback';
	readonly without: string;
};

/** A kind that the API server serves now. */
export type ServedKind = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly plural: string;
	readonly namespaced: boolean;
	readonly shortNames?: readonly string[];
};

/** The result of API discovery. Kinds in a group that did not respond are unknown, not removed. */
export type Discovery = {
	readonly kinds: readonly ServedKind[];
	/**
	 * Group versions that did not respond, such as `metrics.k8s.io/v1beta1`. This usually means that an aggregated API
	 * server is down.
	 */
	readonly unavailableGroups: readonly string[];
};

/**
 * The result of reading a live resource.
 * - `here`: it exists. `apiVersion` and `kind` are always set. If the requested version is no longer served, another
 * version is returned.
 * - `absent`: it does not exist.
 * - `unseen`: unknown, because the offline input has nothing of that kind and namespace.
 */
export type ResourceLookup =
	| {readonly found: 'here'; readonly value: JsonValue}
	| {readonly found: 'absent'}
	| {readonly found: 'unseen'};

/** Selectors use Kubernetes syntax, such as `a=b,c in (d,e)` or `involvedObject.name=x`. */
export type ListQuery = {
	readonly apiVersion: string;
	readonly kind: string;
	/** Null for all namespaces or a cluster-scoped kind. */
	readonly namespace: string | null;
	readonly labelSelector: string | null;
	readonly fieldSelector: string | null;
	/** The maximum number of resources, or null for no limit. */
	readonly limit: number | null;
};

/** A dry run of the server-side apply that Helm would send. */
export type DryRunQuery = {
	/** The resource from the manifest, including the metadata that Helm adds. */
	readonly object: JsonValue;
	/** Whether to take fields from other field managers, like `--force-conflicts`. */
	readonly force: boolean;
	readonly manager: 'helm';
};

/** One of helm-triage's own writes. `object` is the content of a creation or an update, and else the live resource. */
export type DryRunWrite = {readonly object: JsonValue} & (
	| {readonly operation: 'create' | 'update' | 'delete'}
	| {readonly operation: 'patch'; readonly content: ResourcePatchContent}
);

/** A field that another field manager owns with a different value. */
export type ApplyConflict = {
	/** Empty if the server's message could not be parsed. */
	readonly manager: string;
	readonly subresource: string | null;
	/** Null for Apply operations. The server only reports the version for Update operations. */
	readonly apiVersion: string | null;
	/** As the server prints it: `.spec.replicas`, `.spec.template.spec.containers[name="api"].image`. */
	readonly path: string;
};

/**
 * The result of a server-side apply dry run. A rejection applies only to this resource:
 * - `dry-run-forbidden`: a webhook with side effects prevents dry runs, so the outcome is unknown.
 * - `invalid`: the resource failed validation.
 * - `forbidden`: `verb` names the missing permission, such as `patch deployments.apps`. It is null for a quota or
 * policy denial.
 * - `not-found`: the kind or namespace does not exist.
 */
export type DryRunApplyResult =
	| {readonly kind: 'applied'; readonly value: JsonValue}
	| {readonly kind: 'conflict'; readonly conflicts: readonly ApplyConflict[]; readonly message: string}
	| {
			readonly kind: 'refused';
			readonly code: 'dry-run-forbidden' | 'invalid' | 'forbidden' | 'not-found' | 'other';
			readonly message: string;
			readonly verb: string | null;
	  };

/** Selects a container and how much of the end of its log to read. */
export type LogQuery = {
	readonly namespace: string;
	readonly pod: string;
	readonly container: string;
	/** Whether to read the previous container instance, like `kubectl logs --previous`. */
	readonly previous: boolean;
	readonly lines: number;
	readonly bytes: number;
	/** Starts each line with the time at which it was written, if that is known. */
	readonly timestamps?: boolean;
	/** Reads the oldest lines that the node still has, instead of the newest. */
	readonly fromStart?: boolean;
};

/**
 * An RBAC permission to check. `group` is empty for the core group, `resource` may be a subresource such as `pods/log`,
 * and `namespace` is null for cluster scope.
 */
export type PermissionQuery = {
	readonly verb: string;
	readonly group: string;
	readonly resource: string;
	readonly namespace: string | null;
};

/**
 * Read-only access to everything in the cluster other than release records.
 * The Kubernetes, offline and in-memory implementations share one contract test suite.
 */
export type Cluster = {
	/** Whether an in-memory cluster replaces pods, so that a rollout is worth waiting for. */
	readonly simulatesRollouts?: () => Promise<boolean>;
	/**
	 * Reads the server address and the UID of the `kube-system` namespace, without caching. Both are null for offline
	 * input.
	 */
	readonly identity: (signal: AbortSignal) => Promise<Result<ClusterIdentity>>;
	/**
	 * Runs API discovery without caching, since stale discovery data changes what Helm does. Fails with `not-found` for
	 * offline input that has no discovery data.
	 */
	readonly discover: (signal: AbortSignal) => Promise<Result<Discovery>>;
	/** Returns the API server's version, such as `v1.34.1`. Only a real cluster has one. */
	readonly version?: (signal: AbortSignal) => Promise<Result<string | null>>;
	/**
	 * Reads live resources and returns one result per target, in order, so a `forbidden` error does not affect the
	 * others. The namespace defaults to the session's.
	 */
	readonly read: (
		targets: readonly ObjectName[],
		signal: AbortSignal,
	) => Promise<ReadonlyArray<Result<ResourceLookup>>>;
	/**
	 * Lists resources of one kind, following pagination. A kind that is not served gives an empty list. Errors:
	 * `forbidden`, or `not-found` if the offline input does not cover that kind and namespace.
	 */
	readonly list: (query: ListQuery, signal: AbortSignal) => Promise<Result<readonly JsonValue[]>>;
	/** Runs a server-side apply as a dry run. Fails with `usage` if there is no API server. */
	readonly dryRunApply: (query: DryRunQuery, signal: AbortSignal) => Promise<Result<DryRunApplyResult>>;
	/** Runs a write as a dry run. Absent if there is no API server. */
	readonly dryRunWrite?: (write: DryRunWrite, signal: AbortSignal) => Promise<Result<DryRunApplyResult>>;
	/**
	 * Reads the last lines of a container's log, unredacted and oldest first. Returns null if the pod or container
	 * instance does not exist. Fails with `not-found` for offline input without logs.
	 */
	readonly log: (query: LogQuery, signal: AbortSignal) => Promise<Result<readonly string[] | null>>;
	/**
	 * Checks the user's RBAC permissions without storing anything. Results are in query order, with null for unknown.
	 * Fails with `not-found` for offline input.
	 */
	readonly checkAccess: (
		queries: readonly PermissionQuery[],
		signal: AbortSignal,
	) => Promise<Result<ReadonlyArray<boolean | null>>>;
	/**
	 * Returns the authenticated username, or null if the server does not report it, as older versions do not. Fails
	 * with `not-found` for offline input.
	 */
	readonly whoAmI: (signal: AbortSignal) => Promise<Result<string | null>>;
	/** Returns the groups of the authenticated user, or null if the server does not report them. */
	readonly listGroups?: (signal: AbortSignal) => Promise<Result<readonly string[] | null>>;
};

/**
 * Writes a live resource only if it is unchanged since it was read. `live` is the full resource as `Cluster` returns
 * it.
 * Writes are atomic and cannot be canceled. If a response is lost, the resource is read again to determine the outcome,
 * and an error is returned if that fails too.
 * Errors: `moved` if another client changed, deleted or recreated the resource (nothing is written), `forbidden`,
 * `action-failed` if the API server or a webhook rejects the write, and connection errors.
 */
export type ResourceWriter = {
	/** Creates a resource that does not exist, and returns it. Requires the `create` permission. */
	readonly create: (resource: JsonValue, helmMethod?: ObjectPatch['helmMethod']) => Promise<Result<JsonValue>>;
	/** Sends a JSON patch and returns the updated resource. Requires the `patch` permission. */
	readonly patch: (live: JsonValue, content: ResourcePatchContent) => Promise<Result<JsonValue>>;
	/** Deletes a resource without waiting for its finalizers. Requires the `delete` permission. */
	readonly remove: (live: JsonValue, propagation: PropagationPolicy) => Promise<Result<null>>;
};
