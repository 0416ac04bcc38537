/** Injects a concurrent write at each stage of every action that writes to the cluster directly. */
import {beforeAll, describe, expect, it} from 'vitest';
import type {UnlockStrategy} from '../../../source/helm/command.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {worldOf, writeAs, type RollbackWorld} from '../rollback/setup.ts';
import {ownedBy} from './adopt-world.ts';
import {callsToTry} from './interposed.ts';
import {callsOf, race, type Case, type Stranger} from './race.ts';
import {confirmRepair, repairCases, repairWorld} from './repair-world.ts';
import {confirmBringBack} from './uninstall-world.ts';
import {
	adoptable,
	confirmAdoption,
	confirmUndo,
	confirmUnlock,
	contentsOf,
	live,
	stuck,
	worldFor,
} from './writes-world.ts';

const newest = 'sh.helm.release.v1.web.v3';
const older = 'sh.helm.release.v1.web.v2';

const keyOf = (name: string) => ({kind: 'Secret' as const, namespace: 'shop', name});

const touch = ({memory}: RollbackWorld, name: string): void => {
	const record = memory.records.get(keyOf(name));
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

const strangers: readonly Stranger[] = [
	{
		does: 'Helm finishes the pending operation',
		write(world) {
			if (world.memory.records.get(keyOf(newest)) === null) {
				writeAs(world, 'Helm', {...stuck[2]!, status: 'failed'});
			} else {
				writeAs(world, 'Helm', {...stuck[2]!, status: 'deployed'});
			}
		},
	},
	{
		does: 'Helm creates a revision',
		write(world) {
			writeAs(world, 'Helm', {revision: 4, status: 'pending-upgrade'});
		},
	},
	{
		does: 'a user labels the pending record',
		write(world) {
			touch(world, newest);
		},
	},
	{
		does: 'a user labels the deployed record',
		write(world) {
			touch(world, older);
		},
	},
	{
		does: 'a user deletes the pending record',
		write({memory}) {
			memory.records.remove(keyOf(newest));
		},
	},
	{
		does: 'Helm prunes the oldest record',
		write({memory}) {
			memory.records.remove(keyOf('sh.helm.release.v1.web.v1'));
		},
	},
];

/** Updates the metadata of ConfigMap `two`. */
const write = (
	{memory}: RollbackWorld,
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
const ownersOf = ({memory}: RollbackWorld): JsonValue | undefined => {
	const value = memory.live.get({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'two'}) as Readonly<
		Record<string, JsonValue>
	> | null;
	return (value?.['metadata'] as Readonly<Record<string, JsonValue>> | undefined)?.['ownerReferences'];
};

const strangersToObjects: readonly Stranger[] = [
	{
		does: 'another release adopts the second resource',
		write(world) {
			write(world, metadata => ({...metadata, ...ownedBy('other')}));
		},
	},
	{
		does: 'a controller takes ownership of the second resource',
		write(world) {
			write(world, metadata => ({
				...metadata,
				ownerReferences: [{kind: 'Widget', name: 'w', uid: 'x', controller: true}],
			}));
		},
	},
	{
		// The plan does not touch this label, so it must survive whether or not the action continues.
		does: 'a user labels the second resource',
		write(world) {
			write(world, metadata => ({...metadata, labels: {...(metadata['labels'] as object), touched: 'yes'}}));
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
		write(world) {
			writeAs(world, 'Helm', {revision: 3, status: 'pending-upgrade'});
		},
	},
];

const ways: readonly UnlockStrategy[] = ['failed', 'deployed', 'aside'];

const cases: readonly Case[] = [
	...ways.map((way): Case => ({
		plan: `unlock --to ${way}`,
		async make() {
			const world = worldFor(way);
			return {backend: world, confirmed: await confirmUnlock(world.session, way)};
		},
	})),
	...ways.map((way): Case => ({
		plan: `undo of unlock --to ${way}`,
		async make() {
			const world = worldFor(way);
			const unlock = await confirmUnlock(world.session, way);
			const done = await unlock.run(world.session);
			await world.session.clock.sleep(1000, new AbortController().signal);
			return {backend: world, confirmed: await confirmUndo(world.session, done.ok ? done.value.backupId! : '')};
		},
	})),
];

const adoptions: readonly Case[] = [
	...[false, true].map((letGo): Case => ({
		plan: letGo ? 'adopt --let-go' : 'adopt',
		async make() {
			const world = adoptable(letGo);
			return {backend: world, confirmed: await confirmAdoption(world.session, letGo)};
		},
	})),
	{
		plan: 'undo of adopt',
		async make() {
			const world = adoptable(false);
			const adoption = await confirmAdoption(world.session, false);
			const done = await adoption.run(world.session);
			await world.session.clock.sleep(1000, new AbortController().signal);
			return {backend: world, confirmed: await confirmUndo(world.session, done.ok ? done.value.backupId! : '')};
		},
	},
];

const repairs: readonly Case[] = repairCases.map((told): Case => ({
	plan: told.plan,
	async make() {
		const world = repairWorld(told);
		return {backend: world, confirmed: await confirmRepair(world.session, told.choice)};
	},
}));

/** Canceling an uninstall writes the same record as an unlock. */
const bringBack: Case = {
	plan: 'uninstall --bring-back',
	async make() {
		const world = worldOf([stuck[0]!, stuck[1]!, {...stuck[2]!, status: 'uninstalling'}], {
			live: live('web', 'new'),
		});
		return {backend: world, confirmed: await confirmBringBack(world.session)};
	},
};

describe.each([...cases, bringBack, ...repairs])('concurrent writes during $plan', {timeout: 120_000}, told => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await callsOf(told);
	});

	it.each(strangers)('preserves the concurrent write and reports any conflict when $does', async stranger => {
		const lastWrite = calls.findLastIndex(name => ['rewrite', 'remove', 'restore'].includes(name));
		const lastLook = calls.findLastIndex(name => name === 'list' || name === 'read');
		for (const index of callsToTry(calls)) {
			const {result, backend: world, written, before, at} = await race(told, stranger, index);
			expect(at).not.toBeNull();
			const changed = Object.keys({...before, ...written}).filter(
				name => JSON.stringify(before[name]) !== JSON.stringify(written[name]),
			);
			const now = contentsOf(world);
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

			if (!(changed.length > 0 && index <= lastLook) || result.ok) {
				continue;
			}

			expect(['moved', 'action-failed']).toContain(result.problem.code);
			expect(result.problem.message).toMatch(/v[1-4]|revision|another client/iv);
		}
	});
});

describe.each(adoptions)('concurrent writes during $plan', {timeout: 120_000}, told => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await callsOf(told);
	});

	it.each(strangersToObjects)(
		'preserves the concurrent write and reports any conflict when $does',
		async stranger => {
			const lastWrite = calls.lastIndexOf('patch');
			for (const index of callsToTry(calls)) {
				const {result, backend: world, written, before, at} = await race(told, stranger, index);
				const changed = Object.keys({...before, ...written}).filter(
					name => JSON.stringify(before[name]) !== JSON.stringify(written[name]),
				);
				const now = contentsOf(world);
				if (stranger.does === 'a user labels the second resource') {
					expect({call: at, labels: now['two']?.labels}).toMatchObject({call: at, labels: {touched: 'yes'}});
					continue;
				}

				const owners = ownersOf(world);
				for (const name of changed) {
					expect({call: at, name, content: now[name] ?? null}).toEqual({
						call: at,
						name,
						content: written[name] ?? null,
					});
				}

				if (stranger.does.startsWith('a controller') && index <= lastWrite) {
					expect({call: at, owners}).not.toEqual({call: at, owners: undefined});
				}

				// A resource owned by a controller may lose Helm's ownership metadata but must never gain it.
				if (!(
					index <= lastWrite &&
					(changed.length > 0 || (owners !== undefined && !told.plan.startsWith('undo')))
				)) {
					continue;
				}

				expect({call: at, ok: result.ok}).toEqual({call: at, ok: false});
				expect(result.ok ? '' : result.problem.code).toMatch(/^(?:moved|action-failed|plan-stopped)$/v);
				expect(result.ok ? '' : result.problem.message).toMatch(/two|v3|owned-by|newer-revision/v);
			}
		},
	);
});
