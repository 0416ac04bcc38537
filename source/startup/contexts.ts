import {readKubeconfigOverrides} from '../kubernetes/kubeconfig/access.ts';
import {loadKubeconfig, resolveKubeconfigSource} from '../kubernetes/kubeconfig/load.ts';
import type {Session} from '../session/types.ts';
import {compareText} from '../shared/format.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import {createSession} from './session.ts';

export type KubeContext = {readonly name: string; readonly server: string | null};

/** Lists the contexts to switch to. Fails if an override for one cluster, such as a token, would reach another. */
export function listContexts(options: SessionOptions): Result<readonly KubeContext[]> {
	const {server, token, caFile, tlsServerName, insecure} = readKubeconfigOverrides(options, options.environment);
	const override = Object.entries({
		HELM_KUBEAPISERVER: server,
		HELM_KUBETOKEN: token,
		HELM_KUBECAFILE: caFile,
		HELM_KUBETLS_SERVER_NAME: tlsServerName,
		HELM_KUBEINSECURE_SKIP_TLS_VERIFY: insecure ? 'true' : null,
		HELM_DRIVER_SQL_CONNECTION_STRING:
			(options.driver ?? options.environment['HELM_DRIVER']) === 'sql' ? 'set' : null,
	}).find(([, value]) => value !== null);
	if (override !== undefined) {
		return fail('usage', `${override[0]} is set and would apply to every context.`);
	}

	const loaded = loadKubeconfig(resolveKubeconfigSource(options.kubeconfig, options.environment));
	if (!loaded.ok) {
		return loaded;
	}

	const {contexts, clusters} = loaded.value.config;
	return contexts.size === 0
		? fail('kubeconfig-invalid', 'No kubeconfig defines a context.')
		: ok(
				[...contexts]
					.map(([name, {cluster}]) => ({name, server: clusters.get(cluster ?? '')?.server ?? null}))
					.toSorted((a, b) => compareText(a.name, b.name)),
			);
}

/**
 * Creates a session that shares no connection, cache or Helm runner with the previous one. The namespace and
 * `--client-dead` were about the previous cluster, so they are dropped.
 */
export const openContext = async (options: SessionOptions, context: string): Promise<Result<Session>> =>
	createSession({
		...options,
		context,
		namespace: null,
		clientDead: null,
		environment: {...options.environment, HELM_NAMESPACE: undefined},
	});
