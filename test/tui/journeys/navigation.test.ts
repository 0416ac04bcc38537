import {describe, expect, it} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import {finding, heldLock, option, planVerdict, question, releaseList} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

const openReleaseList = async (changes: Partial<Session> = {}): Promise<Driver> => {
	const {session} = await demoSession(changes);
	const ui = openInTest(session);
	await ui.see(releaseList);
	return ui;
};

describe('release list', () => {
	it('accepts a filter and Enter in one input chunk', async () => {
		const list = await openReleaseList();
		list.type('/indexer\r');
		await list.see('/ indexer: 1 of 23', 'search/indexer');
		list.key('escape');
		await list.see('payments/ledger');
	});

	it('accepts a pasted release name', async () => {
		const list = await openReleaseList();
		list.press('filter');
		list.type('\u{1B}[200~payments/api\n\u{1B}[201~');
		await list.see('/ payments/api▏', '1 of 23');
		list.key('enter');
		await list.see('/ payments/api: 1 of 23');
	});

	it('explains how to clear a filter that matches nothing', async () => {
		const list = await openReleaseList();
		list.type('/nowhere\r');
		await list.see('No release matches nowhere.', 'Press Escape to clear the filter.');
	});

	it('hides the preview when no release matches', async () => {
		const list = await openReleaseList();
		list.resize({columns: 160, rows: 50});
		await list.see('│');
		list.type('/nowhere\r');
		await list.see('No release matches nowhere.');
		await list.gone('Loading …', '│');
	});

	it('searches and runs commands from the palette', async () => {
		const list = await openReleaseList();
		list.press('palette');
		list.type('sort\r');
		await list.see('Sorted: newest first.');
		list.type(':nothinglikethis');
		await list.see('no matching command');
		list.key('escape');
		await list.see('RELEASE');
	});

	it('handles each of several rapid keystrokes once', async () => {
		const list = await openReleaseList();
		list.type('jjjjjkk');
		await list.see('▸ blocked  data/archive');
	});
});

describe('release screen', () => {
	it('opens the release record that the evidence refers to', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'legacy/crm');
		await release.see('cannot be decoded');
		release.press('evidence');
		await release.see('Metadata of revision 2', 'at byte', 'omits this record');
		release.press('previous');
		await release.see('Metadata of revision 1 (1 before latest)');
		release.press('part-manifest');
		await release.see('Manifest of revision 1');
	});

	it('explains why the values of a corrupt record are unavailable', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'legacy/crm');
		await release.see('cannot be decoded');
		release.press('tab-record');
		await release.see('base64 ✖', '[Metadata]', 'Restore the record', 'from a backup');
	});

	it('shows the revision selected in History on the other tabs', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'payments/api');
		release.press('tab-history');
		await release.see('Revision 2 (web-1.0.0):', 'Preparing');
		release.press('down');
		await release.see('Revision 1 (web-1.0.0): Install complete');
		release.press('open');
		await release.see('Values of revision 1 (1 before latest)');
		release.press('next-tab');
		await release.see('1 Triage', 'Options');
	});

	it('copies the guided command to the clipboard and displays it', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'payments/api');
		await release.see(option('rollback', 1));
		release.press('copy');
		await release.see('clipboard: helm-triage rollback api 1');
		const [encoded = ''] = (release.terminal.written().split(']52;c;')[1] ?? '').split('\u{7}');
		expect(Buffer.from(encoded, 'base64').toString()).toMatch(
			/^helm-triage rollback api 1 .*--namespace=payments/v,
		);
	});

	it('opens the runbook page and restores the cursor on return', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'payments/api');
		await release.see(option('rollback', 1));
		release.press('down');
		await release.see('▸ Mark revision 2 failed');
		release.press('runbook');
		await release.see('Meaning', 'Upgrade interrupted');
		release.press('last');
		await release.see('Avoid', 'Sources');
		release.press('back');
		await release.see('▸ Mark revision 2 failed');
	});
});

describe('pending release whose Helm client may be running', () => {
	it('allows a rollback after the user declares the client dead with a reason', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'shop/cart');
		await release.see(heldLock, 'K client is dead');
		release.press('client-dead');
		await release.see(question, 'revision 2', 'How do you know?');
		release.key('enter');
		await release.see('Type an answer, or press Escape to cancel.');
		release.type('the CI job was cancelled\r');
		await release.see(finding('stale-upgrade-lock'), option('rollback', 1));
		release.press('rollback');
		await release.see(planVerdict('go'));
		release.press('last');
		await release.see('You stated that the Helm client that created revision 2 has stopped: the CI');
	});

	it('offers both answers, and keeps the age of the lock running', async () => {
		const {session, clock} = await demoSession();
		const release = openInTest(session);
		await openRelease(release, 'shop/cart');
		await release.see(heldLock, '38 s', '▸ It is running, or I do not know: wait');
		await clock.pass(3000);
		await release.see(heldLock, '41 s');
		release.press('down', 'open', 'open');
		await release.see(finding('stale-upgrade-lock'), option('rollback', 1));
	});

	it('blocks a rollback by default', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'shop/cart');
		await release.see(heldLock);
		release.press('rollback');
		await release.see(planVerdict('stop'), 'lock-not-stale', 'K client is dead');
		release.press('run');
		await release.see('Unavailable: preflight failed');
	});
});

describe('read-only session', () => {
	it('shows read-only in the header and rejects rollback', async () => {
		const list = await openReleaseList({readOnly: true});
		await list.see('read-only');
		list.press('rollback');
		await list.see('Unavailable: this session was started with --read-only');
		list.press('palette');
		list.type('roll');
		await list.see('unavailable: this session was started with --read-only');
	});
});

describe('quitting', () => {
	it('goes back with q, quits from the release list and restores the terminal', async () => {
		const screen = await openReleaseList();
		await openRelease(screen, 'payments/api');
		await screen.see('Options');
		screen.press('quit');
		await screen.see('RELEASE');
		screen.press('quit');
		expect(await screen.ended).toBe(0);
		expect(screen.terminal.isAlternate()).toBe(false);
		expect(screen.terminal.isRaw()).toBe(false);
	});
});
