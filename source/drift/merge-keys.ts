import type {ListType} from '../shared/diff/align-lists.ts';
import {toSchemaPath, type FieldPath, type FieldPathSegment} from '../shared/field-path.ts';
import type {ManagedFieldsEntry} from './managed-fields/parse.ts';
import {findSchemaNode, type SchemaNode} from './schema/lookup.ts';

// From `x-kubernetes-list-map-keys` in the Kubernetes 1.37.2 OpenAPI schema.
const fieldsByMergeKeys: Readonly<Record<string, string>> = {
	name: [
		'Container.env',
		'EphemeralContainer.env',
		'JobSchedulingConfiguration.resourceClaims',
		'MutatingAdmissionPolicySpec.matchConditions',
		'MutatingWebhook.matchConditions',
		'MutatingWebhookConfiguration.webhooks',
		'PodSpec.containers',
		'PodSpec.ephemeralContainers',
		'PodSpec.evictionResponders',
		'PodSpec.imagePullSecrets',
		'PodSpec.initContainers',
		'PodSpec.resourceClaims',
		'PodSpec.schedulingGates',
		'PodSpec.volumes',
		'ResourceRequirements.claims',
		'ServiceAccount.secrets',
		'ValidatingAdmissionPolicySpec.matchConditions',
		'ValidatingAdmissionPolicySpec.variables',
		'ValidatingWebhook.matchConditions',
		'ValidatingWebhookConfiguration.webhooks',
	].join(' '),
	'containerPort protocol': 'Container.ports EphemeralContainer.ports',
	'port protocol': 'ServiceSpec.ports',
	devicePath: 'Container.volumeDevices EphemeralContainer.volumeDevices',
	mountPath: 'Container.volumeMounts EphemeralContainer.volumeMounts',
	ip: 'PodSpec.hostAliases',
	'topologyKey whenUnsatisfiable': 'PodSpec.topologySpreadConstraints',
	uid: 'ObjectMeta.ownerReferences',
	rule: 'JSONSchemaProps.x-kubernetes-validations',
};

// Fields with `x-kubernetes-list-type: set` in the OpenAPI schema.
const setListFields: ReadonlySet<string> = new Set([
	'CSIDriverSpec.volumeLifecycleModes',
	'ContainerRestartRuleOnExitCodes.values',
	'Endpoint.addresses',
	'NonResourcePolicyRule.nonResourceURLs',
	'NonResourcePolicyRule.verbs',
	'ObjectMeta.finalizers',
	'PodFailurePolicyOnExitCodesRequirement.values',
	'ResourcePolicyRule.apiGroups',
	'ResourcePolicyRule.namespaces',
	'ResourcePolicyRule.resources',
	'ResourcePolicyRule.verbs',
	'ValidatingAdmissionPolicyBindingSpec.validationActions',
	'VolumeMount.bindMountOptions',
]);

const mergeKeysByField: ReadonlyMap<string, readonly string[]> = new Map(
	Object.entries(fieldsByMergeKeys).flatMap(([keys, fields]) =>
		fields.split(' ').map(field => [field, keys.split(' ')] as const),
	),
);

// Types and fields with `x-kubernetes-map-type: atomic` in the OpenAPI schema.
const atomicMapTypes: ReadonlySet<string> = new Set([
	'ConfigMapKeySelector',
	'CrossVersionObjectReference',
	'EndpointAddress',
	'EndpointPort',
	'FileKeySelector',
	'LabelSelector',
	'LocalObjectReference',
	'MatchResources',
	'NamedRuleWithOperations',
	'NodeSelector',
	'NodeSelectorTerm',
	'ObjectFieldSelector',
	'ObjectReference',
	'OwnerReference',
	'ParamKind',
	'ParamRef',
	'ResourceFieldSelector',
	'RoleRef',
	'ScopeSelector',
	'SecretKeySelector',
	'SecretReference',
	'ServiceBackendPort',
	'Subject',
	'TopologySelectorTerm',
	'TypedLocalObjectReference',
	'Variable',
]);

const atomicMapFields: ReadonlySet<string> = new Set([
	'PodSpec.nodeSelector',
	'ReplicationControllerSpec.selector',
	'Scheduling.nodeSelector',
	'ServiceSpec.selector',
]);

// Atomic lists whose order does not matter.
const unorderedListFields: ReadonlySet<string> = new Set([
	'Capabilities.add',
	'Capabilities.drop',
	'ClusterRole.rules',
	'ClusterRoleBinding.subjects',
	'CustomResourceDefinitionNames.categories',
	'CustomResourceDefinitionNames.shortNames',
	'CustomResourceDefinitionSpec.versions',
	'HorizontalPodAutoscalerSpec.metrics',
	'IngressSpec.tls',
	'IngressTLS.hosts',
	'JSONSchemaProps.enum',
	'JSONSchemaProps.required',
	'LabelSelector.matchExpressions',
	'LabelSelectorRequirement.values',
	'NetworkPolicyEgressRule.ports',
	'NetworkPolicyEgressRule.to',
	'NetworkPolicyIngressRule.from',
	'NetworkPolicyIngressRule.ports',
	'NetworkPolicySpec.egress',
	'NetworkPolicySpec.ingress',
	'NetworkPolicySpec.policyTypes',
	'NodeSelectorRequirement.values',
	'PersistentVolumeClaimSpec.accessModes',
	'PersistentVolumeSpec.accessModes',
	'PodSpec.tolerations',
	'PolicyRule.apiGroups',
	'PolicyRule.nonResourceURLs',
	'PolicyRule.resourceNames',
	'PolicyRule.resources',
	'PolicyRule.verbs',
	'Role.rules',
	'RoleBinding.subjects',
	'RuleWithOperations.apiGroups',
	'RuleWithOperations.apiVersions',
	'RuleWithOperations.operations',
	'RuleWithOperations.resources',
	'ServiceAccount.imagePullSecrets',
	'ServiceSpec.externalIPs',
	'ServiceSpec.loadBalancerSourceRanges',
]);

const getQualifiedFieldName = ({type, field}: SchemaNode): string => `${type}.${field}`;

const orderedListFields: ReadonlySet<string> = new Set(['PodSpec.initContainers']);

/** List types inferred from `managedFields` for lists outside the built-in schema, keyed by JSON-encoded path. */
export type InferredListTypes = ReadonlyMap<string, ListType>;

/**
 * Determines a list's type from the Kubernetes 1.37.2 schema, then from `managedFields`, and defaults to atomic.
 *
 * Where server-side apply and strategic merge patch use different keys (ports with or without the protocol), the
 * server-side keys are used because they are more specific.
 */
export const getListType = (
	group: string,
	kind: string,
	shape: readonly string[],
	inferredLists: InferredListTypes,
): ListType => {
	const schemaNode = findSchemaNode(group, kind, shape);
	const keys = schemaNode?.part === 'field' ? mergeKeysByField.get(getQualifiedFieldName(schemaNode)) : undefined;
	if (keys !== undefined) {
		return {by: 'keys', keys};
	}

	return schemaNode?.part === 'field' && setListFields.has(getQualifiedFieldName(schemaNode))
		? {by: 'value'}
		: (inferredLists.get(JSON.stringify(shape)) ?? {by: 'position'});
};

export const isUnorderedList = (group: string, kind: string, shape: readonly string[]): boolean => {
	const schemaNode = findSchemaNode(group, kind, shape);
	return schemaNode?.part === 'field' && unorderedListFields.has(getQualifiedFieldName(schemaNode));
};

/** Whether order matters in a list with merge keys. Init containers, for example, run in sequence. */
export const isOrderedList = (group: string, kind: string, shape: readonly string[]): boolean => {
	const schemaNode = findSchemaNode(group, kind, shape);
	return schemaNode?.part === 'field' && orderedListFields.has(getQualifiedFieldName(schemaNode));
};

/**
 * Whether a map is atomic, like a selector, where adding a key changes the whole value. A PersistentVolume's `claimRef`
 * is excluded because a controller adds keys to it.
 */
export const isAtomicMap = (group: string, kind: string, shape: readonly string[]): boolean => {
	const schemaNode = findSchemaNode(group, kind, shape);
	if (schemaNode === null || getQualifiedFieldName(schemaNode) === 'PersistentVolumeSpec.claimRef') {
		return false;
	}

	const {value} = schemaNode.shape;
	return (
		(schemaNode.part === 'field' && atomicMapFields.has(getQualifiedFieldName(schemaNode))) ||
		(value.form === 'struct' && atomicMapTypes.has(value.type.split('@')[0]!))
	);
};

const inferSegmentListType = (segment: Exclude<FieldPathSegment, string | number>): ListType =>
	'keys' in segment ? {by: 'keys', keys: segment.keys.map(([name]) => name)} : {by: 'value'};

/** Records the type of every keyed list or set along a path. */
const addListTypes = (lists: Map<string, ListType>, path: FieldPath): void => {
	for (const [index, segment] of path.entries()) {
		if (typeof segment === 'object') {
			const key = JSON.stringify(toSchemaPath(path.slice(0, index)));
			lists.set(key, lists.get(key) ?? inferSegmentListType(segment));
		}
	}
};

/** Infers list types from `managedFields`, which works for custom resources without permission to read the CRD. */
export const inferListTypes = (entries: readonly ManagedFieldsEntry[]): InferredListTypes => {
	const lists = new Map<string, ListType>();
	for (const path of entries.flatMap(entry => entry.paths())) {
		addListTypes(lists, path);
	}

	return lists;
};
