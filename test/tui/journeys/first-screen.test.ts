import {describe, expect, it} from 'vitest';
import {getActiveBindings} from '../../../source/tui/root/state.ts';
import type {KeyCommand} from '../../../source/tui/keys/table.ts';
import {releaseTabs} from '../../../source/tui/state/intent.ts';
import {
	finding,
	modal,
	option,
	question,
	releaseList,
	screen,
	tab,
	type Condition,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const oneScreenAboveList: Condition = {name: 'one screen above the list', isMet: root => root.screens.length === 2};

const workingKey = (command: KeyCommand): Condition => ({
	name: `the key for ${command}`,
	isMet: root => getActiveBindings(root).some(({verb, unavailable}) => verb === command && unavailable === null),
});

async function openDemo(name: string, changes: Parameters<typeof demoSession>[0] = {}) {
	const {session, clock} = await demoSession(changes, undefined, '../demo/recording');
	const ui = openInTest(session);
	await ui.see(releaseList);
	ui.type(`/${name}\r`);
	await ui.see(name);
	ui.press('open');
	await ui.see(tab('decision'));
	return {ui, clock};
}

describe('Triage tab', () => {
	it('shows the state, the blamed change and the guided command, and lets the ages run', async () => {
		const {ui, clock} = await openDemo('payments/fraud');
		await ui.see('✖ down', '1Gi → 64Mi', 'helm-triage rollback fraud 3', '▸ 6m');
		expect(await ui.frame()).not.toMatch(/Avoid|Undo|\(certain\)/v);
		await clock.pass(60_000);
		await ui.see('▸ 7m');
		ui.press('fold');
		await ui.see(screen('evidence'), 'exit code 137');
	});

	it('does not predict that the rollback that it recommends will stay pending', async () => {
		const {ui} = await openDemo('data/postgres');
		ui.press('fold');
		await ui.see(screen('evidence'), lineWith('lock', 'postgres'));
	});

	it('does not call a release with old configuration blocked', async () => {
		const {ui} = await openDemo('search/suggest');
		expect(await ui.frame()).toMatch(/^.* at risk /v);
	});

	it("names Helm's flag in a description of Helm, not a key that the screen refuses", async () => {
		const {ui} = await openDemo('shop/reviews');
		await ui.see('--force-conflicts');
		expect(await ui.frame()).not.toMatch(/press F/iv);
	});

	it('asks whether the client of a recent uninstall has stopped, and then offers the repairs', async () => {
		const {ui} = await openDemo('preview/web-pr-1482', {staleAfter: 7 * 86_400});
		await ui.see(finding('operation-in-progress'), workingKey('client-dead'));
		ui.press('client-dead');
		await ui.see(question);
		ui.type('it was killed\r');
		await ui.see(option('uninstall'));
	});
});

describe('keys of a release', () => {
	it('open the diff of the blamed revision, the logs and the tabs from any of its screens', async () => {
		const {ui} = await openDemo('payments/fraud');
		ui.key('d');
		await ui.see(screen('diff'), '3 → 4');
		ui.key('l');
		await ui.see(screen('logs'));
		ui.key('3');
		await ui.see(tab('live'), oneScreenAboveList);
		ui.key('d');
		await ui.see(screen('diff'), '3 → 4');
	});

	it('are listed in help only if they work, with the rare actions in a menu', async () => {
		const {ui} = await openDemo('payments/fraud');
		ui.press('help');
		await ui.see(modal('help'), 'OOMKilled', 'actions');
		expect(await ui.frame()).not.toMatch(/client is dead|uninstall/v);
		ui.press('back', 'actions');
		await ui.see('uninstall');
		expect(await ui.frame()).not.toContain('unavailable');
	});

	it('scroll in help on the smallest terminal, over every tab', async () => {
		const {ui} = await openDemo('payments/fraud');
		ui.resize({columns: 40, rows: 10});
		for (const name of releaseTabs) {
			ui.press(`tab-${name}`, 'help', 'last');
			await ui.see('ctrl-c');
			ui.press('back');
			await ui.gone(modal('help'));
		}
	});

	it('leave writes out of the menu of a read-only session', async () => {
		const {ui} = await openDemo('payments/fraud', {readOnly: true});
		ui.press('actions');
		await ui.see('backups');
		expect(await ui.frame()).not.toContain('uninstall');
	});
});
