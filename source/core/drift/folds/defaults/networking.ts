import {isList} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import {getFieldOrNull, hasFieldValue, getStringOr} from './around.ts';
import type {DefaultingContext, FieldDefault, FieldDefaults} from './types.ts';

// Uses the live Service type, so that a changed type is reported without the defaults that follow from it.
const defaultForServiceTypes = (types: readonly string[], value: JsonValue) => ({live}: DefaultingContext): JsonValue | undefined => types.includes(getStringOr(live, 'type', 'ClusterIP')) ? value : undefined;

const getDefaultClusterIps: FieldDefault = ({live}) => hasFieldValue(live, 'clusterIP') ? [getFieldOrNull(live, 'clusterIP')] : undefined;

const getDefaultPolicyTypes: FieldDefault = ({stored}) => {
	const egress = getFieldOrNull(stored, 'egress');
	return isList(egress) && egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress'];
};

/** From `defaults.go` in `pkg/apis/core/v1`, `networking/v1` and `discovery/v1`. Verified on Kubernetes 1.37.2. */
export const networkingDefaults: FieldDefaults = {
	'ServiceSpec.type': 'ClusterIP',
	'ServiceSpec.sessionAffinity': 'None',
	'ServiceSpec.sessionAffinityConfig': ({live}) => getStringOr(live, 'sessionAffinity', 'None') === 'ClientIP' ? {clientIP: {timeoutSeconds: 10_800}} : undefined,
	'SessionAffinityConfig.clientIP': {timeoutSeconds: 10_800},
	'ClientIPConfig.timeoutSeconds': 10_800,
	'ServiceSpec.internalTrafficPolicy': defaultForServiceTypes(['ClusterIP', 'NodePort', 'LoadBalancer'], 'Cluster'),
	'ServiceSpec.externalTrafficPolicy': defaultContext => isList(getFieldOrNull(defaultContext.live, 'externalIPs')) ? 'Cluster' : defaultForServiceTypes(['NodePort', 'LoadBalancer'], 'Cluster')(defaultContext),
	'ServiceSpec.allocateLoadBalancerNodePorts': defaultForServiceTypes(['LoadBalancer'], true),
	'ServiceSpec.clusterIPs': getDefaultClusterIps,
	'ServicePort.protocol': 'TCP',
	'ServicePort.targetPort': ({stored, live}) => getFieldOrNull(stored, 'port') ?? getFieldOrNull(live, 'port') ?? undefined,
	'EndpointPort.protocol': 'TCP',
	'EndpointPort@discovery.name': '',
	'EndpointPort@discovery.protocol': 'TCP',
	'NetworkPolicyPort.protocol': 'TCP',
	'NetworkPolicySpec.policyTypes': getDefaultPolicyTypes,
	'IngressClassParametersReference.scope': 'Cluster',
	'HTTPIngressPath.pathType': ({context}) => context.apiVersion === 'networking.k8s.io/v1beta1' ? 'ImplementationSpecific' : undefined,
};
