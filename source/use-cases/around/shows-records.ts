import type {Session} from '../../ports/session.ts';
import {drained} from '../progress.ts';

/**
 * Returns whether a missing release record can be trusted not to exist. This is always true for a cluster.
 * A dump must contain release records or other Secrets (ConfigMaps for that driver) from the namespace. Otherwise they
 * may never have been exported, because `kubectl get all` omits both kinds.
 */
export const showsRecords = async ({world, cluster, store, driver}: Pick<Session, 'world' | 'cluster' | 'store' | 'driver'>, namespace: string, signal: AbortSignal): Promise<boolean> => {
	if (world !== 'folder') {
		return true;
	}

	const listed = await drained(store.list({namespace, name: null}, signal));
	if (listed.ok && listed.value.objects.length > 0) {
		return true;
	}

	const others = await cluster?.list({
		apiVersion: 'v1', kind: driver === 'configmap' ? 'ConfigMap' : 'Secret', namespace, labelSelector: null, fieldSelector: null, limit: 1,
	}, signal);
	return others?.ok === true;
};
