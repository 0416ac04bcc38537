/** Wires up the cluster backend. Its adapters are loaded together, and only when a cluster is used. */
import type {HelmRunner} from '../helm/types.ts';
import {embedCertificateAuthority} from '../kubernetes/auth/login.ts';
import {createKubernetesCluster} from '../kubernetes/cluster.ts';
import {createDiscoveryCache} from '../kubernetes/discovery.ts';
import {connect, type Connection} from '../kubernetes/connection/connection.ts';
import type {TerminalSharing} from '../kubernetes/http/options.ts';
import {resolveKubernetesTarget} from '../kubernetes/connection/context.ts';
import {createHelmKubeconfig} from '../kubernetes/connection/helm-connection.ts';
import {createKubernetesObjectWriter} from '../kubernetes/object-writer.ts';
import {createListWatcher} from '../kubernetes/watch.ts';
import {createKubernetesReleaseStore} from '../release/storage/reader.ts';
import {createKubernetesReleaseWriter} from '../release/storage/writer.ts';
import {getHelmOutputDirectory} from '../shared/directories.ts';
import {ok, type Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import type {Backend, LocalServices} from './local.ts';

/** Loads the Helm runner on first use, because reading releases does not need it. */
const createLazyHelmRunner = (load: () => Promise<HelmRunner>): Required<HelmRunner> => {
	let loaded: Promise<HelmRunner> | null = null;
	const getRunner = async (): Promise<HelmRunner> => {
		loaded ??= load();
		return loaded;
	};

	return {
		find: async (...input) => getRunner().then(async runner => runner.find(...input)),
		running: async (...input) => getRunner().then(async runner => runner.running(...input)),
		help: async (...input) => getRunner().then(async runner => runner.help!(...input)),
		render: async (...input) => getRunner().then(async runner => runner.render!(...input)),
		template: async (...input) => getRunner().then(async runner => runner.template!(...input)),
		findCharts: async (...input) => getRunner().then(async runner => runner.findCharts!(...input)),
		fetchChart: async (...input) => getRunner().then(async runner => runner.fetchChart!(...input)),
		async *run(arguments_, signal, inputs) {
			const runner = await getRunner();
			return yield* runner.run(arguments_, signal, inputs);
		},
	};
};

type Storage = Pick<Backend, 'store' | 'writer'>;

const openKubernetesStorage = (connection: Connection, driver: 'secret' | 'configmap', namespace: string): Storage => {
	const store = createKubernetesReleaseStore(connection, {driver, namespace});
	return {store, writer: createKubernetesReleaseWriter(connection, store)};
};

/** Helm runs with a copy of the same environment, so it connects to the same database. */
const openSqlStorage = async (
	{environment, requestTimeout}: SessionOptions,
	redactor: LocalServices['redactor'],
): Promise<Result<Storage>> => {
	const [{readDatabaseSettings}, {openDatabase}, {createSqlReleaseStore, createSqlReleaseWriter}] = await Promise.all(
		[
			import('../release/storage/sql/settings.ts'),
			import('../release/storage/sql/database.ts'),
			import('../release/storage/sql/store.ts'),
		],
	);
	const settings = readDatabaseSettings(environment);
	if (!settings.ok) {
		return settings;
	}

	if (settings.value.password !== undefined) {
		redactor.learn(settings.value.password);
	}

	const query = openDatabase(settings.value, requestTimeout);
	return ok({store: createSqlReleaseStore(query), writer: createSqlReleaseWriter(query)});
};

/**
 * Creates the cluster backend without contacting the API server. The Helm adapter is loaded on first use.
 * Errors: `driver-unsupported`, `kubeconfig-invalid` and credential plugin errors.
 */
export const createClusterBackend = async (
	options: SessionOptions,
	{clock, files, redactor, trace}: LocalServices,
): Promise<Result<Backend>> => {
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
		onExchange:
			trace &&
			(({method, url, status, ms, bytes}) => {
				trace(
					`${method} ${url}`,
					status === null ? `no response after ${ms} ms` : `${status} in ${ms} ms, ${bytes} bytes`,
				);
			}),
		sleep: null,
	});
	if (!connection.ok) {
		return connection;
	}

	// A plugin may prompt, so it runs before the UI or a progress line takes the terminal.
	const {login} = connection.value;
	const credential =
		access.value.user.exec === null ? undefined : await login.current().source?.get(new AbortController().signal);
	if (credential?.ok === false) {
		return credential;
	}

	const storage =
		driver === 'sql'
			? await openSqlStorage(options, redactor)
			: ok(openKubernetesStorage(connection.value, driver, namespace));
	if (!storage.ok) {
		return storage;
	}

	const kinds = createDiscoveryCache(connection.value);
	return ok({
		backend: 'cluster',
		location: {context, server, namespace, allNamespaces, mark: null, helmFlags: helmConnection.arguments},
		driver,
		...storage.value,
		objects: createKubernetesObjectWriter(connection.value, kinds),
		cluster: createKubernetesCluster(connection.value, location.value, kinds),
		terminal,
		watcher: createListWatcher(connection.value),
		helm: createLazyHelmRunner(async () => {
			const {createHelmRunner} = await import('../helm/runner.ts');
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
