/** Every kind of reference between resources. To support another controller, add a row. */
import {getAnnotations, getName, getNamespace, listAt, mapAt, objectAt, textAt} from '../kubernetes/fields.ts';
import {findCondition, hasStatus} from '../kubernetes/object-fields.ts';
import {getApiGroup} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';
import {listConfiguredAddresses} from './addresses.ts';
import {checkTargetPort, getTargetPort, hasPort, isHeadless} from './ports.ts';
import type {Edge, EdgeProblem, Reference, ReferenceType, ResourceGraph} from './types.ts';

/** The namespace defaults to that of the resource that has the reference. */
type Target = Omit<Reference, 'namespace'> & Partial<Reference>;

type Reader = (source: ApiObject, from: ApiObject, graph: ResourceGraph) => Target | readonly Target[] | null;

export type ReferenceKind = {
	readonly type: ReferenceType;
	/** Matches `KIND.GROUP`. `pod` stands for a pod and for any resource with a pod template. */
	readonly from: RegExp | 'pod';
	/** The paths of the mappings that hold such a reference. */
	readonly at: readonly string[];
	readonly read: Reader;
	/** What a target that exists must also satisfy. */
	readonly check?: (edge: Pick<Edge, 'from' | 'to' | 'source' | 'targets'>) => EdgeProblem | null;
	readonly mayChange?: Edge['mayChange'];
};

const gatewayApi = 'gateway.networking.k8s.io/v1';
const ingress = /^Ingress\.networking\.k8s\.io$/u;
const route = /Route\.gateway\.networking\.k8s\.io$/u;
const gateway = /^Gateway\.gateway\.networking\.k8s\.io$/u;
const service = /^Service\.$/u;
const claim = /^PersistentVolumeClaim\.$/u;
const binding = /RoleBinding\.rbac\.authorization\.k8s\.io$/u;
const rollout = /^Rollout\.argoproj\.io$/u;
const canary = /^Canary\.flagger\.app$/u;
const replicas = [['spec', 'replicas']];

const clusterScopedKinds = new Set(['Node', 'PersistentVolume', 'StorageClass', 'GatewayClass', 'ClusterRole']);

/** Reads a name, and the kind and namespace that may stand beside it. A reference to another kind is skipped. */
const named =
	(kind: string, field = 'name', apiVersion = 'v1') =>
	(source: ApiObject): Target | null => {
		const name = textAt(source, field);
		const namespace = clusterScopedKinds.has(kind) ? null : (textAt(source, 'namespace') ?? undefined);
		return name === null || (textAt(source, 'kind') ?? kind) !== kind
			? null
			: {apiVersion, kind, name, ...(namespace !== undefined && {namespace})};
	};

/** Reads `{apiVersion, kind, name}`. Autoscalers still accept the group that workloads had before `apps`. */
function readTypedReference(source: ApiObject): Target | null {
	const [name, kind] = [textAt(source, 'name'), textAt(source, 'kind') ?? 'Deployment'];
	const apiVersion = textAt(source, 'apiVersion') ?? 'apps/v1';
	return name === null
		? null
		: {apiVersion: getApiGroup(apiVersion) === 'extensions' ? 'apps/v1' : apiVersion, kind, name};
}

function readBackend(source: ApiObject): Target | null {
	const target = named('Service')(source);
	const port = textAt(source, 'port.number') ?? textAt(source, 'port.name') ?? textAt(source, 'port');
	// For the AWS Load Balancer Controller, this port marks the name as an action instead of a Service.
	const isUnused = port === 'use-annotation' || source['weight'] === 0 || textAt(source, 'group') !== null;
	return target === null || isUnused ? null : {...target, port};
}

/** Istio takes a host without dots for a Service in the same namespace. Other hosts can be outside the cluster. */
function readIstioDestination(source: ApiObject): Target | null {
	const host = textAt(source, 'destination.host') ?? '';
	const [, name, namespace] = /^([a-z\d-]+)(?:\.([a-z\d-]+)\.svc\.cluster\.local)?$/u.exec(host) ?? [];
	return name === undefined || source['weight'] === 0
		? null
		: {apiVersion: 'v1', kind: 'Service', name, ...(namespace !== undefined && {namespace})};
}

const istioProtocols = ['http', 'tls', 'tcp'];

const checkPort: ReferenceKind['check'] = ({targets, to}) => (hasPort(targets[0]!, to.port) ? null : 'port');

const readSelector = (from: ApiObject): Target | null =>
	Object.keys(mapAt(from, 'spec.selector')).length === 0 || textAt(from, 'spec.type') === 'ExternalName'
		? null
		: {apiVersion: 'v1', kind: 'Pod', name: ''};

/** Lists the listeners of a Gateway that a route's `parentRefs` entry selects. */
export const listSelectedListeners = ({sectionName, port}: ApiObject, parent: ApiObject): readonly ApiObject[] =>
	listAt(parent, 'spec.listeners').filter(
		item => (sectionName ?? item['name']) === item['name'] && (port ?? item['port']) === item['port'],
	);

const configRow = (kind: string, field: string): ReferenceKind => ({
	type: 'config',
	from: 'pod',
	at: [
		`spec.volumes[].${field}`,
		`spec.volumes[].projected.sources[].${field}`,
		...['containers', 'initContainers'].flatMap(list => [
			`spec.${list}[].envFrom[].${field}Ref`,
			`spec.${list}[].env[].valueFrom.${field}KeyRef`,
		]),
	],
	read(source) {
		const name = textAt(source, 'name') ?? textAt(source, 'secretName');
		const items = listAt(source, 'items');
		const isOptional = source['optional'] === true;
		return name === null
			? null
			: (items.length > 0 ? items : [source]).map(item => ({
					apiVersion: 'v1',
					kind,
					name,
					key: textAt(item, 'key'),
					isOptional,
				}));
	},
	check: ({targets, to: {key}}) =>
		!key || ['data', 'stringData', 'binaryData'].some(data => Object.hasOwn(objectAt(targets[0], data), key))
			? null
			: 'key',
});

export const referenceKinds: readonly ReferenceKind[] = [
	{
		type: 'owner',
		from: /./u,
		at: ['metadata.ownerReferences[]'],
		read: ({apiVersion = '', kind, name}) => ({
			apiVersion: String(apiVersion),
			kind: String(kind),
			name: String(name),
		}),
	},

	{
		type: 'backend',
		from: ingress,
		at: ['spec.defaultBackend.service', 'spec.rules[].http.paths[].backend.service'],
		read: readBackend,
		check: checkPort,
	},
	{type: 'backend', from: route, at: ['spec.rules[].backendRefs[]'], read: readBackend, check: checkPort},
	{
		type: 'backend',
		from: /^Route\.route\.openshift\.io$/u,
		at: ['spec.to', 'spec.alternateBackends[]'],
		read: source => (source['weight'] === 0 ? null : named('Service')(source)),
	},
	{
		type: 'backend',
		from: /^VirtualService\.networking\.istio\.io$/u,
		at: istioProtocols.map(protocol => `spec.${protocol}[].route[]`),
		read: readIstioDestination,
	},
	{
		type: 'backend',
		from: /WebhookConfiguration\.admissionregistration\.k8s\.io$|^APIService\.apiregistration\.k8s\.io$/u,
		at: ['webhooks[].clientConfig.service', 'spec.service'],
		read: source => readBackend({port: 443, ...source}),
		check: checkPort,
	},
	{
		type: 'tls-secret',
		from: ingress,
		at: ['spec.tls[]'],
		// The AWS Load Balancer Controller takes certificates from ACM and never reads the Secret.
		read: (source, from) =>
			Object.keys(getAnnotations(from)).some(key => key.startsWith('alb.ingress.kubernetes.io/')) ||
			(listAt(from, 'status.loadBalancer.ingress').length > 0 && textAt(from, 'spec.ingressClassName') === 'alb')
				? null
				: named('Secret', 'secretName')(source),
	},
	{type: 'tls-secret', from: gateway, at: ['spec.listeners[].tls.certificateRefs[]'], read: named('Secret')},
	{
		type: 'gateway',
		from: route,
		at: ['spec.parentRefs[]'],
		read: named('Gateway', 'name', gatewayApi),
		check({from, to, source, targets}) {
			const listeners = listSelectedListeners(source, targets[0]!);
			const isAllowed = (item: ApiObject): boolean =>
				to.namespace === getNamespace(from) ||
				(textAt(item, 'allowedRoutes.namespaces.from') ?? 'Same') !== 'Same';
			return listeners.length === 0 ? 'listener' : listeners.some(item => isAllowed(item)) ? null : 'namespace';
		},
	},
	{type: 'gateway-class', from: gateway, at: ['spec'], read: named('GatewayClass', 'gatewayClassName', gatewayApi)},

	{type: 'selector', from: service, at: ['spec.selector'], read: (_source, from) => readSelector(from)},
	{
		type: 'target-port',
		from: service,
		at: ['spec.ports[]'],
		// Clients of a headless Service connect to pods directly, so its ports are often placeholders.
		read(source, from) {
			const target = isHeadless(from) ? null : readSelector(from);
			return target && {...target, port: getTargetPort(source)};
		},
		check: ({source, targets}) => checkTargetPort(source, targets),
	},
	{type: 'governing-service', from: /^StatefulSet\.apps$/u, at: ['spec'], read: named('Service', 'serviceName')},
	{
		type: 'address',
		from: 'pod',
		at: ['spec'],
		read: (_spec, from, graph) =>
			listConfiguredAddresses(graph, from).flatMap(({service: name, port}) =>
				name === null ? [] : {apiVersion: 'v1', kind: 'Service', ...name, port},
			),
		check: edge => (isHeadless(edge.targets[0]!) ? null : checkPort(edge)),
	},

	configRow('ConfigMap', 'configMap'),
	configRow('Secret', 'secret'),
	// A pod runs without these, but the output of its ephemeral containers can quote them.
	{
		...configRow('Secret', 'secret'),
		type: 'debug-secret',
		at: [
			'spec.ephemeralContainers[].envFrom[].secretRef',
			'spec.ephemeralContainers[].env[].valueFrom.secretKeyRef',
		],
	},
	{type: 'pull-secret', from: 'pod', at: ['spec.imagePullSecrets[]'], read: named('Secret')},
	{
		type: 'service-account',
		from: 'pod',
		at: ['spec'],
		read: spec =>
			named('ServiceAccount')({
				name: textAt(spec, 'serviceAccountName') ?? textAt(spec, 'serviceAccount') ?? 'default',
			}),
	},
	{
		type: 'node',
		from: 'pod',
		at: ['spec'],
		read: named('Node', 'nodeName'),
		check({targets}) {
			const ready = findCondition(targets[0], 'Ready');
			return ready === null || hasStatus(ready, 'True') ? null : 'not-ready';
		},
	},
	{type: 'subject', from: binding, at: ['subjects[]'], read: named('ServiceAccount')},
	{
		type: 'role',
		from: binding,
		at: ['roleRef'],
		read: source => named(textAt(source, 'kind') ?? 'Role', 'name', 'rbac.authorization.k8s.io/v1')(source),
	},

	{
		type: 'claim',
		from: 'pod',
		at: ['spec.volumes[].persistentVolumeClaim'],
		read: named('PersistentVolumeClaim', 'claimName'),
		check: ({targets}) => ((textAt(targets[0], 'status.phase') ?? 'Bound') === 'Bound' ? null : 'unbound'),
	},
	{type: 'volume', from: claim, at: ['spec'], read: named('PersistentVolume', 'volumeName')},
	{
		type: 'storage-class',
		from: claim,
		at: ['spec'],
		read: named('StorageClass', 'storageClassName', 'storage.k8s.io/v1'),
	},

	{
		type: 'controls',
		from: /^(?:HorizontalPodAutoscaler\.autoscaling|ScaledObject\.keda\.sh)$/u,
		at: ['spec.scaleTargetRef'],
		read: readTypedReference,
		mayChange: replicas,
	},
	{type: 'controls', from: rollout, at: ['spec.workloadRef'], read: readTypedReference, mayChange: replicas},
	{
		type: 'controls',
		from: rollout,
		at: ['spec.strategy.blueGreen', 'spec.strategy.canary', 'spec.strategy.canary.pingPong'],
		read: source =>
			['active', 'preview', 'stable', 'canary', 'ping', 'pong'].flatMap(
				role => named('Service', `${role}Service`)(source) ?? [],
			),
		mayChange: [
			['spec', 'selector', 'rollouts-pod-template-hash'],
			['metadata', 'annotations', 'argo-rollouts.argoproj.io/managed-by-rollouts'],
		],
	},
	{
		type: 'controls',
		from: rollout,
		at: [
			'spec.strategy.canary.trafficRouting.istio.virtualService',
			'spec.strategy.canary.trafficRouting.istio.virtualServices[]',
		],
		read(source) {
			const [name = '', namespace] = (textAt(source, 'name') ?? '').split('.');
			const target = {apiVersion: 'networking.istio.io/v1', kind: 'VirtualService', name};
			return name === '' ? null : {...target, ...(namespace !== undefined && {namespace})};
		},
		mayChange: istioProtocols.map(protocol => ['spec', protocol, '*', 'route', '*', 'weight']),
	},
	{type: 'controls', from: canary, at: ['spec.targetRef'], read: readTypedReference, mayChange: replicas},
	{
		type: 'controls',
		from: canary,
		at: ['spec'],
		read: spec => named('Service')({name: textAt(spec, 'service.name') ?? textAt(spec, 'targetRef.name')}),
		mayChange: [
			['spec', 'selector'],
			['spec', 'ports'],
		],
	},
	{
		type: 'produces',
		from: /^ExternalSecret\.external-secrets\.io$/u,
		at: ['spec'],
		read: (spec, from) => named('Secret')({name: textAt(spec, 'target.name') ?? getName(from)}),
		mayChange: [['data']],
	},
	{
		type: 'produces',
		from: /^SealedSecret\.bitnami\.com$/u,
		at: ['metadata'],
		read: (_metadata, from) => named('Secret')({name: getName(from)}),
		mayChange: [['data']],
	},
	{
		type: 'produces',
		from: /^Certificate\.cert-manager\.io$/u,
		at: ['spec'],
		read: named('Secret', 'secretName'),
		mayChange: [['data']],
	},
];
