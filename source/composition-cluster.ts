/** Wires up the cluster backend. Its adapters are loaded together, and only when a cluster is used. */
import {createKubernetesCluster} from './adapters/kubernetes/cluster.ts';
import {connect} from './adapters/kubernetes/connection.ts';
import {createHelmKubeconfig} from './adapters/kubernetes/helm-kubeconfig.ts';
import {createKinds} from './adapters/kubernetes/kinds.ts';
import {createKubernetesLedgerStore} from './adapters/kubernetes/ledger-store.ts';
import {createKubernetesLedgerWriter} from './adapters/kubernetes/ledger-writer.ts';
import {embedAuthority} from './adapters/kubernetes/login.ts';
import {createKubernetesObjectWriter} from './adapters/kubernetes/object-writer.ts';
import {resolvePlace} from './adapters/kubernetes/place.ts';
import {lazyHelm} from './adapters/node/lazy-helm.ts';
import type {Base} from './composition-local.ts';
import type {World} from './composition-world.ts';
import {ok, type Result} from './core/problem/problem.ts';
import type {SessionOptions} from './ports/session-options.ts';
import type {TerminalSharing} from './ports/session.ts';

/**
 * Creates the cluster backend without contacting the API server. The Helm adapter is loaded on first use.
 * Errors: `driver-unsupported`, `kubeconfig-invalid` and credential plugin errors.
 */
export const clusterWorld = async (options: SessionOptions, {clock, files, redactor, trace}: Base): Promise<Result<World>> => {
	const {environment, requestTimeout} = options;
	const place = resolvePlace(options, environment);
	if (!place.ok) {
		return place;
	}

	const {context, server, namespace, allNamespaces, driver, helm: pin} = place.value;
	const access = embedAuthority(place.value.access);
	if (!access.ok) {
		return access;
	}

	const terminal: TerminalSharing = {borrow: null};
	const connection = connect({
		access: access.value,
		reloadAccess() {
			const latest = resolvePlace({...options, context}, environment);
			return latest.ok ? embedAuthority(latest.value.access) : latest;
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

	const store = createKubernetesLedgerStore(connection.value, {driver, namespace});
	const kinds = createKinds(connection.value);
	return ok({
		world: 'cluster',
		place: {
			context,
			server,
			namespace,
			allNamespaces,
			mark: null,
			helmFlags: pin.arguments,
		},
		driver,
		store,
		writer: createKubernetesLedgerWriter(connection.value, store),
		objects: createKubernetesObjectWriter(connection.value, kinds),
		cluster: createKubernetesCluster(connection.value, place.value, kinds),
		terminal,
		helm: lazyHelm(async () => {
			const [{createHelmRunner}, {helmOutputFolder}] = await Promise.all([import('./adapters/helm/helm-runner.ts'), import('./adapters/node/state-folder.ts')]);
			return createHelmRunner({
				helm: options.helm,
				environment,
				helmEnvironment: pin.environment,
				kubeconfig: async signal => createHelmKubeconfig(login.current(), context, environment, signal),
				outputFolder: helmOutputFolder(environment),
				redact: redactor.text,
			});
		}),
		clock,
		files,
	});
};
