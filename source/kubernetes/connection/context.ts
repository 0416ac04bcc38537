import {isValidNamespaceName} from '../../helm/command.ts';
import type {Environment} from '../../shared/directories.ts';
import type {StorageDriver} from '../object-metadata.ts';
import path from 'node:path';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {SessionOptions} from '../../shared/session-options.ts';
import {
	chooseContext,
	readKubeconfigOverrides,
	resolveAccess,
	validateAccess,
	type ClusterAccess,
} from '../kubeconfig/access.ts';
import {buildHelmConnectionSettings, type HelmConnectionSettings} from './helm-connection.ts';
import {
	buildInClusterAccess,
	isRunningInCluster,
	loadKubeconfig,
	readInClusterNamespace,
	resolveKubeconfigSource,
	serviceAccountFolder,
	type KubeconfigSource,
} from '../kubeconfig/load.ts';

const storageDriverAliases: Readonly<Record<string, StorageDriver>> = {
	'': 'secret',
	secret: 'secret',
	secrets: 'secret',
	configmap: 'configmap',
	configmaps: 'configmap',
	sql: 'sql',
};

/**
 * Resolves the storage driver from `--driver`, then `HELM_DRIVER`, defaulting to Secrets.
 *
 * Helm accepts exactly these case-sensitive spellings (`pkg/action/action.go`, verified on 3.22.0 and 4.3.1). Fails
 * with `driver-unsupported` for unknown drivers and for `memory`.
 */
export const resolveDriver = (flag: string | null, environment: Environment): Result<StorageDriver> => {
	const driverName = flag ?? environment['HELM_DRIVER'] ?? '';
	const settingName = flag === null ? 'HELM_DRIVER' : '--driver';
	const driver =
		Object.hasOwn(storageDriverAliases, driverName) && (flag === null || driverName !== '')
			? storageDriverAliases[driverName]
			: undefined;
	if (driver !== undefined) {
		return ok(driver);
	}

	return fail(
		'driver-unsupported',
		driverName === 'memory'
			? `${settingName} is memory: Helm keeps these releases in its own process, so there is nothing to read.`
			: `${settingName} is "${driverName}", which is not a Helm storage driver. ` +
					'Helm accepts secret, secrets, configmap, configmaps, memory and sql.',
		'If the releases are in the cluster, pass --driver secret or --driver configmap.',
	);
};

/** Command-line flags that select the cluster. Omitted flags are null. */
export type ClusterSelectionFlags = Pick<
	SessionOptions,
	'kubeconfig' | 'context' | 'asUser' | 'asGroups' | 'namespace' | 'allNamespaces' | 'driver'
>;

/** The session's cluster, namespace and storage driver, resolved once for all API requests and Helm processes. */
export type KubernetesTarget = {
	/** Null in a pod without a kubeconfig, or when only `HELM_KUBEAPISERVER` selects the cluster. */
	readonly context: string | null;
	readonly server: string;
	/** The default namespace for looking up a release by name. */
	readonly namespace: string;
	/** Whether lists cover all readable namespaces. */
	readonly allNamespaces: boolean;
	readonly driver: StorageDriver;
	/** The name of the kubeconfig user, if any. */
	readonly user: string | null;
	/** Absolute paths of the loaded kubeconfig files. */
	readonly kubeconfigFiles: readonly string[];
	readonly access: ClusterAccess;
	readonly helm: HelmConnectionSettings;
};

type KubeconfigSearch = {
	readonly source: KubeconfigSource;
	readonly files: readonly string[];
	readonly contexts: readonly string[];
};

/** Reports which locations were searched and how to select a cluster. */
const createNoClusterError = ({source, files, contexts}: KubeconfigSearch): Result<never> => {
	if (files.length > 0) {
		return fail(
			'kubeconfig-invalid',
			`No context is selected: ${files.join(', ')} ${files.length === 1 ? 'has' : 'have'} no current-context.`,
			contexts.length === 0
				? 'The kubeconfig defines no contexts. Pass another file with --kubeconfig.'
				: `Choose one with --context: ${contexts.toSorted().slice(0, 12).join(', ')}.`,
		);
	}

	const paths = source.paths.join(', ');
	const homeReason =
		source.paths.length === 0
			? 'KUBECONFIG and HOME are not set'
			: `${paths} does not exist, KUBECONFIG is not set`;
	const reason =
		source.from === 'KUBECONFIG'
			? `KUBECONFIG points to ${paths}, which ${source.paths.length === 1 ? 'does' : 'do'} not exist`
			: homeReason;
	return fail(
		'kubeconfig-invalid',
		`No cluster is configured: ${reason}, and no in-cluster service account was found.`,
		'Set KUBECONFIG or pass --kubeconfig; --from PATH reads a dump of release Secrets, and --demo needs no cluster.',
	);
};

type NamespaceSelection = Pick<KubernetesTarget, 'namespace' | 'allNamespaces'>;

/**
 * Resolves the default namespace and whether lists cover all namespaces.
 *
 * Helm consumes `-n` and always sets `HELM_NAMESPACE` for plugins, so that variable counts as an explicit choice only
 * if it differs from the context's namespace.
 */
const chooseNamespace = (
	flags: ClusterSelectionFlags,
	environment: Environment,
	contextNamespace: string,
): Result<NamespaceSelection> => {
	const helmNamespace = environment['HELM_NAMESPACE'] ?? '';
	const requested =
		flags.namespace ?? (helmNamespace === '' || helmNamespace === contextNamespace ? null : helmNamespace);
	const namespace = requested ?? contextNamespace;
	return isValidNamespaceName(namespace)
		? ok({namespace, allNamespaces: flags.allNamespaces || requested === null})
		: fail(
				'usage',
				`Invalid namespace "${namespace}": use only lowercase letters, digits and hyphens.`,
				flags.namespace === null
					? 'It comes from HELM_NAMESPACE or the kubeconfig; pass another with -n.'
					: null,
			);
};

/**
 * Resolves the cluster, namespace and storage driver from flags, environment and kubeconfig, as Helm and kubectl do.
 * `accountFolder` is the pod's service account mount.
 *
 * Errors: `kubeconfig-invalid`, `driver-unsupported`, `usage` (invalid namespace).
 */
export const resolveKubernetesTarget = (
	flags: ClusterSelectionFlags,
	environment: Environment,
	accountFolder: string = serviceAccountFolder,
): Result<KubernetesTarget> => {
	const driver = resolveDriver(flags.driver, environment);
	if (!driver.ok) {
		return driver;
	}

	const source = resolveKubeconfigSource(flags.kubeconfig, environment);
	const loaded = loadKubeconfig(source);
	if (!loaded.ok) {
		return loaded;
	}

	const {config, files} = loaded.value;
	const overrides = readKubeconfigOverrides(flags, environment);
	const chosen = chooseContext(config, overrides);
	if (!chosen.ok) {
		return chosen;
	}

	const context = chosen.value;
	const isClusterSelected = context !== null || overrides.server !== null;
	const inPod = isRunningInCluster(environment, accountFolder);
	if (!isClusterSelected && !inPod) {
		return createNoClusterError({source, files, contexts: config.contexts.keys().toArray()});
	}

	// As in client-go, a context without a cluster (one that only sets a namespace) falls back to the pod's service
	// account.
	const hasServer =
		(overrides.server ?? config.clusters.get(config.contexts.get(context ?? '')?.cluster ?? '')?.server ?? null) !==
		null;
	const access =
		inPod && !hasServer
			? validateAccess(buildInClusterAccess(environment, accountFolder, overrides), 'The service account')
			: resolveAccess(config, context, overrides);
	if (!access.ok) {
		return access;
	}

	const contextNamespace = context === null ? null : config.contexts.get(context)!.namespace;
	const namespace = chooseNamespace(
		flags,
		environment,
		contextNamespace ?? (inPod ? readInClusterNamespace(environment, accountFolder) : null) ?? 'default',
	);
	return namespace.ok
		? ok({
				...namespace.value,
				context,
				server: access.value.server,
				driver: driver.value,
				user: access.value.username,
				kubeconfigFiles: files,
				access: access.value,
				helm: buildHelmConnectionSettings({
					environment,
					overrides,
					context,
					driver: driver.value,
					kubeconfigFlag: source.from === '--kubeconfig' ? files[0]! : null,
					kubeconfigFiles: files,
					listDelimiter: path.delimiter,
				}),
			})
		: namespace;
};
