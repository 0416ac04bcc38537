import {isSameQuantity} from '../../kubernetes/quantity.ts';
import {lookupField} from '../../shared/field-path.ts';
import {
	asMapping,
	getChildMapping,
	getOwnField,
	isJsonEqual,
	isList,
	isMapping,
	type JsonValue,
} from '../../shared/json.ts';
import {
	getStringOr,
	hasFieldValue,
	type DefaultingContext,
	type FieldDefault,
	type FieldDefaults,
} from './default-context.ts';
import {findChildSchemaNode, isEquivalentToOmitted, type FieldSchema, type SchemaNode} from './lookup.ts';
import {podDefaults, prefixWithGoType, volumeDefaults} from './pod-defaults.ts';

const rollingUpdateType = 'RollingUpdate';

const defaultForRollingUpdate =
	(value: JsonValue) =>
	({stored}: DefaultingContext): JsonValue | undefined =>
		getStringOr(stored, 'type', rollingUpdateType) === rollingUpdateType ? value : undefined;

/** From `defaults.go` in `pkg/apis/apps/v1`, `batch/v1` and `core/v1`. Verified on Kubernetes 1.37.2. */
const workloadDefaults: FieldDefaults = {
	'DeploymentSpec.replicas': 1,
	'DeploymentSpec.progressDeadlineSeconds': 600,
	'DeploymentSpec.revisionHistoryLimit': 10,
	'DeploymentStrategy.type': rollingUpdateType,
	'DeploymentStrategy.rollingUpdate': defaultForRollingUpdate({maxSurge: '25%', maxUnavailable: '25%'}),
	'RollingUpdateDeployment.maxSurge': '25%',
	'RollingUpdateDeployment.maxUnavailable': '25%',
	'StatefulSetSpec.replicas': 1,
	'StatefulSetSpec.revisionHistoryLimit': 10,
	'StatefulSetSpec.podManagementPolicy': 'OrderedReady',
	'StatefulSetSpec.persistentVolumeClaimRetentionPolicy': {whenDeleted: 'Retain', whenScaled: 'Retain'},
	'StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted': 'Retain',
	'StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled': 'Retain',
	'StatefulSetUpdateStrategy.type': rollingUpdateType,
	'StatefulSetUpdateStrategy.rollingUpdate': defaultForRollingUpdate({maxUnavailable: 1, partition: 0}),
	'RollingUpdateStatefulSetStrategy.maxUnavailable': 1,
	'RollingUpdateStatefulSetStrategy.partition': 0,
	'DaemonSetSpec.revisionHistoryLimit': 10,
	'DaemonSetUpdateStrategy.type': rollingUpdateType,
	'DaemonSetUpdateStrategy.rollingUpdate': defaultForRollingUpdate({maxSurge: 0, maxUnavailable: 1}),
	'RollingUpdateDaemonSet.maxSurge': 0,
	'RollingUpdateDaemonSet.maxUnavailable': 1,
	'ReplicaSetSpec.replicas': 1,
	'ReplicationControllerSpec.replicas': 1,
	'ReplicationControllerSpec.selector': ({stored}) => lookupField(stored, ['template', 'metadata', 'labels'])?.value,
	'JobSpec.completions': ({stored}) => (hasFieldValue(stored, 'parallelism') ? undefined : 1),
	'JobSpec.parallelism': 1,
	'JobSpec.backoffLimit': ({stored}) => (hasFieldValue(stored, 'backoffLimitPerIndex') ? 2_147_483_647 : 6),
	'JobSpec.completionMode': 'NonIndexed',
	'JobSpec.manualSelector': false,
	'JobSpec.podReplacementPolicy': ({stored}) =>
		hasFieldValue(stored, 'podFailurePolicy') ? 'Failed' : 'TerminatingOrFailed',
	'JobSpec.suspend': false,
	'PodFailurePolicyOnPodConditionsPattern.status': 'True',
	'CronJobSpec.concurrencyPolicy': 'Allow',
	'CronJobSpec.failedJobsHistoryLimit': 1,
	'CronJobSpec.successfulJobsHistoryLimit': 3,
	'CronJobSpec.suspend': false,
};

// Uses the live Service type, so that a changed type is reported without the defaults that follow from it.
const defaultForServiceTypes =
	(types: readonly string[], value: JsonValue) =>
	({live}: DefaultingContext): JsonValue | undefined =>
		types.includes(getStringOr(live, 'type', 'ClusterIP')) ? value : undefined;

const getDefaultClusterIps: FieldDefault = ({live}) =>
	hasFieldValue(live, 'clusterIP') ? [getOwnField(live, 'clusterIP')] : undefined;

const getDefaultPolicyTypes: FieldDefault = ({stored}) => {
	const egress = getOwnField(stored, 'egress');
	return isList(egress) && egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress'];
};

/** From `defaults.go` in `pkg/apis/core/v1`, `networking/v1` and `discovery/v1`. Verified on Kubernetes 1.37.2. */
const networkingDefaults: FieldDefaults = {
	'ServiceSpec.type': 'ClusterIP',
	'ServiceSpec.sessionAffinity': 'None',
	'ServiceSpec.sessionAffinityConfig': ({live}) =>
		getStringOr(live, 'sessionAffinity', 'None') === 'ClientIP' ? {clientIP: {timeoutSeconds: 10_800}} : undefined,
	'SessionAffinityConfig.clientIP': {timeoutSeconds: 10_800},
	'ClientIPConfig.timeoutSeconds': 10_800,
	'ServiceSpec.internalTrafficPolicy': defaultForServiceTypes(['ClusterIP', 'NodePort', 'LoadBalancer'], 'Cluster'),
	'ServiceSpec.externalTrafficPolicy': defaultContext =>
		isList(getOwnField(defaultContext.live, 'externalIPs'))
			? 'Cluster'
			: defaultForServiceTypes(['NodePort', 'LoadBalancer'], 'Cluster')(defaultContext),
	'ServiceSpec.allocateLoadBalancerNodePorts': defaultForServiceTypes(['LoadBalancer'], true),
	'ServiceSpec.clusterIPs': getDefaultClusterIps,
	'ServicePort.protocol': 'TCP',
	'ServicePort.targetPort': ({stored, live}) => getOwnField(stored, 'port') ?? getOwnField(live, 'port') ?? undefined,
	'EndpointPort.protocol': 'TCP',
	'EndpointPort@discovery.name': '',
	'EndpointPort@discovery.protocol': 'TCP',
	'NetworkPolicyPort.protocol': 'TCP',
	'NetworkPolicySpec.policyTypes': getDefaultPolicyTypes,
	'IngressClassParametersReference.scope': 'Cluster',
	'HTTPIngressPath.pathType': ({context}) =>
		context.apiVersion === 'networking.k8s.io/v1beta1' ? 'ImplementationSpecific' : undefined,
};

const createScalingPolicy = (type: string, value: number): JsonValue => ({type, value, periodSeconds: 15});

const defaultScaleUpRules: JsonValue = {
	stabilizationWindowSeconds: 0,
	selectPolicy: 'Max',
	policies: [createScalingPolicy('Pods', 4), createScalingPolicy('Percent', 100)],
};

const defaultScaleDownRules: JsonValue = {selectPolicy: 'Max', policies: [createScalingPolicy('Percent', 100)]};

const getDefaultScalingRules = ({path}: DefaultingContext): JsonValue | undefined =>
	path.includes('scaleUp') ? defaultScaleUpRules : path.includes('scaleDown') ? defaultScaleDownRules : undefined;

const defaultFromScalingRules =
	(name: string) =>
	(defaultContext: DefaultingContext): JsonValue | undefined =>
		asMapping(getDefaultScalingRules(defaultContext))[name];

const defaultHpaMetrics: JsonValue = [
	{type: 'Resource', resource: {name: 'cpu', target: {type: 'Utilization', averageUtilization: 80}}},
];

/** Merges other fields of a container limit. The first one that has a resource wins. */
const defaultFromLimits =
	(...names: readonly string[]): FieldDefault =>
	({stored}) =>
		getStringOr(stored, 'type', '') === 'Container'
			? Object.fromEntries(names.toReversed().flatMap(name => Object.entries(getChildMapping(stored, name))))
			: undefined;

/** From `pkg/apis/autoscaling` and `SetDefaults_LimitRangeItem`. Verified on Kubernetes 1.37.2. */
const scalingDefaults: FieldDefaults = {
	'HorizontalPodAutoscalerSpec.minReplicas': 1,
	'HorizontalPodAutoscalerSpec.metrics'({stored}) {
		const metrics = getOwnField(stored, 'metrics');
		return isList(metrics) && metrics.length > 0 ? undefined : defaultHpaMetrics;
	},
	'HorizontalPodAutoscalerSpec.targetCPUUtilizationPercentage': 80,
	'HorizontalPodAutoscalerBehavior.scaleUp': defaultScaleUpRules,
	'HorizontalPodAutoscalerBehavior.scaleDown': defaultScaleDownRules,
	'HPAScalingRules.stabilizationWindowSeconds': defaultFromScalingRules('stabilizationWindowSeconds'),
	'HPAScalingRules.selectPolicy': 'Max',
	'HPAScalingRules.policies': defaultFromScalingRules('policies'),
	'LimitRangeItem.default': defaultFromLimits('default', 'max'),
	'LimitRangeItem.defaultRequest': defaultFromLimits('defaultRequest', 'default', 'max', 'min'),
};

/** v1beta1 webhooks have more permissive defaults than v1. */
const defaultByWebhookVersion =
	(stable: JsonValue | undefined, beta: JsonValue) =>
	({context}: DefaultingContext): JsonValue | undefined =>
		context.apiVersion === 'admissionregistration.k8s.io/v1beta1' ? beta : stable;

const webhookDefaults: FieldDefaults = {
	failurePolicy: defaultByWebhookVersion('Fail', 'Ignore'),
	matchPolicy: defaultByWebhookVersion('Equivalent', 'Exact'),
	namespaceSelector: {},
	objectSelector: {},
	timeoutSeconds: defaultByWebhookVersion(10, 30),
	sideEffects: defaultByWebhookVersion(undefined, 'Unknown'),
	admissionReviewVersions: defaultByWebhookVersion(undefined, ['v1beta1']),
};

const rbacApiGroup = 'rbac.authorization.k8s.io';

const getDefaultSubjectGroup: FieldDefault = ({stored}) =>
	['User', 'Group'].includes(getStringOr(stored, 'kind', '')) ? rbacApiGroup : undefined;

const getDefaultDeviceCount: FieldDefault = ({stored}) =>
	getStringOr(stored, 'allocationMode', 'ExactCount') === 'ExactCount' ? 1 : undefined;

/**
 * From `defaults.go` in the `admissionregistration`, `apiextensions`, `apiregistration`, `rbac`, `flowcontrol`,
 * `resource` and `scheduling` packages of Kubernetes 1.37.2.
 */
const policyDefaults: FieldDefaults = {
	...prefixWithGoType('ValidatingWebhook', webhookDefaults),
	...prefixWithGoType('MutatingWebhook', {...webhookDefaults, reinvocationPolicy: 'Never'}),
	'RuleWithOperations.scope': '*',
	'NamedRuleWithOperations.scope': '*',
	'ServiceReference.port': 443,
	'ServiceReference@apiextensions.port': 443,
	'ServiceReference@apiregistration.port': 443,
	'ValidatingAdmissionPolicySpec.failurePolicy': 'Fail',
	'MutatingAdmissionPolicySpec.failurePolicy': 'Fail',
	'MatchResources.matchPolicy': 'Equivalent',
	'MatchResources.namespaceSelector': {},
	'MatchResources.objectSelector': {},
	'CustomResourceDefinitionNames.listKind': ({stored}) => `${getStringOr(stored, 'kind', '')}List`,
	'CustomResourceDefinitionNames.singular': ({stored}) => getStringOr(stored, 'kind', '').toLowerCase(),
	'CustomResourceDefinitionSpec.conversion': {strategy: 'None'},
	'RoleRef.apiGroup': rbacApiGroup,
	'Subject@rbac.apiGroup': getDefaultSubjectGroup,
	'Secret.type': 'Opaque',
	'PriorityClass.preemptionPolicy': 'PreemptLowerPriority',
	'FlowSchemaSpec.matchingPrecedence': 1000,
	'ExemptPriorityLevelConfiguration.nominalConcurrencyShares': 0,
	'ExemptPriorityLevelConfiguration.lendablePercent': 0,
	'LimitedPriorityLevelConfiguration.nominalConcurrencyShares': 30,
	'LimitedPriorityLevelConfiguration.lendablePercent': 0,
	'QueuingConfiguration.queues': 64,
	'QueuingConfiguration.handSize': 8,
	'QueuingConfiguration.queueLengthLimit': 50,
	'ExactDeviceRequest.allocationMode': 'ExactCount',
	'ExactDeviceRequest.count': getDefaultDeviceCount,
	'DeviceSubRequest.allocationMode': 'ExactCount',
	'DeviceSubRequest.count': getDefaultDeviceCount,
	'DeviceToleration.operator': 'Equal',
};

const apiDefaults: FieldDefaults = {
	...podDefaults,
	...volumeDefaults,
	...workloadDefaults,
	...networkingDefaults,
	...scalingDefaults,
	...policyDefaults,
};

/** Every `GoType.field` that has a default. */
export const defaultedFieldNames: readonly string[] = Object.keys(apiDefaults);

const resolveDefault = (schemaNode: SchemaNode, defaultContext: DefaultingContext): JsonValue | undefined => {
	const name = `${schemaNode.type}.${schemaNode.field}`;
	const found = Object.hasOwn(apiDefaults, name) ? apiDefaults[name]! : undefined;
	return typeof found === 'function' ? found(defaultContext) : found;
};

const getLastPathKey = ({path}: DefaultingContext): string => {
	const last = path.at(-1);
	return typeof last === 'string' ? last : '';
};

/** Returns the context of the map that contains the current entry. */
const getParentMapContext = ({path, context}: DefaultingContext): DefaultingContext => {
	const parentPath = path.slice(0, -2);
	return {
		stored: asMapping(lookupField(context.desired, parentPath)?.value),
		live: asMapping(lookupField(context.live, parentPath)?.value),
		path: path.slice(0, -1),
		context,
	};
};

/** A subset is enough, because an older API server may not set every default. */
const isSubsetOfDefault = (value: JsonValue, defaultValue: JsonValue, isSame: typeof isJsonEqual): boolean =>
	isMapping(value) && isMapping(defaultValue)
		? Object.entries(value).every(
				([name, inner]) =>
					inner === null ||
					(Object.hasOwn(defaultValue, name) && isSubsetOfDefault(inner, defaultValue[name]!, isSame)),
			)
		: isSame(value, defaultValue);

const isQuantityField = ({value}: FieldSchema): boolean =>
	value.form === 'quantity' || (value.form === 'map' && value.of.form === 'quantity');

/**
 * Whether a live value is the API server's default for this field, or consists only of defaults.
 *
 * A pointer field matches only if the field itself is defaulted: a probe with default settings was still added by
 * someone.
 */
export const isApiDefault = (schemaNode: SchemaNode, value: JsonValue, defaultContext: DefaultingContext): boolean => {
	const defaultValue =
		schemaNode.part === 'entry'
			? getOwnField(
					resolveDefault(schemaNode, getParentMapContext(defaultContext)),
					getLastPathKey(defaultContext),
				)
			: schemaNode.part === 'field'
				? resolveDefault(schemaNode, defaultContext)
				: undefined;
	if (
		defaultValue !== undefined &&
		defaultValue !== null &&
		isSubsetOfDefault(value, defaultValue, isQuantityField(schemaNode.shape) ? isSameQuantity : isJsonEqual)
	) {
		return true;
	}

	if (schemaNode.shape.pointer || schemaNode.shape.value.form !== 'struct' || !isMapping(value)) {
		return false;
	}

	return Object.entries(value).every(([name, inner]) => {
		const childNode = findChildSchemaNode(schemaNode, name);
		const path = [...defaultContext.path, name];
		return (
			childNode !== null &&
			(isEquivalentToOmitted(childNode.shape, inner) ||
				isApiDefault(childNode, inner, {
					stored: asMapping(getOwnField(defaultContext.stored, getLastPathKey(defaultContext))),
					live: value,
					path,
					context: defaultContext.context,
				}))
		);
	});
};
