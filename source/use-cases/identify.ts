import type {ClusterIdentity} from '../core/helm/cluster-identity.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';

/** Without a cluster connection, falls back to the session's context and server, with no UID. */
export const identifyCluster = async ({cluster, location}: Session, namespace: string, signal: AbortSignal): Promise<Result<ClusterIdentity>> => {
	if (cluster === null) {
		return ok({context: location.context, server: location.server, namespace, uid: null});
	}

	const identity = await cluster.identity(signal);
	return identity.ok ? ok({...identity.value, namespace}) : identity;
};
