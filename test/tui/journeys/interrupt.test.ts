import {describe, expect, it} from 'vitest';
import {drainSteps} from '../../../source/shared/progress.ts';
import {failedRun, finding, heldLock, option, planVerdict, runningHelm} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('while Helm is running', () => {
	it('lets the user leave and return, and asks before interrupting Helm', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'payments/api');
		await ui.see(option('rollback', 1));
		ui.press('rollback');
		await ui.see(planVerdict('go'));
		ui.type('rapi\r');
		await ui.see(runningHelm, 'helm rollback');
		ui.press('back');
		await ui.see('1 Triage', 'Rolling back api to revision 1, 0s');
		ui.type(':quit\r');
		await ui.see('Interrupt Helm?', 'pending-rollback');
		ui.key('escape');
		await ui.gone('Interrupt Helm?');
		ui.press('stop');
		await ui.see('Interrupt Helm?');
		ui.type('interrupt\r');
		await clock.pass(10_000);
		await ui.see(failedRun, '3 pending-rollback');
		ui.press('back');
		await ui.see('3 pending-rollback', '1 Triage');
	});
});

describe('declaring the Helm client dead', () => {
	it('does not carry over to a later pending revision', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'shop/cart');
		await ui.see(heldLock);
		ui.press('client-dead');
		ui.type('the CI job was cancelled\r');
		await ui.see(finding('stale-upgrade-lock'), 'stated by you');
		// Another client starts a rollback, so the UI cannot know that its Helm has exited.
		const otherClient = new AbortController();
		const rollback = drainSteps(
			session.helm!.run(
				['rollback', 'cart', '1', '--namespace=shop', '--wait=watcher', '--timeout=5m0s'],
				otherClient.signal,
			),
		);
		await ui.frame();
		otherClient.abort();
		await clock.pass(10_000);
		await rollback;
		ui.press('reload');
		await ui.see('3 pending-rollback', heldLock);
		await ui.gone('stated by you', 'the CI job was cancelled');
	});

	it('is not needed after our own Helm was seen to exit', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'shop/cart');
		await ui.see(heldLock);
		ui.press('client-dead');
		ui.type('the CI job was cancelled\r');
		await ui.see(finding('stale-upgrade-lock'), 'stated by you');
		ui.press('rollback');
		await ui.see(planVerdict('go'));
		ui.type('rcart\r');
		await ui.see(runningHelm, 'helm rollback');
		ui.press('stop');
		ui.type('interrupt\r');
		await clock.pass(10_000);
		await ui.see(failedRun);
		ui.press('back');
		await ui.see('3 pending-rollback', 'Rollback to revision 1 did not finish');
		await ui.gone(heldLock, 'the CI job was cancelled');
	});
});

describe('stale plan', () => {
	it('refuses to run and offers to replan', async () => {
		const {session, memory} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'payments/api');
		await ui.see(option('rollback', 1));
		ui.press('rollback');
		await ui.see(planVerdict('go'));
		const record = memory.records.all().find(({object}) => object.name === 'sh.helm.release.v1.api.v2')!;
		const {object, payload} = record;
		memory.records.replace({
			driver: 'secret',
			namespace: 'payments',
			name: object.name,
			labels: {...object.labels, touched: 'yes'},
			payload: Buffer.from(payload!, 'base64').toString(),
			manager: 'kubectl',
		});
		ui.type('rapi\r');
		await ui.see('was not started', 'ctrl-r replan');
		expect(memory.records.all().some(({object: {name}}) => name === 'sh.helm.release.v1.api.v3')).toBe(false);
		ui.press('reload');
		await ui.see(planVerdict('go', 0));
	});
});
