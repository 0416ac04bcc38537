import {existsSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import type {ClusterAccess} from './access.ts';
import {emptyKubeconfigCluster, emptyKubeconfigUser} from './kubeconfig.ts';
import type {KubeconfigOverrides} from './overrides.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export const serviceAccountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';

const isFile = (file: string): boolean => {
	try {
		return !statSync(file).isDirectory();
	} catch {
		return false;
	}
};

/** Detects a pod with a service account, as client-go does (`Possible` in `tools/clientcmd/client_config.go`). */
export const isRunningInCluster = (environment: Environment, folder: string): boolean => (environment['KUBERNETES_SERVICE_HOST'] ?? '') !== ''
	&& (environment['KUBERNETES_SERVICE_PORT'] ?? '') !== ''
	&& isFile(path.join(folder, 'token'));

/** Reads `POD_NAMESPACE`, falling back to the service account's namespace file. Returns null if neither is set. */
export const readInClusterNamespace = (environment: Environment, folder: string): string | null => {
	const fromEnvironment = environment['POD_NAMESPACE'] ?? '';
	if (fromEnvironment !== '') {
		return fromEnvironment;
	}

	try {
		const fromFile = readFileSync(path.join(folder, 'namespace'), 'utf8').trim();
		return fromFile === '' ? null : fromFile;
	} catch {
		return null;
	}
};

/**
 * Builds connection settings from the pod's service account. Only the token, CA file and impersonation overrides apply.
 */
export const buildInClusterAccess = (environment: Environment, folder: string, overrides: KubeconfigOverrides): ClusterAccess => {
	const host = environment['KUBERNETES_SERVICE_HOST']!;
	const server = `https://${host.includes(':') ? `[${host}]` : host}:${environment['KUBERNETES_SERVICE_PORT']!}`;
	const caFile = path.join(folder, 'ca.crt');
	return {
		server,
		cluster: {...emptyKubeconfigCluster, server, caFile: overrides.caFile ?? (existsSync(caFile) ? caFile : null)},
		user: {...emptyKubeconfigUser, token: overrides.token, tokenFile: overrides.token === null ? path.join(folder, 'token') : null, impersonate: {...emptyKubeconfigUser.impersonate, user: overrides.asUser, groups: overrides.asGroups}},
		username: null,
	};
};
