import {describe, expect, it} from 'vitest';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {
	getListType,
	inferListTypes,
	isAtomicMap,
	isOrderedList,
	isUnorderedList,
} from '../../source/drift/merge-keys.ts';
import {walkLeafFields} from '../../source/drift/walk.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {yaml} from './comparison.ts';

const noInferredTypes = inferListTypes([]);
const splitPath = (path: string): readonly string[] => path.split('.');
const container = 'spec.template.spec.containers.[]';

describe('getListType', () => {
	it.each([
		['apps/Deployment', 'spec.template.spec.containers', 'name'],
		['apps/Deployment', 'spec.template.spec.initContainers', 'name'],
		['apps/Deployment', `${container}.ports`, 'containerPort,protocol'],
		['apps/Deployment', `${container}.env`, 'name'],
		['apps/Deployment', `${container}.volumeMounts`, 'mountPath'],
		['apps/StatefulSet', `${container}.volumeDevices`, 'devicePath'],
		['apps/DaemonSet', 'spec.template.spec.volumes', 'name'],
		['batch/CronJob', 'spec.jobTemplate.spec.template.spec.containers', 'name'],
		['batch/Job', 'spec.template.spec.hostAliases', 'ip'],
		['/Pod', 'spec.imagePullSecrets', 'name'],
		['/Pod', 'spec.topologySpreadConstraints', 'topologyKey,whenUnsatisfiable'],
		['/Service', 'spec.ports', 'port,protocol'],
		['/ServiceAccount', 'secrets', 'name'],
		['/ConfigMap', 'metadata.ownerReferences', 'uid'],
		['shop.example.test/Widget', 'metadata.ownerReferences', 'uid'],
		['admissionregistration.k8s.io/MutatingWebhookConfiguration', 'webhooks', 'name'],
		['admissionregistration.k8s.io/ValidatingAdmissionPolicy', 'spec.variables', 'name'],
	])('returns the merge keys of %s %s', (kind, path, keys) => {
		const [group, name] = kind.split('/');
		expect(getListType(group!, name!, splitPath(path), noInferredTypes)).toEqual({
			by: 'keys',
			keys: keys.split(','),
		});
	});

	it.each([
		['apps/Deployment', `${container}.args`],
		['apps/Deployment', `${container}.envFrom`],
		['apps/Deployment', 'spec.template.spec.tolerations'],
		['apps/StatefulSet', 'spec.volumeClaimTemplates'],
		['rbac.authorization.k8s.io/Role', 'rules'],
		['networking.k8s.io/Ingress', 'spec.rules'],
		['/ServiceAccount', 'imagePullSecrets'],
		['autoscaling/HorizontalPodAutoscaler', 'spec.metrics'],
		['apiextensions.k8s.io/CustomResourceDefinition', 'spec.versions'],
		['shop.example.test/Widget', 'spec.containers'],
	])('matches %s %s by position', (kind, path) => {
		const [group, name] = kind.split('/');
		expect(getListType(group!, name!, splitPath(path), noInferredTypes)).toEqual({by: 'position'});
	});

	it('treats finalizers as a set', () => {
		expect(getListType('', 'Namespace', ['metadata', 'finalizers'], noInferredTypes)).toEqual({by: 'value'});
	});

	it('infers the type of an unknown list from managedFields', () => {
		const proven = inferListTypes(
			readManagedFields({
				metadata: {
					managedFields: [
						{
							manager: 'a',
							operation: 'Apply',
							fieldsType: 'FieldsV1',
							fieldsV1: {
								'f:spec': {
									'f:parts': {'k:{"id":"x","zone":1}': {'f:tags': {'v:"red"': {}}}},
									'f:list': {},
								},
							},
						},
					],
				},
			}),
		);
		expect(getListType('shop.example.test', 'Widget', ['spec', 'parts'], proven)).toEqual({
			by: 'keys',
			keys: ['id', 'zone'],
		});
		expect(getListType('shop.example.test', 'Widget', ['spec', 'parts', '[]', 'tags'], proven)).toEqual({
			by: 'value',
		});
		expect(getListType('shop.example.test', 'Widget', ['spec', 'list'], proven)).toEqual({by: 'position'});
	});
});

describe('list order', () => {
	it('ignores order for rules and metrics but not for init containers and args', () => {
		expect(isUnorderedList('rbac.authorization.k8s.io', 'ClusterRole', ['rules'])).toBe(true);
		expect(isUnorderedList('autoscaling', 'HorizontalPodAutoscaler', ['spec', 'metrics'])).toBe(true);
		expect(isUnorderedList('apps', 'Deployment', splitPath(`${container}.args`))).toBe(false);
		expect(isUnorderedList('shop.example.test', 'Widget', ['rules'])).toBe(false);
		expect(isOrderedList('', 'Pod', ['spec', 'initContainers'])).toBe(true);
		expect(isOrderedList('', 'Pod', ['spec', 'containers'])).toBe(false);
	});
});

describe('isAtomicMap', () => {
	it.each([
		['apps/Deployment', 'spec.selector'],
		['apps/Deployment', 'spec.template.spec.nodeSelector'],
		['apps/Deployment', `${container}.env.[].valueFrom.secretKeyRef`],
		['/Service', 'spec.selector'],
		['rbac.authorization.k8s.io/RoleBinding', 'roleRef'],
		['rbac.authorization.k8s.io/RoleBinding', 'subjects.[]'],
		['networking.k8s.io/NetworkPolicy', 'spec.podSelector'],
	])('treats %s %s as atomic', (kind, path) => {
		const [group, name] = kind.split('/');
		expect(isAtomicMap(group!, name!, splitPath(path))).toBe(true);
	});

	it.each([
		['apps/Deployment', 'metadata.labels'],
		['apps/Deployment', 'spec.strategy'],
		['apps/Deployment', `${container}.resources.limits`],
		['/PersistentVolume', 'spec.claimRef'],
		['/ConfigMap', 'data'],
		['shop.example.test/Widget', 'spec.selector'],
	])('treats %s %s as granular', (kind, path) => {
		const [group, name] = kind.split('/');
		expect(isAtomicMap(group!, name!, splitPath(path))).toBe(false);
	});
});

describe('walkLeafFields', () => {
	const paths = (value: JsonValue, kind = 'Pod'): readonly string[] =>
		[...walkLeafFields(value, {group: '', kind, proven: noInferredTypes})].map(({path}) => formatFieldPath(path));

	it('yields scalars and empty collections, using merge keys in paths', () => {
		expect(
			paths(
				yaml('{metadata: {labels: {}}, spec: {containers: [{name: a, args: [x, y], env: []}], volumes: null}}'),
			),
		).toEqual([
			'metadata.labels',
			'spec.containers[name=a].name',
			'spec.containers[name=a].args[0]',
			'spec.containers[name=a].args[1]',
			'spec.containers[name=a].env',
			'spec.volumes',
		]);
	});

	it('uses indexes when merge keys are missing or duplicated', () => {
		expect(paths(yaml('spec: {containers: [{name: a}, {image: b}]}'))).toEqual([
			'spec.containers[0].name',
			'spec.containers[1].image',
		]);
		expect(paths(yaml('spec: {containers: [{name: a}, {name: a}]}'))).toEqual([
			'spec.containers[0].name',
			'spec.containers[1].name',
		]);
	});

	it('yields one leaf for a scalar', () => {
		expect(paths('text')).toEqual(['']);
	});
});
