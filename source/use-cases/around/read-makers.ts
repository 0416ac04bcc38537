import {groupOf} from '../../core/manifest/address.ts';
import {isApiObject, objectAt, textAt} from '../../core/object/api-value.ts';
import {keeps, makerKinds} from '../../core/ownership/makers.ts';
import type {Owner} from '../../core/ownership/types.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster} from '../../ports/cluster.ts';

const most = 1000;

const placeOf = (object: JsonValue): string => {
	const metadata = isApiObject(object) ? objectAt(object, 'metadata') : {};
	return [textAt(metadata, 'namespace'), textAt(metadata, 'name')].filter(part => part !== null).join('/');
};

/**
 * Finds the Flux HelmRelease, k3s HelmChart or Crossplane Release that manages a release. Some of these controllers
 * leave no labels or annotations.
 * Each served kind is listed cluster-wide, falling back to the release's namespace. If it cannot be listed, detection
 * relies on labels and annotations alone.
 */
export const readMakers = async (cluster: Cluster, release: {readonly name: string; readonly namespace: string}, signal: AbortSignal): Promise<readonly Owner[]> => {
	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : [];
	const found = await Promise.all(makerKinds.map(async ({tool, group, kind}): Promise<readonly Owner[]> => {
		const known = served.find(entry => entry.kind === kind && groupOf(entry.apiVersion) === group);
		if (known === undefined) {
			return [];
		}

		const list = async (namespace: string | null): ReturnType<Cluster['list']> => cluster.list({
			apiVersion: known.apiVersion, kind, namespace, labelSelector: null, fieldSelector: null, limit: most,
		}, signal);
		const everywhere = await list(null);
		const listed = everywhere.ok || !known.namespaced ? everywhere : await list(release.namespace);
		return listed.ok ? listed.value.filter(object => keeps(kind, object, release)).map(object => ({tool, mark: `${kind} ${placeOf(object)} manages this release`, where: 'live resources'})) : [];
	}));
	return found.flat();
};
