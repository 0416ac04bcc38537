import {describe, expect, it} from 'vitest';
import type {TerminalSize} from '../../../source/tui/state/environment.ts';
import {anyPlan, finding, planVerdict, screen, tab} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {lineWith, notice, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const defaultSize: TerminalSize = {columns: 100, rows: 40};

const openScenarioRelease = async (
	scenario: string,
	{size = defaultSize, ...changes}: Parameters<typeof demoSession>[0] & {readonly size?: TerminalSize} = {},
): Promise<Driver> => {
	const {session} = await demoSession(changes, undefined, scenario);
	const ui = openInTest(session, {size});
	await ui.see('payments/api');
	ui.press('open');
	await ui.see('1 Triage');
	return ui;
};

describe('Drift tab', () => {
	it('shows drifted fields, their managers and the effect of the next upgrade', async () => {
		const release = await openScenarioRelease('hand-edited-helm3');
		release.press('tab-drift');
		await release.see(
			'2 resources',
			'▲ ConfigMap/api-config  changed',
			'data.mode: blue → by-hand',
			'kubectl scale',
			screenText,
		);
		expect(await release.frame()).toMatch(/kubectl patch, \d+[mh] ago/v);
		expect(await release.frame()).not.toContain('Service/api');
		release.press('all');
		await release.see('u hide ignored');
		release.press('last');
		await release.see('✔ Service/api  unchanged', lineWith('API server'));
		release.press('all');
		await release.see('u show 23 ignored');
		await release.gone('Ignored: ');
	});

	it('says once what the next upgrade does with the edits of two field managers', async () => {
		const release = await openScenarioRelease('hand-edited-helm3');
		release.press('tab-drift');
		await release.see('kubectl scale', 'kubectl set');
		const frame = await release.frame();
		const [, deployment] = frame.split('Deployment/api');
		expect(deployment.match(/Next upgrade:/gv)).toHaveLength(1);
	});

	it('says that changes may come from a failed upgrade', async () => {
		const release = await openScenarioRelease('upgrade-timed-out-helm4');
		release.press('tab-drift');
		await release.see(lineWith('revision 2', 'failed'));
		expect(await release.frame()).toMatch(/Deployment\/api is not ready: [^;]+\n\n/v);
	});

	it('has nothing to revert or keep after a failed upgrade', async () => {
		const release = await openScenarioRelease('upgrade-timed-out-helm4');
		release.press('tab-drift');
		await release.see('revert or keep…');
		release.press('open');
		await release.see(screen('repairs'), screenText);
	});

	it('offers the edits of the selected resource only, and says which other edits an upgrade would affect', async () => {
		const release = await openScenarioRelease('hand-edited-helm3');
		release.press('tab-drift');
		await release.see('▸ ▲ ConfigMap/api-config');
		release.press('open');
		await release.see(
			screen('repairs'),
			lineWith('▸', 'ConfigMap/api-config'),
			'ConfigMap/api-config',
			'mode=by-hand',
		);
		expect(await release.frame()).not.toContain('edit of Deployment/api');
		release.press('down');
		await release.see(lineWith('Deployment/api'));
	});

	it.each([
		['reverting', [], 'spec.replicas'],
		['keeping', ['down'], 'replicaCount'],
	] as const)('opens the plan for %s an edit', async (_, keys, text) => {
		const {session} = await demoSession({}, undefined, '../demo/recording');
		const ui = openInTest(session, {size: defaultSize});
		await ui.see('shop/');
		ui.press('filter');
		ui.type('shop/orders\r');
		await ui.see('1 of ');
		ui.press('open');
		await ui.see(finding('drift'));
		ui.press('tab-drift');
		await ui.see('revert or keep…');
		ui.press('open');
		await ui.see('Deployment/orders', 'replicaCount=4', 'image.tag=2.8.1-hotfix');
		ui.press(...keys, 'open');
		await ui.see(planVerdict('go'), text);
	});

	it('jumps between differences and searches them', async () => {
		const release = await openScenarioRelease('hand-edited-helm3');
		release.press('tab-drift');
		await release.see('▸ ▲ ConfigMap/api-config');
		release.press('next');
		await release.see('▸     data.mode: blue');
		release.press('next', 'next');
		await release.see('▸     spec.template.spec.containers[name=web].image');
		release.press('next');
		await release.see(notice());
		release.press('previous');
		await release.see('▸     spec.replicas: 2 → 5');
		release.press('filter');
		release.type('hotfix\r');
		await release.see(lineWith('1 of 1', 'hotfix'), '▸     spec.template.spec.containers[name=web].image');
	});

	it('reports no drift for a healthy release', async () => {
		const release = await openScenarioRelease('healthy-web-helm4');
		release.press('tab-drift');
		await release.see(tab('drift'), '4 unchanged', screenText);
	});

	it('explains that drift cannot be checked without live resources', async () => {
		const release = await openScenarioRelease('hand-edited-helm3', {cluster: null});
		release.press('tab-drift');
		await release.see(tab('drift'), screenText);
		const frame = await release.frame();
		expect(frame).not.toContain('missing');
	});
});

describe.each([
	{columns: 80, rows: 24},
	{columns: 160, rows: 50},
])('Drift tab at $columns columns and $rows rows', size => {
	it('expands and collapses the ignored differences of a resource', async () => {
		const release = await openScenarioRelease('hand-edited-helm4', {size});
		release.press('tab-drift');
		await release.see('▸ ▲ ConfigMap/api-config');
		release.press('fold');
		await release.see(refusal('fold'));
		release.press('next', 'next', 'next', 'fold', 'down', 'down');
		await release.see('Ignored: ');
		release.press('fold');
		await release.gone('Ignored: ');
		await release.see('▸ ▲ Deployment/api');
	});

	it('opens the YAML diff of a resource and restores the cursor on return', async () => {
		const release = await openScenarioRelease('hand-edited-helm4', {size});
		release.press('tab-drift');
		await release.see('▸ ▲ ConfigMap/api-config');
		release.press('next', 'next');
		await release.see('▸     spec.replicas: 2 → 5');
		release.press('yaml');
		await release.see(
			lineWith('Deployment.apps/payments/api', '2 fields'),
			'kind: Deployment',
			'>     app.kubernetes.io/managed-by: Helm',
		);
		release.press('next');
		await release.see('▸   -   replicas: 2', '+   replicas: 5');
		release.press('next');
		await release.see('image: registry.example.test/web:1.8.0', 'image: registry.example.test/web:hotfix');
		release.press('next');
		await release.see(notice());
		release.press('filter');
		release.type('strategy\r');
		await release.see(lineWith('1 of 1', 'strategy'));
		expect(await release.frame()).not.toContain('manager: ');
		release.press('back');
		await release.see('4 Drift', '▸     spec.replicas: 2 → 5');
		release.press('open');
		await release.see(screen('repairs'), lineWith('▸', 'Deployment/api'));
		release.press('open');
		await release.see(anyPlan, lineWith('5 → 2', 'kubectl scale'));
	});
});

describe('resource YAML diff', () => {
	it('switches from side-by-side to unified on resize and keeps the cursor', async () => {
		const release = await openScenarioRelease('hand-edited-helm4', {size: {columns: 130, rows: 30}});
		release.press('tab-drift');
		await release.see('▸ ▲ ConfigMap/api-config');
		release.press('yaml');
		await release.see('Drift: - revision 1, + live');
		release.press('next');
		await release.see('▸   -   mode: blue');
		expect(await release.frame()).toMatch(/mode: blue +\+ {3}mode: by-hand/v);
		release.resize({columns: 80, rows: 24});
		await release.see('▸   -   mode: blue', '\n    +   mode: by-hand');
	});

	it('shows a legend and markers that work without color', async () => {
		const release = await openScenarioRelease('hand-edited-helm4');
		release.press('tab-drift');
		await release.see('▸ ▲ ConfigMap/api-config');
		release.press('yaml');
		await release.see(
			'Drift: - revision 1, + live',
			'-   mode: blue',
			'+   mode: by-hand',
			'>     app.kubernetes.io/managed-by: Helm',
		);
	});
});
