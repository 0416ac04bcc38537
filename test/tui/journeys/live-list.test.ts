import {expect, it} from 'vitest';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail} from '../../../source/shared/result.ts';
import {offline} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {passUntil} from '../../support/ui/walk.ts';

it('calls a release working when someone else fixes it, and keeps the cursor on it', async () => {
	const {session, clock} = await demoSession();
	const ui = openInTest(session);
	await ui.see('● live');
	ui.type('/ns:search\r');
	await ui.see('▸ blocked  search/indexer', '3 of 23');
	const rollback = drainSteps(
		session.helm!.run(['rollback', 'indexer', '1', '--namespace=search'], new AbortController().signal),
	);
	await ui.frame();
	await clock.pass(10_000);
	expect(await rollback).toMatchObject({value: {exitCode: 0}});
	await passUntil(ui, clock, '▸ working  search/indexer');
	expect(await ui.frame()).toMatch(/^▸ working +search\/indexer/mv);
});

it('polls a store that cannot be watched, and recovers from outages by itself', async () => {
	const {session, clock} = await demoSession({backend: 'cluster'});
	let isDown = true;
	const ui = openInTest({
		...session,
		store: {
			...session.store,
			async *list(scope, signal) {
				return isDown ? fail('unreachable', 'Connection refused.') : yield* session.store.list(scope, signal);
			},
		},
	});
	await ui.see('Connection refused.');
	isDown = false;
	await clock.pass(1000);
	await ui.see('○ polling', 'crash loop');

	isDown = true;
	await clock.pass(6000);
	await ui.see(offline, 'offline', lineWith('Connection refused.'), 'payments/fraud');
	isDown = false;
	await clock.pass(3000);
	await ui.see('○ polling');
	expect(await ui.frame()).not.toContain('Connection refused.');
});

it('calls no release working whose record has not been decoded', async () => {
	const {session} = await demoSession();
	const ui = openInTest({...session, store: {...session.store, read: async () => fail('forbidden', 'Denied.')}});
	await ui.see('● live', 'legacy/crm');
	expect(await ui.frame()).not.toContain('working');
});
