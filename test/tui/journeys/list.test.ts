import {describe, expect, it} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {passUntil} from '../../support/ui/walk.ts';

const openDemo = async (columns = 80, edit = (session: Session): Session => session) => {
	const {session, clock} = await demoSession({}, undefined, '../demo/recording');
	const ui = openInTest(edit(session), {size: {columns, rows: 24}});
	await ui.see('OOMKilled');
	return {ui, clock};
};

describe('release list', () => {
	it('selects the best match of a filter', async () => {
		const {ui} = await openDemo();
		ui.type('jjjjjj/api\r');
		await ui.see('/ api: ', '▸✖ payments/api');
	});

	it('previews the diagnosis and the last revisions', async () => {
		const {ui, clock} = await openDemo(160);
		ui.type('/payments/fraud\r');
		await passUntil(ui, clock, 'Suggested: Roll back to revision 3');
		await ui.see('64Mi', 'CHANGES');
	});

	it('calls a release healthy only after triage, which also finds what ready pods hide', async () => {
		const {ui, clock} = await openDemo();
		ui.type('/reviews\r');
		await ui.see('1 not triaged', '· shop/reviews');
		await passUntil(ui, clock, '1 needs attention');
		await ui.see('✖ shop/reviews');
		ui.press('back');
		await ui.gone('/ reviews');
		ui.type('/shop/catalog\r');
		await passUntil(ui, clock, '✔ shop/catalog');
	});

	it('takes over the diagnosis of a release that was opened', async () => {
		const {ui} = await openDemo();
		ui.type('/reviews\r\r');
		await ui.see('Options');
		ui.type('q');
		await ui.see('1 needs attention', '✖ shop/reviews');
	});

	it('spaces background triage by the requests that it made', async () => {
		let reads = 0;
		const {ui, clock} = await openDemo(80, session => ({
			...session,
			backend: 'cluster',
			cluster: {
				...session.cluster!,
				async read(targets, signal) {
					reads += targets.length;
					return session.cluster!.read(targets, signal);
				},
			},
		}));
		ui.type('/ns:shop\r');
		for (let step = 0; step < 4; step++) {
			await clock.pass(250);
			await ui.frame();
		}

		await expect.poll(() => reads).toBeGreaterThan(0);
		await ui.frame();
		const first = reads;
		await clock.pass(first * 100);
		await ui.frame();
		expect(reads).toBe(first);
	});

	it('switches the namespace with :ns NAME', async () => {
		const {ui} = await openDemo();
		ui.type(':ns shop\r');
		await ui.see('› shop ', 'shop/catalog');
		await ui.gone('payments/');
		ui.type(':ns all\r');
		await ui.see('all namespaces', 'payments/');
	});
});
