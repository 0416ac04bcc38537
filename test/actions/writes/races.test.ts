/** Injects a concurrent write at each stage of every action that writes to the cluster directly. */
import {beforeAll, describe, expect, it} from 'vitest';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {createActionFixture, writeAs, type ActionFixture} from '../rollback/setup.ts';
import {ownedBy} from './adopt-setup.ts';
import {selectCallIndexes} from './intercept.ts';
import {recordCalls, runRace, type ConcurrentWriter, type RaceCase} from './race.ts';
import {confirmRepair, createRepairFixture, repairCases} from './repair-setup.ts';
import {
	confirmAdoption,
	confirmUndo,
	confirmUnlock,
	createAdoptableFixture,
	createUnlockFixture,
	liveConfigMaps,
	snapshotContents,
	stuckRevisions,
} from './setup.ts';
import {confirmBringBack} from './uninstall-setup.ts';

const newest = 'sh.helm.release.v1.web.v3';
const older = 'sh.helm.release.v1.web.v2';

const recordKey = (name: string) => ({kind: 'Secret' as const, namespace: 'shop', name});

const touch = ({memory}: ActionFixture, name: string): void => {
	const record = memory.records.get(recordKey(name));
	if (record !== null) {
		memory.records.replace({
			driver: 'secret',
			namespace: 'shop',
			name,
			labels: {...record.object.labels, touched: 'yes'},
			payload: Buffer.from(record.payload!, 'base64').toString(),
			manager: 'kubectl-edit',
		});
	}
};

const recordWriters: readonly ConcurrentWriter[] = [
	{
		does: 'Helm finishes the pending operation',
		write(fixture) {
			if (fixture.memory.records.get(recordKey(newest)) === null) {
				writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'failed'});
			} else {
				writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'deployed'});
			}
		},
	},
	{
		does: 'Helm creates a revision',
		write(fixture) {
			writeAs(fixture, 'Helm', {revision: 4, status: 'pending-upgrade'});
		},
	},
	{
		does: 'a user labels the pending record',
		write(fixture) {
			touch(fixture, newest);
		},
	},
	{
		does: 'a user labels the deployed record',
		write(fixture) {
			touch(fixture, older);
		},
	},
	{
		does: 'a user deletes the pending record',
		write({memory}) {
			memory.records.remove(recordKey(newest));
		},
	},
	{
		does: 'Helm prunes the oldest record',
		write({memory}) {
			memory.records.remove(recordKey('sh.helm.release.v1.web.v1'));
		},
	},
];

/** Updates the metadata of ConfigMap `two`. */
const write = (
	{memory}: ActionFixture,
	change: (metadata: Readonly<Record<string, JsonValue>>) => Readonly<Record<string, JsonValue>>,
): void => {
	const target = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'two'};
	const value = memory.live.get(target) as Readonly<Record<string, JsonValue>> | null;
	if (value !== null) {
		memory.live.write(target, {
			...value,
			metadata: change(value['metadata'] as Readonly<Record<string, JsonValue>>),
		});
	}
};

/** Returns the ownerReferences of ConfigMap `two`. */
const getOwnerReferences = ({memory}: ActionFixture): JsonValue | undefined => {
	const value = memory.live.get({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'two'}) as Readonly<
		Record<string, JsonValue>
	> | null;
	return (value?.['metadata'] as Readonly<Record<string, JsonValue>> | undefined)?.['ownerReferences'];
};

const resourceWriters: readonly ConcurrentWriter[] = [
	{
		does: 'another release adopts the second resource',
		write(fixture) {
			write(fixture, metadata => ({...metadata, ...ownedBy('other')}));
		},
	},
	{
		does: 'a controller takes ownership of the second resource',
		write(fixture) {
			write(fixture, metadata => ({
				...metadata,
				ownerReferences: [{kind: 'Widget', name: 'w', uid: 'x', controller: true}],
			}));
		},
	},
	{
		// The plan does not touch this label, so it must survive whether or not the action continues.
		does: 'a user labels the second resource',
		write(fixture) {
			write(fixture, metadata => ({...metadata, labels: {...(metadata['labels'] as object), touched: 'yes'}}));
		},
	},
	{
		does: 'a user deletes the second resource',
		write({memory}) {
			memory.live.remove({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'two'});
		},
	},
	{
		does: 'Helm creates a revision',
		write(fixture) {
			writeAs(fixture, 'Helm', {revision: 3, status: 'pending-upgrade'});
		},
	},
];

const strategies: readonly UnlockStrategy[] = ['failed', 'deployed', 'aside'];

const cases: readonly RaceCase[] = [
	...strategies.map((strategy): RaceCase => ({
		plan: `unlock --to ${strategy}`,
		async make() {
			const fixture = createUnlockFixture(strategy);
			return {backend: fixture, confirmed: await confirmUnlock(fixture.session, strategy)};
		},
	})),
	...strategies.map((strategy): RaceCase => ({
		plan: `undo of unlock --to ${strategy}`,
		async make() {
			const fixture = createUnlockFixture(strategy);
			const unlock = await confirmUnlock(fixture.session, strategy);
			const done = await unlock.run(fixture.session);
			await fixture.session.clock.sleep(1000, new AbortController().signal);
			return {
				backend: fixture,
				confirmed: await confirmUndo(fixture.session, done.ok ? done.value.backupId! : ''),
			};
		},
	})),
];

const adoptions: readonly RaceCase[] = [
	...[false, true].map((letGo): RaceCase => ({
		plan: letGo ? 'adopt --let-go' : 'adopt',
		async make() {
			const fixture = createAdoptableFixture(letGo);
			return {backend: fixture, confirmed: await confirmAdoption(fixture.session, letGo)};
		},
	})),
	{
		plan: 'undo of adopt',
		async make() {
			const fixture = createAdoptableFixture(false);
			const adoption = await confirmAdoption(fixture.session, false);
			const done = await adoption.run(fixture.session);
			await fixture.session.clock.sleep(1000, new AbortController().signal);
			return {
				backend: fixture,
				confirmed: await confirmUndo(fixture.session, done.ok ? done.value.backupId! : ''),
			};
		},
	},
];

const repairs: readonly RaceCase[] = repairCases.map((testCase): RaceCase => ({
	plan: testCase.plan,
	async make() {
		const fixture = createRepairFixture(testCase);
		return {backend: fixture, confirmed: await confirmRepair(fixture.session, testCase.choice)};
	},
}));

/** Canceling an uninstall writes the same record as an unlock. */
const bringBack: RaceCase = {
	plan: 'uninstall --bring-back',
	async make() {
		const fixture = createActionFixture(
			[stuckRevisions[0]!, stuckRevisions[1]!, {...stuckRevisions[2]!, status: 'uninstalling'}],
			{live: liveConfigMaps('web', 'new')},
		);
		return {backend: fixture, confirmed: await confirmBringBack(fixture.session)};
	},
};

describe.each([...cases, bringBack, ...repairs])('concurrent writes during $plan', {timeout: 120_000}, testCase => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await recordCalls(testCase);
	});

	it.each(recordWriters)('preserves the concurrent write and reports any conflict when $does', async writer => {
		const lastWrite = calls.findLastIndex(name => ['rewrite', 'remove', 'restore'].includes(name));
		const lastRead = calls.findLastIndex(name => name === 'list' || name === 'read');
		for (const index of selectCallIndexes(calls)) {
			const {result, backend: fixture, written, before, at} = await runRace(testCase, writer, index);
			expect(at).not.toBeNull();
			const changed = Object.keys({...before, ...written}).filter(
				name => JSON.stringify(before[name]) !== JSON.stringify(written[name]),
			);
			const now = snapshotContents(fixture);
			for (const name of changed) {
				// The other client's change must be intact, whatever the outcome of the action.
				expect({call: at, name, content: now[name] ?? null}).toEqual({
					call: at,
					name,
					content: written[name] ?? null,
				});
			}

			if (changed.length > 0 && index <= lastWrite) {
				expect({call: at, ok: result.ok}).toEqual({call: at, ok: false});
			}

			if (!(changed.length > 0 && index <= lastRead) || result.ok) {
				continue;
			}

			expect(['moved', 'action-failed']).toContain(result.problem.code);
			expect(result.problem.message).toMatch(/v[1-4]|revision|another client/iv);
		}
	});
});

describe.each(adoptions)('concurrent writes during $plan', {timeout: 120_000}, testCase => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await recordCalls(testCase);
	});

	it.each(resourceWriters)('preserves the concurrent write and reports any conflict when $does', async writer => {
		const lastWrite = calls.lastIndexOf('patch');
		for (const index of selectCallIndexes(calls)) {
			const {result, backend: fixture, written, before, at} = await runRace(testCase, writer, index);
			const changed = Object.keys({...before, ...written}).filter(
				name => JSON.stringify(before[name]) !== JSON.stringify(written[name]),
			);
			const now = snapshotContents(fixture);
			if (writer.does === 'a user labels the second resource') {
				expect({call: at, labels: now['two']?.labels}).toMatchObject({call: at, labels: {touched: 'yes'}});
				continue;
			}

			const owners = getOwnerReferences(fixture);
			for (const name of changed) {
				expect({call: at, name, content: now[name] ?? null}).toEqual({
					call: at,
					name,
					content: written[name] ?? null,
				});
			}

			if (writer.does.startsWith('a controller') && index <= lastWrite) {
				expect({call: at, owners}).not.toEqual({call: at, owners: undefined});
			}

			// A resource owned by a controller may lose Helm's ownership metadata but must never gain it.
			if (!(
				index <= lastWrite &&
				(changed.length > 0 || (owners !== undefined && !testCase.plan.startsWith('undo')))
			)) {
				continue;
			}

			expect({call: at, ok: result.ok}).toEqual({call: at, ok: false});
			expect(result.ok ? '' : result.problem.code).toMatch(/^(?:moved|action-failed|plan-stopped)$/v);
			expect(result.ok ? '' : result.problem.message).toMatch(/two|v3|owned-by|newer-revision/v);
		}
	});
});
