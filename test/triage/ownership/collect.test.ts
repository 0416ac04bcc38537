import {describe, expect, it} from 'vitest';
import {parseResourceAddress} from '../../../source/manifest/address.ts';
import {resolveResourceAddress} from '../../../source/triage/ownership/collect.ts';

const kinds = [
	{apiVersion: 'v1', kind: 'ConfigMap', namespaced: true},
	{apiVersion: 'apps/v1', kind: 'Deployment', namespaced: true},
	{apiVersion: 'other.example.test/v1', kind: 'Deployment', namespaced: true},
	{apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', namespaced: false},
];

const resolveAddress = (address: string): string => {
	const found = resolveResourceAddress(parseResourceAddress(address), kinds, 'shop');
	return found === null ? 'none' : [found.apiVersion, found.kind, found.namespace ?? '-', found.name].join(' ');
};

describe('resolveResourceAddress', () => {
	it('resolves a served API version, using the group if given', () => {
		expect(resolveAddress('ConfigMap/payments/web')).toBe('v1 ConfigMap payments web');
		expect(resolveAddress('Deployment/payments/web')).toBe('apps/v1 Deployment payments web');
		expect(resolveAddress('Deployment.other.example.test/payments/web')).toBe(
			'other.example.test/v1 Deployment payments web',
		);
	});

	it('defaults to the release namespace for namespaced kinds only', () => {
		expect(resolveAddress('ConfigMap/web')).toBe('v1 ConfigMap shop web');
		expect(resolveAddress('ClusterRole.rbac.authorization.k8s.io/web')).toBe(
			'rbac.authorization.k8s.io/v1 ClusterRole - web',
		);
		expect(resolveAddress('ClusterRole/shop/web')).toBe('rbac.authorization.k8s.io/v1 ClusterRole - web');
	});

	it('rejects unknown kinds', () => {
		expect(['Widget/shop/web', 'Deployment.nowhere/shop/web'].map(address => resolveAddress(address))).toEqual([
			'none',
			'none',
		]);
	});
});
