import {getRule} from '../../../source/explain/catalog/runbook.ts';
import {describe, expect, it} from 'vitest';
import {evidence, planVerdict, screen} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {notice, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('finishing an incident', () => {
	it('writes a report and never overwrites it', async () => {
		const {session} = await demoSession();
		const contents: string[] = [];
		const ui = openInTest({
			...session,
			files: {
				...session.files,
				async saveFile(path, content, overwrite) {
					contents.push(content);
					return session.files.saveFile(path, content, overwrite);
				},
			},
		});
		await openRelease(ui, 'payments/api');
		ui.press('report');
		await ui.see('file: incident-api-');
		ui.press('open');
		await ui.see(notice('incident-api-'));
		expect(contents[0]).toMatch(/^# .*payments\/api/v);
		ui.press('report', 'open');
		await ui.see(notice('exists'));
	});

	it('searches the text of the runbook and opens a page', async () => {
		const {session} = await demoSession();
		const ui = openInTest(session);
		await ui.see('RELEASE');
		ui.type('B/xyzzy\r\r');
		await ui.see(screen('rules'), screenText);
		ui.press('back');
		await ui.see('Rule 1 of');
		ui.type('/LOCK stale-upgrade\r\r');
		await ui.see('Meaning');
		await ui.see(getRule('stale-upgrade-lock').title);
	});

	it('applies --client-dead to the diagnosis and the plan', async () => {
		const {session} = await demoSession({clientDead: 'OOM'});
		const ui = openInTest(session);
		await openRelease(ui, 'shop/cart');
		await ui.see(evidence('statement'), 'OOM');
		ui.press('rollback');
		await ui.see(planVerdict('go'));
		expect(await ui.frame()).not.toContain('Preflight failed');
	});
});
