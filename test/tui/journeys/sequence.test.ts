import {expect, it} from 'vitest';
import {openStuckRelease} from '../../sequence/manifests.ts';
import {finding} from '../../support/ui/conditions.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

it('shows the stuck batch and the uninstall order', async () => {
	const {session} = await openStuckRelease();
	const ui = openInTest(session, {size: {columns: 80, rows: 24}});
	await ui.see('shop/web');
	ui.press('open');
	await ui.see(finding('sequence-stuck'), lineWith('batch 2 of 3', 'api'));
	ui.type('9');
	await ui.see('Waiting  front', lineWith('Starting'), '◂ here');
	expect(ui.terminal.rows()[4]).toMatch(/Values.*\[Order\].*Metadata/v);
	ui.type('u');
	await ui.see(lineWith('Uninstall', '3 batches'), '1 front');
});
