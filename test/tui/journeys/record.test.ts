import {describe, expect, it} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {openCluster} from '../../sequence/manifests.ts';
import {question} from '../../support/ui/conditions.ts';
import {lineWith, notice} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {buildBody} from '../../values/release.ts';

const password = 'correct-horse-battery';

async function openRecordTab(files: Partial<Session['files']> = {}) {
	const body = buildBody({template: 'tag: {{ .Values.db.password }}', config: {db: {password}}});
	const {session} = await openCluster([{revision: 1, status: 'deployed', manifest: '', body}], []);
	const saved = new Map<string, string>();
	const ui = openInTest({
		...session,
		files: {
			...session.files,
			async saveFile(path, content) {
				saved.set(path, content);
				return ok(path);
			},
			...files,
		},
	});
	await ui.see('shop/web');
	ui.press('open');
	await ui.see('5 Record');
	ui.press('tab-record');
	await ui.see('[Values]', 'password: ');
	return {ui, saved, session};
}

const toBase64 = (text: string): string => Buffer.from(text).toString('base64');

describe('Record tab', () => {
	it('shows the encoding layers and every part', async () => {
		const {ui} = await openRecordTab();
		await ui.see('─▸ gzip ✔ ─▸ JSON', 'sh.helm.release.v1.web.v1');
		for (const part of ['Manifest', 'Hooks', 'Order', 'Notes', 'Chart files']) {
			ui.key('right');
			await ui.see(`[${part}]`, lineWith(part, 'revision 1'));
		}

		ui.type('/.Values\r');
		await ui.see('match 1 of', '{{ .Values.db.password }}');
		ui.key('right');
		await ui.see('[JSON]', '"name": "web"');
	});

	it('copies and saves redacted text until the user confirms, and journals the reveal', async () => {
		const {ui, saved, session} = await openRecordTab();
		ui.press('copy', 'save', 'open');
		await ui.see(notice('web-v1-values-redacted.yaml'));
		expect(saved.get('web-v1-values-redacted.yaml')).toMatch(/password: .?⟨#/v);
		ui.press('reveal');
		await ui.see(question);
		expect(ui.terminal.written()).not.toContain(password);
		expect(ui.terminal.written()).not.toContain(toBase64(`db:\n  password: ${password}`));
		ui.type('y\r');
		await ui.see(password, 'SECRETS REVEALED');
		ui.press('copy', 'save', 'open');
		await ui.see(notice('web-v1-values.yaml'));
		expect(saved.get('web-v1-values.yaml')).toContain(password);
		expect(ui.terminal.written()).toContain(toBase64(`db:\n  password: ${password}`));
		expect(await session.files.readJournal()).toMatchObject({
			value: {
				entries: [
					{action: 'reveal', step: 'values of revision 1'},
					{reason: 'to save it as web-v1-values.yaml'},
				],
			},
		});
		ui.press('tab-history');
		await ui.see('WHEN');
		ui.press('tab-record');
		await ui.see('password: ');
		expect(await ui.frame()).not.toContain(password);
	});

	it('reveals nothing if the journal cannot be written', async () => {
		const {ui} = await openRecordTab({journal: async () => fail('state-unwritable', 'The disk is full.')});
		ui.type('xy\r');
		await ui.see('The disk is full.');
		expect(ui.terminal.written()).not.toContain(password);
	});
});
