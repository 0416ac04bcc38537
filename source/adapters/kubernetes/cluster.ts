import pLimit from 'p-limit';
import {liveObjectOf, type LiveObject} from '../../core/object/live-object.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster} from '../../ports/cluster.ts';
import {askRights} from './ask-rights.ts';
import type {Connection} from './connection.ts';
import {dryRunApply} from './dry-run.ts';
import {getJson} from './get-json.ts';
import {createKinds, type Kinds} from './kinds.ts';
import {listObjects} from './list-objects.ts';
import {isPathSegment} from './path-segment.ts';
import type {KubernetesPlace} from './place.ts';
import {podLog} from './pod-log.ts';
import {readObjects} from './read-objects.ts';
import type {Asked} from './refusal.ts';
import {askedAbout, objectPath, type Resource} from './resource.ts';
import {whoAmI} from './who-am-i.ts';

const accept = 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json';

/**
 * The connection pool has two more sockets than this, reserved for listing release records. A request left waiting for
 * a socket would run into the idle timeout.
 */
const atOnce = 10;

/** Returns null if the resource does not exist. */
const lookAt = async (connection: Connection, path: string, asked: Asked, signal: AbortSignal): Promise<Result<LiveObject | null>> => {
	const read = await getJson(connection, {path, accept, asked}, signal);
	if (!read.ok) {
		return read.problem.code === 'not-found' ? ok(null) : read;
	}

	const object = liveObjectOf(read.value.value);
	return object === null ? fail('server-error', `The server at ${connection.server} returned a resource without metadata.`, 'Check the server address in the kubeconfig.') : ok(object);
};

/**
 * Creates the client that reads everything in the cluster other than release records.
 *
 * `discover` always queries the server. Other methods use cached discovery and refresh it for unknown kinds. A kind
 * that is not served has no resources, but an unavailable API group is a `server-error`. The discovery cache can be
 * shared with the resource writer.
 */
export const createKubernetesCluster = (connection: Connection, place: Pick<KubernetesPlace, 'context' | 'server' | 'namespace'>, kinds: Kinds = createKinds(connection)): Cluster => {
	const limit = pLimit(atOnce);

	return {
		async identity(signal) {
			// This runs whenever a plan is built or verified. Printed commands name the context, so it must still point
			// to this cluster.
			const reloaded = connection.login.reload();
			if (!reloaded.ok) {
				return reloaded;
			}

			const {context, server, namespace} = place;
			const system = await lookAt(connection, '/api/v1/namespaces/kube-system', {
				verb: 'get',
				resource: 'namespaces',
				title: 'Namespace',
				namespace: null,
				name: 'kube-system',
			}, signal);
			return !system.ok && system.problem.code !== 'forbidden'
				? system
				: ok({
					context,
					server,
					namespace,
					uid: system.ok ? system.value?.uid ?? null : null,
				});
		},
		discover: kinds.discover,
		async look(target, signal) {
			const finder = await kinds.finder([target], signal);
			if (!finder.ok) {
				return finder;
			}

			const served = finder.value(target);
			if (!served.ok || served.value === null) {
				return served.ok ? ok(null) : served;
			}

			const resource: Resource = {served: served.value, namespace: served.value.namespaced ? target.namespace ?? place.namespace : null};
			return [target.name, resource.namespace ?? target.name].every(isPathSegment)
				? lookAt(connection, objectPath(resource, target.name), askedAbout(resource, 'get', target.name), signal)
				: ok(null);
		},
		read: async (targets, signal) => readObjects({
			connection,
			kinds,
			limit,
			namespace: place.namespace,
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
		dryRunApply: async (query, signal) => limit(async () => dryRunApply({connection, kinds, namespace: place.namespace}, query, signal)),
		log: async (query, signal) => limit(async () => podLog(connection, query, signal)),
		may: async (questions, signal) => askRights(connection, limit, questions, signal),
		whoAmI: async signal => limit(async () => whoAmI(connection, signal)),
	};
};
