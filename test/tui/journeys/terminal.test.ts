import {describe, expect, it} from 'vitest';
import {runCli} from '../../cli/host.ts';
import {selectedOption} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {open} from '../../support/ui/drive.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('terminal handling', () => {
	it.each([[[]], [['payments/fraud']]])('prints plain text for %j on a dumb terminal', async target => {
		const {stdout} = await runCli([...target, '--demo'], {terminal: true, environment: {TERM: 'dumb'}});
		expect(stdout).toContain('fraud');
		expect(stdout).not.toContain('\u{1B}');
	});

	it('gives a screen reader text without drawing, and names the selected row', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session, {
			size: {columns: 160, rows: 50},
			environment: {LANG: 'C.UTF-8', INK_SCREEN_READER: 'true'},
		});
		await ui.see('selected: down data/kafka');
		ui.press('down');
		await ui.see('selected: down payments/fraud');
		expect(await ui.frame()).not.toMatch(/[─│▸]/v);
		ui.press('down', 'open');
		await ui.see('selected: ', 'Options');
		expect(ui.terminal.written()).not.toContain('\u{1B}[?1049h');
	});

	it('fills the terminal height after every resize', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await openRelease(ui, 'payments/api');
		await ui.see('Options');
		for (const size of [
			{columns: 120, rows: 40},
			{columns: 60, rows: 15},
			{columns: 40, rows: 10},
			{columns: 200, rows: 60},
		]) {
			ui.resize(size);
			await ui.see(selectedOption('rollback'), lineWith('▸', 'revision 1'), 'esc back');
			const frame = await ui.frame();
			const lines = frame.split('\n');
			expect(lines).toHaveLength(size.rows);
			expect(lines.at(-1)).toContain('esc back');
			expect(frame).toMatch(/▸ .*revision 1/v);
		}
	});

	it('leaves no old content on screen after shrinking', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session, {size: {columns: 160, rows: 50}});
		await openRelease(ui, 'shop/orders');
		ui.press('tab-drift');
		await ui.see('by-hand');
		for (const size of [
			{columns: 80, rows: 50},
			{columns: 80, rows: 24},
			{columns: 70, rows: 30},
			{columns: 100, rows: 12},
		]) {
			ui.resize(size);
			await ui.see('data.mode', '? help');
			const frame = await ui.frame();
			ui.press('redraw');
			expect(await ui.frame()).toBe(frame);
		}
	});

	it('reports a terminal that is too small and recovers after a resize', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session, {size: {columns: 30, rows: 8}});
		await ui.see(lineWith('30x8'));
		ui.resize({columns: 80, rows: 24});
		await ui.see('payments/api');
	});

	it('writes only ASCII without a UTF-8 locale', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session, {environment: {LANG: 'C', TERM: 'vt100'}});
		await ui.see('> down     data/kafka', '.        legacy/wiki', '* live');
		await openRelease(ui, 'payments/api');
		await ui.see(selectedOption('rollback'), lineWith('> ', 'revision 1'));
		ui.press('tab-history');
		await ui.see('2  pending-upgrade', '1  deployed', '+- R roll back');
		ui.press('machine');
		await ui.see('upgrade -->[pending-upgrade]');
		// eslint-disable-next-line no-control-regex, regexp/no-control-character -- What a terminal obeys is no text.
		expect(ui.terminal.written().replaceAll(/\u{1B}\[[\d;?]*[A-Za-z]/gv, '')).toMatch(/^[\n\r\u{20}-\u{7E}]*$/v);
	});

	it('updates ages as time passes', async () => {
		const {session, clock} = await demoSession();
		const ui = openInTest(session);
		await ui.see('● live', '38s');
		await clock.pass(3000);
		await ui.see('41s');
	});

	it('restores the terminal and rethrows after a rendering error', async () => {
		const {session} = await demoSession();
		// The UI exits on its own with the error, so it needs no cleanup.
		const ui = open({
			...session,
			redactor: {
				...session.redactor,
				text() {
					throw new Error('a bug in drawing');
				},
			},
		});
		await expect(ui.ended).rejects.toThrow('a bug in drawing');
		expect(ui.terminal.isAlternate()).toBe(false);
		expect(ui.terminal.isRaw()).toBe(false);
	});
});
