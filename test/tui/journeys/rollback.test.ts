import {describe, expect, it} from 'vitest';
import {
	finding,
	finishedRun,
	option,
	planVerdict,
	question,
	recovery,
	releaseList,
	resultWatch,
	runningHelm,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {inputError, lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

describe('rollback in the UI', () => {
	it('rolls back an interrupted upgrade and shows the new history', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await ui.see(releaseList, 'payments/api');
		ui.press('filter');
		ui.type('payments/api\r');
		await ui.see('1 of 23');
		ui.press('open');
		await ui.see(finding('stale-upgrade-lock'), option('rollback', 1));
		ui.press('open');
		await ui.see(planVerdict('go'), 'helm rollback api 1 --kube-context=demo --namespace=payments');
		ui.press('run');
		await ui.see(question);
		ui.type('apx\r');
		await ui.see(inputError('api'));
		ui.type('\u{7F}i\r');
		await ui.see(runningHelm, 'helm rollback');
		await clock.pass(10_000);
		await ui.see(resultWatch, '3 deployed');
		ui.press('skip-watch');
		await ui.see(finishedRun, 'revision 1', 'skipped', recovery);
		ui.press('back');
		await ui.see('3 deployed');
		ui.press('tab-history');
		await ui.see('Rollback to 1', lineWith('pending-upgrade', 'revision 3'));
		expect(ui.terminal.rows()).toHaveLength(24);
	});
});
