import {describe, expect, it} from 'vitest';
import {createReleaseReport} from '../../source/report/collect.ts';
import {readReleaseJournal} from '../../source/session/journal.ts';
import type {Session} from '../../source/session/types.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {createActionFixture, getRollbackPlan, runRollbackPlan} from '../actions/rollback/setup.ts';
import {
	confirmUndo,
	confirmUnlock,
	createUnlockFixture,
	stuckRevisions,
	unwrapResult,
} from '../actions/writes/setup.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();

const getReport = async (session: Session) =>
	unwrapResult(await drainSteps(createReleaseReport(session, {namespace: 'shop', name: 'web'}, signal)));

describe('createReleaseReport', () => {
	it('includes each action, the diagnosis before it and the current state', async () => {
		const {session} = createUnlockFixture('failed');
		const unlock = await confirmUnlock(session, 'failed');
		const {backupId} = unwrapResult(await unlock.run(session));
		await session.clock.sleep(60_000, signal);
		const undo = await confirmUndo(session, backupId!);
		unwrapResult(await undo.run(session));
		const report = await getReport(session);
		expect(report.acts).toHaveLength(2);
		expect(report.acts[0]).toMatchObject({
			action: 'unlock',
			result: 'succeeded',
			about: 'from 3',
			backupId,
			commands: [],
			seen: {verdict: 'stale', findings: [{row: 'stale-upgrade-lock'}], target: {revision: 2}},
			before: [
				{revision: 3, status: 'pending-upgrade'},
				{revision: 2, status: 'deployed'},
				{revision: 1, status: 'superseded'},
			],
		});
		expect(report.acts[1]).toMatchObject({
			action: 'undo',
			seen: {verdict: 'none'},
			before: [
				{revision: 3, status: 'failed', description: wording('pending-upgrade')},
				{revision: 2},
				{revision: 1},
			],
		});
		expect(report.after[0]).toEqual({
			revision: 3,
			status: 'pending-upgrade',
			description: 'Preparing upgrade',
			decodeError: null,
		});
		expect(report.now).toMatchObject({verdict: 'stale'});
		expect(report.left[0]?.command).not.toBeNull();
	});

	it('includes the Helm command and target revision of a rollback', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const plan = await getRollbackPlan(fixture);
		const {result} = await runRollbackPlan(fixture, plan);
		expect(result.ok).toBe(true);
		const {acts, after, left} = await getReport(fixture.session);
		expect(acts[0]).toMatchObject({
			action: 'rollback',
			about: 'from 3 to 2',
			commands: [expect.stringMatching(/helm rollback web 2 .*--history-max=0/v) as string],
			seen: {target: {revision: 2}},
		});
		expect(after[0]).toMatchObject({revision: 4, status: 'deployed'});
		expect(left).toEqual([]);
	});

	it('lists an interrupted action as a follow-up task', async () => {
		const fixture = createUnlockFixture('failed');
		const unlock = await confirmUnlock(fixture.session, 'failed');
		const files: Session['files'] = {
			...fixture.session.files,
			async journal(entry) {
				if (entry.step?.startsWith('write') === true) {
					throw new Error('killed');
				}

				return fixture.session.files.journal(entry);
			},
		};
		await expect(unlock.run({...fixture.session, files})).rejects.toThrow('killed');
		const {acts, left} = await getReport(fixture.session);
		expect(acts).toMatchObject([{ended: null, result: null}]);
		expect(left[0]).toMatchObject({
			what: wording(),
			command: expect.stringMatching(/^helm-triage undo \S+-shop-web --dry-run$/v) as string,
		});
	});

	it('still reports an action whose backup is corrupt', async () => {
		const fixture = createUnlockFixture('failed');
		const unlock = await confirmUnlock(fixture.session, 'failed');
		unwrapResult(await unlock.run(fixture.session));
		const broken = {
			...fixture.session.files,
			readBackup: async () => ({
				ok: true as const,
				value: [
					{name: '_plan.json', content: '{}'},
					{name: '_seen.json', content: '{'},
				],
			}),
		};
		expect(await getReport({...fixture.session, files: broken})).toMatchObject({
			acts: [{seen: null, before: null, result: 'succeeded'}],
		});
	});

	it('contains only the current diagnosis when no action was run', async () => {
		expect(await getReport(createUnlockFixture('failed').session)).toMatchObject({
			acts: [],
			older: 0,
			now: {verdict: 'stale'},
		});
	});

	it('fails for a release that does not exist', async () => {
		expect(
			await drainSteps(
				createReleaseReport(createUnlockFixture('failed').session, {namespace: 'shop', name: 'other'}, signal),
			),
		).toMatchObject({ok: false, problem: {code: 'not-found'}});
	});
});

describe('the user recorded in the journal', () => {
	const getJournalUsers = async (whoAmI: NonNullable<Session['cluster']>['whoAmI']) => {
		const fixture = createUnlockFixture('failed');
		let asked = 0;
		const session: Session = {
			...fixture.session,
			cluster: {
				...fixture.session.cluster!,
				async whoAmI(...given) {
					asked += 1;
					return whoAmI(...given);
				},
			},
		};
		const unlock = await confirmUnlock(session, 'failed');
		unwrapResult(await unlock.run(session));
		const entries = unwrapResult(await readReleaseJournal(session, {namespace: 'shop', name: 'web'}));
		return {people: [...new Set(entries.map(({person}) => person))], asked};
	};

	it('records the Kubernetes username and looks it up once', async () => {
		expect(await getJournalUsers(async () => ({ok: true, value: 'oidc:jo@example.test'}))).toEqual({
			people: ['oidc:jo@example.test'],
			asked: 1,
		});
	});

	it('continues without a Kubernetes username when the lookup is unavailable', async () => {
		expect(await getJournalUsers(async () => ({ok: true, value: null}))).toEqual({people: [null], asked: 1});
		expect(
			await getJournalUsers(async () => ({ok: false, problem: {code: 'forbidden', message: 'No.', hint: null}})),
		).toEqual({people: [null], asked: 1});
	});
});
