import type {StorageDriver} from '../../kubernetes/object-metadata.ts';
import {getApiGroup} from '../../kubernetes/resource-name.ts';
import type {Permission} from '../../kubernetes/types.ts';
import {getStorageResource} from '../../release/record/storage-object.ts';

/**
 * Matches `User "ci" cannot patch resource "deployments/scale" in API group "apps" in the namespace "shop"` or `… at
 * the cluster scope` (verified on Kubernetes 1.37.2).
 */
const rbacDenialPattern =
	/\bUser "(?<user>[^"]+)" cannot (?<verb>\w+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)" (?:in the namespace "(?<namespace>[^"]+)"|at the cluster scope)/u;

/** Extracts the user and missing permission from an RBAC error. Returns null for other text. */
export const parseDeniedPermission = (text: string): (Permission & {readonly user: string}) | null => {
	const {user, verb, resource, group, namespace} =
		rbacDenialPattern.exec(text.replaceAll(/\s+/gu, ' '))?.groups ?? {};
	return user === undefined || verb === undefined || resource === undefined
		? null
		: {
				user,
				verb,
				resource: group === undefined || group === '' ? resource : `${resource}.${group}`,
				namespace: namespace ?? null,
				allowed: false,
				needed: 'rollback',
				without: 'the outcome of the denied operation',
			};
};

/** A permission that has not been checked yet. */
type RequiredPermission = Omit<Permission, 'allowed'>;

/** A kind from the manifest, with the plural resource name that RBAC uses. */
type StoredResource = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly plural: string;
	readonly namespaced: boolean;
};

/** Keeps the permission report readable for charts with many kinds. */
const maxCheckedKinds = 20;

const formatGroupResource = ({apiVersion, plural}: StoredResource): string =>
	getApiGroup(apiVersion) === '' ? plural : `${plural}.${getApiGroup(apiVersion)}`;

/**
 * Lists the permissions needed to diagnose and roll back a release. `kinds` are the distinct kinds in the latest
 * revision.
 */
export const listRequiredPermissions = (
	namespace: string,
	driver: StorageDriver,
	kinds: readonly StoredResource[],
): readonly RequiredPermission[] => {
	const records = getStorageResource(driver);
	const requireForTriage = (
		verb: string,
		resource: string,
		impact: string,
		scope: string | null = namespace,
	): RequiredPermission => ({verb, resource, namespace: scope, needed: 'triage', without: impact});
	const requireForRollback = (
		verb: string,
		resource: string,
		impact: string,
		scope: string | null = namespace,
	): RequiredPermission => ({verb, resource, namespace: scope, needed: 'rollback', without: impact});
	const checkedKinds = kinds.slice(0, maxCheckedKinds);
	return [
		...(driver === 'sql'
			? []
			: [
					requireForTriage('list', records, 'which releases and revisions exist'),
					requireForTriage(
						'get',
						records,
						'what a revision contains and whether its status label is correct',
					),
				]),
		...checkedKinds.map(kind =>
			requireForTriage(
				'get',
				formatGroupResource(kind),
				`whether the ${kind.kind} resources exist, match the manifest and belong to the release`,
				kind.namespaced ? namespace : null,
			),
		),
		requireForTriage('list', 'pods', 'why a resource is not ready, and whether a pod is running Helm'),
		requireForTriage('get', 'pods/log', 'what a failing container last logged'),
		requireForTriage('list', 'events', 'which warning events were recorded'),
		...(driver === 'sql' ? [] : ['create', 'update', 'delete']).map(verb =>
			requireForRollback(verb, records, `whether Helm can ${verb} release records with your credentials`),
		),
		...checkedKinds.map(kind =>
			requireForRollback(
				'patch',
				formatGroupResource(kind),
				`whether Helm can patch ${kind.kind} resources with your credentials`,
				kind.namespaced ? namespace : null,
			),
		),
	];
};

/** Splits a name such as `deployments.apps`, `pods/log` or `secrets` into resource and group at the first dot. */
export const parseGroupResource = (resource: string): {readonly group: string; readonly resource: string} => {
	const [plural = '', ...group] = resource.split('.');
	return {group: group.join('.'), resource: plural};
};

type PolicyRule = {
	readonly apiGroups: readonly string[];
	readonly resources: readonly string[];
	readonly verbs: readonly string[];
};

/** Resources with the same API group and verbs share one rule. */
const buildPolicyRules = (permissions: readonly Permission[]): readonly PolicyRule[] => {
	const parts = Map.groupBy(permissions, ({resource}) => resource)
		.entries()
		.map(([resource, group]) => ({
			...parseGroupResource(resource),
			verbs: [...new Set(group.map(({verb}) => verb))].toSorted(),
		}))
		.toArray();
	return Map.groupBy(parts, ({group, verbs}) => `${group} ${verbs.join(' ')}`)
		.values()
		.map(group => ({
			apiGroups: [group[0]!.group],
			resources: group.map(({resource}) => resource).toSorted(),
			verbs: group[0]!.verbs,
		}))
		.toArray();
};

/** Excludes permissions whose access review gave no answer. */
export const filterDeniedPermissions = (permissions: readonly Permission[]): readonly Permission[] =>
	permissions.filter(({allowed}) => allowed === false);

/**
 * Builds a minimal Role per namespace, and a ClusterRole if needed, that grant the denied permissions. Each is one line
 * of JSON for `kubectl apply -f -`.
 * No binding is generated, because the administrator chooses the subject.
 */
export const buildMinimalRoles = (permissions: readonly Permission[], name: string): readonly string[] => {
	const missing = filterDeniedPermissions(permissions);
	return Map.groupBy(missing, ({namespace}) => namespace)
		.entries()
		.map(([namespace, group]) =>
			JSON.stringify({
				apiVersion: 'rbac.authorization.k8s.io/v1',
				kind: namespace === null ? 'ClusterRole' : 'Role',
				metadata: {name, ...(namespace !== null && {namespace})},
				rules: buildPolicyRules(group),
			}),
		)
		.toArray();
};
