type FieldManagerIdentity = {readonly manager: string; readonly operation: string; readonly subresource: string | null};

type KnownFieldManager = {
	/** The field manager name. A trailing `*` makes it a prefix match. */
	readonly manager: string;
	/** If omitted, any operation matches. */
	readonly operation?: 'Apply' | 'Update';
	/** If omitted, any subresource matches. */
	readonly subresource?: string;
	readonly label: string;
};

/**
 * Display labels for common field managers. The first match wins.
 *
 * Helm uses `helm` regardless of the binary name (verified with 4.3.1 run as `helm4` and 3.22.0 as `helm3`). Versioned
 * names come from programs that embed Helm. The kubectl and controller names were verified on Kubernetes 1.37.2. The
 * rest are each tool's default: an `Update` without a field manager uses the user agent up to the slash, which for Go
 * programs is the binary name. Admission webhook changes are attributed to the requester, so injectors appear only when
 * they make their own requests.
 */
export const knownFieldManagers: readonly KnownFieldManager[] = [
	{manager: 'helm', operation: 'Apply', label: 'Helm, server-side'},
	{manager: 'helm', operation: 'Update', label: 'Helm, client-side'},
	{manager: 'helm3*', label: 'Helm'},
	{manager: 'helm4*', label: 'Helm'},
	{manager: 'helm-v*', label: 'Helm'},
	{manager: 'helm.exe', label: 'Helm'},
	{manager: 'Go-http-client', label: 'an unnamed Go client, such as an old Helm version'},

	{manager: 'kubectl', subresource: 'scale', label: 'kubectl scale'},
	{manager: 'kubectl-edit', label: 'kubectl edit'},
	{manager: 'kubectl-client-side-apply', label: 'kubectl apply'},
	{manager: 'kubectl-last-applied', label: 'kubectl apply'},
	{manager: 'kubectl', operation: 'Apply', label: 'kubectl apply --server-side'},
	{manager: 'kubectl-patch', label: 'kubectl patch'},
	{manager: 'kubectl-set', label: 'kubectl set'},
	{manager: 'kubectl-rollout', label: 'kubectl rollout'},
	{manager: 'kubectl-create', label: 'kubectl create'},
	{manager: 'kubectl-replace', label: 'kubectl replace'},
	{manager: 'kubectl-label', label: 'kubectl label'},
	{manager: 'kubectl-annotate', label: 'kubectl annotate'},
	{manager: 'kubectl-autoscale', label: 'kubectl autoscale'},
	{manager: 'kubectl-expose', label: 'kubectl expose'},
	{manager: 'kubectl-run', label: 'kubectl run'},
	{manager: 'kubectl-taint', label: 'kubectl taint'},
	{manager: 'kubectl*', label: 'kubectl'},
	{manager: 'oc', label: 'OpenShift\'s oc'},
	{manager: 'before-first-apply', label: 'an unknown client, before the first server-side apply'},

	{manager: 'kube-controller-manager', subresource: 'scale', label: 'a HorizontalPodAutoscaler'},
	{manager: 'kube-controller-manager', label: 'a Kubernetes controller'},
	{manager: 'kube-scheduler', label: 'the scheduler'},
	{manager: 'kube-apiserver', label: 'the API server'},
	{manager: 'kubelet', label: 'the kubelet'},
	{manager: 'clusterrole-aggregation-controller', label: 'the ClusterRole aggregation controller'},
	{manager: 'cloud-controller-manager', label: 'the cloud provider\'s controller'},
	{manager: 'aws-cloud-controller-manager', label: 'the cloud provider\'s controller'},
	{manager: 'azure-cloud-controller-manager', label: 'the cloud provider\'s controller'},
	{manager: 'gke-*', label: 'a GKE controller'},
	{manager: 'aws-load-balancer-controller', label: 'the AWS load balancer controller'},
	{manager: 'cluster-autoscaler', label: 'the cluster autoscaler'},
	{manager: 'karpenter', label: 'Karpenter'},
	{manager: 'descheduler', label: 'the descheduler'},

	{manager: 'vpa-*', label: 'the VerticalPodAutoscaler'},
	{manager: 'keda*', label: 'KEDA'},
	{manager: 'goldilocks*', label: 'Goldilocks'},
	{manager: 'Reloader', label: 'Reloader, which restarts pods when their configuration changes'},

	{manager: 'argocd-*', label: 'Argo CD'},
	{manager: 'argo-rollouts*', label: 'Argo Rollouts'},
	{manager: 'rollouts-controller', label: 'Argo Rollouts'},
	{manager: 'flagger', label: 'Flagger'},
	{manager: 'kustomize-controller', label: 'a Flux Kustomization'},
	{manager: 'helm-controller', label: 'a Flux HelmRelease'},
	{manager: 'flux', label: 'Flux'},
	{manager: 'fleetagent', label: 'Fleet'},
	{manager: 'rancher*', label: 'Rancher'},
	{manager: 'kustomize', label: 'Kustomize'},
	{manager: 'kapp*', label: 'kapp'},
	{manager: 'skaffold', label: 'Skaffold'},
	{manager: 'werf', label: 'werf'},

	{manager: 'Terraform', label: 'Terraform'},
	{manager: 'HashiCorp', label: 'Terraform'},
	{manager: 'terraform-provider-*', label: 'Terraform'},
	{manager: 'pulumi-*', label: 'Pulumi'},
	{manager: 'crossplane*', label: 'Crossplane'},
	{manager: 'apiextensions.crossplane.io/*', label: 'Crossplane'},
	{manager: 'ansible*', label: 'Ansible'},

	{manager: 'cert-manager-cainjector', label: 'the cert-manager CA injector'},
	{manager: 'cainjector', label: 'the cert-manager CA injector'},
	{manager: 'cert-manager*', label: 'cert-manager'},
	{manager: 'pilot-discovery', label: 'Istio'},
	{manager: 'istio*', label: 'Istio'},
	{manager: 'linkerd*', label: 'Linkerd'},
	{manager: 'external-secrets', label: 'External Secrets'},
	{manager: 'kyverno*', label: 'Kyverno'},
	{manager: 'gatekeeper*', label: 'Gatekeeper'},
	{manager: 'velero*', label: 'a Velero restore'},

	{manager: 'k9s', label: 'k9s'},
	{manager: 'node-fetch', label: 'a desktop client such as Lens'},
	{manager: 'Mozilla', label: 'a web dashboard'},
	{manager: 'dashboard*', label: 'the Kubernetes dashboard'},
	{manager: 'fabric8-kubernetes-client', label: 'a Java program'},
	{manager: 'OpenAPI-Generator', label: 'a generated API client, often Python'},
	{manager: 'curl', label: 'curl'},
	{manager: 'manager', label: 'an unnamed operator'},
	{manager: 'controller', label: 'an unnamed operator'},
	{manager: 'operator', label: 'an unnamed operator'},
];

const matchesKnownManager = (known: KnownFieldManager, entry: FieldManagerIdentity): boolean =>
	(known.manager.endsWith('*') ? entry.manager.startsWith(known.manager.slice(0, -1)) : entry.manager === known.manager)
	&& (known.operation === undefined || known.operation === entry.operation)
	&& (known.subresource === undefined || known.subresource === entry.subresource);

/** Returns a label that can follow "by" in a sentence, or null for an unrecognized field manager. */
export const describeFieldManager = (entry: FieldManagerIdentity): string | null => knownFieldManagers.find(known => matchesKnownManager(known, entry))?.label ?? null;
