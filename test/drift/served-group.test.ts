import {expect, it} from 'vitest';
import {moveToServedGroup} from '../../source/drift/served-group.ts';
import type {ManifestObject} from '../../source/manifest/objects.ts';

const stored = (apiVersion: string) =>
	({apiVersion, kind: 'Deployment', namespace: 'shop', name: 'web'}) as ManifestObject;
const current = {apiVersion: 'apps/v1', kind: 'Deployment'};

it('reads a Deployment of the removed extensions group from the apps group', () => {
	expect(moveToServedGroup(stored('extensions/v1beta1'), [current])).toMatchObject({...current, name: 'web'});
});

it.each([
	['the group is the same', 'apps/v1beta2', [current]],
	[
		'the old version is still served',
		'extensions/v1beta1',
		[current, {...current, apiVersion: 'extensions/v1beta1'}],
	],
	['the served versions are unknown', 'extensions/v1beta1', null],
])('changes nothing if %s', (_title, apiVersion, served) => {
	const object = stored(apiVersion);
	expect(moveToServedGroup(object, served)).toBe(object);
});
