/** Workload failures whose fix is not a rollback. */
import {expect} from 'vitest';
import {claim, resource, service, workload, type Manifest} from '../../support/builders/manifests.ts';
import {until} from '../harness/trial.ts';
import {badUpgrade, volume, type Incident} from './release.ts';

const containerStatus = (name: string, fields: object) => [
	{name, image: name, imageID: '', ready: false, restartCount: 0, ...fields},
];
const readiness = (status: string) => ({conditions: [{type: 'Ready', status}]});

const job = (name: string, fate?: string, spec: object = {}): Manifest =>
	resource('batch/v1', 'Job', name, {
		spec: {
			backoffLimit: 0,
			template: {
				metadata: {annotations: {fate}},
				spec: {restartPolicy: 'Never', containers: [{name: 'main', image: name}]},
			},
			...spec,
		},
	});

/** A Job cannot be changed, so it is deleted before the corrected one is applied. */
const failedJob =
	(code: string, manifest: Manifest, status?: object): Incident =>
	async ({deploy, expectCause, findPod, setStatus, trial}) => {
		await deploy([manifest]);
		if (status !== undefined) {
			await setStatus(await findPod(), {phase: 'Failed', ...status});
		}

		await expectCause(code);
		await trial.kubectl(['delete', 'job/import']);
		await deploy([job('import')]);
	};

const crashedStatus = (terminated: object) => ({
	...readiness('False'),
	containerStatuses: containerStatus('main', {
		restartCount: 3,
		state: {waiting: {reason: 'CrashLoopBackOff'}},
		lastState: {terminated},
	}),
});

/** The container runs for as long as the default liveness probe allows, and logs its progress. */
const slowStart =
	(container: object, flags: readonly string[], command: RegExp): Incident =>
	async ({deploy, findPod, setStatus, setLog, follow}) => {
		await deploy([workload({container})], ...flags, '--wait');
		const now = Date.now();
		const at = (seconds: number): string => new Date(now + (seconds - 30) * 1000).toISOString();
		setLog([5, 15, 25].map(seconds => `${at(seconds)} Loading part ${seconds}`));
		await setStatus(await findPod(), crashedStatus({exitCode: 143, startedAt: at(0), finishedAt: at(29)}));
		await follow('liveness-probe', command);
	};

/** `fix` provides what the init container waits for, after which the pod starts. */
const waitingInitContainer =
	(script: string, others: readonly Manifest[], fix: (manifests: readonly Manifest[]) => Incident): Incident =>
	async release => {
		const manifests = [
			workload({
				fate: 'manual',
				pod: {initContainers: [{name: 'wait', image: 'wait', command: ['sh', '-c', script]}]},
			}),
			...others,
		];
		await release.deploy(manifests, '--wait', '--timeout=3s');
		const pod = await release.findPod();
		await release.setStatus(pod, {initContainerStatuses: containerStatus('wait', {state: {running: {}}})});
		await fix(manifests)(release);
		await release.setStatus(pod, {
			initContainerStatuses: containerStatus('wait', {state: {terminated: {exitCode: 0}}}),
		});
		await release.trial.kubectl(['annotate', pod, 'fate-']);
	};

const onHostPort = (tag: string) => [
	workload({
		tag,
		container: {ports: [{containerPort: 80, hostPort: 18_080}]},
		pod: {nodeSelector: {'kubernetes.io/hostname': 'node-1'}},
	}),
];

const rejectPods = (namespace: string) => ({
	namespaceSelector: {matchLabels: {'kubernetes.io/metadata.name': namespace}},
	rules: [{apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods']}],
});

export const workloadIncidents: Readonly<Record<string, Incident>> = {
	'a rollout that waits for its own host port': badUpgrade(
		'rollout-deadlock',
		/maxUnavailable/v,
		onHostPort('1'),
		onHostPort('2'),
	),
	'a Job past its deadline': failedJob('job-failed', job('import', 'unready', {activeDeadlineSeconds: 1})),
	'a failed Job container': failedJob('container-failed', job('import', 'fail')),
	'an evicted pod': failedJob('evicted', job('import', 'manual'), {
		reason: 'Evicted',
		message: 'The node was low on resource: memory.',
	}),
	'a pod that the kubelet rejects': failedJob('pod-failed', job('import', 'manual'), {reason: 'OutOfcpu'}),
	async 'a node that is not ready'({deployHealthy, findPod, setStatus, expectCause}) {
		await deployHealthy([workload()]);
		const pod = await findPod();
		await setStatus(pod, readiness('False'));
		await expectCause('node-not-ready');
		await setStatus(pod, readiness('True'));
	},
	async 'a pod stuck in Terminating'({deploy, trial, skipGracePeriods, expectCause}) {
		// Only an unscheduled pod keeps its finalizers under kwok.
		await deploy([workload({kind: 'StatefulSet', pod: {schedulerName: 'absent'}})]);
		await until('the finalizer is set', async () => {
			const {exitCode} = await trial.kubectl(
				['patch', 'pod/web-0', '--patch={"metadata":{"finalizers":["example.test/hold"]}}'],
				{mayFail: true},
			);
			return exitCode === 0;
		});
		await trial.kubectl(['delete', 'pod/web-0', '--wait=false']);
		await deploy([workload({kind: 'StatefulSet'})]);
		skipGracePeriods();
		await expectCause('pod-terminating');
		await trial.kubectl(['patch', 'pod/web-0', '--patch={"metadata":{"finalizers":null}}']);
	},
	async 'a webhook without a Service'({createClusterResources, deploy, trial, expectCause}) {
		const {namespace} = trial;
		const webhook = {
			name: 'pods.example.test',
			admissionReviewVersions: ['v1'],
			sideEffects: 'None',
			clientConfig: {service: {namespace, name: 'gone'}},
			...rejectPods(namespace),
		};
		await createClusterResources(
			resource('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', namespace, {
				webhooks: [webhook],
			}),
		);
		await deploy([workload()]);
		await expectCause('webhook-unavailable');
		await trial.kubectl(['delete', `validatingwebhookconfiguration/${namespace}`]);
	},
	'an init container that waits for a missing Service': waitingInitContainer(
		'until nc -z db 80; do sleep 1; done',
		[],
		manifests =>
			async ({expectCause, deploy, skipGracePeriods}) => {
				await expectCause('awaited-service-missing');
				await deploy([...manifests, workload({name: 'db'}), service({selector: {app: 'db'}}, 'db')]);
				skipGracePeriods();
				await expectCause('init-waiting');
			},
	),
	'an init container that waits for a post-install hook': waitingInitContainer(
		'check-migrations',
		[{...job('migrate'), metadata: {name: 'migrate', annotations: {'helm.sh/hook': 'post-install,post-upgrade'}}}],
		() =>
			async ({follow, trial}) => {
				await follow('hook-deadlock', /upgrade shop --wait=hookOnly /v);
				await trial.kubectl(['wait', 'job/migrate', '--for=condition=Complete']);
			},
	),
	async 'a first install that is OOMKilled'({deploy, findPod, setStatus, follow}) {
		await deploy(
			[workload({container: {resources: '{{ toJson .Values.resources }}'}})],
			'--set=resources.limits.memory=64Mi',
			'--wait',
		);
		const killed = {
			state: {waiting: {reason: 'CrashLoopBackOff'}},
			lastState: {terminated: {exitCode: 137, reason: 'OOMKilled'}},
		};
		await setStatus(await findPod(), {...readiness('False'), containerStatuses: containerStatus('main', killed)});
		await follow('oom-killed', /upgrade shop --set='resources\.limits\.memory=128Mi' /v);
	},
	'a slow start, in a chart with a startup probe': slowStart(
		{livenessProbe: {tcpSocket: {port: 80}}, startupProbe: '{{ toJson .Values.startupProbe }}'},
		[],
		/--set='startupProbe\.failureThreshold=30' --set='startupProbe\.tcpSocket\.port=80' /v,
	),
	'a slow start, in a chart with only a liveness probe': slowStart(
		{livenessProbe: '{{ toJson .Values.livenessProbe }}'},
		['--set=livenessProbe.tcpSocket.port=80'],
		/upgrade shop --set='livenessProbe\.initialDelaySeconds=300' /v,
	),
	async 'a claim that the user cannot write to'({deploy, findPod, setStatus, follow, createClusterResources, trial}) {
		await createClusterResources(volume(trial.namespace, {}));
		await deploy(
			[
				claim({storageClassName: trial.namespace}),
				workload({
					container: {
						securityContext: '{{ toJson .Values.securityContext }}',
						volumeMounts: [{name: 'data', mountPath: '/data'}],
					},
					pod: {
						securityContext: '{{ toJson .Values.podSecurityContext }}',
						volumes: [{name: 'data', persistentVolumeClaim: {claimName: 'data'}}],
					},
				}),
			],
			'--set=securityContext.runAsUser=1000',
			'--wait',
		);
		await setStatus(
			await findPod(),
			crashedStatus({exitCode: 1, message: 'FATAL open /data/db: permission denied'}),
		);
		await follow('crash-loop', /upgrade shop --set='podSecurityContext\.fsGroup=1000' /v);
	},
	async 'a bad value whose rollback the API server rejects'({deployHealthy, deploy, expectCause, follow, trial}) {
		const manifests = [workload({pod: {nodeSelector: {'kubernetes.io/os': '{{ .Values.os }}'}}})];
		await deployHealthy([...manifests, service()], '--set=os=linux');
		await trial.kubectl(['create', 'quota', 'team', '--hard=services=0']);
		await deploy(manifests, '--set=os=plan9');
		const {findings} = await expectCause('unschedulable');
		expect(findings[0]?.options.find(({id}) => id === 'rollback')?.effect).toMatch(/^Blocked by preflight.*quota/v);
		await follow('unschedulable', /upgrade shop --set='os=linux' /v);
	},
	async 'a value that changes an immutable field'({deployHealthy, deploy, follow}) {
		const manifests = [workload({kind: 'StatefulSet', spec: {podManagementPolicy: '{{ .Values.order }}'}})];
		await deployHealthy(manifests, '--set=order=Parallel');
		await deploy(manifests, '--set=order=OrderedReady');
		await follow('immutable-field', /upgrade shop --recreate=statefulset\/web /v);
	},
	async 'a switch to Recreate'({deployHealthy, deploy, follow}) {
		const manifests = [workload({spec: {strategy: '{{ toJson .Values.strategy }}'}})];
		await deployHealthy(manifests, '--set=strategy.rollingUpdate.maxSurge=1');
		await deploy(manifests, '--set=strategy.rollingUpdate.maxSurge=1,strategy.type=Recreate');
		await follow('object-invalid', /^kubectl patch/v);

		await follow('object-invalid', /upgrade shop --set='strategy\.rollingUpdate=null' /v);
	},
	async 'lost values'({deployHealthy, deploy, follow}) {
		const manifests = [resource('v1', 'ConfigMap', 'settings', {data: '{{ toJson .Values }}'})];
		await deployHealthy(manifests, '--set=region=eu,tag=a');
		await deploy(manifests, '--set=tag=b');
		await follow('values-lost', /upgrade shop --values-from=1 /v);
	},
	async 'a canary that is then promoted'({deployHealthy, deploy, expectCause, follow}) {
		const canary = (tag: string) => [
			workload({kind: 'StatefulSet', tag, spec: {replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}}}),
		];
		await deployHealthy(canary('1'));
		await deploy(canary('2'), '--wait');
		const {findings} = await expectCause('partition-holds-pods');
		expect(findings.filter(({severity}) => severity !== 'info')).toEqual([]);
		await follow('partition-holds-pods', /^kubectl patch/v);
	},
};
