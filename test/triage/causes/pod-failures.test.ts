import {describe, expect, it} from 'vitest';
import {parseWarningEvents} from '../../../source/health/events.ts';
import {evaluatePod} from '../../../source/health/pods.ts';
import {classifyCreationFailure} from '../../../source/triage/detect/pods/placement-failures.ts';
import {describePodFailure} from '../../../source/triage/detect/pods/pod-failures.ts';
import {wording} from '../../support/wording.ts';

function classify(status: object, event = '', spec: object = {}): string {
	const [reason = '', ...words] = event.split(' ');
	const events = parseWarningEvents([
		{type: 'Warning', reason, message: words.join(' '), involvedObject: {kind: 'Pod', name: 'web'}},
	]);
	const pod = {spec: {nodeName: 'a', containers: [{name: 'web', image: 'web:2'}], ...spec}, status};
	const evaluated = evaluatePod(pod, events, null);
	const {code, message} = describePodFailure(evaluated, evaluated.problem!);
	return `${code}: ${message}`;
}

const waiting = (reason: string, message = ''): object => ({state: {waiting: {reason, message}}});
const crashed = (exitCode: number, reason = 'Error', message = ''): object => ({
	...waiting('CrashLoopBackOff'),
	lastState: {terminated: {exitCode, reason, message}},
});
const liveness = 'Unhealthy Liveness probe failed: HTTP probe failed with statuscode: 503';

describe('pod failures', () => {
	it.each([
		[['image-pull', 'web:2'], waiting('ErrImagePull', '429 Too Many Requests'), ''],
		[
			['web:2', 'ImagePullBackOff'],
			waiting('ImagePullBackOff'),
			'Failed Failed to pull image "web:2": 401 Unauthorized',
		],
		[
			['regcred'],
			waiting('ImagePullBackOff'),
			'FailedToRetrieveImagePullSecret Unable to retrieve some image pull secrets (regcred); attempting to pull the image may not succeed.',
		],
		[['url', 'Secret/db'], waiting('CreateContainerConfigError', "couldn't find key url in Secret shop/db"), ''],
		[
			['runAsNonRoot'],
			waiting('CreateContainerConfigError', 'container has runAsNonRoot and image will run as root'),
			'',
		],
		[['serve'], crashed(128, 'StartError', 'exec: "serve": executable file not found in $PATH'), ''],
		[['liveness-probe', '503'], crashed(137), liveness],
		[['crash-loop', 'exit code 1'], crashed(1), liveness],
		[['oom-killed'], crashed(137, 'OOMKilled'), liveness],
		[['exit code 0'], crashed(0, 'Completed'), ''],
		[
			['multi-attach'],
			waiting('ContainerCreating'),
			'FailedAttachVolume Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) a',
		],
		[
			['tls', 'ca.crt'],
			waiting('ContainerCreating'),
			'FailedMount MountVolume.SetUp failed for volume "tls" : references non-existent secret key: ca.crt',
		],
		[
			['pod-sandbox'],
			waiting('ContainerCreating'),
			'FailedCreatePodSandBox failed to assign an IP address to container',
		],
	])('reports %j', (facts, status, event) => {
		expect(classify({containerStatuses: [{name: 'web', ...status}]}, event)).toEqual(wording(...facts));
	});

	it('names a failing init container', () => {
		expect(
			classify({initContainerStatuses: [{name: 'setup', ...crashed(1)}]}, '', {
				initContainers: [{name: 'setup'}],
			}),
		).toEqual(wording('CrashLoopBackOff'));
	});

	it('reports why a pod was evicted', () => {
		expect(
			classify({phase: 'Failed', reason: 'Evicted', message: 'The node was low on resource: ephemeral-storage.'}),
		).toMatchInlineSnapshot(`"evicted: has Evicted pods: node a is under pressure (ephemeral-storage)"`);
	});

	it.each([
		[
			'1 node(s) had untolerated taint {gpu: true}, 2 Insufficient cpu, 2 Insufficient memory',
			'Insufficient cpu, Insufficient memory; untolerated taint {gpu: true}',
		],
		["3 node(s) didn't match pod anti-affinity rules", 'pod anti-affinity'],
		["3 node(s) didn't have free ports for the requested pod ports", 'host port'],
		['3 node(s) were unschedulable', 'cordoned'],
		['persistentvolumeclaim "data" not found', 'PersistentVolumeClaim/data'],
		['3 cannot allocate all claims', 'cannot allocate all claims'],
	])('explains the scheduler message %s', (text, expected) => {
		const message = `0/3 nodes are available: ${text}. preemption: 0/3 nodes are available.`;
		expect(
			classify({conditions: [{type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message}]}, '', {
				nodeName: '',
			}),
		).toEqual(wording(expected));
	});

	it.each([
		['admission-denied', 'admission webhook "policy.test" denied the request: no'],
		['webhook-unavailable', 'Internal error occurred: failed calling webhook "inject.test": service "a" not found'],
		['quota-exceeded', 'pods "web" is forbidden: failed quota: team: must specify limits.cpu'],
		['pod-rejected', 'Pod "web-0" is invalid: spec.containers[0].volumeMounts[0].name: Not found: "data"'],
	])('classifies a rejected pod as %s', (code, message) => {
		expect(classifyCreationFailure(message).code).toBe(code);
	});
});
