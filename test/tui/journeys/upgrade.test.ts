import {describe, expect, it} from 'vitest';
import {
	failedPlanning,
	finishedRun,
	planVerdict,
	question,
	runningHelm,
	workingRelease,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('upgrade in the UI', () => {
	it('keeps an invalid edit for the next attempt, and does not reopen the editor once it has a plan', async () => {
		const {session, clock} = await demoSession();
		// Breaks the file, or repairs it if it is broken.
		const editor = `edit() { if grep -q '^]' "$1"; then sed -i.old '$d' "$1"; else echo ']' >> "$1"; fi; }; edit`;
		const ui = openInTest(session, {environment: {LANG: 'en_US.UTF-8', TERM: 'xterm-256color', EDITOR: editor}});
		await openRelease(ui, 'shop/catalog');
		await ui.see(workingRelease);
		ui.type('V');
		await ui.see(question, '$EDITOR');
		ui.type('edit\r');
		await ui.see(failedPlanning, lineWith('values'));
		ui.press('reload');
		await ui.see(planVerdict('go'), 'unchanged');
		ui.press('reload');
		await ui.frame();
		await ui.see(planVerdict('go'), 'unchanged');
		ui.press('run');
		await ui.see(question);
		ui.type('catalog\r');
		await ui.see(runningHelm, 'helm upgrade');
		await clock.pass(10_000);
		await ui.see(finishedRun);
		expect(await ui.frame()).toContain('deployed');
	});
});
