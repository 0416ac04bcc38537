/** Injects a concurrent write at each stage of every repair of a live resource. */
import {beforeAll, describe, expect, it} from 'vitest';
import type {ObjectName} from '../../../source/kubernetes/resource-name.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {writeAs, type ActionFixture} from '../rollback/setup.ts';
import {selectCallIndexes} from './intercept.ts';
import {recordCalls, runRace, type ConcurrentWriter, type RaceCase} from './race.ts';
import {confirmRepair, objectRepairs} from './repair-setup.ts';
import {snapshotContents} from './setup.ts';

type Mapping = Readonly<Record<string, JsonValue>>;

const job: ObjectName = {apiVersion: 'batch/v1', kind: 'Job', namespace: 'shop', name: 'seed'};

const configMap: ObjectName = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};

/** Returns a live resource without resourceVersion and managedFields, or null if it does not exist. */
const readResource = ({memory}: ActionFixture, target: ObjectName): unknown => {
	const value = memory.live.get(target) as Mapping | null;
	const {resourceVersion: _version, managedFields: _fields, ...metadata} = (value?.['metadata'] ?? {}) as Mapping;
	return value === null ? null : {...value, metadata};
};

const updateResource = (
	{memory}: ActionFixture,
	target: ObjectName,
	to: (value: Mapping, metadata: Mapping) => Mapping,
): void => {
	const value = memory.live.get(target) as Mapping | null;
	if (value !== null) {
		memory.live.write(target, to(value, value['metadata'] as Mapping));
	}
};

/** `leaves` checks that the concurrent change survived. It is null when the change must make the plan fail. */
type ResourceWriter = ConcurrentWriter & {
	readonly target: ObjectName;
	readonly leaves: ((metadata: Mapping) => boolean) | null;
};

const hasFinalizer = ({finalizers}: Mapping, name: string): boolean =>
	(finalizers as readonly JsonValue[] | undefined)?.includes(name) === true;

const concurrentUpgrade = (target: ObjectName): ResourceWriter => ({
	does: 'Helm creates a revision',
	target,
	leaves: null,
	write(fixture) {
		writeAs(fixture, 'Helm', {revision: 2, status: 'pending-upgrade'});
	},
});

const commonWriters = (target: ObjectName): readonly ResourceWriter[] => [
	concurrentUpgrade(target),
	{
		does: 'a user labels the resource',
		target,
		// A label added before the plan is rechecked does not invalidate it.
		leaves: ({labels}) => (labels as Mapping | undefined)?.['touched'] === 'yes',
		write(fixture) {
			updateResource(fixture, target, (value, metadata) => ({
				...value,
				metadata: {...metadata, labels: {touched: 'yes'}},
			}));
		},
	},
	{
		does: 'a user deletes the resource',
		target,
		leaves: null,
		write({memory}) {
			memory.live.remove(target);
		},
	},
	{
		does: 'the resource is recreated',
		target,
		leaves: null,
		write({memory}) {
			const value = memory.live.get(target) as Mapping | null;
			const {
				uid: _,
				deletionTimestamp: _time,
				finalizers: _finalizers,
				...metadata
			} = (value?.['metadata'] ?? {}) as Mapping;
			memory.live.remove(target);
			memory.live.write(target, {...target, metadata, status: {}});
		},
	},
];

const writersByRepair: Readonly<Record<string, readonly ResourceWriter[]>> = {
	'repair --fix hook-jobs': [
		...commonWriters(job),
		{
			does: 'another release adopts the resource',
			target: job,
			leaves: null,
			write(fixture) {
				updateResource(fixture, job, (value, metadata) => ({
					...value,
					metadata: {
						...metadata,
						annotations: {
							...(metadata['annotations'] as Mapping),
							'meta.helm.sh/release-name': 'other',
							'meta.helm.sh/release-namespace': 'shop',
						},
					},
				}));
			},
		},
	],
	'repair --fix finalizer': [
		...commonWriters(configMap),
		{
			does: 'a controller adds a finalizer',
			target: configMap,
			leaves: metadata => hasFinalizer(metadata, 'guards.example.com/three'),
			write(fixture) {
				updateResource(fixture, configMap, (value, metadata) => ({
					...value,
					metadata: {
						...metadata,
						finalizers: [...(metadata['finalizers'] as readonly JsonValue[]), 'guards.example.com/three'],
					},
				}));
			},
		},
		{
			does: 'a controller removes the other finalizer',
			target: configMap,
			leaves: metadata => !hasFinalizer(metadata, 'guards.example.com/two'),
			write(fixture) {
				updateResource(fixture, configMap, (value, metadata) => ({
					...value,
					metadata: {
						...metadata,
						finalizers: (metadata['finalizers'] as readonly JsonValue[]).filter(
							finalizer => finalizer !== 'guards.example.com/two',
						),
					},
				}));
			},
		},
	],
};

const cases = objectRepairs.flatMap(({plan, choice, backend: make}) =>
	writersByRepair[plan]!.map(writer => ({
		plan,
		does: writer.does,
		meddler: writer,
		raceCase: {
			plan,
			async make() {
				const fixture = make();
				return {backend: fixture, confirmed: await confirmRepair(fixture.session, choice)};
			},
		} satisfies RaceCase,
	})),
);

it('covers every repair of a live resource', () => {
	expect(Object.keys(writersByRepair).toSorted()).toEqual(objectRepairs.map(({plan}) => plan).toSorted());
});

describe.each(cases)('$plan while $does', {timeout: 120_000}, ({raceCase, meddler: {does, target, leaves, write}}) => {
	let calls: readonly string[];

	beforeAll(async () => {
		calls = await recordCalls(raceCase);
	});

	it('preserves the concurrent write and reports any conflict', async () => {
		const lastWrite = calls.findLastIndex(name => name === 'patch' || name === 'delete');
		expect(lastWrite).toBeGreaterThan(0);
		for (const index of selectCallIndexes(calls)) {
			let afterWrite: unknown = null;
			let isChanged = false;
			const {
				result,
				backend: fixture,
				written,
				before,
				at,
			} = await runRace(
				raceCase,
				{
					does,
					write(raceFixture) {
						const original = readResource(raceFixture, target);
						write(raceFixture);
						afterWrite = readResource(raceFixture, target);
						isChanged = JSON.stringify(afterWrite) !== JSON.stringify(original);
					},
				},
				index,
			);
			expect(at).not.toBeNull();
			const now = readResource(fixture, target);
			const records = Object.keys(written).filter(
				name => name.startsWith('sh.helm') && JSON.stringify(before[name]) !== JSON.stringify(written[name]),
			);
			expect({call: at, changed: isChanged || records.length > 0 || index > lastWrite}).toMatchObject({
				changed: true,
			});
			const after = snapshotContents(fixture);
			for (const name of records) {
				expect({call: at, name, content: after[name] ?? null}).toEqual({
					call: at,
					name,
					content: written[name],
				});
			}

			if (isChanged && (leaves === null || !result.ok)) {
				// The other client's change must be intact.
				expect({call: at, now}).toEqual({call: at, now: afterWrite});
			}

			if (now !== null && isChanged && leaves !== null) {
				expect({call: at, left: leaves((now as {readonly metadata: Mapping}).metadata)}).toEqual({
					call: at,
					left: true,
				});
			}

			if (index <= lastWrite && leaves === null) {
				expect({call: at, ok: result.ok}).toEqual({call: at, ok: false});
			}

			if (result.ok) {
				continue;
			}

			expect(result.problem.code).toMatch(/^(?:moved|action-failed|plan-stopped)$/v);
			expect(result.problem.message).toMatch(/seed|ConfigMap\/|v2|newer-revision|nothing-to-repair|revision 2/v);
		}
	});
});
