import {afterEach} from 'vitest';
import {createKubernetesCluster} from '../../source/kubernetes/cluster.ts';
import type {ConnectOptions} from '../../source/kubernetes/http/options.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {startApiServer, type ApiServer} from '../support/contracts/api-server.ts';
import type {ApiServerOptions} from '../support/contracts/api-types.ts';
import {connectToServer} from './connect.ts';

export type ServedCluster = {readonly server: ApiServer; readonly cluster: Cluster};

/** Returns a function that starts an API server and a client in namespace `payments`. Both close after each test. */
export const createServerFactory = (
	groups: ApiServerOptions['groups'],
): ((options?: Partial<ApiServerOptions>, connect?: Partial<ConnectOptions>) => Promise<ServedCluster>) => {
	let cleanups: Array<() => Promise<void> | void> = [];
	afterEach(async () => {
		for (const cleanup of cleanups) {
			await cleanup();
		}

		cleanups = [];
	});

	return async (options = {}, connect = {}) => {
		const server = await startApiServer({groups, ...options});
		const connection = connectToServer(server.url, {options: connect});
		cleanups.push(connection.close, server.close);
		return {
			server,
			cluster: createKubernetesCluster(connection, {context: 'bench', server: server.url, namespace: 'payments'}),
		};
	};
};
