/** Breaks a release, follows the recommendation and checks that it recovers. */
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {describe, expect, inject, it, vi} from 'vitest';
import type {Triage} from '../../source/triage/types.ts';
import {diagnose} from './causes/release.ts';
import {runPrinted} from './harness/follow.ts';
import {createCommandLine} from './harness/in-process.ts';
import {openClusterSession} from './harness/session.ts';
import {inTrial, sample} from './harness/start-trial.ts';
import {apply, chart, majors, until, type Major, type Trial} from './harness/trial.ts';

type Template = {readonly container?: object; readonly pod?: object; readonly fate?: string};

type Incident = Template & {
	readonly code: string;
	readonly path: string;
	readonly option?: string;
	/** Reported only after the startup grace period. */
	readonly isOverdue?: boolean;
	readonly prepare?: (trial: Trial) => Promise<unknown>;
	/** The container status and event that a kubelet would report. The nodes are simulated. */
	readonly status?: object;
	readonly podStatus?: object;
	readonly event?: {readonly reason: string; readonly message: string};
};

const waiting = (reason: string, message = ''): object => ({state: {waiting: {reason, message}}});
const memory = (limit: string): object => ({resources: {limits: {memory: limit}}});

const creating = (reason: string, message: string) => ({
	status: waiting('ContainerCreating'),
	event: {reason, message},
});
const withVolume = (source: object) => ({path: 'volumes', pod: {volumes: [{name: 'data', ...source}]}});

const killedByProbe = (probe: string): Incident => ({
	code: `${probe.toLowerCase()}-probe`,
	path: 'Probe',
	container: {[`${probe.toLowerCase()}Probe`]: {tcpSocket: {port: 81}}},
	status: {...waiting('CrashLoopBackOff'), lastState: {terminated: {exitCode: 137}}},
	event: {reason: 'Unhealthy', message: `${probe} probe failed: connection refused`},
});

async function denyHostPid(trial: Trial): Promise<void> {
	const {namespace: name} = trial;
	const common = {apiVersion: 'admissionregistration.k8s.io/v1', metadata: {name}};
	const matchConstraints = {
		namespaceSelector: {matchLabels: {'kubernetes.io/metadata.name': name}},
		resourceRules: [{apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods']}],
	};
	trial.atEnd(async () =>
		trial.kubectl(['delete', 'validatingadmissionpolicy,validatingadmissionpolicybinding', name]),
	);
	await apply(
		trial,
		{
			...common,
			kind: 'ValidatingAdmissionPolicy',
			spec: {matchConstraints, validations: [{expression: '!has(object.spec.hostPID)'}]},
		},
		{...common, kind: 'ValidatingAdmissionPolicyBinding', spec: {policyName: name, validationActions: ['Deny']}},
	);
	await until('the policy is enforced', async () => {
		const {stderr} = await trial.kubectl(
			['run', 'probe', '--image=probe', '--dry-run=server', '--overrides={"spec":{"hostPID":true}}'],
			{mayFail: true},
		);
		return stderr.includes('ValidatingAdmissionPolicy');
	});
}

const incidents: readonly Incident[] = [
	{code: 'image-pull', path: 'image', container: {image: 'example.test/web:typo'}, fate: 'pull'},
	{code: 'crash-loop', path: 'args', container: {args: ['--typo']}, fate: 'crash'},
	{
		code: 'oom-killed',
		path: 'limits.memory',
		container: memory('64Mi'),
		status: {...waiting('CrashLoopBackOff'), lastState: {terminated: {exitCode: 137, reason: 'OOMKilled'}}},
	},
	{
		code: 'missing-secret',
		path: 'envFrom',
		container: {envFrom: [{secretRef: {name: 'db'}}]},
		status: waiting('CreateContainerConfigError', 'secret "db" not found'),
	},
	{
		code: 'missing-configmap',
		path: 'volumes',
		pod: {volumes: [{name: 'data', configMap: {name: 'db'}}]},
		status: waiting('ContainerCreating'),
		event: {
			reason: 'FailedMount',
			message: 'MountVolume.SetUp failed for volume "data" : configmap "db" not found',
		},
	},
	{
		code: 'readiness-probe',
		path: 'readinessProbe',
		isOverdue: true,
		container: {readinessProbe: {tcpSocket: {port: 81}}},
		status: {state: {running: {}}},
		event: {reason: 'Unhealthy', message: 'Readiness probe failed: connect: connection refused'},
	},
	{code: 'missing-serviceaccount', path: 'serviceAccountName', option: 'fix', pod: {serviceAccountName: 'absent'}},
	{code: 'missing-priorityclass', path: 'priorityClassName', pod: {priorityClassName: 'absent'}},
	{code: 'unschedulable', path: 'nodeSelector', pod: {nodeSelector: {pool: 'absent'}}},
	{code: 'unschedulable', path: 'limits.memory', container: memory('9Ti')},
	{
		code: 'pod-security',
		path: 'hostPID',
		pod: {hostPID: true},
		prepare: async trial =>
			trial.kubectl(['label', 'namespace', trial.namespace, 'pod-security.kubernetes.io/enforce=baseline']),
	},
	{
		code: 'quota-exceeded',
		path: 'limits.memory',
		container: memory('8Gi'),
		prepare: async trial => trial.kubectl(['create', 'quota', 'team', '--hard=limits.memory=4Gi']),
	},
	{
		code: 'limit-range',
		path: 'limits.memory',
		container: memory('8Gi'),
		prepare: async trial =>
			apply(trial, {
				apiVersion: 'v1',
				kind: 'LimitRange',
				metadata: {name: 'team'},
				spec: {limits: [{type: 'Container', max: {memory: '2Gi'}}]},
			}),
	},
	killedByProbe('Liveness'),
	killedByProbe('Startup'),
	{
		code: 'missing-key',
		path: 'env',
		container: {env: [{name: 'URL', valueFrom: {configMapKeyRef: {name: 'db', key: 'url'}}}]},
		status: waiting('CreateContainerConfigError', "couldn't find key url in ConfigMap shop/db"),
	},
	{
		code: 'container-start',
		path: 'command',
		container: {command: ['serve']},
		status: waiting('RunContainerError', 'exec: "serve": executable file not found in $PATH'),
	},
	{code: 'missing-persistentvolumeclaim', ...withVolume({persistentVolumeClaim: {claimName: 'absent'}})},
	{
		code: 'mount-failed',
		...withVolume({hostPath: {path: '/data'}}),
		...creating('FailedMount', 'MountVolume.SetUp failed for volume "data" : hostPath type check failed'),
	},
	{
		code: 'multi-attach',
		path: 'volumes',
		pod: {
			volumes: [{name: 'data', csi: {driver: 'example.test'}}],
			nodeSelector: {'kubernetes.io/hostname': 'node-2'},
		},
		...creating('FailedAttachVolume', 'Multi-Attach error for volume "data"'),
	},
	{
		code: 'pod-sandbox',
		path: 'hostNetwork',
		pod: {hostNetwork: true},
		...creating('FailedCreatePodSandBox', 'Failed to create pod sandbox'),
	},
	{code: 'missing-runtimeclass', path: 'runtimeClassName', pod: {runtimeClassName: 'absent'}},
	{code: 'pod-rejected', path: 'priority', pod: {priority: 7}},
	{code: 'admission-denied', path: 'hostPID', pod: {hostPID: true}, prepare: denyHostPid},
	{code: 'pod-not-ready', path: 'args', container: {args: ['--standby']}, fate: 'unready', isOverdue: true},
	{code: 'scheduling-gated', path: 'schedulingGates', pod: {schedulingGates: [{name: 'queue'}]}, isOverdue: true},
	{
		code: 'readiness-gate',
		path: 'readinessGates',
		pod: {readinessGates: [{conditionType: 'example.test/registered'}]},
		status: {ready: true, started: true, state: {running: {}}},
		podStatus: {phase: 'Running', conditions: [{type: 'Ready', status: 'False', reason: 'ReadinessGatesNotReady'}]},
		isOverdue: true,
	},
];

async function deploy(trial: Trial, major: Major, {container, pod, fate}: Template = {}): Promise<void> {
	const deployment = {
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: {name: 'web'},
		spec: {
			replicas: 1,
			selector: {matchLabels: {app: 'web'}},
			template: {
				metadata: {labels: {app: 'web', fate}, annotations: {fate}},
				spec: {
					containers: [{name: 'web', image: 'example.test/web:1', ...memory('1Gi'), ...container}],
					...pod,
				},
			},
		},
	};
	await trial.helm(major, ['upgrade', '--install', 'web', chart('raw'), '--values=-'], {
		input: JSON.stringify({objects: [deployment]}),
	});
}

async function simulateKubelet(trial: Trial, {status, podStatus, event}: Incident): Promise<void> {
	let name = '';
	await until('the pod is scheduled', async () => {
		({stdout: name} = await trial.kubectl([
			'get',
			'pods',
			'--selector=fate',
			'--output=jsonpath={.items[?(@.spec.nodeName)].metadata.name}',
		]));
		return name !== '';
	});
	const patch = {
		status: {
			containerStatuses: [{name: 'web', image: 'web', imageID: '', ready: false, restartCount: 0, ...status}],
			...podStatus,
		},
	};
	await trial.kubectl([
		'patch',
		'pod',
		name,
		'--subresource=status',
		'--type=merge',
		`--patch=${JSON.stringify(patch)}`,
	]);
	if (event !== undefined) {
		await apply(trial, {
			apiVersion: 'v1',
			kind: 'Event',
			metadata: {name},
			type: 'Warning',
			count: 5,
			involvedObject: {kind: 'Pod', namespace: trial.namespace, name},
			...event,
		});
	}
}

/** Waits for a cause, or for no findings at all. */
async function waitForCause(trial: Trial, major: Major, code: string | null, isOverdue = false): Promise<Triage> {
	const session = await openClusterSession(trial.kubeconfig, {
		namespace: trial.namespace,
		helm: trial.program(major),
	});
	const query = {namespace: trial.namespace, name: 'web', live: true};
	return vi.waitFor(
		async () => {
			const triage = await diagnose(session, query, isOverdue);
			expect(code === null ? triage.findings.map(({title}) => title) : triage.findings[0]?.cause?.code).toEqual(
				code ?? [],
			);
			return triage;
		},
		{interval: 400, timeout: 60_000},
	);
}

async function followRecommendation(trial: Trial, major: Major, {recommended}: Triage): Promise<void> {
	const command = recommended!.helmCommand ?? recommended!.command!;
	if (command.startsWith('helm-triage ')) {
		await runPrinted(trial, major, createCommandLine(trial, major), command);
		return;
	}

	const searchPath = [path.dirname(inject('cluster').programs.kubectl), process.env['PATH']].join(path.delimiter);
	await execa('sh', ['-c', command], {
		env: {HOME: trial.home, KUBECONFIG: trial.kubeconfig, PATH: searchPath},
		extendEnv: false,
	});
}

describe.concurrent('pod failures', () => {
	for (const [index, incident] of sample(incidents).entries()) {
		const major = majors[index % majors.length]!;
		it(
			`recovers from ${incident.code} caused by ${incident.path} with Helm ${major}`,
			inTrial(async trial => {
				await incident.prepare?.(trial);
				await deploy(trial, major);
				await waitForCause(trial, major, null);
				await deploy(trial, major, incident.status === undefined ? incident : {...incident, fate: 'manual'});
				if (incident.status !== undefined) {
					await simulateKubelet(trial, incident);
				}

				const triage = await waitForCause(trial, major, incident.code, incident.isOverdue);
				expect(triage.findings[0]?.changes?.[0]?.path).toContain(incident.path);
				expect(triage.recommended?.id).toBe(incident.option ?? 'rollback');
				await followRecommendation(trial, major, triage);
				await waitForCause(trial, major, null);
			}),
		);
	}

	const edits = [
		{code: 'unschedulable', command: ['set', 'resources', 'deployment/web', '--limits=memory=9Ti']},
		{code: 'missing-serviceaccount', command: ['set', 'serviceaccount', 'deployment/web', 'absent']},
		{code: 'scaled-to-zero', command: ['scale', 'deployment/web', '--replicas=0']},
		{code: 'resource-deleted', command: ['delete', 'deployment/web']},
	].flatMap(edit => majors.map(major => ({...edit, major})));
	for (const {code, command, major} of sample(edits)) {
		it(
			`reverts a manual edit that causes ${code} with Helm ${major}`,
			inTrial(async trial => {
				await deploy(trial, major);
				await trial.kubectl(command);
				const triage = await waitForCause(trial, major, code);
				expect(triage.findings[0]?.changes?.[0]?.revision).toBeNull();
				await followRecommendation(trial, major, triage);
				await waitForCause(trial, major, null);
			}),
		);
	}
});
