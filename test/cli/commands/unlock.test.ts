import {describe, expect, it} from 'vitest';
import {createActionFixture, listRevisionStatuses, writeAs} from '../../actions/rollback/setup.ts';
import {liveConfigMaps, stuckRevisions} from '../../actions/writes/setup.ts';
import {cli, previewPlan, runConfirmed} from '../command-line.ts';
import {wording} from '../../support/wording.ts';

describe('unlock', () => {
	it('shows the evidence and options and changes nothing without --to', async () => {
		const backend = createActionFixture(stuckRevisions);
		const {code, stdout} = await cli(['unlock', 'web'], backend);
		expect(code).toBe(3);
		expect(stdout).toContain('stale-upgrade-lock');
		expect(stdout).toContain('\n    helm-triage unlock web --to=failed --context=kind --namespace=shop\n');
		expect(listRevisionStatuses(backend)).toEqual(['1 superseded', '2 deployed', '3 pending-upgrade']);
		expect(backend.memory.files.journalled).toEqual([]);
	});

	it('reports that a deployed release is not locked', async () => {
		const {code, stdout} = await cli(
			['unlock', 'web'],
			createActionFixture([stuckRevisions[0]!, stuckRevisions[1]!], {live: liveConfigMaps('web')}),
		);
		expect({code, stdout}).toEqual({code: 0, stdout: wording('shop/web')});
	});

	it('previews each changed field of the release record', async () => {
		const {code, stdout} = await cli(
			['unlock', 'web', '--to', 'failed', '--dry-run'],
			createActionFixture(stuckRevisions),
		);
		expect(code).toBe(0);
		expect(stdout).toEqual(wording('kind › shop › web', 'revision 3'));
		expect(stdout).toContain(
			[
				'     patch Secret/shop/sh.helm.release.v1.web.v3',
				'       info.status: "pending-upgrade" → "failed"',
				'       info.description: "Preparing upgrade" → "Marked failed by helm-triage, was',
			].join('\n'),
		);
		expect(stdout).toContain('       metadata.labels.status: "pending-upgrade" → "failed"\n');
	});

	it('prints the plan as JSON and exits 3 when it is blocked', async () => {
		const backend = createActionFixture(stuckRevisions);
		expect(await previewPlan(['unlock', 'web', '--to', 'failed'], backend)).toMatchObject({
			action: 'unlock',
			release: {namespace: 'shop', name: 'web', revision: 3, driver: 'secret'},
			from: 3,
			to: null,
			verdict: 'go',
			reasons: [],
			objects: [],
			policy: null,
			steps: [
				{id: 'backup', command: null, patch: null},
				{
					id: 'write',
					command: null,
					patch: {
						object: 'Secret/shop/sh.helm.release.v1.web.v3',
						operation: 'patch',
						changes: [
							{path: 'info.status', from: 'pending-upgrade', to: 'failed'},
							{path: 'info.description', from: 'Preparing upgrade', to: wording('pending-upgrade')},
							{path: 'metadata.labels.status', from: 'pending-upgrade', to: 'failed'},
						],
					},
				},
				{id: 'check'},
				{id: 'watch'},
			],
		});
		const {code} = await cli(['unlock', 'web', '--to', 'deployed', '--dry-run'], backend);
		expect(code).toBe(3);
	});

	it.each([
		['failed', [], ['1 superseded', '2 deployed', '3 failed']],
		['deployed', ['web', 'new'], ['1 superseded', '2 superseded', '3 deployed']],
		['aside', ['web'], ['1 superseded', '2 deployed']],
		['rollback', ['web'], ['1 superseded', '2 superseded', '3 pending-upgrade', '4 deployed']],
	])('unlocks the release with --to %s', async (strategy, objects, after) => {
		const backend = createActionFixture(stuckRevisions, {live: liveConfigMaps(...objects)});
		const {code, stderr} = await runConfirmed(['unlock', 'web', '--to', strategy], backend);
		expect({code, stderr: code === 0 ? '' : stderr}).toEqual({code: 0, stderr: ''});
		expect(listRevisionStatuses(backend)).toEqual(after);
	});

	it('runs only after the correct release name is typed', async () => {
		const backend = createActionFixture(stuckRevisions);
		const declined = await cli(['unlock', 'web', '--to', 'failed'], backend, {terminal: true, typed: ['wbe']});
		expect(declined.code).toBe(130);
		expect(listRevisionStatuses(backend)).toContain('3 pending-upgrade');
		const agreed = await cli(['unlock', 'web', '--to', 'failed'], backend, {terminal: true, typed: ['web']});
		expect(agreed.code).toBe(0);
		expect(agreed.stderr).toEqual(wording());
		expect(agreed.stdout).toMatch(/helm-triage\s+undo\s/v);
	});

	it("also requires typing the GitOps owner's name for a Flux-managed release", async () => {
		const backend = createActionFixture([
			stuckRevisions[0]!,
			stuckRevisions[1]!,
			{
				...stuckRevisions[2]!,
				labels: {'helm.toolkit.fluxcd.io/name': 'web', 'helm.toolkit.fluxcd.io/namespace': 'shop'},
			},
		]);
		const stopped = await cli(['unlock', 'web', '--to', 'failed'], backend, {terminal: true, typed: ['web']});
		expect(stopped.code).toBe(3);
		const unnamed = await cli(['unlock', 'web', '--to', 'failed', '--acknowledge', 'owned-elsewhere'], backend, {
			terminal: true,
			typed: ['web'],
		});
		expect(unnamed.code).toBe(130);
		expect(listRevisionStatuses(backend)).toContain('3 pending-upgrade');
		const agreed = await cli(['unlock', 'web', '--to', 'failed', '--acknowledge', 'owned-elsewhere'], backend, {
			terminal: true,
			typed: ['flux', 'web'],
		});
		expect(agreed.code).toBe(0);
		expect(agreed.stdout).toContain('flux resume helmrelease');
	});

	it('exits 7 for a stale digest', async () => {
		const backend = createActionFixture(stuckRevisions);
		const {digest} = await previewPlan(['unlock', 'web', '--to', 'failed'], backend);
		writeAs(backend, 'Helm', {...stuckRevisions[2]!, description: 'written again'});
		const {code} = await cli(['unlock', 'web', '--to', 'failed', '--confirm', 'web', '--digest', digest], backend);
		expect(code).toBe(7);
		expect(listRevisionStatuses(backend)).toContain('3 pending-upgrade');
	});

	it.each([
		[['unlock', 'web', '--confirm', 'web', '--digest', '0123456789abcdef'], 2],
		[['unlock', 'web', '--to', 'sideways'], 2],
		[['unlock', 'web', '--to', 'failed'], 2],
		[['unlock', 'nobody', '--to', 'failed', '--dry-run'], 4],
		[['unlock', 'web', '--to', 'failed', '--read-only', '--confirm', 'web', '--digest', '0123456789abcdef'], 5],
	])('%j exits %i', async (line, exit) => {
		const backend = createActionFixture(stuckRevisions);
		const {code} = await cli(line, backend);
		expect(code).toBe(exit);
		expect(listRevisionStatuses(backend)).toContain('3 pending-upgrade');
	});
});

describe('undo', () => {
	it('lists backups and restores one', async () => {
		const backend = createActionFixture(stuckRevisions);
		const none = await cli(['undo'], backend);
		expect(none).toMatchObject({code: 0, stdout: wording()});
		await runConfirmed(['unlock', 'web', '--to', 'failed'], backend);
		const {stdout} = await cli(['undo', '-o', 'json'], backend);
		const {backups} = JSON.parse(stdout) as {readonly backups: ReadonlyArray<{readonly id: string}>};
		expect(backups).toEqual([
			{
				id: expect.stringMatching(/-shop-web$/v) as string,
				configs: [],
				action: 'unlock',
				release: {namespace: 'shop', name: 'web', driver: 'secret'},
				context: 'kind',
				records: 3,
				writes: ['Secret/shop/sh.helm.release.v1.web.v3'],
			},
		]);
		const shown = await cli(['undo'], backend);
		expect(shown.stdout).toMatch(
			/^BACKUP +RELEASE +RECORDS +BEFORE +RESTORABLE\n\S+-shop-web +shop\/web +3 +unlock +1 release record\n$/v,
		);
		const back = await runConfirmed(['undo', backups[0]!.id], backend);
		expect(back.code).toBe(0);
		expect(listRevisionStatuses(backend)).toEqual(['1 superseded', '2 deployed', '3 pending-upgrade']);
	});

	it('exits 4 for an unknown backup', async () => {
		const {code, stderr} = await cli(['undo', 'yesterday', '--dry-run'], createActionFixture(stuckRevisions));
		expect(code).toBe(4);
		expect(stderr).toEqual(wording('yesterday'));
	});
});
