import {gzipSync} from 'node:zlib';
import {describe, expect, it} from 'vitest';
import {ok} from '../../../source/shared/result.ts';
import {createLive, openCluster} from '../../sequence/manifests.ts';
import {anyPlan, finding, finishedRun, question, recordPart, screen} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {lineWith, notice, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const ownershipError =
	'Error: UPGRADE FAILED: Unable to continue with update: ConfigMap "loose" in namespace "shop" exists and cannot be ' +
	'imported into the current release: invalid ownership metadata; annotation validation error: missing key ' +
	'"meta.helm.sh/release-name": must be set to "web"';

async function openList() {
	const {session} = await demoSession();
	const ui = openInTest({
		...session,
		files: {
			...session.files,
			readInput: async (path, ...rest) =>
				path === 'deploy.log' ? ok(Buffer.from(ownershipError)) : session.files.readInput(path, ...rest),
		},
	});
	await ui.see('payments/api');
	return {ui};
}

/** Sends a bracketed paste, with line breaks as a terminal sends them. */
const paste = (ui: Driver, text: string): void => {
	ui.type(`\u{1B}[200~${text.replaceAll('\n', '\r')}\u{1B}[201~`);
};

describe('pasted Helm errors', () => {
	it('explains the error and leads to the plan', async () => {
		const loose = createLive(
			'loose',
			{},
			{metadata: {name: 'loose', namespace: 'shop', uid: 'u', resourceVersion: '1'}},
		);
		const {session} = await openCluster([{revision: 1, status: 'deployed', manifest: ''}], [loose]);
		const ui = openInTest(session);
		await ui.see('shop/web');
		paste(ui, `Deploying\n${ownershipError}\n`);
		await ui.see(screen('input'), '1 error', lineWith('Enter', 'shop/web'));
		ui.press('open');
		await ui.see('1 Triage', 'loose', '⏎ preview');
		ui.press('open');
		await ui.see('adopt', 'ConfigMap/loose', anyPlan);
		ui.type('rweb\r');
		await ui.see(finishedRun);
		ui.press('back');
		await ui.see('1 Triage');
		await ui.gone(finding('ownership-refused'));
	});

	it('reads a log file, and says so if the text has no known error', async () => {
		const {ui} = await openList();
		ui.type('!deploy.log\r');
		await ui.see(lineWith('1 error', 'deploy.log'));
		ui.type('q!hello world\r');
		await ui.see(screen('input'), screenText);
		ui.type('q!-\r');
		await ui.see(lineWith('standard input'));
	});
});

describe('release Secrets', () => {
	it.each([
		['a filter', '/sh.helm.release.v1.api.v1\r\r'],
		['the prompt', '!secret/sh.helm.release.v1.api.v1\r'],
	])('opens the record that is named in %s', async (_, keys) => {
		const {ui} = await openList();
		ui.type(keys);
		await ui.see('payments › api', recordPart('values', 1), lineWith('Values', 'revision 1'));
		ui.type('q');
		await ui.see('RELEASE');
	});

	it('reports a record that does not exist', async () => {
		const {ui} = await openList();
		paste(ui, 'sh.helm.release.v1.api.v9\n');
		await ui.see(screen('input'), lineWith('sh.helm.release.v1.api.v9'));
	});

	it.each([
		[
			'YAML',
			(payload: string) =>
				`apiVersion: v1\nkind: Secret\ntype: helm.sh/release.v1\nmetadata:\n  name: sh.helm.release.v1.far.v3\ndata:\n  release: ${payload}\n`,
		],
		['payload', (payload: string) => payload],
	])('decodes pasted %s without showing its secrets', async (_, format) => {
		const record = {
			name: 'far',
			version: 3,
			info: {status: 'failed'},
			config: {password: 'correct-horse', workers: '4x'},
		};
		const payload = Buffer.from(gzipSync(JSON.stringify(record)).toString('base64')).toString('base64');
		const {ui} = await openList();
		ui.press('input');
		await ui.see(question);
		paste(ui, format(payload));
		await ui.see('decode', 'rev 3 failed', 'gzip ✔', 'workers: 4x');
		expect(ui.terminal.written()).not.toContain('correct-horse');
		ui.press('rollback');
		await ui.see(notice('R'));
	});
});
