import {describe, expect, it} from 'vitest';
import {configMaps} from '../../actions/plan/release.ts';
import type {ActionFixture} from '../../actions/rollback/setup.ts';
import {
	buildManagedFields,
	createAdoptFixture,
	getLiveResource,
	otherRelease,
	ownedBy,
	ownedByWeb,
	webRevisions,
} from '../../actions/writes/adopt-setup.ts';
import {cli, previewPlan, runConfirmed} from '../command-line.ts';
import {wording} from '../../support/wording.ts';

const unowned = {
	name: 'free',
	metadata: {managedFields: [buildManagedFields('kubectl-create')]},
	rest: {data: {a: '1'}},
};

const getMetadata = (backend: ActionFixture, name: string) =>
	getLiveResource(backend, name)['metadata'] as Readonly<Record<string, unknown>>;

describe('adopt', () => {
	it('previews the current owner, the patch and the field managers it removes', async () => {
		const {code, stdout} = await cli(
			['adopt', 'web', 'cm/free', '--dry-run', '--full'],
			createAdoptFixture([unowned]),
		);
		expect(code).toBe(0);
		expect(stdout).toEqual(wording('kind › shop › web', 'ConfigMap/free', 'app.kubernetes.io/managed-by'));
		expect(stdout).toMatch(/removes\s+kubectl-create\s+from\s+managedFields/v);
	});

	it('prints the plan as JSON', async () => {
		expect(await previewPlan(['adopt', 'web', 'cm/free'], createAdoptFixture([unowned]))).toMatchObject({
			action: 'adopt',
			verdict: 'go',
			policy: null,
			objects: [
				{
					address: 'ConfigMap/shop/free',
					change: 'patch',
					owner: null,
					fields: [
						{path: 'metadata.labels["app.kubernetes.io/managed-by"]', live: null, wanted: 'Helm'},
						{wanted: 'web'},
						{wanted: 'shop'},
					],
				},
			],
			steps: [
				{id: 'backup'},
				{id: 'write', patch: {object: 'ConfigMap/shop/free', operation: 'patch'}},
				{id: 'check'},
			],
		});
	});

	it('backs up the resource, adds only ownership metadata and supports undo', async () => {
		const backend = createAdoptFixture([unowned]);
		const before = getMetadata(backend, 'free');
		const {code, stdout} = await runConfirmed(['adopt', 'web', 'cm/free'], backend);
		expect(code).toBe(0);
		expect(stdout).toEqual(wording());
		expect(getMetadata(backend, 'free')).toMatchObject({
			labels: ownedByWeb.labels,
			annotations: ownedByWeb.annotations,
		});
		expect(getLiveResource(backend, 'free')['data']).toEqual({a: '1'});
		const [[id, files]] = [...backend.memory.files.backups] as [[string, ReadonlyMap<string, string>]];
		expect(JSON.parse(files.get('objects/ConfigMap%shop%free.json')!)).toMatchObject({
			metadata: before,
			data: {a: '1'},
		});
		expect(backend.memory.files.journalled.map(({action, step, result}) => [action, step, result])).toContainEqual([
			'adopt',
			'write ConfigMap/shop/free',
			'done',
		]);

		const undo = await previewPlan(['undo', id], backend);
		expect(undo).toMatchObject({action: 'undo', verdict: 'go', notes: [wording(id)]});
		await backend.session.clock.sleep(1000, new AbortController().signal);
		const undone = await runConfirmed(['undo', id], backend);
		expect(undone.code).toBe(0);
		const after = getMetadata(backend, 'free');
		expect([after['managedFields'], after['labels'], after['annotations']]).toEqual([
			before['managedFields'],
			{},
			{},
		]);
		const again = await cli(['undo', id, '--dry-run'], backend);
		expect(again).toMatchObject({code: 3, stdout: expect.stringContaining('nothing-to-undo') as string});
	});

	it("blocks adopting another release's resource and explains how to move it", async () => {
		const backend = createAdoptFixture(
			[{...unowned, metadata: ownedBy('other')}],
			[...webRevisions, otherRelease('other', configMaps('free'))],
		);
		const {code, stdout} = await cli(['adopt', 'web', 'cm/free', '--dry-run'], backend);
		expect(code).toBe(3);
		expect(stdout).toContain('  owned-by-release: ConfigMap/shop/free\n');
		expect(stdout.replaceAll(/\s+/gv, ' ')).toEqual(wording('ConfigMap/shop/free', 'shop/other'));
		expect(await runConfirmed(['adopt', 'web', 'cm/free'], backend)).toMatchObject({code: 3, stderr: wording()});
		expect(getMetadata(backend, 'free')).toMatchObject(ownedBy('other'));
	});

	it('removes ownership metadata with --let-go', async () => {
		const backend = createAdoptFixture([{...unowned, metadata: ownedByWeb}]);
		expect(await runConfirmed(['adopt', 'web', 'cm/free', '--let-go'], backend)).toMatchObject({code: 0});
		expect(getMetadata(backend, 'free')).toMatchObject({labels: {}, annotations: {}});
		expect(backend.memory.files.journalled[0]).toMatchObject({action: 'let-go'});
	});

	it('exits 7 if the resource changed after planning', async () => {
		const backend = createAdoptFixture([unowned]);
		const {digest} = await previewPlan(['adopt', 'web', 'cm/free'], backend);
		const target = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'free'};
		backend.memory.live.write(target, {
			...getLiveResource(backend, 'free'),
			metadata: {...(getMetadata(backend, 'free') as object), labels: {'app.kubernetes.io/managed-by': 'Helm'}},
		});
		expect(await cli(['adopt', 'web', 'cm/free', '--confirm', 'web', '--digest', digest], backend)).toMatchObject({
			code: 7,
		});
	});

	it.each<readonly [why: string, line: readonly string[], code: number, words: string]>([
		['a missing resource argument', ['adopt', 'web'], 2, wording()],
		['a missing release argument', ['adopt'], 2, wording()],
		['an invalid resource reference', ['adopt', 'web', 'free'], 2, wording()],
		['two files on standard input', ['adopt', 'web', '--manifest=-', '--log=-'], 2, wording('--manifest', '--log')],
		['an unconfirmed run without a terminal', ['adopt', 'web', 'cm/free'], 2, wording()],
		['a read-only session', ['adopt', 'web', 'cm/free', '--read-only'], 5, wording('read-only')],
		['files', ['adopt', 'web', 'cm/free', '--from', 'x'], 5, wording()],
	])('rejects %s', async (_why, line, code, message) => {
		const backend = createAdoptFixture([unowned]);
		expect(await cli(line, backend)).toMatchObject({code, stderr: message});
		expect(getMetadata(backend, 'free')).not.toHaveProperty('annotations');
	});

	it('changes nothing if the wrong release name is typed', async () => {
		const backend = createAdoptFixture([unowned]);
		const {code, stderr} = await cli(['adopt', 'web', 'cm/free'], backend, {terminal: true, typed: ['wrong']});
		expect(code).toBe(130);
		expect(stderr).toEqual(wording());
		expect(getMetadata(backend, 'free')).not.toHaveProperty('annotations');
	});
});
