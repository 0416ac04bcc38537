import path from 'node:path';
import type {Environment} from '../../shared/directories.ts';
import {asNonEmptyString} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {SessionOptions} from '../../shared/session-options.ts';
import {
	emptyKubeconfigCluster,
	emptyKubeconfigUser,
	type Kubeconfig,
	type KubeconfigCluster,
	type KubeconfigUser,
} from './parse.ts';

/** Settings from flags and `HELM_KUBE*` variables that override the kubeconfig. Unset values are null or empty. */
export type KubeconfigOverrides = {
	readonly context: string | null;
	readonly server: string | null;
	readonly token: string | null;
	readonly asUser: string | null;
	readonly asGroups: readonly string[];
	/** An absolute path. */
	readonly caFile: string | null;
	readonly insecure: boolean;
	readonly tlsServerName: string | null;
};

const goTrueValues: ReadonlySet<string> = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);

const trimCommasAndSpaces = (list: string): string => /[^\s,](?:.*[^\s,])?/su.exec(list)?.[0] ?? '';

/**
 * Reads `HELM_KUBE*` as Helm 3.22.0 does (`pkg/cli/environment.go`): empty variables are ignored, groups are
 * comma-separated, and a boolean that Go cannot parse is false.
 *
 * Flags take precedence over variables.
 */
export const readKubeconfigOverrides = (
	{context, asUser, asGroups = []}: Pick<SessionOptions, 'context' | 'asUser' | 'asGroups'>,
	environment: Environment,
): KubeconfigOverrides => {
	const readVariable = (name: string): string | null => asNonEmptyString(environment[name]);

	const caFile = readVariable('HELM_KUBECAFILE');
	const groups = trimCommasAndSpaces(environment['HELM_KUBEASGROUPS'] ?? '');
	return {
		context: context === null || context === '' ? readVariable('HELM_KUBECONTEXT') : context,
		server: readVariable('HELM_KUBEAPISERVER'),
		token: readVariable('HELM_KUBETOKEN'),
		asUser: (asUser === '' ? null : asUser) ?? readVariable('HELM_KUBEASUSER'),
		asGroups: asGroups.length > 0 || groups === '' ? asGroups : groups.split(','),
		caFile: caFile === null ? null : path.resolve(caFile),
		insecure: goTrueValues.has(environment['HELM_KUBEINSECURE_SKIP_TLS_VERIFY'] ?? ''),
		tlsServerName: readVariable('HELM_KUBETLS_SERVER_NAME'),
	};
};

/** The cluster and user settings for a connection, with all overrides applied. */
export type ClusterAccess = {
	/** A URL with a scheme, an optional path and no trailing slash. */
	readonly server: string;
	readonly cluster: KubeconfigCluster;
	readonly user: KubeconfigUser;
	/** The name of the kubeconfig user entry, if any. */
	readonly username: string | null;
};

const trimTrailingSlashes = (urlPath: string): string =>
	urlPath.endsWith('/') ? trimTrailingSlashes(urlPath.slice(0, -1)) : urlPath;

/** An address without a scheme defaults to HTTP, as in client-go (`rest/url_utils.go`). */
const parseServerAddress = (server: string): Result<string> => {
	const url = URL.parse(/^[a-z][+\-.0-9a-z]*:\/\//iu.test(server) ? server : `http://${server}`);
	if (url === null) {
		return fail(
			'kubeconfig-invalid',
			`The server address "${server}" is not a valid URL.`,
			'Use the form https://HOST:PORT.',
		);
	}

	return url.protocol === 'https:' || url.protocol === 'http:'
		? ok(`${url.protocol}//${url.host}${trimTrailingSlashes(url.pathname)}`)
		: fail(
				'kubeconfig-invalid',
				`The server address "${server}" starts with ${url.protocol}, but only https: and http: are supported.`,
				'Use the form https://HOST:PORT.',
			);
};

/**
 * Follows client-go (`getCluster` in `tools/clientcmd/client_config.go`).
 * Overriding the CA file or skip-verify replaces both kubeconfig settings. Overriding the server clears the
 * kubeconfig's TLS server name.
 */
const applyClusterOverrides = (cluster: KubeconfigCluster, overrides: KubeconfigOverrides): KubeconfigCluster => ({
	...cluster,
	server: overrides.server ?? cluster.server,
	...((overrides.insecure || overrides.caFile !== null) && {
		insecure: overrides.insecure,
		caFile: overrides.caFile,
		caData: null,
	}),
	...((overrides.tlsServerName !== null || overrides.server !== null) && {tlsServerName: overrides.tlsServerName}),
});

const applyUserOverrides = (user: KubeconfigUser, overrides: KubeconfigOverrides): KubeconfigUser => ({
	...user,
	token: overrides.token ?? user.token,
	impersonate: {
		...user.impersonate,
		user: overrides.asUser ?? user.impersonate.user,
		groups: overrides.asGroups.length > 0 ? overrides.asGroups : user.impersonate.groups,
	},
});

/** Detects settings that client-go rejects before connecting, which would make Helm fail later. */
const findAccessConflict = ({user, cluster}: ClusterAccess): string | null => {
	const {impersonate} = user;
	if (
		impersonate.user === null &&
		(impersonate.uid !== null || impersonate.groups.length > 0 || Object.keys(impersonate.extra).length > 0)
	) {
		return 'impersonating groups, a uid or extra fields requires impersonating a user';
	}

	if (cluster.insecure && (cluster.caFile !== null || cluster.caData !== null)) {
		return 'a certificate authority and insecure-skip-tls-verify are both set';
	}

	if (user.token !== null && (user.username !== null || user.password !== null)) {
		return 'a token and a username or password are both set';
	}

	if ((user.certFile !== null || user.certData !== null) && user.keyFile === null && user.keyData === null) {
		return 'the client certificate has no key';
	}

	return user.exec !== null && user.authProvider !== null
		? 'a credential plugin (exec) and an auth-provider are both set'
		: null;
};

/** Rejects settings that contradict each other. `subject` starts the message. */
export const validateAccess = (access: ClusterAccess, subject: string): Result<ClusterAccess> => {
	const conflict = findAccessConflict(access);
	return conflict === null
		? ok(access)
		: fail(
				'kubeconfig-invalid',
				`${subject} cannot be used: ${conflict}.`,
				'Correct the kubeconfig, --as and --as-group, or the HELM_KUBE… variables. ' +
					'Helm and kubectl also reject these settings.',
			);
};

const formatAvailableContexts = (names: Iterable<string>): string => {
	const sortedNames = [...names].toSorted();
	return sortedNames.length === 0
		? 'No contexts are defined.'
		: `Available contexts: ${sortedNames.slice(0, 12).join(', ')}` +
				`${sortedNames.length > 12 ? `, and ${sortedNames.length - 12} more` : ''}.`;
};

/**
 * Returns the selected context name, or null if none is selected. An unknown name is a `kubeconfig-invalid` error that
 * lists the available contexts.
 */
export const chooseContext = (config: Kubeconfig, overrides: KubeconfigOverrides): Result<string | null> => {
	const name = overrides.context ?? config.currentContext;
	if (name === null || config.contexts.has(name)) {
		return ok(name);
	}

	return overrides.context === null
		? fail(
				'kubeconfig-invalid',
				`The kubeconfig's current-context "${name}" does not exist.`,
				`${formatAvailableContexts(config.contexts.keys())} Choose one with --context.`,
			)
		: fail(
				'kubeconfig-invalid',
				`The kubeconfig has no context "${name}".`,
				formatAvailableContexts(config.contexts.keys()),
			);
};

/**
 * Combines the context's cluster and user with the overrides.
 * Errors: `kubeconfig-invalid` for an undefined cluster or user, a missing server, or conflicting credentials.
 */
export const resolveAccess = (
	config: Kubeconfig,
	contextName: string | null,
	overrides: KubeconfigOverrides,
): Result<ClusterAccess> => {
	const context = contextName === null ? null : config.contexts.get(contextName)!;
	const {cluster: clusterName, user: username} = context ?? {cluster: null, user: null};
	const baseUser = username === null ? undefined : config.users.get(username);
	const baseCluster = clusterName === null ? undefined : config.clusters.get(clusterName);
	const cluster = applyClusterOverrides(baseCluster ?? emptyKubeconfigCluster, overrides);
	const subject = contextName === null ? 'The connection' : `Context ${contextName}`;
	if (cluster.server === null) {
		return fail(
			'kubeconfig-invalid',
			clusterName !== null && baseCluster === undefined
				? `Context ${contextName} refers to cluster "${clusterName}", which no kubeconfig defines.`
				: `${subject} has no server address.`,
			'Correct the kubeconfig, or choose another context with --context.',
		);
	}

	const server = parseServerAddress(cluster.server);
	if (!server.ok) {
		return server;
	}

	// Plain HTTP, as with `kubectl proxy`, carries no credentials and needs no user.
	if (username !== null && baseUser === undefined && overrides.token === null && server.value.startsWith('https:')) {
		return fail(
			'kubeconfig-invalid',
			`Context ${contextName} refers to user "${username}", which no kubeconfig defines.`,
			'Correct the kubeconfig, or add the file that defines the user to KUBECONFIG.',
		);
	}

	return validateAccess(
		{server: server.value, cluster, user: applyUserOverrides(baseUser ?? emptyKubeconfigUser, overrides), username},
		subject,
	);
};
