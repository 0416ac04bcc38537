import {parseHelmYaml} from '../../shared/go-yaml/read.ts';
import {fail, ok, type Result} from '../../shared/result.ts';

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
	/**
	 * The extension `client.authentication.k8s.io/exec`, handed to credential plugins that ask for cluster information.
	 */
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

type KubeconfigContext = {
	readonly cluster: string | null;
	readonly user: string | null;
	readonly namespace: string | null;
};

/** The parts of a kubeconfig needed to select and connect to a cluster, with entries indexed by name. */
export type Kubeconfig = {
	readonly clusters: ReadonlyMap<string, KubeconfigCluster>;
	readonly users: ReadonlyMap<string, KubeconfigUser>;
	readonly contexts: ReadonlyMap<string, KubeconfigContext>;
	readonly currentContext: string | null;
};

type Fields = Readonly<Record<string, unknown>>;

const coerceToObject = (value: unknown): Fields =>
	typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};
const coerceToArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const coerceToBoolean = (value: unknown): boolean => value === true || value === 'true';

/** Converts numbers and booleans to strings, so that an unquoted numeric password still works. */
const coerceToString = (value: unknown): string | null => {
	const coerced = typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;
	return typeof coerced === 'string' && coerced !== '' ? coerced : null;
};

const coerceToStrings = (value: unknown): string[] => coerceToArray(value).map(item => coerceToString(item) ?? '');

const parseClusterEntry = (value: unknown): KubeconfigCluster => {
	const cluster = coerceToObject(value);
	const extension = coerceToArray(cluster['extensions'])
		.map(coerceToObject)
		.find(({name}) => name === 'client.authentication.k8s.io/exec');
	return {
		server: coerceToString(cluster['server']),
		tlsServerName: coerceToString(cluster['tls-server-name']),
		insecure: coerceToBoolean(cluster['insecure-skip-tls-verify']),
		caFile: coerceToString(cluster['certificate-authority']),
		caData: coerceToString(cluster['certificate-authority-data']),
		proxyUrl: coerceToString(cluster['proxy-url']),
		disableCompression: coerceToBoolean(cluster['disable-compression']),
		execConfig: extension?.['extension'] ?? null,
	};
};

const parseExecConfig = (value: unknown): ExecPlugin | null => {
	if (typeof value !== 'object' || value === null) {
		return null;
	}

	const exec = coerceToObject(value);
	return {
		apiVersion: coerceToString(exec['apiVersion']),
		command: coerceToString(exec['command']),
		args: coerceToStrings(exec['args']),
		env: coerceToArray(exec['env'])
			.map(coerceToObject)
			.map(entry => ({name: coerceToString(entry['name']) ?? '', value: coerceToString(entry['value']) ?? ''})),
		installHint: coerceToString(exec['installHint']),
		provideClusterInfo: coerceToBoolean(exec['provideClusterInfo']),
		interactiveMode: coerceToString(exec['interactiveMode']),
	};
};

const parseAuthProvider = (value: unknown): AuthProvider | null => {
	const provider = coerceToObject(value);
	const name = coerceToString(provider['name']);
	return name === null
		? null
		: {
				name,
				config: Object.fromEntries(
					Object.entries(coerceToObject(provider['config'])).map(([key, entry]) => [
						key,
						coerceToString(entry) ?? '',
					]),
				),
				file: null,
			};
};

const parseUserEntry = (value: unknown): KubeconfigUser => {
	const user = coerceToObject(value);
	return {
		token: coerceToString(user['token']),
		tokenFile: coerceToString(user['tokenFile']),
		certFile: coerceToString(user['client-certificate']),
		certData: coerceToString(user['client-certificate-data']),
		keyFile: coerceToString(user['client-key']),
		keyData: coerceToString(user['client-key-data']),
		username: coerceToString(user['username']),
		password: coerceToString(user['password']),
		impersonate: {
			user: coerceToString(user['as']),
			uid: coerceToString(user['as-uid']),
			groups: coerceToStrings(user['as-groups']),
			extra: Object.fromEntries(
				Object.entries(coerceToObject(user['as-user-extra'])).map(([key, entry]) => [
					key,
					coerceToStrings(entry),
				]),
			),
		},
		exec: parseExecConfig(user['exec']),
		authProvider: parseAuthProvider(user['auth-provider']),
	};
};

const parseContextEntry = (value: unknown): KubeconfigContext => {
	const context = coerceToObject(value);
	return {
		cluster: coerceToString(context['cluster']),
		user: coerceToString(context['user']),
		namespace: coerceToString(context['namespace']),
	};
};

/** Converts a list of `{name, …}` entries to a map. As in kubectl, a duplicate name is an error. */
const parseNamedEntries = <T>(
	list: unknown,
	listName: string,
	key: string,
	read: (value: unknown) => T,
): Result<Map<string, T>> => {
	if (list !== null && list !== undefined && !Array.isArray(list)) {
		return fail('kubeconfig-invalid', `"${listName}" must be a list`);
	}

	const map = new Map<string, T>();
	for (const item of coerceToArray(list)) {
		const entry = coerceToObject(item);
		const name = coerceToString(entry['name']) ?? '';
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
	const read = parseHelmYaml(source);
	if (!read.ok) {
		const line = source.slice(0, read.offset).split('\n').length;
		return fail('kubeconfig-invalid', `invalid YAML: ${read.message} (line ${line})`);
	}

	if (read.value !== null && (typeof read.value !== 'object' || Array.isArray(read.value))) {
		return fail('kubeconfig-invalid', 'expected a YAML mapping');
	}

	const config = coerceToObject(read.value);
	const kind = coerceToString(config['kind']);
	if (kind !== null && kind !== 'Config') {
		return fail('kubeconfig-invalid', `expected kind Config, found ${kind}`);
	}

	const clusters = parseNamedEntries(config['clusters'], 'clusters', 'cluster', parseClusterEntry);
	if (!clusters.ok) {
		return clusters;
	}

	const users = parseNamedEntries(config['users'], 'users', 'user', parseUserEntry);
	if (!users.ok) {
		return users;
	}

	const contexts = parseNamedEntries(config['contexts'], 'contexts', 'context', parseContextEntry);
	return contexts.ok
		? ok({
				clusters: clusters.value,
				users: users.value,
				contexts: contexts.value,
				currentContext: coerceToString(config['current-context']),
			})
		: contexts;
};

export const emptyKubeconfigUser: KubeconfigUser = parseUserEntry(null);

/** The base for a cluster that is defined only by overrides. */
export const emptyKubeconfigCluster: KubeconfigCluster = parseClusterEntry(null);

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
