import {createPermissionBlocker, listWritePermissions} from '../../core/plan/stops/missing-rights.ts';
import type {Blocker} from '../../core/plan/stops/stop.ts';
import type {Plan} from '../../core/plan/types.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {Session} from '../../ports/session.ts';

/**
 * Returns a blocker for each RBAC permission that the plan needs and the user lacks. If the access review fails,
 * nothing is blocked and the write itself reports any denial.
 */
const findWritePermissionBlockers = async (cluster: Cluster, {steps, release, cluster: {namespace}}: Plan, signal: AbortSignal): Promise<readonly Blocker[]> => {
	const discovery = await cluster.discover(signal);
	const permissions = listWritePermissions(steps, {driver: release.driver, namespace: release.namespace ?? namespace}, discovery.ok ? discovery.value.kinds : []);
	if (permissions.length === 0) {
		return [];
	}

	const reviews = await cluster.checkAccess(permissions, signal);
	return reviews.ok ? permissions.filter((_, index) => reviews.value[index] === false).map(permission => createPermissionBlocker(permission)) : [];
};

/** Rebuilds the plan with blockers if any permissions are missing. Skipped for a dump, which has no user to check. */
export const addPermissionBlockers = async <P extends Plan>({cluster, backend}: Pick<Session, 'cluster' | 'backend'>, plan: P, rebuild: (denied: readonly Blocker[]) => P, signal: AbortSignal): Promise<P> => {
	const denied = cluster === null || backend === 'folder' ? [] : await findWritePermissionBlockers(cluster, plan, signal);
	return denied.length === 0 ? plan : rebuild(denied);
};
