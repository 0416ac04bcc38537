import type {Session} from '../../ports/session.ts';
import {drainSteps} from '../progress.ts';

/**
 * Returns whether a missing release record can be trusted not to exist. This is always true for a cluster.
 * A dump must contain release records or other Secrets (ConfigMaps for that driver) from the namespace. Otherwise they
 * may never have been exported, because `kubectl get all` omits both kinds.
 */
export const includesReleaseStorage = async ({backend, cluster, store, driver}: Pick<Session, 'backend' | 'cluster' | 'store' | 'driver'>, namespace: string, signal: AbortSignal): Promise<boolean> => {
	if (backend !== 'folder') {
		return true;
	}

	const listed = await drainSteps(store.list({namespace, name: null}, signal));
	if (listed.ok && listed.value.objects.length > 0) {
		return true;
	}

	const storageObjects = await cluster?.list({
		apiVersion: 'v1', kind: driver === 'configmap' ? 'ConfigMap' : 'Secret', namespace, labelSelector: null, fieldSelector: null, limit: 1,
	}, signal);
	return storageObjects?.ok === true;
};
