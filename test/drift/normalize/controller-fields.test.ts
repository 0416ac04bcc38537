import {expect, it} from 'vitest';
import {
	admissionMutationNormalizer,
	aggregatedRulesNormalizer,
	autoscaledReplicasNormalizer,
	caBundleNormalizer,
	controlledFieldNormalizer,
	controllerAnnotationsNormalizer,
	lastAppliedNormalizer,
	podAdmissionNormalizer,
	tokenSecretsNormalizer,
} from '../../../source/drift/normalize/controller-fields.ts';
import {indexAutoscalers} from '../../../source/drift/related-objects.ts';
import {wording} from '../../support/wording.ts';
import {runNormalizer, type NormalizerCase} from './run-normalizer.ts';

const of = 'rbac.authorization.k8s.io/v1 ClusterRole';
const rule = {aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: 'b'}}]}};

it.each<[string, NormalizerCase]>([
	['added rules', {of, at: ['rules'], both: rule, live: [{verbs: ['get']}]}],
	['overwritten rules', {of, at: ['rules'], both: rule, stored: [], live: [{verbs: ['get']}]}],
	['a changed verb', {of, at: ['rules', 0, 'verbs', 0], both: rule, stored: 'get', live: 'list'}],
])('ignores %s in an aggregated ClusterRole', (_, testCase) => {
	expect(runNormalizer(aggregatedRulesNormalizer, testCase)).toEqual(wording('ClusterRole'));
});

it.each<[string, NormalizerCase]>([
	[
		'a changed aggregationRule',
		{
			of,
			at: ['aggregationRule', 'clusterRoleSelectors', 0, 'matchLabels', 'a'],
			both: rule,
			stored: 'b',
			live: 'c',
		},
	],
	['rules of a ClusterRole without an aggregationRule', {of, at: ['rules'], live: [{verbs: ['get']}]}],
	[
		'rules of a ClusterRole with no aggregation selectors',
		{of, at: ['rules'], both: {aggregationRule: {clusterRoleSelectors: []}}, live: [{verbs: ['get']}]},
	],
	[
		'rules when only the live ClusterRole is aggregated',
		{of, at: ['rules'], lives: rule, stored: [], live: [{verbs: ['get']}]},
	],
	[
		'rules when the live ClusterRole is no longer aggregated',
		{of, at: ['rules'], desired: rule, stored: [], live: [{verbs: ['get']}]},
	],
	['rules of a Role', {of: 'rbac.authorization.k8s.io/v1 Role', at: ['rules'], both: rule, live: [{verbs: ['get']}]}],
	[
		'rules of a custom resource named ClusterRole',
		{of: 'example.com/v1 ClusterRole', at: ['rules'], both: rule, live: [{verbs: ['get']}]},
	],
])('does not ignore %s', (_, testCase) => {
	expect(runNormalizer(aggregatedRulesNormalizer, testCase)).toBeNull();
});

const deploymentType = 'apps/v1 Deployment';
const at = ['spec', 'replicas'];
const autoscaler = 'HorizontalPodAutoscaler web';

it.each<[string, NormalizerCase, string]>([
	[
		'the controller manager scaled the workload',
		{of: deploymentType, at, stored: 1, live: 5, heldBy: 'kube-controller-manager/Update/scale'},
		wording(),
	],
	[
		'a known autoscaler scaled the workload',
		{of: deploymentType, at, stored: 1, live: 5, heldBy: 'kube-controller-manager/Update/scale', autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
	[
		'an autoscaler targets the workload',
		{of: deploymentType, at, stored: 1, live: 5, autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
	[
		'Helm last wrote an autoscaled workload',
		{of: deploymentType, at, stored: 1, live: 5, heldBy: 'helm/Update', autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
	[
		'the chart omits them and an autoscaler sets them',
		{of: deploymentType, at, live: 5, heldBy: 'kube-controller-manager/Update/scale'},
		wording(),
	],
	[
		'KEDA scaled the workload to zero',
		{of: deploymentType, at, stored: 1, live: 0, heldBy: 'keda/Update/scale'},
		wording(),
	],
	[
		'an autoscaler targets a custom resource',
		{of: 'argoproj.io/v1alpha1 Rollout', at, stored: 1, live: 5, autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
])('ignores replicas when %s', (_, testCase, reason) => {
	expect(runNormalizer(autoscaledReplicasNormalizer, testCase)).toEqual(reason);
});

it.each<[string, NormalizerCase]>([
	['changed without an autoscaler', {of: deploymentType, at, stored: 1, live: 5}],
	['set with kubectl scale', {of: deploymentType, at, stored: 1, live: 5, heldBy: 'kubectl/Update/scale'}],
	[
		'set with kubectl scale on an autoscaled workload',
		{of: deploymentType, at, stored: 1, live: 5, heldBy: 'kubectl/Update/scale', autoscaler},
	],
	['set with kubectl edit', {of: deploymentType, at, stored: 1, live: 5, heldBy: 'kubectl-edit/Update', autoscaler}],
	['set to zero, which disables the autoscaler', {of: deploymentType, at, stored: 1, live: 0, autoscaler}],
	[
		'set to zero by the controller manager',
		{of: deploymentType, at, stored: 1, live: 0, heldBy: 'kube-controller-manager/Update/scale'},
	],
	[
		'set by a controller outside the scale subresource',
		{of: deploymentType, at, stored: 1, live: 5, heldBy: 'kube-controller-manager/Update'},
	],
	['missing from the live resource', {of: deploymentType, at, stored: 1, autoscaler}],
	[
		'at a path other than spec.replicas',
		{of: deploymentType, at: ['spec', 'template', 'spec', 'replicas'], stored: 1, live: 5, autoscaler},
	],
])('does not ignore replicas %s', (_, testCase) => {
	expect(runNormalizer(autoscaledReplicasNormalizer, testCase)).toBeNull();
});

const rollout = {
	apiVersion: 'argoproj.io/v1alpha1',
	kind: 'Rollout',
	metadata: {name: 'web', namespace: 'shop'},
	spec: {strategy: {blueGreen: {activeService: 'one'}}},
};

it.each([
	['rollouts-controller', wording()],
	['kubectl-edit', null],
])('decides whether a selector that %s switched is expected', (heldBy, reason) => {
	const testCase = {of: 'v1 Service', at: ['spec', 'selector', 'rollouts-pod-template-hash'], live: 'b7d4', heldBy};
	expect(runNormalizer(controlledFieldNormalizer, {...testCase, cluster: indexAutoscalers([rollout])})).toEqual(
		reason,
	);
});

const containerPath = ['spec', 'template', 'spec', 'containers', 0];
const raisedRequest: NormalizerCase = {
	of: deploymentType,
	at: [...containerPath, 'resources', 'requests', 'cpu'],
	stored: '10m',
	live: '250m',
	heldBy: 'helm/Apply',
	time: '2026-01-01T00:00:00Z',
	cluster: {deployedAt: Date.parse('2026-01-01T00:00:05Z')},
};
const image = {at: [...containerPath, 'image'], stored: 'nginx:1'};

it.each<[string, Partial<NormalizerCase>, boolean]>([
	['a request that Helm wrote', {}, true],
	['a mirrored image', {...image, live: 'mirror.test/library/nginx:1@sha256:00'}, true],
	['another tag', {...image, live: 'nginx:2'}, false],
	['a request that kubectl wrote', {heldBy: 'kubectl-set'}, false],
	['a later write as Helm', {time: '2026-01-01T00:01:00Z'}, false],
	['a revision that is not the latest', {cluster: {deployedAt: null}}, false],
])('decides whether admission explains %s', (_, changes, isIgnored) => {
	expect(runNormalizer(admissionMutationNormalizer, {...raisedRequest, ...changes}) !== null).toBe(isIgnored);
});

const webhookType = 'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration';
const caBundlePath = ['webhooks', 0, 'clientConfig', 'caBundle'];
const injectionAnnotation = {metadata: {annotations: {'cert-manager.io/inject-ca-from': 'shop/cert'}}};

it.each<[string, NormalizerCase]>([
	['that the chart omits', {of: webhookType, at: caBundlePath, live: 'Q0E='}],
	['that replaces an empty string', {of: webhookType, at: caBundlePath, stored: '', live: 'Q0E='}],
	['that replaces a newline placeholder', {of: webhookType, at: caBundlePath, stored: 'Cg==', live: 'Q0E='}],
	[
		'requested by a cert-manager annotation',
		{of: webhookType, at: caBundlePath, both: injectionAnnotation, stored: 'T0xE', live: 'Q0E='},
	],
	[
		'owned by a known injector',
		{of: webhookType, at: caBundlePath, stored: 'T0xE', live: 'Q0E=', heldBy: 'kube-webhook-certgen/Update'},
	],
	[
		'in a mutating webhook',
		{of: 'admissionregistration.k8s.io/v1 MutatingWebhookConfiguration', at: caBundlePath, live: 'Q0E='},
	],
	[
		'in a CRD conversion webhook',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['spec', 'conversion', 'webhook', 'clientConfig', 'caBundle'],
			live: 'Q0E=',
		},
	],
	['in an APIService', {of: 'apiregistration.k8s.io/v1 APIService', at: ['spec', 'caBundle'], live: 'Q0E='}],
])('ignores an injected caBundle %s', (_, testCase) => {
	expect(runNormalizer(caBundleNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['a changed caBundle without an injector', {of: webhookType, at: caBundlePath, stored: 'T0xE', live: 'Q0E='}],
	[
		'a manually edited caBundle',
		{of: webhookType, at: caBundlePath, stored: 'T0xE', live: 'Q0E=', heldBy: 'kubectl-edit/Update'},
	],
	['a removed caBundle', {of: webhookType, at: caBundlePath, both: injectionAnnotation, stored: 'T0xE'}],
	[
		'a changed webhook URL',
		{
			of: webhookType,
			at: ['webhooks', 0, 'clientConfig', 'url'],
			both: injectionAnnotation,
			stored: 'https://a',
			live: 'https://b',
		},
	],
	['an annotation named caBundle', {of: webhookType, at: ['metadata', 'annotations', 'caBundle'], live: 'Q0E='}],
	['a caBundle in a custom resource', {of: 'example.com/v1 APIService', at: ['spec', 'caBundle'], live: 'Q0E='}],
])('does not ignore %s', (_, testCase) => {
	expect(runNormalizer(caBundleNormalizer, testCase)).toBeNull();
});

const revision = 'deployment.kubernetes.io/revision';

it.each<[string, NormalizerCase]>([
	[
		'the Deployment revision annotation',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations', revision], live: '3'},
	],
	[
		'an annotations map that has only controller annotations',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations'], live: {[revision]: '3'}},
	],
	[
		'the DaemonSet generation annotation',
		{
			of: 'apps/v1 DaemonSet',
			at: ['metadata', 'annotations', 'deprecated.daemonset.template.generation'],
			live: '1',
		},
	],
	[
		'the PVC bind-completed annotation',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['metadata', 'annotations', 'pv.kubernetes.io/bind-completed'],
			live: 'yes',
		},
	],
])('ignores %s', (_, testCase) => {
	expect(runNormalizer(controllerAnnotationsNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	[
		'restartedAt on the pod template',
		{
			of: 'apps/v1 Deployment',
			at: ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'],
			live: 'now',
		},
	],
	[
		'restartedAt on the Deployment',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'], live: 'now'},
	],
	[
		'a Deployment annotation on a StatefulSet',
		{of: 'apps/v1 StatefulSet', at: ['metadata', 'annotations', revision], live: '3'},
	],
	[
		'an annotation set in the manifest',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations', revision], stored: '1', live: '3'},
	],
	[
		'a map that includes a user annotation',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations'], live: {[revision]: '3', owner: 'me'}},
	],
	['a label with the same key', {of: 'apps/v1 Deployment', at: ['metadata', 'labels', revision], live: '3'}],
	[
		'a pod template annotation',
		{of: 'apps/v1 Deployment', at: ['spec', 'template', 'metadata', 'annotations', revision], live: '3'},
	],
])('does not treat %s as a controller annotation', (_, testCase) => {
	expect(runNormalizer(controllerAnnotationsNormalizer, testCase)).toBeNull();
});

const name = 'kubectl.kubernetes.io/last-applied-configuration';

it('ignores the last-applied-configuration annotation', () => {
	expect(
		runNormalizer(lastAppliedNormalizer, {of: 'v1 Service', at: ['metadata', 'annotations', name], live: '{}'}),
	).toEqual(wording('kubectl apply'));
});

it('ignores last-applied-configuration only as an annotation that the manifest omits', () => {
	expect(
		runNormalizer(lastAppliedNormalizer, {
			of: 'apps/v1 Deployment',
			at: ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'],
			live: 'now',
		}),
	).toBeNull();
	expect(
		runNormalizer(lastAppliedNormalizer, {
			of: 'v1 Service',
			at: ['metadata', 'annotations', name],
			stored: '{}',
			live: '{"a":1}',
		}),
	).toBeNull();
	expect(
		runNormalizer(lastAppliedNormalizer, {of: 'v1 Service', at: ['metadata', 'labels', name], live: '{}'}),
	).toBeNull();
});

const podType = 'v1 Pod';
const notReadyToleration = {
	key: 'node.kubernetes.io/not-ready',
	operator: 'Exists',
	effect: 'NoExecute',
	tolerationSeconds: 300,
};
const volume = {name: 'kube-api-access-x7k2p', projected: {sources: []}};
const mount = {
	name: 'kube-api-access-x7k2p',
	mountPath: '/var/run/secrets/kubernetes.io/serviceaccount',
	readOnly: true,
};

it.each<[string, NormalizerCase]>([
	['the default service account', {of: podType, at: ['spec', 'serviceAccountName'], live: 'default'}],
	['the default priority', {of: podType, at: ['spec', 'priority'], live: 0}],
	[
		'the priority of a PriorityClass',
		{of: podType, at: ['spec', 'priority'], both: {spec: {priorityClassName: 'high'}}, live: 1000},
	],
	['a toleration', {of: podType, at: ['spec', 'tolerations', 0], live: notReadyToleration}],
	[
		'tolerations',
		{
			of: podType,
			at: ['spec', 'tolerations'],
			live: [notReadyToleration, {...notReadyToleration, key: 'node.kubernetes.io/unreachable'}],
		},
	],
	['the service account token volume', {of: podType, at: ['spec', 'volumes'], live: [volume]}],
	[
		'LimitRange defaults',
		{
			of: podType,
			at: ['spec', 'containers', 0, 'resources', 'limits'],
			lives: {
				metadata: {
					annotations: {'kubernetes.io/limit-ranger': 'LimitRanger plugin set: cpu limit for container a'},
				},
			},
			live: {cpu: '2'},
		},
	],
	['the service account token mount', {of: podType, at: ['spec', 'containers', 0, 'volumeMounts', 0], live: mount}],
])('ignores %s added by pod admission', (_, testCase) => {
	expect(runNormalizer(podAdmissionNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['a non-default service account', {of: podType, at: ['spec', 'serviceAccountName'], live: 'admin'}],
	['a changed service account', {of: podType, at: ['spec', 'serviceAccountName'], stored: 'mine', live: 'default'}],
	['a priority without a PriorityClass', {of: podType, at: ['spec', 'priority'], live: 1000}],
	[
		'a non-default toleration',
		{of: podType, at: ['spec', 'tolerations', 0], live: {...notReadyToleration, tolerationSeconds: 1}},
	],
	[
		'an additional toleration',
		{of: podType, at: ['spec', 'tolerations'], live: [notReadyToleration, {operator: 'Exists'}]},
	],
	[
		'a hostPath volume named like the token volume',
		{of: podType, at: ['spec', 'volumes', 0], live: {name: 'kube-api-access-x7k2p', hostPath: {path: '/'}}},
	],
	[
		'a projected volume with a different name',
		{of: podType, at: ['spec', 'volumes', 0], live: {...volume, name: 'kube-api-access'}},
	],
	[
		'a token mount at a different path',
		{of: podType, at: ['spec', 'containers', 0, 'volumeMounts', 0], live: {...mount, mountPath: '/etc'}},
	],
	['a sidecar', {of: podType, at: ['spec', 'containers', 1], live: {name: 'istio-proxy', volumeMounts: [mount]}}],
	[
		'a toleration in a pod template',
		{of: 'apps/v1 Deployment', at: ['spec', 'template', 'spec', 'tolerations', 0], live: notReadyToleration},
	],
	[
		'resources without a LimitRange',
		{of: podType, at: ['spec', 'containers', 0, 'resources', 'limits'], live: {cpu: '2'}},
	],
	[
		'changed resource limits',
		{
			of: podType,
			at: ['spec', 'containers', 0, 'resources', 'limits', 'cpu'],
			lives: {metadata: {annotations: {'kubernetes.io/limit-ranger': 'x'}}},
			stored: '1',
			live: '2',
		},
	],
	['an empty tolerations list', {of: podType, at: ['spec', 'tolerations'], live: []}],
])('does not attribute %s to pod admission', (_, testCase) => {
	expect(runNormalizer(podAdmissionNormalizer, testCase)).toBeNull();
});

const token = {type: 'kubernetes.io/service-account-token'};

it.each<[string, NormalizerCase]>([
	[
		'a generated ServiceAccount token reference',
		{of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'one-token-7m6xs'}]},
	],
	[
		'a generated token appended to ServiceAccount secrets',
		{
			of: 'v1 ServiceAccount',
			at: ['secrets', 1],
			both: {secrets: [{name: 'mine'}]},
			live: {name: 'one-token-7m6xs'},
		},
	],
	[
		'a generated image pull secret',
		{of: 'v1 ServiceAccount', at: ['imagePullSecrets'], live: [{name: 'one-dockercfg-abcde'}]},
	],
	[
		'the generated data of a token Secret',
		{of: 'v1 Secret', at: ['data'], both: token, live: {'ca.crt': 'YQ==', namespace: 'YQ==', token: 'YQ=='}},
	],
	['the ca.crt key of a token Secret', {of: 'v1 Secret', at: ['data', 'ca.crt'], both: token, live: 'YQ=='}],
	[
		'the service account uid annotation of a token Secret',
		{of: 'v1 Secret', at: ['metadata', 'annotations', 'kubernetes.io/service-account.uid'], both: token, live: 'u'},
	],
])('ignores %s', (_, testCase) => {
	expect(runNormalizer(tokenSecretsNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	[
		'the token of a different ServiceAccount',
		{of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'two-token-7m6xs'}]},
	],
	[
		'a user-defined Secret reference',
		{of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'one-token-7m6xs'}, {name: 'mine'}]},
	],
	[
		'a name that only shares the token prefix',
		{of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'one-token-production'}]},
	],
	['a removed Secret reference', {of: 'v1 ServiceAccount', at: ['secrets', 0], stored: {name: 'one-token-7m6xs'}}],
	['an unrelated key in a token Secret', {of: 'v1 Secret', at: ['data', 'password'], both: token, live: 'YQ=='}],
	[
		'token data that includes an unrelated key',
		{of: 'v1 Secret', at: ['data'], both: token, live: {token: 'YQ==', password: 'YQ=='}},
	],
	['a token key in an Opaque Secret', {of: 'v1 Secret', at: ['data', 'token'], both: {type: 'Opaque'}, live: 'YQ=='}],
	[
		'a changed token from the manifest',
		{of: 'v1 Secret', at: ['data', 'token'], both: token, stored: 'YQ==', live: 'Yg=='},
	],
	['an empty secrets list', {of: 'v1 ServiceAccount', at: ['secrets'], live: []}],
])('does not attribute %s to the token controller', (_, testCase) => {
	expect(runNormalizer(tokenSecretsNormalizer, testCase)).toBeNull();
});
