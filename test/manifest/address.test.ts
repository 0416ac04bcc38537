import {describe, expect, it} from 'vitest';
import {formatResourceAddress, isNamespaced} from '../../source/manifest/address.ts';
import {resolveManifestObjects} from '../../source/manifest/objects.ts';
import {splitManifest} from '../../source/manifest/split.ts';

describe('formatResourceAddress', () => {
	it('omits the core group and the namespace of cluster-scoped resources', () => {
		expect(formatResourceAddress({apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web'})).toBe(
			'Deployment.apps/shop/web',
		);
		expect(formatResourceAddress({apiVersion: 'v1', kind: 'Service', namespace: 'shop', name: 'web'})).toBe(
			'Service/shop/web',
		);
		expect(
			formatResourceAddress({
				apiVersion: 'rbac.authorization.k8s.io/v1',
				kind: 'ClusterRole',
				namespace: null,
				name: 'system:x',
			}),
		).toBe('ClusterRole.rbac.authorization.k8s.io/system:x');
	});
});

describe('isNamespaced', () => {
	it('uses discovery and falls back to another version of the kind', () => {
		const served = [
			{apiVersion: 'example.com/v2', kind: 'Widget', namespaced: false},
			{apiVersion: 'example.com/v1', kind: 'Widget', namespaced: true},
		];
		expect(isNamespaced('example.com/v1', 'Widget', served)).toBe(true);
		expect(isNamespaced('example.com/v3', 'Widget', served)).toBe(false);
	});

	it('resolves built-in kinds without discovery', () => {
		expect(isNamespaced('rbac.authorization.k8s.io/v1beta1', 'ClusterRole', null)).toBe(false);
		expect(isNamespaced('v1', 'Namespace', [])).toBe(false);
		expect(isNamespaced('v1', 'ConfigMap', null)).toBe(true);
		expect(isNamespaced('example.com/v1', 'Widget', null)).toBe(true);
	});
});

describe('resolveManifestObjects', () => {
	it('defaults namespaced resources to the release namespace', () => {
		const manifest = `---
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: b, namespace: other}
---
apiVersion: v1
kind: Namespace
metadata: {name: c, namespace: ignored}
---
# nothing
---
apiVersion: v1
kind: Pod
metadata: {generateName: d-}
---
kind: Broken
`;
		expect(resolveManifestObjects(splitManifest(manifest), 'shop', null).map(({address}) => address)).toEqual([
			'ConfigMap/shop/a',
			'ConfigMap/other/b',
			'Namespace/c',
		]);
	});

	it('takes the scope from a CRD in the manifest unless discovery disagrees', () => {
		const manifest = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: wides.example.test}
spec: {group: example.test, scope: Cluster, names: {kind: Wide}, versions: [{name: v1}]}
---
apiVersion: example.test/v1
kind: Wide
metadata: {name: a}
`;
		const resolveAddress = (served: Parameters<typeof resolveManifestObjects>[2]) =>
			resolveManifestObjects(splitManifest(manifest), 'shop', served).at(-1)?.address;
		expect(resolveAddress(null)).toBe('Wide.example.test/a');
		expect(resolveAddress([])).toBe('Wide.example.test/a');
		expect(resolveAddress([{apiVersion: 'example.test/v1', kind: 'Wide', namespaced: true}])).toBe(
			'Wide.example.test/shop/a',
		);
	});
});
