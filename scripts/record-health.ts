/**
 * `node scripts/record-health.ts` creates workloads in every health state on a real cluster and writes them, with their
 * pods and events, to `fixtures/health/recorded.yaml`.
 */
import {mkdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {stringify} from 'yaml';
import {createStabilizer} from '../test/cluster/harness/stable.ts';
import {startCluster} from '../test/cluster/harness/start.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {apply, openTrial, until, type Trial} from '../test/cluster/harness/trial.ts';

type RecordedResource = {kind: string; metadata: {name: string; resourceVersion: string}};
type PodOptions = {
	readonly fate?: string | null;
	readonly policy?: string;
	readonly cpu?: string;
	readonly claim?: string;
};

const buildPodTemplate = (app: string, {fate = null, policy, cpu = '10m', claim}: PodOptions): unknown => ({
	metadata: {labels: {app}, ...(fate !== null && {annotations: {fate}})},
	spec: {
		...(policy !== undefined && {restartPolicy: policy}),
		containers: [
			{
				name: 'web',
				image: 'registry.example.test/web:1.8.0',
				resources: {requests: {cpu}},
				...(claim !== undefined && {volumeMounts: [{name: 'data', mountPath: '/data'}]}),
			},
		],
		...(claim !== undefined && {volumes: [{name: 'data', persistentVolumeClaim: {claimName: claim}}]}),
	},
});

const buildResource = (
	apiVersion: string,
	kind: string,
	name: string,
	rest: Readonly<Record<string, unknown>>,
): unknown => ({apiVersion, kind, metadata: {name}, ...rest});
const buildWorkload = (
	kind: string,
	name: string,
	pods: PodOptions,
	spec: Readonly<Record<string, unknown>> = {},
): unknown =>
	buildResource('apps/v1', kind, name, {
		spec: {selector: {matchLabels: {app: name}}, template: buildPodTemplate(name, pods), ...spec},
	});
const buildDeployment = (name: string, pods: PodOptions = {}, spec: Readonly<Record<string, unknown>> = {}): unknown =>
	buildWorkload('Deployment', name, pods, {replicas: 2, ...spec});
const buildStatefulSet = (name: string, pods: PodOptions = {}, spec: Readonly<Record<string, unknown>> = {}): unknown =>
	buildWorkload('StatefulSet', name, pods, {replicas: 2, serviceName: name, ...spec});
const buildJob = (name: string, pods: PodOptions = {}, spec: Readonly<Record<string, unknown>> = {}): unknown =>
	buildResource('batch/v1', 'Job', name, {
		spec: {backoffLimit: 0, template: buildPodTemplate(name, {policy: 'Never', ...pods}), ...spec},
	});
const claim = (name: string, storageClassName?: string): unknown =>
	buildResource('v1', 'PersistentVolumeClaim', name, {
		spec: {
			accessModes: ['ReadWriteOnce'],
			resources: {requests: {storage: '1Gi'}},
			...(storageClassName !== undefined && {storageClassName}),
		},
	});

const initialResources = [
	buildResource('storage.k8s.io/v1', 'StorageClass', 'late', {
		provisioner: 'example.test/disk',
		volumeBindingMode: 'WaitForFirstConsumer',
	}),
	buildDeployment('ready'),
	buildDeployment('zero', {}, {replicas: 0}),
	buildDeployment('unready', {fate: 'unready'}),
	buildDeployment('crash', {fate: 'crash'}),
	buildDeployment('pull', {fate: 'pull'}),
	buildDeployment('overdue', {fate: 'crash'}, {progressDeadlineSeconds: 2}),
	buildDeployment('too-big', {cpu: '1000'}),
	buildDeployment('rolling'),
	buildDeployment('paused', {}, {paused: true}),
	buildStatefulSet('stateful-ready'),
	buildStatefulSet('stateful-crash', {fate: 'crash'}),
	buildStatefulSet('stateful-by-hand', {}, {updateStrategy: {type: 'OnDelete'}}),
	buildStatefulSet(
		'stateful-partition',
		{},
		{updateStrategy: {type: 'RollingUpdate', rollingUpdate: {partition: 1}}},
	),
	buildWorkload('DaemonSet', 'daemon-ready', {}),
	buildWorkload('DaemonSet', 'daemon-unready', {fate: 'unready'}),
	buildJob('job-done'),
	buildJob('job-failed', {fate: 'fail'}),
	buildJob('job-crash', {fate: 'crash', policy: 'OnFailure'}, {backoffLimit: 6}),
	buildJob('job-suspended', {}, {suspend: true}),
	buildResource('batch/v1', 'CronJob', 'nightly', {
		spec: {
			schedule: '0 3 1 1 *',
			jobTemplate: {
				spec: {backoffLimit: 0, template: buildPodTemplate('nightly', {fate: 'fail', policy: 'Never'})},
			},
		},
	}),
	buildResource('v1', 'Service', 'plain', {spec: {selector: {app: 'ready'}, ports: [{port: 80}]}}),
	buildResource('v1', 'Service', 'balanced', {
		spec: {type: 'LoadBalancer', selector: {app: 'ready'}, ports: [{port: 80}]},
	}),
	buildResource('networking.k8s.io/v1', 'Ingress', 'entry', {
		spec: {defaultBackend: {service: {name: 'plain', port: {number: 80}}}},
	}),
	buildResource('policy/v1', 'PodDisruptionBudget', 'budget', {
		spec: {minAvailable: 1, selector: {matchLabels: {app: 'ready'}}},
	}),
	buildResource('autoscaling/v2', 'HorizontalPodAutoscaler', 'scaler', {
		spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: 'apps/v1', kind: 'Deployment', name: 'ready'}},
	}),
	claim('claim-plain'),
	claim('claim-missing-class', 'nowhere'),
	claim('claim-late', 'late'),
	claim('claim-used', 'late'),
	buildDeployment('waits-for-claim', {claim: 'claim-used'}, {replicas: 1}),
];

/** Applied once the initial rollouts are complete. */
const updatedResources = [
	buildDeployment('rolling', {fate: 'crash'}),
	buildStatefulSet('stateful-by-hand', {fate: 'crash'}, {updateStrategy: {type: 'OnDelete'}}),
];

const kinds =
	'deployments,replicasets,statefulsets,daemonsets,jobs,cronjobs,pods,services,ingresses,poddisruptionbudgets,horizontalpodautoscalers,persistentvolumeclaims,resourcequotas,events';

const getResources = async (trial: Trial, ...arguments_: string[]): Promise<RecordedResource[]> => {
	const {stdout} = await trial.kubectl(['get', ...arguments_, '-o', 'json']);
	const found = JSON.parse(stdout) as RecordedResource & {items?: RecordedResource[]};
	return found.items ?? [found];
};

const createFieldCheck =
	(trial: Trial, resource: string, jsonPath: string, expected: string) => async (): Promise<boolean> => {
		const {stdout} = await trial.kubectl(['get', resource, '-o', `jsonpath={${jsonPath}}`], {mayFail: true});
		return stdout.includes(expected);
	};

const createWorkloads = async (trial: Trial): Promise<void> => {
	await apply(trial, ...initialResources);
	await until('the initial rollout', createFieldCheck(trial, 'deployment/rolling', '.status.readyReplicas', '2'));
	await until(
		'the OnDelete StatefulSet',
		createFieldCheck(trial, 'statefulset/stateful-by-hand', '.status.readyReplicas', '2'),
	);
	await apply(trial, ...updatedResources);
	await trial.kubectl(['create', 'job', 'nightly-by-hand', '--from=cronjob/nightly']);
	await until(
		'the progress deadline',
		createFieldCheck(trial, 'deployment/overdue', '.status.conditions[*].reason', 'ProgressDeadlineExceeded'),
	);
	await until(
		'the new revision to crash',
		createFieldCheck(
			trial,
			'pods',
			'.items[*].status.containerStatuses[*].state.waiting.reason',
			'CrashLoopBackOff',
		),
	);
	await until('the failed Job', createFieldCheck(trial, 'job/job-failed', '.status.conditions[*].type', 'Failed'));
	await until(
		'the Job from the CronJob to fail',
		createFieldCheck(trial, 'job/nightly-by-hand', '.status.conditions[*].type', 'Failed'),
	);
	await until(
		'the autoscaler',
		createFieldCheck(trial, 'hpa/scaler', '.status.conditions[*].reason', 'FailedGetResourceMetric'),
	);
	await until(
		'the PVC with a missing StorageClass',
		createFieldCheck(trial, 'events', '.items[*].reason', 'ProvisioningFailed'),
	);
	await until('the unschedulable pod', createFieldCheck(trial, 'events', '.items[*].reason', 'FailedScheduling'));
};

const createOverQuotaWorkloads = async (trial: Trial): Promise<void> => {
	await apply(trial, buildResource('v1', 'ResourceQuota', 'small', {spec: {hard: {pods: '1'}}}));
	await until('the quota', createFieldCheck(trial, 'resourcequota/small', '.status.hard', 'pods'));
	await apply(
		trial,
		buildDeployment('refused'),
		buildStatefulSet('stateful-refused', {}, {podManagementPolicy: 'Parallel'}),
	);
	await until('the FailedCreate events', async () => {
		const events = await getResources(trial, 'events', '--field-selector=reason=FailedCreate');
		return events.length >= 2;
	});
	await until(
		'the ReplicaFailure condition',
		createFieldCheck(trial, 'deployment/refused', '.status.conditions[*].type', 'ReplicaFailure'),
	);
};

const programs = await ensureTools(line => {
	process.stderr.write(`${line}\n`);
});
const cluster = await startCluster(programs);
try {
	const trial = await openTrial(programs, cluster.kubeconfigs.admin);
	const quotaTrial = await openTrial(programs, cluster.kubeconfigs.admin);
	await Promise.all([createWorkloads(trial), createOverQuotaWorkloads(quotaTrial)]);
	const found = [
		...(await getResources(trial, 'storageclass/late')),
		...(await getResources(trial, kinds)),
		...(await getResources(quotaTrial, kinds)),
	];
	await trial.kubectl([
		'patch',
		'namespace',
		quotaTrial.namespace,
		'--type=merge',
		'-p',
		'{"metadata":{"finalizers":["example.test/hold"]}}',
	]);
	await trial.kubectl(['delete', 'namespace', quotaTrial.namespace, '--wait=false']);
	await until(
		'the terminating namespace',
		createFieldCheck(
			trial,
			`namespace/${quotaTrial.namespace}`,
			'.status.conditions[*].type',
			'NamespaceFinalizersRemaining',
		),
	);
	found.push(...(await getResources(trial, `namespace/${quotaTrial.namespace}`)));
	await trial.kubectl([
		'patch',
		'namespace',
		quotaTrial.namespace,
		'--type=merge',
		'-p',
		'{"metadata":{"finalizers":null}}',
	]);

	const stabilizer = createStabilizer(Date.now(), {[trial.namespace]: 'shop', [quotaTrial.namespace]: 'small'});
	const folder = path.join('fixtures', 'health');
	await mkdir(folder, {recursive: true});
	await writeFile(
		path.join(folder, 'recorded.yaml'),
		found
			.filter(({kind, metadata}) => kind !== 'ConfigMap' || metadata.name !== 'kube-root-ca.crt')
			.toSorted((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
			.map(item =>
				stringify(JSON.parse(stabilizer.text(JSON.stringify(item))), {
					version: '1.1',
					lineWidth: 0,
					aliasDuplicateObjects: false,
				}),
			)
			.join('---\n'),
	);
	process.stderr.write(`Recorded ${found.length} resources.\n`);
} finally {
	await cluster.stop();
}
