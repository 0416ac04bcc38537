import {describe, it} from 'vitest';
import {parseConfig} from '../../../source/config/parse.ts';
import {defaultConfig} from '../../../source/config/types.ts';
import {option, releaseList, screen} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('team notes', () => {
	it('appear with the finding and on the runbook page', async () => {
		const note = {
			note: 'Ask in #deploys first.\nThe night batch holds this lock.',
			links: ['https://wiki.example.com/locks'],
			commands: ['kubectl get pods --namespace=ci'],
		};
		const {session} = await demoSession({
			config: {...defaultConfig, runbook: new Map([['stale-upgrade-lock', note]])},
		});
		const ui = openInTest(session);
		await ui.see(releaseList);
		await openRelease(ui, 'payments/api');
		await ui.see(
			'Team',
			'Ask in #deploys first.',
			'https://wiki.example.com/locks',
			'kubectl get pods --namespace=ci',
			option('rollback', 1),
		);
		ui.press('runbook');
		await ui.see(screen('page'), 'Team notes', 'The night batch holds this lock.', 'Meaning', screenText);
	});
});

describe('drift.ignore rules', () => {
	it('hide matching drift and are reported when unused', async () => {
		const config = parseConfig(
			`drift:
  ignore:
    - {target: {kind: ConfigMap, name: orders-config}, paths: [""], reason: Ours alone.}
    - {target: {kind: Deployment}, paths: [/spec/replicaz]}
`,
			{file: 'config.yaml', rows: []},
		);
		const {session} = await demoSession({config: config.ok ? config.value : defaultConfig});
		const ui = openInTest(session);
		await ui.see(releaseList);
		await openRelease(ui, 'shop/orders');
		ui.press('tab-drift');
		await ui.see('ConfigMap/orders-config  unchanged');
		ui.press('last');
		await ui.see(lineWith('config.yaml'), lineWith('rule 2', 'line 4', '/spec/replicaz'));
	});
});
