import type {CauseEntries} from '../types.ts';

const webhookCall = String.raw`(?:failed calling (?:admission )?webhook "(?<subject>[^"]+)"|failed to call webhook:)`;

const matchWebhookCall = (error: string): RegExp => new RegExp(`${webhookCall}.*(?:${error})`, 'iu');

const listWebhooks = ['kubectl', 'get', 'validatingwebhookconfigurations,mutatingwebhookconfigurations'];

/** The errors of webhooks and policies. They can contain any text, so no other cause is looked for in them. */
export const webhookCauses: CauseEntries = {
	'admission-denied': {
		label: 'admission denied',
		title: 'An admission webhook or policy denies a request',
		meaning: 'The webhook or policy works, and rejects the resource for the reason in its message.',
		fix: 'Make the change that its message asks for',
		rules: ['cluster-blocks'],
		pattern:
			/(?:webhook|ValidatingAdmissionPolicy) "(?<subject>[^"]+)"(?: with binding \S+)? denied (?:the )?request/iu,
		hasDetector: true,
	},
	'webhook-certificate': {
		label: 'webhook TLS',
		title: 'The API server does not trust the certificate of an admission webhook',
		meaning:
			'The caBundle of the webhook configuration is empty or outdated, or the certificate has expired or names ' +
			'another host. Every request that the webhook matches fails until then.',
		fix:
			'Set the caBundle or renew the certificate; if a hook of this chart sets the caBundle, upgrade once with ' +
			'failurePolicy: Ignore so that the hook runs',
		check: listWebhooks,
		rules: ['cluster-blocks'],
		pattern: matchWebhookCall('x509:|root certificates|tls: (?:bad|unknown|expired|failed to verify) certificate'),
	},
	'webhook-path-not-served': {
		label: 'webhook 404',
		title: 'An admission webhook answers 404',
		meaning:
			'The server is reachable, but does not serve the path in the webhook configuration. Usually the ' +
			'configuration belongs to another version than the running pods.',
		fix: "Roll out the webhook's server before the resources that it checks, or correct clientConfig",
		check: listWebhooks,
		rules: ['cluster-blocks'],
		pattern: matchWebhookCall(String.raw`could not find the requested resource|\b404 (?:page )?not found`),
	},
	'webhook-bad-response': {
		label: 'webhook error',
		title: 'An admission webhook answers with an error',
		meaning: 'The server is reachable, but failed or did not return a valid AdmissionReview over HTTPS.',
		fix: "Read the logs of the webhook's pods, and check that its Service points at the HTTPS port",
		check: listWebhooks,
		rules: ['cluster-blocks'],
		pattern: matchWebhookCall(
			'invalid webhook response|HTTP response to HTTPS|an error on the server|json parse error|server rejected our request',
		),
	},
	'webhook-service-missing': {
		label: 'webhook missing',
		title: 'The Service of an admission webhook does not exist',
		meaning: 'The configuration outlived its Service, as after an uninstall, or was created before it.',
		fix: 'Reinstall the component behind the webhook, or ask its owner whether the configuration is a leftover',
		check: listWebhooks,
		rules: ['cluster-blocks'],
		pattern: matchWebhookCall('service "[^"]+" not found'),
		hasDetector: true,
	},
	'webhook-timeout': {
		label: 'webhook timeout',
		title: 'The API server cannot reach an admission webhook in time',
		meaning:
			'A firewall or NetworkPolicy blocks the path from the control plane to the pods, or they are overloaded.',
		fix: "Allow traffic from the control plane to the webhook's port, and check the load of its pods",
		check: listWebhooks,
		rules: ['cluster-blocks'],
		pattern: matchWebhookCall(
			'deadline exceeded|i/o timeout|Client.Timeout|handshake timeout|timed out|no route to host|No agent available|Address is not allowed',
		),
		hasDetector: true,
	},
	'webhook-unavailable': {
		label: 'webhook down',
		title: 'An admission webhook does not respond',
		meaning: 'No ready pod accepts connections behind its Service. They may still be starting.',
		fix: 'Wait for the pods behind it or restore them, then retry',
		check: listWebhooks,
		rules: ['cluster-blocks'],
		pattern: matchWebhookCall(
			String.raw`no endpoints available|connection (?:refused|reset)|no such host|\bEOF\b|Bad Gateway|Service Unavailable|unable to handle the request`,
		),
		hasDetector: true,
	},
	'webhook-rejects-dry-run': {
		label: 'no dry run',
		title: 'An admission webhook does not support dry runs',
		meaning: 'It declares side effects, so the API server rejects a server-side dry run.',
		fix: 'Use a client-side dry run, or update the webhook to sideEffects: None',
		rules: ['cluster-blocks'],
		pattern: /webhook "(?<subject>[^"]+)" does not support dry run/iu,
	},
	'conversion-webhook-failed': {
		label: 'CRD conversion',
		title: 'The conversion webhook of a CRD fails',
		meaning: 'The API server needs it to read and write this kind in another version than the stored one.',
		fix: 'Restore the operator that serves it, and check the Service and caBundle in spec.conversion of the CRD',
		rules: ['cluster-blocks'],
		pattern: /conversion webhook for \S+ Kind=(?<subject>\w+) failed/iu,
	},
};

/** The errors of the API server's built-in admission plugins and authorizer. */
export const admissionCauses: CauseEntries = {
	'quota-needs-resources': {
		label: 'quota rejects',
		title: 'A ResourceQuota requires requests or limits',
		meaning:
			'The quota counts these resources, so every container must set them, including init containers and hooks.',
		fix: 'Set the resources that the message lists, or add a LimitRange with defaults',
		rules: ['cluster-blocks'],
		pattern: /failed quota: (?<subject>[^\s:]+): must specify/iu,
		hasDetector: true,
	},
	'quota-exceeded': {
		label: 'quota exceeded',
		title: 'A ResourceQuota is exhausted',
		meaning: 'The request would exceed the quota of the namespace. A rolling update briefly needs extra pods.',
		fix: 'Raise the quota or lower the usage',
		rules: ['cluster-blocks'],
		pattern: /exceeded quota: (?<subject>[^\s,]+)/iu,
		hasDetector: true,
	},
	'limit-range': {
		label: 'LimitRange',
		title: 'A request or limit is outside the LimitRange of the namespace',
		meaning: 'The message gives the allowed and the requested amount.',
		fix: 'Set the resources within the range, or have the LimitRange changed',
		rules: ['cluster-blocks'],
		pattern: /(?:usage|request ratio) per (?:Container|Pod|PersistentVolumeClaim)/u,
	},
	'pod-security': {
		label: 'Pod Security',
		title: 'Pod Security admission rejects the pods',
		meaning: 'The namespace enforces a level that the pod does not meet. The message lists each field to set.',
		fix: 'Meet the Pod Security level of the namespace',
		rules: ['cluster-blocks'],
		pattern: /violates PodSecurity "(?<subject>[^"]+)"/iu,
		hasDetector: true,
	},
	'security-constraint': {
		label: 'security policy',
		title: 'No SecurityContextConstraint or PodSecurityPolicy admits the pod',
		meaning:
			'The ServiceAccount may use none that allows this securityContext. A fixed user ID is the usual reason.',
		fix: 'Drop or change the fields that the message lists, or grant the ServiceAccount one that allows them',
		rules: ['cluster-blocks'],
		pattern: /unable to validate against any|PodSecurityPolicy: unable to admit pod/iu,
	},
	'class-missing': {
		label: 'class missing',
		title: 'The PriorityClass or RuntimeClass does not exist',
		meaning: 'The API server rejects pods that name a missing class.',
		fix: 'Create the class, or correct priorityClassName or runtimeClassName',
		rules: ['cluster-blocks'],
		pattern: /(?:no PriorityClass with name |pod rejected: RuntimeClass ")(?<subject>[\w.-]+)/iu,
	},
	'namespace-terminating': {
		label: 'namespace ending',
		title: 'The namespace is being deleted',
		meaning: 'Nothing can be created in it, and the deletion cannot be canceled.',
		fix: 'Recreate it once it is gone, or use another one',
		rules: ['cluster-blocks'],
		pattern: /new content in namespace (?<subject>\S+) because it is being terminated/iu,
		hasDetector: true,
	},
	'namespace-missing': {
		label: 'no namespace',
		title: 'The namespace does not exist',
		meaning: '--create-namespace creates only the namespace of the release, not others that resources name.',
		fix: 'Create the namespace or pass --create-namespace, and check the name and the kube context',
		rules: ['cluster-blocks'],
		pattern: /\bnamespaces "(?<subject>[^"]+)" not found/iu,
	},
	'crd-terminating': {
		label: 'CRD terminating',
		title: 'The CRD is being deleted',
		meaning: 'No resource of this kind can be created. The deletion waits for the finalizers of the existing ones.',
		fix: 'Wait until the CRD is gone, then install it again',
		rules: ['cluster-blocks'],
		pattern: /custom resource definition is terminating/iu,
	},
	'kind-not-served': {
		label: 'unknown kind',
		title: 'The cluster does not serve a kind',
		meaning:
			'Its CRD is missing or lacks this version. Helm installs crds/ only on the first install, and cannot use a ' +
			'CRD from templates/ in the same operation.',
		fix:
			'If the chart has the CRD in crds/, run helm-triage upgrade with --apply-crds and --chart. Otherwise install the ' +
			'chart that provides the CRD, or turn the resource off in the values',
		check: ['kubectl', 'api-resources'],
		rules: ['cluster-blocks'],
		pattern:
			/(?:no matches for kind "|Make sure the ")(?<subject>\w+)|ensure CRDs are installed|requested resource \((?:post|patch) \w+\.\w/iu,
	},
	'rbac-escalation': {
		label: 'RBAC escalation',
		title: 'A role grants permissions that the Helm user does not have',
		meaning: 'Kubernetes lets a user create or bind only roles whose permissions they hold themselves.',
		fix: 'Grant the user the listed permissions, or have an administrator create the role and turn it off in the chart',
		rules: ['forbidden'],
		pattern: /attempting to grant RBAC permissions|attempt to grant extra privileges/iu,
		hasDetector: true,
	},
};
