import {describe, expect, it} from 'vitest';
import {executeUnlock, planUnlock} from '../../../source/actions/unlock/action.ts';
import type {UnlockPlan} from '../../../source/actions/unlock/plan.ts';
import type {WriteOutcome} from '../../../source/actions/execute/write-outcome.ts';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail, type Result} from '../../../source/shared/result.ts';
import {drain} from '../../support/builders/session.ts';
import type {RevisionSpec} from '../plan/release.ts';
import {createActionFixture, writeAs, type ActionFixture} from '../rollback/setup.ts';
import {liveConfigMaps, stuckRevisions, unwrapResult} from '../writes/setup.ts';
import {wording} from '../../support/wording.ts';

const {signal: neverAborted} = new AbortController();

const getPlan = async (session: Session, strategy: UnlockStrategy): Promise<UnlockPlan> =>
	unwrapResult(
		await drainSteps(
			planUnlock(session, {namespace: 'shop', name: 'web', strategy, acknowledge: []}, neverAborted),
		),
	);

type UnlockRun = {readonly result: Result<WriteOutcome>; readonly partials: readonly WriteOutcome[]};

const run = async (
	session: Session,
	unlockPlan: UnlockPlan,
	strategy: UnlockStrategy,
	signal: AbortSignal = neverAborted,
): Promise<UnlockRun> => {
	const {steps, result} = await drain(executeUnlock(session, {plan: unlockPlan, strategy}, signal));
	return {result, partials: steps.flatMap(step => (step.kind === 'partial' ? [step.value] : []))};
};

const readStatuses = ({memory}: ActionFixture) =>
	memory.records
		.all()
		.map(record => {
			const {release} = decodeRecord(record, {maxBytes: 1_000_000});
			return {
				revision: release?.version,
				body: release?.status,
				label: record.object.labels['status'],
				description: release?.description,
			};
		})
		.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));

describe('unlock --to failed', () => {
	it('updates the payload and label of the latest record only', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const before = fixture.memory.records.all();
		const unlockPlan = await getPlan(fixture.session, 'failed');
		expect(unlockPlan).toMatchObject({action: 'unlock', verdict: 'go', from: 3, reasons: []});
		const {result} = await run(fixture.session, unlockPlan, 'failed');
		expect(result).toMatchObject({
			ok: true,
			value: {phase: 'done', written: [wording('revision 3')], watch: {passed: 60, skipped: false}},
		});
		expect(readStatuses(fixture)).toEqual([
			expect.objectContaining({revision: 1, body: 'superseded', label: 'superseded'}),
			expect.objectContaining({revision: 2, body: 'deployed', label: 'deployed'}),
			{revision: 3, body: 'failed', label: 'failed', description: wording('pending-upgrade')},
		]);
		const after = fixture.memory.records.all();
		expect(after.filter((record, index) => record === before[index])).toHaveLength(2);
	});

	it('changes only the status and description in the payload', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const readPayloadJson = () =>
			decodeRecord(
				fixture.memory.records.all().find(({object}) => object.labels['version'] === '3')!,
				{maxBytes: 1_000_000},
			).release!.json;
		const original = readPayloadJson();
		await run(fixture.session, await getPlan(fixture.session, 'failed'), 'failed');
		expect(readPayloadJson()).toBe(
			original
				.replace('"status":"pending-upgrade"', '"status":"failed"')
				.replace(/"description":"[^"]*"/v, '"description":"Marked failed by helm-triage, was pending-upgrade"'),
		);
	});

	it('backs up every record and the plan, and journals each step', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const before = fixture.memory.records.all().map(({object, raw}) => [`${object.name}.json`, raw] as const);
		const unlockPlan = await getPlan(fixture.session, 'failed');
		await run(fixture.session, unlockPlan, 'failed');
		const [files] = fixture.memory.files.backups.values().toArray();
		const {'_plan.json': saved, '_seen.json': seen, ...records} = Object.fromEntries(files!);
		expect(records).toEqual(Object.fromEntries(before));
		expect(JSON.parse(seen!)).toMatchObject({verdict: 'stale', findings: [{row: 'stale-upgrade-lock'}]});
		expect(JSON.parse(saved!)).toMatchObject({
			action: 'unlock',
			digest: unlockPlan.digest,
			release: {namespace: 'shop', name: 'web'},
			writes: [{object: 'Secret/shop/sh.helm.release.v1.web.v3', operation: 'patch'}],
		});
		expect(fixture.memory.files.journalled.map(({action, step, result}) => [action, step, result])).toEqual([
			['unlock', null, 'started'],
			['unlock', 'backup', 'done'],
			['unlock', 'write Secret/shop/sh.helm.release.v1.web.v3', 'started'],
			['unlock', 'write Secret/shop/sh.helm.release.v1.web.v3', 'done'],
			['unlock', null, 'succeeded'],
		]);
	});

	it('blocks on a recent pending revision unless --client-dead is set', async () => {
		const recent: readonly RevisionSpec[] = [
			stuckRevisions[0]!,
			stuckRevisions[1]!,
			{...stuckRevisions[2]!, at: 3590},
		];
		const blockedPlan = await getPlan(createActionFixture(recent).session, 'failed');
		expect(blockedPlan).toMatchObject({verdict: 'stop', reasons: [{code: 'lock-not-stale', acknowledge: null}]});
		const {result} = await run(createActionFixture(recent).session, blockedPlan, 'failed');
		expect(result).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		const fixture = createActionFixture(recent, {session: {clientDead: 'the runner was evicted'}});
		const overridden = await getPlan(fixture.session, 'failed');
		expect(overridden.verdict).toBe('go');
		const ran = await run(fixture.session, overridden, 'failed');
		expect(ran.result.ok).toBe(true);
		expect(fixture.memory.files.journalled[0]).toMatchObject({
			action: 'client-dead',
			reason: 'the runner was evicted',
		});
	});

	it('warns about fields that the next client-side upgrade leaves behind', async () => {
		const note = wording('revision 2', 'client-side apply', 'revision 3');
		expect(await getPlan(createActionFixture(stuckRevisions).session, 'failed')).toMatchObject({notes: [note]});
		const byHelm4 = stuckRevisions.map(spec => ({...spec, applyMethod: 'ssa'}));
		expect(await getPlan(createActionFixture(byHelm4).session, 'failed')).toMatchObject({notes: []});
		expect(
			await getPlan(
				createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')}).session,
				'deployed',
			),
		).toMatchObject({notes: []});
	});

	it('blocks when no revision is pending', async () => {
		expect(
			await getPlan(createActionFixture([stuckRevisions[0]!, stuckRevisions[1]!]).session, 'failed'),
		).toMatchObject({verdict: 'stop', reasons: [{code: 'no-lock'}]});
	});

	it('rejects a stale plan, names the changed record and writes nothing', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const unlockPlan = await getPlan(fixture.session, 'failed');
		writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'deployed'});
		const {result} = await run(fixture.session, unlockPlan, 'failed');
		expect(result).toMatchObject({ok: false, problem: {code: 'moved', message: wording('v3')}});
		expect(readStatuses(fixture).at(-1)).toMatchObject({body: 'deployed'});
		expect(fixture.memory.files.backups.size).toBe(0);
	});

	it('writes nothing when the backup cannot be written', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const session: Session = {
			...fixture.session,
			files: {...fixture.session.files, backup: async () => fail('state-unwritable', 'The disk is full.')},
		};
		const {result} = await run(session, await getPlan(session, 'failed'), 'failed');
		expect(result).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(readStatuses(fixture).at(-1)).toMatchObject({body: 'pending-upgrade', label: 'pending-upgrade'});
	});

	it('does nothing in a read-only session', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const unlockPlan = await getPlan(fixture.session, 'failed');
		const {result} = await run({...fixture.session, writer: null, readOnly: true}, unlockPlan, 'failed');
		expect(result).toMatchObject({ok: false, problem: {code: 'read-only'}});
	});

	it('changes nothing when interrupted before the first write', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const unlockPlan = await getPlan(fixture.session, 'failed');
		const controller = new AbortController();
		const files = {
			...fixture.session.files,
			async backup(...saved: Parameters<Session['files']['backup']>) {
				controller.abort();
				return fixture.session.files.backup(...saved);
			},
		};
		const {result} = await run({...fixture.session, files}, unlockPlan, 'failed', controller.signal);
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
		expect(readStatuses(fixture).at(-1)).toMatchObject({body: 'pending-upgrade'});
	});

	it('fails when the original Helm client writes after the unlock', async () => {
		const fixture = createActionFixture(stuckRevisions);
		const unlockPlan = await getPlan(fixture.session, 'failed');
		const session: Session = {
			...fixture.session,
			clock: {
				...fixture.session.clock,
				async sleep(...time) {
					writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'deployed'});
					return fixture.session.clock.sleep(...time);
				},
			},
		};
		const {result, partials} = await run(session, unlockPlan, 'failed');
		expect(result).toMatchObject({ok: false, problem: {code: 'action-failed', message: wording()}});
		expect(partials.at(-1)!.concurrentWrites).toHaveLength(1);
	});
});

describe('unlock --to deployed', () => {
	it('blocks unless the pending revision is fully applied', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web')});
		expect(await getPlan(fixture.session, 'deployed')).toMatchObject({
			verdict: 'stop',
			reasons: [expect.objectContaining({code: 'way-not-fit', message: wording()})],
		});
	});

	it('marks the pending revision deployed before superseding the previous one', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')});
		const unlockPlan = await getPlan(fixture.session, 'deployed');
		expect(unlockPlan).toMatchObject({verdict: 'go', reasons: []});
		expect(unlockPlan.steps.filter(({id}) => id === 'write').map(({title}) => title)).toMatchInlineSnapshot(`
			[
			  "mark revision 3 deployed (payload and label)",
			  "mark revision 2 superseded (payload and label)",
			]
		`);
		const {result, partials} = await run(fixture.session, unlockPlan, 'deployed');
		expect(result.ok).toBe(true);
		expect(partials.filter(({phase}) => phase === 'write').map(({written}) => written.length)).toEqual([0, 1]);
		expect(readStatuses(fixture).map(({body, label, description}) => [body, label, description])).toEqual([
			['superseded', 'superseded', expect.any(String)],
			['superseded', 'superseded', expect.any(String)],
			['deployed', 'deployed', wording('pending-upgrade')],
		]);
	});

	it('resumes an interrupted unlock but rejects a revision that Helm deployed', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')});
		const {writer} = fixture.session;
		let writes = 0;
		const session: Session = {
			...fixture.session,
			writer: {
				...writer!,
				async rewrite(...content) {
					writes += 1;
					if (writes === 2) {
						throw new Error('killed');
					}

					return writer!.rewrite(...content);
				},
			},
		};
		await expect(run(session, await getPlan(session, 'deployed'), 'deployed')).rejects.toThrow('killed');
		const next: Session = {
			...fixture.session,
			cache: new Map(),
			clock: {...fixture.session.clock, now: () => fixture.session.clock.now() + 60_000},
		};
		const rest = await getPlan(next, 'deployed');
		expect(rest).toMatchObject({verdict: 'go', reasons: []});
		expect(rest.steps.filter(({id}) => id === 'write').map(({title}) => title)).toMatchInlineSnapshot(`
			[
			  "mark revision 2 superseded (payload and label)",
			]
		`);
		const {result} = await run(next, rest, 'deployed');
		expect(result.ok).toBe(true);
		expect(readStatuses(fixture).map(({body}) => body)).toEqual(['superseded', 'superseded', 'deployed']);
		expect(await getPlan({...next, cache: new Map()}, 'deployed')).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'no-lock'}],
		});
		const byHelm = createActionFixture(
			[stuckRevisions[0]!, stuckRevisions[1]!, {...stuckRevisions[2]!, status: 'deployed'}],
			{live: liveConfigMaps('web', 'new')},
		);
		expect(await getPlan(byHelm.session, 'deployed')).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'no-lock'}],
		});
	});

	it('reports the completed write and the undo command when the second write fails', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')});
		const unlockPlan = await getPlan(fixture.session, 'deployed');
		let writes = 0;
		const {writer} = fixture.session;
		const session: Session = {
			...fixture.session,
			writer: {
				...writer!,
				async rewrite(...content) {
					writes += 1;
					return writes === 1
						? writer!.rewrite(...content)
						: fail('server-error', 'etcdserver: leader changed');
				},
			},
		};
		const {result, partials} = await run(session, unlockPlan, 'deployed');
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: wording('revision 3'),
				hint: expect.stringMatching(/helm-triage undo \S+-shop-web/v) as string,
			},
		});
		expect(partials.at(-1)).toMatchObject({phase: 'done', written: [wording('revision 3')]});
		expect(readStatuses(fixture).map(({body}) => body)).toEqual(['superseded', 'deployed', 'deployed']);
	});
});

describe('unlock --to aside', () => {
	it('deletes the pending record when none of its changes were applied', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web')});
		const unlockPlan = await getPlan(fixture.session, 'aside');
		expect(unlockPlan).toMatchObject({
			verdict: 'go',
			steps: [
				{id: 'backup'},
				{id: 'write', patch: {operation: 'delete', object: 'Secret/shop/sh.helm.release.v1.web.v3'}},
				{id: 'check'},
				{id: 'watch'},
			],
		});
		const {result} = await run(fixture.session, unlockPlan, 'aside');
		expect(result.ok).toBe(true);
		expect(readStatuses(fixture).map(({revision}) => revision)).toEqual([1, 2]);
	});

	it('blocks when the pending revision is partly applied', async () => {
		const fixture = createActionFixture(stuckRevisions, {live: liveConfigMaps('web', 'new')});
		expect(await getPlan(fixture.session, 'aside')).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'way-not-fit', message: expect.stringContaining('ConfigMap/shop/new') as string}],
		});
	});

	it('deletes a record that Helm cannot decode', async () => {
		const fixture = createActionFixture(
			[stuckRevisions[0]!, stuckRevisions[1]!, {...stuckRevisions[2]!, broken: 'YnJva2Vu'}],
			{live: liveConfigMaps('web')},
		);
		const unlockPlan = await getPlan(fixture.session, 'aside');
		expect(unlockPlan.verdict).toBe('go');
		const {result} = await run(fixture.session, unlockPlan, 'aside');
		expect(result.ok).toBe(true);
		expect(fixture.memory.records.all()).toHaveLength(2);
	});
});
