import type {CauseEntries} from '../types.ts';

export const networkCauses: CauseEntries = {
	'service-selects-no-pods': {
		label: 'no endpoints',
		title: 'The selector matches no pod or pod template',
		fix: 'Patch the selector',
	},
	'service-selects-other-pods': {
		label: 'wrong endpoints',
		title: 'It also matches a workload without the port',
		fix: 'Add a component label',
	},
	'service-target-port': {
		label: 'wrong targetPort',
		title: 'No selected pod declares the targetPort',
		fix: 'Patch the port',
	},
	'load-balancer-pending': {
		label: 'no external IP',
		title: 'A LoadBalancer Service gets no address',
		fix: 'Resolve the quoted event',
	},
	'network-policy-blocks-service': {
		label: 'NetworkPolicy',
		title: 'No NetworkPolicy allows any port of a Service',
		fix: "Allow the pod's port",
	},
	'network-policy-denies-call': {
		label: 'NetworkPolicy',
		title: 'An application cannot reach a Service, and no NetworkPolicy allows it to',
		fix: 'Add a rule',
	},
	'service-not-on-node': {
		label: 'no local pod',
		title: "A Service with internalTrafficPolicy Local has no pod on its client's node",
		fix: 'Revert the change, or set Cluster',
	},
	'certificate-expired': {
		label: 'cert expired',
		title: 'A certificate that the release uses has expired',
		fix: 'Replace it',
	},
	'certificate-expiring': {
		label: 'cert expiring',
		title: 'Such a certificate expires within a week',
		fix: 'Replace it',
	},
	'governing-service-missing': {
		label: 'Service missing',
		title: "A StatefulSet's missing serviceName was removed or is in use",
		fix: 'Add the headless Service',
	},
	'backend-service-missing': {
		label: 'backend missing',
		title: 'An Ingress, Gateway API route or webhook names a missing Service',
		fix: 'Patch the name, or apply the revision again',
	},
	'backend-port-missing': {label: 'wrong port', title: 'The backend Service lacks the port', fix: 'Patch the port'},
	'tls-secret-missing': {
		label: 'cert missing',
		title: 'The certificate of an Ingress or Gateway is missing',
		fix: 'Create it, or check cert-manager',
	},
	'ingress-class-missing': {
		label: 'no IngressClass',
		title: 'An Ingress has no address and no existing class',
		fix: 'Patch the class',
	},
	'monitor-no-targets': {
		label: 'not scraped',
		title: "A ServiceMonitor misses the labels, namespace or port name of the release's Service",
		fix: 'Correct the chart or values',
	},
	'gateway-missing': {
		label: 'Gateway missing',
		title: 'A Gateway or GatewayClass does not exist',
		fix: 'Create it or correct the name',
	},
	'route-not-accepted': {
		label: 'route rejected',
		title: 'No listener admits a route, or its controller reports an error',
		fix: 'Resolve the quoted reason',
	},
	'dependency-down': {
		label: 'dependency down',
		title: 'A Service that the application uses has no ready endpoints',
		fix: 'Triage the release that owns it',
	},
	'dependency-changed': {
		label: 'upstream change',
		title: 'Something that the application calls changed just before its errors, or in a way that fits them',
		fix: 'Undo that change, or adapt the values',
	},
	'dependency-port-missing': {
		label: 'wrong port',
		title: 'The application connects to a port that the Service does not have',
		fix: 'Roll back the release that moved it, or correct the port',
	},
	'dependency-missing': {
		label: 'unknown host',
		title: 'The application cannot resolve a Service that does not exist',
		fix: 'Create it, or correct the host',
	},
	'dependency-restarted': {
		label: 'upstream restart',
		title: 'A client logged errors until its server was ready again',
		fix: 'Send a request, then run triage again',
	},
	'connection-lost': {
		label: 'connection lost',
		title: 'A client keeps failing after its server restarted',
		fix: 'Run helm-triage restart',
	},
	'cluster-dns-bypassed': {
		label: 'no cluster DNS',
		title: "A failing pod addresses a Service, but does not use the cluster's DNS",
		fix: 'Set dnsPolicy',
	},
	'peers-not-published': {
		label: 'peers unresolved',
		title: 'Unready members of a StatefulSet cannot resolve each other',
		fix: 'Patch publishNotReadyAddresses',
	},
	'webhook-certificate-stale': {
		label: 'old webhook cert',
		title: 'A webhook serves a certificate that was replaced',
		fix: 'Run helm-triage restart',
	},
	'service-account-forbidden': {
		label: 'RBAC denied',
		title: "The API server denies a request of a pod's ServiceAccount",
		fix: 'Restore the binding or rule',
	},
	'secret-not-produced': {
		label: 'Secret missing',
		title: 'An ExternalSecret or Certificate has not written the Secret that a pod needs',
		fix: 'Resolve the quoted error',
	},
	'autoscaler-target-missing': {
		label: 'no HPA target',
		title: 'scaleTargetRef cannot be resolved',
		fix: 'Patch the target',
	},
	'autoscaler-request-missing': {
		label: 'no HPA metrics',
		title: 'A container lacks the measured request',
		fix: 'Set the request',
	},
	'autoscaler-metrics-unavailable': {
		label: 'no HPA metrics',
		title: 'The metrics API returns nothing',
		fix: 'Repair metrics-server or the adapter',
	},
	'policy-selects-no-pods': {
		label: 'unused policy',
		title: 'A NetworkPolicy or PodDisruptionBudget matches no pod',
		fix: 'Correct the selector',
	},
	'disruption-budget-blocks-evictions': {
		label: 'blocks drains',
		title: 'A budget requires all of several replicas',
		fix: 'Relax the budget',
	},
	'cronjob-suspended': {label: 'suspended', title: 'A CronJob was suspended outside Helm', fix: 'Patch suspend'},
};
