import {describe, expect, it} from 'vitest';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {notice} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

async function click(ui: Driver, text: string): Promise<void> {
	await ui.see(text);
	await ui.frame();
	const rows = ui.terminal.rows();
	const y = rows.findIndex(row => row.includes(text));
	const position = `${rows[y]!.indexOf(text) + 1};${y + 1}`;
	ui.type(`\u{1B}[<0;${position}M\u{1B}[<0;${position}m`);
}

const lastMouseMode = (ui: Driver): string | undefined =>
	ui.terminal
		.written()
		.match(/\[\?1000[hl]/gv)
		?.at(-1);

describe('mouse', () => {
	it('selects and opens a row, switches tabs, scrolls and presses a hint', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await ui.see('unreadable', 'crash loop');
		await click(ui, 'search/indexer');
		await ui.see('▸ blocked  search/indexer');
		await click(ui, 'search/indexer');
		await click(ui, '2 History');
		await ui.see('Revision 2 (');
		ui.type('\u{1B}[<65;5;5M');
		await ui.see('Revision 1 (');
		await click(ui, 'esc back');
		await ui.see('RELEASE');
	});

	it('reads legacy reports as the mouse, not as keys', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await ui.see('unreadable', 'crash loop');
		await ui.frame();
		const row = ui.terminal.rows().findIndex(text => text.includes('search/indexer'));
		// Column 36 is the letter D, which is the key for uninstall.
		const position = `D${String.fromCodePoint(33 + row)}`;
		ui.type(`\u{1B}[M ${position}\u{1B}[M#${position}`);
		await ui.see('▸ blocked  search/indexer', 'RELEASE');
	});

	it('can be turned off, and is off after the UI exits', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await ui.see('RELEASE');
		ui.press('mouse');
		await ui.see(notice('off'));
		expect(lastMouseMode(ui)).toBe('[?1000l');
		ui.press('mouse');
		await ui.see(notice(' on'));
		expect(lastMouseMode(ui)).toBe('[?1000h');
		await ui.close();
		expect(lastMouseMode(ui)).toBe('[?1000l');
	});

	it('stays off with HELM_TRIAGE_MOUSE=0', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session, {environment: {LANG: 'C.UTF-8', HELM_TRIAGE_MOUSE: '0'}});
		await ui.see('RELEASE');
		expect(lastMouseMode(ui)).toBeUndefined();
	});
});
