import {expect, it} from 'vitest';
import {
	aggregatedRulesNormalizer,
	autoscaledReplicasNormalizer,
	caBundleNormalizer,
	controllerAnnotationsNormalizer,
	lastAppliedNormalizer,
	podAdmissionNormalizer,
	tokenSecretsNormalizer,
} from '../../../source/drift/normalize/controller-fields.ts';
import {ask, type Question} from './ask.ts';

const of = 'rbac.authorization.k8s.io/v1 ClusterRole';
const rule = {aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: 'b'}}]}};

it.each<[string, Question]>([
	['rules that are filled in', {of, at: ['rules'], both: rule, live: [{verbs: ['get']}]}],
	['rules that are written over', {of, at: ['rules'], both: rule, stored: [], live: [{verbs: ['get']}]}],
	['a part of a rule', {of, at: ['rules', 0, 'verbs', 0], both: rule, stored: 'get', live: 'list'}],
])('folds %s', (_, question) => {
	expect(ask(aggregatedRulesNormalizer, question)).toBe(
		'a controller manages the rules of an aggregated ClusterRole',
	);
});

it.each<[string, Question]>([
	[
		'the aggregation itself',
		{
			of,
			at: ['aggregationRule', 'clusterRoleSelectors', 0, 'matchLabels', 'a'],
			both: rule,
			stored: 'b',
			live: 'c',
		},
	],
	['the rules of a role that aggregates nothing', {of, at: ['rules'], live: [{verbs: ['get']}]}],
	[
		'of one that aggregates by no selector',
		{of, at: ['rules'], both: {aggregationRule: {clusterRoleSelectors: []}}, live: [{verbs: ['get']}]},
	],
	['of one that only aggregates as it lives', {of, at: ['rules'], lives: rule, stored: [], live: [{verbs: ['get']}]}],
	['of one that no longer aggregates', {of, at: ['rules'], desired: rule, stored: [], live: [{verbs: ['get']}]}],
	['of a Role', {of: 'rbac.authorization.k8s.io/v1 Role', at: ['rules'], both: rule, live: [{verbs: ['get']}]}],
	['of another ClusterRole', {of: 'example.com/v1 ClusterRole', at: ['rules'], both: rule, live: [{verbs: ['get']}]}],
])('leaves %s', (_, question) => {
	expect(ask(aggregatedRulesNormalizer, question)).toBeNull();
});

const autoscaledReplicasOf = 'apps/v1 Deployment';
const at = ['spec', 'replicas'];
const autoscaler = 'HorizontalPodAutoscaler web';

it.each<[string, Question, string]>([
	[
		'what the autoscaler wrote',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'kube-controller-manager/Update/scale'},
		'an autoscaler sets the number of replicas',
	],
	[
		'what a known autoscaler wrote',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'kube-controller-manager/Update/scale', autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
	[
		'an object that an autoscaler scales',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
	[
		'one that Helm wrote last',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'helm/Update', autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
	[
		'a chart that leaves the number out',
		{of: autoscaledReplicasOf, at, live: 5, heldBy: 'kube-controller-manager/Update/scale'},
		'an autoscaler sets the number of replicas',
	],
	[
		'none, by an autoscaler that scales to none',
		{of: autoscaledReplicasOf, at, stored: 1, live: 0, heldBy: 'keda/Update/scale'},
		'an autoscaler sets the number of replicas',
	],
	[
		'a custom resource',
		{of: 'argoproj.io/v1alpha1 Rollout', at, stored: 1, live: 5, autoscaler},
		`${autoscaler} sets the number of replicas`,
	],
])('folds %s', (_, question, reason) => {
	expect(ask(autoscaledReplicasNormalizer, question)).toBe(reason);
});

it.each<[string, Question]>([
	['a number without an autoscaler', {of: autoscaledReplicasOf, at, stored: 1, live: 5}],
	['what a person wrote', {of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'kubectl/Update/scale'}],
	[
		'what a person wrote over the autoscaler',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'kubectl/Update/scale', autoscaler},
	],
	[
		'what a person edited',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'kubectl-edit/Update', autoscaler},
	],
	['none, at which the autoscaler stops', {of: autoscaledReplicasOf, at, stored: 1, live: 0, autoscaler}],
	[
		'none under a controller',
		{of: autoscaledReplicasOf, at, stored: 1, live: 0, heldBy: 'kube-controller-manager/Update/scale'},
	],
	[
		'what a controller wrote otherwise',
		{of: autoscaledReplicasOf, at, stored: 1, live: 5, heldBy: 'kube-controller-manager/Update'},
	],
	['a number that is gone', {of: autoscaledReplicasOf, at, stored: 1, autoscaler}],
	[
		'a number elsewhere',
		{of: autoscaledReplicasOf, at: ['spec', 'template', 'spec', 'replicas'], stored: 1, live: 5, autoscaler},
	],
])('leaves %s', (_, question) => {
	expect(ask(autoscaledReplicasNormalizer, question)).toBeNull();
});

const caBundleOf = 'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration';
const caBundleAt = ['webhooks', 0, 'clientConfig', 'caBundle'];
const asks = {metadata: {annotations: {'cert-manager.io/inject-ca-from': 'shop/cert'}}};

it.each<[string, Question]>([
	['one that the chart leaves open', {of: caBundleOf, at: caBundleAt, live: 'Q0E='}],
	['an empty one', {of: caBundleOf, at: caBundleAt, stored: '', live: 'Q0E='}],
	['a line break in its place', {of: caBundleOf, at: caBundleAt, stored: 'Cg==', live: 'Q0E='}],
	['one that an annotation asks for', {of: caBundleOf, at: caBundleAt, both: asks, stored: 'T0xE', live: 'Q0E='}],
	[
		'one that an injector holds',
		{of: caBundleOf, at: caBundleAt, stored: 'T0xE', live: 'Q0E=', heldBy: 'kube-webhook-certgen/Update'},
	],
	[
		'of a mutating webhook',
		{of: 'admissionregistration.k8s.io/v1 MutatingWebhookConfiguration', at: caBundleAt, live: 'Q0E='},
	],
	[
		'of a conversion',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['spec', 'conversion', 'webhook', 'clientConfig', 'caBundle'],
			live: 'Q0E=',
		},
	],
	['of an API', {of: 'apiregistration.k8s.io/v1 APIService', at: ['spec', 'caBundle'], live: 'Q0E='}],
])('folds %s', (_, question) => {
	expect(ask(caBundleNormalizer, question)).toBe('the CA bundle is injected at runtime');
});

it.each<[string, Question]>([
	['a stored one that was changed', {of: caBundleOf, at: caBundleAt, stored: 'T0xE', live: 'Q0E='}],
	[
		'a stored one that a person changed',
		{of: caBundleOf, at: caBundleAt, stored: 'T0xE', live: 'Q0E=', heldBy: 'kubectl-edit/Update'},
	],
	['one that is gone', {of: caBundleOf, at: caBundleAt, both: asks, stored: 'T0xE'}],
	[
		'another part of the webhook',
		{
			of: caBundleOf,
			at: ['webhooks', 0, 'clientConfig', 'url'],
			both: asks,
			stored: 'https://a',
			live: 'https://b',
		},
	],
	['a field of that name elsewhere', {of: caBundleOf, at: ['metadata', 'annotations', 'caBundle'], live: 'Q0E='}],
	['a custom resource', {of: 'example.com/v1 APIService', at: ['spec', 'caBundle'], live: 'Q0E='}],
])('leaves %s', (_, question) => {
	expect(ask(caBundleNormalizer, question)).toBeNull();
});

const revision = 'deployment.kubernetes.io/revision';

it.each<[string, Question]>([
	['the revision of a Deployment', {of: 'apps/v1 Deployment', at: ['metadata', 'annotations', revision], live: '3'}],
	['all annotations', {of: 'apps/v1 Deployment', at: ['metadata', 'annotations'], live: {[revision]: '3'}}],
	[
		'the generation of a DaemonSet',
		{
			of: 'apps/v1 DaemonSet',
			at: ['metadata', 'annotations', 'deprecated.daemonset.template.generation'],
			live: '1',
		},
	],
	[
		'that a claim is bound',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['metadata', 'annotations', 'pv.kubernetes.io/bind-completed'],
			live: 'yes',
		},
	],
])('folds %s', (_, question) => {
	expect(ask(controllerAnnotationsNormalizer, question)).toBe('a Kubernetes controller manages this annotation');
});

it.each<[string, Question]>([
	[
		'a restart by hand',
		{
			of: 'apps/v1 Deployment',
			at: ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'],
			live: 'now',
		},
	],
	[
		'the same on the object',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'], live: 'now'},
	],
	['the note of another kind', {of: 'apps/v1 StatefulSet', at: ['metadata', 'annotations', revision], live: '3'}],
	['a stored note', {of: 'apps/v1 Deployment', at: ['metadata', 'annotations', revision], stored: '1', live: '3'}],
	[
		'annotations among which is another',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations'], live: {[revision]: '3', owner: 'me'}},
	],
	['a label', {of: 'apps/v1 Deployment', at: ['metadata', 'labels', revision], live: '3'}],
	[
		'the template',
		{of: 'apps/v1 Deployment', at: ['spec', 'template', 'metadata', 'annotations', revision], live: '3'},
	],
])('leaves %s', (_, question) => {
	expect(ask(controllerAnnotationsNormalizer, question)).toBeNull();
});

const name = 'kubectl.kubernetes.io/last-applied-configuration';

it('folds the note of kubectl', () => {
	expect(ask(lastAppliedNormalizer, {of: 'v1 Service', at: ['metadata', 'annotations', name], live: '{}'})).toBe(
		'kubectl apply manages this annotation',
	);
});

it('leaves a restart by hand, a stored note, and a label', () => {
	expect(
		ask(lastAppliedNormalizer, {
			of: 'apps/v1 Deployment',
			at: ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'],
			live: 'now',
		}),
	).toBeNull();
	expect(
		ask(lastAppliedNormalizer, {
			of: 'v1 Service',
			at: ['metadata', 'annotations', name],
			stored: '{}',
			live: '{"a":1}',
		}),
	).toBeNull();
	expect(ask(lastAppliedNormalizer, {of: 'v1 Service', at: ['metadata', 'labels', name], live: '{}'})).toBeNull();
});

const podAdmissionOf = 'v1 Pod';
const lost = {key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300};
const volume = {name: 'kube-api-access-x7k2p', projected: {sources: []}};
const mount = {
	name: 'kube-api-access-x7k2p',
	mountPath: '/var/run/secrets/kubernetes.io/serviceaccount',
	readOnly: true,
};

it.each<[string, Question]>([
	['the account', {of: podAdmissionOf, at: ['spec', 'serviceAccountName'], live: 'default'}],
	['the priority', {of: podAdmissionOf, at: ['spec', 'priority'], live: 0}],
	[
		'the priority of a class',
		{of: podAdmissionOf, at: ['spec', 'priority'], both: {spec: {priorityClassName: 'high'}}, live: 1000},
	],
	['a toleration', {of: podAdmissionOf, at: ['spec', 'tolerations', 0], live: lost}],
	[
		'tolerations',
		{
			of: podAdmissionOf,
			at: ['spec', 'tolerations'],
			live: [lost, {...lost, key: 'node.kubernetes.io/unreachable'}],
		},
	],
	['the volume of the token', {of: podAdmissionOf, at: ['spec', 'volumes'], live: [volume]}],
	[
		'the resources of a LimitRange',
		{
			of: podAdmissionOf,
			at: ['spec', 'containers', 0, 'resources', 'limits'],
			lives: {
				metadata: {
					annotations: {'kubernetes.io/limit-ranger': 'LimitRanger plugin set: cpu limit for container a'},
				},
			},
			live: {cpu: '2'},
		},
	],
	['its mount', {of: podAdmissionOf, at: ['spec', 'containers', 0, 'volumeMounts', 0], live: mount}],
])('folds %s', (_, question) => {
	expect(ask(podAdmissionNormalizer, question)).toBe('an admission controller adds this to every Pod');
});

it.each<[string, Question]>([
	['another account', {of: podAdmissionOf, at: ['spec', 'serviceAccountName'], live: 'admin'}],
	['a stored account', {of: podAdmissionOf, at: ['spec', 'serviceAccountName'], stored: 'mine', live: 'default'}],
	['another priority', {of: podAdmissionOf, at: ['spec', 'priority'], live: 1000}],
	['another toleration', {of: podAdmissionOf, at: ['spec', 'tolerations', 0], live: {...lost, tolerationSeconds: 1}}],
	[
		'a toleration beside the two',
		{of: podAdmissionOf, at: ['spec', 'tolerations'], live: [lost, {operator: 'Exists'}]},
	],
	[
		'a volume of such a name',
		{of: podAdmissionOf, at: ['spec', 'volumes', 0], live: {name: 'kube-api-access-x7k2p', hostPath: {path: '/'}}},
	],
	[
		'a volume of another name',
		{of: podAdmissionOf, at: ['spec', 'volumes', 0], live: {...volume, name: 'kube-api-access'}},
	],
	[
		'a mount elsewhere',
		{of: podAdmissionOf, at: ['spec', 'containers', 0, 'volumeMounts', 0], live: {...mount, mountPath: '/etc'}},
	],
	[
		'a sidecar',
		{of: podAdmissionOf, at: ['spec', 'containers', 1], live: {name: 'istio-proxy', volumeMounts: [mount]}},
	],
	['a template', {of: 'apps/v1 Deployment', at: ['spec', 'template', 'spec', 'tolerations', 0], live: lost}],
	[
		'resources without a LimitRange',
		{of: podAdmissionOf, at: ['spec', 'containers', 0, 'resources', 'limits'], live: {cpu: '2'}},
	],
	[
		'stored resources',
		{
			of: podAdmissionOf,
			at: ['spec', 'containers', 0, 'resources', 'limits', 'cpu'],
			lives: {metadata: {annotations: {'kubernetes.io/limit-ranger': 'x'}}},
			stored: '1',
			live: '2',
		},
	],
	['no toleration', {of: podAdmissionOf, at: ['spec', 'tolerations'], live: []}],
])('leaves %s', (_, question) => {
	expect(ask(podAdmissionNormalizer, question)).toBeNull();
});

const token = {type: 'kubernetes.io/service-account-token'};

it.each<[string, Question]>([
	['the token of an account', {of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'one-token-7m6xs'}]}],
	[
		'one more token',
		{
			of: 'v1 ServiceAccount',
			at: ['secrets', 1],
			both: {secrets: [{name: 'mine'}]},
			live: {name: 'one-token-7m6xs'},
		},
	],
	['what pulls images', {of: 'v1 ServiceAccount', at: ['imagePullSecrets'], live: [{name: 'one-dockercfg-abcde'}]}],
	[
		'the data of a token',
		{of: 'v1 Secret', at: ['data'], both: token, live: {'ca.crt': 'YQ==', namespace: 'YQ==', token: 'YQ=='}},
	],
	['a part of a token', {of: 'v1 Secret', at: ['data', 'ca.crt'], both: token, live: 'YQ=='}],
	[
		'whose token it is',
		{of: 'v1 Secret', at: ['metadata', 'annotations', 'kubernetes.io/service-account.uid'], both: token, live: 'u'},
	],
])('folds %s', (_, question) => {
	expect(ask(tokenSecretsNormalizer, question)).toBe('a controller manages service account tokens');
});

it.each<[string, Question]>([
	['the secret of another account', {of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'two-token-7m6xs'}]}],
	[
		'a secret of any name',
		{of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'one-token-7m6xs'}, {name: 'mine'}]},
	],
	['a name that only begins so', {of: 'v1 ServiceAccount', at: ['secrets'], live: [{name: 'one-token-production'}]}],
	['a secret that is gone', {of: 'v1 ServiceAccount', at: ['secrets', 0], stored: {name: 'one-token-7m6xs'}}],
	['another key of a token', {of: 'v1 Secret', at: ['data', 'password'], both: token, live: 'YQ=='}],
	[
		'a key among those of a token',
		{of: 'v1 Secret', at: ['data'], both: token, live: {token: 'YQ==', password: 'YQ=='}},
	],
	[
		'a key of a Secret of another type',
		{of: 'v1 Secret', at: ['data', 'token'], both: {type: 'Opaque'}, live: 'YQ=='},
	],
	[
		'a stored token that was changed',
		{of: 'v1 Secret', at: ['data', 'token'], both: token, stored: 'YQ==', live: 'Yg=='},
	],
	['nothing', {of: 'v1 ServiceAccount', at: ['secrets'], live: []}],
])('leaves %s', (_, question) => {
	expect(ask(tokenSecretsNormalizer, question)).toBeNull();
});
