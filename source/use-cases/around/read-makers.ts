import {getApiGroup} from '../../core/manifest/address.ts';
import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import {managesRelease, releaseControllerKinds} from '../../core/ownership/makers.ts';
import type {ExternalOwner} from '../../core/ownership/types.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster} from '../../ports/cluster.ts';

const maxControllerResourcesPerKind = 1000;

const formatNamespacedName = (object: JsonValue): string => {
	const metadata = isApiObject(object) ? getObjectField(object, 'metadata') : {};
	return [getStringField(metadata, 'namespace'), getStringField(metadata, 'name')].filter(part => part !== null).join('/');
};

/**
 * Finds the Flux HelmRelease, k3s HelmChart or Crossplane Release that manages a release. Some of these controllers
 * leave no labels or annotations.
 * Each served kind is listed cluster-wide, falling back to the release's namespace. If it cannot be listed, detection
 * relies on labels and annotations alone.
 */
export const readManagingControllers = async (cluster: Cluster, release: {readonly name: string; readonly namespace: string}, signal: AbortSignal): Promise<readonly ExternalOwner[]> => {
	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : [];
	const found = await Promise.all(releaseControllerKinds.map(async ({tool, group, kind}): Promise<readonly ExternalOwner[]> => {
		const servedKind = served.find(entry => entry.kind === kind && getApiGroup(entry.apiVersion) === group);
		if (servedKind === undefined) {
			return [];
		}

		const list = async (namespace: string | null): ReturnType<Cluster['list']> => cluster.list({
			apiVersion: servedKind.apiVersion, kind, namespace, labelSelector: null, fieldSelector: null, limit: maxControllerResourcesPerKind,
		}, signal);
		const clusterWide = await list(null);
		const listed = clusterWide.ok || !servedKind.namespaced ? clusterWide : await list(release.namespace);
		return listed.ok ? listed.value.filter(object => managesRelease(kind, object, release)).map(object => ({tool, mark: `${kind} ${formatNamespacedName(object)} manages this release`, where: 'live resources'})) : [];
	}));
	return found.flat();
};
