import {beforeEach, describe, expect, it, onTestFinished} from 'vitest';
import type {Action} from '../../source/actions/action.ts';
import {createHistoryBackupStep} from '../../source/actions/plan/build.ts';
import type {RollbackPlan} from '../../source/actions/plan/types.ts';
import {listActions, registerAction} from '../../source/actions/registry.ts';
import {executeRollback} from '../../source/actions/rollback/action.ts';
import {planRollback} from '../../source/actions/rollback/collect.ts';
import {createWriteExecutor} from '../../source/actions/execute/writes.ts';
import {buildStatusPatch, buildWritePlan, createWriteStep} from '../../source/actions/plan/writes.ts';
import {createActionCommands} from '../../source/cli/registry.ts';
import {runCommandLine} from '../../source/cli/run.ts';
import {identifyCluster} from '../../source/session/identity.ts';
import type {Session} from '../../source/session/types.ts';
import {defineValueFlag} from '../../source/shared/flags.ts';
import {forwardProgress} from '../../source/shared/progress.ts';
import {ok} from '../../source/shared/result.ts';
import {collectReleaseFacts} from '../../source/triage/pipeline.ts';
import {keyTable} from '../../source/tui/keys/table.ts';
import {applySessionOptions} from '../cli/command-line.ts';
import {createHost} from '../cli/host.ts';
import {createSessionFactories} from '../cli/session-factories.ts';
import {option, planVerdict} from '../support/ui/conditions.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {openInTest} from '../support/ui/open-in-test.ts';
import {wording} from '../support/wording.ts';
import {createGroupFixture} from './group/setup.ts';

/** Sets the description of the deployed revision. */
const annotate: Action<{readonly kind: 'annotate'; readonly text: string}> = {
	name: 'annotate',
	summary: 'Describe the deployed revision',
	usage: ['annotate NAME --text TEXT'],
	notes: [],
	flags: [defineValueFlag('text TEXT', 'text', 'the new description')],
	key: {
		key: 'ctrl-t',
		label: 'annotate the revision',
		hint: 'annotate',
		opens: {kind: 'plan', request: {kind: 'annotate', text: 'Reviewed'}},
	},
	parse: ({flags}) => ok({kind: 'annotate', text: flags.text('text') ?? 'Reviewed'}),
	async *plan(session, {namespace, name, text, acknowledge}, signal) {
		const read = yield* forwardProgress(collectReleaseFacts(session, {namespace, name, live: false}, signal));
		if (!read.ok) {
			return read;
		}

		const cluster = await identifyCluster(session, namespace ?? session.location.namespace, signal);
		if (!cluster.ok) {
			return cluster;
		}

		const {history} = read.value;
		const deployed = history.revisions.find(({status}) => status === 'deployed');
		return ok(
			buildWritePlan(
				'annotate',
				{...session, history, cluster: cluster.value, protection: session.config.protection, acknowledge},
				{
					from: deployed?.revision ?? null,
					blockers:
						deployed === undefined
							? [{code: 'target-missing', message: 'No revision is deployed.', object: null}]
							: [],
					steps:
						deployed === undefined
							? []
							: [
									createHistoryBackupStep(history),
									createWriteStep(buildStatusPatch(deployed, 'deployed', text), {
										title: 'set the description',
										effect: 'helm history shows it',
									}),
								],
					notes: [],
				},
			),
		);
	},
	execute: (session, input, signal) => createWriteExecutor(annotate.plan)(session, input, signal),
	describe: (_, {name}) => ({label: 'annotate', running: `Annotating ${name}`, done: `Annotated ${name}`}),
	describePlan: ({from}) => ({title: `Annotate revision ${from}`, confirm: 'annotate it'}),
};

/** Rolls back to the first revision, and supports groups. */
const reset: Action<{readonly kind: 'reset'}, RollbackPlan> = {
	name: 'reset',
	summary: 'Restore the first revision',
	usage: ['reset NAME'],
	notes: [],
	flags: [],
	key: {key: 'ctrl-e', label: 'reset the release', hint: 'reset', opens: {kind: 'plan', request: {kind: 'reset'}}},
	group: {
		verb: {base: 'reset', progressive: 'resetting', past: 'reset', withPronoun: 'reset them'},
		flags: [],
		forMember: request => request,
		execute: executeRollback,
	},
	parse: () => ok({kind: 'reset'}),
	plan: (session, input, signal) => planRollback(session, {...input, to: 1, flags: {}}, signal),
	execute: executeRollback,
	describe: () => ({label: 'reset', running: 'Resetting', done: 'Reset'}),
	describePlan: () => ({title: 'Reset', confirm: 'reset it'}),
};

const cli = async (session: Session, ...line: readonly string[]) => {
	const {host, written} = createHost({});
	const code = await runCommandLine(
		line,
		host,
		createSessionFactories(options => applySessionOptions(session, options)),
		createActionCommands(),
	);
	return {code, ...written};
};

const getDigest = async (session: Session, ...line: readonly string[]): Promise<string> => {
	const {stdout} = await cli(session, ...line, '--dry-run', '-o', 'json');
	return (JSON.parse(stdout) as {plan: {digest: string}}).plan.digest;
};

const openFiltered = async (session: Session) => {
	const ui = openInTest(session, {size: {columns: 160, rows: 50}});
	await ui.see('payments/api');
	ui.press('filter');
	ui.type('payments/api\r');
	await ui.see('1 of 23');
	return ui;
};

describe('the action registry', () => {
	it('rejects a name or key that is taken', () => {
		expect(() => registerAction({...reset, name: 'undo'})).toThrow('"undo"');
		expect(() => registerAction({...reset, key: {...reset.key, key: 'R'}})).toThrow('"rollback"');
	});

	it.each(listActions())('gives $name a key that nothing else uses', ({name, key: {key}}) => {
		expect(
			Object.entries<{readonly keys: readonly string[]}>(keyTable)
				.filter(([, {keys}]) => keys.includes(key))
				.map(([verb]) => verb),
		).toEqual([name]);
	});
});

describe('a newly registered action', () => {
	beforeEach(() => {
		onTestFinished(registerAction(annotate));
		onTestFinished(registerAction(reset));
	});

	it.each([
		[[], 'Describe the deployed revision'],
		[['annotate'], '--text TEXT'],
		[['group'], 'group reset NAME'],
	])('appears in help %j', async (topic, text) => {
		const {stdout} = await cli(createGroupFixture().session, 'help', ...topic);
		expect(stdout).toContain(text);
	});

	it('is planned, confirmed, run and undone from the command line', async () => {
		const {session, memory, clock} = await demoSession();
		const payloads = (): unknown => new Set(memory.records.all().map(({payload}) => payload));
		const before = payloads();
		const line = ['annotate', 'payments/api', '--text', 'Checked'];
		const confirmation = ['--confirm', 'api', '--digest', await getDigest(session, ...line)];
		expect(await cli(session, 'annotate', 'payments/api', ...confirmation)).toMatchObject({code: 7});
		const readOnly = await cli(session, ...line, ...confirmation, '--read-only');
		expect(readOnly.stderr).toContain('read-only');
		expect(payloads()).toEqual(before);

		const {code, stdout} = await cli(session, ...line, ...confirmation);
		expect(code).toBe(0);
		expect(stdout).toContain('Annotate revision 1');
		expect(payloads()).not.toEqual(before);
		expect(memory.files.journalled.slice(-2)).toMatchObject([
			{action: 'annotate', result: 'succeeded'},
			{action: 'recheck'},
		]);

		// Backups are named after the time.
		await clock.pass(1000);
		const undo = ['undo', ...memory.files.backups.keys()];
		expect(
			await cli(session, ...undo, '--confirm', 'api', '--digest', await getDigest(session, ...undo)),
		).toMatchObject({code: 0, stderr: ''});
		expect(payloads()).toEqual(before);
	});

	it.each([
		['its key', '\u{14}'],
		['the palette', ':annotate\r'],
	])('runs in the UI from %s', async (_, input) => {
		const {session} = await demoSession();
		const ui = await openFiltered(session);
		ui.press('open');
		await ui.see(option('mark-failed'));
		ui.press('actions');
		await ui.see('annotate the revision');
		ui.press('back');
		await ui.gone('annotate the revision');
		ui.type(input);
		await ui.see(planVerdict('go'), 'annotate');
		ui.press('run');
		ui.type('api\r');
		await ui.see('Annotated api');
		ui.press('back');
		await ui.gone('Annotated api');
		ui.press('tab-history');
		await ui.see('Reviewed');
	});

	it('runs on a group in dependency order', async () => {
		const {session} = createGroupFixture();
		const line = ['group', 'reset', 'api', 'db'];
		const {code, stdout} = await cli(
			session,
			...line,
			'--confirm',
			'2 releases in shop',
			'--digest',
			await getDigest(session, ...line),
		);
		expect(stdout).toEqual(wording('shop/db', 'shop/api'));
		expect(code).toBe(0);
	});

	it('plans a group for the releases marked in the UI', async () => {
		const {session} = await demoSession();
		const ui = await openFiltered(session);
		ui.press('mark');
		ui.key('ctrl-e');
		await ui.see('reset a group', '1 release in payments');
	});
});

describe('the revision of a rollback', () => {
	it.each([['db@1'], ['db', '--revision', '1'], ['db@1', '1']])(
		'accepts the target revision as %s %s',
		async (...target) => {
			const {session} = createGroupFixture();
			expect(await getDigest(session, 'rollback', ...target)).toBe(
				await getDigest(session, 'rollback', 'db', '1'),
			);
		},
	);

	it.each([
		['db@1', '2'],
		['db', '2', '--revision=1'],
	])('rejects conflicting target revisions: %s %s', async (...target) => {
		const {code, stderr} = await cli(createGroupFixture().session, 'rollback', ...target, '--dry-run');
		expect(code).toBe(2);
		expect(stderr).toEqual(wording());
	});
});
