import {expect, it} from 'vitest';
import {
	base64Normalizer,
	emptyValueNormalizer,
	intOrStringNormalizer,
	protocolNormalizer,
	quantityNormalizer,
	stringDataNormalizer,
} from '../../../source/drift/normalize/equivalent-values.ts';
import {ask, type Question} from './ask.ts';

it.each<[string, Question]>([
	['data of a Secret', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4\ndCB0\nZXh0\n', live: 'dGV4dCB0ZXh0'}],
	[
		'with line breaks of another system',
		{of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4\r\ndA==\r\n', live: 'dGV4dA=='},
	],
	[
		'binaryData of a ConfigMap',
		{of: 'v1 ConfigMap', at: ['binaryData', 'a'], stored: 'AAEC\nAwQF', live: 'AAECAwQF'},
	],
	[
		'the certificate of an authority',
		{of: 'apiregistration.k8s.io/v1 APIService', at: ['spec', 'caBundle'], stored: 'dGV4\ndA==', live: 'dGV4dA=='},
	],
])('folds %s', (_, question) => {
	expect(ask(base64Normalizer, question)).toBe('the base64 values differ only in line breaks');
});

it.each<[string, Question]>([
	['other bytes', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4\ndA==', live: 'dGV4dQ=='}],
	['what is no base64', {of: 'v1 Secret', at: ['data', 'a'], stored: 'not base64', live: 'not  base64'}],
	['spaces, which Kubernetes refuses', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4 dA==', live: 'dGV4dA=='}],
	['a text of a ConfigMap', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: 'dGV4\ndA==', live: 'dGV4dA=='}],
	['stringData', {of: 'v1 Secret', at: ['stringData', 'a'], stored: 'dGV4\ndA==', live: 'dGV4dA=='}],
	['a key that is gone', {of: 'v1 Secret', at: ['data', 'a'], stored: ''}],
])('leaves %s', (_, question) => {
	expect(ask(base64Normalizer, question)).toBeNull();
});

const container = ['spec', 'template', 'spec', 'containers', 0];

it.each<[string, Question]>([
	['an empty list and null', {of: 'rbac.authorization.k8s.io/v1 Role', at: ['rules'], stored: [], live: null}],
	['an empty list that is gone', {of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'egress'], stored: []}],
	['an empty text', {of: 'apps/v1 Deployment', at: [...container, 'env', 0, 'value'], stored: ''}],
	['false', {of: 'apps/v1 Deployment', at: [...container, 'volumeMounts', 0, 'readOnly'], stored: false}],
	[
		'false of a definition',
		{of: 'apiextensions.k8s.io/v1 CustomResourceDefinition', at: ['spec', 'preserveUnknownFields'], stored: false},
	],
	['zero', {of: 'apps/v1 Deployment', at: [...container, 'livenessProbe', 'initialDelaySeconds'], stored: 0}],
	['an empty mapping', {of: 'v1 ConfigMap', at: ['metadata', 'labels'], stored: {}}],
	[
		'a mapping of empty mappings',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'resources'], stored: {limits: {}, requests: {}}, live: {}},
	],
	['null', {of: 'apps/v1 Deployment', at: [...container, 'readinessProbe'], stored: null}],
	['what the server prints for nothing', {of: 'apps/v1 StatefulSet', at: ['spec', 'serviceName'], live: ''}],
	['a struct that is always printed', {of: 'batch/v1 CronJob', at: ['spec', 'jobTemplate', 'metadata'], live: {}}],
	[
		'a quantity of nothing',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'env', 0, 'valueFrom', 'resourceFieldRef', 'divisor'], live: '0'},
	],
	[
		'capabilities of nothing',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'securityContext', 'capabilities', 'add'], stored: []},
	],
	['the metadata of a custom resource', {of: 'example.com/v1 Widget', at: ['metadata', 'annotations'], stored: {}}],
])('folds %s', (_, question) => {
	expect(ask(emptyValueNormalizer, question)).toMatch(/^the API server treats .* the same as an omitted field$/v);
});

it('folds null in a mapping of texts', () => {
	expect(ask(emptyValueNormalizer, {of: 'v1 ConfigMap', at: ['data', 'a'], stored: null, live: ''})).toBe(
		'the API server stores null as an empty string in this field',
	);
	expect(ask(emptyValueNormalizer, {of: 'v1 Secret', at: ['data', 'a'], stored: null, live: ''})).toBe(
		'the API server stores null as an empty string in this field',
	);
});

it.each<[string, Question]>([
	['false behind a pointer', {of: 'v1 Pod', at: ['spec', 'automountServiceAccountToken'], stored: false}],
	[
		'a privilege',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'securityContext', 'allowPrivilegeEscalation'], stored: false},
	],
	['zero behind a pointer', {of: 'apps/v1 Deployment', at: ['spec', 'replicas'], stored: 0}],
	[
		'a selector of everything',
		{of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'ingress', 0, 'from', 0, 'podSelector'], stored: {}},
	],
	['an empty directory', {of: 'v1 Pod', at: ['spec', 'volumes', 0, 'emptyDir'], stored: {}}],
	['an empty storage class', {of: 'v1 PersistentVolumeClaim', at: ['spec', 'storageClassName'], stored: ''}],
	[
		'a rule that allows everything',
		{of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'ingress', 0], stored: {}},
	],
	[
		'a list of something',
		{of: 'rbac.authorization.k8s.io/v1 Role', at: ['rules'], stored: [], live: [{verbs: ['get']}]},
	],
	['an empty text that was a text', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: 'a', live: ''}],
	['an empty key that somebody added', {of: 'v1 ConfigMap', at: ['data', 'a'], live: ''}],
	['an empty label that is gone', {of: 'v1 ConfigMap', at: ['metadata', 'labels', 'a'], stored: ''}],
	['a key that is gone', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: ''}],
	['a custom resource', {of: 'example.com/v1 Widget', at: ['spec', 'list'], stored: []}],
	['true', {of: 'v1 Pod', at: ['spec', 'hostNetwork'], stored: false, live: true}],
])('leaves %s', (_, question) => {
	expect(ask(emptyValueNormalizer, question)).toBeNull();
});

it.each<[string, Question]>([
	['targetPort', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80', live: 80}],
	[
		'maxSurge',
		{of: 'apps/v1 Deployment', at: ['spec', 'strategy', 'rollingUpdate', 'maxSurge'], stored: 1, live: '1'},
	],
	[
		'the port of a probe',
		{
			of: 'apps/v1 DaemonSet',
			at: ['spec', 'template', 'spec', 'containers', 0, 'livenessProbe', 'httpGet', 'port'],
			stored: '8080',
			live: 8080,
		},
	],
	['minAvailable', {of: 'policy/v1 PodDisruptionBudget', at: ['spec', 'minAvailable'], stored: '0', live: 0}],
	[
		'the port of a network policy',
		{
			of: 'networking.k8s.io/v1 NetworkPolicy',
			at: ['spec', 'ingress', 0, 'ports', 0, 'port'],
			stored: 53,
			live: '53',
		},
	],
])('folds %s', (_, question) => {
	expect(ask(intOrStringNormalizer, question)).toMatch(/with or without quotes/v);
});

it.each<[string, Question]>([
	['another number', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80', live: 8080}],
	[
		'a share',
		{of: 'apps/v1 Deployment', at: ['spec', 'strategy', 'rollingUpdate', 'maxSurge'], stored: 25, live: '25%'},
	],
	['a name', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: 'http', live: 80}],
	[
		'a number with a zero before it',
		{of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '080', live: 80},
	],
	['a text of a ConfigMap', {of: 'v1 ConfigMap', at: ['data', 'port'], stored: 80, live: '80'}],
	['a field that takes numbers alone', {of: 'v1 Service', at: ['spec', 'ports', 0, 'port'], stored: '80', live: 80}],
	[
		'a custom resource',
		{of: 'example.com/v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80', live: 80},
	],
	['one that is missing', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80'}],
])('leaves %s', (_, question) => {
	expect(ask(intOrStringNormalizer, question)).toBeNull();
});

it.each<[string, Question]>([
	[
		'a container',
		{
			of: 'apps/v1 Deployment',
			at: ['spec', 'template', 'spec', 'containers', 0, 'ports', 0, 'protocol'],
			live: 'TCP',
		},
	],
	['a Service', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], live: 'TCP'}],
	[
		'a network policy',
		{of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'ingress', 0, 'ports', 0, 'protocol'], live: 'TCP'},
	],
	['endpoints', {of: 'v1 Endpoints', at: ['subsets', 0, 'ports', 0, 'protocol'], live: 'TCP'}],
	['a slice of endpoints', {of: 'discovery.k8s.io/v1 EndpointSlice', at: ['ports', 0, 'protocol'], live: 'TCP'}],
	['an empty one', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], stored: '', live: 'TCP'}],
])('folds TCP of %s', (_, question) => {
	expect(ask(protocolNormalizer, question)).toBe('the port protocol defaults to TCP');
});

it.each<[string, Question]>([
	['another protocol', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], live: 'UDP'}],
	['a stored one', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], stored: 'UDP', live: 'TCP'}],
	['one that is gone', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], stored: 'TCP'}],
	['a custom resource', {of: 'example.com/v1 Service', at: ['spec', 'ports', 0, 'protocol'], live: 'TCP'}],
	['a label', {of: 'v1 Service', at: ['metadata', 'labels', 'protocol'], live: 'TCP'}],
])('leaves %s', (_, question) => {
	expect(ask(protocolNormalizer, question)).toBeNull();
});

const limit = ['spec', 'template', 'spec', 'containers', 0, 'resources', 'limits', 'cpu'];

it.each<[string, Question]>([
	['a limit', {of: 'apps/v1 Deployment', at: limit, stored: '1000m', live: '1'}],
	['a limit as a number', {of: 'apps/v1 Deployment', at: limit, stored: 0.5, live: '500m'}],
	['a limit finer than the API keeps', {of: 'apps/v1 Deployment', at: limit, stored: '100u', live: '1m'}],
	[
		'the size of a claim',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['spec', 'resources', 'requests', 'storage'],
			stored: '1024Mi',
			live: '1Gi',
		},
	],
	[
		'the size of a claim in a StatefulSet',
		{
			of: 'apps/v1 StatefulSet',
			at: ['spec', 'volumeClaimTemplates', 0, 'spec', 'resources', 'requests', 'storage'],
			stored: '0.5Gi',
			live: '512Mi',
		},
	],
	[
		'an empty directory',
		{of: 'v1 Pod', at: ['spec', 'volumes', 0, 'emptyDir', 'sizeLimit'], stored: 1e9, live: '1G'},
	],
	['a quota', {of: 'v1 ResourceQuota', at: ['spec', 'hard', 'requests.cpu'], stored: '2000m', live: '2'}],
	[
		'the target of an autoscaler',
		{
			of: 'autoscaling/v2 HorizontalPodAutoscaler',
			at: ['spec', 'metrics', 0, 'pods', 'target', 'averageValue'],
			stored: '1000m',
			live: '1',
		},
	],
	[
		'resources in a custom resource',
		{
			of: 'example.com/v1 Database',
			at: ['spec', 'pod', 'resources', 'requests', 'memory'],
			stored: '1000M',
			live: '1G',
		},
	],
])('folds %s', (_, question) => {
	expect(ask(quantityNormalizer, question)).toMatch(/same quantity|rounds/v);
});

it.each<[string, Question]>([
	['another quantity', {of: 'apps/v1 Deployment', at: limit, stored: '1000M', live: '1000Mi'}],
	['a rounding down', {of: 'apps/v1 Deployment', at: limit, stored: '1900u', live: '1m'}],
	['a limit that was taken away', {of: 'apps/v1 Deployment', at: limit, stored: '1'}],
	['a limit that was added', {of: 'apps/v1 Deployment', at: limit, live: '1'}],
	['a text of a ConfigMap', {of: 'v1 ConfigMap', at: ['data', 'cpu'], stored: '1000m', live: '1'}],
	[
		'a key of a ConfigMap that is called so',
		{of: 'v1 ConfigMap', at: ['data', 'resources'], stored: '1000m', live: '1'},
	],
	[
		'an annotation',
		{of: 'apps/v1 Deployment', at: ['metadata', 'annotations', 'resources'], stored: '1000m', live: '1'},
	],
	[
		'an environment variable',
		{
			of: 'apps/v1 Deployment',
			at: ['spec', 'template', 'spec', 'containers', 0, 'env', 0, 'value'],
			stored: '1Gi',
			live: '1024Mi',
		},
	],
	[
		'any other field of a custom resource',
		{of: 'example.com/v1 Database', at: ['spec', 'cpu'], stored: '1000m', live: '1'},
	],
	[
		'a field that a custom resource has at such a place',
		{of: 'example.com/v1 Database', at: ['spec', 'resources', 'names', 'a'], stored: '1000m', live: '1'},
	],
	['two texts that are no quantities', {of: 'apps/v1 Deployment', at: limit, stored: 'much', live: 'more'}],
])('leaves %s', (_, question) => {
	expect(ask(quantityNormalizer, question)).toBeNull();
});

it('says both writings', () => {
	expect(ask(quantityNormalizer, {of: 'apps/v1 Deployment', at: limit, stored: 0.1, live: '100m'})).toBe(
		'0.1 and 100m are the same quantity',
	);
	expect(ask(quantityNormalizer, {of: 'apps/v1 Deployment', at: limit, stored: '100.5m', live: '101m'})).toBe(
		'the API server rounds 100.5m up to 101m (precision is limited to 1m)',
	);
});

const of = 'v1 Secret';
const arrived: Pick<Question, 'desired' | 'lives'> = {
	desired: {stringData: {a: 'text', b: 'é\n'}},
	lives: {data: {a: 'dGV4dA==', b: 'w6kK'}},
};

it.each<[string, Question]>([
	['the whole of it', {of, at: ['stringData'], ...arrived, stored: {a: 'text'}}],
	['a key', {of, at: ['stringData', 'a'], ...arrived, stored: 'text'}],
	['a key beyond ASCII', {of, at: ['stringData', 'b'], ...arrived, stored: 'é\n'}],
	['where it went', {of, at: ['data', 'a'], ...arrived, live: 'dGV4dA=='}],
	['what it wins over', {of, at: ['data', 'a'], ...arrived, stored: 'bG9zZXM=', live: 'dGV4dA=='}],
	['an empty one', {of, at: ['stringData'], stored: {}}],
])('folds %s', (_, question) => {
	expect(ask(stringDataNormalizer, question)).toBe('the API server stores stringData as base64-encoded data');
});

it.each<[string, Question]>([
	[
		'another text',
		{
			of,
			at: ['stringData', 'a'],
			desired: {stringData: {a: 'text'}},
			lives: {data: {a: 'b3RoZXI='}},
			stored: 'text',
		},
	],
	[
		'a text that did not arrive',
		{of, at: ['stringData', 'a'], desired: {stringData: {a: 'text'}}, lives: {data: {}}, stored: 'text'},
	],
	[
		'a whole of which a part did not arrive',
		{of, at: ['stringData'], lives: {data: {a: 'dGV4dA=='}}, stored: {a: 'text', b: 'text'}},
	],
	['a key that nobody stored', {of, at: ['data', 'c'], ...arrived, live: 'dGV4dA=='}],
	['data that is no base64', {of, at: ['data', 'a'], desired: {stringData: {a: 'text'}}, live: 'text'}],
	['a ConfigMap', {of: 'v1 ConfigMap', at: ['data', 'a'], ...arrived, live: 'dGV4dA=='}],
	['a Secret of another group', {of: 'example.com/v1 Secret', at: ['data', 'a'], ...arrived, live: 'dGV4dA=='}],
	['a key of the prototype', {of, at: ['data', 'constructor'], ...arrived, live: 'dGV4dA=='}],
])('leaves %s', (_, question) => {
	expect(ask(stringDataNormalizer, question)).toBeNull();
});
