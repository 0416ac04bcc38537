import {describe, expect, it} from 'vitest';
import {
	autoscaler,
	claim,
	claimUser,
	ingress,
	resource,
	service,
	widgetCrd,
	workload,
	type Manifest,
} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {condition, diagnose, listCodes, now, run, waiting, type PodInput, type Situation} from './situation.ts';

const web = workload();
const served = (...more: Manifest[]): Situation => ({live: [...run(web), service(), ...more]});
const onDelete = {type: 'OnDelete'};
const partition = {type: 'RollingUpdate', rollingUpdate: {partition: 1}};
const oldSpec = {containers: [{name: 'main', image: 'example.test/web:0'}]};
const statefulSet = (updateStrategy: object, hash: string, pod: PodInput = {}): Situation => ({
	live: run(
		workload({kind: 'StatefulSet', spec: {replicas: 1, updateStrategy}}),
		{...pod, labels: {'controller-revision-hash': hash}, spec: hash === 'old' ? oldSpec : {}},
		{currentRevision: hash, updateRevision: 'new', updatedReplicas: Number(hash === 'new')},
	),
});
const daemonSet = workload({kind: 'DaemonSet', spec: {updateStrategy: onDelete}});
const gpuDaemonSet = {
	...workload({kind: 'DaemonSet', pod: {nodeSelector: {gpu: 'true'}}}),
	status: {desiredNumberScheduled: 0},
};
const paused = workload({spec: {paused: true}});
const scaled = (replicas: number) => workload({spec: {replicas}});
const storage = (phase: string, spec: object = {}): Situation => ({
	live: [{...claim(spec), status: {phase}}, resource('storage.k8s.io/v1', 'StorageClass', 'standard')],
});
const mounted = (metadata: object): Situation => ({
	live: [
		...run(claimUser),
		{...claim({volumeName: 'disk'}), metadata: {name: 'data', ...metadata}, status: {phase: 'Bound'}},
	],
});
const withEnv = (count: number) =>
	workload({container: {env: Array.from({length: count}, () => ({name: 'MODE', value: 'a'}))}});
const failed = (error: string) => ({status: 'failed', description: `Upgrade "web" failed: ${error}`});
const cronJob = (spec: object = {}) => resource('batch/v1', 'CronJob', 'web', {spec: {schedule: '@daily', ...spec}});
const widget = (status: object = {}) => resource('example.test/v1', 'Widget', 'one', {spec: {size: 1}, status});
const governed = [...run(workload({kind: 'StatefulSet', spec: {serviceName: 'peers'}})), service()];
const secret = (name: string) => resource('v1', 'Secret', name);
const tls = ingress('web', {number: 80}, {tls: [{secretName: 'tls'}]});
const withWorker = (targetPort: number | string): Situation => ({
	live: [
		...run(workload({labels: {tier: 'a'}})),
		...run(workload({name: 'worker', labels: {tier: 'a'}, container: {ports: []}})),
		service({selector: {tier: 'a'}, ports: [{port: 80, targetPort}]}),
	],
});
const withDeclaredPort = (name: string): Situation => ({
	live: [
		...run(workload({container: {ports: [{name, containerPort: 9100}]}})),
		service({ports: [{name: 'api', port: 80, targetPort: 3000}]}),
	],
});
const policy = (port: number) =>
	resource('networking.k8s.io/v1', 'NetworkPolicy', 'web', {
		spec: {podSelector: {}, policyTypes: ['Ingress'], ingress: [{ports: [{port}]}]},
	});
const rollback = {description: 'Rollback to 1', created: 2001};

describe('resource causes', () => {
	it.each<[string, string, Situation, Situation]>([
		[
			'pod-stuck-on-old-revision',
			'a ready pod that awaits its turn',
			statefulSet({}, 'old', waiting('ImagePullBackOff')),
			statefulSet({}, 'old'),
		],
		[
			'on-delete-pods-outdated',
			'an updated StatefulSet',
			statefulSet(onDelete, 'old'),
			statefulSet(onDelete, 'new'),
		],
		[
			'on-delete-pods-outdated',
			'an updated DaemonSet',
			{live: run(daemonSet, {spec: oldSpec}, {updatedNumberScheduled: 0})},
			{live: run(daemonSet)},
		],
		['partition-holds-pods', 'updated pods', statefulSet(partition, 'old'), statefulSet(partition, 'new')],
		[
			'deployment-paused',
			'a finished rollout',
			{live: run(paused, {spec: oldSpec}, {updatedReplicas: 0})},
			{live: run(paused)},
		],
		['scaled-to-zero', 'zero replicas in the chart', {live: [scaled(0)], stored: [scaled(1)]}, {live: [scaled(0)]}],
		[
			'daemonset-no-nodes',
			'unchanged constraints',
			{live: [gpuDaemonSet], before: [daemonSet]},
			{live: [gpuDaemonSet]},
		],
		[
			'resource-deleted',
			'a resource that the chart dropped',
			{...served(), stored: served(service({}, 'old')).live},
			{...served(), before: served(service({}, 'old')).live},
		],
		[
			'resource-not-ready',
			'a cleared condition',
			{live: [widget(condition('Stalled', 'True', 'Invalid'))]},
			{live: [widget(condition('Stalled', 'False'))]},
		],
		[
			'service-target-port',
			'a declared port with another name',
			withDeclaredPort('api'),
			withDeclaredPort('stats'),
		],
		['service-selects-other-pods', 'a named port', withWorker(8080), withWorker('http')],
		['network-policy-blocks-service', "a policy for the pod's port", served(policy(80)), served(policy(8080))],
		[
			'governing-service-missing',
			'an unused serviceName',
			{live: governed, before: [...governed, service({clusterIP: 'None'}, 'peers')]},
			{live: governed},
		],
		['tls-secret-missing', 'an existing Secret', served(tls, secret('other')), served(tls, secret('tls'))],
		[
			'storage-class-missing',
			'a bound claim',
			storage('Pending', {storageClassName: 'gone'}),
			storage('Bound', {storageClassName: 'gone'}),
		],
		['storage-class-unset', 'a bound claim', storage('Pending'), storage('Bound')],
		['volume-lost', 'a bound claim', storage('Lost', {volumeName: 'disk'}), storage('Bound', {volumeName: 'disk'})],
		[
			'claim-terminating',
			'a protection finalizer',
			mounted({deletionTimestamp: at(3000)}),
			mounted({finalizers: ['kubernetes.io/pvc-protection']}),
		],
		[
			'duplicate-env',
			'an accepted duplicate',
			{
				live: run(withEnv(2)),
				revisions: [{status: 'deployed'}, failed('.env: duplicate entries for key [name="MODE"]')],
			},
			{live: run(withEnv(2))},
		],
		[
			'duplicate-env-erased',
			'a surviving entry',
			{live: run(web), stored: [withEnv(1)], before: [withEnv(2)]},
			{live: run(withEnv(1)), before: [withEnv(2)]},
		],
		[
			'upgrade-rolled-back',
			'the rollback of a successful upgrade',
			{...served(), revisions: [{}, failed('context deadline exceeded'), rollback]},
			{...served(), revisions: [{}, {}, rollback]},
		],
		[
			'cronjob-suspended',
			'a suspension in the chart',
			{live: [cronJob({suspend: true})], stored: [cronJob()]},
			{live: [cronJob({suspend: true})]},
		],
	])('reports %s, but not for %s', async (code, _title, broken, healthy) => {
		expect(await listCodes(broken)).toEqual([code]);
		expect(await listCodes(healthy)).toEqual([]);
	});

	it.each<[string, Situation]>([
		[
			'a new load balancer',
			served({...service({type: 'LoadBalancer'}), metadata: {name: 'public', creationTimestamp: at(now - 10)}}),
		],
		['a resize in progress', served({...claim(), status: {phase: 'Bound', ...condition('Resizing', 'True')}})],
		['a working autoscaler', served({...autoscaler('web'), status: condition('ScalingActive', 'True')})],
		[
			'a new autoscaler without metrics',
			{
				live: [
					...run(workload({container: {resources: {requests: {cpu: '1'}}}})),
					{
						...autoscaler('web'),
						metadata: {name: 'web', creationTimestamp: at(now - 10)},
						status: condition('ScalingActive', 'False', 'FailedGetResourceMetric'),
					},
				],
			},
		],
		['a field that its CRD defines', served(widget(), widgetCrd('example.test', 'size'))],
	])('finds no cause in %s', async (_title, situation) => {
		expect(await listCodes(situation)).toEqual([]);
	});
});

describe('reads that RBAC denies', () => {
	it.each<[string, string, Situation]>([
		['Secret', 'tls-secret-missing', served(tls, secret('other'))],
		['Service', 'backend-service-missing', served(ingress('gone'))],
		['StorageClass', 'storage-class-missing', storage('Pending', {storageClassName: 'gone'})],
		[
			'IngressClass',
			'ingress-class-missing',
			served(ingress(), resource('networking.k8s.io/v1', 'IngressClass', 'nginx')),
		],
		['Pod', 'service-selects-no-pods', {live: [...run(web), service({selector: {app: 'other'}})]}],
	])('lists an unreadable %s as not checked instead of reporting %s', async (denied, code, situation) => {
		expect(await listCodes(situation)).toEqual([code]);
		const {findings, unknown} = await diagnose({...situation, denied});
		expect(findings.flatMap(({cause}) => cause ?? [])).toEqual([]);
		expect(unknown.map(({verb}) => verb).join(',')).toContain(denied.toLowerCase());
	});
});

describe.each([
	['Longhorn', {'longhorn.io/admission-webhook': 'longhorn-admission-webhook'}, {}],
	['Patroni', {app: 'web', 'spilo-role': 'replica'}, {'spilo-role': 'master'}],
	['Vault', {app: 'web', 'vault-active': 'false'}, {'vault-active': 'true'}],
	['an unknown operator', {app: 'web', state: 'follower'}, {state: 'writer'}],
])('a Service that selects labels set by %s', (_title, selector, labels) => {
	const live = [...run(web, {labels}), service({selector})];

	it('may be empty', async () => {
		expect(await listCodes({live})).toEqual([]);
	});

	it.each<[string, Situation]>([
		['a route uses it', {live: [...live, ingress()]}],
		['its selector changed', {live, before: [web, service()]}],
	])('is only a likely cause if %s, and is not patched', async (_when, situation) => {
		const {findings} = await diagnose(situation);
		expect(findings[0]).toMatchObject({confidence: 'likely', cause: {code: 'service-selects-no-pods'}});
		expect(JSON.stringify(findings[0]?.options)).not.toContain('kubectl patch');
	});

	it('is not blamed while the pods fail', async () => {
		expect(
			await listCodes({
				live: [...run(web, {...waiting('ImagePullBackOff'), labels}), service({selector})],
				before: [web, service()],
			}),
		).toEqual(['image-pull']);
	});
});

it('is certain of an outage if the chart dropped a role label', async () => {
	const selecting = service({selector: {app: 'web', role: 'api'}});
	const {findings} = await diagnose({
		live: [...run(web), selecting],
		before: [workload({labels: {role: 'api'}}), selecting],
	});
	expect(findings[0]).toMatchObject({confidence: 'certain', impact: {level: 'outage'}});
});
