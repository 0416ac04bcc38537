import {describe, expect, it} from 'vitest';
import {executeUndo, planUndo} from '../../../source/actions/undo/action.ts';
import type {UndoPlan} from '../../../source/actions/undo/plan.ts';
import {executeUnlock, planUnlock} from '../../../source/actions/unlock/action.ts';
import type {WriteOutcome} from '../../../source/actions/execute/write-outcome.ts';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {createActionFixture, getRollbackPlan, runRollbackPlan, writeAs, type ActionFixture} from '../rollback/setup.ts';
import {liveConfigMaps, stuckRevisions, unwrapResult} from '../writes/setup.ts';
import {wording} from '../../support/wording.ts';

const {signal} = new AbortController();

const release = {namespace: 'shop', name: 'web', acknowledge: []};

/** Unlocks the release and returns the backup ID. */
const runUnlock = async ({session}: ActionFixture, strategy: UnlockStrategy): Promise<string> => {
	const plan = unwrapResult(await drainSteps(planUnlock(session, {...release, strategy}, signal)));
	const {backupId} = unwrapResult(await drainSteps(executeUnlock(session, {plan, strategy}, signal)));
	return backupId!;
};

const getPlan = async (session: Session, id: string): Promise<UndoPlan> =>
	unwrapResult(await drainSteps(planUndo(session, {id, acknowledge: []}, signal)));

const runUndo = async (session: Session, id: string): Promise<WriteOutcome> =>
	unwrapResult(await drainSteps(executeUndo(session, {id, plan: await getPlan(session, id)}, signal)));

const snapshotRecords = ({memory}: ActionFixture) =>
	Object.fromEntries(
		memory.records
			.all()
			.map(({object: {name, labels, annotations, type}, payload}) => [
				name,
				{labels, annotations, type, payload},
			]),
	);

const newest = 'sh.helm.release.v1.web.v3';

describe('undo', () => {
	it.each<{strategy: UnlockStrategy; objects: readonly string[]}>([
		{strategy: 'failed', objects: []},
		{strategy: 'deployed', objects: ['web', 'new']},
		{strategy: 'aside', objects: ['web']},
	])('restores the records byte for byte after unlock --to $strategy', async ({strategy, objects}) => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps(...objects)});
		const before = snapshotRecords(fixture);
		const id = await runUnlock(fixture, strategy);
		expect(snapshotRecords(fixture)).not.toEqual(before);
		const plan = await getPlan(fixture.session, id);
		expect(plan).toMatchObject({action: 'undo', verdict: 'go', reasons: []});
		const outcome = await runUndo(fixture.session, id);
		expect(outcome).toMatchObject({phase: 'done', watch: null});
		expect(snapshotRecords(fixture)).toEqual(before);
	});

	it('reverts writes in reverse order', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')});
		const plan = await getPlan(fixture.session, await runUnlock(fixture, 'deployed'));
		expect(plan.steps.map(({id, title}) => `${id} ${title}`)).toEqual([
			wording(),
			'write restore sh.helm.release.v1.web.v2',
			`write restore ${newest}`,
			wording(),
		]);
	});

	it('blocks when a newer revision exists', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const id = await runUnlock(fixture, 'failed');
		writeAs(fixture, 'Helm', {revision: 4, status: 'deployed'});
		expect(await getPlan(fixture.session, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'newer-revision', acknowledge: null}],
		});
	});

	it('blocks when the record has changed since the action', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const id = await runUnlock(fixture, 'failed');
		writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'deployed'});
		expect(await getPlan(fixture.session, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'record-changed', object: newest}],
		});
	});

	it('blocks when a deleted record has been recreated', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web')});
		const id = await runUnlock(fixture, 'aside');
		writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'failed'});
		expect(await getPlan(fixture.session, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'record-changed', object: newest}],
		});
	});

	it.each<UnlockStrategy>(['failed', 'aside'])(
		'reports nothing to undo when unlock --to %s is already undone',
		async strategy => {
			const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web')});
			const id = await runUnlock(fixture, strategy);
			await runUndo(fixture.session, id);
			expect(await getPlan(fixture.session, id)).toMatchObject({
				verdict: 'stop',
				reasons: [{code: 'nothing-to-undo'}],
			});
		},
	);

	it('blocks undoing a rollback that Helm applied', async () => {
		const fixture = createActionFixture(stuckRevisions);
		await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		const [id] = unwrapResult(await fixture.session.files.listBackups());
		expect(await getPlan(fixture.session, id!)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'nothing-to-undo', message: expect.stringContaining('Helm ran') as string}],
		});
	});

	it('blocks on a different cluster even at the same server address', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const id = await runUnlock(fixture, 'failed');
		const cluster = {
			...fixture.session.cluster!,
			identity: async () => ({
				ok: true as const,
				value: {context: 'kind', server: 'https://127.0.0.1:6443', uid: 'another', namespace: 'shop'},
			}),
		};
		expect(await getPlan({...fixture.session, cluster}, id)).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'other-cluster'}],
		});
	});

	it('reverts only the completed writes of an interrupted action', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')});
		const before = snapshotRecords(fixture);
		const id = await runUnlock(fixture, 'deployed');
		// Simulate an interruption before the second write.
		const second = fixture.memory.records.get({
			kind: 'Secret',
			namespace: 'shop',
			name: 'sh.helm.release.v1.web.v2',
		})!;
		const original = before['sh.helm.release.v1.web.v2']!;
		await fixture.session.writer!.rewrite(second, {payload: original.payload!, labels: original.labels});
		const plan = await getPlan(fixture.session, id);
		expect(plan.steps.filter(({patch}) => patch !== null).map(({patch}) => patch!.object)).toEqual([
			`Secret/shop/${newest}`,
		]);
		await runUndo(fixture.session, id);
		expect(snapshotRecords(fixture)).toEqual(before);
	});

	it('rejects the plan when a record changed since planning', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const id = await runUnlock(fixture, 'failed');
		const plan = await getPlan(fixture.session, id);
		writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'deployed'});
		expect(await drainSteps(executeUndo(fixture.session, {id, plan}, signal))).toMatchObject({
			ok: false,
			problem: {code: 'moved'},
		});
	});

	it('rejects a missing or incomplete backup', async () => {
		const {session} = createActionFixture(stuckRevisions);
		expect(await drainSteps(planUndo(session, {id: 'none', acknowledge: []}, signal))).toMatchObject({
			ok: false,
			problem: {code: 'not-found'},
		});
		await session.files.backup('old', [{name: `${newest}.json`, content: '{}'}]);
		expect(await drainSteps(planUndo(session, {id: 'old', acknowledge: []}, signal))).toMatchObject({
			ok: false,
			problem: {code: 'input-unreadable', message: expect.stringContaining('_plan.json') as string},
		});
	});

	it('can undo an earlier undo of a record update', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const id = await runUnlock(fixture, 'failed');
		const after = snapshotRecords(fixture);
		await fixture.session.clock.sleep(5, signal);
		const {backupId} = await runUndo(fixture.session, id);
		await fixture.session.clock.sleep(5, signal);
		await runUndo(fixture.session, backupId!);
		expect(snapshotRecords(fixture)).toEqual(after);
	});
});
