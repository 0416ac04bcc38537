import path from 'node:path';
import {describe, it} from 'vitest';
import {createRealSession} from '../../support/builders/session-options.ts';
import {option, screen} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

describe('changes screen', () => {
	it('widens the window, ends it when the release broke and opens a revision', async () => {
		const {session} = await demoSession({}, undefined, 'upgrade-timed-out-helm4');
		const ui = openInTest(session);
		await ui.see('payments/api');
		ui.key('c');
		await ui.see(screen('changes'), '1h');
		ui.press('next');
		await ui.see(lineWith('2 changes', '6h'), 'payments/api rev 2', 'failed', 'by Helm', 'first install');
		ui.press('changes');
		await ui.see(lineWith('2 changes', '6h', 'payments/api'));
		ui.press('open');
		await ui.see('2 History', 'deployed');
	});

	it('opens on a snapshot, like the release screens', async () => {
		const from = path.join(import.meta.dirname, '../../../fixtures/snapshots/format-1.tar.gz');
		const ui = openInTest(await createRealSession({from}));
		await ui.see('snapshot 20', option('rollback'));
		ui.press('tab-live');
		await ui.see('Deployment', 'Service');
		ui.press('back');
		await ui.see('RELEASE', '2/2');
		ui.press('changes');
		await ui.see('payments/api rev 2');
	});
});
