import pLimit from 'p-limit';
import {parseLiveObjectMetadata, type LiveObjectMetadata} from '../../core/object/live-object.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster} from '../../ports/cluster.ts';
import {fetchPermissions} from './ask-rights.ts';
import type {Connection} from './connection.ts';
import {dryRunApply} from './dry-run.ts';
import {getJson} from './get-json.ts';
import {createDiscoveryCache, type DiscoveryCache} from './kinds.ts';
import {listObjects} from './list-objects.ts';
import {isPathSegment} from './path-segment.ts';
import type {KubernetesTarget} from './place.ts';
import {fetchPodLog} from './pod-log.ts';
import {readObjects} from './read-objects.ts';
import type {ApiRequestInfo} from './refusal.ts';
import {describeApiRequest, buildObjectPath, type ResourceCollection} from './resource.ts';
import {fetchCurrentUsername} from './who-am-i.ts';

const metadataAcceptHeader = 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json';

/**
 * The connection pool has two more sockets than this, reserved for listing release records. A request left waiting for
 * a socket would run into the idle timeout.
 */
const maxConcurrentRequests = 10;

/** Returns null if the resource does not exist. */
const fetchObjectMetadata = async (connection: Connection, path: string, requestInfo: ApiRequestInfo, signal: AbortSignal): Promise<Result<LiveObjectMetadata | null>> => {
	const response = await getJson(connection, {path, accept: metadataAcceptHeader, asked: requestInfo}, signal);
	if (!response.ok) {
		return response.problem.code === 'not-found' ? ok(null) : response;
	}

	const object = parseLiveObjectMetadata(response.value.value);
	return object === null ? fail('server-error', `The server at ${connection.server} returned a resource without metadata.`, 'Check the server address in the kubeconfig.') : ok(object);
};

/**
 * Creates the client that reads everything in the cluster other than release records.
 *
 * `discover` always queries the server. Other methods use cached discovery and refresh it for unknown kinds. A kind
 * that is not served has no resources, but an unavailable API group is a `server-error`. The discovery cache can be
 * shared with the resource writer.
 */
export const createKubernetesCluster = (connection: Connection, location: Pick<KubernetesTarget, 'context' | 'server' | 'namespace'>, kinds: DiscoveryCache = createDiscoveryCache(connection)): Cluster => {
	const limit = pLimit(maxConcurrentRequests);

	return {
		async identity(signal) {
			// This runs whenever a plan is built or verified. Printed commands name the context, so it must still point
			// to this cluster.
			const reloaded = connection.login.reload();
			if (!reloaded.ok) {
				return reloaded;
			}

			const {context, server, namespace} = location;
			const kubeSystem = await fetchObjectMetadata(connection, '/api/v1/namespaces/kube-system', {
				verb: 'get',
				resource: 'namespaces',
				title: 'Namespace',
				namespace: null,
				name: 'kube-system',
			}, signal);
			return !kubeSystem.ok && kubeSystem.problem.code !== 'forbidden'
				? kubeSystem
				: ok({
					context,
					server,
					namespace,
					uid: kubeSystem.ok ? kubeSystem.value?.uid ?? null : null,
				});
		},
		discover: kinds.discover,
		async getMetadata(target, signal) {
			const finder = await kinds.finder([target], signal);
			if (!finder.ok) {
				return finder;
			}

			const served = finder.value(target);
			if (!served.ok || served.value === null) {
				return served.ok ? ok(null) : served;
			}

			const resource: ResourceCollection = {served: served.value, namespace: served.value.namespaced ? target.namespace ?? location.namespace : null};
			return [target.name, resource.namespace ?? target.name].every(isPathSegment)
				? fetchObjectMetadata(connection, buildObjectPath(resource, target.name), describeApiRequest(resource, 'get', target.name), signal)
				: ok(null);
		},
		read: async (targets, signal) => readObjects({
			connection,
			kinds,
			limit,
			namespace: location.namespace,
		}, targets, signal),
		async list(query, signal) {
			const finder = await kinds.finder([query], signal);
			if (!finder.ok) {
				return finder;
			}

			const served = finder.value(query);
			if (!served.ok) {
				return served;
			}

			const resource = served.value === null ? null : {served: served.value, namespace: served.value.namespaced ? query.namespace : null};
			return resource === null || query.limit === 0 || !isPathSegment(resource.namespace ?? 'all')
				? ok([])
				: limit(async () => listObjects(connection, resource, query, signal));
		},
		dryRunApply: async (query, signal) => limit(async () => dryRunApply({connection, kinds, namespace: location.namespace}, query, signal)),
		log: async (query, signal) => limit(async () => fetchPodLog(connection, query, signal)),
		checkAccess: async (questions, signal) => fetchPermissions(connection, limit, questions, signal),
		whoAmI: async signal => limit(async () => fetchCurrentUsername(connection, signal)),
	};
};
