/** Describes the session's connection as a kubeconfig, so that Helm never reads the user's own. */
import type {Environment} from '../../shared/directories.ts';
import type {ApiObject} from '../../shared/json.ts';
import {readPem} from '../kubeconfig/load.ts';
import type {StorageDriver} from '../object-metadata.ts';
import {Buffer} from 'node:buffer';
import process from 'node:process';
import type {HelmKubeconfig} from '../../helm/types.ts';
import {describeFileError} from '../../shared/files.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Credential} from '../auth/exec-credential.ts';
import type {LoginState} from '../auth/login.ts';
import {reloadOidcConfig, saveOidcTokens} from '../auth/oidc.ts';
import type {ClusterAccess, KubeconfigOverrides} from '../kubeconfig/access.ts';
import {parseKubeconfig, type AuthProvider, type ExecPlugin} from '../kubeconfig/parse.ts';

const kubeconfigEntryName = 'helm-triage';

/**
 * Helm's credential plugin: prints our credential while it is valid, and runs the user's plugin after that.
 *
 * The user's plugin alone would fail if it prompts, since Helm has no terminal. A fixed token alone could expire in the
 * middle of a rollback.
 */
const cachingPluginScript = `
const {HELM_TRIAGE_CREDENTIAL: credential, ...env} = process.env;
if (Date.now() < Date.parse(JSON.parse(credential).status.expirationTimestamp)) {
	console.log(credential);
} else {
	const {status, error} = child_process.spawnSync(process.argv[1], process.argv.slice(2), {env, stdio: 'inherit'});
	if (error) console.error(error.message);
	process.exitCode = status ?? 1;
}`;

const buildExecUserEntry = (
	plugin: ExecPlugin,
	{token, certificate, expires}: Credential,
	environment: Environment,
): ApiObject => {
	// A credential that arrives expired (clock skew) is still the one that our own requests use.
	if (expires === null || expires <= Date.now()) {
		return {
			token,
			...(certificate !== null && {
				'client-certificate-data': Buffer.from(certificate.cert).toString('base64'),
				'client-key-data': Buffer.from(certificate.key).toString('base64'),
			}),
		};
	}

	const {apiVersion, provideClusterInfo} = plugin;
	const status = {
		token,
		clientCertificateData: certificate?.cert,
		clientKeyData: certificate?.key,
		expirationTimestamp: new Date(expires).toISOString(),
	};
	return {
		exec: {
			apiVersion,
			provideClusterInfo,
			interactiveMode: 'Never',
			command: process.execPath,
			args: ['--eval', cachingPluginScript, '--', plugin.command, ...plugin.args],
			env: [
				{name: 'KUBECONFIG', value: environment['KUBECONFIG'] ?? ''},
				...plugin.env,
				{name: 'HELM_TRIAGE_CREDENTIAL', value: JSON.stringify({kind: 'ExecCredential', apiVersion, status})},
			],
		},
	};
};

const buildUserEntry = (
	{user}: ClusterAccess,
	credential: Credential | null,
	oidc: AuthProvider | null,
	environment: Environment,
): ApiObject => {
	if (credential !== null && user.exec !== null && user.tokenFile === null) {
		return buildExecUserEntry(user.exec, credential, environment);
	}

	return {
		'client-certificate-data': readPem(user.certData, user.certFile),
		'client-key-data': readPem(user.keyData, user.keyFile),
		...(oidc === null
			? {
					token: credential?.token ?? user.token,
					tokenFile: user.tokenFile,
					username: user.username,
					password: user.password,
				}
			: {'auth-provider': {name: oidc.name, config: oidc.config}}),
	};
};

const buildClusterEntry = ({server, cluster}: ClusterAccess): ApiObject => ({
	server,
	'certificate-authority-data': readPem(cluster.caData, cluster.caFile),
	'insecure-skip-tls-verify': cluster.insecure,
	'tls-server-name': cluster.tlsServerName,
	'proxy-url': cluster.proxyUrl,
	'disable-compression': cluster.disableCompression,
	...(cluster.execConfig !== null && {
		extensions: [{name: 'client.authentication.k8s.io/exec', extension: cluster.execConfig}],
	}),
});

/**
 * Helm stores refreshed OIDC tokens in its own kubeconfig. Losing a single-use refresh token would sign the user out.
 */
const saveRefreshedTokens = ({file, config}: AuthProvider, text: string): void => {
	const parsed = parseKubeconfig(text);
	const refreshed = parsed.ok ? parsed.value.users.get(kubeconfigEntryName)?.authProvider?.config : undefined;
	const {'id-token': idToken, 'refresh-token': refreshToken} = refreshed ?? {};
	if (file !== null && idToken !== undefined && refreshToken !== undefined && idToken !== config['id-token']) {
		saveOidcTokens(file, config, {idToken, refreshToken});
	}
};

/** Builds a kubeconfig with one cluster, user and context. Logs in first if needed, and fails as the login does. */
export const createHelmKubeconfig = async (
	{access, source}: LoginState,
	context: string | null,
	environment: Environment,
	signal: AbortSignal,
): Promise<Result<HelmKubeconfig>> => {
	source?.renewIfExpiring?.();
	const credential = (await source?.get(signal)) ?? ok(null);
	if (!credential.ok) {
		return credential;
	}

	const {authProvider, tokenFile, impersonate} = access.user;
	const oidc =
		authProvider === null || credential.value === null || tokenFile !== null
			? null
			: {
					...authProvider,
					config: {
						...reloadOidcConfig(access.username ?? '', authProvider),
						'id-token': credential.value.token ?? '',
					},
				};
	try {
		const user = {
			...(access.server.startsWith('https:') && buildUserEntry(access, credential.value, oidc, environment)),
			as: impersonate.user,
			'as-uid': impersonate.uid,
			'as-groups': impersonate.groups,
			'as-user-extra': impersonate.extra,
		};
		return ok({
			text: JSON.stringify({
				apiVersion: 'v1',
				kind: 'Config',
				clusters: [{name: kubeconfigEntryName, cluster: buildClusterEntry(access)}],
				users: [{name: kubeconfigEntryName, user}],
				contexts: [
					{
						name: context ?? kubeconfigEntryName,
						context: {cluster: kubeconfigEntryName, user: kubeconfigEntryName},
					},
				],
				'current-context': context ?? kubeconfigEntryName,
			}),
			onRewritten(text) {
				if (oidc !== null) {
					saveRefreshedTokens(oidc, text);
				}
			},
		});
	} catch (error) {
		return fail(
			'kubeconfig-invalid',
			`Cannot read a certificate or key that the kubeconfig names: ${describeFileError(error)}.`,
			'Correct the kubeconfig, or sign in again. Helm was not started.',
		);
	}
};

/**
 * Points Helm at the session's cluster. The flags are for printed commands; Helm subprocesses get the environment and a
 * private kubeconfig instead.
 */
export type HelmConnectionSettings = {
	/** Flags in `--name=value` form. Excludes the token and the namespace, which each command sets itself. */
	readonly arguments: readonly string[];
	/**
	 * Our environment without `HELM_KUBE*` and `HELM_NAMESPACE`, and with `KUBECONFIG` and `HELM_DRIVER` set.
	 * `HELM_KUBETOKEN` is kept because a flag would expose the token in the process list.
	 */
	readonly environment: Readonly<Record<string, string>>;
};

/** `kubeconfigFlag` is set if the user passed `--kubeconfig`, so that printed commands also work in another shell. */
type HelmConnectionInput = {
	readonly environment: Environment;
	readonly overrides: KubeconfigOverrides;
	readonly context: string | null;
	readonly driver: StorageDriver;
	readonly kubeconfigFlag: string | null;
	/** Absolute paths of the loaded files. Empty in a pod without a kubeconfig. */
	readonly kubeconfigFiles: readonly string[];
	readonly listDelimiter: string;
};

// With `KUBERNETES_SERVICE_HOST`, client-go replaces a server of http://localhost:8080 with the pod's own cluster.
const isClusterSelectionVariable = (name: string): boolean =>
	name.startsWith('HELM_KUBE') || ['HELM_NAMESPACE', 'KUBECONFIG', 'KUBERNETES_SERVICE_HOST'].includes(name);

/**
 * Removes every variable that selects a cluster, because `HELM_KUBEAPISERVER` overrides even `--kube-context` (verified
 * on Helm 3.22.0 and 4.3.1).
 */
export const buildHelmConnectionSettings = ({
	environment,
	overrides,
	context,
	driver,
	kubeconfigFlag,
	kubeconfigFiles,
	listDelimiter,
}: HelmConnectionInput): HelmConnectionSettings => ({
	arguments: [
		...(kubeconfigFlag === null ? [] : [`--kubeconfig=${kubeconfigFlag}`]),
		...(context === null ? [] : [`--kube-context=${context}`]),
		...(overrides.server === null ? [] : [`--kube-apiserver=${overrides.server}`]),
		...(overrides.asUser === null ? [] : [`--kube-as-user=${overrides.asUser}`]),
		...overrides.asGroups.map(group => `--kube-as-group=${group}`),
		...(overrides.caFile === null ? [] : [`--kube-ca-file=${overrides.caFile}`]),
		...(overrides.insecure ? ['--kube-insecure-skip-tls-verify=true'] : []),
		...(overrides.tlsServerName === null ? [] : [`--kube-tls-server-name=${overrides.tlsServerName}`]),
	],
	environment: {
		...Object.fromEntries(
			Object.entries(environment).filter(
				(entry): entry is [string, string] => entry[1] !== undefined && !isClusterSelectionVariable(entry[0]),
			),
		),
		...(kubeconfigFiles.length > 0 && {KUBECONFIG: kubeconfigFiles.join(listDelimiter)}),
		...(overrides.token !== null && {HELM_KUBETOKEN: overrides.token}),
		HELM_DRIVER: driver,
	},
});
