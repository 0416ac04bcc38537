import {describe, expect, it} from 'vitest';
import {apiDefaultNormalizer} from '../../../source/drift/normalize/server-fields.ts';
import {defaultedFieldNames} from '../../../source/drift/schema/defaults.ts';
import {hasSchemaField} from '../../../source/drift/schema/lookup.ts';
import {wording} from '../../support/wording.ts';
import {runNormalizer, type NormalizerCase} from './run-normalizer.ts';

const container = ['spec', 'template', 'spec', 'containers', 0];
const deployment = 'apps/v1 Deployment';
const service = 'v1 Service';
const webhook = {
	of: 'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration',
	beta: 'admissionregistration.k8s.io/v1beta1 ValidatingWebhookConfiguration',
};

const image = (name: string): Pick<NormalizerCase, 'both'> => ({
	both: {spec: {template: {spec: {containers: [{name: 'a', image: name}]}}}},
});

it.each<[string, NormalizerCase]>([
	['progressDeadlineSeconds', {of: deployment, at: ['spec', 'progressDeadlineSeconds'], live: 600}],
	[
		'dnsPolicy in a CronJob',
		{
			of: 'batch/v1 CronJob',
			at: ['spec', 'jobTemplate', 'spec', 'template', 'spec', 'dnsPolicy'],
			live: 'ClusterFirst',
		},
	],
	[
		'a field set to an empty string',
		{of: deployment, at: [...container, 'terminationMessagePath'], stored: '', live: '/dev/termination-log'},
	],
	[
		'a field set to zero',
		{of: deployment, at: [...container, 'livenessProbe', 'timeoutSeconds'], stored: 0, live: 1},
	],
	['a field set to null', {of: deployment, at: ['spec', 'revisionHistoryLimit'], stored: null, live: 10}],
	['a field owned by Helm', {of: deployment, at: ['spec', 'replicas'], live: 1, heldBy: 'helm/Update'}],
	[
		'a field owned by another manager',
		{of: deployment, at: ['spec', 'replicas'], live: 1, heldBy: 'kubectl-edit/Update'},
	],
	[
		'a Deployment strategy',
		{
			of: deployment,
			at: ['spec', 'strategy'],
			live: {type: 'RollingUpdate', rollingUpdate: {maxSurge: '25%', maxUnavailable: '25%'}},
		},
	],
	[
		'rollingUpdate',
		{
			of: deployment,
			at: ['spec', 'strategy', 'rollingUpdate'],
			both: {spec: {strategy: {type: 'RollingUpdate'}}},
			live: {maxSurge: '25%', maxUnavailable: '25%'},
		},
	],
	[
		'maxUnavailable when only maxSurge is set',
		{
			of: deployment,
			at: ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable'],
			both: {spec: {strategy: {rollingUpdate: {maxSurge: 1}}}},
			live: '25%',
		},
	],
	[
		'updateStrategy on an older API server',
		{
			of: 'apps/v1 StatefulSet',
			at: ['spec', 'updateStrategy'],
			live: {type: 'RollingUpdate', rollingUpdate: {partition: 0}},
		},
	],
	['the pod securityContext', {of: deployment, at: ['spec', 'template', 'spec', 'securityContext'], live: {}}],
	[
		'a volume without a source',
		{of: 'v1 Pod', at: ['spec', 'volumes', 0, 'emptyDir'], both: {spec: {volumes: [{name: 'a'}]}}, live: {}},
	],
	['the defaultMode of a volume', {of: 'v1 Pod', at: ['spec', 'volumes', 0, 'configMap', 'defaultMode'], live: 420}],
	[
		'imagePullPolicy with a tagged image',
		{
			of: deployment,
			at: [...container, 'imagePullPolicy'],
			...image('registry:5000/web:1.0'),
			live: 'IfNotPresent',
		},
	],
	[
		'imagePullPolicy with an image digest',
		{
			of: deployment,
			at: [...container, 'imagePullPolicy'],
			...image('registry:5000/web@sha256:0a'),
			live: 'IfNotPresent',
		},
	],
	[
		'imagePullPolicy with an untagged image',
		{of: deployment, at: [...container, 'imagePullPolicy'], ...image('registry:5000/web'), live: 'Always'},
	],
	[
		'imagePullPolicy with the latest tag',
		{of: deployment, at: [...container, 'imagePullPolicy'], ...image('web:latest'), live: 'Always'},
	],
	[
		'imagePullPolicy left over from an earlier image',
		{
			of: deployment,
			at: [...container, 'imagePullPolicy'],
			...image('web:1.0'),
			live: 'Always',
			heldBy: 'helm/Update',
		},
	],
	[
		'the deprecated serviceAccount alias',
		{
			of: deployment,
			at: ['spec', 'template', 'spec', 'serviceAccount'],
			both: {spec: {template: {spec: {serviceAccountName: 'web'}}}},
			live: 'web',
		},
	],
	[
		'hostPort with hostNetwork',
		{
			of: deployment,
			at: [...container, 'ports', 0, 'hostPort'],
			both: {spec: {template: {spec: {hostNetwork: true, containers: [{ports: [{containerPort: 80}]}]}}}},
			live: 80,
		},
	],
	[
		'Pod requests copied from limits',
		{
			of: 'v1 Pod',
			at: ['spec', 'containers', 0, 'resources', 'requests'],
			both: {spec: {containers: [{resources: {limits: {cpu: 1, memory: '1Gi'}}}]}},
			live: {cpu: '1', memory: '1Gi'},
		},
	],
	[
		'a single Pod request copied from its limit',
		{
			of: 'v1 Pod',
			at: ['spec', 'containers', 0, 'resources', 'requests', 'cpu'],
			both: {spec: {containers: [{resources: {limits: {cpu: '1000m'}, requests: {memory: '1Gi'}}}]}},
			live: '1',
		},
	],
	[
		'targetPort',
		{of: service, at: ['spec', 'ports', 0, 'targetPort'], both: {spec: {ports: [{port: 80}]}}, live: 80},
	],
	['the Service type', {of: service, at: ['spec', 'type'], live: 'ClusterIP'}],
	[
		'externalTrafficPolicy',
		{of: service, at: ['spec', 'externalTrafficPolicy'], both: {spec: {type: 'NodePort'}}, live: 'Cluster'},
	],
	[
		'the session affinity timeout',
		{
			of: service,
			at: ['spec', 'sessionAffinityConfig'],
			both: {spec: {sessionAffinity: 'ClientIP'}},
			live: {clientIP: {timeoutSeconds: 10_800}},
		},
	],
	[
		'clusterIPs of a headless Service',
		{of: service, at: ['spec', 'clusterIPs'], both: {spec: {clusterIP: 'None'}}, live: ['None']},
	],
	[
		'policyTypes with egress rules',
		{
			of: 'networking.k8s.io/v1 NetworkPolicy',
			at: ['spec', 'policyTypes'],
			both: {spec: {egress: [{}]}},
			live: ['Ingress', 'Egress'],
		},
	],
	[
		'policyTypes without egress rules',
		{
			of: 'networking.k8s.io/v1 NetworkPolicy',
			at: ['spec', 'policyTypes'],
			both: {spec: {egress: []}},
			live: ['Ingress'],
		},
	],
	['Job completions', {of: 'batch/v1 Job', at: ['spec', 'completions'], live: 1}],
	[
		'backoffLimit with backoffLimitPerIndex',
		{
			of: 'batch/v1 Job',
			at: ['spec', 'backoffLimit'],
			both: {spec: {backoffLimitPerIndex: 1}},
			live: 2_147_483_647,
		},
	],
	[
		'metrics',
		{
			of: 'autoscaling/v2 HorizontalPodAutoscaler',
			at: ['spec', 'metrics'],
			live: [{type: 'Resource', resource: {name: 'cpu', target: {type: 'Utilization', averageUtilization: 80}}}],
		},
	],
	[
		'autoscaler scaleUp behavior',
		{
			of: 'autoscaling/v2 HorizontalPodAutoscaler',
			at: ['spec', 'behavior', 'scaleUp'],
			both: {spec: {behavior: {scaleDown: {}}}},
			live: {
				stabilizationWindowSeconds: 0,
				selectPolicy: 'Max',
				policies: [
					{type: 'Pods', value: 4, periodSeconds: 15},
					{type: 'Percent', value: 100, periodSeconds: 15},
				],
			},
		},
	],
	[
		'autoscaler scaleDown policies',
		{
			of: 'autoscaling/v2 HorizontalPodAutoscaler',
			at: ['spec', 'behavior', 'scaleDown', 'policies'],
			live: [{type: 'Percent', value: 100, periodSeconds: 15}],
		},
	],
	[
		'a LimitRange limit copied from max',
		{
			of: 'v1 LimitRange',
			at: ['spec', 'limits', 0, 'default', 'cpu'],
			both: {spec: {limits: [{type: 'Container', max: {cpu: 2}, default: {memory: '1Gi'}}]}},
			live: '2',
		},
	],
	[
		'a LimitRange request copied from min',
		{
			of: 'v1 LimitRange',
			at: ['spec', 'limits', 0, 'defaultRequest'],
			both: {spec: {limits: [{type: 'Container', min: {cpu: '100m'}}]}},
			live: {cpu: '100m'},
		},
	],
	[
		'dataSourceRef copied from dataSource',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['spec', 'dataSourceRef'],
			both: {spec: {dataSource: {kind: 'PersistentVolumeClaim', name: 'a'}}},
			live: {apiGroup: null, kind: 'PersistentVolumeClaim', name: 'a'},
		},
	],
	['the webhook timeout', {of: webhook.of, at: ['webhooks', 0, 'timeoutSeconds'], live: 10}],
	['the scope of a webhook', {of: webhook.of, at: ['webhooks', 0, 'rules', 0, 'scope'], live: '*'}],
	['the webhook namespaceSelector', {of: webhook.of, at: ['webhooks', 0, 'namespaceSelector'], live: {}}],
	['the v1beta1 webhook timeout', {of: webhook.beta, at: ['webhooks', 0, 'timeoutSeconds'], live: 30}],
	[
		'v1beta1 admissionReviewVersions',
		{of: webhook.beta, at: ['webhooks', 0, 'admissionReviewVersions'], live: ['v1beta1']},
	],
	[
		'the singular name of a CRD',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['spec', 'names', 'singular'],
			both: {spec: {names: {kind: 'Widget'}}},
			live: 'widget',
		},
	],
	[
		'the apiGroup of a User subject',
		{
			of: 'rbac.authorization.k8s.io/v1 RoleBinding',
			at: ['subjects', 0, 'apiGroup'],
			both: {subjects: [{kind: 'User', name: 'a'}]},
			live: 'rbac.authorization.k8s.io',
		},
	],
	['the Secret type', {of: 'v1 Secret', at: ['type'], stored: '', live: 'Opaque'}],
	[
		'pathType in a v1beta1 Ingress',
		{
			of: 'networking.k8s.io/v1beta1 Ingress',
			at: ['spec', 'rules', 0, 'http', 'paths', 0, 'pathType'],
			live: 'ImplementationSpecific',
		},
	],
])('ignores the API default for %s', (_, testCase) => {
	expect(runNormalizer(apiDefaultNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['a custom progressDeadlineSeconds', {of: deployment, at: ['spec', 'progressDeadlineSeconds'], live: 300}],
	['a change from 3 replicas to 1', {of: deployment, at: ['spec', 'replicas'], stored: 3, live: 1}],
	['a change from 0 replicas to 1', {of: deployment, at: ['spec', 'replicas'], stored: 0, live: 1}],
	['a removed field', {of: deployment, at: ['spec', 'replicas'], stored: 1}],
	[
		'a strategy with a custom maxSurge',
		{
			of: deployment,
			at: ['spec', 'strategy'],
			live: {type: 'RollingUpdate', rollingUpdate: {maxSurge: '50%', maxUnavailable: '25%'}},
		},
	],
	['the Recreate strategy', {of: deployment, at: ['spec', 'strategy'], live: {type: 'Recreate'}}],
	[
		'rollingUpdate in a Recreate strategy',
		{
			of: deployment,
			at: ['spec', 'strategy', 'rollingUpdate'],
			both: {spec: {strategy: {type: 'Recreate'}}},
			live: {maxSurge: '25%', maxUnavailable: '25%'},
		},
	],
	[
		'a non-empty securityContext',
		{of: deployment, at: ['spec', 'template', 'spec', 'securityContext'], live: {runAsUser: 0}},
	],
	['a container securityContext', {of: deployment, at: [...container, 'securityContext'], live: {}}],
	[
		'an added probe with default settings',
		{
			of: deployment,
			at: [...container, 'livenessProbe'],
			live: {
				timeoutSeconds: 1,
				periodSeconds: 10,
				successThreshold: 1,
				failureThreshold: 3,
				httpGet: {path: '/', scheme: 'HTTP', port: 80},
			},
		},
	],
	[
		'emptyDir on a hostPath volume',
		{
			of: 'v1 Pod',
			at: ['spec', 'volumes', 0, 'emptyDir'],
			both: {spec: {volumes: [{name: 'a', hostPath: {path: '/'}}]}},
			live: {},
		},
	],
	[
		'a memory-backed emptyDir',
		{
			of: 'v1 Pod',
			at: ['spec', 'volumes', 0, 'emptyDir'],
			both: {spec: {volumes: [{name: 'a'}]}},
			live: {medium: 'Memory'},
		},
	],
	[
		'a manually set imagePullPolicy',
		{
			of: deployment,
			at: [...container, 'imagePullPolicy'],
			...image('web:1.0'),
			live: 'Always',
			heldBy: 'kubectl-edit/Update',
		},
	],
	[
		'imagePullPolicy: Never',
		{
			of: deployment,
			at: [...container, 'imagePullPolicy'],
			...image('web:1.0'),
			live: 'Never',
			heldBy: 'helm/Update',
		},
	],
	[
		'an unowned imagePullPolicy that does not fit the tag',
		{of: deployment, at: [...container, 'imagePullPolicy'], ...image('web:1.0'), live: 'Always'},
	],
	[
		'a serviceAccount that differs from serviceAccountName',
		{
			of: deployment,
			at: ['spec', 'template', 'spec', 'serviceAccount'],
			both: {spec: {template: {spec: {serviceAccountName: 'web'}}}},
			live: 'admin',
		},
	],
	[
		'hostPort without hostNetwork',
		{
			of: deployment,
			at: [...container, 'ports', 0, 'hostPort'],
			both: {spec: {template: {spec: {containers: [{ports: [{containerPort: 80}]}]}}}},
			live: 80,
		},
	],
	[
		'requests in a pod template',
		{
			of: deployment,
			at: [...container, 'resources', 'requests'],
			both: {spec: {template: {spec: {containers: [{resources: {limits: {cpu: '1'}}}]}}}},
			live: {cpu: '1'},
		},
	],
	[
		'a Pod request above its limit',
		{
			of: 'v1 Pod',
			at: ['spec', 'containers', 0, 'resources', 'requests'],
			both: {spec: {containers: [{resources: {limits: {cpu: '1'}}}]}},
			live: {cpu: '2'},
		},
	],
	[
		'enableServiceLinks in a pod template',
		{of: deployment, at: ['spec', 'template', 'spec', 'enableServiceLinks'], live: true},
	],
	[
		'a custom targetPort',
		{of: service, at: ['spec', 'ports', 0, 'targetPort'], both: {spec: {ports: [{port: 80}]}}, live: 8080},
	],
	['type: NodePort', {of: service, at: ['spec', 'type'], live: 'NodePort'}],
	[
		'externalTrafficPolicy on a ClusterIP Service',
		{of: service, at: ['spec', 'externalTrafficPolicy'], live: 'Cluster'},
	],
	[
		'an added Egress policy type',
		{of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'policyTypes'], live: ['Ingress', 'Egress']},
	],
	[
		'a removed Egress policy type',
		{
			of: 'networking.k8s.io/v1 NetworkPolicy',
			at: ['spec', 'policyTypes'],
			stored: ['Ingress', 'Egress'],
			live: ['Ingress'],
		},
	],
	[
		'completions of a parallel Job',
		{of: 'batch/v1 Job', at: ['spec', 'completions'], both: {spec: {parallelism: 2}}, live: 1},
	],
	[
		'a resource added to an autoscaler metric',
		{of: 'autoscaling/v2 HorizontalPodAutoscaler', at: ['spec', 'metrics', 0, 'resource'], live: {name: 'cpu'}},
	],
	[
		'a scaleDown stabilization window of zero',
		{
			of: 'autoscaling/v2 HorizontalPodAutoscaler',
			at: ['spec', 'behavior', 'scaleDown', 'stabilizationWindowSeconds'],
			live: 0,
		},
	],
	[
		'a LimitRange limit for PVCs',
		{
			of: 'v1 LimitRange',
			at: ['spec', 'limits', 0, 'default', 'storage'],
			both: {spec: {limits: [{type: 'PersistentVolumeClaim', max: {storage: '1Gi'}}]}},
			live: '1Gi',
		},
	],
	[
		'a non-empty namespaceSelector',
		{of: webhook.of, at: ['webhooks', 0, 'namespaceSelector'], live: {matchLabels: {a: 'b'}}},
	],
	['failurePolicy: Ignore on a v1 webhook', {of: webhook.of, at: ['webhooks', 0, 'failurePolicy'], live: 'Ignore'}],
	[
		'the apiGroup of a ServiceAccount subject',
		{
			of: 'rbac.authorization.k8s.io/v1 RoleBinding',
			at: ['subjects', 0, 'apiGroup'],
			both: {subjects: [{kind: 'ServiceAccount', name: 'a'}]},
			live: 'rbac.authorization.k8s.io',
		},
	],
	['the TLS Secret type', {of: 'v1 Secret', at: ['type'], live: 'kubernetes.io/tls'}],
	['ConfigMap data', {of: 'v1 ConfigMap', at: ['data', 'replicas'], live: '1'}],
	['a label', {of: deployment, at: ['metadata', 'labels', 'type'], live: 'ClusterIP'}],
	['a custom resource field', {of: 'example.com/v1 Deployment', at: ['spec', 'replicas'], live: 1}],
	[
		'a field without a default',
		{of: deployment, at: ['spec', 'template', 'spec', 'automountServiceAccountToken'], live: true},
	],
	['an added container', {of: deployment, at: ['spec', 'template', 'spec', 'containers', 1], live: {name: 'b'}}],
])('does not treat %s as an API default', (_, testCase) => {
	expect(runNormalizer(apiDefaultNormalizer, testCase)).toBeNull();
});

describe('API defaults table', () => {
	it.each(defaultedFieldNames.map(name => [name]))('finds %s in the schema', name => {
		const [type = '', field = ''] = name.split('.');
		// The exception belongs to autoscaling/v1, which the schema does not cover.
		expect(
			hasSchemaField(type, field) || name === 'HorizontalPodAutoscalerSpec.targetCPUUtilizationPercentage',
		).toBe(true);
	});
});
