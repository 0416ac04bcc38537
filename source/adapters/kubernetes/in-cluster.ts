import {existsSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import type {Access} from './access.ts';
import {noCluster, noUser} from './kubeconfig.ts';
import type {Overrides} from './overrides.ts';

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
export const inClusterPossible = (environment: Environment, folder: string): boolean => (environment['KUBERNETES_SERVICE_HOST'] ?? '') !== ''
	&& (environment['KUBERNETES_SERVICE_PORT'] ?? '') !== ''
	&& isFile(path.join(folder, 'token'));

/** Reads `POD_NAMESPACE`, falling back to the service account's namespace file. Returns null if neither is set. */
export const inClusterNamespace = (environment: Environment, folder: string): string | null => {
	const named = environment['POD_NAMESPACE'] ?? '';
	if (named !== '') {
		return named;
	}

	try {
		const written = readFileSync(path.join(folder, 'namespace'), 'utf8').trim();
		return written === '' ? null : written;
	} catch {
		return null;
	}
};

/**
 * Builds connection settings from the pod's service account. Only the token, CA file and impersonation overrides apply.
 */
export const inClusterAccess = (environment: Environment, folder: string, overrides: Overrides): Access => {
	const host = environment['KUBERNETES_SERVICE_HOST']!;
	const server = `https://${host.includes(':') ? `[${host}]` : host}:${environment['KUBERNETES_SERVICE_PORT']!}`;
	const caFile = path.join(folder, 'ca.crt');
	return {
		server,
		cluster: {...noCluster, server, caFile: overrides.caFile ?? (existsSync(caFile) ? caFile : null)},
		user: {...noUser, token: overrides.token, tokenFile: overrides.token === null ? path.join(folder, 'token') : null, impersonate: {...noUser.impersonate, user: overrides.asUser, groups: overrides.asGroups}},
		username: null,
	};
};
