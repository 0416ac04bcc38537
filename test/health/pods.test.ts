import {describe, expect, it} from 'vitest';
import {parseWarningEvents} from '../../source/health/events.ts';
import {evaluatePod, type EvaluatedPod} from '../../source/health/pods.ts';
import {wording} from '../support/wording.ts';
import {
	at,
	condition,
	event,
	oneHourLater,
	pod,
	terminated,
	waiting,
	type ContainerInput,
	type JsonObject,
	type PodInput,
} from './build.ts';

const evaluate = (
	input: PodInput,
	events: readonly JsonObject[] = [],
	now: number | null = oneHourLater,
): EvaluatedPod => evaluatePod(pod(input), parseWarningEvents(events), now);

type TestCase = readonly [
	what: string,
	input: PodInput,
	events: readonly JsonObject[],
	expected: Partial<EvaluatedPod>,
];

const check = (
	_what: string,
	input: PodInput,
	events: readonly JsonObject[],
	expected: Partial<EvaluatedPod>,
): void => {
	expect(evaluate(input, events)).toMatchObject(expected);
};

const crash = (lastState: JsonObject, rest: ContainerInput = {}): PodInput => ({
	containers: [
		{
			state: waiting(
				'CrashLoopBackOff',
				'back-off 2m40s restarting failed container=web pod=web-1_shop(uid-Pod)',
			),
			lastState,
			restarts: 5,
			...rest,
		},
	],
});
const pending = (state: JsonObject, rest: ContainerInput = {}): PodInput => ({
	phase: 'Pending',
	containers: [{state, ...rest}],
});
const running = (rest: ContainerInput): PodInput => ({containers: [rest]});

describe('CrashLoopBackOff', () => {
	it.each<TestCase>([
		[
			'reports the last exit code',
			crash(terminated(1)),
			[],
			{
				status: 'failed',
				isDefinite: false,
				container: 'web',
				started: true,
				previous: true,
				restarts: 5,
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 1 after 3 s',
			},
		],
		[
			'reports OOMKilled with the memory limit',
			crash(terminated(137, {reason: 'OOMKilled'}), {spec: {resources: {limits: {memory: '64Mi'}}}}),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run was killed after 3 s for using more memory than its limit of 64Mi (OOMKilled, exit code 137)',
			},
		],
		[
			'reports OOMKilled without a memory limit',
			crash(terminated(137, {reason: 'OOMKilled'})),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run was killed after 3 s for using more memory than allowed (OOMKilled, exit code 137)',
			},
		],
		[
			'reports the terminating signal',
			crash(terminated(0, {reason: 'Error', signal: 9})),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with signal 9 after 3 s',
			},
		],
		[
			'derives the signal from the exit code',
			crash(terminated(139)),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 139 (SIGSEGV) after 3 s',
			},
		],
		[
			'reports a missing executable',
			crash(
				terminated(127, {
					reason: 'ContainerCannotRun',
					message: 'exec: "serve": executable file not found in $PATH',
				}),
			),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 127 (command not found, ContainerCannotRun) after 3 s: exec: "serve": executable file not found in $PATH',
			},
		],
		[
			'includes the last line of the termination message',
			crash(terminated(2, {message: 'starting\nconfig: no such key "url"\n'})),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 2 after 3 s: config: no such key "url"',
			},
		],
		[
			'reports a container that keeps exiting with code 0',
			crash(terminated(0)),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 0 after 3 s',
			},
		],
		[
			'omits the duration when the container never started',
			crash(
				terminated(128, {
					reason: 'StartError',
					startedAt: '1970-01-01T00:00:00Z',
					message: 'exec: no such file',
				}),
			),
			[],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 128 (StartError): exec: no such file',
			},
		],
		[
			'omits the duration when timestamps are missing',
			crash({terminated: {exitCode: 1}}),
			[],
			{reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 1'},
		],
		[
			'handles a missing lastState',
			crash({}, {restarts: 1}),
			[],
			{started: true, previous: false, reason: 'container web is in CrashLoopBackOff (1 restart)'},
		],
		[
			'includes the liveness probe failure',
			crash(terminated(137)),
			[
				event('Unhealthy', 'Liveness probe failed: Get "http://10.1.0.9:8080/healthz": connection refused', {
					about: {fieldPath: 'spec.containers{web}'},
				}),
			],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 137 (SIGKILL) after 3 s; liveness probe failed: Get "http://10.1.0.9:8080/healthz": connection refused',
			},
		],
		[
			"ignores another container's probe failure",
			crash(terminated(1)),
			[event('Unhealthy', 'Liveness probe failed: timeout', {about: {fieldPath: 'spec.containers{proxy}'}})],
			{
				reason: 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 1 after 3 s',
			},
		],
	])('%s', check);

	it('detects a crash loop between back-offs', () => {
		expect(evaluate(running({state: terminated(1), restarts: 2}))).toMatchObject({
			status: 'failed',
			started: true,
			previous: false,
			reason: wording(),
		});
		expect(
			evaluate(running({state: {running: {startedAt: at(3598)}}, lastState: terminated(1), restarts: 4})),
		).toMatchObject({status: 'failed', previous: true, reason: wording()});
		expect(evaluate(running({lastState: terminated(1), restarts: 1}))).toMatchObject({
			status: 'progressing',
			previous: false,
			reason: wording(),
		});
	});

	it('mentions restarts for an hour after recovery', () => {
		const recovered = running({ready: true, restarts: 4, lastState: terminated(1)});
		expect(evaluate(recovered, [], Date.parse(at(1800)))).toMatchObject({
			status: 'ready',
			ready: true,
			previous: true,
			container: 'web',
			reason: wording(),
		});
		expect(evaluate(recovered, [], Date.parse(at(7200)))).toMatchObject({
			status: 'ready',
			reason: null,
			container: null,
			restarts: 4,
		});
		expect(evaluate(recovered, [], null)).toMatchObject({status: 'ready', reason: null});
	});
});

describe('image pull errors', () => {
	const image = 'container web cannot pull image registry.example.test/web:1.8.0';
	const pulled = (message: string): JsonObject =>
		event('Failed', message, {about: {fieldPath: 'spec.containers{web}'}});

	it.each<TestCase>([
		[
			'reads the cause from the container status on newer kubelets',
			pending(
				waiting(
					'ImagePullBackOff',
					'Back-off pulling image "registry.example.test/web:1.8.0": ErrImagePull: failed to resolve reference: not found',
				),
			),
			[],
			{
				status: 'failed',
				isDefinite: false,
				container: 'web',
				started: false,
				reason: `${image}: failed to resolve reference: not found`,
			},
		],
		[
			'reads the cause from an event on older kubelets',
			pending(waiting('ImagePullBackOff', 'Back-off pulling image "registry.example.test/web:1.8.0"')),
			[
				event('Failed', 'Error: ImagePullBackOff', {lastTimestamp: at(70)}),
				pulled(
					'Failed to pull image "registry.example.test/web:1.8.0": rpc error: code = Unknown desc = unauthorized',
				),
			],
			{reason: `${image}: rpc error: code = Unknown desc = unauthorized`},
		],
		[
			'names the image when no cause is available',
			pending(waiting('ImagePullBackOff', 'Back-off pulling image')),
			[],
			{reason: image},
		],
		[
			'reports ErrImagePull',
			pending(waiting('ErrImagePull', 'rpc error: code = NotFound desc = no such tag')),
			[],
			{status: 'failed', isDefinite: false, reason: `${image}: rpc error: code = NotFound desc = no such tag`},
		],
		[
			'treats InvalidImageName as permanent',
			pending(
				waiting(
					'InvalidImageName',
					'Failed to apply default image tag "Web:": couldn\'t parse image name "Web:": invalid reference format',
				),
				{spec: {image: 'Web:'}},
			),
			[],
			{
				status: 'failed',
				isDefinite: true,
				reason: 'container web cannot pull image Web:: couldn\'t parse image name "Web:": invalid reference format',
			},
		],
		[
			'treats ErrImageNeverPull as permanent',
			pending(waiting('ErrImageNeverPull', 'Container image "web" is not present with pull policy of Never')),
			[],
			{
				status: 'failed',
				isDefinite: true,
				reason: `${image}: Container image "web" is not present with pull policy of Never`,
			},
		],
		[
			'selects previous logs if the container ran before',
			pending(waiting('ErrImagePull', 'not found'), {lastState: terminated(1), restarts: 1}),
			[],
			{started: true, previous: true},
		],
	])('%s', check);
});

describe('containers that have not started', () => {
	it.each<TestCase>([
		[
			'a missing Secret',
			pending(waiting('CreateContainerConfigError', 'secret "api-auth" not found')),
			[],
			{
				status: 'failed',
				isDefinite: true,
				started: false,
				reason: 'container web cannot be started (CreateContainerConfigError): secret "api-auth" not found',
			},
		],
		[
			'CreateContainerError',
			pending(waiting('CreateContainerError', 'context deadline exceeded')),
			[],
			{
				status: 'failed',
				isDefinite: false,
				reason: 'container web cannot be started (CreateContainerError): context deadline exceeded',
			},
		],
		[
			'RunContainerError',
			running({state: waiting('RunContainerError', 'failed to create shim task')}),
			[],
			{
				status: 'failed',
				reason: 'container web cannot be started (RunContainerError): failed to create shim task',
			},
		],
		[
			'ContainerCreating',
			pending(waiting('ContainerCreating')),
			[],
			{status: 'progressing', container: 'web', started: false, reason: 'container web is being created'},
		],
		[
			'an unknown waiting reason',
			pending(waiting('Thawing', 'ice')),
			[],
			{status: 'progressing', reason: 'container web is waiting (Thawing): ice'},
		],
		[
			'a container without status as being created',
			{phase: 'Pending', containers: [], spec: {containers: [{name: 'web'}]}},
			[],
			{status: 'progressing', reason: 'container web is being created'},
		],
		[
			'a missing ConfigMap volume',
			pending(waiting('ContainerCreating')),
			[event('FailedMount', 'MountVolume.SetUp failed for volume "config" : configmap "api-config" not found')],
			{
				status: 'failed',
				isDefinite: true,
				reason: 'container web is being created; FailedMount: MountVolume.SetUp failed for volume "config" : configmap "api-config" not found',
			},
		],
		[
			'a Multi-Attach error',
			pending(waiting('ContainerCreating')),
			[
				event(
					'FailedAttachVolume',
					'Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web-0',
				),
			],
			{
				status: 'progressing',
				isDefinite: false,
				reason: 'container web is being created; FailedAttachVolume: Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web-0',
			},
		],
		[
			'a pod sandbox failure',
			pending(waiting('ContainerCreating')),
			[event('FailedCreatePodSandBox', 'failed to assign an IP address to container')],
			{
				status: 'progressing',
				reason: 'container web is being created; FailedCreatePodSandBox: failed to assign an IP address to container',
			},
		],
		[
			'ContainerCreating without an outdated scheduling warning',
			pending(waiting('ContainerCreating')),
			[event('FailedScheduling', '0/2 nodes are available')],
			{reason: 'container web is being created'},
		],
	])('reports %s', check);
});

describe('readiness', () => {
	const probe = (kind: string, name = 'web'): JsonObject =>
		event('Unhealthy', `${kind} probe failed: HTTP probe failed with statuscode: 503`, {
			about: {fieldPath: `spec.containers{${name}}`},
		});

	it.each<TestCase>([
		[
			'reports an unready container without events',
			running({}),
			[],
			{status: 'progressing', started: true, previous: false, reason: 'container web is running but not ready'},
		],
		[
			'includes the readiness probe failure',
			running({}),
			[probe('Readiness')],
			{
				reason: 'container web is running but not ready; readiness probe failed: HTTP probe failed with statuscode: 503',
			},
		],
		[
			"ignores another container's probe failure",
			running({}),
			[probe('Readiness', 'proxy')],
			{reason: 'container web is running but not ready'},
		],
		[
			'ignores an earlier mount failure',
			running({}),
			[event('FailedMount', 'configmap "x" not found')],
			{status: 'progressing', reason: 'container web is running but not ready'},
		],
		[
			'includes the startup probe failure',
			running({started: false, spec: {startupProbe: {}}}),
			[probe('Startup')],
			{reason: 'container web is still starting; startup probe failed: HTTP probe failed with statuscode: 503'},
		],
		[
			'names the unready container in a pod with two',
			{containers: [{ready: true}, {name: 'proxy'}]},
			[],
			{ready: false, container: 'proxy', reason: 'container proxy is running but not ready'},
		],
		[
			'prefers a crashing container to an unready one',
			{containers: [{name: 'proxy'}, {state: waiting('CrashLoopBackOff'), restarts: 3}]},
			[],
			{status: 'failed', container: 'web'},
		],
		[
			'reports an unmet readiness gate',
			{
				containers: [{ready: true}],
				conditions: [
					condition(
						'Ready',
						'False',
						'ReadinessGatesNotReady',
						'corresponding condition of pod readiness gate "example.test/lb" does not exist.',
					),
				],
			},
			[],
			{
				status: 'progressing',
				ready: false,
				reason: 'the containers are ready but the pod is not: ReadinessGatesNotReady: corresponding condition of pod readiness gate "example.test/lb" does not exist',
			},
		],
		[
			'suspects the node when only the pod is unready',
			{containers: [{ready: true}], conditions: [condition('Ready', 'False')]},
			[],
			{
				status: 'progressing',
				reason: 'the pod is not ready although its containers were: node node-1 may be unreachable',
			},
		],
		[
			'uses the message of a Ready condition without a reason',
			{containers: [{ready: true}], conditions: [condition('Ready', 'False', '', 'kubelet stopped posting')]},
			[],
			{reason: 'the containers are ready but the pod is not: kubelet stopped posting'},
		],
		[
			'ignores old probe failures once the container is ready',
			running({ready: true}),
			[probe('Readiness')],
			{status: 'ready', ready: true, reason: null, container: null},
		],
	])('%s', check);
});

describe('init containers', () => {
	const init = (...list: readonly ContainerInput[]): PodInput => ({
		phase: 'Pending',
		init: list,
		containers: [{state: waiting('PodInitializing'), started: false}],
	});
	const sidecar = {name: 'proxy', spec: {restartPolicy: 'Always'}};

	it.each<TestCase>([
		[
			'a running init container',
			init({name: 'migrate'}),
			[],
			{status: 'progressing', container: 'migrate', reason: 'init container migrate is still running'},
		],
		[
			'the second init container after the first completes',
			init({name: 'copy', state: terminated(0)}, {name: 'migrate'}),
			[],
			{container: 'migrate', reason: 'init container migrate is still running'},
		],
		[
			'an init container in CrashLoopBackOff',
			init({name: 'migrate', state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 3}),
			[],
			{
				status: 'failed',
				container: 'migrate',
				previous: true,
				restarts: 3,
				reason: 'init container migrate is in CrashLoopBackOff (3 restarts): its last run terminated with exit code 1 after 3 s',
			},
		],
		[
			'a failed init container',
			init({name: 'migrate', state: terminated(1)}),
			[],
			{
				status: 'failed',
				reason: 'init container migrate terminated with exit code 1 after 3 s; it will be restarted',
			},
		],
		[
			'an init container that cannot pull its image',
			init({name: 'migrate', state: waiting('ErrImagePull', 'not found')}),
			[],
			{
				status: 'failed',
				started: false,
				reason: 'init container migrate cannot pull image registry.example.test/web:1.8.0: not found',
			},
		],
		[
			'the main container after initialization',
			{...init({name: 'migrate', state: terminated(0)}), containers: [{state: waiting('PodInitializing')}]},
			[],
			{container: 'web', reason: 'container web is being created'},
		],
		[
			'an initialized pod without init statuses as ready',
			{
				spec: {initContainers: [{name: 'migrate'}]},
				containers: [{ready: true}],
				conditions: [condition('Initialized', 'True'), condition('Ready', 'True')],
			},
			[],
			{status: 'ready', reason: null},
		],
		[
			'a sidecar that has not started',
			init({...sidecar, started: false, state: waiting('ContainerCreating')}),
			[],
			{container: 'proxy', reason: 'sidecar proxy is being created'},
		],
		[
			'a sidecar that crashes later',
			{
				init: [
					{
						...sidecar,
						started: true,
						state: waiting('CrashLoopBackOff'),
						lastState: terminated(1),
						restarts: 4,
					},
				],
				containers: [{ready: true}],
			},
			[],
			{
				status: 'failed',
				container: 'proxy',
				reason: 'sidecar proxy is in CrashLoopBackOff (4 restarts): its last run terminated with exit code 1 after 3 s',
			},
		],
	])('reports %s', check);
});

describe('scheduling', () => {
	const unscheduled = (message: string, rest: PodInput = {}): PodInput => ({
		phase: 'Pending',
		containers: [],
		conditions: [condition('PodScheduled', 'False', 'Unschedulable', message)],
		...rest,
		spec: {nodeName: null, containers: [{name: 'web'}], ...rest.spec},
	});

	it.each<TestCase>([
		[
			'an unschedulable pod',
			unscheduled('0/3 nodes are available: 3 Insufficient cpu.'),
			[],
			{
				status: 'failed',
				isDefinite: false,
				container: null,
				reason: 'it cannot be scheduled: 0/3 nodes are available: 3 Insufficient cpu',
			},
		],
		[
			'a scheduling gate',
			unscheduled('', {
				conditions: [condition('PodScheduled', 'False', 'SchedulingGated')],
				spec: {schedulingGates: [{name: 'example.test/quota'}]},
			}),
			[],
			{status: 'progressing', reason: 'it is blocked by scheduling gate example.test/quota'},
		],
		[
			'a pod waiting for the scheduler',
			unscheduled('', {conditions: []}),
			[],
			{status: 'progressing', reason: 'waiting to be scheduled'},
		],
		[
			'a pod waiting for a custom scheduler',
			unscheduled('', {conditions: [], spec: {schedulerName: 'batch'}}),
			[],
			{reason: 'waiting to be scheduled by batch'},
		],
		[
			'a scheduler error',
			unscheduled('', {conditions: [condition('PodScheduled', 'False', 'SchedulerError', 'binding rejected')]}),
			[],
			{status: 'progressing', reason: 'it cannot be scheduled: SchedulerError: binding rejected'},
		],
	])('reports %s', check);

	it('allows 15 seconds for scheduling, like kstatus', () => {
		const input = unscheduled('0/3 nodes are available');
		expect(evaluate(input, [], Date.parse(at(14))).status).toBe('progressing');
		expect(evaluate(input, [], Date.parse(at(15))).status).toBe('failed');
		expect(evaluate(input, [], null).status).toBe('failed');
	});
});

describe('pod termination', () => {
	const failed = (status: JsonObject, rest: PodInput = {}): PodInput => ({
		phase: 'Failed',
		containers: [],
		status,
		...rest,
	});

	it.each<TestCase>([
		[
			'an eviction',
			failed({
				reason: 'Evicted',
				message: 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 40Mi.',
			}),
			[],
			{
				status: 'failed',
				leftOver: true,
				reason: 'it was evicted: The node was low on resource: memory. Threshold quantity: 100Mi, available: 40Mi',
			},
		],
		[
			'a kubelet admission failure',
			failed({reason: 'OutOfcpu', message: "Pod was rejected: Node didn't have enough resource: cpu"}),
			[],
			{leftOver: true, reason: "it failed: OutOfcpu: Pod was rejected: Node didn't have enough resource: cpu"},
		],
		[
			'a preemption',
			failed(
				{},
				{
					conditions: [
						condition(
							'DisruptionTarget',
							'True',
							'PreemptionByScheduler',
							'preempted by a pod on node node-1',
						),
					],
				},
			),
			[],
			{leftOver: true, reason: 'it failed: PreemptionByScheduler: preempted by a pod on node node-1'},
		],
		[
			'an exceeded deadline',
			failed({
				reason: 'DeadlineExceeded',
				message: 'Pod was active on the node longer than the specified deadline',
			}),
			[],
			{
				leftOver: false,
				reason: 'it failed: DeadlineExceeded: Pod was active on the node longer than the specified deadline',
			},
		],
		[
			'the failed container',
			failed({}, {containers: [{name: 'proxy', state: terminated(0)}, {state: terminated(3)}]}),
			[],
			{
				leftOver: false,
				container: 'web',
				started: true,
				previous: false,
				reason: 'container web terminated with exit code 3 after 3 s',
			},
		],
		[
			'the failed init container',
			failed(
				{},
				{init: [{name: 'migrate', state: terminated(2)}], containers: [{state: waiting('PodInitializing')}]},
			),
			[],
			{container: 'migrate', reason: 'init container migrate terminated with exit code 2 after 3 s'},
		],
		[
			'a failure without a reason',
			failed({}),
			[],
			{leftOver: false, reason: 'it failed without reporting a reason'},
		],
		[
			'a succeeded pod as healthy',
			{phase: 'Succeeded', containers: [{state: terminated(0)}]},
			[],
			{status: 'ready', ready: false, reason: null},
		],
		[
			'a terminating pod',
			{containers: [{ready: true}], metadata: {deletionTimestamp: at(0)}},
			[],
			{status: 'progressing', reason: 'it is being deleted'},
		],
		[
			'a terminating pod on a lost node',
			{
				status: {reason: 'NodeLost', message: 'Node node-1 which was running pod web-1 is unresponsive'},
				metadata: {deletionTimestamp: at(0)},
			},
			[],
			{reason: 'it is being deleted: NodeLost: Node node-1 which was running pod web-1 is unresponsive'},
		],
		[
			'the Unknown phase as an unreachable node',
			{phase: 'Unknown'},
			[],
			{status: 'unknown', reason: 'its node is unreachable'},
		],
		[
			'a completed Job container as healthy',
			{
				containers: [{name: 'proxy', ready: true}, {state: terminated(0)}],
				spec: {restartPolicy: 'Never'},
				conditions: [condition('Ready', 'True')],
			},
			[],
			{status: 'ready', reason: null},
		],
		[
			'a failed Job container that will restart',
			{containers: [{state: terminated(1), restarts: 1}], spec: {restartPolicy: 'OnFailure'}},
			[],
			{
				status: 'failed',
				reason: 'container web terminated with exit code 1 after 3 s; it will be restarted (1 restart so far)',
			},
		],
		[
			'an exit with code 0 under restartPolicy: Always as a failure',
			{containers: [{state: terminated(0)}]},
			[],
			{status: 'failed', reason: 'container web terminated with exit code 0 after 3 s; it will be restarted'},
		],
	])('reports %s', check);
});
