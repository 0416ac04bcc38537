import {describe, expect, it} from 'vitest';
import {findHelmReleaseByName, parseHelmRelease} from '../../source/gitops/helm-release.ts';
import type {StoredObject} from '../../source/kubernetes/object-metadata.ts';
import {isStoredByFlux} from '../../source/release/record/flux-origin.ts';

describe('HelmRelease names', () => {
	const parse = (namespace: string, name: string, targetNamespace: string) =>
		parseHelmRelease({metadata: {namespace, name}, spec: {targetNamespace}});

	it('prefixes the target namespace and shortens a long name', () => {
		expect(parse('ops', 'web', 'shop').releaseName).toBe('shop-web');
		expect(parse('ops', 'w'.repeat(60), 'shop').releaseName).toMatch(/^shop-w{35}-[\da-f]{12}$/v);
	});

	it('does not choose between two HelmReleases with the same target', () => {
		const all = [parse('a', 'web', 'shop'), parse('b', 'web', 'shop')];
		expect(findHelmReleaseByName(all, {namespace: 'shop', name: 'web'})).toBeNull();
		expect(findHelmReleaseByName(all, {namespace: 'b', name: 'web'})).toBe(all[1]);
	});
});

describe('a record outside the namespace of its release', () => {
	const labeled = '    helm.toolkit.fluxcd.io/name: web\n    helm.toolkit.fluxcd.io/namespace: ops\n';

	it.each([
		['written by Flux', 'records', ['helm-controller'], '', true],
		['written by a rollback', 'records', ['Helm'], labeled, true],
		['dumped without managedFields', 'records', [], labeled, true],
		['restored next to its HelmRelease', 'ops', ['velero-server'], labeled, true],
		['copied from a Flux release', 'copy', ['kubectl-create'], labeled, false],
		['unrelated to Flux', 'copy', ['Helm'], '', false],
	])('%s', (...[, namespace, managers, manifest, isIntended]) => {
		const writers = managers.map(manager => ({manager, operation: 'Update', time: null, subresource: null}));
		expect(isStoredByFlux({namespace, writers} as unknown as StoredObject, manifest)).toBe(isIntended);
	});
});
