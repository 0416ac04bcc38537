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
import {buildRevisionRecord, configMaps, type RevisionSpec} from '../plan/release.ts';
import {createActionFixture, emptyScenario, recordTaskRun, type TaskRun} from '../rollback/setup.ts';

const shopDependencies: Dependencies = new Map([
	['shop/api', ['shop/db', 'shop/cache']],
	['shop/web', ['shop/api']],
	['shop/jobs', ['shop/db']],
]);

export const shopNames = ['web', 'jobs', 'api', 'cache', 'db'] as const;

/** The rollback order: dependencies first. */
export const shopOrder = ['shop/cache', 'shop/db', 'shop/jobs', 'shop/api', 'shop/web'];

/** Builds a record for the named release, with a UID that is unique across releases. */
export const buildNamedRecord = (name: string, spec: RevisionSpec): StoredRecord => {
	const {object, payload} = buildRevisionRecord({
		...spec,
		name: `sh.helm.release.v1.${name}.v${spec.revision}`,
		labels: {name, ...spec.labels},
		body: {name, ...spec.body},
	});
	const own = {...object, uid: `${name}-${spec.revision}`, resourceVersion: `${name.length}${100 + spec.revision}`};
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
export const buildFailedUpgrade = (name: string): readonly StoredRecord[] => [
	buildNamedRecord(name, {revision: 1, status: 'superseded', manifest: configMaps(`${name}-old`)}),
	buildNamedRecord(name, {revision: 2, status: 'deployed', manifest: configMaps(name)}),
	buildNamedRecord(name, {revision: 3, status: 'failed', manifest: configMaps(name)}),
];

export type GroupFixture = {readonly session: Session; readonly memory: MemoryBackend};

type Options = {
	readonly records?: readonly StoredRecord[];
	readonly dependencies?: Dependencies;
	readonly session?: Partial<Session>;
	/** Releases whose Helm rollback fails for as long as they are in this set. */
	readonly broken?: ReadonlySet<string>;
	/** Called before Helm is run for a release. */
	readonly before?: (name: string, fixture: GroupFixture) => void;
};

/** Writes a record as Helm does. */
export const writeRecord = ({memory}: GroupFixture, {object, payload}: StoredRecord): void => {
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
const writeFailure = (fixture: GroupFixture, name: string): void => {
	const revision = fixture.memory.records.all().filter(({object}) => object.labels['name'] === name).length + 1;
	writeRecord(
		fixture,
		buildNamedRecord(name, {
			revision,
			status: 'failed',
			description: `Rollback "${name}" failed: timed out waiting for the condition`,
		}),
	);
};

/** Creates the cluster with its clock one hour after the first release record. */
export const createGroupFixture = ({
	records = shopNames.flatMap(name => buildFailedUpgrade(name)),
	dependencies = shopDependencies,
	session = {},
	broken = new Set(),
	before,
}: Options = {}): GroupFixture => {
	const clock = stoppedClock(0);
	const memory = createMemoryBackend({...emptyScenario, records}, {clock, namespace: null, driver: 'secret'});
	const helm: HelmRunner = {
		...memory.helm!,
		async *run(arguments_, signal): AsyncGenerator<string, Result<HelmExit>, void> {
			const name = arguments_[1]!;
			before?.(name, fixture);
			if (!broken.has(name)) {
				return yield* memory.helm!.run(arguments_, signal);
			}

			writeFailure(fixture, name);
			yield 'Error: timed out waiting for the condition';
			return ok({exitCode: 1, signal: null, output: '', outputFile: null});
		},
	};
	const fixture: GroupFixture = {
		memory,
		session: {
			...createActionFixture([]).session,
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
	return fixture;
};

const neverAborted = new AbortController().signal;

const buildGroupInput = (input: Partial<GroupInput> = {}): GroupInput => ({
	request: {kind: 'rollback', to: null},
	releases: shopNames.map(name => ({namespace: null, name, to: null})),
	withDependents: false,
	chosen: new Map(),
	acknowledge: [],
	...input,
});

export const tryPlanGroup = async (
	{session}: GroupFixture,
	input: Partial<GroupInput> = {},
): Promise<TaskRun<GroupPlan>> => recordTaskRun(planGroup(session, buildGroupInput(input), neverAborted));

/** Plans a group action and throws if planning fails. */
export const getGroupPlan = async (fixture: GroupFixture, input: Partial<GroupInput> = {}): Promise<GroupPlan> => {
	const {result} = await tryPlanGroup(fixture, input);
	if (!result.ok) {
		throw new Error(`${result.problem.code}: ${result.problem.message}`);
	}

	return result.value;
};

export const runGroupPlan = async (
	{session}: GroupFixture,
	plan: GroupPlan,
	signal: AbortSignal = neverAborted,
): Promise<TaskRun<GroupOutcome>> => recordTaskRun(executeGroup(session, {plan}, signal));

/** Returns the last reported state of each release. */
export const getMemberStates = ({partials}: TaskRun<GroupOutcome>): Readonly<Record<string, string>> =>
	Object.fromEntries(partials.at(-1)!.members.map(({release, state}) => [release, state]));

/** Returns the latest revision of a release as `REVISION STATUS`, read from its labels. */
export const getLatestStatus = ({memory}: GroupFixture, name: string): string =>
	memory.records
		.all()
		.filter(({object}) => object.labels['name'] === name)
		.map(({object}) => `${object.labels['version'] ?? ''} ${object.labels['status'] ?? ''}`)
		.toSorted()
		.at(-1)!;
