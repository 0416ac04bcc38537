import {describe, expect, it} from 'vitest';
import {createActionFixture, listRevisionStatuses} from '../../actions/rollback/setup.ts';
import {liveConfigMaps} from '../../actions/writes/setup.ts';
import {
	configMapWithFinalizers,
	deployedRevisions,
	listConfigMapNames,
	uninstallingRevisions,
} from '../../actions/writes/uninstall-setup.ts';
import {cli, previewPlan, runConfirmed} from '../command-line.ts';
import {wording} from '../../support/wording.ts';

const createHealthyBackend = () => createActionFixture(deployedRevisions, {live: liveConfigMaps('web', 'more')});
const uninstallArguments = ['uninstall', 'web'];

describe('uninstall', () => {
	it('previews the Helm command and the records to delete with --dry-run', async () => {
		const backend = createHealthyBackend();
		const {code, stdout} = await cli([...uninstallArguments, '--dry-run', '--full'], backend);
		expect(code).toBe(0);
		expect(stdout).toEqual(
			wording(
				'helm uninstall web --kube-context=kind --namespace=shop --timeout=5m0s',
				'sh.helm.release.v1.web.v2',
				'sh.helm.release.v1.web.v1',
				'5m',
				'0s',
			),
		);
		expect([listRevisionStatuses(backend), backend.memory.files.journalled]).toEqual([
			['1 superseded', '2 deployed'],
			[],
		]);
	});

	it('uninstalls after the release name is typed and reports the result', async () => {
		const backend = createHealthyBackend();
		const {code, stdout, stderr} = await cli(uninstallArguments, backend, {terminal: true, typed: ['web']});
		expect([code, stderr]).toEqual([0, wording('name')]);
		expect(stdout).toContain('helm | release "web" uninstalled\n');
		expect(stdout).toContain('\nAfter\nnone\n');
		expect(stdout.split('\nAfter\n')[1]!.split('\n')).toEqual(
			expect.arrayContaining([wording('Helm', 'record', 'web'), wording('2 resources', 'deleted')]),
		);
		expect([listRevisionStatuses(backend), listConfigMapNames(backend)]).toEqual([[], []]);
	});

	it('does nothing without a confirmation', async () => {
		const backend = createHealthyBackend();
		const {code} = await cli(uninstallArguments, backend, {terminal: true, typed: ['other']});
		expect([code, listRevisionStatuses(backend)]).toEqual([130, ['1 superseded', '2 deployed']]);
		const {code: unasked, stderr} = await cli(uninstallArguments, backend);
		expect([unasked, stderr.includes('--confirm web --digest DIGEST')]).toEqual([2, true]);
	});

	it('runs only with the digest of the same plan', async () => {
		const backend = createHealthyBackend();
		const {digest} = await previewPlan(uninstallArguments, backend);
		const wrong = await cli([...uninstallArguments, '--confirm', 'web', '--digest', '0'.repeat(16)], backend);
		expect(wrong.code).toBe(7);
		const other = await cli(
			[...uninstallArguments, '--keep-history', '--confirm', 'web', '--digest', digest],
			backend,
		);
		expect(other.code).toBe(7);
		const done = await cli([...uninstallArguments, '--confirm', 'web', '--digest', digest, '-o', 'json'], backend);
		expect(done.code).toBe(0);
		expect(JSON.parse(done.stdout)).toMatchObject({
			plan: {
				action: 'uninstall',
				from: 2,
				to: null,
				policy: {timeout: {value: 300}, wait: {value: 'hookOnly'}, historyMax: null},
			},
			outcome: {exitCode: 0, left: [], revision: null},
		});
	});

	it('keeps the release records with --keep-history', async () => {
		const backend = createHealthyBackend();
		const {code, stdout} = await runConfirmed([...uninstallArguments, '--keep-history'], backend);
		expect([code, listRevisionStatuses(backend)]).toEqual([0, ['1 superseded', '2 uninstalled']]);
		expect(stdout).toEqual(wording('revision 2'));
	});

	it('blocks on a finalizer until acknowledged and reports the remaining resource', async () => {
		const backend = createActionFixture(deployedRevisions, {
			live: [configMapWithFinalizers('web', 'example.test/guard'), ...liveConfigMaps('more')],
		});
		const {code, stdout} = await cli([...uninstallArguments, '--dry-run'], backend);
		expect(code).toBe(3);
		expect(stdout).toContain('  finalizer-may-hang: ConfigMap/shop/web\n');
		expect(stdout).toEqual(wording('--acknowledge'));
		const {code: done, stdout: output} = await runConfirmed(
			[...uninstallArguments, '--acknowledge', 'finalizer-may-hang'],
			backend,
		);
		expect(done).toBe(0);
		expect(output.replaceAll(/\s+/gv, ' ')).toEqual(wording('example.test/guard'));
	});

	it('passes Helm flags through and rejects invalid combinations', async () => {
		const backend = createHealthyBackend();
		const {stdout} = await cli(
			[...uninstallArguments, '--dry-run', '--no-hooks', '--wait', '--timeout', '90s'],
			backend,
		);
		expect(stdout).toContain('--no-hooks --wait=watcher --timeout=1m30s\n');
		const wrong = await cli([...uninstallArguments, '--bring-back', '--keep-history', '--dry-run'], backend);
		expect([wrong.code, wrong.stderr]).toEqual([2, wording('--bring-back')]);
		const unknown = await cli([...uninstallArguments, '--history-max', '3'], backend);
		expect(unknown.code).toBe(2);
		const none = await cli(['uninstall'], backend);
		expect(none.code).toBe(2);
		const two = await cli(['uninstall', 'web', 'api'], backend);
		expect(two.code).toBe(2);
	});

	it('exits 5 without changes with --read-only or --from', async () => {
		const backend = createHealthyBackend();
		const read = await cli([...uninstallArguments, '--read-only'], backend);
		expect([read.code, read.stdout.includes('kind › shop › web')]).toEqual([5, true]);
		const files = await cli([...uninstallArguments, '--from', 'dump'], backend);
		expect([files.code, listRevisionStatuses(backend)]).toEqual([5, ['1 superseded', '2 deployed']]);
	});

	it('requires --confirm-context in a production context', async () => {
		const backend = createHealthyBackend();
		const session = {
			...backend.session,
			cluster: {
				...backend.session.cluster!,
				identity: async () => ({
					ok: true as const,
					value: {
						context: 'prod-eu',
						server: 'https://127.0.0.1:6443',
						namespace: 'shop',
						uid: 'cluster-uid',
					},
				}),
			},
		};
		const {digest} = await previewPlan(uninstallArguments, {...backend, session});
		const refused = await cli([...uninstallArguments, '--confirm', 'web', '--digest', digest], {
			...backend,
			session,
		});
		expect([refused.code, refused.stderr.includes('--confirm-context prod-eu')]).toEqual([2, true]);
		expect(listRevisionStatuses(backend)).toEqual(['1 superseded', '2 deployed']);
	});

	it('exits 4 for an unknown release', async () => {
		const {code} = await cli(['uninstall', 'nothing', '--dry-run'], createHealthyBackend());
		expect(code).toBe(4);
	});
});

describe('uninstall --bring-back', () => {
	const bringBackArguments = [...uninstallArguments, '--bring-back'];

	it('marks the revision deployed if all its resources still exist', async () => {
		const backend = createActionFixture(uninstallingRevisions, {live: liveConfigMaps('web', 'more')});
		const {stdout} = await cli([...bringBackArguments, '--dry-run'], backend);
		expect(stdout.split('\n')[1]).toMatchInlineSnapshot(`"Low risk. Preflight passed."`);
		expect(stdout).toContain('       info.status: "uninstalling" → "deployed"\n');
		const {code} = await runConfirmed(bringBackArguments, backend);
		expect([code, listRevisionStatuses(backend)]).toEqual([0, ['1 superseded', '2 deployed']]);
	});

	it('requires typing the release name', async () => {
		const backend = createActionFixture(uninstallingRevisions, {live: liveConfigMaps('web', 'more')});
		const {code, stderr} = await cli(bringBackArguments, backend, {terminal: true, typed: ['web']});
		expect([code, stderr]).toEqual([0, wording('name')]);
	});

	it('suggests a rollback instead if a resource was already deleted', async () => {
		const backend = createActionFixture(uninstallingRevisions, {live: liveConfigMaps('web')});
		const {code, stdout} = await cli([...bringBackArguments, '--dry-run'], backend);
		expect(code).toBe(3);
		expect(stdout.replaceAll(/\s+/gv, ' ')).toMatch(/ConfigMap\/shop\/more .*`helm-triage rollback shop\/web 2`/v);
		expect(listRevisionStatuses(backend)).toEqual(['1 superseded', '2 uninstalling']);
	});

	it('blocks a release that is not uninstalling', async () => {
		const {code, stdout} = await cli([...bringBackArguments, '--dry-run'], createHealthyBackend());
		expect([code, stdout.includes('not-uninstalling')]).toEqual([3, true]);
	});
});
