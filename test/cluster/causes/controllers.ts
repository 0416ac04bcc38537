/** Causes that a controller reports. Where the test cluster lacks it, the test writes the status that it would. */
import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {expect} from 'vitest';
import {
	autoscaler,
	claim,
	claimUser,
	networkPolicy,
	resource,
	service,
	widgetCrd,
	workload,
	type Manifest,
} from '../../support/builders/manifests.ts';
import {apply} from '../harness/trial.ts';
import {badUpgrade, claimForVolume, rollback, volume, type Incident} from './release.ts';

const web = workload();
const gatewayGroup = 'gateway.networking.k8s.io';
const condition = (type: string, status: string, reason: string) => ({
	conditions: [{type, status, reason, message: reason}],
});

const crd = (group: string, kind: string, version = 'v1'): Manifest =>
	resource('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${kind.toLowerCase()}s.${group}`, {
		metadata: {annotations: {'api-approved.kubernetes.io': 'unapproved, test only'}},
		spec: {
			group,
			scope: 'Namespaced',
			names: {kind, plural: `${kind.toLowerCase()}s`},
			versions: [
				{
					name: version,
					served: true,
					storage: true,
					subresources: {status: {}},
					schema: {openAPIV3Schema: {type: 'object', 'x-kubernetes-preserve-unknown-fields': true}},
				},
			],
		},
	});

const routed = (parent: object) => [
	resource(`${gatewayGroup}/v1`, 'Gateway', 'edge', {spec: {listeners: [{name: 'http', port: 80}]}}),
	resource(`${gatewayGroup}/v1`, 'HTTPRoute', 'web', {spec: {parentRefs: [{name: 'edge', ...parent}]}}),
];

const storageClass = (name: string, fields: object = {}): Manifest =>
	resource('storage.k8s.io/v1', 'StorageClass', name, {provisioner: 'csi.example.test', ...fields});

const withBoundClaim =
	(incident: Incident): Incident =>
	async release => {
		await release.createClusterResources(volume(release.trial.namespace, {}));
		await release.deployHealthy([claimUser, claimForVolume(release.trial.namespace)]);
		await incident(release);
	};

const removeFinalizers = '--patch={"metadata":{"finalizers":null}}';

export const controllerIncidents: Readonly<Record<string, Incident>> = {
	async 'an HTTPRoute with a wrong Gateway, then a wrong listener'({
		createClusterResources,
		deployHealthy,
		deploy,
		follow,
	}) {
		await createClusterResources(crd(gatewayGroup, 'Gateway'), crd(gatewayGroup, 'HTTPRoute'));
		await deployHealthy(routed({sectionName: 'http'}));
		await deploy(routed({name: 'gone'}));
		await follow('gateway-missing', rollback);
		await deploy(routed({sectionName: 'https'}));
		await follow('route-not-accepted', /helm rollback shop 3 /v);
	},
	async 'a ServiceMonitor with a wrong port name'({createClusterResources, deployHealthy, deploy, follow, trial}) {
		const group = `${trial.namespace}.example.test`;
		const spec = {selector: {}, endpoints: [{port: '{{ .Values.port }}'}]};
		const manifests = [
			web,
			service({ports: [{name: 'http', port: 8080}]}),
			resource(`${group}/v1`, 'ServiceMonitor', 'web', {spec}),
		];
		await createClusterResources(crd(group, 'ServiceMonitor'));
		await deployHealthy(manifests, '--set=port=http');
		await deploy(manifests, '--set=port=metrics');
		await follow('monitor-no-targets', /upgrade shop --set='port=http' /v);
	},
	async 'a sidecar that outlives its Job'({deploy, expectCause, findPod, setStatus, skipGracePeriods}) {
		const [main, proxy] = ['main', 'proxy'].map(name => ({name, image: 'example.test/web:1'}));
		const job = (name: string, containers: unknown[], annotations = {}) =>
			resource('batch/v1', 'Job', name, {
				spec: {template: {metadata: {annotations}, spec: {restartPolicy: 'Never', containers}}},
			});
		await deploy([job('setup-1', [main, proxy], {fate: 'manual'})]);
		await setStatus(await findPod(), {
			phase: 'Running',
			containerStatuses: [
				{...main, state: {terminated: {exitCode: 0}}},
				{...proxy, state: {running: {}}},
			],
		});
		skipGracePeriods();
		await expectCause('sidecar-blocks-job');
		await deploy([job('setup-2', [main])]);
	},
	async 'a chart that changes immutable fields'({deployHealthy, deploy, follow}) {
		const database = (spec = {}) => workload({kind: 'StatefulSet', name: 'db', spec});
		const labels = {tier: 'front'};
		await deployHealthy([web, database()]);
		await deploy([
			workload({labels, spec: {selector: {matchLabels: labels}}}),
			database({podManagementPolicy: 'Parallel'}),
		]);
		await follow(
			'immutable-field',
			/^helm-triage upgrade shop --recreate=deployment\/web --recreate=statefulset\/db /v,
		);
	},
	async 'a misspelled value'({deploy, follow, trial}) {
		await writeFile(path.join(trial.home, 'chart/values.yaml'), 'imageTag: old');
		await deploy([workload({tag: '{{ .Values.imageTag }}'})], '--set=image-tag=new');
		await follow('value-ignored', /upgrade shop --set='imageTag=new' /v);
	},
	async 'a resource in a missing namespace'({deploy, follow, trial}) {
		const namespace = `${trial.namespace}-system`;
		const manifests = [resource('v1', 'ConfigMap', 'settings', {metadata: {namespace}})];
		trial.atEnd(async () =>
			trial.kubectl(['delete', 'namespace', namespace, '--wait=false', '--ignore-not-found']),
		);
		await deploy(manifests);
		await follow('namespace-missing', /^kubectl create namespace/v);
		await deploy(manifests);
	},
	async 'a resource that is rendered twice'({deploy, expectCause, clientSide}) {
		await deploy([web, web], ...clientSide);
		await expectCause('duplicate-resource');
		await deploy([web, workload({name: 'api'})]);
	},
	async 'a load balancer without an address'({deploy, setStatus, skipGracePeriods, expectCause}) {
		await deploy([web, service({type: 'LoadBalancer'})]);
		skipGracePeriods();
		await expectCause('load-balancer-pending');
		await setStatus('service/web', {loadBalancer: {ingress: [{hostname: 'web.example.test'}]}});
	},
	'an autoscaler without a target': badUpgrade(
		'autoscaler-target-missing',
		rollback,
		[web],
		[web, autoscaler('gone')],
	),
	async 'an autoscaler without requests or metrics'({deploy, expectCause, skipGracePeriods, trial, major, inspect}) {
		const sized = workload({container: {resources: {requests: {cpu: '10m'}}}});
		await deploy([sized]);
		await deploy([web, autoscaler('web')]);
		skipGracePeriods();
		await expectCause('autoscaler-request-missing');
		await deploy([sized, autoscaler('web')]);
		await inspect('autoscaler-metrics-unavailable', /^kubectl get apiservices/v);
		// The test cluster cannot run metrics-server, so it goes back to no autoscaler.
		await trial.helm(major, ['rollback', 'shop', '1']);
	},
	async 'a NetworkPolicy that selects no pods'({deployHealthy, deploy, follow}) {
		const manifests = [web, networkPolicy(8080, '{{ .Values.app }}')];
		await deployHealthy(manifests, '--set=app=web');
		await deploy(manifests, '--set=app=site');
		await follow('policy-selects-no-pods', /upgrade shop --set='app=web' /v);
	},
	async 'a budget that allows no eviction'({deploy, follow}) {
		const spec = {minAvailable: '{{ toJson .Values.minAvailable }}', selector: {matchLabels: {app: 'web'}}};
		await deploy(
			[workload({spec: {replicas: 2}}), resource('policy/v1', 'PodDisruptionBudget', 'web', {spec})],
			'--set=minAvailable=2',
		);
		await follow('disruption-budget-blocks-evictions', /upgrade shop --set='minAvailable=1' /v);
	},
	async 'a provisioner that does nothing'({
		createClusterResources,
		deploy,
		expectCause,
		skipGracePeriods,
		trial: {namespace},
	}) {
		await createClusterResources(storageClass(namespace));
		await deploy([claim({storageClassName: namespace})]);
		skipGracePeriods();
		await expectCause('provisioning-failed');
		await createClusterResources(volume(namespace, {claimRef: {namespace, name: 'data'}}));
	},
	async 'a claim that no pod mounts'({createClusterResources, deploy, expectCause, trial: {namespace}}) {
		const spec = {storageClassName: namespace};
		await createClusterResources(
			storageClass(namespace, {volumeBindingMode: 'WaitForFirstConsumer'}),
			volume(namespace, spec),
		);
		await deploy([web, claim(spec)], '--wait', '--timeout=3s');
		await expectCause('claim-not-mounted');
		await deploy([claimUser, claim(spec)]);
	},
	'a lost volume': withBoundClaim(async ({trial, expectCause}) => {
		await trial.kubectl(['delete', `pv/${trial.namespace}`, '--wait=false']);
		await trial.kubectl(['patch', `pv/${trial.namespace}`, removeFinalizers]);
		await expectCause('volume-lost');
		await apply(trial, volume(trial.namespace, {}));
	}),
	'a failed resize': withBoundClaim(async ({setStatus, expectCause}) => {
		await setStatus('pvc/data', condition('ControllerResizeError', 'True', 'QuotaExceeded'));
		await expectCause('volume-resize-failed');
		await setStatus('pvc/data', {conditions: null});
	}),
	'a claim deleted while in use': withBoundClaim(async ({trial, follow, deploy}) => {
		await trial.kubectl([
			'patch',
			`pv/${trial.namespace}`,
			'--patch={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}',
		]);
		await trial.kubectl(['delete', 'pvc/data', '--wait=false']);
		await follow('claim-terminating', /^kubectl patch persistentvolume\/.*Retain/v);
		await trial.kubectl(['delete', 'deployment/web', 'pvc/data', '--ignore-not-found']);
		await deploy([claimUser, claimForVolume(trial.namespace)]);
		await follow('volume-unavailable', /^kubectl patch persistentvolume\//v);
	}),
	async 'a field that the CRD lacks'({createClusterResources, deployHealthy, deploy, expectCause, trial}) {
		const group = `${trial.namespace}.example.test`;
		const widget = (spec: object) => [resource(`${group}/v1`, 'Widget', 'one', {spec})];
		await createClusterResources(widgetCrd(group, 'size'));
		await deployHealthy(widget({size: 1}));
		await deploy(widget({size: 1, shards: 2}));
		const {recommended} = await expectCause('field-not-in-crd');
		expect(recommended?.title).toBe(`Update CRD widgets.${group}`);
		await apply(trial, widgetCrd(group, 'size', 'shards'));
		await deploy(widget({size: 1, shards: 3}));
	},
	async 'a custom resource that reports an error'({
		createClusterResources,
		deployHealthy,
		deploy,
		follow,
		setStatus,
		trial,
	}) {
		const group = `${trial.namespace}.example.test`;
		const widget = (size: number) => [resource(`${group}/v1`, 'Widget', 'one', {spec: {size}})];
		await createClusterResources(crd(group, 'Widget'));
		await deployHealthy(widget(1));
		await deploy(widget(0));
		await setStatus(`widgets.${group}/one`, condition('Stalled', 'True', 'InvalidSize'));
		await follow('resource-not-ready', rollback);
		await setStatus(`widgets.${group}/one`, condition('Ready', 'True', 'Ready'));
	},
};
