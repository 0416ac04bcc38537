const kindsByGroup: Readonly<Record<string, string>> = {
	'': 'ConfigMap Endpoints LimitRange Namespace PersistentVolume PersistentVolumeClaim Pod PodTemplate ReplicationController ResourceQuota Secret Service ServiceAccount',
	'admissionregistration.k8s.io': 'MutatingAdmissionPolicy MutatingAdmissionPolicyBinding MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration',
	'apiextensions.k8s.io': 'CustomResourceDefinition',
	'apiregistration.k8s.io': 'APIService',
	apps: 'ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet',
	autoscaling: 'HorizontalPodAutoscaler',
	batch: 'CronJob Job',
	'certificates.k8s.io': 'CertificateSigningRequest ClusterTrustBundle',
	'coordination.k8s.io': 'Lease',
	'discovery.k8s.io': 'EndpointSlice',
	'flowcontrol.apiserver.k8s.io': 'FlowSchema PriorityLevelConfiguration',
	'networking.k8s.io': 'Ingress IngressClass NetworkPolicy ServiceCIDR',
	'node.k8s.io': 'RuntimeClass',
	policy: 'PodDisruptionBudget',
	'rbac.authorization.k8s.io': 'ClusterRole ClusterRoleBinding Role RoleBinding',
	'resource.k8s.io': 'DeviceClass DeviceTaintRule ResourceClaim ResourceClaimTemplate',
	'scheduling.k8s.io': 'PriorityClass',
	'storage.k8s.io': 'CSIDriver CSIStorageCapacity StorageClass VolumeAttributesClass',
};

/** Kinds whose Go type name collides with a type used in the Pod spec. */
const goTypeOverrides: Readonly<Record<string, string>> = {'resource.k8s.io/ResourceClaim': 'ResourceClaim@resource'};

const goTypesByKind: ReadonlyMap<string, string> = new Map(Object.entries(kindsByGroup).flatMap(([group, kinds]) => kinds.split(' ').map(kind => {
	const key = `${group}/${kind}`;
	return [key, goTypeOverrides[key] ?? kind] as const;
})));

/** Whether the schema tables were generated from this API version. Older versions may have other fields. */
export const isSchemaVersion = (apiVersion: string): boolean => apiVersion.replace(/^.*\//v, '') === (apiVersion.startsWith('autoscaling/') ? 'v2' : 'v1');

/** Returns the Go type of a kind in any version, or null for custom resources and kinds that charts do not use. */
export const findGoType = (group: string, kind: string): string | null => goTypesByKind.get(`${group}/${kind}`) ?? null;
