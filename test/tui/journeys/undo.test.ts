import {describe, expect, it} from 'vitest';
import {
	anyPlan,
	finishedRun,
	option,
	planVerdict,
	question,
	resultWatch,
	runningHelm,
	screen,
} from '../../support/ui/conditions.ts';
import {demoSession, type DemoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {lineWith, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {backToList, openRelease} from '../../support/ui/walk.ts';

/** Marks the pending revision of payments/api failed and stays on the result screen. */
const markRevisionFailed = async (driver: Driver): Promise<void> => {
	await openRelease(driver, 'payments/api');
	await driver.see(option('mark-failed'));
	driver.press('down', 'open');
	await driver.see(planVerdict('go'), 'mark failed');
	driver.type('rapi\r');
	await driver.see(resultWatch);
	driver.press('skip-watch');
	await driver.see(finishedRun, 'undo');
};

const getRecordStatus = ({memory}: DemoSession, name: string): string | undefined =>
	memory.records.all().find(({object}) => object.namespace === 'payments' && object.name === name)?.object.labels[
		'status'
	];

const latestRecordName = 'sh.helm.release.v1.api.v2';

describe('undo in the UI', () => {
	it.each([
		[80, 24],
		[160, 50],
	])('restores the release records from the result screen at %ix%i', async (columns, rows) => {
		const demo = await demoSession();
		const ui = openInTest(demo.session, {size: {columns, rows}});
		await markRevisionFailed(ui);
		expect(getRecordStatus(demo, latestRecordName)).toBe('failed');
		await demo.clock.pass(1000);
		ui.press('undo');
		await ui.see(planVerdict('go'), 'restore', 'info.status: "failed" → "pending-upgrade"', screenText);
		ui.press('run');
		await ui.see(question);
		ui.type('api\r');
		await ui.see(finishedRun, 'Revision 2 (pending-upgrade)');
		expect(getRecordStatus(demo, latestRecordName)).toBe('pending-upgrade');
		// The backups list both the unlock and the undo.
		ui.press('back');
		await ui.see(finishedRun, 'mark failed');
		ui.press('back');
		await ui.see('1 Triage', '2 pending-upgrade');
		ui.press('undo');
		await ui.see(screen('backups'), 'undo', 'unlock', 'succeeded');
		expect(ui.terminal.rows()).toHaveLength(rows);
	});

	it('lists the backups of a release and blocks restoring one twice', async () => {
		const demo = await demoSession();
		const ui = openInTest(demo.session);
		await openRelease(ui, 'payments/api');
		await ui.see(option('mark-failed'));
		ui.press('undo');
		await ui.see(screen('backups'), screenText);
		ui.press('back');
		await ui.see('1 Triage');
		ui.press('back');
		await markRevisionFailed(ui);
		ui.press('back');
		await ui.see('1 Triage', '2 failed');
		ui.press('undo');
		await ui.see(screen('backups'), 'unlock', 'succeeded', '1 release record', lineWith('2 records', 'patch'));
		await demo.clock.pass(1000);
		ui.press('open');
		await ui.see(planVerdict('go'), 'restore');
		ui.type('rapi\r');
		await ui.see(finishedRun);
		ui.press('back');
		await ui.see(screen('backups'), 'undo', 'unlock');
		ui.press('down', 'open');
		await ui.see(planVerdict('stop'), 'nothing-to-undo', screenText);
	});

	it('restores only the ConfigMaps that a Helm rollback overwrote', async () => {
		const demo = await demoSession();
		const ui = openInTest(demo.session);
		await openRelease(ui, 'payments/api');
		await ui.see(option('rollback', 1));
		ui.press('open');
		await ui.see(planVerdict('go'));
		ui.type('rapi\r');
		await ui.see(runningHelm, 'helm rollback');
		await demo.clock.pass(10_000);
		await ui.see(resultWatch);
		ui.press('skip-watch');
		await ui.see(finishedRun, 'revision 1');
		ui.press('undo');
		await ui.see(refusal('undo'));
		ui.press('back');
		await ui.see('1 Triage');
		ui.press('tab-history');
		await ui.see('Rollback to 1');
		await backToList(ui);
		ui.press('undo');
		await ui.see(screen('backups'), 'payments/api', 'rollback', '1 ConfigMap');
		ui.press('open');
		await ui.see(anyPlan, lineWith('Secrets', 'ConfigMaps'));
	});
});
