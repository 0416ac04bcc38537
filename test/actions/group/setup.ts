/** An in-memory cluster with five interdependent releases, for testing group actions. */
import {Buffer} from 'node:buffer';
import {planGroup, type GroupInput} from '../../../source/actions/group/collect.ts';
import {executeGroup} from '../../../source/actions/group/execute.ts';
import type {GroupOutcome, GroupPlan} from '../../../source/actions/group/types.ts';
import {defaultConfig, type Dependencies} from '../../../source/config/types.ts';
import type {HelmExit, HelmRunner} from '../../../source/helm/types.ts';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import {createMemoryBackend, type MemoryBackend} from '../../../source/offline/memory/backend.ts';
import type {Session} from '../../../source/session/types.ts';
import {ok, type Result} from '../../../source/shared/result.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {configMaps, recordOf, type Told} from '../plan/release.ts';
import {bareScenario, drained, worldOf, type Drained} from '../rollback/setup.ts';

export const shopNeeds: Dependencies = new Map([
	['shop/api', ['shop/db', 'shop/cache']],
	['shop/web', ['shop/api']],
	['shop/jobs', ['shop/db']],
]);

export const shopNames = ['web', 'jobs', 'api', 'cache', 'db'] as const;

/** The rollback order: dependencies first. */
export const shopOrder = ['shop/cache', 'shop/db', 'shop/jobs', 'shop/api', 'shop/web'];

/** Builds a record for the named release, with a UID that is unique across releases. */
export const recordFor = (name: string, told: Told): StoredRecord => {
	const {object, payload} = recordOf({
		...told,
		name: `sh.helm.release.v1.${name}.v${told.revision}`,
		labels: {name, ...told.labels},
		body: {name, ...told.body},
	});
	const own = {...object, uid: `${name}-${told.revision}`, resourceVersion: `${name.length}${100 + told.revision}`};
	const {uid, resourceVersion, labels, namespace} = own;
	return {
		object: own,
		payload,
		raw: JSON.stringify({
			apiVersion: 'v1',
			kind: 'Secret',
			metadata: {name: own.name, namespace, uid, resourceVersion, labels},
			type: own.type,
			data: {release: payload},
		}),
	};
};

/** Builds a history whose latest upgrade failed after a successful one. */
export const failing = (name: string): readonly StoredRecord[] => [
	recordFor(name, {revision: 1, status: 'superseded', manifest: configMaps(`${name}-old`)}),
	recordFor(name, {revision: 2, status: 'deployed', manifest: configMaps(name)}),
	recordFor(name, {revision: 3, status: 'failed', manifest: configMaps(name)}),
];

export type GroupWorld = {readonly session: Session; readonly memory: MemoryBackend};

type Options = {
	readonly records?: readonly StoredRecord[];
	readonly dependencies?: Dependencies;
	readonly session?: Partial<Session>;
	/** Releases whose Helm rollback fails for as long as they are in this set. */
	readonly broken?: ReadonlySet<string>;
	/** Called before Helm is run for a release. */
	readonly before?: (name: string, world: GroupWorld) => void;
};

/** Writes a record as Helm does. */
export const writeRecord = ({memory}: GroupWorld, {object, payload}: StoredRecord): void => {
	memory.records.create({
		driver: 'secret',
		namespace: 'shop',
		name: object.name,
		labels: object.labels,
		payload: Buffer.from(payload ?? '', 'base64').toString(),
		manager: 'Helm',
	});
};

/** Writes the record that Helm leaves after a failed rollback. */
const writeFailure = (world: GroupWorld, name: string): void => {
	const revision = world.memory.records.all().filter(({object}) => object.labels['name'] === name).length + 1;
	writeRecord(
		world,
		recordFor(name, {
			revision,
			status: 'failed',
			description: `Rollback "${name}" failed: timed out waiting for the condition`,
		}),
	);
};

/** Creates the cluster with its clock one hour after the first release record. */
export const shopWorld = ({
	records = shopNames.flatMap(name => failing(name)),
	dependencies = shopNeeds,
	session = {},
	broken = new Set(),
	before,
}: Options = {}): GroupWorld => {
	const clock = stoppedClock(0);
	const memory = createMemoryBackend({...bareScenario, records}, {clock, namespace: null, driver: 'secret'});
	const helm: HelmRunner = {
		...memory.helm!,
		async *run(arguments_, signal): AsyncGenerator<string, Result<HelmExit>, void> {
			const name = arguments_[1]!;
			before?.(name, world);
			if (!broken.has(name)) {
				return yield* memory.helm!.run(arguments_, signal);
			}

			writeFailure(world, name);
			yield 'Error: timed out waiting for the condition';
			return ok({exitCode: 1, signal: null, output: '', outputFile: null});
		},
	};
	const world: GroupWorld = {
		memory,
		session: {
			...worldOf([]).session,
			store: memory.store,
			writer: memory.writer,
			cluster: memory.cluster,
			helm,
			clock: memory.clock,
			files: memory.files,
			config: {...defaultConfig, dependencies},
			...session,
		},
	};
	return world;
};

const never = new AbortController().signal;

export const inputOf = (input: Partial<GroupInput> = {}): GroupInput => ({
	request: {kind: 'rollback', to: null},
	releases: shopNames.map(name => ({namespace: null, name, to: null})),
	withDependents: false,
	chosen: new Map(),
	acknowledge: [],
	...input,
});

export const rehearseAll = async (
	{session}: GroupWorld,
	input: Partial<GroupInput> = {},
): Promise<Drained<GroupPlan>> => drained(planGroup(session, inputOf(input), never));

/** Plans a group action and throws if planning fails. */
export const groupOf = async (world: GroupWorld, input: Partial<GroupInput> = {}): Promise<GroupPlan> => {
	const {result} = await rehearseAll(world, input);
	if (!result.ok) {
		throw new Error(`${result.problem.code}: ${result.problem.message}`);
	}

	return result.value;
};

export const runAll = async (
	{session}: GroupWorld,
	plan: GroupPlan,
	signal: AbortSignal = never,
): Promise<Drained<GroupOutcome>> => drained(executeGroup(session, {plan}, signal));

/** Returns the last reported state of each release. */
export const statesOf = ({partials}: Drained<GroupOutcome>): Readonly<Record<string, string>> =>
	Object.fromEntries(partials.at(-1)!.members.map(({release, state}) => [release, state]));

/** Returns the latest revision of a release as `REVISION STATUS`, read from its labels. */
export const newestOf = ({memory}: GroupWorld, name: string): string =>
	memory.records
		.all()
		.filter(({object}) => object.labels['name'] === name)
		.map(({object}) => `${object.labels['version'] ?? ''} ${object.labels['status'] ?? ''}`)
		.toSorted()
		.at(-1)!;
