import {identifyCluster} from '../../session/identity.ts';
import type {Session} from '../../session/types.ts';
import type {Result} from '../../shared/result.ts';
import type {Plan} from '../plan/types.ts';
import type {Blocker} from '../preflight/blocker.ts';
import {finishPlanning} from '../preflight/collect.ts';
import {addPermissionBlockers} from '../preflight/permissions.ts';
import type {WritePlanContext} from './plan.ts';

/**
 * Identifies the cluster, builds a plan of direct writes and checks the permissions for them. `build` runs again if
 * any are denied.
 */
export async function planWrites<P extends Plan>(
	session: Session,
	{history, acknowledge}: Pick<WritePlanContext, 'history' | 'acknowledge'>,
	build: (context: WritePlanContext & {readonly denied: readonly Blocker[]}) => P,
	signal: AbortSignal,
): Promise<Result<P>> {
	const {backend, readOnly, config, location} = session;
	const cluster = await identifyCluster(session, history.release.namespace ?? location.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const context = {history, acknowledge, cluster: cluster.value, protection: config.protection, backend, readOnly};
	const buildWith = (denied: readonly Blocker[]): P => build({...context, denied});
	return finishPlanning(await addPermissionBlockers(session, buildWith([]), buildWith, signal), signal);
}
