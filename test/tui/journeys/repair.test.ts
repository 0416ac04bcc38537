import {describe, expect, it} from 'vitest';
import {anyPlan, finding, finishedRun, planVerdict, screen, workingRelease} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('repair in the UI', () => {
	it.each([
		[80, 24],
		[160, 50],
	])('lists, plans and runs the repair for several deployed revisions at %ix%i', async (columns, rows) => {
		const {session, clock, memory} = await demoSession();
		const labels = (): readonly string[] =>
			memory.records
				.all()
				.flatMap(({object}) =>
					object.labels['name'] === 'checkout'
						? [`${object.labels['version']} ${object.labels['status']}`]
						: [],
				)
				.toSorted();
		const ui = openInTest(session, {size: {columns, rows}});
		await openRelease(ui, 'shop/checkout');
		await ui.see(finding('ledger-mismatch'));
		ui.press('repair');
		await ui.see(
			screen('repairs'),
			'revision 3',
			'revision 2',
			'helm-triage repair checkout --fix=deployed',
			screenText,
		);
		ui.press('open');
		await ui.see(
			planVerdict('go'),
			'repair: keep one deployed',
			'metadata.labels.status: "deployed" → "superseded"',
		);
		expect(labels()).toEqual(['1 superseded', '2 deployed', '3 deployed']);
		ui.press('run');
		ui.type('checkout\r');
		await ui.see(finishedRun, 'Z undo');
		expect(labels()).toEqual(['1 superseded', '2 superseded', '3 deployed']);
		expect(ui.terminal.rows()).toHaveLength(rows);
		await clock.pass(1000);
		// The repair list reloads after the action and is now empty.
		ui.press('back');
		await ui.see(screen('repairs'), screenText);
		ui.press('back');
		await ui.see('1 Triage');
		await ui.gone(finding('ledger-mismatch'));
		ui.press('undo');
		await ui.see(screen('backups'), 'repair', '1 release record');
		ui.press('open');
		await ui.see(planVerdict('go'), screenText);
	});

	it('opens the repair plan from the recommended option', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'legacy/billing');
		await ui.see(finding('ledger-mismatch'));
		ui.press('open');
		await ui.see('repair: sync labels', anyPlan);
	});

	it('reports that a healthy release has no repairs', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'shop/catalog');
		await ui.see(workingRelease);
		ui.press('repair');
		await ui.see(screen('repairs'), screenText);
		ui.press('open');
		await ui.see(refusal('open'));
	});
});
