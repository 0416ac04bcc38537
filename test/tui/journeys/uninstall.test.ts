import {describe, expect, it} from 'vitest';
import {
	emptyList,
	finding,
	finishedRun,
	option,
	planVerdict,
	question,
	runningHelm,
	selectedOption,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('uninstall in the UI', () => {
	it.each([
		[80, 24],
		[160, 50],
	])('toggles --keep-history, uninstalls and restores the release records at %ix%i', async (columns, rows) => {
		const {session, clock, memory} = await demoSession();
		const ui = openInTest(session, {size: {columns, rows}});
		await openRelease(ui, 'shop/orders');
		await ui.see(finding('drift'));
		ui.press('uninstall');
		await ui.see('loses-values');
		ui.press('acknowledge');
		await ui.see(planVerdict('go'), 'Deployment/orders', '1 release record', 'H keep history');
		ui.press('keep-history');
		await ui.see('uninstall, keep history', 'H drop history');
		await ui.gone('1 release record');
		ui.press('keep-history');
		await ui.see('1 release record', planVerdict('stop', 1), 'loses-values');
		// Each toggle starts a new plan, which drops the acknowledgement.
		ui.press('acknowledge');
		await ui.see(planVerdict('go', 1));
		ui.press('run');
		await ui.see('uninstall', question);
		ui.type('orders\r');
		await ui.see(runningHelm, 'helm uninstall');
		ui.press('back');
		await ui.see('ctrl-o');
		ui.press('stop');
		await ui.see(question, 'uninstalling');
		ui.key('escape');
		await clock.pass(10_000);
		await ui.see(finishedRun, lineWith('4 resources'), '1 deployed  deleted', 'release "orders" uninstalled');
		expect(memory.records.all().some(({object: {name}}) => name === 'sh.helm.release.v1.orders.v1')).toBe(false);
		expect(ui.terminal.rows()).toHaveLength(rows);
		// Undo restores the release records, but not the workloads.
		await clock.pass(1000);
		ui.press('back', 'back');
		await ui.see(emptyList);
		ui.press('undo');
		await ui.see('shop/orders', 'uninstall', 'release record');
		ui.press('open');
		await ui.see(planVerdict('go'), 'restore', 'ConfigMap/orders-config');
		ui.press('run');
		ui.type('orders\r');
		await ui.see(finishedRun, '1 deployed');
		expect(memory.records.all().some(({object: {name}}) => name === 'sh.helm.release.v1.orders.v1')).toBe(true);
	});

	it('blocks on a finalizer that may hang and reports the remaining resource', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'preview/web-pr-1482');
		await ui.see(finding('uninstall-stuck'), option('uninstall'));
		ui.press('last', 'up');
		await ui.see(selectedOption('uninstall'), '--acknowledge=finalizer-may-hang');
		ui.press('open');
		await ui.see(planVerdict('stop', 1), 'finalizer-may-hang', 'example.test/guard');
		ui.press('acknowledge');
		await ui.see(planVerdict('go', 1));
		ui.press('run');
		ui.type('web-pr-1482\r');
		await ui.see(runningHelm, 'helm uninstall');
		await clock.pass(70_000);
		await ui.see(finishedRun, lineWith('finalizer'));
	});
});
