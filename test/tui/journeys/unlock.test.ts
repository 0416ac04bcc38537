import {describe, expect, it} from 'vitest';
import {
	finding,
	finishedRun,
	option,
	planVerdict,
	question,
	releaseList,
	resultWatch,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith, refusal} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

describe('unlock in the UI', () => {
	it.each([
		[80, 24],
		[160, 50],
	])('marks the pending revision failed at %ix%i', async (columns, rows) => {
		const {session, memory} = await demoSession();
		const ui = openInTest(session, {size: {columns, rows}});
		await ui.see(releaseList, 'payments/api');
		ui.press('filter');
		ui.type('payments/api\r');
		await ui.see('1 of 23');
		ui.press('open');
		await ui.see(finding('stale-upgrade-lock'), option('mark-failed'));
		ui.press('down');
		ui.press('open');
		await ui.see(planVerdict('go'), 'mark failed', 'info.status: "pending-upgrade" → "failed"', 'revision 2');
		ui.press('run');
		await ui.see(question);
		ui.type('api\r');
		await ui.see(resultWatch);
		// The key goes back until it reaches the release list, where it would quit.
		ui.press('quit');
		await ui.see('1 Triage', 'ctrl-o');
		ui.press('quit');
		await ui.see('1 of 23');
		ui.press('quit');
		await ui.see(refusal('quit'));
		ui.press('open');
		await ui.see('1 Triage');
		ui.press('stop');
		await ui.see(finishedRun, 'Z undo', '2 failed');
		expect(
			memory.records
				.all()
				.find(({object}) => object.namespace === 'payments' && object.name === 'sh.helm.release.v1.api.v2')
				?.object.labels['status'],
		).toBe('failed');
		expect(memory.files.backups.size).toBe(1);
		ui.press('back');
		await ui.see('2 failed');
		ui.press('tab-history');
		await ui.see(lineWith('helm-triage', 'pending-upgrade'));
	});
});
