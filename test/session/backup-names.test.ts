import {expect, it} from 'vitest';
import {getBackupFileName, getResourceBackupPath, parseBackup} from '../../source/session/backups.ts';

const role = 'ClusterRole.rbac.authorization.k8s.io';

it('gives resources distinct file names that Windows accepts', () => {
	const names = ['a:b', 'a-b', 'A-b', 'a*b', String.raw`a\b`, '<a>|"b"?', 'a\tb', ':'.repeat(253), '界'.repeat(253)];
	const files = [...names.map(name => `${role}/${name}`), 'nul', 'aux.v1'].map(name => getBackupFileName(name));
	expect(new Set(files.map(file => file.toLowerCase())).size).toBe(files.length);
	for (const file of files) {
		expect(file).toMatch(/^(?!nul\.|aux\.)[\w%\-.]{1,255}$/v);
	}
});

it('keeps ordinary names', () => {
	expect(getBackupFileName('sh.helm.release.v1.web.v1')).toBe('sh.helm.release.v1.web.v1.json');
	expect(getResourceBackupPath('Deployment.apps/shop/web')).toBe('objects/Deployment.apps%shop%web.json');
});

it.each([`objects/${role}%web:reader.json`, getResourceBackupPath(`${role}/web:reader`)])(
	'reads a backup with the file %s',
	name => {
		const object = `${role}/web:reader`;
		const target = {
			apiVersion: 'v1',
			kind: 'ClusterRole',
			namespace: null,
			name: 'web:reader',
			uid: 'u',
			resourceVersion: '1',
		};
		const plan = {
			action: 'adopt',
			digest: 'abc',
			release: {namespace: 'shop', name: 'web', driver: 'secret'},
			cluster: {context: null, server: null, uid: null},
			writes: [{subject: 'object', object, operation: 'patch', changes: [], target, disowned: [], owned: []}],
		};
		const files = [
			{name: '_plan.json', content: JSON.stringify(plan)},
			{name, content: '{"kind": "ClusterRole"}'},
		];
		expect(parseBackup('id', files)).toMatchObject({value: {objects: new Map([[object, {kind: 'ClusterRole'}]])}});
	},
);
