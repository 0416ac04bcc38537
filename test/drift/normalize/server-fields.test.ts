import {expect, it} from 'vitest';
import {
	allocatedValueNormalizer,
	serverMetadataNormalizer,
	sessionAffinityNormalizer,
	statusNormalizer,
	unknownFieldNormalizer,
	volumeClaimTemplatesNormalizer,
} from '../../../source/drift/normalize/server-fields.ts';
import {ask, type Question} from './ask.ts';

const label = 'batch.kubernetes.io/controller-uid';

it.each<[string, Question]>([
	['an address', {of: 'v1 Service', at: ['spec', 'clusterIP'], live: '10.0.0.7'}],
	[
		'an address in the place of an empty text',
		{of: 'v1 Service', at: ['spec', 'clusterIP'], stored: '', live: '10.0.0.7'},
	],
	['addresses', {of: 'v1 Service', at: ['spec', 'clusterIPs'], live: ['10.0.0.7']}],
	[
		'an address that Helm is booked for',
		{of: 'v1 Service', at: ['spec', 'clusterIP'], live: '10.0.0.7', heldBy: 'helm/Update'},
	],
	['a node port', {of: 'v1 Service', at: ['spec', 'ports', 0, 'nodePort'], stored: 0, live: 30_080}],
	['a health port', {of: 'v1 Service', at: ['spec', 'healthCheckNodePort'], live: 30_081}],
	['families', {of: 'v1 Service', at: ['spec', 'ipFamilies'], live: ['IPv4']}],
	[
		'a volume',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['spec', 'volumeName'],
			live: 'pvc-1',
			heldBy: 'kube-controller-manager/Update',
		},
	],
	['a default class', {of: 'v1 PersistentVolumeClaim', at: ['spec', 'storageClassName'], live: 'standard'}],
	[
		'the default class of an Ingress',
		{of: 'networking.k8s.io/v1 Ingress', at: ['spec', 'ingressClassName'], live: 'nginx', heldBy: 'helm/Update'},
	],
	[
		'a guard',
		{of: 'v1 PersistentVolumeClaim', at: ['metadata', 'finalizers'], live: ['kubernetes.io/pvc-protection']},
	],
	[
		'a guard of its own',
		{of: 'v1 PersistentVolume', at: ['metadata', 'finalizers', 0], live: 'kubernetes.io/pv-protection'},
	],
	['a claim', {of: 'v1 PersistentVolume', at: ['spec', 'claimRef'], live: {name: 'a', namespace: 'b', uid: 'u'}}],
	['the selector of a Job', {of: 'batch/v1 Job', at: ['spec', 'selector'], live: {matchLabels: {[label]: 'u'}}}],
	['a label of a Job', {of: 'batch/v1 Job', at: ['spec', 'template', 'metadata', 'labels', label], live: 'u'}],
	[
		'labels of a Job',
		{of: 'batch/v1 Job', at: ['spec', 'template', 'metadata', 'labels'], live: {[label]: 'u', 'job-name': 'one'}},
	],
	[
		'the label of a namespace',
		{
			of: 'v1 Namespace',
			at: ['metadata', 'labels', 'kubernetes.io/metadata.name'],
			live: 'one',
			heldBy: 'kubectl-create/Update',
		},
	],
	['the guard of a namespace', {of: 'v1 Namespace', at: ['spec'], live: {finalizers: ['kubernetes']}}],
	['the node of a Pod', {of: 'v1 Pod', at: ['spec', 'nodeName'], live: 'node-1'}],
])('folds %s', (_, question) => {
	expect(ask(allocatedValueNormalizer, question)).toBe('the cluster assigns this value');
});

it.each<[string, Question]>([
	['a stored address', {of: 'v1 Service', at: ['spec', 'clusterIP'], stored: '10.0.0.1', live: '10.0.0.7'}],
	['an address that is gone', {of: 'v1 Service', at: ['spec', 'clusterIP'], stored: 'None'}],
	['a stored node port', {of: 'v1 Service', at: ['spec', 'ports', 0, 'nodePort'], stored: 30_080, live: 30_081}],
	[
		'a node port that a person chose',
		{of: 'v1 Service', at: ['spec', 'ports', 0, 'nodePort'], live: 30_080, heldBy: 'kubectl-edit/Update'},
	],
	[
		'a policy that a person chose',
		{of: 'v1 Service', at: ['spec', 'ipFamilyPolicy'], live: 'PreferDualStack', heldBy: 'kubectl-patch/Update'},
	],
	[
		'a class that a person chose',
		{
			of: 'networking.k8s.io/v1 Ingress',
			at: ['spec', 'ingressClassName'],
			live: 'nginx',
			heldBy: 'kubectl-edit/Update',
		},
	],
	['a port', {of: 'v1 Service', at: ['spec', 'ports', 0], live: {port: 443}}],
	[
		'a stored empty class',
		{of: 'v1 PersistentVolumeClaim', at: ['spec', 'storageClassName'], stored: '', live: 'standard'},
	],
	[
		'a finalizer of somebody',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['metadata', 'finalizers'],
			live: ['kubernetes.io/pvc-protection', 'example.com/mine'],
		},
	],
	[
		'a guard of another kind',
		{of: 'v1 ConfigMap', at: ['metadata', 'finalizers'], live: ['kubernetes.io/pvc-protection']},
	],
	['another label of a Job', {of: 'batch/v1 Job', at: ['metadata', 'labels', 'app'], live: 'a'}],
	[
		'labels of a Job among which is another',
		{of: 'batch/v1 Job', at: ['spec', 'template', 'metadata', 'labels'], live: {'job-name': 'one', app: 'a'}},
	],
	[
		'the selector of a Job that brings its own',
		{
			of: 'batch/v1 Job',
			at: ['spec', 'selector'],
			desired: {spec: {manualSelector: true}},
			live: {matchLabels: {[label]: 'u'}},
		},
	],
	[
		'a label of a Job on a Deployment',
		{of: 'apps/v1 Deployment', at: ['metadata', 'labels', 'job-name'], live: 'one'},
	],
	[
		'another name of a namespace',
		{of: 'v1 Namespace', at: ['metadata', 'labels', 'kubernetes.io/metadata.name'], live: 'two'},
	],
	['another guard of a namespace', {of: 'v1 Namespace', at: ['spec'], live: {finalizers: ['kubernetes', 'mine']}}],
	['an address of a custom resource', {of: 'example.com/v1 Service', at: ['spec', 'clusterIP'], live: '10.0.0.7'}],
])('leaves %s', (_, question) => {
	expect(ask(allocatedValueNormalizer, question)).toBeNull();
});

it('blames nobody for what the server filled in beside the edit of a person', () => {
	expect(
		ask(allocatedValueNormalizer, {
			of: 'v1 Service',
			at: ['spec', 'clusterIP'],
			live: '10.0.0.7',
			lives: {
				metadata: {
					managedFields: [
						{
							manager: 'helm',
							operation: 'Apply',
							fieldsType: 'FieldsV1',
							fieldsV1: {'f:spec': {'f:selector': {}}},
						},
						{
							manager: 'kubectl-edit',
							operation: 'Update',
							fieldsType: 'FieldsV1',
							fieldsV1: {'f:spec': {'f:type': {}}},
							time: '2026-11-02T03:14:09Z',
						},
					],
				},
			},
		}),
	).toBe('the cluster assigns this value');
});

const of = 'apps/v1 StatefulSet';
const claim = ['spec', 'volumeClaimTemplates', 0];

it.each<[string, Question]>([
	['its version', {of, at: [...claim, 'apiVersion'], live: 'v1'}],
	['its kind', {of, at: [...claim, 'kind'], live: 'PersistentVolumeClaim'}],
	['its mode', {of, at: [...claim, 'spec', 'volumeMode'], live: 'Filesystem'}],
	['its status', {of, at: [...claim, 'status'], live: {phase: 'Pending'}}],
	['a stored status', {of, at: [...claim, 'status'], stored: {}, live: {phase: 'Pending'}}],
])('folds %s', (_, question) => {
	expect(ask(volumeClaimTemplatesNormalizer, question)).toMatch(/the API server/v);
});

it.each<[string, Question]>([
	['another mode', {of, at: [...claim, 'spec', 'volumeMode'], live: 'Block'}],
	['a stored mode', {of, at: [...claim, 'spec', 'volumeMode'], stored: 'Block', live: 'Filesystem'}],
	['a mode that is gone', {of, at: [...claim, 'spec', 'volumeMode'], stored: 'Filesystem'}],
	['a storage class', {of, at: [...claim, 'spec', 'storageClassName'], live: 'fast'}],
	['its labels', {of, at: [...claim, 'metadata', 'labels', 'status'], live: 'a'}],
	['another kind', {of: 'example.com/v1 StatefulSet', at: [...claim, 'kind'], live: 'PersistentVolumeClaim'}],
	['one more claim', {of, at: claim, live: {apiVersion: 'v1', kind: 'PersistentVolumeClaim'}}],
])('leaves %s', (_, question) => {
	expect(ask(volumeClaimTemplatesNormalizer, question)).toBeNull();
});

it.each<[string, Question]>([
	[
		'null as time of creation',
		{of: 'v1 ConfigMap', at: ['metadata', 'creationTimestamp'], stored: null, live: '2026-11-02T03:14:09Z'},
	],
	[
		'the time of creation of an export',
		{
			of: 'example.com/v1 Widget',
			at: ['metadata', 'creationTimestamp'],
			stored: '2020-01-01T00:00:00Z',
			live: '2026-11-02T03:14:09Z',
		},
	],
	['a stored generation', {of: 'apps/v1 Deployment', at: ['metadata', 'generation'], stored: 4, live: 1}],
	['a stored link', {of: 'v1 ConfigMap', at: ['metadata', 'selfLink'], stored: '/api/v1/x'}],
	['a uid', {of: 'v1 ConfigMap', at: ['metadata', 'uid'], live: 'u'}],
])('folds %s', (_, question) => {
	expect(ask(serverMetadataNormalizer, question)).toMatch(/^the API server sets \w+ itself$/v);
});

it.each<[string, Question]>([
	[
		'a stored resourceVersion, on which the next write fails',
		{of: 'v1 ConfigMap', at: ['metadata', 'resourceVersion'], stored: '1', live: '2'},
	],
	['a stored uid', {of: 'v1 ConfigMap', at: ['metadata', 'uid'], stored: 'a', live: 'b'}],
	['a label', {of: 'v1 ConfigMap', at: ['metadata', 'labels', 'generation'], stored: '4', live: '1'}],
	['a field of that name elsewhere', {of: 'v1 ConfigMap', at: ['data', 'generation'], stored: '4', live: '1'}],
	[
		'a deletion that has begun',
		{of: 'v1 ConfigMap', at: ['metadata', 'deletionTimestamp'], live: '2026-11-02T03:14:09Z'},
	],
])('leaves %s', (_, question) => {
	expect(ask(serverMetadataNormalizer, question)).toBeNull();
});

const at = ['spec', 'sessionAffinityConfig'];
const stored = {clientIP: {timeoutSeconds: 60}};

it.each<[string, Question]>([
	['details of no affinity', {of: 'v1 Service', at, stored, both: {spec: {sessionAffinity: 'None'}}}],
	['details alone', {of: 'v1 Service', at, stored}],
])('folds %s', (_, question) => {
	expect(ask(sessionAffinityNormalizer, question)).toBe(
		'the API server drops sessionAffinityConfig unless sessionAffinity is ClientIP',
	);
});

it.each<[string, Question]>([
	['details that were taken away', {of: 'v1 Service', at, stored, desired: {spec: {sessionAffinity: 'ClientIP'}}}],
	['details that were changed', {of: 'v1 Service', at, stored, live: {clientIP: {timeoutSeconds: 90}}}],
	['another kind', {of: 'example.com/v1 Service', at, stored}],
])('leaves %s', (_, question) => {
	expect(ask(sessionAffinityNormalizer, question)).toBeNull();
});

it.each<[string, Question]>([
	[
		'a stored status',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['status', 'acceptedNames', 'kind'],
			stored: '',
			live: 'Widget',
		},
	],
	['a status of nothing', {of: 'apps/v1 Deployment', at: ['status'], stored: {}, live: {replicas: 1}}],
	[
		'the status of a custom resource',
		{
			of: 'example.com/v1 Widget',
			at: ['status', 'phase'],
			stored: 'New',
			live: 'Ready',
			heldBy: 'operator/Update/status',
		},
	],
	['one that is left out', {of: 'example.com/v1 Widget', at: ['status'], stored: {phase: 'New'}}],
])('folds %s', (_, question) => {
	expect(ask(statusNormalizer, question)).toBe('the status is set by controllers, not by the manifest');
});

it.each<[string, Question]>([
	[
		'a status that the manifest did write, without a subresource',
		{of: 'example.com/v1 Widget', at: ['status', 'phase'], stored: 'New', live: 'Ready', heldBy: 'helm/Update'},
	],
	['a field of that name elsewhere', {of: 'v1 ConfigMap', at: ['data', 'status'], stored: 'a', live: 'b'}],
	['an annotation', {of: 'v1 ConfigMap', at: ['metadata', 'annotations', 'status'], stored: 'a', live: 'b'}],
])('leaves %s', (_, question) => {
	expect(ask(statusNormalizer, question)).toBeNull();
});

it.each<[string, Question]>([
	['a field at the wrong place', {of: 'apps/v1 Deployment', at: ['spec', 'containers'], stored: [{name: 'a'}]}],
	['a wrong name', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetport'], stored: 80}],
	['a key of the object', {of: 'v1 ConfigMap', at: ['spec'], stored: {}}],
	[
		'a key of the metadata of a custom resource',
		{of: 'example.com/v1 Widget', at: ['metadata', 'team'], stored: 'a'},
	],
])('folds %s', (_, question) => {
	expect(ask(unknownFieldNormalizer, question)).toMatch(/^\w+ has no such field, so the API server drops it$/v);
});

it.each<[string, Question]>([
	['a field that the kind has', {of: 'apps/v1 Deployment', at: ['spec', 'replicas'], stored: 1}],
	['a field behind a pointer', {of: 'v1 Pod', at: ['spec', 'automountServiceAccountToken'], stored: false}],
	['a field that lives', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetport'], stored: 80, live: 81}],
	['a field that somebody added', {of: 'v1 Service', at: ['spec', 'novelty'], live: 1}],
	['a label', {of: 'v1 Service', at: ['metadata', 'labels', 'a'], stored: 'b'}],
	['a key of data', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: 'b'}],
	[
		'an item of a list',
		{of: 'apps/v1 Deployment', at: ['spec', 'template', 'spec', 'containers', 0], stored: {name: 'a'}},
	],
	[
		'the default of a schema',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['spec', 'versions', 0, 'schema', 'openAPIV3Schema', 'default', 'a'],
			stored: 'b',
		},
	],
	[
		'another version',
		{
			of: 'networking.k8s.io/v1beta1 Ingress',
			at: ['spec', 'rules', 0, 'http', 'paths', 0, 'backend', 'serviceName'],
			stored: 'a',
		},
	],
	[
		'the first version of an autoscaler',
		{of: 'autoscaling/v1 HorizontalPodAutoscaler', at: ['spec', 'targetCPUUtilizationPercentage'], stored: 50},
	],
	['a custom resource', {of: 'example.com/v1 Widget', at: ['spec', 'size'], stored: 1}],
])('leaves %s', (_, question) => {
	expect(ask(unknownFieldNormalizer, question)).toBeNull();
});
