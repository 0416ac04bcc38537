import {getApiGroup} from '../../manifest/address.ts';

// From `k8s.io/client-go/kubernetes/scheme` 0.37, which Helm 3.22.0 and 4.3.1 are built with.
const helmSchemeVersions: Readonly<Record<string, string>> = {
	'': 'v1',
	'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
	'apiextensions.k8s.io': 'v1',
	apps: 'v1 v1beta1 v1beta2',
	'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
	'authorization.k8s.io': 'v1 v1beta1',
	autoscaling: 'v1 v2',
	batch: 'v1 v1beta1',
	'certificates.k8s.io': 'v1 v1alpha1 v1beta1',
	'coordination.k8s.io': 'v1 v1alpha2 v1beta1',
	'discovery.k8s.io': 'v1 v1beta1',
	'events.k8s.io': 'v1 v1beta1',
	extensions: 'v1beta1',
	'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
	'internal.apiserver.k8s.io': 'v1alpha1',
	'lifecycle.k8s.io': 'v1alpha1',
	'networking.k8s.io': 'v1 v1beta1',
	'node.k8s.io': 'v1 v1alpha1 v1beta1',
	policy: 'v1 v1beta1',
	'rbac.authorization.k8s.io': 'v1 v1alpha1 v1beta1',
	'resource.k8s.io': 'v1 v1alpha3 v1beta1 v1beta2',
	'scheduling.k8s.io': 'v1 v1alpha3 v1beta1',
	'storage.k8s.io': 'v1 v1alpha1 v1beta1',
	'storagemigration.k8s.io': 'v1 v1beta1',
};

/**
 * Whether Helm has a Go type for a kind and therefore uses a three-way merge for client-side apply. Other kinds get a
 * two-way patch that ignores the live state (`createPatch` in Helm's `pkg/kube/client.go`).
 *
 * This covers client-go's kinds and v1 CRDs, but not v1beta1 CRDs or APIServices. On Helm 3.22.0 and 4.3.1, a manual
 * edit to an APIService survived a client-side apply, while an edit to a CRD was reverted.
 */
export const isInHelmScheme = (apiVersion: string, kind: string): boolean => {
	const group = getApiGroup(apiVersion);
	const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
	return Object.hasOwn(helmSchemeVersions, group) && helmSchemeVersions[group]!.split(' ').includes(version) && kind !== 'PodSecurityPolicy';
};
