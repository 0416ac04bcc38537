import {afterAll, describe, expect, it} from 'vitest';
import type {SequenceReport} from '../../source/sequence/types.ts';
import {cli} from '../cli/command-line.ts';
import {createFolder} from '../cli/folder.ts';
import {runCli} from '../cli/host.ts';
import type {DemoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';
import {createLive, inGroup, openCluster, openStuckRelease, readyWhen, render, renderGroups} from './manifests.ts';

const readJson = async (command: string, cluster: DemoSession, ...flags: string[]): Promise<unknown> => {
	const {stdout} = await cli([command, 'shop/web', '-o', 'json', ...flags], cluster);
	return JSON.parse(stdout);
};

/** The current batch is in brackets. */
const readStates = async (cluster: DemoSession, ...flags: string[]): Promise<string> => {
	const {batches} = (await readJson('sequence', cluster, ...flags)) as SequenceReport;
	return batches.map(({state, current}) => (current ? `[${state}]` : state)).join(' ');
};

const job = {apiVersion: 'batch/v1', kind: 'Job'};
const hook = (name: string, events: string[], phase: string) => ({
	name,
	kind: 'Job',
	events,
	manifest: render(name, {}, job),
	last_run: {phase},
});

describe('a sequenced release', () => {
	it('starts with the stuck batch, its cause and what waits on it', async () => {
		const {code, stdout} = await cli(['sequence', 'shop/web'], await openStuckRelease());
		expect(code).toBe(3);
		expect(stdout.split('\n').slice(1, 4)).toMatchInlineSnapshot(`
			[
			  "Install stopped at batch 2 of 3 (api)",
			  "  Cause    ConfigMap/api: no success condition is met",
			  "  Waiting  front",
			]
		`);
		expect(stdout).toEqual(wording());
	});

	it.each([
		['pending-install', 'Starting', 'ready [progressing] waiting'],
		['failed', 'Broken', 'ready [failed] waiting'],
		['failed', 'Up', 'ready ready [not-applied]'],
		['deployed', 'Broken', 'ready [failed] missing'],
		['uninstalling', 'Up', 'deleted [progressing] waiting'],
	])('evaluates a %s revision whose api is %s', async (status, phase, states) => {
		expect(await readStates(await openStuckRelease({status}, phase))).toBe(states);
	});

	it('keeps the order without live resources, and reverses it', async () => {
		const cluster = await openStuckRelease();
		expect(await readStates(cluster, '--from=dump')).toBe('unknown unknown unknown');
		expect(await readJson('sequence', cluster, '--reverse')).toMatchObject({
			batches: ['front', 'api', 'db'].map(name => ({groups: [name], state: 'planned'})),
		});
	});

	it('does not blame a batch for a failed pre-hook', async () => {
		const cluster = await openStuckRelease({hooks: [hook('migrate', ['pre-install'], 'Failed')]});
		expect(await readStates(cluster)).toBe('waiting waiting waiting');
		expect(JSON.stringify(await readJson('triage', cluster))).not.toContain('sequence-stuck');
	});

	it('does not wait for a running Job, but does wait for unsequenced resources', async () => {
		const readiness = readyWhen(['{.done} == true']);
		const manifest = render('seed', inGroup('seed'), job) + render('loose', readiness);
		const cluster = await openCluster(
			[{revision: 1, status: 'pending-install', manifest, body: {sequenced: true}}],
			[
				createLive('seed', inGroup('seed'), {...job, status: {active: 1, startTime: '2026-11-02T03:01:00Z'}}),
				createLive('loose', readiness),
			],
		);
		expect(await readStates(cluster)).toBe('ready [progressing]');
	});

	it('names the batch in triage and reports no drift', async () => {
		const cluster = await openStuckRelease();
		expect(await readJson('triage', cluster)).toMatchObject({
			findings: [{row: 'sequence-stuck', title: wording()}],
		});
		expect(await readJson('drift', cluster)).toMatchObject({
			summary: {equal: 2, waiting: 1, missing: 0, changes: 0},
		});
	});

	it('suggests the checked rollback for a sequenced target', async () => {
		const body = {sequenced: true};
		const cluster = await openCluster(
			[
				{revision: 1, status: 'deployed', body, manifest: renderGroups({db: []})},
				{revision: 2, status: 'failed', body, manifest: renderGroups({db: [], api: ['db']})},
			],
			[createLive('db', inGroup('db'))],
		);
		expect(JSON.stringify(await readJson('triage', cluster))).toContain('helm-triage rollback web 1 ');
	});

	it.each([
		['Upgrade complete', 'revision 1, in deletion order: ConfigMap/api → ConfigMap/queue → ConfigMap/cache.'],
		['Rollback to 1', 'revision 2, in deletion order: ConfigMap/queue → ConfigMap/api.'],
	])('deletes dropped resources in reverse of the old order after "%s"', async (description, order) => {
		const body = {sequenced: true};
		const first = renderGroups({db: [], cache: ['db'], queue: ['cache'], api: ['queue']});
		const cluster = await openCluster(
			[
				{revision: 1, status: 'superseded', body, manifest: first},
				{revision: 2, status: 'failed', body, manifest: renderGroups({db: [], api: ['db'], queue: ['api']})},
				{revision: 3, status: 'deployed', body, description, manifest: renderGroups({db: []})},
			],
			[createLive('db', inGroup('db'))],
		);
		expect(await readJson('sequence', cluster)).toHaveProperty('notes.0', `Dropped since ${order}`);
	});

	it('names the batch of a failed rollback, which leaves no deployed revision', async () => {
		const old = {status: 'superseded', body: {sequenced: true}, manifest: renderGroups({db: [], api: ['db']})};
		const cluster = await openCluster(
			[
				{...old, revision: 1},
				{...old, revision: 2, manifest: renderGroups({db: []})},
				{...old, revision: 3, status: 'failed', description: 'Rollback "web" failed: timed out'},
			],
			[createLive('db', inGroup('db'))],
		);
		expect(JSON.stringify(await readJson('triage', cluster))).toEqual(wording());
	});

	it('still reports a resource that was deleted after the deploy', async () => {
		const cluster = await openStuckRelease({status: 'deployed'}, 'Up');
		expect(await readJson('triage', cluster)).toMatchObject({findings: [{row: 'drift'}]});
	});

	it('redacts live values', async () => {
		const readiness = readyWhen(['{.password} != ""']);
		const cluster = await openCluster(
			[{revision: 1, status: 'deployed', manifest: render('db', readiness), body: {sequenced: true}}],
			[createLive('db', readiness, {status: {password: 'hunter2'}})],
		);
		const {code, stdout} = await cli(['sequence', 'shop/web'], cluster);
		expect(code).toBe(0);
		expect(stdout).toEqual(wording());
		expect(stdout).not.toContain('hunter2');
	});
});

describe('an ordinary release', () => {
	it.each([
		['Failed', '', 'old', '[failed] waiting waiting'],
		['Succeeded', '', 'old', 'ready [not-applied] waiting'],
		['Succeeded', 'Failed', 'new', 'ready ready [failed]'],
		['Running', '', 'new', 'ready ready skipped'],
	])('shows where it stopped with hooks "%s" and "%s" and %s content', async (pre, post, mode, states) => {
		const cluster = await openCluster(
			[
				{revision: 1, status: 'deployed', manifest: render('config', {}, {data: {mode: 'old'}})},
				{
					revision: 2,
					status: 'failed',
					manifest: render('config', {}, {data: {mode: 'new'}}),
					hooks: [hook('pre', ['pre-upgrade'], pre), hook('post', ['post-upgrade'], post)],
				},
			],
			[
				createLive('config', {}, {data: {mode}}),
				createLive('pre', {}, {...job, status: {conditions: [{type: 'Complete', status: 'True'}]}}),
			],
		);
		expect(await readStates(cluster)).toBe(states);
	});
});

describe('local input', () => {
	const folder = createFolder();
	afterAll(() => {
		folder.remove();
	});
	const run = async (manifest: string, ...flags: string[]) =>
		runCli(['sequence', '--file', folder.file('in.yaml', manifest), ...flags]);

	it('exits 3 for a lint error and names the template', async () => {
		expect(await run(renderGroups({a: ['b'], b: ['a']}))).toMatchObject({
			code: 3,
			stdout: wording('web/templates/a.yaml'),
		});
	});

	it('escapes names in a Mermaid diagram', async () => {
		expect(await run(render('a', inGroup('"]<b>')) + render('b'), '-o', 'mermaid')).toMatchObject({
			code: 0,
			stdout: [
				'flowchart TD',
				'  b1["(1) #34;#93;#60;b#62;<br/>ConfigMap/a"]',
				'  b2["(2) unsequenced<br/>ConfigMap/b"]',
				'  b1 --> b2\n',
			].join('\n'),
		});
	});

	it('warns that ordered template output has lost its dependencies', async () => {
		const {stdout} = await run(
			`## START resource-group: web a\n${renderGroups({a: []})}## END resource-group: web a\n`,
		);
		expect(stdout).toEqual(wording());
	});

	it.each([
		[[], wording()],
		[['web'], wording()],
		[['--set=a=b'], wording('--chart')],
		[['--revision=1'], wording()],
	])('rejects an empty file with %j', async (flags, message) => {
		expect(await run('', ...flags)).toMatchObject({code: 2, stderr: message});
	});
});
