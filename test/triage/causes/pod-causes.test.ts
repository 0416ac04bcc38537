import {describe, expect, it} from 'vitest';
import {workload, type Manifest} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {condition, container, diagnose, listCodes, now, run, waiting, warning, type PodInput} from './situation.ts';

const web = workload();
const crashed = (exitCode: number, reason = 'Error'): PodInput =>
	container({waiting: {reason: 'CrashLoopBackOff'}}, {restartCount: 4, lastState: {terminated: {exitCode, reason}}});
const unscheduled = (message: string): PodInput => ({
	spec: {nodeName: ''},
	status: {phase: 'Pending', containerStatuses: [], ...condition('PodScheduled', 'False', 'Unschedulable', message)},
});
const misconfigured = (message: string): PodInput => waiting('CreateContainerConfigError', message);
const creating = waiting('ContainerCreating');
const unready = container({running: {}});
const gated = {status: condition('Ready', 'False', 'ReadinessGatesNotReady')};
const nodeEvent = warning('NodeNotReady', 'Node is not ready');

describe('pod causes', () => {
	it('gives a new rollout time to replace an unready pod', async () => {
		const live = run(web, unready, {observedGeneration: 0});
		expect(await listCodes({live, revisions: [{}, {created: now - 5}]})).toEqual([]);
		expect(await listCodes({live})).toEqual(['pod-not-ready']);
	});

	it.each<[string, PodInput, Manifest]>([
		['image-pull', waiting('ImagePullBackOff'), warning('Failed', 'Failed to pull image: not found')],
		['missing-secret', misconfigured('secret "db" not found'), warning('Failed', 'secret "db" not found')],
		['missing-configmap', creating, warning('FailedMount', 'configmap "db" not found')],
		['missing-key', creating, warning('FailedMount', 'references non-existent secret key: url')],
		[
			'missing-persistentvolumeclaim',
			unscheduled('persistentvolumeclaim "data" not found'),
			warning('FailedScheduling', 'persistentvolumeclaim "data" not found'),
		],
		['unschedulable', unscheduled('1 Insufficient cpu'), warning('FailedScheduling', '1 Insufficient cpu')],
		['mount-failed', creating, warning('FailedMount', 'MountVolume.SetUp failed for volume "a" : exit status 32')],
		['multi-attach', creating, warning('FailedAttachVolume', 'Multi-Attach error for volume "a"')],
		['pod-sandbox', creating, warning('FailedCreatePodSandBox', 'failed to assign an IP address')],
		[
			'container-start',
			misconfigured('container has runAsNonRoot'),
			warning('Failed', 'container has runAsNonRoot'),
		],
		['crash-loop', crashed(1), warning('BackOff', 'Back-off restarting failed container')],
		['oom-killed', crashed(137, 'OOMKilled'), warning('BackOff', 'Back-off restarting failed container')],
		['startup-probe', crashed(137), warning('Unhealthy', 'Startup probe failed: connection refused')],
		['liveness-probe', crashed(137), warning('Unhealthy', 'Liveness probe failed: connection refused')],
		['readiness-probe', unready, warning('Unhealthy', 'Readiness probe failed: connection refused')],
		['node-not-ready', {status: {}}, nodeEvent],
	])('reports %s, but not once only its event remains', async (code, pod, event) => {
		expect(await listCodes({live: [...run(web, pod), event]})).toEqual([code]);
		expect(await listCodes({live: [...run(web), event]})).toEqual([]);
	});

	it.each<[string, PodInput]>([
		[
			'scheduling-gated',
			{
				spec: {nodeName: '', schedulingGates: [{name: 'queue'}]},
				status: {phase: 'Pending', containerStatuses: []},
			},
		],
		['readiness-gate', gated],
		['pod-not-ready', unready],
		[
			'init-waiting',
			{
				spec: {initContainers: [{name: 'setup'}]},
				status: {
					phase: 'Pending',
					containerStatuses: [],
					initContainerStatuses: [{name: 'setup', state: {running: {}}}],
				},
			},
		],
	])('reports %s, but not for a new pod', async (code, pod) => {
		expect(await listCodes({live: run(web, pod)})).toEqual([code]);
		expect(await listCodes({live: run(web, {...pod, metadata: {creationTimestamp: at(now - 10)}})})).toEqual([
			'pod-starting',
		]);
	});

	it.each([
		['evicted', 'Evicted'],
		['pod-failed', 'OutOfcpu'],
	])('reports %s, but not once the pod is replaced', async (code, reason) => {
		const live = run(web, {metadata: {name: 'web-old'}, status: {phase: 'Failed', reason, containerStatuses: []}});
		expect(await listCodes({live})).toEqual([code]);
		expect(await listCodes({live: [...run(web), live[1]!]})).toEqual([]);
	});

	it('reports pod-terminating, but not during a normal shutdown', async () => {
		const deletedAt = (time: number) => ({live: run(web, {...unready, metadata: {deletionTimestamp: at(time)}})});
		expect(await listCodes(deletedAt(now - 600))).toEqual(['pod-terminating']);
		expect(await listCodes(deletedAt(now - 10))).toEqual([]);
	});

	it('names a wrong probe port without an event', async () => {
		const probed = workload({container: {ports: [{containerPort: 8080}], readinessProbe: {tcpSocket: {port: 81}}}});
		const {recommended} = await diagnose({live: run(probed, container({running: {startedAt: at(2000)}}))});
		expect(recommended?.title).toEqual(wording('81', '8080'));
	});

	it('reports node-not-ready after its event has expired', async () => {
		expect(await listCodes({live: run(web, {status: {}})})).toEqual(['node-not-ready']);
	});

	it('does not blame a node that has recovered', async () => {
		expect(await listCodes({live: [...run(web, gated), nodeEvent]})).toEqual(['readiness-gate']);
	});

	it.each([
		['pod-security', 'violates PodSecurity "restricted:latest": privileged'],
		['quota-exceeded', 'exceeded quota: team, requested: pods=1'],
		['limit-range', 'maximum cpu usage per Container is 1, but limit is 2'],
		['admission-denied', 'admission webhook "policy.test" denied the request: no'],
		['webhook-unavailable', 'failed calling webhook "policy.test": connection refused'],
		['pod-rejected', 'Pod "web-0" is invalid: spec.hostname: Invalid value'],
		['missing-serviceaccount', 'serviceaccount "web" not found'],
		['missing-priorityclass', 'no PriorityClass with name high was found'],
		['missing-runtimeclass', 'pod rejected: RuntimeClass "gvisor" not found'],
	])('reports %s, but not once the pod is admitted', async (code, message) => {
		const event = {
			...warning('FailedCreate', message),
			involvedObject: {kind: 'Deployment', name: 'web', namespace: 'shop'},
		};
		expect(
			await listCodes({
				live: [{...web, status: condition('ReplicaFailure', 'True', 'FailedCreate', message)}, event],
			}),
		).toEqual([code]);
		expect(await listCodes({live: [...run(web), event]})).toEqual([]);
	});
});

describe('Jobs', () => {
	const job = {...workload({kind: 'Job', pod: {restartPolicy: 'Never'}}), apiVersion: 'batch/v1'};
	const failed = condition('Failed', 'True', 'BackoffLimitExceeded');
	const complete = condition('Complete', 'True');

	it('reports job-failed if the pods are gone, but not for a completed Job', async () => {
		expect(await listCodes({live: [{...job, status: failed}]})).toEqual(['job-failed']);
		expect(await listCodes({live: [{...job, status: complete}]})).toEqual([]);
	});

	it('reports container-failed, but not if a retry succeeded', async () => {
		const pod = {status: {...container({terminated: {exitCode: 1}}).status, phase: 'Failed'}};
		expect(await listCodes({live: run(job, pod, failed)})).toEqual(['container-failed']);
		expect(await listCodes({live: run(job, pod, complete)})).toEqual([]);
	});
});

describe('grouping across workloads', () => {
	const both = (first: PodInput, second = first) => ({
		live: [...run(web, first), ...run(workload({name: 'api'}), second)],
	});
	const missing = misconfigured('secret "db" not found');

	it('reports a shared Secret once', async () => {
		const {findings} = await diagnose(both(missing));
		expect(findings).toHaveLength(1);
		expect(findings[0]?.title).toEqual(wording());
	});

	it('reports a Secret once if one workload mounts it and another reads it into env', async () => {
		expect(
			await listCodes({live: [...both(creating, missing).live, warning('FailedMount', 'secret "db" not found')]}),
		).toEqual(['missing-secret']);
	});

	it('reports a shared image once while the pods alternate between pulling and backing off', async () => {
		const api = workload({name: 'api', container: {image: 'example.test/web:1'}});
		expect(
			await listCodes({live: [...run(web, waiting('ErrImagePull')), ...run(api, waiting('ImagePullBackOff'))]}),
		).toEqual(['image-pull']);
	});

	it('keeps different Secrets and unrelated crashes apart', async () => {
		expect(await listCodes(both(missing, misconfigured('secret "tls" not found')))).toEqual([
			'missing-secret',
			'missing-secret',
		]);
		expect(await listCodes(both(crashed(1)))).toEqual(['crash-loop', 'crash-loop']);
	});
});
