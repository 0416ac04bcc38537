/** Injects a crash, an I/O failure or a concurrent write at the I/O calls of each action that runs Helm. */
import {beforeAll, describe, expect, it} from 'vitest';
import type {HelmOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {executeRollback} from '../../../source/actions/rollback/action.ts';
import {planRollback} from '../../../source/actions/rollback/collect.ts';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import {executeUninstall} from '../../../source/actions/uninstall/action.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail, type Result} from '../../../source/shared/result.ts';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import {configMaps, type RevisionSpec} from '../plan/release.ts';
import {createActionFixture, listRevisionStatuses, writeAs, type ActionFixture} from '../rollback/setup.ts';
import {interceptCalls, selectCallIndexes, simulatedCrash} from '../writes/intercept.ts';
import {liveConfigMaps, unwrapResult} from '../writes/setup.ts';
import {deployedRevisions, listConfigMapNames, tryPlanUninstall} from '../writes/uninstall-setup.ts';
import {wording} from '../../support/wording.ts';

const {signal} = new AbortController();

type Run = (session: Session) => Promise<Result<HelmOutcome>>;

type HelmActionCase = {
	readonly plan: string;
	readonly revisions: readonly RevisionSpec[];
	readonly confirm: (session: Session) => Promise<{readonly plan: Plan; readonly run: Run}>;
	/** The release records and resource names after a successful run. */
	readonly wanted: readonly [readonly string[], readonly string[]];
};

const prepareUninstall =
	(keepHistory: boolean): HelmActionCase['confirm'] =>
	async session => {
		const {result} = await tryPlanUninstall(session, {keepHistory});
		const plan = unwrapResult(result);
		return {plan, run: async runSession => drainSteps(executeUninstall(runSession, {plan}, signal))};
	};

const failed: readonly RevisionSpec[] = [
	{revision: 1, status: 'deployed', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'failed', manifest: configMaps('web', 'more')},
];

const cases: readonly HelmActionCase[] = [
	{plan: 'uninstall', revisions: deployedRevisions, confirm: prepareUninstall(false), wanted: [[], []]},
	{
		plan: 'uninstall --keep-history',
		revisions: deployedRevisions,
		confirm: prepareUninstall(true),
		wanted: [['1 superseded', '2 uninstalled'], []],
	},
	{
		plan: 'rollback',
		revisions: failed,
		async confirm(session) {
			const plan = unwrapResult(
				await drainSteps(
					planRollback(session, {namespace: null, name: 'web', to: 1, acknowledge: [], flags: {}}, signal),
				),
			);
			return {plan, run: async runSession => drainSteps(executeRollback(runSession, {plan}, signal))};
		},
		wanted: [
			['1 superseded', '2 failed', '3 deployed'],
			['old', 'web'],
		],
	},
];

const setUp = ({revisions}: HelmActionCase): ActionFixture =>
	createActionFixture(revisions, {live: liveConfigMaps('web', 'more')});

const readState = (fixture: ActionFixture): HelmActionCase['wanted'] => [
	listRevisionStatuses(fixture),
	listConfigMapNames(fixture),
];

/** Wraps a session to count how often Helm is started. */
const countHelmRuns = (session: Session): {readonly session: Session; readonly started: () => number} => {
	let started = 0;
	return {
		session: {
			...session,
			helm: {
				...session.helm!,
				async *run(...given) {
					started += 1;
					return yield* session.helm!.run(...given);
				},
			},
		},
		started: () => started,
	};
};

const advanceClock = async ({session}: ActionFixture): Promise<void> => session.clock.sleep(1_200_000, signal);

const recordCalls = async (testCase: HelmActionCase): Promise<readonly string[]> => {
	const fixture = setUp(testCase);
	const {run} = await testCase.confirm(fixture.session);
	const names: string[] = [];
	const {session} = interceptCalls(fixture.session, {
		before({name}) {
			names.push(name);
		},
		after: () => undefined,
	});
	unwrapResult(await run(session));
	expect(readState(fixture)).toEqual(testCase.wanted);
	return names;
};

describe.each(cases)('$plan', {timeout: 120_000}, testCase => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await recordCalls(testCase);
	});

	it.each(['before', 'after'] as const)(
		'keeps the backup and succeeds on retry after a crash %s any I/O call',
		async moment => {
			for (const index of selectCallIndexes(calls)) {
				const fixture = setUp(testCase);
				const start = readState(fixture);
				const {run} = await testCase.confirm(fixture.session);
				const {session: counted, started} = countHelmRuns(fixture.session);
				const crash = (call: {readonly index: number}): void => {
					if (call.index === index) {
						throw simulatedCrash;
					}
				};

				const {session} = interceptCalls(counted, {
					before: moment === 'before' ? crash : () => undefined,
					after: moment === 'after' ? crash : () => undefined,
				});
				await expect(run(session)).rejects.toBe(simulatedCrash);
				await advanceClock(fixture);
				const next: Session = {...fixture.session, cache: new Map()};
				if (started() === 0) {
					expect({index, state: readState(fixture)}).toEqual({index, state: start});
				} else {
					// The backup is complete before Helm starts.
					const [backup] = unwrapResult(await listBackupSummaries(next));
					expect(backup).toMatchObject({records: testCase.revisions.length});
				}

				if (listRevisionStatuses(fixture).length > 0) {
					unwrapResult(
						await drainSteps(triageRelease(next, {namespace: 'shop', name: 'web', live: true}, signal)),
					);
				}

				if (JSON.stringify(readState(fixture)) !== JSON.stringify(testCase.wanted)) {
					const again = await testCase.confirm(next);
					unwrapResult(await again.run({...next, cache: new Map()}));
				}

				const [history, objects] = readState(fixture);
				expect({index, objects}).toEqual({index, objects: testCase.wanted[1]});
				expect(history.filter(line => line.endsWith('deployed'))).toHaveLength(
					testCase.plan === 'rollback' ? 1 : 0,
				);
			}
		},
	);

	it('aborts or reports a concurrent write made before Helm starts', async () => {
		for (const index of selectCallIndexes(calls)) {
			const fixture = setUp(testCase);
			const {run} = await testCase.confirm(fixture.session);
			const {session: counted, started} = countHelmRuns(fixture.session);
			let runsBeforeWrite = 0;
			const {session} = interceptCalls(counted, {
				before(call) {
					if (call.index !== index) {
						return;
					}

					runsBeforeWrite = started();
					writeAs(fixture, 'Helm', {
						revision: 7,
						status: 'pending-upgrade',
						manifest: configMaps('web', 'seven'),
					});
				},
				after: () => undefined,
			});
			const result = await run(session);
			if (runsBeforeWrite > 0) {
				continue;
			}

			// A write between the last check and the start of Helm cannot be prevented, only reported.
			expect({index, ok: result.ok}).toEqual({
				index,
				ok: started() === 1 && testCase.plan === 'rollback' ? result.ok : false,
			});
			if (started() === 0) {
				expect({index, code: result.ok ? null : result.problem.code}).toMatchObject({
					code: expect.stringMatching(/^(?:moved|plan-stopped)$/v) as string,
				});
				expect(listRevisionStatuses(fixture)).toContain('7 pending-upgrade');
			} else if (!result.ok) {
				expect(result.problem.message).toEqual(wording());
			}
		}
	});

	const failJournalAfter = (session: Session, lines: number): Session => {
		let written = 0;
		return {
			...session,
			files: {
				...session.files,
				async journal(entry) {
					written += 1;
					return written > lines
						? fail('state-unwritable', 'No space is left.')
						: session.files.journal(entry);
				},
			},
		};
	};

	it.each([0, 1, 2])('does not start Helm when the disk fills up after %i journal lines', async lines => {
		const fixture = setUp(testCase);
		const start = readState(fixture);
		const {run} = await testCase.confirm(fixture.session);
		const {session, started} = countHelmRuns(fixture.session);
		expect(await run(failJournalAfter(session, lines))).toMatchObject({
			ok: false,
			problem: {code: 'state-unwritable'},
		});
		expect([started(), readState(fixture)]).toEqual([0, start]);
	});

	it('does not start Helm when the backup cannot be written', async () => {
		const fixture = setUp(testCase);
		const {run} = await testCase.confirm(fixture.session);
		const {session, started} = countHelmRuns(fixture.session);
		expect(
			await run({
				...session,
				files: {...session.files, backup: async () => fail('state-unwritable', 'No space is left.')},
			}),
		).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(started()).toBe(0);
	});

	it('is not confirmed when the release records cannot be read after Helm exits', async () => {
		const fixture = setUp(testCase);
		const {run} = await testCase.confirm(fixture.session);
		const {session, started} = countHelmRuns(fixture.session);
		const unreachable: Session = {
			...session,
			store: {
				...session.store,
				async *list(...query) {
					return started() === 0
						? yield* session.store.list(...query)
						: fail('unreachable', 'The server does not answer.');
				},
			},
		};
		expect(await run(unreachable)).toMatchObject({ok: true, value: {isUnconfirmed: true, facts: wording()}});
		const {entries} = unwrapResult(await fixture.session.files.readJournal());
		expect(entries.slice(-2).map(({result}) => result)).toEqual(['not confirmed', 'not confirmed']);
	});
});

describe('uninstall verification', () => {
	it('does not report unreadable resources as deleted', async () => {
		const fixture = createActionFixture(deployedRevisions, {live: liveConfigMaps('web', 'more')});
		const {run} = await prepareUninstall(false)(fixture.session);
		const {session, started} = countHelmRuns(fixture.session);
		const {cluster} = session;
		const result = await run({
			...session,
			cluster: {
				...cluster!,
				read: async (targets, until) =>
					started() === 0
						? cluster!.read(targets, until)
						: targets.map(() => fail('unreachable', 'The server does not answer.')),
			},
		});
		expect(result).toMatchObject({ok: true, value: {isUnconfirmed: true, facts: wording('ConfigMap/shop/more')}});
	});
});
