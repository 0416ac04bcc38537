import {describe, expect, it} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith, notice} from '../../support/ui/messages.ts';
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
		await ui.see('/ api: ', '▸ blocked  payments/api');
	});

	it.each([120, 160])('shows the Triage tab of the selected release at %i columns', async columns => {
		const {ui, clock} = await openDemo(columns);
		ui.type('/payments/fraud\r');
		await passUntil(ui, clock, 'Options');
		await ui.see(lineWith('revision 3', 'low'), '64Mi', 'PROBLEM');
		const frame = await ui.frame();
		expect(frame.match(/^▸|│▸/gmv)).toHaveLength(1);
	});

	it('calls a release working only after triage', async () => {
		const {ui, clock} = await openDemo();
		ui.type('/shop/catalog\r');
		await ui.see('1 to check');
		await passUntil(ui, clock, '1 working');
	});

	it('finds a blocked release below the fold without scrolling', async () => {
		const {ui, clock} = await openDemo();
		expect(await ui.frame()).not.toContain('shop/reviews');
		await passUntil(ui, clock, 'other owner');
		expect(await ui.frame()).toMatch(/blocked +shop\/reviews/v);
	});

	it('takes over the diagnosis of a release that was opened', async () => {
		const {ui} = await openDemo();
		ui.type('/reviews\r\r');
		await ui.see('Options');
		ui.press('back');
		await ui.see('1 blocked', 'other owner');
	});

	it('does not call a release blocked whose pods only run an old configuration', async () => {
		const {ui, clock} = await openDemo();
		ui.type('/search/suggest\r');
		await passUntil(ui, clock, 'stale config');
		await ui.see('1 at risk');
		ui.press('open');
		await ui.see('Options', 'at risk');
		expect(await ui.frame()).not.toContain('blocked');
	});

	it('opens the diff and the tabs of the selected release', async () => {
		const {ui, clock} = await openDemo();
		ui.type('/payments/fraud\r');
		ui.press('diff');
		await passUntil(ui, clock, 'Revision 3 → 4');
		ui.press('back');
		await ui.see('PROBLEM');
		ui.press('tab-history');
		await ui.see('2 History', 'WHEN');
	});

	it('says that a first revision has no diff', async () => {
		const {ui, clock} = await openDemo();
		ui.type('/shop/catalog\r');
		ui.press('diff');
		await passUntil(ui, clock, notice('catalog'));
		await ui.see('PROBLEM');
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
