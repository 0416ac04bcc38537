import {describe, expect, it} from 'vitest';
import {anyPlan} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {refusal} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

async function openLiveTab(name: string): Promise<Driver> {
	const {session} = await demoSession({}, undefined, '../demo/recording');
	const ui = openInTest(session);
	await ui.see('payments/fraud');
	ui.type(`/${name}\r\r`);
	await ui.see('3 Live');
	ui.press('tab-live');
	// The Triage tab also has a pod table.
	await ui.see('▸3 Live', 'RESOURCE', 'RESTARTS');
	await ui.frame();
	return ui;
}

const getSelectedPod = (ui: Driver): string => /^▸. [├└] (\S+)/mv.exec(ui.terminal.rows().join('\n'))![1]!;

describe('Live tab', () => {
	it('starts on a failing pod, with its revision and log', async () => {
		const ui = await openLiveTab('payments/fraud');
		await ui.see('✖ Deployment/fraud', 'Log of fraud-', '412 MB');
		expect(await ui.frame()).toMatch(/^▸✖ ├ fraud-\S+ +0\/1 +OOMKilled +\d+ +4 +\d+m$/mv);
	});

	it('shows the log before the events, which have ages and do not repeat the pod', async () => {
		const ui = await openLiveTab('payments/fraud');
		ui.resize({columns: 160, rows: 50});
		await ui.see('Pod/fraud-', '412 MB', 'Events');
		expect(await ui.frame()).toMatch(
			/412 MB.+Events ─+\n[^\n]+ \d+[ms] ago: Back-off restarting failed container \w+ \(BackOff/sv,
		);
	});

	it('opens the log, events and YAML of the selected pod, and plans deleting it', async () => {
		const ui = await openLiveTab('payments/fraud');
		const first = getSelectedPod(ui);
		ui.press('down');
		await ui.gone(`▸✖ ├ ${first}`);
		await ui.frame();
		const pod = getSelectedPod(ui);
		for (const [command, text] of [
			['logs', 'following'],
			['events', `for Pod/${pod}`],
			['open', 'kind: Pod'],
			['delete-pod', anyPlan],
		] as const) {
			ui.press(command);
			await ui.see(text, pod);
			expect(await ui.frame()).not.toContain(first);
			ui.press('back');
			await ui.see('3 Live');
		}

		ui.press('restart');
		await ui.see('restart deployment/fraud', anyPlan);
	});

	it('lists healthy resources on request, and filters the rows', async () => {
		const ui = await openLiveTab('payments/api');
		expect(await ui.frame()).not.toContain('ConfigMap/');
		ui.press('last', 'open');
		await ui.see('ConfigMap/');
		ui.type('/service\r');
		await ui.gone('ConfigMap/', 'Deployment/');
		ui.press('delete-pod');
		await ui.see('Service/api', refusal('delete-pod'));
	});
});
