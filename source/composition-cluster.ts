/** Wires up the cluster backend. Its adapters are loaded together, and only when a cluster is used. */
import {createKubernetesCluster} from './adapters/kubernetes/cluster.ts';
import {connect} from './adapters/kubernetes/connection.ts';
import {createHelmKubeconfig} from './adapters/kubernetes/helm-kubeconfig.ts';
import {createDiscoveryCache} from './adapters/kubernetes/kinds.ts';
import {createKubernetesReleaseStore} from './adapters/kubernetes/ledger-store.ts';
import {createKubernetesReleaseWriter} from './adapters/kubernetes/ledger-writer.ts';
import {embedCertificateAuthority} from './adapters/kubernetes/login.ts';
import {createKubernetesObjectWriter} from './adapters/kubernetes/object-writer.ts';
import {resolveKubernetesTarget} from './adapters/kubernetes/place.ts';
import {createLazyHelmRunner} from './adapters/node/lazy-helm.ts';
import type {LocalServices} from './composition-local.ts';
import type {Backend} from './composition-world.ts';
import {ok, type Result} from './core/problem/problem.ts';
import type {SessionOptions} from './ports/session-options.ts';
import type {TerminalSharing} from './ports/session.ts';

/**
 * Creates the cluster backend without contacting the API server. The Helm adapter is loaded on first use.
 * Errors: `driver-unsupported`, `kubeconfig-invalid` and credential plugin errors.
 */
export const createClusterBackend = async (options: SessionOptions, {clock, files, redactor, trace}: LocalServices): Promise<Result<Backend>> => {
	const {environment, requestTimeout} = options;
	const location = resolveKubernetesTarget(options, environment);
	if (!location.ok) {
		return location;
	}

	const {context, server, namespace, allNamespaces, driver, helm: helmConnection} = location.value;
	const access = embedCertificateAuthority(location.value.access);
	if (!access.ok) {
		return access;
	}

	const terminal: TerminalSharing = {borrow: null};
	const connection = connect({
		access: access.value,
		reloadAccess() {
			const latest = resolveKubernetesTarget({...options, context}, environment);
			return latest.ok ? embedCertificateAuthority(latest.value.access) : latest;
		},
		terminal,
		requestTimeout,
		environment,
		onExchange: trace === null
			? null
			: ({method, url, status, ms, bytes}) => {
				trace(`${method} ${url}`, status === null ? `no response after ${ms} ms` : `${status} in ${ms} ms, ${bytes} bytes`);
			},
		sleep: null,
	});
	if (!connection.ok) {
		return connection;
	}

	// A plugin may prompt, so it runs before the UI or a progress line takes the terminal.
	const {login} = connection.value;
	const credential = access.value.user.exec === null ? undefined : await login.current().source?.get(new AbortController().signal);
	if (credential?.ok === false) {
		return credential;
	}

	const store = createKubernetesReleaseStore(connection.value, {driver, namespace});
	const kinds = createDiscoveryCache(connection.value);
	return ok({
		backend: 'cluster',
		location: {
			context,
			server,
			namespace,
			allNamespaces,
			mark: null,
			helmFlags: helmConnection.arguments,
		},
		driver,
		store,
		writer: createKubernetesReleaseWriter(connection.value, store),
		objects: createKubernetesObjectWriter(connection.value, kinds),
		cluster: createKubernetesCluster(connection.value, location.value, kinds),
		terminal,
		helm: createLazyHelmRunner(async () => {
			const [{createHelmRunner}, {getHelmOutputDirectory}] = await Promise.all([import('./adapters/helm/helm-runner.ts'), import('./adapters/node/state-folder.ts')]);
			return createHelmRunner({
				helm: options.helm,
				environment,
				helmEnvironment: helmConnection.environment,
				kubeconfig: async signal => createHelmKubeconfig(login.current(), context, environment, signal),
				outputFolder: getHelmOutputDirectory(environment),
				redact: redactor.text,
			});
		}),
		clock,
		files,
	});
};
