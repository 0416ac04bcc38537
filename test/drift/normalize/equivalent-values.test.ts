import {expect, it} from 'vitest';
import {
	base64Normalizer,
	emptyValueNormalizer,
	intOrStringNormalizer,
	protocolNormalizer,
	quantityNormalizer,
	stringDataNormalizer,
} from '../../../source/drift/normalize/equivalent-values.ts';
import {wording} from '../../support/wording.ts';
import {runNormalizer, type NormalizerCase} from './run-normalizer.ts';

it.each<[string, NormalizerCase]>([
	['Secret data', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4\ndCB0\nZXh0\n', live: 'dGV4dCB0ZXh0'}],
	['Secret data with CRLF', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4\r\ndA==\r\n', live: 'dGV4dA=='}],
	[
		'binaryData of a ConfigMap',
		{of: 'v1 ConfigMap', at: ['binaryData', 'a'], stored: 'AAEC\nAwQF', live: 'AAECAwQF'},
	],
	[
		'a caBundle',
		{of: 'apiregistration.k8s.io/v1 APIService', at: ['spec', 'caBundle'], stored: 'dGV4\ndA==', live: 'dGV4dA=='},
	],
])('ignores base64 line breaks in %s', (_, testCase) => {
	expect(runNormalizer(base64Normalizer, testCase)).toEqual(wording('base64'));
});

it.each<[string, NormalizerCase]>([
	['different bytes', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4\ndA==', live: 'dGV4dQ=='}],
	['invalid base64', {of: 'v1 Secret', at: ['data', 'a'], stored: 'not base64', live: 'not  base64'}],
	['a value with spaces', {of: 'v1 Secret', at: ['data', 'a'], stored: 'dGV4 dA==', live: 'dGV4dA=='}],
	['plain ConfigMap data', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: 'dGV4\ndA==', live: 'dGV4dA=='}],
	['stringData', {of: 'v1 Secret', at: ['stringData', 'a'], stored: 'dGV4\ndA==', live: 'dGV4dA=='}],
	['a removed key', {of: 'v1 Secret', at: ['data', 'a'], stored: ''}],
])('does not treat %s as equivalent base64', (_, testCase) => {
	expect(runNormalizer(base64Normalizer, testCase)).toBeNull();
});

const container = ['spec', 'template', 'spec', 'containers', 0];

it.each<[string, NormalizerCase]>([
	[
		'an empty list returned as null',
		{of: 'rbac.authorization.k8s.io/v1 Role', at: ['rules'], stored: [], live: null},
	],
	['an empty list', {of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'egress'], stored: []}],
	['an empty string', {of: 'apps/v1 Deployment', at: [...container, 'env', 0, 'value'], stored: ''}],
	['false', {of: 'apps/v1 Deployment', at: [...container, 'volumeMounts', 0, 'readOnly'], stored: false}],
	[
		'preserveUnknownFields: false',
		{of: 'apiextensions.k8s.io/v1 CustomResourceDefinition', at: ['spec', 'preserveUnknownFields'], stored: false},
	],
	['zero', {of: 'apps/v1 Deployment', at: [...container, 'livenessProbe', 'initialDelaySeconds'], stored: 0}],
	['an empty mapping', {of: 'v1 ConfigMap', at: ['metadata', 'labels'], stored: {}}],
	[
		'a mapping of empty mappings',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'resources'], stored: {limits: {}, requests: {}}, live: {}},
	],
	['null', {of: 'apps/v1 Deployment', at: [...container, 'readinessProbe'], stored: null}],
	['an empty string returned by the API server', {of: 'apps/v1 StatefulSet', at: ['spec', 'serviceName'], live: ''}],
	[
		'an empty struct that is always serialized',
		{of: 'batch/v1 CronJob', at: ['spec', 'jobTemplate', 'metadata'], live: {}},
	],
	[
		'a zero quantity',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'env', 0, 'valueFrom', 'resourceFieldRef', 'divisor'], live: '0'},
	],
	[
		'an empty capabilities list',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'securityContext', 'capabilities', 'add'], stored: []},
	],
	[
		'empty annotations on a custom resource',
		{of: 'example.com/v1 Widget', at: ['metadata', 'annotations'], stored: {}},
	],
])('treats %s as an omitted field', (_, testCase) => {
	expect(runNormalizer(emptyValueNormalizer, testCase)).toEqual(wording());
});

it('treats null in a string map as an empty string', () => {
	expect(
		runNormalizer(emptyValueNormalizer, {of: 'v1 ConfigMap', at: ['data', 'a'], stored: null, live: ''}),
	).toMatchInlineSnapshot(`"the API server stores null as an empty string in this field"`);
	expect(
		runNormalizer(emptyValueNormalizer, {of: 'v1 Secret', at: ['data', 'a'], stored: null, live: ''}),
	).toMatchInlineSnapshot(`"the API server stores null as an empty string in this field"`);
});

it.each<[string, NormalizerCase]>([
	[
		'automountServiceAccountToken: false',
		{of: 'v1 Pod', at: ['spec', 'automountServiceAccountToken'], stored: false},
	],
	[
		'allowPrivilegeEscalation: false',
		{of: 'v1 Pod', at: ['spec', 'containers', 0, 'securityContext', 'allowPrivilegeEscalation'], stored: false},
	],
	['replicas: 0', {of: 'apps/v1 Deployment', at: ['spec', 'replicas'], stored: 0}],
	[
		'an empty podSelector',
		{of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'ingress', 0, 'from', 0, 'podSelector'], stored: {}},
	],
	['emptyDir: {}', {of: 'v1 Pod', at: ['spec', 'volumes', 0, 'emptyDir'], stored: {}}],
	['an empty storage class', {of: 'v1 PersistentVolumeClaim', at: ['spec', 'storageClassName'], stored: ''}],
	['an allow-all ingress rule', {of: 'networking.k8s.io/v1 NetworkPolicy', at: ['spec', 'ingress', 0], stored: {}}],
	[
		'a non-empty list',
		{of: 'rbac.authorization.k8s.io/v1 Role', at: ['rules'], stored: [], live: [{verbs: ['get']}]},
	],
	['a cleared ConfigMap value', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: 'a', live: ''}],
	['an added ConfigMap key with an empty value', {of: 'v1 ConfigMap', at: ['data', 'a'], live: ''}],
	['an empty label', {of: 'v1 ConfigMap', at: ['metadata', 'labels', 'a'], stored: ''}],
	['an empty ConfigMap value', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: ''}],
	['an empty list in a custom resource', {of: 'example.com/v1 Widget', at: ['spec', 'list'], stored: []}],
	['true', {of: 'v1 Pod', at: ['spec', 'hostNetwork'], stored: false, live: true}],
])('does not treat %s as an omitted field', (_, testCase) => {
	expect(runNormalizer(emptyValueNormalizer, testCase)).toBeNull();
});

it.each<[string, NormalizerCase]>([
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
])('ignores quotes around a number in %s', (_, testCase) => {
	expect(runNormalizer(intOrStringNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['a different number', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80', live: 8080}],
	[
		'a percentage',
		{of: 'apps/v1 Deployment', at: ['spec', 'strategy', 'rollingUpdate', 'maxSurge'], stored: 25, live: '25%'},
	],
	['a port name', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: 'http', live: 80}],
	[
		'a number with a leading zero',
		{of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '080', live: 80},
	],
	['ConfigMap data', {of: 'v1 ConfigMap', at: ['data', 'port'], stored: 80, live: '80'}],
	['an integer-only field', {of: 'v1 Service', at: ['spec', 'ports', 0, 'port'], stored: '80', live: 80}],
	[
		'a custom resource field',
		{of: 'example.com/v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80', live: 80},
	],
	['a missing field', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetPort'], stored: '80'}],
])('does not treat %s as an equivalent IntOrString', (_, testCase) => {
	expect(runNormalizer(intOrStringNormalizer, testCase)).toBeNull();
});

it.each<[string, NormalizerCase]>([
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
	['an EndpointSlice', {of: 'discovery.k8s.io/v1 EndpointSlice', at: ['ports', 0, 'protocol'], live: 'TCP'}],
	[
		'a port with an empty protocol',
		{of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], stored: '', live: 'TCP'},
	],
])('ignores the default TCP protocol in %s', (_, testCase) => {
	expect(runNormalizer(protocolNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['UDP', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], live: 'UDP'}],
	['a change from UDP to TCP', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], stored: 'UDP', live: 'TCP'}],
	['a removed protocol', {of: 'v1 Service', at: ['spec', 'ports', 0, 'protocol'], stored: 'TCP'}],
	['a custom resource field', {of: 'example.com/v1 Service', at: ['spec', 'ports', 0, 'protocol'], live: 'TCP'}],
	['a label', {of: 'v1 Service', at: ['metadata', 'labels', 'protocol'], live: 'TCP'}],
])('does not treat %s as the default protocol', (_, testCase) => {
	expect(runNormalizer(protocolNormalizer, testCase)).toBeNull();
});

const limit = ['spec', 'template', 'spec', 'containers', 0, 'resources', 'limits', 'cpu'];

it.each<[string, NormalizerCase]>([
	['a limit', {of: 'apps/v1 Deployment', at: limit, stored: '1000m', live: '1'}],
	['an unquoted limit', {of: 'apps/v1 Deployment', at: limit, stored: 0.5, live: '500m'}],
	['a limit that the API server rounds up', {of: 'apps/v1 Deployment', at: limit, stored: '100u', live: '1m'}],
	[
		'a PVC size',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['spec', 'resources', 'requests', 'storage'],
			stored: '1024Mi',
			live: '1Gi',
		},
	],
	[
		'a volumeClaimTemplates size',
		{
			of: 'apps/v1 StatefulSet',
			at: ['spec', 'volumeClaimTemplates', 0, 'spec', 'resources', 'requests', 'storage'],
			stored: '0.5Gi',
			live: '512Mi',
		},
	],
	[
		'an emptyDir sizeLimit',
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
])('ignores an equivalent quantity in %s', (_, testCase) => {
	expect(runNormalizer(quantityNormalizer, testCase)).toMatch(/same quantity|rounds/v);
});

it.each<[string, NormalizerCase]>([
	['a different amount', {of: 'apps/v1 Deployment', at: limit, stored: '1000M', live: '1000Mi'}],
	['a rounded-down value', {of: 'apps/v1 Deployment', at: limit, stored: '1900u', live: '1m'}],
	['a removed limit', {of: 'apps/v1 Deployment', at: limit, stored: '1'}],
	['an added limit', {of: 'apps/v1 Deployment', at: limit, live: '1'}],
	['ConfigMap data', {of: 'v1 ConfigMap', at: ['data', 'cpu'], stored: '1000m', live: '1'}],
	['a ConfigMap key named resources', {of: 'v1 ConfigMap', at: ['data', 'resources'], stored: '1000m', live: '1'}],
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
		'an arbitrary custom resource field',
		{of: 'example.com/v1 Database', at: ['spec', 'cpu'], stored: '1000m', live: '1'},
	],
	[
		'an unrelated field under resources in a custom resource',
		{of: 'example.com/v1 Database', at: ['spec', 'resources', 'names', 'a'], stored: '1000m', live: '1'},
	],
	['an unparsable value', {of: 'apps/v1 Deployment', at: limit, stored: 'much', live: 'more'}],
])('does not treat %s as an equivalent quantity', (_, testCase) => {
	expect(runNormalizer(quantityNormalizer, testCase)).toBeNull();
});

it('includes both forms of a quantity in the reason', () => {
	expect(
		runNormalizer(quantityNormalizer, {of: 'apps/v1 Deployment', at: limit, stored: 0.1, live: '100m'}),
	).toMatchInlineSnapshot(`"0.1 and 100m are the same quantity"`);
	expect(
		runNormalizer(quantityNormalizer, {of: 'apps/v1 Deployment', at: limit, stored: '100.5m', live: '101m'}),
	).toMatchInlineSnapshot(`"the API server rounds 100.5m up to 101m (precision is limited to 1m)"`);
});

const of = 'v1 Secret';
const convertedSecret: Pick<NormalizerCase, 'desired' | 'lives'> = {
	desired: {stringData: {a: 'text', b: 'é\n'}},
	lives: {data: {a: 'dGV4dA==', b: 'w6kK'}},
};

it.each<[string, NormalizerCase]>([
	['the whole map', {of, at: ['stringData'], ...convertedSecret, stored: {a: 'text'}}],
	['a single key', {of, at: ['stringData', 'a'], ...convertedSecret, stored: 'text'}],
	['a non-ASCII value', {of, at: ['stringData', 'b'], ...convertedSecret, stored: 'é\n'}],
	['the resulting data key', {of, at: ['data', 'a'], ...convertedSecret, live: 'dGV4dA=='}],
	['an overridden data key', {of, at: ['data', 'a'], ...convertedSecret, stored: 'bG9zZXM=', live: 'dGV4dA=='}],
	['an empty map', {of, at: ['stringData'], stored: {}}],
])('ignores the conversion of stringData to data for %s', (_, testCase) => {
	expect(runNormalizer(stringDataNormalizer, testCase)).toEqual(wording('stringData', 'base64-encoded'));
});

it.each<[string, NormalizerCase]>([
	[
		'a changed value',
		{
			of,
			at: ['stringData', 'a'],
			desired: {stringData: {a: 'text'}},
			lives: {data: {a: 'b3RoZXI='}},
			stored: 'text',
		},
	],
	[
		'a missing key',
		{of, at: ['stringData', 'a'], desired: {stringData: {a: 'text'}}, lives: {data: {}}, stored: 'text'},
	],
	['a partly missing map', {of, at: ['stringData'], lives: {data: {a: 'dGV4dA=='}}, stored: {a: 'text', b: 'text'}}],
	['an added key', {of, at: ['data', 'c'], ...convertedSecret, live: 'dGV4dA=='}],
	['invalid base64', {of, at: ['data', 'a'], desired: {stringData: {a: 'text'}}, live: 'text'}],
	['ConfigMap data', {of: 'v1 ConfigMap', at: ['data', 'a'], ...convertedSecret, live: 'dGV4dA=='}],
	[
		'data in a custom resource named Secret',
		{of: 'example.com/v1 Secret', at: ['data', 'a'], ...convertedSecret, live: 'dGV4dA=='},
	],
	['an added key named constructor', {of, at: ['data', 'constructor'], ...convertedSecret, live: 'dGV4dA=='}],
])('does not attribute %s to stringData conversion', (_, testCase) => {
	expect(runNormalizer(stringDataNormalizer, testCase)).toBeNull();
});
