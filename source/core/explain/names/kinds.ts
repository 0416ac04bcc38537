/**
 * A kind named in an error message. If the message gives only an unknown plural resource name, `kind` holds that name.
 */
export type ParsedGroupKind = {
	readonly kind: string;
	/** Null if the message omits the group and the kind is not built in. */
	readonly group: string | null;
};

/** A kind served by two groups is listed under the one that Helm charts use. */
const builtInKindsByGroup: Readonly<Record<string, readonly string[]>> = {
	'': ['ConfigMap', 'Endpoints', 'Event', 'LimitRange', 'Namespace', 'Node', 'PersistentVolume', 'PersistentVolumeClaim', 'Pod', 'PodTemplate', 'ReplicationController', 'ResourceQuota', 'Secret', 'Service', 'ServiceAccount'],
	apps: ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'],
	batch: ['CronJob', 'Job'],
	autoscaling: ['HorizontalPodAutoscaler'],
	'networking.k8s.io': ['Ingress', 'IngressClass', 'NetworkPolicy'],
	policy: ['PodDisruptionBudget', 'PodSecurityPolicy'],
	'rbac.authorization.k8s.io': ['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding'],
	'apiextensions.k8s.io': ['CustomResourceDefinition'],
	'admissionregistration.k8s.io': ['MutatingAdmissionPolicy', 'MutatingWebhookConfiguration', 'ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding', 'ValidatingWebhookConfiguration'],
	'apiregistration.k8s.io': ['APIService'],
	'certificates.k8s.io': ['CertificateSigningRequest'],
	'coordination.k8s.io': ['Lease'],
	'discovery.k8s.io': ['EndpointSlice'],
	'flowcontrol.apiserver.k8s.io': ['FlowSchema', 'PriorityLevelConfiguration'],
	'node.k8s.io': ['RuntimeClass'],
	'scheduling.k8s.io': ['PriorityClass'],
	'storage.k8s.io': ['CSIDriver', 'CSINode', 'CSIStorageCapacity', 'StorageClass', 'VolumeAttachment'],
};

const groupsByKind: ReadonlyMap<string, string> = new Map(Object.entries(builtInKindsByGroup).flatMap(([group, kinds]) => kinds.map(kind => [kind.toLowerCase(), group] as const)));

/** Returns the plural resource name, such as `services` or `networkpolicies`. `endpoints` is already plural. */
const pluralizeKind = (kind: string): string => {
	const name = kind.toLowerCase();
	if (name === 'endpoints') {
		return name;
	}

	return name.endsWith('y') ? `${name.slice(0, -1)}ies` : `${name}${name.endsWith('s') ? 'es' : 's'}`;
};

const kindsByResourceName: ReadonlyMap<string, ParsedGroupKind> = new Map(Object.entries(builtInKindsByGroup).flatMap(([group, kinds]) => kinds.map(kind => [pluralizeKind(kind), {kind, group}] as const)));

const canonicalKindNames: ReadonlyMap<string, string> = new Map(Object.values(builtInKindsByGroup).flat().map(kind => [kind.toLowerCase(), kind]));

/** Resolves a kind case-insensitively. The group defaults to that of the built-in kind. */
export const resolveKindName = (name: string, group: string | null): ParsedGroupKind => {
	const builtIn = groupsByKind.get(name.toLowerCase());
	return {kind: canonicalKindNames.get(name.toLowerCase()) ?? name, group: group ?? builtIn ?? null};
};

/**
 * Resolves a resource name such as `configmaps` or `jobs.batch`. Custom resources keep their plural name, because the
 * kind cannot be derived from it.
 */
export const resolveResourceName = (resource: string): ParsedGroupKind => {
	const dot = resource.indexOf('.');
	const [name, group] = dot === -1 ? [resource, null] : [resource.slice(0, dot), resource.slice(dot + 1)];
	const builtIn = kindsByResourceName.get(name);
	return builtIn !== undefined && (group === null || Object.hasOwn(builtInKindsByGroup, group) || group === 'extensions') ? {kind: builtIn.kind, group: group ?? builtIn.group} : {kind: name, group};
};

/** Accepts a kind or a plural resource name. */
export const isBuiltInKindName = (name: string): boolean => groupsByKind.has(name.toLowerCase()) || kindsByResourceName.has(name);
