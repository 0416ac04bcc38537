/** A small valid resource of each kind, and the changes that keep it valid. */
import {listOf, oneOf, together, when, type Mutation} from './mutations.ts';
import {getAt, type Fields, type Resource} from './objects.ts';
import {createPodTemplate, listPodMutations} from './pod-template.ts';

type KindDefinition = {
	/** `GROUP` stands for the API group of the case's CRD. */
	readonly apiVersion: string;
	readonly body: Fields;
	readonly mutations: readonly Mutation[];
	/** Changes that the API server accepts only if the resource is recreated. */
	readonly immutable?: readonly Mutation[];
};

const workload = (app: string, spec: Fields): Fields => ({
	spec: {...spec, selector: {matchLabels: {app}}, template: createPodTemplate(app)},
});

const selectorChanges = [
	// The running pods still match.
	oneOf('spec.selector.matchLabels.part', 'shop'),
	together(oneOf('spec.selector.matchLabels.tier', 'front'), oneOf('spec.template.metadata.labels.tier', 'front')),
];

/** Repeats the mutations of a workload's own fields, which those of its pod template would otherwise outnumber. */
const withPodMutations = (template: string, ...own: readonly Mutation[]): readonly Mutation[] => [
	...listPodMutations(template),
	...own,
	...own,
	...own,
];

const replicas = oneOf('spec.replicas', 1, 2, 3, undefined);

const servicePorts = [
	{name: 'http', port: 80, targetPort: 8080},
	{name: 'metrics', port: 9090, targetPort: 9090},
	{name: 'http', port: 80, targetPort: 'http'},
	{name: 'metrics', port: 9091, targetPort: 9090},
	{name: 'dns', port: 53, targetPort: 5353, protocol: 'UDP'},
];

const ingressPaths = ['/', '/api', '/static', '/admin'].map(path => ({
	path,
	pathType: 'Prefix',
	backend: {service: {name: 'web', port: {number: 80}}},
}));

const peers = [
	{podSelector: {matchLabels: {app: 'client'}}},
	{namespaceSelector: {matchLabels: {team: 'a'}}},
	{ipBlock: {cidr: '192.0.2.0/24'}},
];

const rules = ['pods', 'services', 'configmaps'].map(name => ({
	apiGroups: [''],
	resources: [name],
	verbs: ['get', 'list'],
}));
const subjects = ['ada', 'bo', 'cy'].map(name => ({apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name}));
const pullSecrets = ['first', 'second', 'third'].map(name => ({name}));

const metrics = ['cpu', 'memory'].map(name => ({
	type: 'Resource',
	resource: {name, target: {type: 'Utilization', averageUtilization: 80}},
}));

const routes = [
	{name: 'a', weight: 1},
	{name: 'b', weight: 2},
	{name: 'b', weight: 5},
	{name: 'c', weight: 3},
];

const text = {type: 'string'};
const integer = {type: 'integer'};

const widgetSchema = (properties: Fields): Fields => ({
	openAPIV3Schema: {
		type: 'object',
		properties: {
			spec: {
				type: 'object',
				properties: {
					size: integer,
					tags: {type: 'array', items: text},
					routes: {type: 'array', items: {type: 'object', properties: {name: text, weight: integer}}},
					...properties,
				},
			},
		},
	},
});

const limits = {type: 'object', properties: {rate: integer, burst: integer}};
const schemaFields = 'spec.versions.0.schema.openAPIV3Schema.properties.spec.properties';

const addVersion = (storage: boolean, properties: Fields): Mutation =>
	when(
		crd => getAt(crd, 'spec.versions.1') === undefined,
		together(
			oneOf('spec.versions.0.storage', !storage),
			oneOf('spec.versions.1', {name: 'v1beta1', served: true, storage, schema: widgetSchema(properties)}),
		),
	);

export const kinds = {
	Deployment: {
		apiVersion: 'apps/v1',
		body: workload('deployment', {}),
		mutations: withPodMutations(
			'spec.template',
			replicas,
			oneOf(
				'spec.strategy',
				{type: 'Recreate'},
				{type: 'RollingUpdate', rollingUpdate: {maxSurge: 2}},
				undefined,
			),
			oneOf('spec.revisionHistoryLimit', 3, 5, undefined),
		),
		immutable: selectorChanges,
	},
	StatefulSet: {
		apiVersion: 'apps/v1',
		body: workload('statefulset', {replicas: 2, serviceName: 'web'}),
		mutations: withPodMutations(
			'spec.template',
			replicas,
			oneOf(
				'spec.updateStrategy',
				{type: 'OnDelete'},
				{type: 'RollingUpdate', rollingUpdate: {partition: 1}},
				undefined,
			),
		),
		immutable: [
			...selectorChanges,
			oneOf('spec.serviceName', 'peers'),
			oneOf('spec.podManagementPolicy', 'Parallel'),
		],
	},
	DaemonSet: {
		apiVersion: 'apps/v1',
		body: workload('daemonset', {}),
		mutations: withPodMutations(
			'spec.template',
			oneOf(
				'spec.updateStrategy',
				{type: 'OnDelete'},
				{type: 'RollingUpdate', rollingUpdate: {maxUnavailable: 2}},
				undefined,
			),
		),
		immutable: selectorChanges,
	},
	CronJob: {
		apiVersion: 'batch/v1',
		body: {
			// Neither schedule is ever due.
			spec: {
				schedule: '0 0 30 2 *',
				jobTemplate: {spec: {template: createPodTemplate('cronjob', {restartPolicy: 'Never'})}},
			},
		},
		mutations: withPodMutations(
			'spec.jobTemplate.spec.template',
			oneOf('spec.schedule', '0 0 30 2 *', '0 0 31 4 *'),
			oneOf('spec.suspend', true, undefined),
			oneOf('spec.concurrencyPolicy', 'Forbid', 'Replace', undefined),
		),
	},
	Job: {
		apiVersion: 'batch/v1',
		body: {spec: {backoffLimit: 2, template: createPodTemplate('job', {restartPolicy: 'Never'})}},
		mutations: [
			oneOf('spec.backoffLimit', 2, 4),
			oneOf('spec.activeDeadlineSeconds', 3600, 7200, undefined),
			oneOf('spec.ttlSecondsAfterFinished', 3600, 7200, undefined),
		],
		immutable: listPodMutations('spec.template'),
	},
	Service: {
		apiVersion: 'v1',
		body: {spec: {selector: {app: 'deployment'}, ports: servicePorts.slice(0, 2)}},
		mutations: [
			...listOf('spec.ports', servicePorts),
			oneOf('spec.type', 'NodePort', undefined),
			oneOf('spec.type', 'NodePort', 'ClusterIP'),
			oneOf('spec.sessionAffinity', 'ClientIP', undefined),
			oneOf('spec.selector.part', 'shop', undefined),
		],
		immutable: [together(oneOf('spec.type', 'ClusterIP'), oneOf('spec.clusterIP', 'None'))],
	},
	ConfigMap: {
		apiVersion: 'v1',
		body: {data: {region: 'west', 'app.conf': 'workers = 2\ncache = on\n'}},
		mutations: [
			oneOf('data.region', 'west', 'east', undefined),
			oneOf(['data', 'app.conf'], 'workers = 2\ncache = on\n', 'workers = 4\ncache = on\n'),
			oneOf('data.banner', 'hello', '', undefined),
		],
	},
	Secret: {
		apiVersion: 'v1',
		body: {data: {user: btoa('shop'), host: btoa('db')}},
		mutations: [
			oneOf('data.user', btoa('shop'), btoa('admin'), undefined),
			oneOf('data.token', btoa('first-token'), btoa('second-token'), undefined),
			// Only a manifest has stringData.
			when(({metadata}) => metadata.uid === undefined, oneOf('stringData.mode', 'read', 'write', undefined)),
		],
		immutable: [oneOf('type', 'example.test/login')],
	},
	Ingress: {
		apiVersion: 'networking.k8s.io/v1',
		body: {spec: {rules: [{host: 'shop.example.test', http: {paths: ingressPaths.slice(0, 3)}}]}},
		mutations: [
			...listOf('spec.rules.0.http.paths', ingressPaths),
			oneOf('spec.rules.0.http.paths.0.backend.service.port', {number: 80}, {name: 'http'}),
			oneOf('spec.rules.0.host', 'shop.example.test', 'store.example.test'),
			oneOf('spec.tls', [{hosts: ['shop.example.test'], secretName: 'tls'}], undefined),
			oneOf('spec.ingressClassName', 'public', 'internal', undefined),
		],
	},
	NetworkPolicy: {
		apiVersion: 'networking.k8s.io/v1',
		body: {spec: {podSelector: {}, ingress: [{from: peers.slice(0, 2), ports: [{port: 8080}]}]}},
		mutations: [
			...listOf('spec.ingress.0.from', peers),
			...listOf('spec.ingress.0.ports', [{port: 8080}, {port: 9090}, {port: 53, protocol: 'UDP'}]),
			oneOf('spec.podSelector.matchLabels', {app: 'deployment'}, {part: 'shop'}, undefined),
			oneOf('spec.policyTypes', ['Ingress', 'Egress'], undefined),
		],
	},
	Role: {
		apiVersion: 'rbac.authorization.k8s.io/v1',
		body: {rules: rules.slice(0, 2)},
		mutations: [...listOf('rules', rules), ...listOf('rules.0.verbs', ['get', 'list', 'watch', 'delete'])],
	},
	RoleBinding: {
		apiVersion: 'rbac.authorization.k8s.io/v1',
		body: {
			roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'web'},
			subjects: subjects.slice(0, 2),
		},
		mutations: listOf('subjects', subjects),
		immutable: [oneOf('roleRef.name', 'reader')],
	},
	ServiceAccount: {
		apiVersion: 'v1',
		body: {imagePullSecrets: pullSecrets.slice(0, 2)},
		mutations: [
			...listOf('imagePullSecrets', pullSecrets),
			oneOf('automountServiceAccountToken', true, false, undefined),
		],
	},
	PodDisruptionBudget: {
		apiVersion: 'policy/v1',
		body: {spec: {maxUnavailable: 1, selector: {matchLabels: {app: 'deployment'}}}},
		mutations: [
			together(oneOf('spec.maxUnavailable', undefined), oneOf('spec.minAvailable', 1, '50%')),
			together(oneOf('spec.minAvailable', undefined), oneOf('spec.maxUnavailable', 1, '50%')),
			oneOf('spec.selector.matchExpressions', [{key: 'part', operator: 'Exists'}], undefined),
			oneOf('spec.unhealthyPodEvictionPolicy', 'AlwaysAllow', undefined),
		],
	},
	HorizontalPodAutoscaler: {
		apiVersion: 'autoscaling/v2',
		body: {
			// The target does not exist, so that nothing scales while a case runs.
			spec: {
				scaleTargetRef: {apiVersion: 'apps/v1', kind: 'Deployment', name: 'worker'},
				maxReplicas: 4,
				metrics,
			},
		},
		mutations: [
			...listOf('spec.metrics', metrics),
			oneOf(
				'spec.metrics.0.resource.target',
				{type: 'Utilization', averageUtilization: 50},
				{type: 'AverageValue', averageValue: '2'},
			),
			oneOf('spec.minReplicas', 2, 3, undefined),
			oneOf('spec.maxReplicas', 4, 8),
		],
	},
	PersistentVolumeClaim: {
		apiVersion: 'v1',
		body: {spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}}},
		// The spec of an unbound claim cannot change.
		mutations: [],
		immutable: [oneOf('spec.accessModes', ['ReadWriteMany'])],
	},
	Widget: {
		apiVersion: 'GROUP/v1',
		body: {spec: {size: 1, tags: ['red', 'round'], routes: routes.slice(0, 2)}},
		mutations: [
			...listOf('spec.tags', ['red', 'round', 'heavy']),
			...listOf('spec.routes', routes),
			oneOf('spec.size', 1, 2, undefined),
		],
	},
	CustomResourceDefinition: {
		apiVersion: 'apiextensions.k8s.io/v1',
		body: {
			spec: {
				group: 'GROUP',
				scope: 'Namespaced',
				names: {kind: 'Widget', listKind: 'WidgetList', plural: 'widgets', singular: 'widget'},
				versions: [{name: 'v1', served: true, storage: true, schema: widgetSchema({color: text, limits})}],
			},
		},
		mutations: [
			oneOf(`${schemaFields}.color`, {...text, enum: ['red', 'green']}, {...text, maxLength: 20}, undefined),
			oneOf(`${schemaFields}.limits.properties.burst`, integer, undefined),
			oneOf(`${schemaFields}.note`, text, {...text, default: 'none'}, undefined),
			...listOf('spec.names.categories', ['shop', 'parts']),
			addVersion(false, {}),
			addVersion(true, {color: text, limits}),
			addVersion(true, {limits}),
		],
	},
} satisfies Record<string, KindDefinition>;

export type Kind = keyof typeof kinds;

const metadataMutations = [
	oneOf('metadata.labels.team', 'shop', 'search'),
	oneOf(['metadata', 'annotations', 'example.test/note'], 'first', 'second', undefined),
];

const getDefinition = ({kind}: Resource): KindDefinition => kinds[kind as Kind];

export const listMutations = (resource: Resource): readonly Mutation[] => [
	...getDefinition(resource).mutations,
	...metadataMutations,
];

export const listImmutableMutations = (resource: Resource): readonly Mutation[] =>
	getDefinition(resource).immutable ?? [];

/** CRDs are cluster-wide, so each case has an API group of its own. */
export function createResource(kind: Kind, group: string): Resource {
	const {apiVersion, body} = kinds[kind];
	const name = kind === 'CustomResourceDefinition' ? 'widgets.GROUP' : 'web';
	const resource = {apiVersion, kind, metadata: {name, labels: {team: 'shop'}}, ...body};
	return JSON.parse(JSON.stringify(resource).replaceAll('GROUP', group)) as Resource;
}
