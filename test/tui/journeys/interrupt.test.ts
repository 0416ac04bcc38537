import {describe, expect, it} from 'vitest';
import {drainSteps} from '../../../source/shared/progress.ts';
import {
	evidence,
	failedRun,
	finding,
	heldLock,
	option,
	planVerdict,
	question,
	runningHelm,
	stalePlan,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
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
		await ui.see('1 Triage', lineWith('api', 'revision 1', '0s', 'ctrl-o'));
		ui.type(':quit\r');
		await ui.see(question, 'pending-rollback');
		ui.key('escape');
		await ui.gone(question);
		ui.press('stop');
		await ui.see(question);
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
		await ui.see(finding('stale-upgrade-lock'), evidence('statement'));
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
		await ui.gone(evidence('statement'), 'the CI job was cancelled');
	});

	it('is not needed after our own Helm was seen to exit', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'shop/cart');
		await ui.see(heldLock);
		ui.press('client-dead');
		ui.type('the CI job was cancelled\r');
		await ui.see(finding('stale-upgrade-lock'), evidence('statement'));
		ui.press('rollback');
		await ui.see(planVerdict('go'));
		ui.type('rcart\r');
		await ui.see(runningHelm, 'helm rollback');
		ui.press('stop');
		ui.type('interrupt\r');
		await clock.pass(10_000);
		await ui.see(failedRun);
		ui.press('back');
		await ui.see('3 pending-rollback', finding('pending-rollback'));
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
		await ui.see(stalePlan, 'ctrl-r replan');
		expect(memory.records.all().some(({object: {name}}) => name === 'sh.helm.release.v1.api.v3')).toBe(false);
		ui.press('reload');
		await ui.see(planVerdict('go', 0));
	});
});
