import {parseHelmYaml} from '../../shared/go-yaml/read.ts';
import {
	asMapping,
	getNonEmptyStringField,
	getObjectField,
	getStringMapField,
	isApiObject,
	type ApiObject,
} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {getObjectList} from '../object-fields.ts';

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

const coerceToArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const coerceToBoolean = (value: unknown): boolean => value === true || value === 'true';

const coerceToStrings = (value: unknown): string[] =>
	coerceToArray(value).map(item => getNonEmptyStringField({item}, 'item') ?? '');

const parseClusterEntry = (cluster: ApiObject): KubeconfigCluster => {
	const extension = getObjectList(cluster, 'extensions').find(
		({name}) => name === 'client.authentication.k8s.io/exec',
	);
	return {
		server: getNonEmptyStringField(cluster, 'server'),
		tlsServerName: getNonEmptyStringField(cluster, 'tls-server-name'),
		insecure: coerceToBoolean(cluster['insecure-skip-tls-verify']),
		caFile: getNonEmptyStringField(cluster, 'certificate-authority'),
		caData: getNonEmptyStringField(cluster, 'certificate-authority-data'),
		proxyUrl: getNonEmptyStringField(cluster, 'proxy-url'),
		disableCompression: coerceToBoolean(cluster['disable-compression']),
		execConfig: extension?.['extension'] ?? null,
	};
};

const parseExecConfig = (exec: ApiObject): ExecPlugin => ({
	apiVersion: getNonEmptyStringField(exec, 'apiVersion'),
	command: getNonEmptyStringField(exec, 'command'),
	args: coerceToStrings(exec['args']),
	env: getObjectList(exec, 'env').map(entry => ({
		name: getNonEmptyStringField(entry, 'name') ?? '',
		value: getNonEmptyStringField(entry, 'value') ?? '',
	})),
	installHint: getNonEmptyStringField(exec, 'installHint'),
	provideClusterInfo: coerceToBoolean(exec['provideClusterInfo']),
	interactiveMode: getNonEmptyStringField(exec, 'interactiveMode'),
});

const parseAuthProvider = (provider: ApiObject): AuthProvider | null => {
	const name = getNonEmptyStringField(provider, 'name');
	return name === null ? null : {name, config: getStringMapField(provider, 'config'), file: null};
};

/** Numbers and booleans are read as strings, so that an unquoted numeric password still works. */
const parseUserEntry = (user: ApiObject): KubeconfigUser => ({
	token: getNonEmptyStringField(user, 'token'),
	tokenFile: getNonEmptyStringField(user, 'tokenFile'),
	certFile: getNonEmptyStringField(user, 'client-certificate'),
	certData: getNonEmptyStringField(user, 'client-certificate-data'),
	keyFile: getNonEmptyStringField(user, 'client-key'),
	keyData: getNonEmptyStringField(user, 'client-key-data'),
	username: getNonEmptyStringField(user, 'username'),
	password: getNonEmptyStringField(user, 'password'),
	impersonate: {
		user: getNonEmptyStringField(user, 'as'),
		uid: getNonEmptyStringField(user, 'as-uid'),
		groups: coerceToStrings(user['as-groups']),
		extra: Object.fromEntries(
			Object.entries(getObjectField(user, 'as-user-extra')).map(([key, entry]) => [key, coerceToStrings(entry)]),
		),
	},
	exec: isApiObject(user['exec']) ? parseExecConfig(user['exec']) : null,
	authProvider: parseAuthProvider(getObjectField(user, 'auth-provider')),
});

const parseContextEntry = (context: ApiObject): KubeconfigContext => ({
	cluster: getNonEmptyStringField(context, 'cluster'),
	user: getNonEmptyStringField(context, 'user'),
	namespace: getNonEmptyStringField(context, 'namespace'),
});

/** Converts a list of `{name, …}` entries to a map. As in kubectl, a duplicate name is an error. */
const parseNamedEntries = <T>(
	list: unknown,
	listName: string,
	key: string,
	read: (value: ApiObject) => T,
): Result<Map<string, T>> => {
	if (list !== null && list !== undefined && !Array.isArray(list)) {
		return fail('kubeconfig-invalid', `"${listName}" must be a list`);
	}

	const map = new Map<string, T>();
	for (const entry of coerceToArray(list)) {
		const name = getNonEmptyStringField(entry, 'name') ?? '';
		if (map.has(name)) {
			return fail('kubeconfig-invalid', `duplicate name "${name}" in ${listName}`);
		}

		map.set(name, read(getObjectField(entry, key)));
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

	const config = asMapping(read.value);
	const kind = getNonEmptyStringField(config, 'kind');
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
				currentContext: getNonEmptyStringField(config, 'current-context'),
			})
		: contexts;
};

export const emptyKubeconfigUser: KubeconfigUser = parseUserEntry({});

/** The base for a cluster that is defined only by overrides. */
export const emptyKubeconfigCluster: KubeconfigCluster = parseClusterEntry({});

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
