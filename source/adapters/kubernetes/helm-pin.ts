import type {KubeconfigOverrides} from './overrides.ts';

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
	readonly environment: Readonly<Record<string, string | undefined>>;
	readonly overrides: KubeconfigOverrides;
	readonly context: string | null;
	readonly driver: 'secret' | 'configmap';
	readonly kubeconfigFlag: string | null;
	/** Absolute paths of the loaded files. Empty in a pod without a kubeconfig. */
	readonly kubeconfigFiles: readonly string[];
	readonly listDelimiter: string;
};

// With `KUBERNETES_SERVICE_HOST`, client-go replaces a server of http://localhost:8080 with the pod's own cluster.
const isClusterSelectionVariable = (name: string): boolean => name.startsWith('HELM_KUBE') || ['HELM_NAMESPACE', 'KUBECONFIG', 'KUBERNETES_SERVICE_HOST'].includes(name);

/**
 * Removes every variable that selects a cluster, because `HELM_KUBEAPISERVER` overrides even `--kube-context` (verified
 * on Helm 3.22.0 and 4.3.1).
 */
export const buildHelmConnectionSettings = ({environment, overrides, context, driver, kubeconfigFlag, kubeconfigFiles, listDelimiter}: HelmConnectionInput): HelmConnectionSettings => ({
	arguments: [
		...kubeconfigFlag === null ? [] : [`--kubeconfig=${kubeconfigFlag}`],
		...context === null ? [] : [`--kube-context=${context}`],
		...overrides.server === null ? [] : [`--kube-apiserver=${overrides.server}`],
		...overrides.asUser === null ? [] : [`--kube-as-user=${overrides.asUser}`],
		...overrides.asGroups.map(group => `--kube-as-group=${group}`),
		...overrides.caFile === null ? [] : [`--kube-ca-file=${overrides.caFile}`],
		...overrides.insecure ? ['--kube-insecure-skip-tls-verify=true'] : [],
		...overrides.tlsServerName === null ? [] : [`--kube-tls-server-name=${overrides.tlsServerName}`],
	],
	environment: {
		...Object.fromEntries(Object.entries(environment).filter((entry): entry is [string, string] => entry[1] !== undefined && !isClusterSelectionVariable(entry[0]))),
		...kubeconfigFiles.length > 0 && {KUBECONFIG: kubeconfigFiles.join(listDelimiter)},
		...overrides.token !== null && {HELM_KUBETOKEN: overrides.token},
		HELM_DRIVER: driver,
	},
});
