import {describe, it} from 'vitest';
import {parseConfig} from '../../../source/config/parse.ts';
import {defaultConfig} from '../../../source/config/types.ts';
import {option, planVerdict, releaseList} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {lineWith, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

const openWithConfig = async (text: string): Promise<Driver> => {
	const config = parseConfig(text, {file: '/home/ada/.config/helm-triage/config.yaml', rows: []});
	const {session} = await demoSession({config: config.ok ? config.value : defaultConfig});
	const ui = openInTest(session);
	await ui.see(releaseList);
	return ui;
};

describe('release policy in the UI', () => {
	it('shows each setting with its source and adds it to the Helm command', async () => {
		const driver = await openWithConfig(
			'release:\n  timeout: 10m\nreleases:\n  - match: {namespace: payments}\n    wait: {strategy: legacy}\n',
		);
		await openRelease(driver, 'payments/api');
		await driver.see(option('rollback', 1));
		driver.press('open');
		await driver.see(planVerdict('go'), '--wait=legacy --timeout=10m0s');
		driver.press('fold', 'last');
		await driver.see(lineWith('10m 0s', 'config.yaml:2 release.timeout'), lineWith('config.yaml:5'));
	});

	it('reports that the policy does not apply to a Flux-managed release', async () => {
		const driver = await openWithConfig('release:\n  timeout: 10m\n');
		await openRelease(driver, 'monitoring/prometheus');
		await driver.see('Flux');
		driver.press('rollback');
		await driver.see(planVerdict('stop', 3), 'Flux');
		// Two field conflicts with helm-controller are listed first.
		driver.press('down', 'down');
		await driver.see(planVerdict('stop'), 'owned-elsewhere');
		driver.press('last');
		await driver.see(screenText);
	});
});
