import type {StorageDriver} from '../../kubernetes/object-metadata.ts';
import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, PermissionQuery, ServedKind} from '../../kubernetes/types.ts';
import {getStorageResource} from '../../release/record/storage-object.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import type {Session} from '../../session/types.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import type {DeniedRollbackPermission, RollbackFacts} from '../rollback/facts.ts';
import type {Blocker} from './blocker.ts';

type MissingRightsServedKind = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly plural: string;
	readonly namespaced: boolean;
};

/** The access review attributes for one direct write, and the address of its target. */
type WritePermission = {
	readonly verb: string;
	readonly group: string;
	readonly resource: string;
	readonly namespace: string | null;
	readonly object: string;
};

/** Like Helm, helm-triage replaces the whole record, so a change needs `update` rather than `patch`. */
const recordVerbs = {create: 'create', patch: 'update', delete: 'delete'} as const;

const getPatchPermission = (
	patch: PlannedPatch,
	{driver, namespace}: {readonly driver: StorageDriver; readonly namespace: string},
	kinds: readonly MissingRightsServedKind[],
): WritePermission | null => {
	if (patch.subject === 'record') {
		return driver === 'sql'
			? null
			: {
					verb: recordVerbs[patch.operation],
					group: '',
					resource: getStorageResource(driver),
					namespace,
					object: patch.object,
				};
	}

	const {apiVersion, kind, namespace: targetNamespace}: ObjectName = patch.target;
	const matchingKinds = kinds.filter(
		entry => entry.kind === kind && getApiGroup(entry.apiVersion) === getApiGroup(apiVersion),
	);
	const found = matchingKinds.find(entry => entry.apiVersion === apiVersion) ?? matchingKinds[0];
	return found === undefined
		? null
		: {
				verb: patch.operation,
				group: getApiGroup(apiVersion),
				resource: found.plural,
				namespace: found.namespaced ? targetNamespace : null,
				object: patch.object,
			};
};

/** Returns one permission per write. Kinds missing from `kinds` (API discovery) cannot be checked and are omitted. */
const listWritePermissions = (
	steps: readonly PlanStep[],
	release: {readonly driver: StorageDriver; readonly namespace: string},
	kinds: readonly MissingRightsServedKind[],
): readonly WritePermission[] =>
	steps
		.flatMap(({patch}) => (patch === null ? [] : [getPatchPermission(patch, release, kinds)]))
		.filter(permission => permission !== null)
		// Planning only lists pods, but each one is read again before it is deleted.
		.flatMap<WritePermission>(permission =>
			permission.resource === 'pods' ? [permission, {...permission, verb: 'get'}] : [permission],
		);

const createPermissionBlocker = ({verb, group, resource, namespace, object}: WritePermission): Blocker => ({
	code: 'may-not-write',
	message:
		`You lack permission to ${verb} ${resource}${group === '' ? '' : `.${group}`}` +
		`${namespace === null ? '' : ` in ${namespace}`}, which this plan requires.`,
	object,
});

/** A manifest or hook resource that Helm will create or delete. */
export type ResourceOperation = {
	readonly address: string;
	readonly apiVersion: string;
	readonly kind: string;
	readonly verb: 'create' | 'delete';
};

/** The operations that Helm will perform on resources and on the release records in `namespace`. */
type HelmOperations = {
	readonly objects: readonly ResourceOperation[];
	readonly records: ReadonlyArray<DeniedRollbackPermission['verb']>;
	readonly driver: RollbackFacts['release']['driver'];
	readonly namespace: string;
};

type HelmAccessCheck = DeniedRollbackPermission & {readonly right: PermissionQuery};

const buildResourceAccessChecks = (
	{address, apiVersion, kind, verb}: ResourceOperation,
	served: readonly ServedKind[],
): readonly HelmAccessCheck[] => {
	const found = served.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
	return found === undefined
		? []
		: [
				{
					verb,
					address,
					right: {
						verb,
						group: getApiGroup(apiVersion),
						resource: found.plural,
						namespace: found.namespaced ? (address.split('/').at(-2) ?? '') : null,
					},
				},
			];
};

const buildRecordAccessChecks = ({records, driver, namespace}: HelmOperations): readonly HelmAccessCheck[] =>
	(driver === 'sql' ? [] : records).map(verb => ({
		verb,
		address: null,
		right: {verb, group: '', resource: getStorageResource(driver), namespace},
	}));

/**
 * Returns the RBAC permissions that Helm needs and the user lacks. Each is checked once. A failed access review does
 * not count as a denial.
 */
export const findMissingHelmPermissions = async (
	cluster: Cluster,
	operations: HelmOperations,
	served: RollbackFacts['served'],
	signal: AbortSignal,
): Promise<readonly DeniedRollbackPermission[]> => {
	const kinds = served.known ? (served.value.kinds as readonly ServedKind[]) : [];
	const checks = [
		...buildRecordAccessChecks(operations),
		...operations.objects.flatMap(object => buildResourceAccessChecks(object, kinds)),
	];
	const permissions = new Map(checks.map(({right: permission}) => [JSON.stringify(permission), permission]));
	const reviews = await cluster.checkAccess(permissions.values().toArray(), signal);
	if (!reviews.ok) {
		return [];
	}

	const denied = new Set(permissions.keys().filter((_, index) => reviews.value[index] === false));
	return checks
		.filter(({right: permission}) => denied.has(JSON.stringify(permission)))
		.map(({verb, address}) => ({verb, address}));
};

/**
 * Returns a blocker for each RBAC permission that the plan needs and the user lacks. If the access review fails,
 * nothing is blocked and the write itself reports any denial.
 */
const findWritePermissionBlockers = async (
	cluster: Cluster,
	{steps, release, cluster: {namespace}}: Plan,
	signal: AbortSignal,
): Promise<readonly Blocker[]> => {
	const discovery = await cluster.discover(signal);
	const permissions = listWritePermissions(
		steps,
		{driver: release.driver, namespace: release.namespace ?? namespace},
		discovery.ok ? discovery.value.kinds : [],
	);
	if (permissions.length === 0) {
		return [];
	}

	const reviews = await cluster.checkAccess(permissions, signal);
	return reviews.ok
		? permissions
				.filter((_, index) => reviews.value[index] === false)
				.map(permission => createPermissionBlocker(permission))
		: [];
};

/** Rebuilds the plan with blockers if any permissions are missing. Skipped for a dump, which has no user to check. */
export const addPermissionBlockers = async <P extends Plan>(
	{cluster, backend}: Pick<Session, 'cluster' | 'backend'>,
	plan: P,
	rebuild: (denied: readonly Blocker[]) => P,
	signal: AbortSignal,
): Promise<P> => {
	const denied =
		cluster === null || backend === 'folder' ? [] : await findWritePermissionBlockers(cluster, plan, signal);
	return denied.length === 0 ? plan : rebuild(denied);
};
