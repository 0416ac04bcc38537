/** Reads the API server directly, which is cheaper than kubectl and shares no code with the product. */
import http2 from 'node:http2';
import type {RequestOptions} from 'node:https';
import {json} from 'node:stream/consumers';
import {KubeConfig} from '@kubernetes/client-node';

/** A resource type that can be listed and watched. `prefix` is `/api/v1` or `/apis/GROUP/VERSION`. */
export type Collection = {readonly prefix: string; readonly resource: string; readonly isNamespaced: boolean};

type Discovery = {
	readonly items?: ReadonlyArray<{
		readonly metadata: {readonly name?: string};
		readonly versions: ReadonlyArray<{
			readonly version: string;
			readonly resources?: ReadonlyArray<{
				readonly resource: string;
				readonly scope: string;
				readonly verbs: readonly string[];
			}>;
		}>;
	}>;
};

const aggregatedDiscovery = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

export async function connectToApi(kubeconfig: string) {
	const config = new KubeConfig();
	config.loadFromFile(kubeconfig);
	const options: RequestOptions = {};
	await config.applyToHTTPSOptions(options);
	const {ca, cert, key, rejectUnauthorized} = options;
	const {authorization, Authorization: token = authorization} = (options.headers ?? {}) as Record<string, string>;
	const connect = () =>
		http2
			.connect(config.getCurrentCluster()!.server, {ca, cert, key, rejectUnauthorized})
			.on('error', () => undefined);
	let connection = connect();
	const get = (path: string, accept = 'application/json') => {
		// Some tests restart the API server.
		connection = connection.closed || connection.destroyed ? connect() : connection;
		return connection.request({':path': path, accept, ...(token !== undefined && {authorization: token})});
	};

	return {
		get,
		/** Lists the preferred version of each resource type. */
		async discover(): Promise<readonly Collection[]> {
			const collections: Collection[] = [];
			for (const root of ['/api', '/apis']) {
				const {items = []} = (await json(get(root, aggregatedDiscovery))) as Discovery;
				for (const {metadata, versions} of items) {
					const {version, resources = []} = versions[0] ?? {};
					const prefix = [root, metadata.name, version].filter(Boolean).join('/');
					collections.push(
						...resources
							.filter(({verbs}) => verbs.includes('watch'))
							.map(({resource, scope}) => ({prefix, resource, isNamespaced: scope === 'Namespaced'})),
					);
				}
			}

			return collections;
		},
		close(): void {
			connection.destroy();
		},
	};
}
