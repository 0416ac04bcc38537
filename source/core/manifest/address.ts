/** The subset of API discovery needed to build resource addresses. */
export type KindScope = {readonly apiVersion: string; readonly kind: string; readonly namespaced: boolean};

export type ObjectName = {readonly apiVersion: string; readonly kind: string; readonly namespace: string | null; readonly name: string};

/** Returns an empty string for the core group. */
export const getApiGroup = (apiVersion: string): string => apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';

// Built-in cluster-scoped kinds, for backends without API discovery.
const clusterScopedKinds: ReadonlySet<string> = new Set([
	'/Namespace',
	'/Node',
	'/PersistentVolume',
	'/ComponentStatus',
	'admissionregistration.k8s.io/MutatingAdmissionPolicy',
	'admissionregistration.k8s.io/MutatingAdmissionPolicyBinding',
	'admissionregistration.k8s.io/MutatingWebhookConfiguration',
	'admissionregistration.k8s.io/ValidatingAdmissionPolicy',
	'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding',
	'admissionregistration.k8s.io/ValidatingWebhookConfiguration',
	'apiextensions.k8s.io/CustomResourceDefinition',
	'apiregistration.k8s.io/APIService',
	'certificates.k8s.io/CertificateSigningRequest',
	'certificates.k8s.io/ClusterTrustBundle',
	'flowcontrol.apiserver.k8s.io/FlowSchema',
	'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration',
	'networking.k8s.io/IPAddress',
	'networking.k8s.io/IngressClass',
	'networking.k8s.io/ServiceCIDR',
	'node.k8s.io/RuntimeClass',
	'policy/PodSecurityPolicy',
	'rbac.authorization.k8s.io/ClusterRole',
	'rbac.authorization.k8s.io/ClusterRoleBinding',
	'resource.k8s.io/DeviceClass',
	'resource.k8s.io/ResourceSlice',
	'scheduling.k8s.io/PriorityClass',
	'storage.k8s.io/CSIDriver',
	'storage.k8s.io/CSINode',
	'storage.k8s.io/StorageClass',
	'storage.k8s.io/VolumeAttachment',
	'storage.k8s.io/VolumeAttributesClass',
]);

/**
 * Looks up the scope in discovery, preferring the exact version, and falls back to the list of built-in kinds.
 * Unknown kinds count as namespaced; Helm cannot build them anyway.
 */
export const isNamespaced = (apiVersion: string, kind: string, served: readonly KindScope[] | null): boolean => {
	const group = getApiGroup(apiVersion);
	const candidates = (served ?? []).filter(entry => entry.kind === kind && getApiGroup(entry.apiVersion) === group);
	const found = candidates.find(entry => entry.apiVersion === apiVersion) ?? candidates[0];
	return found?.namespaced ?? !clusterScopedKinds.has(`${group}/${kind}`);
};

/**
 * Formats `Deployment.apps/NAMESPACE/NAME`. The core group and a null namespace are omitted.
 * The version is left out because Helm matches resources across revisions by group, kind, namespace and name
 * (`pkg/kube/resource.go`).
 */
export const formatResourceAddress = ({apiVersion, kind, namespace, name}: ObjectName): string => {
	const group = getApiGroup(apiVersion);
	return [group === '' ? kind : `${kind}.${group}`, ...namespace === null ? [] : [namespace], name].join('/');
};
