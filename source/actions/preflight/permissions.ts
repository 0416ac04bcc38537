import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, PermissionQuery, ServedKind} from '../../kubernetes/types.ts';
import {getStorageResource} from '../../release/record/storage-object.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import type {Session} from '../../session/types.ts';
import {type Plan, type PlannedObject, listPatches} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import type {DeniedPermission, HelmFacts} from '../plan/context.ts';
import {findRejectedWrites} from './dry-run-writes.ts';

/** Kinds that API discovery lacks cannot be checked and yield no query. */
const buildResourceQueries = (
	verb: string,
	{apiVersion, kind, namespace}: Omit<ObjectName, 'name'>,
	kinds: readonly ServedKind[],
): readonly PermissionQuery[] => {
	const group = getApiGroup(apiVersion);
	const served = kinds.find(entry => entry.kind === kind && getApiGroup(entry.apiVersion) === group);
	return served === undefined
		? []
		: [{verb, group, resource: served.plural, namespace: served.namespaced ? namespace : null}];
};

const buildRecordQueries = (
	verb: string,
	{release, cluster}: Pick<Plan, 'release' | 'cluster'>,
): readonly PermissionQuery[] =>
	release.driver === 'sql'
		? []
		: [
				{
					verb,
					group: '',
					resource: getStorageResource(release.driver),
					namespace: release.namespace ?? cluster.namespace,
				},
			];

/** Reviews each distinct permission once. A failed review is not a denial: the write itself would report one. */
const selectDenied = async <T extends {readonly query: PermissionQuery}>(
	cluster: Cluster,
	checks: readonly T[],
	signal: AbortSignal,
): Promise<readonly T[]> => {
	const groups = [...Map.groupBy(checks, ({query}) => JSON.stringify(query)).values()];
	const queries = groups.map(([first]) => first!.query);
	const reviews = queries.length === 0 ? null : await cluster.checkAccess(queries, signal);
	return groups.filter((_, index) => reviews?.ok === true && reviews.value[index] === false).flat();
};

type HelmOperations = {
	readonly objects: ReadonlyArray<Pick<PlannedObject, 'address' | 'apiVersion' | 'kind' | 'namespace' | 'change'>>;
	readonly records: ReadonlyArray<DeniedPermission['verb']>;
};

/** Checks records, creations and deletions. The dry runs already check the permission to patch. */
export const findMissingHelmPermissions = async (
	cluster: Cluster,
	facts: HelmFacts,
	{objects, records}: HelmOperations,
	signal: AbortSignal,
): Promise<readonly DeniedPermission[]> => {
	const kinds = facts.served.known ? (facts.served.value.kinds as readonly ServedKind[]) : [];
	const checks = [
		...records.flatMap(verb => buildRecordQueries(verb, facts).map(query => ({verb, address: null, query}))),
		...objects.flatMap(({address, change, ...target}) => {
			const verb = change === 'recreate' ? 'create' : change;
			return verb === 'create' || verb === 'delete'
				? buildResourceQueries(verb, target, kinds).map(query => ({verb, address, query}))
				: [];
		}),
	];
	return selectDenied(cluster, checks, signal);
};

const buildPatchQueries = (
	patch: PlannedPatch,
	plan: Pick<Plan, 'release' | 'cluster'>,
	kinds: readonly ServedKind[],
): readonly PermissionQuery[] => {
	if (patch.subject === 'record') {
		// Like Helm, helm-triage replaces the whole record.
		return buildRecordQueries(patch.operation === 'patch' ? 'update' : patch.operation, plan);
	}

	// Planning only lists pods, but each one is read again before it is deleted.
	const verbs = patch.target.kind === 'Pod' ? [patch.operation, 'get'] : [patch.operation];
	return verbs.flatMap(verb => buildResourceQueries(verb, patch.target, kinds));
};

async function findDeniedWrites(
	cluster: Cluster,
	plan: Pick<Plan, 'release' | 'cluster' | 'steps'>,
	signal: AbortSignal,
): Promise<readonly Blocker[]> {
	const discovery = await cluster.discover(signal);
	const kinds = discovery.ok ? discovery.value.kinds : [];
	const checks = listPatches(plan).flatMap(patch =>
		buildPatchQueries(patch, plan, kinds).map(query => ({query, object: patch.object})),
	);
	const denied = await selectDenied(cluster, checks, signal);
	return denied.map(({query: {verb, group, resource, namespace}, object}) => ({
		code: 'may-not-write',
		message:
			`You lack permission to ${verb} ${resource}${group === '' ? '' : `.${group}`}` +
			`${namespace === null ? '' : ` in ${namespace}`}, which this plan requires.`,
		object,
	}));
}

/** Checks the permissions for a plan's own writes, and dry-runs them. Skipped for a dump, which has no API server. */
export async function findWriteBlockers(
	{cluster, backend}: Pick<Session, 'cluster' | 'backend'>,
	plan: Pick<Plan, 'release' | 'cluster' | 'steps'>,
	signal: AbortSignal,
): Promise<readonly Blocker[]> {
	if (cluster === null || backend === 'folder') {
		return [];
	}

	const blockers = await Promise.all([
		findDeniedWrites(cluster, plan, signal),
		findRejectedWrites(cluster, plan, signal),
	]);
	return blockers.flat();
}

/** The user who runs the plan. Null values are unknown. */
export type UserIdentity = {readonly name: string | null; readonly groups: readonly string[] | null};

export async function readUserIdentity(cluster: Cluster, signal: AbortSignal): Promise<UserIdentity> {
	const [name, groups] = await Promise.all([cluster.whoAmI(signal), cluster.listGroups?.(signal)]);
	return {name: name.ok ? name.value : null, groups: groups?.ok === true ? groups.value : null};
}
