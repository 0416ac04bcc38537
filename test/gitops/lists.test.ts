import {describe, expect, it} from 'vitest';
import {runConfirmed} from '../cli/command-line.ts';
import {tab} from '../support/ui/conditions.ts';
import {lineWith} from '../support/ui/messages.ts';
import {openInTest} from '../support/ui/open-in-test.ts';
import {wording} from '../support/wording.ts';
import {openRecording, withSpec} from './recordings.ts';

describe('list', () => {
	it('puts HelmReleases without records under their own key', async () => {
		const {json} = await openRecording('no-revision');
		expect(await json('list')).toMatchObject({
			releases: [{name: 'web', health: 'ready', problem: wording()}],
			helmReleases: ['api', 'blog', 'cart', 'db', 'feed'].map(name => ({name, helmRelease: {state: 'blocked'}})),
		});
	});

	it.each([
		['shop', 'releases'],
		['apps', 'helmReleases'],
	])('finds the pods of a target namespace from %s', async (namespace, key) => {
		const {json} = await openRecording('target-namespace', {namespace});
		expect(await json('list')).toMatchObject({[key]: [{name: 'web', health: 'ready', readyPods: 1, faults: []}]});
	});

	it('does not show a rolled-back release as fine', async () => {
		const {run} = await openRecording('retries-exhausted');
		expect(await run('list')).toMatchObject({
			stdout: expect.stringContaining('Flux stalled: 2 failed upgrades') as string,
		});
	});

	it('warns about unreadable HelmReleases, and does not guess the health', async () => {
		const {run} = await openRecording('target-namespace', {namespace: 'shop', denied: 'HelmRelease'});
		const {stdout, stderr} = await run('list -o json');
		expect(JSON.parse(stdout)).toMatchObject({releases: [{health: 'unknown'}]});
		expect(stderr).toEqual(wording('HelmRelease'));
	});
});

describe('scan', () => {
	it.each(['wide', 'markdown'])('groups dependents with the first failing release in %s', async format => {
		const {run} = await openRecording('no-revision');
		const {code, stdout} = await run(`scan -o ${format}`);
		expect(code).toBe(3);
		expect(stdout).toMatch(
			/shop\/db affects 2 other releases\W.*?shop\/db[^\n]+\n\W+shop\/blog[^\n]+\n\W+shop\/feed/sv,
		);
	});

	it('reports each release of a dependency cycle', async () => {
		const {run} = await openRecording('no-revision', withSpec({dependsOn: [{name: 'feed'}]}, 'blog'));
		const {stdout} = await run('scan -o wide');
		expect(stdout.match(/forms a cycle/gv)).toHaveLength(2);
	});

	it('names unreadable HelmReleases in a namespace without records', async () => {
		const {run} = await openRecording('no-revision', {namespace: 'apps', denied: 'HelmRelease'});
		const {stdout} = await run('scan');
		expect(stdout).toMatch(/Not checked\n.*HelmRelease/v);
	});
});

describe('the UI', () => {
	it('lists and opens a HelmRelease without records', async () => {
		const {session} = await openRecording('no-revision');
		const ui = openInTest(session);
		await ui.see('6 blocked', 'no record');
		ui.press('open');
		await ui.see(tab('decision'), lineWith('Flux', 'values'));
	});

	it('follows a HelmRelease and the pods in its target namespace', async () => {
		const backend = await openRecording('target-namespace', {namespace: 'shop'});
		const ui = openInTest(backend.session);
		await ui.see('1 to check', '1/1');
		await runConfirmed(['flux', 'web', 'suspend'], backend);
		await backend.clock.pass(2000);
		await ui.see('Flux suspended');
	});
});
