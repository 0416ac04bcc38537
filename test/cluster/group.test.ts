/** These tests share five releases and run in order: each starts from the state that the previous one left. */
import {afterAll, beforeAll, describe, expect, inject, it} from 'vitest';
import {installShop, onJournalLine, releaseNames, signalOnJournalLine, type Name, type Shop} from './group/shop.ts';
import {getAuditLogOffset} from './harness/audit-log.ts';
import {requestsSince} from './harness/audited-writes.ts';
import {getBundle} from './harness/built.ts';
import {readJournal} from './harness/journal.ts';
import {isFullRun, startTrial} from './harness/start-trial.ts';
import {majors, recordStatus, until, type Trial} from './harness/trial.ts';

type GroupOutput = {
	readonly outcome: {
		readonly stopped: boolean;
		readonly releases: ReadonlyArray<{
			readonly release: {readonly name: string};
			readonly state: string;
			readonly why: string | null;
		}>;
	};
};

const parseReleaseStates = (stdout: string): ReadonlyArray<readonly [string, string]> =>
	(JSON.parse(stdout) as GroupOutput).outcome.releases.map(({release: {name}, state}) => [name, state] as const);

const upgraded = ['1 superseded: Install complete', '2 deployed: Upgrade complete'];
const rolledBack = ['1 superseded: Install complete', '2 superseded: Upgrade complete', '3 deployed: Rollback to 1'];

const bundle = getBundle();

describe.each(majors)('group of five releases with Helm %i', major => {
	let trial: Trial;
	let shop: Shop;
	let rollback: readonly string[];

	beforeAll(async () => {
		trial = await startTrial();
		shop = await installShop(bundle, trial, major);
		rollback = ['rollback', ...releaseNames.map(name => shop.releaseOf(name)), '--timeout=8s'];
	});

	afterAll(async () => {
		await trial.end();
	});

	const expectHistories = async (expected: Readonly<Record<Name, readonly string[]>>): Promise<void> => {
		for (const name of releaseNames) {
			expect(await shop.history(major, name), name).toEqual(expected[name]);
		}
	};

	it('plans a rollback in dependency order without writing anything', async () => {
		const auditLog = inject('cluster').auditLog!;
		const position = await getAuditLogOffset(auditLog);
		const plan = await shop.plan(rollback);
		expect(plan).toMatchObject({
			verdict: 'go',
			confirm: expect.stringMatching(/^5 releases in trial-[0-9a-f]{8} and trial-[0-9a-f]{8}-copy$/v) as string,
			resumes: null,
		});
		expect(plan.releases.map(({release: {name}, to}) => [name, to])).toEqual([
			['cache', 1],
			['db', 1],
			['jobs', 1],
			['api', 1],
			['web', 1],
		]);
		for (const namespace of [trial.namespace, shop.namespaceOf('api')]) {
			const {count, writes} = await requestsSince(auditLog, position, namespace);
			expect(count).toBeGreaterThan(0);
			expect(writes).toEqual([]);
		}

		expect(readJournal(trial)).toEqual([]);
		await expectHistories({web: upgraded, jobs: upgraded, api: upgraded, cache: upgraded, db: upgraded});
	});

	it('blocks the dependents of a release that fails', async () => {
		await shop.blockPods();
		const ended = await shop.act(rollback, await shop.plan(rollback));
		expect(ended.code, ended.stderr).toBe(9);
		expect(parseReleaseStates(ended.stdout)).toEqual([
			['cache', 'done'],
			['db', 'done'],
			['jobs', 'done'],
			['api', 'failed'],
			['web', 'blocked'],
		]);
		expect(ended.stderr).toContain(
			`web was not run because it must run after ${shop.releaseOf('api')}, which failed`,
		);
		await expectHistories({
			web: upgraded,
			jobs: rolledBack,
			cache: rolledBack,
			db: rolledBack,
			api: expect.arrayContaining([expect.stringMatching(/^3 failed: /v)]) as readonly string[],
		});
	});

	it.runIf(isFullRun())('resumes with the remaining releases and stops after the current one on SIGINT', async () => {
		await shop.unblockPods();
		const plan = await shop.plan(rollback);
		expect(plan.resumes).not.toBeNull();
		expect(plan.releases.map(({release: {name}, to, skip}) => [name, to, skip])).toEqual([
			['cache', 1, 'revision 3 is already a deployed rollback to revision 1'],
			['db', 1, 'revision 3 is already a deployed rollback to revision 1'],
			['jobs', 1, 'revision 3 is already a deployed rollback to revision 1'],
			['api', 1, null],
			['web', 1, null],
		]);
		const stopping = signalOnJournalLine(
			trial,
			'SIGINT',
			({action, step, release}) => action === 'rollback' && step === 'run' && release === shop.releaseOf('api'),
		);
		const stopped = await shop.act(rollback, plan, stopping);
		expect(stopped.code, stopped.stderr).toBe(130);
		expect(parseReleaseStates(stopped.stdout).slice(3)).toEqual([
			['api', 'done'],
			['web', 'not-run'],
		]);
		expect(await shop.history(major, 'web')).toEqual(upgraded);
	});

	it.runIf(isFullRun())('finishes the last release on the next run, then skips all of them', async () => {
		const plan = await shop.plan(rollback);
		expect(plan.confirm).toBe(`1 release in ${trial.namespace}`);
		const ended = await shop.act(rollback, plan);
		expect(ended.code, ended.stderr).toBe(0);
		expect(await shop.history(major, 'web')).toEqual(rolledBack);
		const again = await shop.plan(['rollback', ...releaseNames.map(name => `${shop.releaseOf(name)}@1`)]);
		expect(again.releases.every(({skip}) => skip !== null)).toBe(true);
	});

	it.runIf(isFullRun())('leaves releases that Helm 3 and 4 can upgrade', async () => {
		for (const name of releaseNames) {
			await shop.upgrade(name === 'jobs' || name === 'api' ? (major === 3 ? 4 : 3) : major, name, 'unwanted');
			expect(await shop.history(major, name)).toContain(`${name === 'api' ? 5 : 4} deployed: Upgrade complete`);
			const {exitCode} = await trial.helm(major === 3 ? 4 : 3, ['history', name], {
				namespace: shop.namespaceOf(name),
			});
			expect(exitCode).toBe(0);
		}
	});

	it.runIf(isFullRun())('resumes after SIGKILL without rolling back any release twice', async () => {
		// Helm 4 upgraded these two, so a Helm 3 rollback must acknowledge that it drops the apply method.
		const again = [
			...rollback,
			...(major === 3
				? ['jobs', 'api'].flatMap(name => ['--acknowledge', `${shop.releaseOf(name)}:helm3-drops-apply-method`])
				: []),
		];
		const first = await shop.plan(again);
		expect(first).toMatchObject({verdict: 'go', resumes: null});
		const between = await shop.act(
			again,
			first,
			signalOnJournalLine(
				trial,
				'SIGKILL',
				({action, result}) => action === 'group-rollback' && result === 'succeeded',
			),
		);
		expect(between.signal).toBe('SIGKILL');
		const second = await shop.plan(again);
		expect(second.resumes).not.toBeNull();
		const remaining = second.releases.filter(({skip}) => skip === null).map(({release: {name}}) => name);
		expect(remaining).toEqual(['db', 'jobs', 'api', 'web']);
		const within = await shop.act(
			again,
			second,
			signalOnJournalLine(
				trial,
				'SIGKILL',
				({action, step, result}) => action === 'rollback' && step === 'run' && result === 'started',
				true,
			),
		);
		expect(within.signal).toBe('SIGKILL');
		// Helm runs detached and finishes the rollback of db.
		await until('Helm to finish', async () => (await recordStatus(trial, 'db', 5)) === 'deployed');
		const third = await shop.plan(again);
		expect(third.releases.map(({release: {name}, skip}) => [name, skip === null])).toEqual([
			['cache', false],
			['db', false],
			['jobs', true],
			['api', true],
			['web', true],
		]);
		const done = await shop.act(again, third);
		expect(done.code, done.stderr).toBe(0);
		for (const name of releaseNames) {
			const history = await shop.history(major, name);
			expect(history).toHaveLength(name === 'api' ? 6 : 5);
			expect(history.at(-1), name).toMatch(/^\d deployed: Rollback to \d$/v);
		}
	});

	it.runIf(isFullRun())('skips a release that changed after planning and rolls back the others', async () => {
		const same = await shop.plan(rollback);
		expect(same.releases.every(({skip}) => skip !== null)).toBe(true);
		const elsewhere = [
			'rollback',
			...releaseNames.map(name => `${shop.releaseOf(name)}@${name === 'api' ? 5 : 4}`),
			'--timeout=8s',
		];
		const again = [
			...elsewhere,
			...(major === 3
				? releaseNames.flatMap(name => ['--acknowledge', `${shop.releaseOf(name)}:helm3-drops-apply-method`])
				: []),
		];
		const plan = await shop.plan(again);
		expect(plan).toMatchObject({verdict: 'go', resumes: null});
		const writing = onJournalLine(
			trial,
			({action, result}) => action === 'group-rollback' && result === 'succeeded',
			async () => {
				await trial.kubectl(['annotate', 'secret', 'sh.helm.release.v1.web.v5', 'looked-at=now']);
			},
		);
		const ended = await shop.act(again, plan, writing);
		expect(ended.code, ended.stderr).toBe(7);
		expect(parseReleaseStates(ended.stdout)).toEqual([
			['cache', 'done'],
			['db', 'done'],
			['jobs', 'done'],
			['api', 'done'],
			['web', 'moved'],
		]);
		expect(ended.stderr).toContain('sh.helm.release.v1.web.v5 was modified.');
		expect(await shop.history(major, 'web')).toHaveLength(5);
		const remaining = await shop.plan(again);
		expect(remaining.confirm).toBe(`1 release in ${trial.namespace}`);
	});

	it.runIf(isFullRun())('blocks uninstalling a dependency alone, and uninstalls its dependents first', async () => {
		const alone = await shop.plan(['uninstall', shop.releaseOf('db')]);
		expect(alone).toMatchObject({
			verdict: 'stop',
			releases: [{reasons: expect.arrayContaining([expect.objectContaining({code: 'still-needed'})]) as unknown}],
		});
		const uninstall = ['uninstall', shop.releaseOf('db'), shop.releaseOf('cache'), '--with-dependents'];
		const plan = await shop.plan(uninstall);
		expect(plan.verdict).toBe('go');
		const order = plan.releases.map(({release: {name}}) => name);
		expect(order.indexOf('web')).toBeLessThan(order.indexOf('api'));
		expect(order.indexOf('api')).toBeLessThan(order.indexOf('db'));
		expect(order.indexOf('jobs')).toBeLessThan(order.indexOf('db'));
		const stopped = await shop.act(
			uninstall,
			plan,
			signalOnJournalLine(
				trial,
				'SIGINT',
				({action, step, release}) =>
					action === 'uninstall' && step === 'run' && release === shop.releaseOf('web'),
			),
		);
		expect(stopped.code, stopped.stderr).toBe(130);
		const rest = await shop.plan(uninstall);
		expect(rest.resumes).not.toBeNull();
		expect(rest.releases.filter(({skip}) => skip !== null).map(({release: {name}}) => name)).toEqual(
			order.slice(0, order.indexOf('web') + 1),
		);
		const ended = await shop.act(uninstall, rest);
		expect(ended.code, ended.stderr).toBe(0);
		for (const name of releaseNames) {
			const {stdout} = await trial.kubectl([
				'get',
				'secrets',
				'-l',
				'owner=helm',
				'-o',
				'name',
				`--namespace=${shop.namespaceOf(name)}`,
			]);
			expect(stdout).toBe('');
		}
	});
});
