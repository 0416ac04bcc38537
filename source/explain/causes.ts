import type {ExplainFinding, RuleId} from './types.ts';

/** A diagnosis that is more specific than the runbook rule of an error, and replaces its advice. */
export type ErrorCause = {
	/** Appears in JSON output, so never rename one. */
	readonly code: string;
	readonly title: string;
	readonly meaning: string;
	/** An instruction, without a final period. */
	readonly fix: string;
	/** A read-only command that confirms the cause. */
	readonly check?: readonly string[];
};

/** The first match wins. */
const errorCauses: ReadonlyArray<ErrorCause & {readonly rules: readonly RuleId[]; readonly pattern: RegExp}> = [
	{
		code: 'secret-key-missing',
		rules: ['values-lost', 'object-invalid'],
		pattern: /secret "[^"]+" does not contain the key/iv,
		title: 'The live Secret lacks a key that the chart needs',
		meaning:
			'The chart reads the existing Secret while rendering and refuses to continue. ' +
			'Nothing was applied and no revision was written.',
		fix: 'Add the key to the Secret, or pass its value to the chart',
	},
	{
		code: 'password-required',
		rules: ['values-lost', 'object-invalid'],
		pattern: /PASSWORDS ERROR/iv,
		title: 'The chart requires the current passwords',
		meaning:
			'The chart refuses to generate new passwords during an upgrade. Nothing was applied and no revision was written.',
		fix: 'Pass the passwords from the live Secret, or point the chart at an existing Secret',
	},
	{
		code: 'chart-check-failed',
		rules: ['values-lost', 'object-invalid'],
		pattern: /execution error at|error calling (?:required|fail)/iv,
		title: 'The chart rejected its values',
		meaning:
			'A template called required or fail. The message comes from the chart author. ' +
			'Nothing was applied and no revision was written.',
		fix: 'Set or correct the value that the message names, and read the upgrade notes of the chart',
	},
	{
		code: 'values-schema',
		rules: ['values-lost', 'object-invalid'],
		pattern: /specifications of the schema/iv,
		title: 'The values do not match the chart schema',
		meaning: 'Helm validates values against values.schema.json. Nothing was applied and no revision was written.',
		fix: 'Correct each listed value, and drop --reuse-values if the chart version changed',
	},
	{
		code: 'template-value-missing',
		rules: ['values-lost', 'object-invalid'],
		pattern: /nil pointer evaluating|map has no entry for key/iv,
		title: 'A template reads a value that is not set',
		meaning:
			'The value is missing or misspelled, or --reuse-values hid a new chart default. ' +
			'Nothing was applied and no revision was written.',
		fix: 'Set the value, or replace --reuse-values with --reset-then-reuse-values',
	},
	{
		code: 'template-yaml',
		rules: ['values-lost', 'object-invalid'],
		pattern: /YAML parse error on/iv,
		title: 'A template renders invalid YAML',
		meaning: 'The line number refers to the rendered output. Nothing was applied and no revision was written.',
		fix: 'Check indentation and quoting in the output of helm template --debug',
	},
	{
		code: 'template-error',
		rules: ['values-lost', 'object-invalid'],
		pattern: /parse error (?:at|in)|render error in|executing "[^"]+" at <|error calling/iv,
		title: 'A template fails to render',
		meaning:
			'The template has an error, received a value of the wrong type, or needs a newer Helm or library ' +
			'chart. Nothing was applied and no revision was written.',
		fix: 'Reproduce it with helm template --debug, and fix the last template or value in the message',
	},
	{
		code: 'kube-version',
		rules: ['object-invalid'],
		pattern: /chart requires kube/iv,
		title: 'The chart does not support this Kubernetes version',
		meaning:
			'The cluster is outside the kubeVersion range in Chart.yaml. Nothing was applied and no revision was written.',
		fix: 'Use a compatible chart version, or end the constraint in -0 if the cluster version has a vendor suffix',
	},
	{
		code: 'flux-values-missing',
		rules: ['object-invalid'],
		pattern: /chart values reference/iv,
		title: 'Flux cannot read the values',
		meaning: 'A Secret, ConfigMap or key in spec.valuesFrom is missing or invalid.',
		fix: 'Provide it in the namespace of the HelmRelease',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
	},
	{
		code: 'duplicate-key',
		rules: ['object-invalid'],
		pattern: /order in patch list|duplicate entries for key/iv,
		title: 'A list has a duplicate entry',
		meaning:
			'Kubernetes merges lists such as env and ports by key, so an entry that occurs twice breaks the update.',
		fix: 'Remove the duplicate from the chart or values, then check that the live resource kept the other entry',
	},
	{
		code: 'crd-outdated',
		rules: ['object-invalid'],
		pattern:
			/unknown field "[^"]+" in (?!io\.k8s\.(?:api|kube-))[a-z]+\.|[ ;](?![\w.]*\.k8s\.io\/)[\w\-]+\.[\w\-.]+\/v\w+, Kind=.{0,600}(?:not declared in schema|unknown field)/iv,
		title: 'The installed CRD is probably older than the chart',
		meaning: 'The CRD does not declare a field that the chart sets. Helm never upgrades the CRDs in crds/.',
		fix:
			'Apply the CRDs of the new chart version with kubectl apply --server-side; ' +
			'if they are current, check the spelling of the field',
	},
	{
		code: 'api-service-unavailable',
		rules: ['cluster-blocks'],
		pattern: /complete list of server APIs/iv,
		title: 'An aggregated APIService is unavailable',
		meaning: 'API discovery fails for the group in the message, which can block Helm for every release.',
		fix: 'Restore the Service and pods behind the APIService, or delete the APIService if its server was uninstalled',
		check: ['kubectl', 'get', 'apiservices'],
	},
	{
		code: 'credentials-rejected',
		rules: ['cluster-blocks', 'forbidden'],
		pattern: /provide credentials|getting credentials|exec plugin|must be logged in|: Unauthorized/iv,
		title: 'The cluster credentials are missing or expired',
		meaning: 'The API server rejected the login, or the credential plugin in the kubeconfig failed.',
		fix: 'Log in again or update the credential plugin, then retry',
		check: ['kubectl', 'auth', 'whoami'],
	},
	{
		code: 'certificate-untrusted',
		rules: ['cluster-blocks'],
		pattern: /x509:/iv,
		title: 'The API server certificate is not trusted',
		meaning: 'The certificate has expired, names another host or is not signed by the CA in the kubeconfig.',
		fix: 'Fetch a current kubeconfig, and check the clock and any TLS proxy',
	},
	{
		code: 'kubeconfig-missing',
		rules: ['cluster-blocks'],
		pattern: /no configuration has been provided|(?:localhost|127\.0\.0\.1):8080\b/iv,
		title: 'The cluster is unreachable because no kubeconfig was loaded',
		meaning: 'Without a kubeconfig, clients fall back to localhost:8080.',
		fix: 'Set KUBECONFIG or the provider configuration for the user that runs Helm',
		check: ['kubectl', 'config', 'get-contexts'],
	},
	{
		code: 'etcd-full',
		rules: ['cluster-blocks'],
		pattern: /database space exceeded/iv,
		title: 'The etcd database is full',
		meaning: 'The cluster rejects all writes.',
		fix: 'Have the cluster administrator compact and defragment etcd and clear its alarm',
	},
	{
		code: 'control-plane-transient',
		rules: ['cluster-blocks'],
		pattern:
			/etcdserver:|connection lost|GOAWAY|connection reset|unable to handle the request|too many requests|apiserver is shutting down|transport is closing|\bEOF\b|50[23] (?:Bad|Service)/iv,
		title: 'The control plane was temporarily unavailable',
		meaning:
			'The API server or etcd dropped a request. The chart is not at fault, but the operation may have stopped partway.',
		fix: 'Retry once the API server is ready; if the release is left pending, run triage first',
		check: ['kubectl', 'get', '--raw=/readyz?verbose'],
	},
	{
		code: 'cluster-unreachable',
		rules: ['cluster-blocks'],
		pattern:
			/cluster unreachable|reachability check|unable to connect to the server|right host or port|dial tcp|handshake timeout/iv,
		title: 'The cluster is unreachable',
		meaning: 'Helm could not connect or log in to the API server.',
		fix: 'Check the kube context, the network or VPN, and whether the credentials have expired',
		check: ['kubectl', 'cluster-info'],
	},
	{
		code: 'tiller-unavailable',
		rules: ['cluster-blocks'],
		pattern: /find (?:a ready )?tiller|incompatible versions client/iv,
		title: 'Helm 2 cannot use Tiller',
		meaning: 'Tiller is missing, not ready or older than the client.',
		fix: 'Check which helm is on PATH; for Helm 2, check the Tiller namespace and version',
	},
	{
		code: 'release-not-found',
		rules: ['history-hole'],
		pattern: /release:? (?:"[^"]+" )?not found/iv,
		title: 'The release was not found',
		meaning:
			'Helm has no such release or revision here. It is not installed, or the name, namespace or kube context is wrong.',
		fix: 'Check the name, --namespace, --kube-context and HELM_DRIVER, or install the release',
		check: ['helm-triage', 'list', '--all-namespaces'],
	},
	{
		code: 'resource-not-in-manifest',
		rules: ['mixed-writers'],
		pattern: /no \w+ with the name "[^"]+" found/iv,
		title: 'A live resource is missing from the current manifest',
		meaning:
			'The resource is in the cluster and the target revision, but not in the manifest that Helm ' +
			'compares with. A keep policy or failed upgrade left it behind.',
		fix: 'Run the rollback again or use a newer Helm; for an upgrade, back up and delete the resource first',
	},
	{
		code: 'service-account-missing',
		rules: ['mixed-writers'],
		pattern: /error looking up service account/iv,
		title: 'The ServiceAccount does not exist',
		meaning: 'The controller cannot create pods. Pre-install hooks run before ordinary chart resources exist.',
		fix: 'Create the ServiceAccount or correct serviceAccountName; for a hook, make it an earlier hook',
	},
	{
		code: 'flux-no-rollback-target',
		rules: ['no-deployed-release'],
		pattern: /missing target release|MissingRollbackTarget/iv,
		title: 'Flux is stalled with no successful release to roll back to',
		meaning: 'The upgrade failed and Flux cannot remediate it, so it has stopped retrying.',
		fix: 'Fix the error in the Released condition, then reconcile the HelmRelease with --force',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
	},
	{
		code: 'flux-retries-exhausted',
		rules: ['failed-but-serving'],
		pattern: /retries|attempt\(s\)/iv,
		title: 'Flux has stopped retrying',
		meaning: 'The HelmRelease used all its retries. This message does not say why they failed.',
		fix: 'Fix the error in the Released condition, then reconcile the HelmRelease with --reset',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
	},
	{
		code: 'flux-dependency',
		rules: ['not-ready'],
		pattern: /dependency \S+ is not ready/iv,
		title: 'Flux is waiting for a dependency',
		meaning: 'An entry in spec.dependsOn is not ready, so Helm has not run.',
		fix: 'Triage the dependency that the message names',
		check: ['flux', 'get', 'helmreleases', '--all-namespaces'],
	},
	{
		code: 'flux-source',
		rules: ['not-ready'],
		pattern: /(?:HelmChart|OCIRepository) \S+ is not ready/iv,
		title: 'Flux cannot fetch the chart',
		meaning: 'The source has no artifact, so Helm has not run.',
		fix: 'Check the chart name, version and repository credentials',
		check: ['flux', 'get', 'sources', 'all', '--all-namespaces'],
	},
	{
		code: 'image-pull',
		rules: ['not-ready'],
		pattern: /pull(?:ing)? image|ImagePull|InvalidImageName/iv,
		title: 'A pod cannot pull its image',
		meaning: 'The image does not exist, or the node cannot reach or log in to the registry.',
		fix: 'Correct the image or imagePullSecrets',
	},
	{
		code: 'oom-killed',
		rules: ['not-ready'],
		pattern: /OOMKilled/iv,
		title: 'A container was OOMKilled',
		meaning: 'The container ran out of memory.',
		fix: 'Raise its memory limit, or revert the change that increased its usage',
	},
	{
		code: 'crash-loop',
		rules: ['not-ready'],
		pattern: /restarting failed container|CrashLoopBackOff/iv,
		title: 'A container keeps crashing',
		meaning: 'The container exits after each start (CrashLoopBackOff).',
		fix: 'Read its last output with kubectl logs --previous',
	},
	{
		code: 'probe-failed',
		rules: ['not-ready'],
		pattern: /probe failed/iv,
		title: 'A probe is failing',
		meaning: 'A failed readiness probe removes the pod from Services. Other probes restart the container.',
		fix: 'Check the port, path and delay of the probe against the container logs',
	},
	{
		code: 'claim-pending',
		rules: ['not-ready'],
		pattern: /unbound immediate|ProvisioningFailed|no persistent volumes/iv,
		title: 'A PersistentVolumeClaim is not bound',
		meaning: 'Pods that mount it cannot be scheduled.',
		fix: 'Check that its StorageClass exists and has a running provisioner',
		check: ['kubectl', 'get', 'storageclasses'],
	},
	{
		code: 'unschedulable',
		rules: ['not-ready'],
		pattern: /nodes are available/iv,
		title: 'A pod cannot be scheduled',
		meaning: 'The message lists why each node was rejected.',
		fix: 'Adjust the requests, node selector, affinity or tolerations, or add nodes',
	},
	{
		code: 'mount-failed',
		rules: ['not-ready'],
		pattern: /MountVolume|mount volumes|Multi-Attach/iv,
		title: 'A volume cannot be mounted',
		meaning: 'Its source is missing, or it is still attached to another node.',
		fix: 'Create the missing source, or stop the pod that still uses the volume',
	},
	{
		code: 'runs-as-root',
		rules: ['not-ready'],
		pattern: /runAsNonRoot/iv,
		title: 'The image does not satisfy runAsNonRoot',
		meaning: 'The image runs as root or as a user without a numeric ID.',
		fix: 'Set a nonzero runAsUser, or use a non-root image',
	},
	{
		code: 'config-missing',
		rules: ['not-ready'],
		pattern: /CreateContainerConfigError|find key|(?:secret|configmap) \S+ not found/iv,
		title: 'A container cannot be configured',
		meaning: 'It usually refers to a missing Secret, ConfigMap or key.',
		fix: 'Create what the pod events name, or correct the reference',
	},
	{
		code: 'evicted',
		rules: ['not-ready'],
		pattern: /low on resource/iv,
		title: 'A pod was evicted',
		meaning: 'Its node ran short of memory or disk space.',
		fix: 'Set requests that match its usage, or free capacity on the node',
	},
	{
		code: 'sandbox-failed',
		rules: ['not-ready'],
		pattern: /pod sandbox/iv,
		title: 'The node cannot create the pod sandbox',
		meaning: 'The network plugin or container runtime failed.',
		fix: 'Check the CNI pods and the free IP addresses of the node',
	},
	{
		code: 'not-recognized',
		rules: ['wait-timed-out'],
		pattern:
			/^(?!.*(?:timed? ?out|deadline|not ready|rate limiter|funnel|stalled)).*(?:being set|rolling back the release)/iv,
		title: 'The cause of the failure is not recognized',
		meaning: 'Helm tried to undo a failed operation, but the original error is not a known one.',
		fix: 'Read the original error at the end of the message',
	},
];

/** A connection error inside an admission error concerns the webhook, not the API server. */
const admissionPattern = /(?:call(?:ing)?|admission|conversion) webhook|denied request/v;

/** Finds a repeated name in one of the lists that a failed strategic merge patch prints. */
const findRepeatedName = (text: string): string | undefined =>
	text
		.split('$setElementOrder')
		.flatMap(list =>
			Array.from(list.matchAll(/(?<!:)map\[name:(?<name>[\w\-.]+)/gv), ({groups}) => groups!['name']!).filter(
				(name, index, names) => names.indexOf(name) !== index,
			),
		)[0] ?? /duplicate entries for key \[name="(?<name>[\w\-.]+)"/v.exec(text)?.groups?.['name'];

/** Returns null if the runbook rule is already the best description of the error. */
export function findErrorCause({row, text}: Pick<ExplainFinding, 'row' | 'text'>): ErrorCause | null {
	const message = text.replaceAll(/\s+/gv, ' ');
	const cause = errorCauses.find(({rules, pattern}) => rules.includes(row) && pattern.test(message));
	if (cause === undefined || admissionPattern.test(message)) {
		return null;
	}

	const [, parent, key] = /at <\$?\.Values\.([\w.]+?)\.(\w+)[\w.]*>: can't evaluate field \2 /v.exec(message) ?? [];
	if (cause.code === 'template-error' && parent !== undefined) {
		return {
			...cause,
			title: `${cause.title}: value ${parent} must be a map`,
			fix: `Rewrite ${parent} as a map with the key ${key}, as in helm show values`,
		};
	}

	const unset =
		cause.code === 'template-value-missing' ? /at <\$?\.Values\.([\w.]+)>/v.exec(message)?.[1] : undefined;
	const subject = cause.code === 'duplicate-key' ? findRepeatedName(message) : unset;
	return subject === undefined ? cause : {...cause, title: `${cause.title}: ${subject}`};
}
