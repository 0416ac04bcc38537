import {afterEach} from 'vitest';
import {createKubernetesCluster} from '../../source/kubernetes/cluster.ts';
import type {ConnectOptions} from '../../source/kubernetes/http/options.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {startApiServer, type ApiServer} from '../support/contracts/api-server.ts';
import type {ApiServerOptions} from '../support/contracts/api-types.ts';
import {reach} from './reach.ts';

export type Serving = {readonly server: ApiServer; readonly cluster: Cluster};

/** Returns a function that starts an API server and a client in namespace `payments`. Both close after each test. */
export const serving = (
	groups: ApiServerOptions['groups'],
): ((options?: Partial<ApiServerOptions>, connect?: Partial<ConnectOptions>) => Promise<Serving>) => {
	let ends: Array<() => Promise<void> | void> = [];
	afterEach(async () => {
		for (const end of ends) {
			await end();
		}

		ends = [];
	});

	return async (options = {}, connect = {}) => {
		const server = await startApiServer({groups, ...options});
		const connection = reach(server.url, {options: connect});
		ends.push(connection.close, server.close);
		return {
			server,
			cluster: createKubernetesCluster(connection, {context: 'bench', server: server.url, namespace: 'payments'}),
		};
	};
};
