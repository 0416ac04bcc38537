import {describe, expect, it} from 'vitest';
import type {Permission} from '../../source/kubernetes/types.ts';
import {
	buildMinimalRoles,
	listRequiredPermissions,
	parseDeniedPermission,
	parseGroupResource,
} from '../../source/triage/facts/rbac.ts';
import {wording} from '../support/wording.ts';

const deployments = {apiVersion: 'apps/v1', kind: 'Deployment', plural: 'deployments', namespaced: true};
const roles = {
	apiVersion: 'rbac.authorization.k8s.io/v1',
	kind: 'ClusterRole',
	plural: 'clusterroles',
	namespaced: false,
};

const createPermission = (
	verb: string,
	resource: string,
	allowed: boolean | null,
	namespace: string | null = 'shop',
): Permission => ({verb, resource, namespace, allowed, needed: 'triage', without: 'something'});

describe('required permissions', () => {
	it('covers release records, manifest kinds, pods, logs and events', () => {
		const permissions = listRequiredPermissions('shop', 'secret', [deployments, roles]).map(
			({verb, resource, namespace}) => `${verb} ${resource} ${namespace ?? '-'}`,
		);
		expect(permissions).toEqual([
			wording(),
			wording(),
			'get deployments.apps shop',
			'get clusterroles.rbac.authorization.k8s.io -',
			wording(),
			'get pods/log shop',
			'list events shop',
			'create secrets shop',
			wording(),
			'delete secrets shop',
			'patch deployments.apps shop',
			'patch clusterroles.rbac.authorization.k8s.io -',
		]);
	});

	it('supports the ConfigMap driver and checks at most 20 kinds', () => {
		expect(listRequiredPermissions('shop', 'configmap', []).map(({resource}) => resource)).toContain('configmaps');
		const many = Array.from({length: 50}, (_, index) => ({...deployments, plural: `things${index}`}));
		expect(listRequiredPermissions('shop', 'secret', many).filter(({verb}) => verb === 'patch')).toHaveLength(20);
	});

	it('splits a qualified name into group and resource', () => {
		expect(parseGroupResource('clusterroles.rbac.authorization.k8s.io')).toEqual({
			group: 'rbac.authorization.k8s.io',
			resource: 'clusterroles',
		});
		expect(parseGroupResource('pods/log')).toEqual({group: '', resource: 'pods/log'});
	});
});

describe('buildMinimalRoles', () => {
	it('grants only missing permissions and merges rules with the same group and verbs', () => {
		expect(
			buildMinimalRoles(
				[
					createPermission('list', 'pods', false),
					createPermission('list', 'events', false),
					createPermission('get', 'pods/log', false),
					createPermission('get', 'deployments.apps', false),
					createPermission('patch', 'deployments.apps', false),
					createPermission('get', 'secrets', true),
					createPermission('list', 'secrets', null),
				],
				'reader',
			).map(text => JSON.parse(text) as unknown),
		).toEqual([
			{
				apiVersion: 'rbac.authorization.k8s.io/v1',
				kind: 'Role',
				metadata: {name: 'reader', namespace: 'shop'},
				rules: [
					{apiGroups: [''], resources: ['events', 'pods'], verbs: ['list']},
					{apiGroups: [''], resources: ['pods/log'], verbs: ['get']},
					{apiGroups: ['apps'], resources: ['deployments'], verbs: ['get', 'patch']},
				],
			},
		]);
	});

	it('uses a ClusterRole for cluster-scoped resources and omits empty roles', () => {
		expect(
			buildMinimalRoles(
				[createPermission('get', 'clusterroles.rbac.authorization.k8s.io', false, null)],
				'reader',
			).map(text => (JSON.parse(text) as {kind: string}).kind),
		).toEqual(['ClusterRole']);
		expect(buildMinimalRoles([createPermission('get', 'secrets', true)], 'reader')).toEqual([]);
	});
});

describe('parseDeniedPermission', () => {
	it('parses the user and permission across line breaks', () => {
		expect(
			parseDeniedPermission(
				'configmaps "web" is forbidden: User "system:serviceaccount:ci:runner" cannot patch\n  resource "deployments/scale" in API group "apps" in the namespace "shop"',
			),
		).toMatchObject({
			user: 'system:serviceaccount:ci:runner',
			verb: 'patch',
			resource: 'deployments/scale.apps',
			namespace: 'shop',
			allowed: false,
		});
		expect(
			parseDeniedPermission('User "ci" cannot list resource "secrets" in API group "" at the cluster scope'),
		).toMatchObject({verb: 'list', resource: 'secrets', namespace: null});
	});

	it('returns null for errors unrelated to RBAC', () => {
		expect(parseDeniedPermission('configmaps "web" is forbidden: exceeded quota: small')).toBe(null);
	});
});
