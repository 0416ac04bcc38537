import {describe, expect, it} from 'vitest';
import type {RollbackOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import type {HelmBinary} from '../../../source/helm/types.ts';
import type {AsyncTask} from '../../../source/shared/progress.ts';
import {fail, ok, type Result} from '../../../source/shared/result.ts';
import {createEffectRunner, type EffectHandlers} from '../../../source/tui/runtime/runner.ts';
import type {Effect, EffectEvent} from '../../../source/tui/state/effect.ts';
import {buildRollbackPolicy} from '../../support/builders/policy.ts';
import {manualClock} from '../../support/ui/manual-clock.ts';
import {wording} from '../../support/wording.ts';

type Gate = {readonly open: () => void; readonly opened: Promise<void>};

const gate = (): Gate => {
	const {promise, resolve} = Promise.withResolvers<void>();
	return {open: resolve, opened: promise};
};

const helm: HelmBinary = {path: 'helm', version: 'v4.3.1', major: 4, minor: 3, supported: true};

const noop = (): void => {
	// This test ignores events.
};

/** Reports progress once, then returns the result of `end`. */
async function* createTask<T>(end: () => Promise<Result<T>>): AsyncTask<T> {
	yield {kind: 'progress', what: 'looking', done: 0, total: null};
	return end();
}

const plan: RollbackPlan = {
	action: 'rollback',
	release: {namespace: 'payments', name: 'api', revision: 2, driver: 'secret'},
	from: 2,
	to: 1,
	cluster: {context: 'prod-eu', server: null, namespace: 'payments', uid: null},
	digest: '',
	verdict: 'go',
	reasons: [],
	steps: [],
	objects: [],
	hooks: [],
	prunes: [],
	method: null,
	images: [],
	policy: buildRollbackPolicy({}),
	notes: [],
	protectedContext: false,
	where: '',
	records: [],
	unavailable: null,
};

const unused = (): never => {
	throw new Error('Not part of this test');
};

const createHandlers = (changes: Partial<EffectHandlers>): EffectHandlers => ({
	'find-helm': unused,
	'list-releases': unused,
	'watch-releases': unused,
	'watch-health': unused,
	'check-releases': unused,
	'triage-release': unused,
	'read-part': unused,
	'read-drift': unused,
	'read-sequence': unused,
	'read-object': unused,
	'read-diff': unused,
	'list-changes': unused,
	'list-repairs': unused,
	'list-containers': unused,
	'list-events': unused,
	'read-log': unused,
	'describe-revisions': unused,
	'write-report': unused,
	'list-namespaces': unused,
	'list-backups': unused,
	planAction: unused,
	execute: unused,
	'plan-group': unused,
	'execute-group': unused,
	...changes,
});

const findHelm = (owner = 'a'): Effect => ({use: 'find-helm', owner, input: null});

const execute = (owner = 'a'): Effect => ({
	use: 'execute',
	owner,
	input: {actionRequest: {kind: 'rollback', to: 1, force: false}, plan, clientDead: null},
});

const getEventKinds = (events: readonly EffectEvent[]): string[] =>
	events.map(({report}) => report.kind).filter(kind => kind !== 'step');

describe('read effects', () => {
	it('emit start, progress and end events', async () => {
		const events: EffectEvent[] = [];
		const runner = createEffectRunner(
			createHandlers({'find-helm': () => createTask(async () => ok(helm))}),
			(_, event) => {
				events.push(event);
			},
		);
		runner.run(findHelm());
		await runner.idle();
		expect(events.map(({report}) => report.kind)).toEqual(['started', 'step', 'ended']);
	});

	it('are aborted silently by a newer read with the same owner and name', async () => {
		const gates = [gate(), gate()];
		const signals: AbortSignal[] = [];
		const events: EffectEvent[] = [];
		const runner = createEffectRunner(
			createHandlers({
				'find-helm'(_, signal) {
					signals.push(signal);
					const index = signals.length - 1;
					return createTask(async () => {
						await gates[index]!.opened;
						return ok({...helm, path: `helm ${index}`});
					});
				},
			}),
			(_, event) => {
				events.push(event);
			},
		);
		runner.run(findHelm());
		runner.run(findHelm());
		expect(signals.map(({aborted}) => aborted)).toEqual([true, false]);
		gates[1]!.open();
		gates[0]!.open();
		await runner.idle();
		const ends = events.flatMap(({report}) => (report.kind === 'ended' ? [report.result] : []));
		expect(ends).toEqual([ok({...helm, path: 'helm 1'})]);
	});

	it('do not abort reads with a different owner or name', () => {
		const signals: AbortSignal[] = [];
		const runner = createEffectRunner(
			createHandlers({
				'find-helm'(_, signal) {
					signals.push(signal);
					return createTask<HelmBinary>(async () => gate().opened.then(() => ok(helm)));
				},
				'list-namespaces'(_, signal) {
					signals.push(signal);
					return createTask<readonly string[]>(async () => gate().opened.then(() => ok([])));
				},
			}),
			noop,
		);
		runner.run(findHelm('a'));
		runner.run(findHelm('b'));
		runner.run({use: 'list-namespaces', owner: 'a', input: null});
		expect(signals.map(({aborted}) => aborted)).toEqual([false, false, false]);
		runner.stop('a');
		expect(signals.map(({aborted}) => aborted)).toEqual([true, false, true]);
	});

	it('report an exception as an internal error instead of crashing', async () => {
		const events: EffectEvent[] = [];
		const runner = createEffectRunner(
			createHandlers({
				'find-helm': () =>
					createTask<HelmBinary>(async () => {
						throw new TypeError('x is not a function');
					}),
			}),
			(_, event) => {
				events.push(event);
			},
		);
		runner.run(findHelm());
		await runner.idle();
		expect(events.at(-1)?.report).toMatchObject({
			kind: 'ended',
			result: {ok: false, problem: {code: 'bug', message: wording('TypeError')}},
		});
	});
});

describe('write effects', () => {
	const createWriteRunner = (opened: Promise<void>, events: EffectEvent[]) =>
		createEffectRunner(
			createHandlers({
				execute: (_, signal) =>
					createTask<RollbackOutcome>(async () => {
						await opened;
						return fail(signal.aborted ? 'interrupted' : 'action-failed', 'It ended.');
					}),
			}),
			(owner, event) => {
				events.push(event);
				if (event.report.kind === 'refused') {
					expect(owner).toBe('b');
				}
			},
		);

	it('are rejected while another write is running', async () => {
		const {open, opened} = gate();
		const events: EffectEvent[] = [];
		const runner = createWriteRunner(opened, events);
		runner.run(execute('a'));
		runner.run(execute('b'));
		expect(events.at(-1)?.report).toMatchObject({kind: 'refused', problem: {message: wording()}});
		open();
		await runner.idle();
		expect(getEventKinds(events)).toEqual(['started', 'refused', 'ended']);
	});

	it('report their result even when interrupted', async () => {
		const {open, opened} = gate();
		const events: EffectEvent[] = [];
		const runner = createWriteRunner(opened, events);
		runner.run(execute());
		runner.stop(null);
		runner.stop('a', 'execute');
		open();
		await runner.idle();
		expect(events.at(-1)?.report).toMatchObject({
			kind: 'ended',
			result: {ok: false, problem: {code: 'interrupted'}},
		});
	});
});

it('starts nothing after it is closed, even when an aborted effect is requested again', async () => {
	const effect = findHelm();
	let started = 0;
	const handlers = createHandlers({
		'find-helm'() {
			started++;
			return createTask(async () => ok(helm));
		},
	});
	const runner = createEffectRunner(handlers, (_owner, {report}) => {
		if (report.kind === 'stopped') {
			runner.run(effect);
		}
	});
	runner.run(effect);
	runner.close();
	await runner.idle();
	expect(started).toBe(1);
});

it('never starts a delayed effect that is replaced before its time', async () => {
	const clock = manualClock();
	const reports: string[] = [];
	let started = 0;
	const handlers = createHandlers({
		'find-helm'() {
			started++;
			return createTask(async () => ok(helm));
		},
	});
	const runner = createEffectRunner(
		handlers,
		(_owner, {report}) => {
			reports.push(report.kind);
		},
		clock,
	);
	runner.run({...findHelm(), delayMs: 150});
	await clock.pass(100);
	runner.run({...findHelm(), delayMs: 150});
	await clock.pass(100);
	expect(started).toBe(0);
	await clock.pass(50);
	await runner.idle();
	expect(started).toBe(1);
	expect(reports).toEqual(['started', 'started', 'step', 'ended']);
});
