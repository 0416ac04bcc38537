import {expect, it} from 'vitest';
import {
	allocatedValueNormalizer,
	serverMetadataNormalizer,
	sessionAffinityNormalizer,
	statusNormalizer,
	unknownFieldNormalizer,
	volumeClaimTemplatesNormalizer,
} from '../../../source/drift/normalize/server-fields.ts';
import {wording} from '../../support/wording.ts';
import {runNormalizer, type NormalizerCase} from './run-normalizer.ts';

const label = 'batch.kubernetes.io/controller-uid';

it.each<[string, NormalizerCase]>([
	['clusterIP', {of: 'v1 Service', at: ['spec', 'clusterIP'], live: '10.0.0.7'}],
	[
		'clusterIP that replaces an empty string',
		{of: 'v1 Service', at: ['spec', 'clusterIP'], stored: '', live: '10.0.0.7'},
	],
	['clusterIPs', {of: 'v1 Service', at: ['spec', 'clusterIPs'], live: ['10.0.0.7']}],
	['clusterIP owned by Helm', {of: 'v1 Service', at: ['spec', 'clusterIP'], live: '10.0.0.7', heldBy: 'helm/Update'}],
	['nodePort', {of: 'v1 Service', at: ['spec', 'ports', 0, 'nodePort'], stored: 0, live: 30_080}],
	['healthCheckNodePort', {of: 'v1 Service', at: ['spec', 'healthCheckNodePort'], live: 30_081}],
	['ipFamilies', {of: 'v1 Service', at: ['spec', 'ipFamilies'], live: ['IPv4']}],
	[
		'volumeName',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['spec', 'volumeName'],
			live: 'pvc-1',
			heldBy: 'kube-controller-manager/Update',
		},
	],
	['storageClassName', {of: 'v1 PersistentVolumeClaim', at: ['spec', 'storageClassName'], live: 'standard'}],
	[
		'ingressClassName',
		{of: 'networking.k8s.io/v1 Ingress', at: ['spec', 'ingressClassName'], live: 'nginx', heldBy: 'helm/Update'},
	],
	[
		'pvc-protection finalizer',
		{of: 'v1 PersistentVolumeClaim', at: ['metadata', 'finalizers'], live: ['kubernetes.io/pvc-protection']},
	],
	[
		'pv-protection finalizer',
		{of: 'v1 PersistentVolume', at: ['metadata', 'finalizers', 0], live: 'kubernetes.io/pv-protection'},
	],
	['claimRef', {of: 'v1 PersistentVolume', at: ['spec', 'claimRef'], live: {name: 'a', namespace: 'b', uid: 'u'}}],
	['Job selector', {of: 'batch/v1 Job', at: ['spec', 'selector'], live: {matchLabels: {[label]: 'u'}}}],
	[
		'Job controller-uid label',
		{of: 'batch/v1 Job', at: ['spec', 'template', 'metadata', 'labels', label], live: 'u'},
	],
	[
		'Job template labels',
		{of: 'batch/v1 Job', at: ['spec', 'template', 'metadata', 'labels'], live: {[label]: 'u', 'job-name': 'one'}},
	],
	[
		'namespace name label',
		{
			of: 'v1 Namespace',
			at: ['metadata', 'labels', 'kubernetes.io/metadata.name'],
			live: 'one',
			heldBy: 'kubectl-create/Update',
		},
	],
	['namespace finalizer', {of: 'v1 Namespace', at: ['spec'], live: {finalizers: ['kubernetes']}}],
	['nodeName', {of: 'v1 Pod', at: ['spec', 'nodeName'], live: 'node-1'}],
])('ignores the cluster-assigned %s', (_, testCase) => {
	expect(runNormalizer(allocatedValueNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['a changed clusterIP', {of: 'v1 Service', at: ['spec', 'clusterIP'], stored: '10.0.0.1', live: '10.0.0.7'}],
	['a removed clusterIP', {of: 'v1 Service', at: ['spec', 'clusterIP'], stored: 'None'}],
	['a changed nodePort', {of: 'v1 Service', at: ['spec', 'ports', 0, 'nodePort'], stored: 30_080, live: 30_081}],
	[
		'a manually set nodePort',
		{of: 'v1 Service', at: ['spec', 'ports', 0, 'nodePort'], live: 30_080, heldBy: 'kubectl-edit/Update'},
	],
	[
		'a manually set ipFamilyPolicy',
		{of: 'v1 Service', at: ['spec', 'ipFamilyPolicy'], live: 'PreferDualStack', heldBy: 'kubectl-patch/Update'},
	],
	[
		'a manually set ingressClassName',
		{
			of: 'networking.k8s.io/v1 Ingress',
			at: ['spec', 'ingressClassName'],
			live: 'nginx',
			heldBy: 'kubectl-edit/Update',
		},
	],
	['an added port', {of: 'v1 Service', at: ['spec', 'ports', 0], live: {port: 443}}],
	[
		'a storageClassName that the manifest sets to ""',
		{of: 'v1 PersistentVolumeClaim', at: ['spec', 'storageClassName'], stored: '', live: 'standard'},
	],
	[
		'a third-party finalizer',
		{
			of: 'v1 PersistentVolumeClaim',
			at: ['metadata', 'finalizers'],
			live: ['kubernetes.io/pvc-protection', 'example.com/mine'],
		},
	],
	[
		'a PVC finalizer on a ConfigMap',
		{of: 'v1 ConfigMap', at: ['metadata', 'finalizers'], live: ['kubernetes.io/pvc-protection']},
	],
	['a custom Job label', {of: 'batch/v1 Job', at: ['metadata', 'labels', 'app'], live: 'a'}],
	[
		'a mix of generated and custom Job labels',
		{of: 'batch/v1 Job', at: ['spec', 'template', 'metadata', 'labels'], live: {'job-name': 'one', app: 'a'}},
	],
	[
		'a Job selector with manualSelector',
		{
			of: 'batch/v1 Job',
			at: ['spec', 'selector'],
			desired: {spec: {manualSelector: true}},
			live: {matchLabels: {[label]: 'u'}},
		},
	],
	['a Job label on a Deployment', {of: 'apps/v1 Deployment', at: ['metadata', 'labels', 'job-name'], live: 'one'}],
	[
		'a mismatched namespace name label',
		{of: 'v1 Namespace', at: ['metadata', 'labels', 'kubernetes.io/metadata.name'], live: 'two'},
	],
	['a custom namespace finalizer', {of: 'v1 Namespace', at: ['spec'], live: {finalizers: ['kubernetes', 'mine']}}],
	['clusterIP in a custom resource', {of: 'example.com/v1 Service', at: ['spec', 'clusterIP'], live: '10.0.0.7'}],
])('does not treat %s as cluster-assigned', (_, testCase) => {
	expect(runNormalizer(allocatedValueNormalizer, testCase)).toBeNull();
});

it('ignores an assigned clusterIP when a sibling field was edited manually', () => {
	expect(
		runNormalizer(allocatedValueNormalizer, {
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
	).toMatchInlineSnapshot(`"the cluster assigns this value"`);
});

const of = 'apps/v1 StatefulSet';
const claim = ['spec', 'volumeClaimTemplates', 0];

it.each<[string, NormalizerCase]>([
	['the added apiVersion', {of, at: [...claim, 'apiVersion'], live: 'v1'}],
	['the added kind', {of, at: [...claim, 'kind'], live: 'PersistentVolumeClaim'}],
	['the default volumeMode', {of, at: [...claim, 'spec', 'volumeMode'], live: 'Filesystem'}],
	['the added status', {of, at: [...claim, 'status'], live: {phase: 'Pending'}}],
	['an overwritten status', {of, at: [...claim, 'status'], stored: {}, live: {phase: 'Pending'}}],
])('ignores %s in volumeClaimTemplates', (_, testCase) => {
	expect(runNormalizer(volumeClaimTemplatesNormalizer, testCase)).toEqual(wording('API server'));
});

it.each<[string, NormalizerCase]>([
	['a non-default volumeMode', {of, at: [...claim, 'spec', 'volumeMode'], live: 'Block'}],
	['a changed volumeMode', {of, at: [...claim, 'spec', 'volumeMode'], stored: 'Block', live: 'Filesystem'}],
	['a removed volumeMode', {of, at: [...claim, 'spec', 'volumeMode'], stored: 'Filesystem'}],
	['an added storage class', {of, at: [...claim, 'spec', 'storageClassName'], live: 'fast'}],
	['an added label', {of, at: [...claim, 'metadata', 'labels', 'status'], live: 'a'}],
	[
		'a custom resource field',
		{of: 'example.com/v1 StatefulSet', at: [...claim, 'kind'], live: 'PersistentVolumeClaim'},
	],
	['an added template', {of, at: claim, live: {apiVersion: 'v1', kind: 'PersistentVolumeClaim'}}],
])('does not ignore %s in volumeClaimTemplates', (_, testCase) => {
	expect(runNormalizer(volumeClaimTemplatesNormalizer, testCase)).toBeNull();
});

it.each<[string, NormalizerCase]>([
	[
		'a null creationTimestamp',
		{of: 'v1 ConfigMap', at: ['metadata', 'creationTimestamp'], stored: null, live: '2026-11-02T03:14:09Z'},
	],
	[
		'the creationTimestamp of an exported resource',
		{
			of: 'example.com/v1 Widget',
			at: ['metadata', 'creationTimestamp'],
			stored: '2020-01-01T00:00:00Z',
			live: '2026-11-02T03:14:09Z',
		},
	],
	['a generation in the manifest', {of: 'apps/v1 Deployment', at: ['metadata', 'generation'], stored: 4, live: 1}],
	['a selfLink in the manifest', {of: 'v1 ConfigMap', at: ['metadata', 'selfLink'], stored: '/api/v1/x'}],
	['a uid', {of: 'v1 ConfigMap', at: ['metadata', 'uid'], live: 'u'}],
])('ignores %s as server-managed metadata', (_, testCase) => {
	expect(runNormalizer(serverMetadataNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	[
		'a resourceVersion in the manifest, which fails the next write',
		{of: 'v1 ConfigMap', at: ['metadata', 'resourceVersion'], stored: '1', live: '2'},
	],
	['a uid in the manifest', {of: 'v1 ConfigMap', at: ['metadata', 'uid'], stored: 'a', live: 'b'}],
	[
		'a label named generation',
		{of: 'v1 ConfigMap', at: ['metadata', 'labels', 'generation'], stored: '4', live: '1'},
	],
	['a data key named generation', {of: 'v1 ConfigMap', at: ['data', 'generation'], stored: '4', live: '1'}],
	['a deletionTimestamp', {of: 'v1 ConfigMap', at: ['metadata', 'deletionTimestamp'], live: '2026-11-02T03:14:09Z'}],
])('does not ignore %s', (_, testCase) => {
	expect(runNormalizer(serverMetadataNormalizer, testCase)).toBeNull();
});

const at = ['spec', 'sessionAffinityConfig'];
const stored = {clientIP: {timeoutSeconds: 60}};

it.each<[string, NormalizerCase]>([
	['sessionAffinity is None', {of: 'v1 Service', at, stored, both: {spec: {sessionAffinity: 'None'}}}],
	['sessionAffinity is unset', {of: 'v1 Service', at, stored}],
])('ignores a dropped sessionAffinityConfig when %s', (_, testCase) => {
	expect(runNormalizer(sessionAffinityNormalizer, testCase)).toEqual(wording('sessionAffinityConfig', 'ClientIP'));
});

it.each<[string, NormalizerCase]>([
	['removed from a ClientIP Service', {of: 'v1 Service', at, stored, desired: {spec: {sessionAffinity: 'ClientIP'}}}],
	['with a changed timeout', {of: 'v1 Service', at, stored, live: {clientIP: {timeoutSeconds: 90}}}],
	['in a custom resource', {of: 'example.com/v1 Service', at, stored}],
])('does not ignore a sessionAffinityConfig %s', (_, testCase) => {
	expect(runNormalizer(sessionAffinityNormalizer, testCase)).toBeNull();
});

it.each<[string, NormalizerCase]>([
	[
		'a status in a CRD manifest',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['status', 'acceptedNames', 'kind'],
			stored: '',
			live: 'Widget',
		},
	],
	['an empty status in the manifest', {of: 'apps/v1 Deployment', at: ['status'], stored: {}, live: {replicas: 1}}],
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
	['a status that the API server dropped', {of: 'example.com/v1 Widget', at: ['status'], stored: {phase: 'New'}}],
])('ignores %s', (_, testCase) => {
	expect(runNormalizer(statusNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	[
		'a Helm-owned status on a kind without a status subresource',
		{of: 'example.com/v1 Widget', at: ['status', 'phase'], stored: 'New', live: 'Ready', heldBy: 'helm/Update'},
	],
	['a data key named status', {of: 'v1 ConfigMap', at: ['data', 'status'], stored: 'a', live: 'b'}],
	[
		'an annotation named status',
		{of: 'v1 ConfigMap', at: ['metadata', 'annotations', 'status'], stored: 'a', live: 'b'},
	],
])('does not ignore %s', (_, testCase) => {
	expect(runNormalizer(statusNormalizer, testCase)).toBeNull();
});

it.each<[string, NormalizerCase]>([
	['a misplaced field', {of: 'apps/v1 Deployment', at: ['spec', 'containers'], stored: [{name: 'a'}]}],
	['a misspelled field', {of: 'v1 Service', at: ['spec', 'ports', 0, 'targetport'], stored: 80}],
	['an unknown top-level field', {of: 'v1 ConfigMap', at: ['spec'], stored: {}}],
	['unknown custom resource metadata', {of: 'example.com/v1 Widget', at: ['metadata', 'team'], stored: 'a'}],
])('ignores %s that the API server drops', (_, testCase) => {
	expect(runNormalizer(unknownFieldNormalizer, testCase)).toEqual(wording());
});

it.each<[string, NormalizerCase]>([
	['a known field', {of: 'apps/v1 Deployment', at: ['spec', 'replicas'], stored: 1}],
	['a known optional field', {of: 'v1 Pod', at: ['spec', 'automountServiceAccountToken'], stored: false}],
	[
		'a field present in the live resource',
		{of: 'v1 Service', at: ['spec', 'ports', 0, 'targetport'], stored: 80, live: 81},
	],
	['an added field', {of: 'v1 Service', at: ['spec', 'novelty'], live: 1}],
	['a label', {of: 'v1 Service', at: ['metadata', 'labels', 'a'], stored: 'b'}],
	['a data key', {of: 'v1 ConfigMap', at: ['data', 'a'], stored: 'b'}],
	['a list item', {of: 'apps/v1 Deployment', at: ['spec', 'template', 'spec', 'containers', 0], stored: {name: 'a'}}],
	[
		'a CRD schema default',
		{
			of: 'apiextensions.k8s.io/v1 CustomResourceDefinition',
			at: ['spec', 'versions', 0, 'schema', 'openAPIV3Schema', 'default', 'a'],
			stored: 'b',
		},
	],
	[
		'a v1beta1 Ingress field',
		{
			of: 'networking.k8s.io/v1beta1 Ingress',
			at: ['spec', 'rules', 0, 'http', 'paths', 0, 'backend', 'serviceName'],
			stored: 'a',
		},
	],
	[
		'an autoscaling/v1 field',
		{of: 'autoscaling/v1 HorizontalPodAutoscaler', at: ['spec', 'targetCPUUtilizationPercentage'], stored: 50},
	],
	['a custom resource field', {of: 'example.com/v1 Widget', at: ['spec', 'size'], stored: 1}],
])('does not treat %s as a dropped unknown field', (_, testCase) => {
	expect(runNormalizer(unknownFieldNormalizer, testCase)).toBeNull();
});
