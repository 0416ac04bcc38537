import type {Cluster} from '../ports/cluster.ts';
import type {Session} from '../ports/session.ts';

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
export const getCachedUsername = ({cluster}: Pick<Session, 'cluster'>): string | null => cluster === null ? null : usernameCache.get(cluster) ?? null;
