import type {JsonValue} from '../../../record/types.ts';
import {getStringOr} from './around.ts';
import type {DefaultingContext, FieldDefault, FieldDefaults} from './types.ts';

/** v1beta1 webhooks have more permissive defaults than v1. */
const defaultByWebhookVersion = (stable: JsonValue, beta: JsonValue | undefined) => ({context}: DefaultingContext): JsonValue | undefined => context.apiVersion === 'admissionregistration.k8s.io/v1beta1' ? beta : stable;

const defaultForBetaWebhooks = (value: JsonValue) => ({context}: DefaultingContext): JsonValue | undefined => context.apiVersion === 'admissionregistration.k8s.io/v1beta1' ? value : undefined;

const webhookDefaults: FieldDefaults = {
	failurePolicy: defaultByWebhookVersion('Fail', 'Ignore'),
	matchPolicy: defaultByWebhookVersion('Equivalent', 'Exact'),
	namespaceSelector: {},
	objectSelector: {},
	timeoutSeconds: defaultByWebhookVersion(10, 30),
	sideEffects: defaultForBetaWebhooks('Unknown'),
	admissionReviewVersions: defaultForBetaWebhooks(['v1beta1']),
};

const prefixWithWebhookType = (type: string, fields: FieldDefaults): FieldDefaults => Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${type}.${name}`, value]));

const rbacApiGroup = 'rbac.authorization.k8s.io';

const getDefaultSubjectGroup: FieldDefault = ({stored}) => ['User', 'Group'].includes(getStringOr(stored, 'kind', '')) ? rbacApiGroup : undefined;

const getDefaultDeviceCount: FieldDefault = ({stored}) => getStringOr(stored, 'allocationMode', 'ExactCount') === 'ExactCount' ? 1 : undefined;

const getDefaultListKind: FieldDefault = ({stored}) => `${getStringOr(stored, 'kind', '')}List`;

/**
 * From `defaults.go` in the `admissionregistration`, `apiextensions`, `apiregistration`, `rbac`, `flowcontrol`,
 * `resource` and `scheduling` packages of Kubernetes 1.37.2.
 */
export const policyDefaults: FieldDefaults = {
	...prefixWithWebhookType('ValidatingWebhook', webhookDefaults),
	...prefixWithWebhookType('MutatingWebhook', {...webhookDefaults, reinvocationPolicy: 'Never'}),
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
	'CustomResourceDefinitionNames.listKind': getDefaultListKind,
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
