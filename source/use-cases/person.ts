import type {Cluster} from '../ports/cluster.ts';
import type {Session} from '../ports/session.ts';

/** Cached because every journal entry includes the username. */
const known = new WeakMap<Cluster, string>();

const {signal: never} = new AbortController();

/**
 * Fetches the Kubernetes username before an action starts, so that journal writes never wait for it. If the lookup
 * fails, the journal uses the operating system user.
 */
export const askPerson = async ({cluster}: Pick<Session, 'cluster'>): Promise<void> => {
	if (cluster === null || known.has(cluster)) {
		return;
	}

	const asked = await cluster.whoAmI(never);
	if (asked.ok && asked.value !== null) {
		known.set(cluster, asked.value);
	}
};

/** Returns null unless `loadUsername` has succeeded. */
export const personOf = ({cluster}: Pick<Session, 'cluster'>): string | null => cluster === null ? null : known.get(cluster) ?? null;
