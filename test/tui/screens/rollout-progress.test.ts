import {expect, it} from 'vitest';
import {isSimulationResource} from '../../../source/offline/memory/simulation.ts';
import {selectHealth} from '../../../source/tui/screens/plan/progress.ts';
import {failedRun, planVerdict, question, recovery, runningHelm} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

it.each([
	[0, 3, '[────────────────────] 0/3'],
	[1, 2, '[██████████──────────] 1/2'],
	[99, 100, '[███████████████████─] 99/100'],
	[3, 3, '[████████████████████] 3/3'],
])('draws the rollout of %i of %i pods', (ready, total, bar) => {
	expect(selectHealth({phase: 'run', watch: null, pods: {ready, total}})[0]?.text).toBe(
		`${bar} pods updated and ready`,
	);
});

it('draws no bar without a rollout or after the run', () => {
	expect(selectHealth({phase: 'run', watch: null, pods: null})).toEqual([]);
	expect(selectHealth({phase: 'done', watch: null, pods: {ready: 1, total: 2}})).toEqual([]);
});

it('shows the bar while Helm waits, and then the result in its place', async () => {
	const {session, clock} = await demoSession({}, undefined, '../demo/recording');
	const ui = openInTest(session, {size: {columns: 80, rows: 24}});
	await ui.see('RELEASE');
	ui.type('/payments/fraud\r');
	await ui.see('payments/fraud: 1 of');
	ui.press('open');
	await ui.see('Options');
	ui.press('rollback');
	await ui.see(planVerdict('go'));
	ui.press('run');
	await ui.see(question);
	ui.type('fraud\r');
	await ui.see(runningHelm, 'helm rollback');
	await clock.pass(3000);
	await ui.see('─] ', '/3 pods');
	await clock.pass(20_000);
	await ui.see(recovery);
	expect(await ui.frame()).not.toContain('pods updated and ready');
});

it('names the cause while Helm waits for a revision that fails, and stops the timer afterward', async () => {
	const {session, clock} = await demoSession({}, undefined, '../demo/recording');
	const ui = openInTest(session, {size: {columns: 80, rows: 24}});
	const runPlan = async (): Promise<void> => {
		await ui.see(planVerdict('go'));
		ui.type('rfraud\r');
		await ui.see(runningHelm, 'helm rollback');
	};

	await ui.see('RELEASE');
	ui.type('/payments/fraud\r');
	await ui.see('payments/fraud: 1 of');
	ui.press('open');
	await ui.see('Options');
	ui.press('rollback');
	await runPlan();
	await clock.pass(1000);
	await ui.see('RESTARTS', 'OOMKilled');
	expect(await ui.frame()).not.toContain('is failing');
	await clock.pass(23_000);
	await ui.see(recovery, '⏎ done');
	expect(await ui.frame()).not.toMatch(/Interrupting|replan|OOMKilled/v);

	ui.press('open', 'tab-history');
	await ui.see('Rollback to 3');
	ui.press('first', 'down', 'rollback');
	await ui.see('roll back to revision 4');
	await runPlan();
	await clock.pass(20_000);
	await ui.see(lineWith('✖', '(OOMKilled)'), 'loading model');
	ui.press('logs');
	await ui.see('starting fraud 1.9.0');
	await ui.see(lineWith('ctrl-o', 'failing'));
	ui.press('back');
	await ui.see(runningHelm, 'helm rollback');

	ui.press('stop');
	ui.type('interrupt\r');
	await clock.pass(3000);
	await ui.see(failedRun, '⏎ triage');
	const readTitle = async (): Promise<string | undefined> => /.*did not succeed.*/v.exec(await ui.frame())?.[0];
	const title = await readTitle();
	await clock.pass(30_000);
	ui.press('down');
	expect(await readTitle()).toBe(title);
});

it('names the error that ended a new pod, not the last line that mentions one', async () => {
	const log = [
		'{time} INFO  starting fraud {tag}',
		'{time} FATAL cannot open /models/card-risk.onnx: no such file or directory',
		'{time} INFO  error reporter stopped',
	];
	const behaviors = [{match: ['payments/fraud'], failure: 'Error', log}];
	const {session, clock} = await demoSession(
		{},
		scenario => ({
			...scenario,
			objects: scenario.objects.map(object =>
				isSimulationResource(object) ? {...object, value: {behaviors}} : object,
			),
		}),
		'../demo/recording',
	);
	const ui = openInTest(session, {size: {columns: 120, rows: 40}});
	await ui.see('RELEASE');
	ui.type('/payments/fraud\r');
	await ui.see('payments/fraud: 1 of');
	ui.press('open');
	await ui.see('Options');
	ui.press('rollback');
	await ui.see(planVerdict('go'));
	ui.type('rfraud\r');
	await ui.see(runningHelm, 'helm rollback');
	await clock.pass(20_000);
	await ui.see('failing', 'FATAL');
	const frame = await ui.frame();
	ui.press('stop');
	ui.type('interrupt\r');
	await clock.pass(3000);
	await ui.see(failedRun);

	// The log is on the right.
	const status = frame.replaceAll(/│.*/gv, '');
	expect(status).toContain('cannot open /models/card-risk.onnx');
	expect(status).not.toContain('error reporter');
});
