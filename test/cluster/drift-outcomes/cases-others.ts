/** Drift cases for Services, HPAs, PDBs, RBAC, Ingresses, PVCs and a custom resource. */
import type {JsonValue} from '../../../source/shared/json.ts';
import {commandCase, difference, editCase, named, resource, type Document, type DriftCase} from './case.ts';

type Parts = Readonly<Record<string, JsonValue>>;

/** A CRD with a schemaless spec, shared by all tests. */
export const gadgetDefinition = {
	apiVersion: 'apiextensions.k8s.io/v1',
	kind: 'CustomResourceDefinition',
	metadata: {name: 'gadgets.outcomes.example.test'},
	spec: {
		group: 'outcomes.example.test',
		scope: 'Namespaced',
		names: {plural: 'gadgets', singular: 'gadget', kind: 'Gadget'},
		versions: [
			{
				name: 'v1',
				served: true,
				storage: true,
				schema: {
					openAPIV3Schema: {
						type: 'object',
						properties: {spec: {type: 'object', 'x-kubernetes-preserve-unknown-fields': true}},
					},
				},
			},
		],
	},
};

const port = (number: number) =>
	({
		keys: [
			['port', number],
			['protocol', 'TCP'],
		],
	}) as const;

const service = (name: string, spec: Parts): Document =>
	resource('v1', 'Service', name, {spec: {selector: {app: 'web'}, ports: [{port: 80}], ...spec}});

const autoscaler = (name: string, spec: Parts): Document =>
	resource('autoscaling/v2', 'HorizontalPodAutoscaler', name, {
		spec: {scaleTargetRef: {apiVersion: 'apps/v1', kind: 'Deployment', name: 'nothing'}, maxReplicas: 5, ...spec},
	});

const cpu = (percent: number): Parts => ({
	type: 'Resource',
	resource: {name: 'cpu', target: {type: 'Utilization', averageUtilization: percent}},
});

const budget = (name: string): Document =>
	resource('policy/v1', 'PodDisruptionBudget', name, {
		spec: {minAvailable: 1, selector: {matchLabels: {app: 'web'}}},
	});

const gadget = (name: string, spec: Parts): Document => resource('outcomes.example.test/v1', 'Gadget', name, {spec});

export const otherCases: readonly DriftCase[] = [
	editCase(
		service('svc-edited', {
			type: 'ClusterIP',
			ports: [{name: 'http', port: 80, targetPort: 8080}],
			sessionAffinity: 'None',
		}),
		[
			[['spec', 'type'], 'NodePort'],
			[['spec', 'selector', 'app'], 'other'],
			[['spec', 'ports', {keys: [['port', 80]]}, 'targetPort'], 8081],
			[['spec', 'sessionAffinity'], 'ClientIP'],
		],
		{
			differences: [
				difference('changed', 'kubectl-edit', 'spec', 'type'),
				difference('changed', 'kubectl-edit', 'spec', 'selector', 'app'),
				difference('changed', 'kubectl-edit', 'spec', 'ports', port(80), 'targetPort'),
				difference('changed', 'kubectl-edit', 'spec', 'sessionAffinity'),
			],
		},
	),
	editCase(service('svc-selector', {}), [[['spec', 'selector', 'zone'], 'a']]),
	editCase(service('svc-port', {}), [[['spec', 'ports', 0, 'port'], 81]], {
		differences: [
			difference('removed', '*', 'spec', 'ports', port(80)),
			difference('added', 'kubectl-edit', 'spec', 'ports', port(81)),
		],
	}),
	editCase(
		service('svc-named-port', {
			ports: [
				{name: 'http', port: 80},
				{name: 'admin', port: 90},
			],
		}),
		[[['spec', 'ports', {keys: [['name', 'http']]}, 'port'], 81]],
		{
			differences: [
				difference('removed', '*', 'spec', 'ports', port(80)),
				difference('added', 'kubectl-edit', 'spec', 'ports', port(81)),
			],
		},
	),
	editCase(
		service('svc-other-port', {ports: [{name: 'http', port: 80}]}),
		[[['spec', 'ports', 0], {name: 'web', port: 81, protocol: 'TCP'}]],
		{
			differences: [
				difference('removed', '*', 'spec', 'ports', port(80)),
				difference('added', 'kubectl-edit', 'spec', 'ports', port(81)),
			],
		},
	),
	commandCase(
		service('svc-port-added', {ports: [{name: 'http', port: 80}]}),
		async trial => {
			await trial.kubectl([
				'patch',
				'service',
				'svc-port-added',
				'-p',
				'{"spec":{"ports":[{"name":"debug","port":9090}]}}',
			]);
		},
		[difference('added', 'kubectl-patch', 'spec', 'ports', port(9090))],
	),
	commandCase(
		service('svc-deleted', {}),
		async trial => {
			await trial.kubectl(['delete', 'service', 'svc-deleted']);
		},
		[difference('removed', null)],
	),

	editCase(autoscaler('hpa-edited', {minReplicas: 2, metrics: [cpu(80)]}), [
		[['spec', 'minReplicas'], 1],
		[['spec', 'maxReplicas'], 9],
		[['spec', 'metrics', 0, 'resource', 'target', 'averageUtilization'], 50],
	]),
	editCase(
		autoscaler('hpa-crossed', {maxReplicas: 3}),
		[
			[['spec', 'minReplicas'], 4],
			[['spec', 'maxReplicas'], 10],
		],
		{differences: [difference('changed', 'kubectl-edit', 'spec', 'maxReplicas')]},
	),
	editCase(budget('budget-edited'), [[['spec', 'minAvailable'], 2]]),
	editCase(budget('budget-swapped'), [[['spec', 'minAvailable']], [['spec', 'maxUnavailable'], 1]], {
		differences: [difference('removed', 'kubectl-edit', 'spec', 'minAvailable')],
	}),

	editCase(
		resource('v1', 'ServiceAccount', 'account', {
			automountServiceAccountToken: false,
			metadata: {annotations: {role: 'a'}},
		}),
		[[['automountServiceAccountToken'], true], [['metadata', 'annotations', 'role']]],
		{
			differences: [
				difference('changed', 'kubectl-edit', 'automountServiceAccountToken'),
				difference('removed', null, 'metadata', 'annotations', 'role'),
			],
		},
	),
	editCase(
		resource('rbac.authorization.k8s.io/v1', 'Role', 'role', {
			rules: [{apiGroups: [''], resources: ['pods'], verbs: ['get']}],
		}),
		[[['rules', 0, 'verbs', 1], 'delete']],
	),
	commandCase(
		resource('rbac.authorization.k8s.io/v1', 'RoleBinding', 'binding', {
			roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'role'},
			subjects: [{kind: 'ServiceAccount', name: 'account', namespace: 'default'}],
		}),
		async trial => {
			await trial.kubectl([
				'patch',
				'rolebinding',
				'binding',
				'--type=json',
				'-p',
				'[{"op":"replace","path":"/subjects/0/name","value":"someone"}]',
			]);
		},
		[difference('changed', 'kubectl-patch', 'subjects', 0, 'name')],
	),
	editCase(
		resource('networking.k8s.io/v1', 'Ingress', 'route', {
			spec: {
				ingressClassName: 'a',
				tls: [{hosts: ['a.example.test'], secretName: 'tls'}],
				rules: [
					{
						host: 'a.example.test',
						http: {
							paths: [
								{path: '/', pathType: 'Prefix', backend: {service: {name: 'web', port: {number: 80}}}},
							],
						},
					},
				],
			},
		}),
		[
			[['spec', 'ingressClassName'], 'b'],
			[['spec', 'rules', 0, 'host'], 'b.example.test'],
			[['spec', 'rules', 0, 'http', 'paths', 0, 'backend', 'service', 'port', 'number'], 81],
			[['spec', 'tls']],
		],
		{
			differences: [
				difference('changed', 'kubectl-edit', 'spec', 'ingressClassName'),
				difference('changed', 'kubectl-edit', 'spec', 'rules', 0, 'host'),
				difference(
					'changed',
					'kubectl-edit',
					'spec',
					'rules',
					0,
					'http',
					'paths',
					0,
					'backend',
					'service',
					'port',
					'number',
				),
				difference('removed', 'kubectl-edit', 'spec', 'tls'),
			],
		},
	),
	editCase(
		resource('networking.k8s.io/v1', 'NetworkPolicy', 'walls', {
			spec: {
				podSelector: {matchLabels: {app: 'web'}},
				policyTypes: ['Ingress'],
				ingress: [{ports: [{port: 80}]}],
			},
		}),
		[
			[['spec', 'podSelector', 'matchLabels', 'zone'], 'a'],
			[['spec', 'ingress', 0, 'ports', 0, 'port'], 81],
		],
	),
	commandCase(
		resource('v1', 'PersistentVolumeClaim', 'claim', {
			spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}},
			metadata: {labels: {tier: 'data'}},
		}),
		async trial => {
			await trial.kubectl(['label', 'pvc', 'claim', 'tier=other', '--overwrite']);
		},
		[difference('changed', 'kubectl-label', 'metadata', 'labels', 'tier')],
	),

	editCase(
		resource('v1', 'ResourceQuota', 'quota', {
			spec: {hard: {'count/leases.coordination.k8s.io': '50', pods: '500'}},
		}),
		[
			[['spec', 'hard', 'pods'], '400'],
			[['spec', 'hard', 'services'], '90'],
		],
	),

	// The two revisions of this custom resource differ in a scalar and in a list.
	editCase(
		gadget('gadget', {size: 2, color: 'red', gone: 'x', list: ['a'], items: [{name: 'one', value: 1}]}),
		[
			[['spec', 'color'], 'green'],
			[['spec', 'size'], 9],
			[['spec', 'gone']],
			[['spec', 'extra'], 'added'],
			[['spec', 'list', 1], 'b'],
			[['spec', 'items', 0, 'value'], 5],
		],
		{
			first: gadget('gadget', {size: 1, color: 'red', gone: 'x', list: ['z'], items: [{name: 'one', value: 1}]}),
			differences: [
				difference('changed', 'kubectl-edit', 'spec', 'color'),
				difference('changed', 'kubectl-edit', 'spec', 'size'),
				difference('removed', 'kubectl-edit', 'spec', 'gone'),
				difference('added', 'kubectl-edit', 'spec', 'extra'),
				difference('added', 'kubectl-edit', 'spec', 'list', 1),
				difference('changed', 'kubectl-edit', 'spec', 'items', 0, 'value'),
			],
		},
	),
	editCase(gadget('gadget-null', {size: 1, color: null}), [[['spec', 'color'], 'green']]),
	editCase(gadget('gadget-emptied', {box: {a: 1}}), [[['spec', 'box'], {}]], {
		differences: [difference('removed', '*', 'spec', 'box', 'a')],
	}),
	editCase(gadget('gadget-deleted-field', {color: 'red', size: 1}), [[['spec', 'size']]]),
	editCase(gadget('gadget-is-new', {color: 'red'}), [[['spec', 'color'], 'green']], {first: null}),
	commandCase(
		gadget('gadget-gone', {color: 'red'}),
		async trial => {
			await trial.kubectl(['delete', 'gadgets.outcomes.example.test', 'gadget-gone']);
		},
		[difference('removed', null)],
	),
	commandCase(
		gadget('gadget-marks', {color: 'red'}),
		async trial => {
			await trial.kubectl([
				'annotate',
				'gadgets.outcomes.example.test',
				'gadget-marks',
				'meta.helm.sh/release-name=other',
				'--overwrite',
			]);
		},
		[difference('changed', 'kubectl-annotate', 'metadata', 'annotations', 'meta.helm.sh/release-name')],
	),
	commandCase(
		resource('apps/v1', 'Deployment', 'job-like', {
			spec: {
				selector: {matchLabels: {app: 'job-like'}},
				template: {
					metadata: {labels: {app: 'job-like'}},
					spec: {containers: [{name: 'web', image: 'registry.example.test/web:1'}]},
				},
			},
		}),
		async trial => {
			await trial.kubectl([
				'patch',
				'deployment',
				'job-like',
				'--type=json',
				'-p',
				'[{"op":"add","path":"/spec/template/spec/containers/-","value":{"name":"sidecar","image":"registry.example.test/sidecar:1"}}]',
			]);
		},
		[difference('added', 'kubectl-patch', 'spec', 'template', 'spec', 'containers', named('sidecar'))],
	),
];
