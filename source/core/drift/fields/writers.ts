type WriterEntry = {readonly manager: string; readonly operation: string; readonly subresource: string | null};

type Known = {
	/** The field manager name. A trailing `*` makes it a prefix match. */
	readonly manager: string;
	/** If omitted, any operation matches. */
	readonly operation?: 'Apply' | 'Update';
	/** If omitted, any subresource matches. */
	readonly subresource?: string;
	readonly words: string;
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
export const knownWriters: readonly Known[] = [
	{manager: 'helm', operation: 'Apply', words: 'Helm, server-side'},
	{manager: 'helm', operation: 'Update', words: 'Helm, client-side'},
	{manager: 'helm3*', words: 'Helm'},
	{manager: 'helm4*', words: 'Helm'},
	{manager: 'helm-v*', words: 'Helm'},
	{manager: 'helm.exe', words: 'Helm'},
	{manager: 'Go-http-client', words: 'an unnamed Go client, such as an old Helm version'},

	{manager: 'kubectl', subresource: 'scale', words: 'kubectl scale'},
	{manager: 'kubectl-edit', words: 'kubectl edit'},
	{manager: 'kubectl-client-side-apply', words: 'kubectl apply'},
	{manager: 'kubectl-last-applied', words: 'kubectl apply'},
	{manager: 'kubectl', operation: 'Apply', words: 'kubectl apply --server-side'},
	{manager: 'kubectl-patch', words: 'kubectl patch'},
	{manager: 'kubectl-set', words: 'kubectl set'},
	{manager: 'kubectl-rollout', words: 'kubectl rollout'},
	{manager: 'kubectl-create', words: 'kubectl create'},
	{manager: 'kubectl-replace', words: 'kubectl replace'},
	{manager: 'kubectl-label', words: 'kubectl label'},
	{manager: 'kubectl-annotate', words: 'kubectl annotate'},
	{manager: 'kubectl-autoscale', words: 'kubectl autoscale'},
	{manager: 'kubectl-expose', words: 'kubectl expose'},
	{manager: 'kubectl-run', words: 'kubectl run'},
	{manager: 'kubectl-taint', words: 'kubectl taint'},
	{manager: 'kubectl*', words: 'kubectl'},
	{manager: 'oc', words: 'OpenShift\'s oc'},
	{manager: 'before-first-apply', words: 'an unknown client, before the first server-side apply'},

	{manager: 'kube-controller-manager', subresource: 'scale', words: 'a HorizontalPodAutoscaler'},
	{manager: 'kube-controller-manager', words: 'a Kubernetes controller'},
	{manager: 'kube-scheduler', words: 'the scheduler'},
	{manager: 'kube-apiserver', words: 'the API server'},
	{manager: 'kubelet', words: 'the kubelet'},
	{manager: 'clusterrole-aggregation-controller', words: 'the ClusterRole aggregation controller'},
	{manager: 'cloud-controller-manager', words: 'the cloud provider\'s controller'},
	{manager: 'aws-cloud-controller-manager', words: 'the cloud provider\'s controller'},
	{manager: 'azure-cloud-controller-manager', words: 'the cloud provider\'s controller'},
	{manager: 'gke-*', words: 'a GKE controller'},
	{manager: 'aws-load-balancer-controller', words: 'the AWS load balancer controller'},
	{manager: 'cluster-autoscaler', words: 'the cluster autoscaler'},
	{manager: 'karpenter', words: 'Karpenter'},
	{manager: 'descheduler', words: 'the descheduler'},

	{manager: 'vpa-*', words: 'the VerticalPodAutoscaler'},
	{manager: 'keda*', words: 'KEDA'},
	{manager: 'goldilocks*', words: 'Goldilocks'},
	{manager: 'Reloader', words: 'Reloader, which restarts pods when their configuration changes'},

	{manager: 'argocd-*', words: 'Argo CD'},
	{manager: 'argo-rollouts*', words: 'Argo Rollouts'},
	{manager: 'rollouts-controller', words: 'Argo Rollouts'},
	{manager: 'flagger', words: 'Flagger'},
	{manager: 'kustomize-controller', words: 'a Flux Kustomization'},
	{manager: 'helm-controller', words: 'a Flux HelmRelease'},
	{manager: 'flux', words: 'Flux'},
	{manager: 'fleetagent', words: 'Fleet'},
	{manager: 'rancher*', words: 'Rancher'},
	{manager: 'kustomize', words: 'Kustomize'},
	{manager: 'kapp*', words: 'kapp'},
	{manager: 'skaffold', words: 'Skaffold'},
	{manager: 'werf', words: 'werf'},

	{manager: 'Terraform', words: 'Terraform'},
	{manager: 'HashiCorp', words: 'Terraform'},
	{manager: 'terraform-provider-*', words: 'Terraform'},
	{manager: 'pulumi-*', words: 'Pulumi'},
	{manager: 'crossplane*', words: 'Crossplane'},
	{manager: 'apiextensions.crossplane.io/*', words: 'Crossplane'},
	{manager: 'ansible*', words: 'Ansible'},

	{manager: 'cert-manager-cainjector', words: 'the cert-manager CA injector'},
	{manager: 'cainjector', words: 'the cert-manager CA injector'},
	{manager: 'cert-manager*', words: 'cert-manager'},
	{manager: 'pilot-discovery', words: 'Istio'},
	{manager: 'istio*', words: 'Istio'},
	{manager: 'linkerd*', words: 'Linkerd'},
	{manager: 'external-secrets', words: 'External Secrets'},
	{manager: 'kyverno*', words: 'Kyverno'},
	{manager: 'gatekeeper*', words: 'Gatekeeper'},
	{manager: 'velero*', words: 'a Velero restore'},

	{manager: 'k9s', words: 'k9s'},
	{manager: 'node-fetch', words: 'a desktop client such as Lens'},
	{manager: 'Mozilla', words: 'a web dashboard'},
	{manager: 'dashboard*', words: 'the Kubernetes dashboard'},
	{manager: 'fabric8-kubernetes-client', words: 'a Java program'},
	{manager: 'OpenAPI-Generator', words: 'a generated API client, often Python'},
	{manager: 'curl', words: 'curl'},
	{manager: 'manager', words: 'an unnamed operator'},
	{manager: 'controller', words: 'an unnamed operator'},
	{manager: 'operator', words: 'an unnamed operator'},
];

const fits = (known: Known, entry: WriterEntry): boolean =>
	(known.manager.endsWith('*') ? entry.manager.startsWith(known.manager.slice(0, -1)) : entry.manager === known.manager)
	&& (known.operation === undefined || known.operation === entry.operation)
	&& (known.subresource === undefined || known.subresource === entry.subresource);

/** Returns a label that can follow "by" in a sentence, or null for an unrecognized field manager. */
export const writerWords = (entry: WriterEntry): string | null => knownWriters.find(known => fits(known, entry))?.words ?? null;
