import {Buffer} from 'node:buffer';
import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {gzipSync} from 'node:zlib';
import {describe, expect, it, onTestFinished} from 'vitest';
import {objectAt} from '../../source/kubernetes/fields.ts';
import {collectReleaseFacts} from '../../source/triage/pipeline.ts';
import {network} from '../../source/triage/detect/network/subject.ts';
import {detectResourceFailures} from '../../source/triage/detect/rollouts/resource-status.ts';
import {rollouts} from '../../source/triage/detect/rollouts/subject.ts';
import {storage} from '../../source/triage/detect/storage/subject.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {buildKubectlCommand} from '../../source/triage/options/options.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import type {Facts} from '../../source/triage/types.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {
	autoscaler,
	claim,
	ingress,
	networkPolicy,
	resource,
	service,
	toManifestText,
	widgetCrd,
	workload,
	type Manifest,
} from '../support/builders/manifests.ts';
import {at, releaseJson, type RecordInput} from '../support/builders/record.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';

/** A release upgraded from `before` to `manifests`, whose pods have been ready since the first revision. */
type Situation = {
	readonly manifests: readonly Manifest[];
	readonly before?: readonly Manifest[];
	/** Live resources that differ from the manifest or are not part of it. */
	readonly live?: readonly Manifest[];
	readonly crds?: readonly Manifest[];
	readonly config?: RecordInput['config'];
};

const toBase64 = (data: string | Uint8Array): string => Buffer.from(data).toString('base64');

function buildRecord(revision: number, {manifests, crds = [], config = {}}: Situation): Manifest {
	const [status, created] = revision === 1 ? ['superseded', 0] : ['deployed', 3600];
	const manifest = toManifestText(manifests.map(({status: _status, ...rest}) => rest));
	const release = JSON.parse(releaseJson({revision, status, created, manifest, config})) as {chart: object};
	const files = crds.map(crd => ({name: 'crds/crd.yaml', data: toBase64(JSON.stringify(crd))}));
	const payload = toBase64(gzipSync(JSON.stringify({...release, chart: {...release.chart, files}})));
	return resource('v1', 'Secret', `sh.helm.release.v1.web.v${revision}`, {
		type: 'helm.sh/release.v1',
		data: {release: toBase64(payload)},
		metadata: {
			creationTimestamp: at(created),
			labels: {owner: 'helm', name: 'web', status, version: String(revision)},
		},
	});
}

function simulate(manifest: Manifest): readonly Manifest[] {
	const metadata = {
		...manifest.metadata,
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
		annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
		managedFields: [{manager: 'helm', operation: 'Update', time: at(3600)}],
	};
	if (manifest.kind !== 'Deployment' || objectAt(manifest, 'spec')['replicas'] === 0) {
		return [{...manifest, metadata}];
	}

	const status = {
		phase: 'Running',
		conditions: [{type: 'Ready', status: 'True'}],
		containerStatuses: [{name: 'main', ready: true, state: {running: {startedAt: at(10)}}}],
	};
	return [
		{
			...manifest,
			metadata,
			status: {
				replicas: 1,
				updatedReplicas: 1,
				readyReplicas: 1,
				availableReplicas: 1,
				conditions: [{type: 'Available', status: 'True'}],
			},
		},
		resource('v1', 'Pod', `${metadata.name}-a`, {
			spec: objectAt(manifest, 'spec.template.spec'),
			status,
			metadata: objectAt(manifest, 'spec.template.metadata'),
		}),
	];
}

async function collect(situation: Situation, {readLive = true} = {}): Promise<Facts> {
	const {manifests, before = manifests, live = []} = situation;
	const current = manifests.map(
		item => live.find(({kind, metadata}) => kind === item.kind && metadata.name === item.metadata.name) ?? item,
	);
	const applied = current.flatMap(item => simulate(item));
	const unlisted = live.filter(item => !current.includes(item));
	const items = [buildRecord(1, {manifests: before}), buildRecord(2, situation), ...applied, ...unlisted].map(
		item => ({
			...item,
			metadata: {
				creationTimestamp: at(0),
				...(!/(?:Class|Definition|Configuration)$/v.test(item.kind) && {namespace: 'shop'}),
				...item.metadata,
			},
		}),
	);
	const directory = await mkdtemp(path.join(os.tmpdir(), 'detectors-'));
	onTestFinished(async () => rm(directory, {recursive: true}));
	await writeFile(path.join(directory, 'dump.json'), JSON.stringify({apiVersion: 'v1', kind: 'List', items}));
	const {facts} = await valueOf(
		collectReleaseFacts(
			await createRealSession({from: directory}),
			{namespace: 'shop', name: 'web', live: readLive},
			new AbortController().signal,
		),
	);
	return facts;
}

const detect = (facts: Facts) =>
	[storage, rollouts, network]
		.flatMap(({detectors}) => detectors)
		.filter(detector => detector !== detectResourceFailures)
		.flatMap(detector => detector(facts));

const web = workload();
const served = (...more: Manifest[]): Situation => ({manifests: [web, service(), ...more]});
const warning = (kind: string, name: string, reason: string) =>
	resource('v1', 'Event', 'event', {
		type: 'Warning',
		reason,
		message: 'quota exceeded',
		involvedObject: {kind, name, namespace: 'shop'},
	});
const gatewayApi = 'gateway.networking.k8s.io/v1';
const gateway = (namespace: string, from = 'Same') =>
	resource(gatewayApi, 'Gateway', 'edge', {
		spec: {listeners: [{name: 'http', port: 80, allowedRoutes: {namespaces: {from}}}]},
		metadata: {namespace},
	});
const routed = (backend: object, parent: object = {}, conditions: object[] = []): Situation => ({
	...served(
		resource(gatewayApi, 'HTTPRoute', 'web', {
			spec: {
				parentRefs: [{name: 'edge', ...parent}],
				rules: [{backendRefs: [{name: 'web', port: 80, ...backend}]}],
			},
			status: {parents: [{conditions}]},
		}),
	),
	live: [gateway('shop'), gateway('closed'), gateway('open', 'All')],
});
const pendingClaim = (fields: object, ...events: Manifest[]): Situation => ({
	manifests: [{...claim({storageClassName: 'fast'}), status: {phase: 'Pending'}}],
	live: [
		resource('storage.k8s.io/v1', 'StorageClass', 'fast', {provisioner: 'csi.example.test', ...fields}),
		...events,
	],
});
const reconfigured = (container: object): Situation => {
	const user = workload({container, pod: {volumes: [{name: 'files', configMap: {name: 'settings'}}]}});
	const settings = (mode: string) => resource('v1', 'ConfigMap', 'settings', {data: {mode, other: 'same'}});
	return {before: [user, settings('blue')], manifests: [user, settings('green')]};
};

const mount = {name: 'files', mountPath: '/etc/app'};
const login = (password: string) => [
	workload({container: {envFrom: [{secretRef: {name: 'login'}}]}}),
	resource('v1', 'Secret', 'login', {data: {password: toBase64(password)}}),
];
const rotated = {before: login('aB3dE5gH7j'), manifests: login('Zy8Xw6Vu4T')};
const failingAutoscaler = (target: string, type: string, reason: string) => ({
	...autoscaler(target),
	status: {conditions: [{type, status: 'False', reason}]},
});
const withoutMetrics = failingAutoscaler('web', 'ScalingActive', 'FailedGetResourceMetric');
const crd = (...fields: string[]) => widgetCrd('example.test', ...fields);
const widget = (spec: object) => resource('example.test/v1', 'Widget', 'one', {spec});
const pruned = {manifests: [widget({size: 1, shards: 3})], live: [widget({size: 1}), crd('size', 'legacy')]};
const nginx = resource('networking.k8s.io/v1', 'IngressClass', 'nginx');
const budget = (pods: number) =>
	resource('policy/v1', 'PodDisruptionBudget', 'web', {
		spec: {selector: {matchLabels: {app: 'web'}}},
		status: {expectedPods: pods, desiredHealthy: pods},
	});
const leader = service({selector: {app: 'web', 'vault-active': 'true'}}, 'active');

describe('detectors', () => {
	it.each<[string, string, Situation]>([
		[
			'changed pod labels',
			'service-selects-no-pods outage',
			{
				before: [workload({labels: {tier: 'a'}}), service({selector: {tier: 'a'}})],
				manifests: [workload({labels: {tier: 'b'}}), service({selector: {tier: 'a'}})],
			},
		],
		[
			'an edited selector',
			'service-selects-no-pods outage',
			{...served(), live: [service({selector: {app: 'x'}})]},
		],
		['a routed Service without a leader', 'service-selects-no-pods outage', served(leader, ingress('active'))],
		[
			'the Service of a disabled component',
			'service-selects-no-pods info',
			served(service({selector: {app: 'ui'}}, 'ui')),
		],
		[
			'a named port of another protocol',
			'service-target-port outage',
			{manifests: [web, service({ports: [{port: 53, protocol: 'UDP', targetPort: 'http'}]})]},
		],
		[
			'a failed load balancer',
			'load-balancer-pending degraded',
			{
				manifests: [web, {...service({type: 'LoadBalancer', clusterIP: '10.0.0.1'}), status: {}}],
				live: [warning('Service', 'web', 'SyncLoadBalancerFailed')],
			},
		],
		['a missing route backend', 'backend-service-missing outage', routed({name: 'gone'})],
		['a wrong route port', 'backend-port-missing outage', routed({port: 8080})],
		['a missing Gateway', 'gateway-missing outage', routed({}, {name: 'gone'})],
		['a missing listener', 'route-not-accepted outage', routed({}, {sectionName: 'https'})],
		['a Gateway closed to the namespace', 'route-not-accepted outage', routed({}, {namespace: 'closed'})],
		[
			'a missing ReferenceGrant',
			'route-not-accepted degraded',
			routed({}, {}, [{type: 'ResolvedRefs', status: 'False', reason: 'RefNotPermitted'}]),
		],
		['an Ingress without a class', 'ingress-class-missing risk', {...served(ingress()), live: [nginx]}],
		[
			'a rejected Ingress',
			'route-not-accepted degraded',
			{...served(ingress()), live: [warning('Ingress', 'web', 'FailedBuildModel')]},
		],
		[
			'a webhook without its Service',
			'backend-service-missing blocked',
			served(
				resource('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'web', {
					webhooks: [{name: 'a', clientConfig: {service: {name: 'gone', namespace: 'shop'}}}],
				}),
			),
		],
		[
			'a provisioning error',
			'provisioning-failed blocked',
			pendingClaim({}, warning('PersistentVolumeClaim', 'data', 'ProvisioningFailed')),
		],
		['a missing CSI driver', 'provisioning-failed blocked', pendingClaim({})],
		[
			'a missing local volume',
			'volume-unavailable blocked',
			pendingClaim({provisioner: 'kubernetes.io/no-provisioner'}),
		],
		[
			'a lost volume',
			'volume-lost blocked',
			{manifests: [{...claim({volumeName: 'disk'}), status: {phase: 'Lost'}}]},
		],
		[
			'a failed resize',
			'volume-resize-failed risk',
			{
				manifests: [
					{
						...claim(),
						status: {phase: 'Bound', conditions: [{type: 'ControllerResizeError', status: 'True'}]},
					},
				],
			},
		],
		[
			'a changed subPath file',
			'config-not-reloaded blocked',
			reconfigured({volumeMounts: [{...mount, subPath: 'mode'}]}),
		],
		['a changed mounted file', 'config-not-reloaded info', reconfigured({volumeMounts: [mount]})],
		["a subchart's random password", 'secret-regenerated risk', rotated],
		[
			'a password changed through values',
			'config-not-reloaded blocked',
			{...rotated, config: {password: 'Zy8Xw6Vu4T'}},
		],
		['a field that a foreign CRD prunes', 'field-not-in-crd blocked', pruned],
		[
			"an operator's outdated CRD",
			'crd-outdated risk',
			{manifests: [web], crds: [crd('size', 'shards')], live: [crd('size')]},
		],
		[
			'a wrong autoscaler target',
			'autoscaler-target-missing risk',
			served(failingAutoscaler('gone', 'AbleToScale', 'FailedGetScale')),
		],
		['an autoscaler without requests', 'autoscaler-request-missing risk', served(withoutMetrics)],
		[
			'an autoscaler without metrics',
			'autoscaler-metrics-unavailable risk',
			{manifests: [workload({container: {resources: {requests: {cpu: '1'}}}}), withoutMetrics]},
		],
		[
			'a policy that lost its pods',
			'policy-selects-no-pods risk',
			{before: [web, networkPolicy(8080)], manifests: [web, networkPolicy(8080, 'site')]},
		],
		['a budget without slack', 'disruption-budget-blocks-evictions info', served(budget(2))],
	])('reports %s as %s', async (_title, expected, situation) => {
		expect(detect(await collect(situation)).map(({code, impact}) => `${code} ${impact.level}`)).toEqual([expected]);
		expect(detect(await collect(situation, {readLive: false})), 'without live resources').toEqual([]);
	});

	it.each<[string, Situation]>([
		['a Service without a selector', served(service({selector: {}}, 'manual'))],
		['a Service for an elected leader', served(leader)],
		[
			'a workload that the chart scales to zero',
			served(workload({name: 'ui', spec: {replicas: 0}}), service({selector: {app: 'ui'}}, 'ui')),
		],
		[
			'the port of a disabled feature',
			{
				manifests: [
					web,
					service({
						ports: [
							{name: 'http', port: 8080},
							{name: 'metrics', port: 9090, targetPort: 'metrics'},
						],
					}),
				],
			},
		],
		[
			'a container that declares no ports',
			{manifests: [workload({container: {ports: []}}), service({ports: [{port: 80}]})]},
		],
		[
			'a port set only in arguments',
			{manifests: [workload({container: {args: ['--listen=:9443']}}), service({ports: [{port: 9443}]})]},
		],
		[
			'a placeholder port of a headless Service',
			{manifests: [web, service({clusterIP: 'None', ports: [{port: 1}]})]},
		],
		[
			'a port that another policy allows',
			{...served(networkPolicy(80)), live: [networkPolicy('http', 'web', 'platform')]},
		],
		['an AWS load balancer action', served(ingress('ssl-redirect', {name: 'use-annotation'}))],
		[
			'an Ingress that has an address',
			{...served({...ingress(), status: {loadBalancer: {ingress: [{ip: '192.0.2.1'}]}}}), live: [nginx]},
		],
		['a route to a shared Gateway', routed({}, {namespace: 'open'})],
		['a backend without weight', routed({name: 'canary', weight: 0})],
		['a claim that waits for its first pod', pendingClaim({volumeBindingMode: 'WaitForFirstConsumer'})],
		[
			'a changed key that no container reads',
			reconfigured({env: [{name: 'A', valueFrom: {configMapKeyRef: {name: 'settings', key: 'other'}}}]}),
		],
		['a file that is reloaded', reconfigured({volumeMounts: [mount], args: ['--watch']})],
		['an unused random Secret', {before: rotated.before.slice(1), manifests: rotated.manifests.slice(1)}],
		['a CRD newer than the chart', {manifests: [web], crds: [crd('size')], live: [crd('size', 'shards')]}],
		['a budget for a single replica', served(budget(1))],
	])('stays quiet about %s', async (_title, situation) => {
		expect(detect(await collect(situation))).toEqual([]);
	});

	it('reports a backend that is not in the input as not checked', async () => {
		const facts = await collect({manifests: [web, ingress('elsewhere')]});
		expect(detect(facts)).toEqual([]);
		expect(triage(facts).unknown).toContainEqual({what: wording('Service'), verb: null});
	});

	it('does not offer to apply a CRD that would prune fields', async () => {
		const [cause] = detect(await collect({...pruned, crds: [crd('size', 'shards')]}));
		expect(formatNeeds(cause?.fixes[0]?.needs)).toContain('| kubectl diff');
		expect(cause?.fixes[0]?.effect).toContain('removes spec.legacy');
	});

	it('keeps regenerated values out of the diagnosis', async () => {
		const text = JSON.stringify(triage(await collect(rotated)).findings);
		expect(text).toContain('Secret/login');
		expect(
			['aB3dE5gH7j', 'Zy8Xw6Vu4T']
				.flatMap(value => [value, toBase64(value)])
				.filter(value => text.includes(value)),
		).toEqual([]);
	});

	it('points kubectl at the cluster and user that were read', async () => {
		const target = {
			context: 'eu 1',
			namespace: 'shop',
			flags: ['--kubeconfig=a', '--kube-context=eu 1', '--kube-as-user=jo'],
		};
		expect(buildKubectlCommand({...(await collect(served())), target}, ['get', 'pods']).command).toBe(
			"kubectl get pods --namespace=shop --context='eu 1' --kubeconfig=a --as=jo",
		);
	});
});
