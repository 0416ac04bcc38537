import process from 'node:process';
import {connect, type Connection} from '../../source/kubernetes/connection/connection.ts';
import type {ConnectOptions} from '../../source/kubernetes/http/options.ts';
import type {ClusterAccess} from '../../source/kubernetes/kubeconfig/access.ts';
import {
	emptyKubeconfigCluster,
	emptyKubeconfigUser,
	type KubeconfigCluster,
	type KubeconfigUser,
} from '../../source/kubernetes/kubeconfig/parse.ts';

type TestConnectionOptions = {
	readonly server: string;
	readonly cluster: Partial<KubeconfigCluster>;
	readonly user: Partial<KubeconfigUser>;
	readonly options: Partial<ConnectOptions>;
};

export const buildClusterAccess = (
	server: string,
	cluster: Partial<KubeconfigCluster> = {},
	user: Partial<KubeconfigUser> = {},
): ClusterAccess => ({
	server,
	cluster: {...emptyKubeconfigCluster, server, ...cluster},
	user: {...emptyKubeconfigUser, ...user},
	username: 'tester',
});

/** Connects to a test server with retry delays disabled. Throws if the configuration is invalid. */
export const connectToServer = (
	server: string,
	{cluster, user, options}: Partial<Omit<TestConnectionOptions, 'server'>> = {},
): Connection => {
	const connection = connect({
		access: buildClusterAccess(server, cluster, user),
		requestTimeout: 10_000,
		environment: {PATH: process.env['PATH']},
		onExchange: null,
		sleep: async () => undefined,
		...options,
	});
	if (!connection.ok) {
		throw new Error(connection.problem.message);
	}

	return connection.value;
};
