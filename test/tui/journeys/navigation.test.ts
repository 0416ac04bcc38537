import {describe, expect, it} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import {
	emptyList,
	finding,
	heldLock,
	modal,
	option,
	planVerdict,
	question,
	recordPart,
	releaseList,
	screen,
	selectedOption,
} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {inputError, lineWith, notice, refusal, screenText} from '../../support/ui/messages.ts';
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
		await list.see(emptyList, lineWith('nowhere'), lineWith('Escape'));
	});

	it('hides the preview when no release matches', async () => {
		const list = await openReleaseList();
		list.resize({columns: 160, rows: 50});
		await list.see('│');
		list.type('/nowhere\r');
		await list.see(emptyList, lineWith('nowhere'));
		await list.gone('Loading …', '│');
	});

	it('searches and runs commands from the palette', async () => {
		const list = await openReleaseList();
		list.press('palette');
		list.type('sort\r');
		await list.see(notice('newest'));
		list.type(':nothinglikethis');
		await list.see(modal('palette'), lineWith('nothinglikethis'));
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
		await release.see(finding('corrupt-record'));
		release.press('evidence');
		await release.see(recordPart('metadata', 2), 'byte', screenText);
		release.press('previous');
		await release.see(recordPart('metadata', 1), lineWith('Metadata', 'revision 1'));
		release.press('part-manifest');
		await release.see(recordPart('manifest', 1));
	});

	it('explains why the values of a corrupt record are unavailable', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'legacy/crm');
		await release.see(finding('corrupt-record'));
		release.press('tab-record');
		await release.see('base64 ✖', '[Metadata]', screenText);
	});

	it('shows the revision selected in History on the other tabs', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'payments/api');
		release.press('tab-history');
		await release.see('Revision 2 (web-1.0.0):', 'Preparing');
		release.press('down');
		await release.see('Revision 1 (web-1.0.0): Install complete');
		release.press('open');
		await release.see(recordPart('values', 1), lineWith('Values', 'revision 1'));
		release.press('next-tab');
		await release.see('1 Triage', 'Options');
	});

	it('copies the guided command to the clipboard and displays it', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'payments/api');
		await release.see(option('rollback', 1));
		release.press('copy');
		await release.see(notice('helm-triage rollback api 1'));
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
		await release.see(selectedOption('mark-failed'));
		release.press('runbook');
		await release.see('Meaning', screen('page'), screenText);
		release.press('last');
		await release.see('Avoid', 'Sources');
		release.press('back');
		await release.see(selectedOption('mark-failed'));
	});
});

describe('pending release whose Helm client may be running', () => {
	it('allows a rollback after the user declares the client dead with a reason', async () => {
		const release = await openReleaseList();
		await openRelease(release, 'shop/cart');
		await release.see(heldLock, 'K client is dead');
		release.press('client-dead');
		await release.see(question, 'revision 2');
		release.key('enter');
		await release.see(inputError());
		release.type('the CI job was cancelled\r');
		await release.see(finding('stale-upgrade-lock'), option('rollback', 1));
		release.press('rollback');
		await release.see(planVerdict('go'));
		release.press('last');
		await release.see(lineWith('revision 2', 'the CI'));
	});

	it('offers both answers, and keeps the age of the lock running', async () => {
		const {session, clock} = await demoSession();
		const release = openInTest(session);
		await openRelease(release, 'shop/cart');
		await release.see(heldLock, '38 s', selectedOption('wait'));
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
		await release.see(refusal('run'));
	});
});

describe('read-only session', () => {
	it('shows read-only in the header and rejects rollback', async () => {
		const list = await openReleaseList({readOnly: true});
		await list.see('read-only');
		list.press('rollback');
		await list.see(refusal('rollback'));
		list.press('palette');
		list.type('roll');
		await list.see(modal('palette'), lineWith('--read-only'));
	});
});

describe('quitting', () => {
	it('goes back with q, quits from the release list and restores the terminal', async () => {
		const list = await openReleaseList();
		await openRelease(list, 'payments/api');
		await list.see('Options');
		list.press('quit');
		await list.see('RELEASE');
		list.press('quit');
		expect(await list.ended).toBe(0);
		expect(list.terminal.isAlternate()).toBe(false);
		expect(list.terminal.isRaw()).toBe(false);
	});
});
