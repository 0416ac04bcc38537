import {describe, expect, it} from 'vitest';
import {defaultConfig} from '../../../source/config/types.ts';
import type {HelmExit, HelmRunner} from '../../../source/helm/types.ts';
import {ok, type Result} from '../../../source/shared/result.ts';
import {
	anyPlan,
	finishedRun,
	groupMembers,
	planVerdict,
	question,
	screen,
	stoppingRun,
} from '../../support/ui/conditions.ts';
import {demoSession, type DemoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {inputError, lineWith, notice, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const releases = ['legacy/billing', 'payments/ledger', 'search/indexer', 'legacy/wiki', 'shop/recommend'];

const dependencies = new Map([
	['legacy/billing', ['search/indexer']],
	['shop/recommend', ['legacy/billing']],
	['payments/ledger', ['shop/recommend']],
]);

/** Creates a demo session in which Helm fails for the given releases before it writes anything. */
const createFailingDemo = async (broken: ReadonlySet<string>): Promise<DemoSession> => {
	const demo = await demoSession({config: {...defaultConfig, dependencies}});
	const {helm} = demo.memory;
	const failing: HelmRunner = {
		...helm!,
		async *run(arguments_, signal): AsyncGenerator<string, Result<HelmExit>, void> {
			if (!broken.has(arguments_[1]!)) {
				return yield* helm!.run(arguments_, signal);
			}

			yield 'Error: no connection to the database';
			return ok({exitCode: 1, signal: null, output: '', outputFile: null});
		},
	};
	return {...demo, session: {...demo.session, helm: failing}};
};

describe('group rollback in the UI', () => {
	const markAll = async (driver: Driver): Promise<void> => {
		await driver.see('payments/api');
		for (const release of releases) {
			driver.press('filter');
			driver.type(`${release}\r`);
			await driver.see('1 of 23', release);
			driver.press('mark', 'back');
			await driver.gone(`/ ${release}`);
		}

		await driver.see('5 marked');
	};

	it.each([
		[80, 24],
		[160, 50],
	])('resumes after a failure and an interruption until all releases are done at %ix%i', async (columns, rows) => {
		const broken = new Set(['billing']);
		const {session, clock, memory} = await createFailingDemo(broken);
		const ui = openInTest(session, {size: {columns, rows}});
		await markAll(ui);
		ui.press('rollback');
		await ui.see(
			planVerdict('go'),
			'demo › 5 releases in 4 namespaces',
			'1 search/indexer',
			'2 legacy/billing',
			'3 legacy/wiki',
			'4 shop/recommend',
			'after search/indexer',
		);
		ui.press('open');
		await ui.see(screen('plan'), 'helm rollback');
		ui.press('back');
		await ui.see('5 releases in 4 namespaces');
		expect(memory.files.journalled).toEqual([]);

		ui.press('run');
		await ui.see(question, lineWith('5 releases in 4 namespaces'));
		ui.type('5 releases\r');
		await ui.see(inputError());
		ui.type(' in 4 namespaces\r');
		await ui.see(
			lineWith('5 releases in 4 namespaces'),
			'search/indexer',
			groupMembers('running'),
			lineWith('ctrl-c'),
		);
		await clock.pass(60_000);
		await ui.see(groupMembers('done', 2), '2 of 5', groupMembers('failed'), groupMembers('blocked', 2), screenText);

		broken.delete('billing');
		ui.press('reload');
		await ui.see(planVerdict('go'), '3 releases in legacy, payments and shop', 'skipped', screenText);
		ui.press('run');
		await ui.see(question);
		ui.type('3 releases in legacy, payments and shop\r');
		await ui.see('legacy/billing', groupMembers('running'));
		ui.press('stop');
		await ui.see(question);
		ui.type('stop\r');
		await ui.see(stoppingRun);
		await clock.pass(60_000);
		await ui.see(groupMembers('done'), lineWith('1 of 3'), groupMembers('not-run', 2));

		ui.press('reload');
		await ui.see(planVerdict('go'), '2 releases in payments and shop');
		ui.press('run');
		await ui.see(question);
		ui.type('2 releases in payments and shop\r');
		await clock.pass(120_000);
		await ui.see(finishedRun, lineWith('2 releases in payments and shop'));
		expect(memory.files.backups.size).toBe(6);
		ui.press('reload');
		await ui.see(anyPlan, 'skipped', screenText);
		ui.press('back');
		await ui.see('5 marked');
		ui.press('back');
		await ui.gone('5 marked');
	});

	it('acknowledges a blocker, toggles --force-conflicts and includes dependent releases', async () => {
		const {session} = await createFailingDemo(new Set());
		const ui = openInTest(session);
		await ui.see('payments/api');
		for (const release of ['search/indexer', 'monitoring/prometheus']) {
			ui.press('filter');
			ui.type(`${release}\r`);
			await ui.see('1 of 23', release);
			ui.press('mark', 'back');
			await ui.gone(`/ ${release}`);
		}

		ui.press('rollback');
		await ui.see(planVerdict('stop'), '1 of 2', screenText);
		ui.press('run');
		await ui.see(refusal('run'));
		ui.press('down', 'down');
		await ui.see('Blocker owned-elsewhere');
		ui.press('acknowledge');
		await ui.see(
			notice('monitoring/prometheus:owned-elsewhere'),
			planVerdict('stop'),
			'1 of 2',
			'Blocker conflict',
		);
		ui.press('force');
		await ui.see(anyPlan, lineWith('"force conflicts"'), 'F without force');
		await ui.gone('Blocker conflict', 'replanning');
		ui.press('force');
		await ui.see('Blocker conflict', 'F force conflicts');
		await ui.gone('replanning');
		ui.press('dependents');
		await ui.see('5 releases in 5 namespaces', notice());
		await ui.gone('replanning');
		ui.press('dependents');
		await ui.see('2 releases in monitoring and search');
	});

	it('rejects a group rollback in a read-only session', async () => {
		const {session} = await createFailingDemo(new Set());
		const ui = openInTest({...session, readOnly: true});
		await ui.see('payments/api');
		ui.press('mark');
		await ui.see('1 marked');
		ui.press('rollback');
		await ui.see(refusal('rollback'));
	});
});
