import {describe, it} from 'vitest';
import type {TerminalSize} from '../../../source/tui/state/environment.ts';
import {screen} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {lineWith, notice, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const defaultSize: TerminalSize = {columns: 80, rows: 24};

const openHistory = async (scenario: string, size = defaultSize): Promise<Driver> => {
	const {session} = await demoSession({}, undefined, scenario);
	const ui = openInTest(session, {size});
	await ui.see('payments/api');
	ui.press('open');
	await ui.see('1 Triage');
	ui.press('tab-history');
	await ui.see('RESULT', 'web-1.0.0');
	return ui;
};

describe.each([
	{columns: 80, rows: 24},
	{columns: 160, rows: 50},
])('revision diff at $columns columns and $rows rows', size => {
	it('compares two marked revisions and lists image changes first', async () => {
		const release = await openHistory('image-changed-helm4', size);
		release.press('mark');
		await release.see('▸*  2', notice('revision 2'), 'space unmark');
		release.press('down');
		await release.see('space diff rev 2');
		release.press('mark');
		await release.see(
			'revision 1 vs. 2',
			'Revision 1 → 2',
			lineWith('4 resources', '1 changed', '3 unchanged', '2 values'),
			'▸ Images',
			'web:1.8.0 → web:gone',
			'User-supplied values',
			'Deployment/api  changed',
		);
		release.press('next');
		await release.see('▸   + fate:  pull');
		release.press('filter');
		release.type('checksum\r');
		await release.see(lineWith('1 of 1', 'checksum'));
		release.press('all');
		await release.see('Computed values', 'u user values');
		release.press('back');
		await release.see('2 History', '◂ target', 'space mark');
		await release.gone('*  2');
	});
});

describe('History tab', () => {
	it('unmarks a marked revision', async () => {
		const release = await openHistory('image-changed-helm4');
		release.press('mark');
		await release.see('▸*  2');
		release.press('mark');
		await release.gone('*  2');
	});

	it('diffs against the previous revision, or reports that there is none', async () => {
		const release = await openHistory('image-changed-helm4');
		await release.see('⏎ diff');
		release.press('diff');
		await release.see('Revision 1 → 2');
		release.press('back');
		await release.see('2 History');
		release.press('down', 'diff');
		await release.see(refusal('diff'));
	});

	it('explains why a corrupt revision cannot be compared', async () => {
		const release = await openHistory('older-cut-helm4');
		release.press('last');
		await release.see('unreadable');
		release.press('first', 'mark', 'last', 'mark');
		await release.see('revision 1 vs. 3', screen('diff'), screenText);
		await release.gone('] next');
		release.press('next');
		await release.see(refusal('next'));
	});
});
