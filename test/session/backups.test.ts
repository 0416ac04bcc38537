import {describe, expect, it} from 'vitest';
import {backupPlanFileName, getResourceBackupPath, isRecordFile, parseBackup} from '../../source/session/backups.ts';
import {buildRevisionRecord} from '../actions/plan/release.ts';

const {raw} = buildRevisionRecord({revision: 1, status: 'deployed'});

const change = {path: 'data.a', from: '1', to: '2'};

const recordWrite = {
	object: 'Secret/shop/sh.helm.release.v1.web.v1',
	operation: 'patch',
	changes: [{path: 'info.status', from: 'deployed', to: 'failed'}],
};

const resourceWrite = {
	subject: 'object',
	object: 'ConfigMap/shop/web',
	operation: 'patch',
	changes: [{...change, pointer: '/data/a'}],
	target: {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web', uid: 'u', resourceVersion: '1'},
	propagation: null,
	disowned: [{manager: 'kubectl', operation: 'Update'}],
	owned: [],
};

const plan = (...writes: readonly unknown[]) => ({
	name: backupPlanFileName,
	content: JSON.stringify({
		action: 'adopt',
		digest: 'd',
		release: {namespace: 'shop', name: 'web', driver: 'secret'},
		cluster: {context: 'kind', server: 'https://x', uid: null},
		writes,
	}),
});

const record = {name: 'sh.helm.release.v1.web.v1.json', content: raw};

const resourceFile = {name: getResourceBackupPath('ConfigMap/shop/web'), content: '{"kind": "ConfigMap"}'};

describe('parseBackup', () => {
	it('treats writes without a subject in older backups as record writes', () => {
		expect(parseBackup('id', [plan(recordWrite), record])).toMatchObject({
			ok: true,
			value: {
				plan: {writes: [{...recordWrite, subject: 'record'}]},
				records: [{object: {name: 'sh.helm.release.v1.web.v1'}}],
			},
		});
	});

	it('reads live resources alongside release records', () => {
		const read = parseBackup('id', [plan(resourceWrite), record, resourceFile]);
		expect(read).toMatchObject({ok: true, value: {plan: {writes: [resourceWrite]}, records: {length: 1}}});
		expect(read.ok && read.value.objects.get('ConfigMap/shop/web')).toEqual({kind: 'ConfigMap'});
		expect([record, resourceFile, plan()].map(file => isRecordFile(file))).toEqual([true, false, false]);
	});

	it.each<readonly [what: string, files: ReadonlyArray<{readonly name: string; readonly content: string}>]>([
		['a missing resource file', [plan(resourceWrite), record]],
		['a resource file that is not JSON', [plan(resourceWrite), record, {...resourceFile, content: '{'}]],
		['a write without its target', [plan({...resourceWrite, target: null}), record, resourceFile]],
		['a change without a JSON pointer', [plan({...resourceWrite, changes: [change]}), record, resourceFile]],
		['an unknown write subject', [plan({...resourceWrite, subject: 'thing'}), record, resourceFile]],
		['a malformed field manager entry', [plan({...resourceWrite, disowned: [{}]}), record, resourceFile]],
	])('rejects a backup with %s', (_what, files) => {
		expect(parseBackup('id', files)).toMatchObject({ok: false, problem: {code: 'input-unreadable'}});
	});
});
