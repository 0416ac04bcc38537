/**
 * Helm, kubectl or another helm-triage writes to the release during an unlock. `HELM_TRIAGE_RACES` sets the number of
 * runs.
 */
import process from 'node:process';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {executeUnlock, planUnlock} from '../../source/actions/unlock/action.ts';
import type {WriteOutcome} from '../../source/actions/execute/write-outcome.ts';
import type {UnlockStrategy} from '../../source/helm/command.ts';
import type {Session} from '../../source/session/types.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import type {Result} from '../../source/shared/result.ts';
import {interceptCalls, type IoCall} from '../actions/writes/intercept.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {restoreSnapshot, snapshotRecords, stripWriteMetadata, type Snapshot} from './harness/record-snapshot.ts';
import {isFullRun, startTrial} from './harness/start-trial.ts';
import {chart, type Major, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';
import {openTestSession} from './rollback/compare.ts';

const release = 'api';
const pending = 'sh.helm.release.v1.api.v2';
const runs = Number(process.env['HELM_TRIAGE_RACES'] ?? (isFullRun() ? 20 : 6));

const {signal} = new AbortController();

const withoutSleep = (session: Session): Session => ({
	...session,
	clock: {...session.clock, sleep: async () => undefined},
});

const prepareUnlock = async (
	session: Session,
	strategy: UnlockStrategy,
): Promise<(running: Session) => Promise<Result<WriteOutcome>>> => {
	const plan = await valueOf(
		planUnlock(session, {namespace: null, name: release, strategy, acknowledge: []}, signal),
	);
	expect(plan.reasons).toEqual([]);
	return async running => drainSteps(executeUnlock(running, {plan, strategy}, signal));
};

type ConcurrentWriter = {
	readonly does: string;
	readonly write: (trial: Trial, major: Major) => Promise<unknown>;
	readonly remedy?: (trial: Trial, major: Major) => Promise<unknown>;
};

const concurrentWriters: readonly ConcurrentWriter[] = [
	{
		does: 'Helm rolls back',
		write: async (trial, major) =>
			trial.helm(major, ['rollback', release, '1', '--history-max=0'], {mayFail: true}),
		// Each run resets only the records, so Helm has to restore the resources.
		remedy: async (trial, major) =>
			trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=green', '--wait', '--timeout=60s']),
	},
	{
		does: 'kubectl labels the pending record',
		write: async trial =>
			trial.kubectl(['label', 'secret', pending, 'touched=yes', '--overwrite'], {mayFail: true}),
	},
	{
		does: 'kubectl labels the deployed record',
		write: async trial =>
			trial.kubectl(['label', 'secret', 'sh.helm.release.v1.api.v1', 'touched=yes', '--overwrite'], {
				mayFail: true,
			}),
	},
	{
		does: 'kubectl deletes the pending record',
		write: async trial => trial.kubectl(['delete', 'secret', pending], {mayFail: true}),
	},
	{
		does: 'another helm-triage marks it failed',
		async write(trial, major) {
			const session = withoutSleep(await openTestSession(trial, major));
			const plan = await valueOf(
				planUnlock(session, {namespace: null, name: release, strategy: 'failed', acknowledge: []}, signal),
			);
			return drainSteps(executeUnlock(session, {plan, strategy: 'failed'}, signal));
		},
	},
];

const strategies: readonly UnlockStrategy[] = ['deployed', 'failed'];

describe.each([3, 4] as const)('unlock with Helm %i', major => {
	let trial: Trial;
	let locked: ReadonlyMap<string, Snapshot>;

	beforeAll(async () => {
		trial = await startTrial();
		await incidents.find(({name}) => name === 'lost-final-write')!.make(trial, major);
		await trial.kubectl(['rollout', 'status', `deployment/${release}`, '--timeout=60s']);
		locked = await snapshotRecords(trial, release);
	});

	afterAll(async () => {
		await trial.end();
	});

	/** Lists the calls that an undisturbed unlock makes. */
	const listCalls = async (strategy: UnlockStrategy): Promise<readonly string[]> => {
		await restoreSnapshot(trial, release, locked);
		const session = withoutSleep(await openTestSession(trial, major));
		const names: string[] = [];
		const run = await prepareUnlock(session, strategy);
		const result = await run(
			interceptCalls(session, {
				before({name}) {
					names.push(name);
				},
				after: () => undefined,
			}).session,
		);
		expect(result.ok).toBe(true);
		return names;
	};

	/** Injects a concurrent write before one call, chosen by `index`, up to the unlock's last write. */
	const race = async (index: number, strategy: UnlockStrategy, names: readonly string[]): Promise<void> => {
		const writer = concurrentWriters[index % concurrentWriters.length]!;
		const at = (index * 7) % (names.lastIndexOf('rewrite') + 1);
		await restoreSnapshot(trial, release, locked);
		const session = withoutSleep(await openTestSession(trial, major));
		const run = await prepareUnlock(session, strategy);
		let before: ReadonlyMap<string, Snapshot> = new Map();
		let written: ReadonlyMap<string, Snapshot> = new Map();
		const {session: raced} = interceptCalls(session, {
			async before(call: IoCall) {
				if (call.index !== at) {
					return;
				}

				before = await snapshotRecords(trial, release);
				await writer.write(trial, major);
				written = await snapshotRecords(trial, release);
			},
			after: () => undefined,
		});
		const result = await run(raced);
		const now = await snapshotRecords(trial, release);
		await writer.remedy?.(trial, major);
		const what = `run ${index}: ${writer.does} before call ${at}, ${names[at]}, of --to ${strategy}`;
		const changed = new Set([...before.keys(), ...written.keys()])
			.values()
			.filter(name => before.get(name)?.metadata.resourceVersion !== written.get(name)?.metadata.resourceVersion)
			.toArray();
		const describeRecord = (records: ReadonlyMap<string, Snapshot>, name: string): unknown => {
			const record = records.get(name);
			return {what, name, content: record === undefined ? null : stripWriteMetadata(record)};
		};

		for (const name of changed) {
			expect(describeRecord(now, name)).toEqual(describeRecord(written, name));
		}

		if (changed.length === 0) {
			return;
		}

		expect({what, ok: result.ok}).toEqual({what, ok: false});
		expect(result.ok ? '' : result.problem.code, what).toMatch(/^(?:moved|action-failed)$/v);
	};

	it(
		`never overwrites a concurrent write in ${Math.ceil(runs / 2)} runs`,
		{timeout: 60_000 + runs * 30_000},
		async () => {
			const calls = new Map<UnlockStrategy, readonly string[]>();
			for (const strategy of strategies) {
				calls.set(strategy, await listCalls(strategy));
			}

			for (let index = 0; index < Math.ceil(runs / 2); index++) {
				const strategy = strategies[index % strategies.length]!;
				await race(index, strategy, calls.get(strategy)!);
			}
		},
	);
});
