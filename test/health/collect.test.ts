import {describe, expect, it} from 'vitest';
import {inspectHealth, type HealthInspection, type HealthTarget} from '../../source/health/collect.ts';
import {scaleUpEventSelector} from '../../source/health/events.ts';
import type {Cluster, ListQuery, LogQuery} from '../../source/kubernetes/types.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {Redactor} from '../../source/redact/types.ts';
import {getObjectField, getStringField, type ApiObject} from '../../source/shared/json.ts';
import {fail, ok, type AppError, type Result} from '../../source/shared/result.ts';
import {drain} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';
import {
	at,
	deployment,
	event,
	liveResource,
	oneHourLater,
	ownedBy,
	pod,
	rollingDeployment,
	terminated,
	waiting,
	type JsonObject,
} from './build.ts';

type ClusterState = {
	readonly objects?: readonly JsonObject[];
	readonly refuse?: (query: ListQuery) => AppError | null;
	readonly log?: (query: LogQuery) => Result<readonly string[] | null>;
	readonly onList?: () => void;
};

type RecordedCalls = {readonly lists: string[]; readonly logs: LogQuery[]; most: number};

const unused = async (): Promise<never> => {
	throw new Error('Unexpected call');
};

const metadata = (object: ApiObject): ApiObject => getObjectField(object, 'metadata');

const createFakeCluster = ({objects = [], refuse, log, onList}: ClusterState, calls: RecordedCalls): Cluster => {
	let running = 0;
	return {
		identity: unused,
		discover: unused,
		read: unused,
		dryRunApply: unused,
		checkAccess: unused,
		whoAmI: unused,
		async list(query) {
			calls.lists.push(
				[query.kind, query.namespace, query.fieldSelector].filter(part => part !== null).join(' '),
			);
			running++;
			calls.most = Math.max(calls.most, running);
			await new Promise(resolve => {
				setImmediate(resolve);
			});
			running--;
			onList?.();
			const problem = refuse?.(query) ?? null;
			return problem === null
				? ok(
						objects.filter(
							object =>
								getStringField(object, 'apiVersion') === query.apiVersion &&
								getStringField(object, 'kind') === query.kind &&
								(query.namespace === null ||
									getStringField(metadata(object), 'namespace') === query.namespace),
						),
					)
				: {ok: false, problem};
		},
		async log(query) {
			calls.logs.push(query);
			return log?.(query) ?? ok(null);
		},
	};
};

const target = (
	object: JsonObject,
	address = `${getStringField(object, 'kind') ?? ''}/${getStringField(metadata(object), 'name') ?? ''}`,
): HealthTarget => ({
	address,
	apiVersion: getStringField(object, 'apiVersion') ?? '',
	kind: getStringField(object, 'kind') ?? '',
	namespace: getStringField(metadata(object), 'namespace'),
	name: getStringField(metadata(object), 'name') ?? '',
	live: object,
});

type Inspected = HealthInspection & RecordedCalls & {readonly redactor: Redactor; readonly steps: readonly string[]};

const inspect = async (
	targets: readonly HealthTarget[],
	clusterState: ClusterState | null,
	signal = new AbortController().signal,
): Promise<Result<Inspected>> => {
	const calls: RecordedCalls = {lists: [], logs: [], most: 0};
	const redactor = createRedactor(new Uint8Array(32));
	const session = {
		cluster: clusterState === null ? null : createFakeCluster(clusterState, calls),
		redactor,
		clock: {now: () => oneHourLater, sleep: unused},
	};
	const {steps, result} = await drain(inspectHealth(session, targets, signal));
	return result.ok
		? ok({
				...result.value,
				...calls,
				redactor,
				steps: steps.map(step => (step.kind === 'progress' ? step.what : 'partial')),
			})
		: result;
};

const inspectOrThrow = async (
	targets: readonly HealthTarget[],
	clusterState: ClusterState | null = {},
): Promise<Inspected> => {
	const result = await inspect(targets, clusterState);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value;
};

const replicaSet = liveResource('apps/v1', 'ReplicaSet', {
	name: 'web-new',
	uid: 'uid-set',
	annotations: {'deployment.kubernetes.io/revision': '1'},
	...ownedBy('Deployment', 'web', 'uid-Deployment'),
});
const crashing = (name: string, owner = 'uid-set'): JsonObject =>
	pod({
		containers: [
			{
				state: waiting('CrashLoopBackOff'),
				lastState: terminated(1),
				restarts: 5,
				spec: {env: [{name: 'DB_PASSWORD', value: 'pod-Secret-77'}]},
			},
		],
		metadata: {name, uid: `uid-${name}`, ...ownedBy('ReplicaSet', 'web-new', owner)},
	});
const clusterState: ClusterState = {
	objects: [replicaSet, crashing('web-new-bn6g9'), crashing('web-new-x2k4q')],
	log: () => ok(['starting', 'password=log-Secret-88', 'cannot connect']),
};
const forbidden =
	(...kinds: readonly string[]): ClusterState['refuse'] =>
	({kind}) =>
		kinds.includes(kind) ? fail('forbidden', `Cannot list ${kind}.`).problem : null;

describe('inspectHealth', () => {
	it('collects the pods, warning events and recent logs of a resource', async () => {
		const backOff = event('BackOff', 'Back-off restarting failed container', {
			about: {name: 'web-new-bn6g9', uid: 'uid-web-new-bn6g9'},
			lastTimestamp: at(90),
		});
		const {health, readErrors, logs} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			objects: [...clusterState.objects!, backOff],
		});
		expect(health.get('Deployment/web')).toEqual({
			status: 'failed',
			headline: wording('0 of 2'),
			reason: wording('web-new-bn6g9', 'CrashLoopBackOff'),
			pods: [
				expect.objectContaining({name: 'web-new-bn6g9', previous: true}),
				expect.objectContaining({name: 'web-new-x2k4q'}),
			],
			podCount: 2,
			events: [
				{
					object: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-new-bn6g9'},
					reason: 'BackOff',
					message: 'Back-off restarting failed container',
					count: 1,
					time: at(90),
				},
			],
			log: ['starting', 'password=log-Secret-88', 'cannot connect'],
			logOf: {namespace: 'shop', pod: 'web-new-bn6g9', container: 'web', previous: true},
		});
		expect(readErrors).toEqual([]);
		expect(logs).toMatchObject(
			[true, false].map(previous => ({
				pod: 'web-new-bn6g9',
				container: 'web',
				previous,
				lines: 300,
				bytes: 65_536,
			})),
		);
	});

	it('lists only the required kinds, once per namespace', async () => {
		const elsewhere = liveResource('v1', 'ConfigMap', {namespace: 'other'});
		const pvc = liveResource('v1', 'PersistentVolumeClaim', {
			name: 'data',
			namespace: 'data',
			status: {phase: 'Pending'},
		});
		const targets = [
			target(deployment()),
			target(deployment(), 'again'),
			target(liveResource('v1', 'Service')),
			target(elsewhere),
			target(pvc),
			target(liveResource('batch/v1', 'CronJob', {namespace: 'jobs'})),
			target(liveResource('v1', 'Namespace', {namespace: null})),
		];
		const {lists, most: maxConcurrent, steps} = await inspectOrThrow(targets);
		expect(lists.toSorted()).toEqual([
			'Event data type=Warning',
			`Event jobs ${scaleUpEventSelector}`,
			'Event jobs type=Warning',
			'Event other type=Warning',
			`Event shop ${scaleUpEventSelector}`,
			'Event shop type=Warning',
			'Job jobs',
			'Pod data',
			'Pod jobs',
			'Pod shop',
			'ReplicaSet shop',
			'StorageClass',
		]);
		expect(maxConcurrent).toBe(12);
		expect(steps.at(-1)).toBe('reading logs');
	});

	it('uses the namespace from the live resource', async () => {
		const {lists, health} = await inspectOrThrow([{...target(rollingDeployment), namespace: null}], clusterState);
		expect(lists).toContain('Pod shop');
		expect(health.get('Deployment/web')).toMatchObject({status: 'failed', podCount: 2});
	});

	it('reads logs from at most three pods, least healthy first', async () => {
		const many = ['a', 'b', 'c', 'd'].map(name =>
			liveResource('apps/v1', 'StatefulSet', {
				name,
				uid: `uid-${name}`,
				spec: {replicas: 1},
				status: {observedGeneration: 1, replicas: 1},
			}),
		);
		const pods = many.map((object, index) =>
			pod({
				containers: [
					index === 0 ? {} : {state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 3},
				],
				metadata: {
					name: `${getStringField(metadata(object), 'name') ?? ''}-0`,
					uid: `uid-pod-${index}`,
					...ownedBy(
						'StatefulSet',
						getStringField(metadata(object), 'name') ?? '',
						getStringField(metadata(object), 'uid') ?? '',
					),
				},
			}),
		);
		const {logs} = await inspectOrThrow(
			many.map(object => target(object)),
			{objects: pods},
		);
		expect(logs.filter(({previous}) => previous).map(({pod: name}) => name)).toEqual(['b-0', 'c-0', 'd-0']);
	});

	it('reads no logs for a completed Job', async () => {
		const job = liveResource('batch/v1', 'Job', {
			status: {succeeded: 1, conditions: [{type: 'Complete', status: 'True'}]},
		});
		const failedOnce = pod({
			phase: 'Failed',
			containers: [{state: terminated(1)}],
			metadata: ownedBy('Job', 'web', 'uid-Job'),
		});
		const {logs, health} = await inspectOrThrow([target(job)], {objects: [failedOnce]});
		expect(health.get('Job/web')).toMatchObject({status: 'ready', podCount: 1});
		expect(logs).toEqual([]);
	});

	it('falls back to current logs when previous logs are gone', async () => {
		const {health, logs} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			log: ({previous}) => ok(previous ? null : ['again']),
		});
		expect(logs.map(({previous}) => previous)).toEqual([true, false]);
		expect(health.get('Deployment/web')).toMatchObject({log: ['again'], logOf: {previous: false}});
	});

	it.each([
		[1, true],
		[2, false],
	])('beside a last run without an error, uses a run that exited with code %i: %s', async (exitCode, previous) => {
		const exited = pod({
			containers: [{state: terminated(1), lastState: terminated(exitCode), restarts: 5}],
			metadata: ownedBy('ReplicaSet', 'web-new', 'uid-set'),
		});
		const {health} = await inspectOrThrow([target(rollingDeployment)], {
			objects: [replicaSet, exited],
			log: query => ok(query.previous ? ['starting', 'cannot connect'] : ['starting']),
		});
		expect(health.get('Deployment/web')).toMatchObject({logOf: {previous}});
	});

	it.each([
		[[], 'no such queue'],
		[['starting'], 'starting'],
	])('for a restarted, unready container that has logged %j, uses "%s"', async (current, line) => {
		const restarted = pod({
			containers: [{lastState: terminated(1), restarts: 1}],
			metadata: ownedBy('ReplicaSet', 'web-new', 'uid-set'),
		});
		const {health} = await inspectOrThrow([target(rollingDeployment)], {
			objects: [replicaSet, restarted],
			log: query => ok(query.previous ? ['no such queue'] : current),
		});
		expect(health.get('Deployment/web')).toMatchObject({log: [line]});
	});

	it('does not report an empty log as an error', async () => {
		const {health, readErrors} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			log: () => ok([]),
		});
		expect(health.get('Deployment/web')).toMatchObject({log: [], logOf: null});
		expect(readErrors).toEqual([]);
	});
});

describe('read errors', () => {
	it('reports missing permissions and still evaluates the resource', async () => {
		const {health, readErrors} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			refuse: forbidden('Pod', 'ReplicaSet', 'Event'),
		});
		expect(health.get('Deployment/web')).toEqual({
			status: 'progressing',
			reason: wording(),
			pods: [],
			podCount: null,
			events: [],
			log: [],
			logOf: null,
		});
		expect(readErrors).toEqual([
			{what: wording(), verb: 'list pods'},
			{what: wording('ReplicaSets', 'replicasets.apps'), verb: 'list replicasets.apps'},
			{what: wording(), verb: 'list events'},
		]);
	});

	it('finds pods by selector when ReplicaSets are forbidden', async () => {
		const labelled = pod({
			containers: [{state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 5}],
			metadata: ownedBy('ReplicaSet', 'web-new', 'uid-set'),
		});
		const {health} = await inspectOrThrow([target(rollingDeployment)], {
			objects: [labelled],
			refuse: forbidden('ReplicaSet'),
		});
		expect(health.get('Deployment/web')).toMatchObject({status: 'failed', podCount: 1});
	});

	it('reports unavailable logs', async () => {
		const {readErrors} = await inspectOrThrow([target(rollingDeployment)], {...clusterState, log: () => ok(null)});
		expect(readErrors).toEqual([{what: wording('shop/web-new-bn6g9'), verb: null}]);
	});

	it('reports forbidden logs', async () => {
		const {health, readErrors} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			log: () => fail('forbidden', 'no'),
		});
		expect(health.get('Deployment/web')).toMatchObject({status: 'failed', log: []});
		expect(readErrors).toEqual([{what: wording('shop/web-new-bn6g9', 'pods/log'), verb: 'get pods/log'}]);
	});

	it('keeps the original message for errors unrelated to RBAC', async () => {
		const {readErrors} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			refuse: ({kind}) => (kind === 'Pod' ? fail('timed-out', 'No answer within 10 s.').problem : null),
		});
		expect(readErrors).toEqual([{what: wording('10'), verb: null}]);
	});

	it('reports kinds that are absent from a folder', async () => {
		const {health, readErrors, lists} = await inspectOrThrow([target(deployment())], {
			refuse: ({kind}) => fail('not-found', `The folder holds no ${kind}.`).problem,
			log: () => fail('not-found', 'A folder holds no logs.'),
		});
		expect(health.get('Deployment/web')).toMatchObject({status: 'ready', reason: wording(), podCount: null});
		expect(readErrors.map(({what}) => what)).toMatchInlineSnapshot(`
			[
			  "pods in shop: The folder holds no Pod",
			  "ReplicaSets (needed to find Deployment pods) in shop: The folder holds no ReplicaSet",
			  "warning events in shop: The folder holds no Event",
			]
		`);
		expect(lists.filter(list => list.endsWith('type=Warning'))).toHaveLength(2);
	});

	it('reports a missing cluster connection', async () => {
		const {health, readErrors} = await inspectOrThrow([target(rollingDeployment)], null);
		expect(health.get('Deployment/web')).toMatchObject({status: 'progressing', podCount: null});
		expect(readErrors).toEqual([{what: wording(), verb: null}]);
	});

	it('reports unknown health for a missing resource', async () => {
		const {health} = await inspectOrThrow([{...target(deployment()), live: null}]);
		expect(health.get('Deployment/web')).toMatchObject({status: 'unknown', reason: wording()});
	});

	it('reports that events were truncated at 5000', async () => {
		const many = Array.from({length: 5000}, (_, index) =>
			event('Odd', `number ${index}`, {about: {name: 'unlike'}}),
		);
		const {readErrors} = await inspectOrThrow([target(liveResource('v1', 'Service'))], {objects: many});
		expect(readErrors).toEqual([{what: wording('5000'), verb: null}]);
	});

	it('stops when aborted', async () => {
		const controller = new AbortController();
		const result = await inspect(
			[target(rollingDeployment)],
			{
				...clusterState,
				onList() {
					controller.abort();
				},
			},
			controller.signal,
		);
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});

describe('redaction', () => {
	it('redacts secrets found in pods, events and logs but keeps pod names', async () => {
		const warning = event('Odd', 'login with token=event-Secret-99 refused', {
			about: {name: 'web-new-bn6g9', uid: 'uid-web-new-bn6g9'},
		});
		const {redactor} = await inspectOrThrow([target(rollingDeployment)], {
			...clusterState,
			objects: [...clusterState.objects!, warning],
		});
		for (const secret of ['pod-Secret-77', 'log-Secret-88', 'event-Secret-99']) {
			expect(redactor.text(`once more: ${secret}`)).toBe(`once more: ${redactor.fingerprint(secret)}`);
		}

		expect(redactor.text('pod web-new-bn6g9 of web-new')).toBe('pod web-new-bn6g9 of web-new');
	});

	it('redacts secrets from the spec when a condition repeats them', async () => {
		const widget = liveResource('example.test/v1', 'Widget', {
			spec: {password: 'spec-Secret-66'},
			status: {
				conditions: [{type: 'Ready', status: 'False', reason: 'Refused', message: 'spec-Secret-66 is wrong'}],
			},
		});
		const {health, redactor} = await inspectOrThrow([target(widget)]);
		expect(health.get('Widget/web')).toMatchObject({reason: wording('spec-Secret-66')});
		expect(redactor.text(health.get('Widget/web')?.reason ?? '')).toEqual(wording());
	});
});
