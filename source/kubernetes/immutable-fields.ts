/**
 * `plain` fields can be compared directly. The server adds defaults to `deep` fields, so only a confirmed difference
 * counts.
 */
export type ImmutableFields = {readonly plain: readonly string[]; readonly deep: readonly string[]};

// Taken from kube-apiserver 1.37 validation. The common cases were verified against a running server.
const immutableFieldsByKind: Readonly<Record<string, ImmutableFields>> = {
	Deployment: {plain: ['spec.selector'], deep: []},
	DaemonSet: {plain: ['spec.selector'], deep: []},
	ReplicaSet: {plain: ['spec.selector'], deep: []},
	StatefulSet: {
		plain: ['spec.selector', 'spec.serviceName', 'spec.podManagementPolicy'],
		deep: ['spec.volumeClaimTemplates'],
	},
	Job: {
		plain: ['spec.selector', 'spec.completionMode'],
		deep: [
			'spec.template',
			'spec.completions',
			'spec.podFailurePolicy',
			'spec.backoffLimitPerIndex',
			'spec.managedBy',
			'spec.successPolicy',
		],
	},
	PersistentVolumeClaim: {
		plain: ['spec.accessModes', 'spec.volumeMode', 'spec.volumeName', 'spec.storageClassName'],
		deep: ['spec.selector', 'spec.dataSource', 'spec.dataSourceRef'],
	},
	PersistentVolume: {plain: ['spec.volumeMode'], deep: []},
	RoleBinding: {plain: ['roleRef.kind', 'roleRef.name'], deep: ['roleRef']},
	ClusterRoleBinding: {plain: ['roleRef.kind', 'roleRef.name'], deep: ['roleRef']},
	Secret: {plain: ['type'], deep: []},
	Service: {plain: [], deep: ['spec.clusterIP', 'spec.clusterIPs']},
	StorageClass: {plain: ['provisioner', 'parameters', 'reclaimPolicy', 'volumeBindingMode'], deep: []},
	IngressClass: {plain: ['spec.controller'], deep: []},
	PriorityClass: {plain: ['value', 'preemptionPolicy'], deep: []},
	RuntimeClass: {plain: ['handler'], deep: []},
	EndpointSlice: {plain: ['addressType'], deep: []},
	CSIDriver: {plain: ['spec.attachRequired'], deep: ['spec.volumeLifecycleModes']},
};

/** Returns no fields for custom resources. */
export const getImmutableFields = (kind: string): ImmutableFields =>
	Object.hasOwn(immutableFieldsByKind, kind) ? immutableFieldsByKind[kind]! : {plain: [], deep: []};
