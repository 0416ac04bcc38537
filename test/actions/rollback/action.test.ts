import {describe, expect, it} from 'vitest';
import type {RollbackOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import type {HelmExit, HelmRunner} from '../../../source/helm/types.ts';
import {fail, ok, type Result} from '../../../source/shared/result.ts';
import {
	buildRevisionRecord,
	buildStoredHook,
	configMaps,
	ownershipAnnotations,
	type RevisionSpec,
} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {
	createActionFixture,
	getRollbackPlan,
	listRevisionStatuses,
	runRollbackPlan,
	writeAs,
	type ActionFixture,
} from './setup.ts';

const stuck: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'deployed'},
	{revision: 3, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];
const failed: readonly RevisionSpec[] = [stuck[0]!, stuck[1]!, {...stuck[2]!, status: 'failed'}];
const neverAborted = new AbortController().signal;

const unwrapOutcome = (result: Result<RollbackOutcome>): RollbackOutcome => {
	if (!result.ok) {
		throw new Error(`${result.problem.code}: ${result.problem.message}`);
	}

	return result.value;
};

/** Replaces the fixture's Helm runner. */
const withHelm = (
	fixture: ActionFixture,
	run: (arguments_: readonly string[], signal: AbortSignal) => AsyncGenerator<string, Result<HelmExit>, void>,
): ActionFixture => {
	const helm: HelmRunner = {...fixture.session.helm!, run};
	return {...fixture, session: {...fixture.session, helm}};
};

const exit = (exitCode: number | null, signal: string | null = null): Result<HelmExit> =>
	ok({exitCode, signal, output: '', outputFile: '/state/runs/x.log'});

describe('rolling back a stuck release', () => {
	it('backs up, runs Helm, verifies the result and watches for late writes', async () => {
		const fixture = createActionFixture(stuck);
		const {result, partials} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		const outcome = unwrapOutcome(result);
		expect(outcome).toMatchObject({
			phase: 'done',
			exitCode: 0,
			signal: null,
			revision: 4,
			concurrentWrites: [],
			watch: {passed: 60, total: 60, skipped: false},
			output: {lines: ['Rollback was a success! Happy Helming!'], total: 1},
		});
		expect(outcome.before.revisions.map(({status}) => status)).toEqual([
			'pending-upgrade',
			'deployed',
			'superseded',
		]);
		expect(outcome.after!.revisions.map(({status}) => status)).toEqual([
			'deployed',
			'pending-upgrade',
			'superseded',
			'superseded',
		]);
		expect(new Set(partials.map(({phase}) => phase))).toEqual(new Set(['backup', 'run', 'check', 'watch']));
		expect(outcome.facts[0]).toMatchInlineSnapshot(`"Revision 4 (deployed) is now the latest."`);
	});

	it('backs up every release record byte for byte before running Helm', async () => {
		const fixture = createActionFixture(stuck);
		const before = fixture.memory.records.all().map(({object, raw}) => [`${object.name}.json`, raw] as const);
		await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		const [[id, files]] = [...fixture.memory.files.backups] as [[string, ReadonlyMap<string, string>]];
		expect(id).toMatch(/^\d{8}T\d{6}-\d{3}-shop-web$/v);
		const {'_plan.json': plan, '_seen.json': seen, ...records} = Object.fromEntries(files);
		expect(records).toEqual(Object.fromEntries(before));
		expect(JSON.parse(seen!)).toMatchObject({verdict: 'stale', findings: [{row: 'stale-upgrade-lock'}]});
		expect(JSON.parse(plan!)).toMatchObject({action: 'rollback', writes: []});
	});

	it('journals every step with the digest and the --client-dead reason', async () => {
		const fixture = createActionFixture([stuck[0]!, stuck[1]!, {...stuck[2]!, at: 3590}], {
			session: {clientDead: 'the runner was evicted'},
		});
		const plan = await getRollbackPlan(fixture);
		await runRollbackPlan(fixture, plan);
		const lines = fixture.memory.files.journalled;
		expect(lines.map(({action, step, result}) => [action, step, result])).toEqual([
			['client-dead', null, 'declared'],
			['rollback', null, 'started'],
			['rollback', 'backup', 'done'],
			['rollback', 'run', 'started'],
			['rollback', 'run', 'exit 0'],
			['rollback', 'check', 'done'],
			['rollback', null, 'succeeded'],
		]);
		expect(
			lines.every(
				({digest, release, context, server}) =>
					digest === plan.digest &&
					release === 'shop/web' &&
					context === 'kind' &&
					server === 'https://127.0.0.1:6443',
			),
		).toBe(true);
		expect(lines[0]!.reason).toBe('the runner was evicted');
	});

	it('runs Helm with exactly the arguments in the plan', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const seen: Array<readonly string[]> = [];
		const spied = withHelm(fixture, (arguments_, signal) => {
			seen.push(arguments_);
			return fixture.session.helm!.run(arguments_, signal);
		});
		await runRollbackPlan(spied, plan);
		expect(seen).toEqual([plan.steps.find(({id}) => id === 'run')!.command!.slice(1)]);
	});

	it('skips the watch when no revision was pending', async () => {
		const fixture = createActionFixture(failed);
		const {result} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(unwrapOutcome(result)).toMatchObject({watch: null, phase: 'done'});
	});
});

describe('stale plans', () => {
	const concurrentChanges: ReadonlyArray<[string, (fixture: ActionFixture) => void]> = [
		[
			'a new revision',
			fixture => {
				writeAs(fixture, 'Helm', {revision: 4, status: 'pending-upgrade'});
			},
		],
		[
			'an updated record',
			fixture => {
				writeAs(fixture, 'kubectl-edit', stuck[0]!);
			},
		],
		[
			'a deleted record',
			fixture => {
				fixture.memory.records.remove(buildRevisionRecord(stuck[0]!).object);
			},
		],
		[
			'a recreated record',
			fixture => {
				fixture.memory.records.remove(buildRevisionRecord(stuck[0]!).object);
				writeAs(fixture, 'Helm', stuck[0]!);
			},
		],
	];

	it.each(concurrentChanges)('rejects a plan made stale by %s and writes nothing', async (_, applyChange) => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		applyChange(fixture);
		const before = listRevisionStatuses(fixture);
		const {result} = await runRollbackPlan(fixture, plan);
		expect(result).toMatchObject({ok: false, problem: {code: 'moved'}});
		expect(listRevisionStatuses(fixture)).toEqual(before);
		expect(fixture.memory.files.backups.size).toBe(0);
	});

	it('does not start Helm when a revision appears during the backup', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const {result} = await runRollbackPlan(fixture, plan, {
			seen({phase}) {
				if (phase === 'backup') {
					writeAs(fixture, 'Helm', {revision: 4, status: 'pending-upgrade'});
				}
			},
		});
		expect(result).toMatchObject({ok: false, problem: {code: 'moved'}});
		expect((result as {problem: {message: string}}).problem.message).toEqual(wording('sh.helm.release.v1.web.v4'));
		expect(listRevisionStatuses(fixture)).not.toContain('5 pending-rollback');
		expect(fixture.memory.files.journalled.at(-1)).toMatchObject({step: null, result: 'not run', reason: 'moved'});
	});

	it('rejects the plan when a kept resource has since been deleted', async () => {
		const fixture = createActionFixture(stuck, {
			live: [
				{
					apiVersion: 'v1',
					kind: 'ConfigMap',
					name: 'new',
					metadata: {annotations: {'helm.sh/resource-policy': 'keep'}},
				},
			],
		});
		const plan = await getRollbackPlan(fixture);
		const {cluster} = fixture.session;
		const session = {
			...fixture.session,
			cluster: {
				...cluster!,
				read: async (targets: readonly unknown[]) => targets.map(() => ok({found: 'absent' as const})),
			},
		};
		const {result} = await runRollbackPlan({...fixture, session}, plan);
		expect(result).toMatchObject({ok: false, problem: {code: 'moved', message: wording('ConfigMap/shop/new')}});
	});

	it('rejects the plan when a planned field or UID changed, but ignores other fields', async () => {
		const revisions: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded', manifest: `${configMaps('web')}data: {mode: blue}\n`},
			{revision: 2, status: 'failed', manifest: configMaps('web')},
		];
		const fixture = createActionFixture(revisions, {
			live: [
				{
					apiVersion: 'v1',
					kind: 'ConfigMap',
					name: 'web',
					metadata: {
						uid: 'u',
						labels: {'app.kubernetes.io/managed-by': 'Helm'},
						annotations: ownershipAnnotations,
					},
					rest: {data: {mode: 'green', other: 'a'}},
				},
			],
		});
		const plan = await getRollbackPlan(fixture, {acknowledge: ['loses-values']});
		const {cluster} = fixture.session;
		const edited = (data: Readonly<Record<string, string>>, uid = 'u'): ActionFixture => ({
			...fixture,
			session: {
				...fixture.session,
				cluster: {
					...cluster!,
					async read(...[targets, signal]: Parameters<NonNullable<typeof cluster>['read']>) {
						const answers = await cluster!.read(targets, signal);
						return answers.map(answer =>
							answer.ok && answer.value.found === 'here'
								? ok({
										found: 'here' as const,
										value: {
											...(answer.value.value as object),
											metadata: {
												name: 'web',
												namespace: 'shop',
												uid,
												labels: {'app.kubernetes.io/managed-by': 'Helm'},
												annotations: ownershipAnnotations,
											},
											data,
										},
									})
								: answer,
						);
					},
				},
			},
		});
		const {result: fieldEdited} = await runRollbackPlan(edited({mode: 'red', other: 'a'}), plan);
		expect(fieldEdited).toMatchObject({
			ok: false,
			problem: {code: 'moved', message: wording('data.mode', 'ConfigMap/shop/web')},
		});
		const {result: recreated} = await runRollbackPlan(edited({mode: 'green', other: 'a'}, 'v'), plan);
		expect(recreated).toMatchObject({ok: false, problem: {code: 'moved', message: wording('ConfigMap/shop/web')}});
		expect(listRevisionStatuses(fixture)).toHaveLength(2);
		const {result: unrelatedEdit} = await runRollbackPlan(edited({mode: 'green', other: 'b'}), plan);
		expect(unrelatedEdit.ok).toBe(true);
	});

	it('blocks when a kind is no longer served', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const {cluster} = fixture.session;
		const session = {
			...fixture.session,
			cluster: {...cluster!, discover: async () => ok({kinds: [], unavailableGroups: []})},
		};
		const {result} = await runRollbackPlan({...fixture, session}, plan);
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'plan-stopped', message: expect.stringContaining('kind-not-served') as string},
		});
		expect(listRevisionStatuses(fixture)).toHaveLength(3);
	});

	it('rejects a plan made for another cluster', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const {cluster} = fixture.session;
		const session = {
			...fixture.session,
			cluster: {...cluster!, identity: async () => ok({...plan.cluster, uid: 'another'})},
		};
		const {result} = await runRollbackPlan({...fixture, session}, plan);
		expect(result).toMatchObject({ok: false, problem: {code: 'moved'}});
	});
});

describe('plans that cannot run', () => {
	it('rejects a plan in a read-only or offline session', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		for (const change of [{readOnly: true}, {backend: 'folder' as const}]) {
			const {result} = await runRollbackPlan({...fixture, session: {...fixture.session, ...change}}, plan);
			expect(result).toMatchObject({ok: false, problem: {code: 'read-only'}});
		}

		expect(listRevisionStatuses(fixture)).toHaveLength(3);
	});

	it('rejects a plan with an unacknowledged blocker', async () => {
		const fixture = createActionFixture([stuck[0]!, stuck[1]!, {...stuck[2]!, at: 3590}]);
		const {result} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(result).toMatchObject({ok: false, problem: {code: 'plan-stopped'}});
		expect(fixture.memory.files.journalled).toEqual([]);
	});

	it('changes nothing when the journal or backup cannot be written', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const unwritable = async () => fail('state-unwritable', 'The disk is full.');
		for (const change of [{journal: unwritable}, {backup: unwritable}]) {
			const {result} = await runRollbackPlan(
				{...fixture, session: {...fixture.session, files: {...fixture.session.files, ...change}}},
				plan,
			);
			expect(result).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		}

		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 deployed', '3 pending-upgrade']);
	});
});

describe('Helm failures', () => {
	it("reports Helm's error, the next step and the history before and after", async () => {
		const fixture = withHelm(createActionFixture(failed), async function* () {
			writeAs(fixture, 'Helm', {
				revision: 4,
				status: 'failed',
				description: 'Rollback "web" failed: cannot patch "web" with kind Deployment: field is immutable',
			});
			yield String.raw`level=WARN msg="Rollback \"web\" failed"`;
			yield 'Error: cannot patch "web" with kind Deployment: field is immutable';
			return exit(1);
		});
		const {result, partials} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: 'action-failed',
				message: wording('revision 4'),
				hint: expect.stringContaining('helm-triage triage shop/web') as string,
			},
		});
		expect(partials.at(-1)).toMatchObject({
			phase: 'done',
			exitCode: 1,
			revision: 4,
			before: {helmView: {last: 3}},
			after: {helmView: {last: 4}},
		});
		expect(fixture.memory.files.journalled.at(-1)).toMatchObject({step: null, result: 'failed'});
	});

	it('fails when Helm reports success but creates no revision', async () => {
		const fixture = withHelm(createActionFixture(failed), async function* () {
			yield 'Rollback was a success! Happy Helming!';
			return exit(0);
		});
		const {result} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(result).toMatchObject({ok: false, problem: {code: 'action-failed', message: wording()}});
	});

	it('keeps secrets out of the journal', async () => {
		const fixture = withHelm(createActionFixture(failed), async function* () {
			yield 'Error: postgres://admin:hunter2secret@db/x';
			return exit(1);
		});
		await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(JSON.stringify(fixture.memory.files.journalled)).not.toContain('hunter2secret');
	});

	it('returns helm-missing when Helm cannot be started', async () => {
		// eslint-disable-next-line require-yield -- fails before producing output
		const fixture = withHelm(createActionFixture(failed), async function* () {
			return fail('helm-missing', 'No Helm was found in PATH.');
		});
		const {result} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(result).toMatchObject({ok: false, problem: {code: 'helm-missing'}});
	});
});

describe('interruption', () => {
	it('runs nothing when interrupted before Helm starts', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const controller = new AbortController();
		const {result} = await runRollbackPlan(fixture, plan, {
			signal: controller.signal,
			seen() {
				controller.abort();
			},
		});
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
		expect(listRevisionStatuses(fixture)).toEqual(['1 superseded', '2 deployed', '3 pending-upgrade']);
	});

	it('reports the pending-rollback revision when Helm is interrupted', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const controller = new AbortController();
		const {result, partials} = await runRollbackPlan(fixture, plan, {
			signal: controller.signal,
			seen({phase}) {
				if (phase === 'run') {
					controller.abort();
				}
			},
		});
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'interrupted', message: wording('revision 4', 'pending-rollback')},
		});
		expect(partials.at(-1)).toMatchObject({signal: 'SIGINT', after: {helmView: {last: 4}}});
		expect(fixture.memory.files.journalled.at(-1)).toMatchObject({result: 'interrupted'});
	});

	it('still succeeds when only the final watch is interrupted', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const controller = new AbortController();
		const {result} = await runRollbackPlan(fixture, plan, {
			signal: controller.signal,
			seen({phase}) {
				if (phase === 'watch') {
					controller.abort();
				}
			},
		});
		expect(unwrapOutcome(result)).toMatchObject({phase: 'done', watch: {skipped: true, total: 60}});
	});
});

describe('concurrent writes', () => {
	it("reports a revision created just before Helm's first write", async () => {
		const fixture = withHelm(createActionFixture(failed), async function* () {
			writeAs(fixture, 'Helm', {revision: 4, status: 'failed'});
			writeAs(fixture, 'Helm', {revision: 5, status: 'pending-rollback', description: 'Rollback to 2'});
			await fixture.session.clock.sleep(3000, neverAborted);
			await new Promise(resolve => {
				setImmediate(resolve);
			});
			writeAs(fixture, 'Helm', {revision: 5, status: 'deployed', description: 'Rollback to 2'});
			yield 'Rollback was a success! Happy Helming!';
			return exit(0);
		});
		const {result, partials} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(partials.find(({concurrentWrites}) => concurrentWrites.length > 0)).toMatchObject({
			phase: 'run',
			concurrentWrites: [{revision: 4}],
		});
		const outcome = unwrapOutcome(result);
		expect(outcome).toMatchObject({revision: 5, concurrentWrites: [{revision: 4}]});
		expect(outcome.facts.join('\n')).toEqual(wording('revision 4'));
	});

	it('fails when the pending upgrade completes during the rollback', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		const {helm} = fixture.session;
		const alive = withHelm(fixture, async function* (arguments_, signal) {
			const end = yield* helm!.run(arguments_, signal);
			writeAs(fixture, 'Helm', {revision: 3, status: 'deployed', manifest: configMaps('web', 'new')});
			return end;
		});
		const {result, partials} = await runRollbackPlan(alive, plan);
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'action-failed', message: wording('revision 3', 'pending-upgrade')},
		});
		expect(partials.at(-1)).toMatchObject({phase: 'done', watch: null, concurrentWrites: [{revision: 3}]});
	});

	it('fails when the pending upgrade completes during the watch', async () => {
		const fixture = createActionFixture(stuck);
		const plan = await getRollbackPlan(fixture);
		let written = false;
		const {result, partials} = await runRollbackPlan(fixture, plan, {
			seen({phase}) {
				if (phase !== 'watch' || written) {
					return;
				}

				written = true;
				writeAs(fixture, 'Helm', {revision: 3, status: 'deployed'});
			},
		});
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'action-failed', message: wording('revision 3', 'pending-upgrade')},
		});
		expect(partials.at(-1)).toMatchObject({phase: 'done', watch: {passed: 5, skipped: false}});
		expect(fixture.memory.files.journalled.at(-1)).toMatchObject({result: 'late write'});
	});
});

describe('Helm output', () => {
	it('keeps the last 200 lines and the total line count', async () => {
		const fixture = withHelm(createActionFixture(failed), async function* () {
			for (let line = 1; line <= 1000; line++) {
				yield `line ${line}`;
			}

			return exit(1);
		});
		const {partials} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		const {output} = partials.at(-1)!;
		expect(output.total).toBe(1000);
		expect(output.lines).toHaveLength(200);
		expect(output.lines.at(-1)).toBe('line 1000');
	});

	it('completes a rollback that runs hooks', async () => {
		const fixture = createActionFixture([
			stuck[0]!,
			{...stuck[1]!, hooks: [buildStoredHook('check', 'pre-rollback')]},
			stuck[2]!,
		]);
		const {result} = await runRollbackPlan(fixture, await getRollbackPlan(fixture));
		expect(unwrapOutcome(result).after!.revisions[0]!.record.decoded!.release!.hooks[0]!.lastRun.phase).toBe(
			'Succeeded',
		);
	});
});
