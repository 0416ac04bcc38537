import type {CauseEntries} from '../types.ts';

export const errorCauses: CauseEntries = {
	'secret-key-missing': {
		label: 'key missing',
		title: 'The live Secret lacks a key that the chart needs',
		meaning:
			'The chart reads the existing Secret while rendering and refuses to continue. Nothing was applied and ' +
			'no revision was written.',
		fix: 'Add the key to the Secret, or pass its value to the chart',
		rules: ['values-lost', 'object-invalid'],
		pattern: /secret "[^"]+" does not contain the key/iu,
	},
	'password-required': {
		label: 'needs password',
		title: 'The chart requires the current passwords',
		meaning:
			'The chart refuses to generate new passwords during an upgrade. Nothing was applied and no revision was ' +
			'written.',
		fix: 'Pass the passwords from the live Secret, or point the chart at an existing Secret',
		rules: ['values-lost', 'object-invalid'],
		pattern: /PASSWORDS ERROR/iu,
	},
	'chart-check-failed': {
		label: 'chart check',
		title: 'A check in the chart failed',
		meaning:
			'A template called required or fail. The message comes from the chart author. Nothing was applied and ' +
			'no revision was written.',
		fix: 'Follow the message, which usually names a value, and read the upgrade notes of the chart',
		rules: ['values-lost', 'object-invalid'],
		pattern: /execution error at|error calling (?:required|fail)/iu,
	},
	'values-schema': {
		label: 'values schema',
		title: 'The values do not match the chart schema',
		meaning: 'Helm validates values against values.schema.json. Nothing was applied and no revision was written.',
		fix: 'Correct each listed value, and drop --reuse-values if the chart version changed',
		rules: ['values-lost', 'object-invalid'],
		pattern: /specifications of the schema/iu,
	},
	'template-value-missing': {
		label: 'value missing',
		title: 'A template reads a value that is not set',
		meaning:
			'The value is missing or misspelled, or --reuse-values hid a new chart default. Nothing was applied and ' +
			'no revision was written.',
		fix: 'Set the value, or replace --reuse-values with --reset-then-reuse-values',
		rules: ['values-lost', 'object-invalid'],
		pattern: /nil pointer evaluating|map has no entry for key/iu,
	},
	'template-yaml': {
		label: 'invalid YAML',
		title: 'A template renders invalid YAML',
		meaning: 'The line number refers to the rendered output. Nothing was applied and no revision was written.',
		fix: 'Check indentation and quoting in the output of helm template --debug',
		rules: ['values-lost', 'object-invalid'],
		pattern: /YAML parse error on/iu,
	},
	'template-error': {
		label: 'template error',
		title: 'A template fails to render',
		meaning:
			'The template has an error, received a value of the wrong type, or needs a newer Helm or library chart. ' +
			'Nothing was applied and no revision was written.',
		fix: 'Reproduce it with helm template --debug, and fix the last template or value in the message',
		rules: ['values-lost', 'object-invalid'],
		pattern: /parse error (?:at|in)|render error in|executing "[^"]+" at <|error calling/iu,
	},
	'kube-version': {
		label: 'kubeVersion',
		title: 'The chart does not support this Kubernetes version',
		meaning:
			'The cluster is outside the kubeVersion range in Chart.yaml. Nothing was applied and no revision was ' +
			'written.',
		fix: 'Use a compatible chart version, or end the constraint in -0 if the cluster version has a vendor suffix',
		rules: ['object-invalid'],
		pattern: /chart requires kube/iu,
	},
	'duplicate-key': {
		label: 'duplicate entry',
		title: 'A list has a duplicate entry',
		meaning:
			'Kubernetes merges lists such as env and ports by key, so an entry that occurs twice breaks the update.',
		fix: 'Remove the duplicate from the chart or values, then check that the live resource kept the other entry',
		rules: ['object-invalid'],
		pattern: /order in patch list|duplicate entries for key/iu,
	},
	'blank-value': {
		label: 'blank value',
		title: 'A field rendered empty because its value is blank',
		meaning: 'The template printed nothing after the key, which YAML reads as null. Nothing was applied.',
		fix: 'Set the value behind that field, or pipe it through quote in the template',
		rules: ['object-invalid'],
		pattern: /unknown object type "nil" in (?<subject>[\w\-.[\]]*\w)/iu,
	},
	'merge-key-missing': {
		label: 'key missing',
		title: 'A list entry lacks a required key',
		meaning:
			'Kubernetes merges this list by that key. The entry without it may be in the chart, the stored manifest or the live resource.',
		fix: 'Correct the key in the chart, and remove such an entry from the live resource',
		rules: ['object-invalid'],
		pattern: /does not contain declared merge key: (?<subject>\w+)/iu,
	},
	'post-render-failed': {
		label: 'post-renderer',
		title: 'The post-renderer failed',
		meaning: 'The chart rendered, but a patch or program that edits the result failed. Nothing was applied.',
		fix: 'Check that the targets and paths of the post-renderer exist in this chart version',
		rules: ['object-invalid'],
		pattern: /running post.render|parsing post rendered/iu,
	},
	'force-needs-server-side': {
		label: 'flag conflict',
		title: '--force-conflicts needs server-side apply',
		meaning: 'This release uses client-side apply, as every release installed by Helm 3 does.',
		fix: 'Add --server-side=true, or drop --force-conflicts',
		rules: ['mixed-writers'],
		pattern: /forceConflicts enabled when serverSideApply disabled/iu,
	},
	'force-needs-client-side': {
		label: 'flag conflict',
		title: '--force-replace needs client-side apply',
		meaning: 'Helm 4 cannot replace resources and apply them server-side in one operation.',
		fix: 'Drop --force or --force-replace, or use it with --server-side=false and without --force-conflicts',
		rules: ['mixed-writers'],
		pattern: /and force replace together/iu,
	},
	'uninstall-incomplete': {
		label: 'uninstall failed',
		title: 'The uninstall finished with an error',
		meaning:
			'Helm went on to remove the release record, or to mark it uninstalled with --keep-history. ' +
			'Resources may be left behind.',
		fix: 'Run helm-triage triage with the name of the release to find its leftover resources',
		rules: ['uninstall-stuck'],
		pattern: /uninstallation completed with \d+ error\(s\): (?!.*purge)(?<subject>etcdserver: [a-z ]+)?/iu,
	},
	'flux-nothing-to-uninstall': {
		label: 'no record',
		title: 'Flux tried to uninstall a release that has no record',
		meaning: 'The install probably failed before Helm wrote a record. The real error is that earlier one.',
		fix: 'Find the install error earlier in the log or in the events of the HelmRelease',
		rules: ['history-hole'],
		pattern: /Helm uninstall failed.*Release not loaded/u,
	},
	'crd-outdated': {
		label: 'outdated CRD',
		title: 'The installed CRD is probably older than the chart',
		meaning: 'The CRD does not declare a field that the chart sets. Helm never upgrades the CRDs in crds/.',
		fix:
			'Apply the CRDs of the new chart version, as helm-triage upgrade --apply-crds does; if they are current, check ' +
			'the spelling of the field',
		rules: ['object-invalid'],
		pattern:
			/unknown field "[^"]+" in (?!io\.k8s\.(?:api|kube-))[a-z]+\.|[ ;](?![\w.]*\.k8s\.io\/)[\w-]+\.[\w\-.]+\/v\w+, Kind=.{0,600}(?:not declared in schema|unknown field)/iu,
	},
	'chart-uses-removed-api': {
		label: 'removed API',
		title: 'The chart uses an API version that the cluster does not serve',
		meaning: 'Kubernetes has removed this version, or does not have it yet. Nothing was applied.',
		fix: 'Use a chart version made for this Kubernetes version, or turn the resource off in the values',
		check: ['kubectl', 'api-versions'],
		rules: ['removed-api'],
		pattern:
			/(?:from (?:new )?release manifest: .*|FAILED: unable to recognize "": )no matches for kind "(?<subject>\w+)"/iu,
		hasDetector: true,
	},
	'api-service-unavailable': {
		label: 'APIService down',
		title: 'An aggregated APIService is unavailable',
		meaning: 'API discovery fails for the group in the message, which can block Helm for every release.',
		fix:
			'Restore the Service and pods behind the APIService, or delete the APIService if its server was ' +
			'uninstalled',
		check: ['kubectl', 'get', 'apiservices'],
		rules: ['cluster-blocks'],
		pattern: /complete list of server APIs/iu,
	},
	'kube-context-missing': {
		label: 'context missing',
		title: 'The kubeconfig lacks this context',
		meaning: 'Helm did not contact any cluster.',
		fix: 'Correct --kube-context, or point KUBECONFIG at the file that has it',
		check: ['kubectl', 'config', 'get-contexts'],
		rules: ['cluster-blocks'],
		pattern: /context "(?<subject>[^"]+)" does not exist|context was not found for specified context/iu,
	},
	'kubeconfig-invalid': {
		label: 'bad kubeconfig',
		title: 'The kubeconfig cannot be read',
		meaning: 'The file, or a certificate that it names, is missing or malformed. Helm did not contact any cluster.',
		fix: 'Check the path and content of the file; a CI variable may still be base64-encoded',
		rules: ['cluster-blocks'],
		pattern: /error loading config file|unreachable: (?:stat |open |invalid configuration: (?!no configuration))/iu,
	},
	'credentials-rejected': {
		label: 'not logged in',
		title: 'The cluster credentials are missing or expired',
		meaning: 'The API server rejected the login, or the credential plugin in the kubeconfig failed.',
		fix: 'Log in again or update the credential plugin, then retry',
		check: ['kubectl', 'auth', 'whoami'],
		rules: ['cluster-blocks', 'forbidden', 'final-write-lost'],
		pattern: /provide credentials|getting credentials|exec plugin|must be logged in|: Unauthorized/iu,
	},
	'certificate-untrusted': {
		label: 'untrusted server',
		title: 'The API server certificate is not trusted',
		meaning: 'The certificate has expired, names another host or is not signed by the CA in the kubeconfig.',
		fix: 'Fetch a current kubeconfig, and check the clock and any TLS proxy',
		rules: ['cluster-blocks'],
		pattern: /x509:/iu,
	},
	'kubeconfig-missing': {
		label: 'no kubeconfig',
		title: 'The cluster is unreachable because no kubeconfig was loaded',
		meaning: 'Without a kubeconfig, clients fall back to localhost:8080.',
		fix: 'Set KUBECONFIG or the provider configuration for the user that runs Helm',
		check: ['kubectl', 'config', 'get-contexts'],
		rules: ['cluster-blocks'],
		pattern: /no configuration has been provided|(?:localhost|127\.0\.0\.1):8080\b/iu,
	},
	'etcd-full': {
		label: 'etcd full',
		title: 'The etcd database is full',
		meaning: 'The cluster rejects all writes.',
		fix: 'Have the cluster administrator compact and defragment etcd and clear its alarm',
		rules: ['cluster-blocks'],
		pattern: /database space exceeded/iu,
	},
	'control-plane-transient': {
		label: 'API server error',
		title: 'The control plane was temporarily unavailable',
		meaning:
			'The API server or etcd dropped a request. The chart is not at fault, but the operation may have ' +
			'stopped partway.',
		fix: 'Retry once the API server is ready; if the release is left pending, run triage first',
		check: ['kubectl', 'get', '--raw=/readyz?verbose'],
		rules: ['cluster-blocks'],
		pattern:
			/etcdserver:|connection lost|GOAWAY|connection reset|unable to handle the request|too many requests|time allotted|did not complete within|quota evaluat|evaluating quota|apiserver is shutting down|transport is closing|\bEOF\b|50[23] (?:Bad|Service)/iu,
	},
	'cluster-unreachable': {
		label: 'unreachable',
		title: 'The cluster is unreachable',
		meaning: 'Helm could not connect or log in to the API server.',
		fix: 'Check the kube context, the network or VPN, and whether the credentials have expired',
		check: ['kubectl', 'cluster-info'],
		rules: ['cluster-blocks'],
		pattern:
			/cluster unreachable|reachability check|unable to connect to the server|right host or port|dial tcp|handshake timeout|Client\.Timeout|"https:[^"]+": context deadline/iu,
	},
	'tiller-unavailable': {
		label: 'no Tiller',
		title: 'Helm 2 cannot use Tiller',
		meaning: 'Tiller is missing, not ready or older than the client.',
		fix: 'Check which helm is on PATH; for Helm 2, check the Tiller namespace and version',
		rules: ['cluster-blocks'],
		pattern: /find (?:a ready )?tiller|incompatible versions client/iu,
	},
	'release-not-found': {
		label: 'not found',
		title: 'The release was not found',
		meaning:
			'Helm has no such release or revision here. It is not installed, or the name, namespace or kube context ' +
			'is wrong.',
		fix: 'Check the name, --namespace, --kube-context and HELM_DRIVER, or install the release',
		check: ['helm-triage', 'list', '--all-namespaces'],
		rules: ['history-hole'],
		pattern: /release:? (?:"[^"]+" )?not found/iu,
	},
	'resource-not-in-manifest': {
		label: 'not in manifest',
		title: 'A live resource is missing from the current manifest',
		meaning:
			'The resource is in the cluster and the target revision, but not in the manifest that Helm compares ' +
			'with. A keep policy or failed upgrade left it behind.',
		fix: 'Run the rollback again or use a newer Helm; for an upgrade, back up and delete the resource first',
		rules: ['mixed-writers'],
		pattern: /no \w+ with the name "[^"]+" found|original object \w+ with the name "[^"]+" not found/iu,
	},
	'service-account-missing': {
		label: 'account missing',
		title: 'The ServiceAccount does not exist',
		meaning: 'The controller cannot create pods. Pre-install hooks run before ordinary chart resources exist.',
		fix: 'Create the ServiceAccount or correct serviceAccountName; for a hook, make it an earlier hook',
		rules: ['mixed-writers'],
		pattern: /error looking up service account/iu,
	},
	'wait-ended-early': {
		label: 'resource failed',
		title: 'Helm stopped waiting because a resource had failed',
		meaning:
			"This is not a timeout. Helm 4's watcher gives up on a failed resource, even if the failing pods are old ones.",
		fix: 'Run triage to see why the pods fail; to replace pods that were already failing, use --wait=legacy',
		rules: ['wait-timed-out'],
		pattern: /^(?!.*context deadline exceeded).*not ready\. status: Failed/iu,
	},
	'not-recognized': {
		label: 'deploy failed',
		title: 'The cause of the failure is not recognized',
		meaning: 'Only a general part of the message is known, so its cause is not recognized.',
		fix: 'Start from the innermost error, and run triage to see the state of the release',
	},
};
