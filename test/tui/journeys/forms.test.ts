import {afterAll, describe, expect, it} from 'vitest';
import {readInput} from '../../../source/shared/read-input.ts';
import {applyOptions} from '../../../source/tui/modals/options.ts';
import {createFolder} from '../../cli/folder.ts';
import {createLive, openCluster, render} from '../../sequence/manifests.ts';
import {buildRollbackPolicy} from '../../support/builders/policy.ts';
import {anyPlan, finishedRun, option, planVerdict} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {inputError} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('plan options', () => {
	it.each(['rollback', 'uninstall'] as const)('plans the %s again with the edited options', async action => {
		const {session} = await demoSession();
		const ui = openInTest(session, {size: {columns: 160, rows: 50}});
		await openRelease(ui, 'payments/api');
		await ui.see(option('rollback', 1));
		ui.press(action);
		await ui.see('--timeout=5m0s', 'O options');
		ui.type('Ox\r');
		await ui.see(inputError('5mx'));
		expect(ui.terminal.rows().join('\n').includes('(*) replace')).toBe(action === 'rollback');
		ui.key('ctrl-u');
		ui.type(`90s\t${action === 'rollback' ? '  ' : ' '}\t \r`);
		await ui.see('--timeout=1m30s', '--wait=legacy', '--no-hooks');
	});

	it('edits the options of a group', async () => {
		const {session} = await openCluster([{revision: 1, status: 'deployed'}], []);
		const ui = openInTest(session);
		await ui.see('shop/web');
		ui.type(' D');
		await ui.see(anyPlan, 'timeout 5m');
		ui.type('O30s\r');
		await ui.see('timeout 5m 30s (flag --timeout)');
	});

	it('overrides only what was edited, so that each release of a group keeps its policy', () => {
		const request = {kind: 'rollback', flags: {historyMax: 3}};
		const policies = [buildRollbackPolicy({timeout: 60}), buildRollbackPolicy({timeout: 600})];
		expect(applyOptions({request, policies}, ['mixed', 'watcher', 'skip', 'keep'])).toEqual({
			kind: 'rollback',
			keepPods: true,
			flags: {historyMax: 3, noHooks: true},
		});
	});
});

describe('adoption before a first install', () => {
	const folder = createFolder();
	afterAll(() => {
		folder.remove();
	});
	const log =
		'Error: INSTALLATION FAILED: Unable to continue with install: ConfigMap "loose" in namespace "shop" exists ' +
		'and cannot be imported into the current release: invalid ownership metadata; annotation validation error: ' +
		'missing key "meta.helm.sh/release-name": must be set to "web"';

	it.each([
		['manifest', 1, render('loose') + render('new')],
		['log', 2, log],
	])('adopts from a %s while the list is empty', async (name, field, content) => {
		const loose = createLive(
			'loose',
			{},
			{metadata: {name: 'loose', namespace: 'shop', uid: 'u', resourceVersion: '1'}},
		);
		const {session, memory} = await openCluster([], [loose]);
		const ui = openInTest({...session, files: {...session.files, readInput}});
		await ui.see('A adopt');
		ui.type(`A${'\t'.repeat(field)}-\r`);
		await ui.see(inputError('standard input'));
		ui.key('ctrl-u');
		ui.type(`${folder.file(name, content)}\r`);
		await ui.see(inputError('NAMESPACE/NAME'));
		ui.type(`${'\t'.repeat(3 - field)}shop/web\r`);
		await ui.see('release-missing');
		ui.press('acknowledge');
		await ui.see(planVerdict('go'), 'r run');
		ui.type('rweb\r');
		await ui.see(finishedRun);
		expect(memory.live.get(loose)).toMatchObject({metadata: {annotations: {'meta.helm.sh/release-name': 'web'}}});
	});
});
