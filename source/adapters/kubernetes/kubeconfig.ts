import {readYaml} from '../../core/manifest/read-yaml.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

/** One `clusters` entry of a kubeconfig. Empty strings count as absent (null), as they do for kubectl. */
export type KubeconfigCluster = {
	readonly server: string | null;
	readonly tlsServerName: string | null;
	readonly insecure: boolean;
	readonly caFile: string | null;
	/** Base64-encoded PEM. */
	readonly caData: string | null;
	readonly proxyUrl: string | null;
	readonly disableCompression: boolean;
	/** The extension `client.authentication.k8s.io/exec`, handed to credential plugins that ask for cluster information. */
	readonly execConfig: unknown;
};

/** The `exec` section of a kubeconfig user. */
export type ExecPlugin = {
	readonly apiVersion: string | null;
	readonly command: string | null;
	readonly args: readonly string[];
	readonly env: ReadonlyArray<{readonly name: string; readonly value: string}>;
	readonly installHint: string | null;
	readonly provideClusterInfo: boolean;
	/** `Never`, `IfAvailable` or `Always`; null if unset. */
	readonly interactiveMode: string | null;
};

/** The `as`, `as-uid`, `as-groups` and `as-user-extra` fields of a kubeconfig user. */
export type Impersonation = {
	readonly user: string | null;
	readonly uid: string | null;
	readonly groups: readonly string[];
	readonly extra: Readonly<Record<string, readonly string[]>>;
};

/** The `auth-provider` section of a kubeconfig user. Client-go now supports only `oidc`. */
export type AuthProvider = {
	readonly name: string;
	readonly config: Readonly<Record<string, string>>;
	/** The kubeconfig that refreshed tokens are saved to. Null if it was not read from a file. */
	readonly file: string | null;
};

/** One `users` entry of a kubeconfig. */
export type KubeconfigUser = {
	readonly token: string | null;
	readonly tokenFile: string | null;
	readonly certFile: string | null;
	readonly certData: string | null;
	readonly keyFile: string | null;
	readonly keyData: string | null;
	readonly username: string | null;
	readonly password: string | null;
	readonly impersonate: Impersonation;
	readonly exec: ExecPlugin | null;
	readonly authProvider: AuthProvider | null;
};

type KubeconfigContext = {readonly cluster: string | null; readonly user: string | null; readonly namespace: string | null};

/** The parts of a kubeconfig needed to select and connect to a cluster, with entries indexed by name. */
export type Kubeconfig = {
	readonly clusters: ReadonlyMap<string, KubeconfigCluster>;
	readonly users: ReadonlyMap<string, KubeconfigUser>;
	readonly contexts: ReadonlyMap<string, KubeconfigContext>;
	readonly currentContext: string | null;
};

type Fields = Readonly<Record<string, unknown>>;

const fields = (value: unknown): Fields => typeof value === 'object' && value !== null && !Array.isArray(value) ? value as Fields : {};
const items = (value: unknown): readonly unknown[] => Array.isArray(value) ? value : [];
const flag = (value: unknown): boolean => value === true || value === 'true';

/** Converts numbers and booleans to strings, so that an unquoted numeric password still works. */
const text = (value: unknown): string | null => {
	const written = typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;
	return typeof written === 'string' && written !== '' ? written : null;
};

const texts = (value: unknown): string[] => items(value).map(item => text(item) ?? '');

const clusterOf = (value: unknown): KubeconfigCluster => {
	const cluster = fields(value);
	const extension = items(cluster['extensions']).map(fields).find(({name}) => name === 'client.authentication.k8s.io/exec');
	return {
		server: text(cluster['server']),
		tlsServerName: text(cluster['tls-server-name']),
		insecure: flag(cluster['insecure-skip-tls-verify']),
		caFile: text(cluster['certificate-authority']),
		caData: text(cluster['certificate-authority-data']),
		proxyUrl: text(cluster['proxy-url']),
		disableCompression: flag(cluster['disable-compression']),
		execConfig: extension?.['extension'] ?? null,
	};
};

const execOf = (value: unknown): ExecPlugin | null => {
	if (typeof value !== 'object' || value === null) {
		return null;
	}

	const exec = fields(value);
	return {
		apiVersion: text(exec['apiVersion']),
		command: text(exec['command']),
		args: texts(exec['args']),
		env: items(exec['env']).map(fields).map(entry => ({name: text(entry['name']) ?? '', value: text(entry['value']) ?? ''})),
		installHint: text(exec['installHint']),
		provideClusterInfo: flag(exec['provideClusterInfo']),
		interactiveMode: text(exec['interactiveMode']),
	};
};

const authProviderOf = (value: unknown): AuthProvider | null => {
	const provider = fields(value);
	const name = text(provider['name']);
	return name === null
		? null
		: {name, config: Object.fromEntries(Object.entries(fields(provider['config'])).map(([key, entry]) => [key, text(entry) ?? ''])), file: null};
};

const userOf = (value: unknown): KubeconfigUser => {
	const user = fields(value);
	return {
		token: text(user['token']),
		tokenFile: text(user['tokenFile']),
		certFile: text(user['client-certificate']),
		certData: text(user['client-certificate-data']),
		keyFile: text(user['client-key']),
		keyData: text(user['client-key-data']),
		username: text(user['username']),
		password: text(user['password']),
		impersonate: {
			user: text(user['as']),
			uid: text(user['as-uid']),
			groups: texts(user['as-groups']),
			extra: Object.fromEntries(Object.entries(fields(user['as-user-extra'])).map(([key, entry]) => [key, texts(entry)])),
		},
		exec: execOf(user['exec']),
		authProvider: authProviderOf(user['auth-provider']),
	};
};

const contextOf = (value: unknown): KubeconfigContext => {
	const context = fields(value);
	return {cluster: text(context['cluster']), user: text(context['user']), namespace: text(context['namespace'])};
};

/** Converts a list of `{name, …}` entries to a map. As in kubectl, a duplicate name is an error. */
const named = <T>(list: unknown, listName: string, key: string, read: (value: unknown) => T): Result<Map<string, T>> => {
	if (list !== null && list !== undefined && !Array.isArray(list)) {
		return fail('kubeconfig-invalid', `"${listName}" must be a list`);
	}

	const map = new Map<string, T>();
	for (const item of items(list)) {
		const entry = fields(item);
		const name = text(entry['name']) ?? '';
		if (map.has(name)) {
			return fail('kubeconfig-invalid', `duplicate name "${name}" in ${listName}`);
		}

		map.set(name, read(entry[key]));
	}

	return ok(map);
};

/**
 * Parses a YAML or JSON kubeconfig. As in kubectl, an empty file is valid.
 *
 * Fails with `kubeconfig-invalid` and a clause for the caller to append to its own message. Errors never quote source
 * lines, which may contain credentials.
 */
export const parseKubeconfig = (source: string): Result<Kubeconfig> => {
	const read = readYaml(source);
	if (!read.ok) {
		const line = source.slice(0, read.offset).split('\n').length;
		return fail('kubeconfig-invalid', `invalid YAML: ${read.message} (line ${line})`);
	}

	if (read.value !== null && (typeof read.value !== 'object' || Array.isArray(read.value))) {
		return fail('kubeconfig-invalid', 'expected a YAML mapping');
	}

	const config = fields(read.value);
	const kind = text(config['kind']);
	if (kind !== null && kind !== 'Config') {
		return fail('kubeconfig-invalid', `expected kind Config, found ${kind}`);
	}

	const clusters = named(config['clusters'], 'clusters', 'cluster', clusterOf);
	if (!clusters.ok) {
		return clusters;
	}

	const users = named(config['users'], 'users', 'user', userOf);
	if (!users.ok) {
		return users;
	}

	const contexts = named(config['contexts'], 'contexts', 'context', contextOf);
	return contexts.ok
		? ok({
			clusters: clusters.value,
			users: users.value,
			contexts: contexts.value,
			currentContext: text(config['current-context']),
		})
		: contexts;
};

export const noUser: KubeconfigUser = userOf(null);

/** The base for a cluster that is defined only by overrides. */
export const noCluster: KubeconfigCluster = clusterOf(null);

/**
 * Merges kubeconfigs in `KUBECONFIG` order. The first file to define an entry or `current-context` wins, and entries
 * are not merged field by field (`tools/clientcmd/loader.go` in client-go 0.37.2).
 */
export const mergeKubeconfigs = (configs: readonly Kubeconfig[]): Kubeconfig => ({
	clusters: new Map(configs.toReversed().flatMap(({clusters}) => [...clusters])),
	users: new Map(configs.toReversed().flatMap(({users}) => [...users])),
	contexts: new Map(configs.toReversed().flatMap(({contexts}) => [...contexts])),
	currentContext: configs.find(({currentContext}) => currentContext !== null)?.currentContext ?? null,
});
