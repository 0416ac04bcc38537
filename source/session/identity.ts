import type {Cluster, ClusterIdentity} from '../kubernetes/types.ts';
import {ok, type Result} from '../shared/result.ts';
import type {Session} from './types.ts';

/** Without a cluster connection, falls back to the session's context and server, with no UID. */
export const identifyCluster = async (
	{cluster, location}: Session,
	namespace: string,
	signal: AbortSignal,
): Promise<Result<ClusterIdentity>> => {
	if (cluster === null) {
		return ok({context: location.context, server: location.server, namespace, uid: null});
	}

	const identity = await cluster.identity(signal);
	return identity.ok ? ok({...identity.value, namespace}) : identity;
};

/** Cached because every journal entry includes the username. */
const usernameCache = new WeakMap<Cluster, string>();

const {signal: usernameLookupSignal} = new AbortController();

/**
 * Fetches the Kubernetes username before an action starts, so that journal writes never wait for it. If the lookup
 * fails, the journal uses the operating system user.
 */
export const loadUsername = async ({cluster}: Pick<Session, 'cluster'>): Promise<void> => {
	if (cluster === null || usernameCache.has(cluster)) {
		return;
	}

	const response = await cluster.whoAmI(usernameLookupSignal);
	if (response.ok && response.value !== null) {
		usernameCache.set(cluster, response.value);
	}
};

/** Returns null unless `loadUsername` has succeeded. */
export const getCachedUsername = ({cluster}: Pick<Session, 'cluster'>): string | null =>
	cluster === null ? null : (usernameCache.get(cluster) ?? null);
