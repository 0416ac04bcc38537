import {expect, it} from 'vitest';
import {formatGroupKind, formatResourceAddress, parseResourceAddress} from '../../source/manifest/address.ts';

it.each([
	{apiVersion: 'v1', group: '', kind: 'Secret', namespace: 'shop', name: 'sh.helm.release.v1.web.v1'},
	{apiVersion: 'v1', group: '', kind: 'Namespace', namespace: null, name: 'shop'},
	{apiVersion: 'example.test/v1', group: 'example.test', kind: 'Widget', namespace: null, name: 'system:web'},
])('parses the address of a $kind', ({apiVersion, group, ...resource}) => {
	expect(parseResourceAddress(formatResourceAddress({apiVersion, ...resource}))).toEqual({group, ...resource});
});

it('does not take a custom resource for the core kind of the same name', () => {
	expect(formatGroupKind(parseResourceAddress('ConfigMap/shop/web'))).toBe('ConfigMap');
	expect(formatGroupKind(parseResourceAddress('ConfigMap.example.test/shop/web'))).toBe('ConfigMap.example.test');
});
