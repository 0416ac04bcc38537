/** An in-memory cluster with one release and a session, for testing actions. */
import {Buffer} from 'node:buffer';
import {compareRollbackManifests, planRollbackResources} from '../../../source/actions/apply/objects.ts';
import type {RollbackOutcome} from '../../../source/actions/execute/helm-outcome.ts';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import type {ApplyFacts} from '../../../source/actions/preflight/apply-facts.ts';
import {executeRollback} from '../../../source/actions/rollback/action.ts';
import {planRollback, type RollbackInput} from '../../../source/actions/rollback/collect.ts';
import {assembleRollbackPlan} from '../../../source/actions/rollback/plan.ts';
import {defaultConfig} from '../../../source/config/types.ts';
import {createMemoryBackend, type MemoryBackend} from '../../../source/offline/memory/backend.ts';
import type {Scenario, ScenarioLog} from '../../../source/offline/scenario.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';
import type {Session} from '../../../source/session/types.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import type {AsyncTask} from '../../../source/shared/progress.ts';
import type {Result} from '../../../source/shared/result.ts';
import {stoppedClock, type StoppedClock} from '../../support/contracts/stopped-clock.ts';
import {buildRevisionRecord, firstDeployedMs, kinds, type RevisionSpec} from '../plan/release.ts';

export type ActionFixture = {readonly session: Session; readonly memory: MemoryBackend; readonly clock: StoppedClock};

type LiveResourceSpec = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly name: string;
	readonly metadata?: Readonly<Record<string, JsonValue>>;
	readonly rest?: Readonly<Record<string, JsonValue>>;
};

type Options = {
	readonly live?: readonly LiveResourceSpec[];
	readonly logs?: readonly ScenarioLog[];
	readonly helmVersion?: string | null;
	readonly session?: Partial<Session>;
};

/** An empty cluster with Helm 4.3.1, one hour after the first release record. */
export const emptyScenario: Scenario = {
	name: 'test',
	serverTime: firstDeployedMs + 3_600_000,
	context: 'kind',
	server: 'https://127.0.0.1:6443',
	namespace: 'shop',
	clusterUid: 'cluster-uid',
	helmVersion: 'v4.3.1',
	kubernetesVersion: 'v1.37.2',
	kinds: kinds.map(kind => ({...kind, plural: `${kind.kind.toLowerCase()}s`})),
	listed: [],
	logs: [],
	records: [],
	objects: [],
};

/** Creates an in-memory cluster with the given revisions and live resources. */
export const createActionFixture = (
	spec: readonly RevisionSpec[],
	{live = [], logs = [], helmVersion = 'v4.3.1', session = {}}: Options = {},
): ActionFixture => {
	const clock = stoppedClock(0);
	const memory = createMemoryBackend(
		{
			...emptyScenario,
			helmVersion,
			logs,
			records: spec.map(item => buildRevisionRecord(item)),
			objects: live.map(({apiVersion, kind, name, metadata = {}, rest = {}}) => ({
				apiVersion,
				kind,
				namespace: 'shop',
				name,
				value: {apiVersion, kind, metadata: {name, namespace: 'shop', ...metadata}, ...rest},
			})),
		},
		{clock, namespace: null, driver: 'secret'},
	);
	return {
		memory,
		clock,
		session: {
			backend: 'cluster',
			location: {
				context: 'kind',
				server: 'https://127.0.0.1:6443',
				namespace: 'shop',
				allNamespaces: true,
				mark: null,
				helmFlags: [],
			},
			driver: 'secret',
			store: memory.store,
			writer: memory.writer,
			objects: memory.objects,
			cluster: memory.cluster,
			helm: memory.helm,
			clock: memory.clock,
			files: memory.files,
			redactor: createRedactor(new TextEncoder().encode('tests')),
			cache: new Map(),
			config: defaultConfig,
			connectionFlags: ['--context=kind'],
			readOnly: false,
			staleAfter: 900,
			watchFor: null,
			clientDead: null,
			maxDecodedBytes: 1_000_000,
			...session,
		},
	};
};

export type TaskRun<T> = {
	readonly result: Result<T>;
	readonly partials: readonly T[];
	readonly progress: readonly string[];
};

/** Runs a task to completion and passes each partial result to the callback. */
export const recordTaskRun = async <T>(steps: AsyncTask<T>, seen?: (value: T) => void): Promise<TaskRun<T>> => {
	const partials: T[] = [];
	const progress: string[] = [];
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			return {result: step.value, partials, progress};
		}

		if (step.value.kind === 'progress') {
			progress.push(step.value.what);
			continue;
		}

		partials.push(step.value.value);
		seen?.(step.value.value);
	}
};

const neverAborted = new AbortController().signal;

export const tryPlanRollback = async (
	{session}: ActionFixture,
	input: Partial<RollbackInput> = {},
	signal: AbortSignal = neverAborted,
): Promise<TaskRun<RollbackPlan>> =>
	recordTaskRun(
		planRollback(session, {namespace: null, name: 'web', to: null, acknowledge: [], flags: {}, ...input}, signal),
	);

/** Plans a rollback and throws if planning fails. */
export const getRollbackPlan = async (
	fixture: ActionFixture,
	input: Partial<RollbackInput> = {},
): Promise<RollbackPlan> => {
	const {result} = await tryPlanRollback(fixture, input);
	if (!result.ok) {
		throw new Error(`${result.problem.code}: ${result.problem.message}`);
	}

	return result.value;
};

type RunOptions = {readonly signal?: AbortSignal; readonly seen?: (value: RollbackOutcome) => void};

export const runRollbackPlan = async (
	{session}: ActionFixture,
	plan: RollbackPlan,
	{signal = neverAborted, seen}: RunOptions = {},
): Promise<TaskRun<RollbackOutcome>> => recordTaskRun(executeRollback(session, {plan}, signal), seen);

/** Creates or replaces a release record as another client would. */
export const writeAs = ({memory}: ActionFixture, manager: string, spec: RevisionSpec): void => {
	const {object, payload} = buildRevisionRecord(spec);
	const write = {
		driver: 'secret' as const,
		namespace: 'shop',
		name: object.name,
		labels: object.labels,
		payload: Buffer.from(payload ?? '', 'base64').toString(),
		manager,
	};
	const exists = memory.records.get(object) !== null;
	const written = exists ? memory.records.replace(write) : memory.records.create(write);
	if (!written.ok) {
		throw new Error(`Not written: ${object.name}`);
	}
};

/** Returns each record as `REVISION STATUS`, read from its labels. */
export const listRevisionStatuses = ({memory}: ActionFixture): readonly string[] =>
	memory.records
		.all()
		.map(({object}) => `${object.labels['version'] ?? ''} ${object.labels['status'] ?? ''}`)
		.toSorted();

/** Plans from facts alone, without dry runs. */
export function buildRollbackPlan(facts: ApplyFacts): RollbackPlan {
	const changes = compareRollbackManifests(facts);
	return assembleRollbackPlan(facts, changes, planRollbackResources(facts, changes));
}
