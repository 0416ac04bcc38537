/**
 * `npm run make-demo [NAMESPACE/NAME…]` records the demo's releases with the real Helm on the test cluster, and writes
 * one file per release to `fixtures/demo/recording`. Without arguments, it records all of them.
 */
import {mkdir, readFile, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import pLimit from 'p-limit';
import {parse} from 'yaml';
import {buildPodEvents, buildPodStatus, findBehavior, type Pod} from '../source/offline/memory/kubelet.ts';
import {removeFieldAtPath} from '../source/offline/memory/merge.ts';
import {formatServerTimestamp} from '../source/offline/memory/objects.ts';
import {simulationApiVersion, type ContainerBehavior, type Simulation} from '../source/offline/memory/simulation.ts';
import {getChildMapping, type Mapping} from '../source/shared/json.ts';
import {installFlux, startFlux, type Flux} from '../test/cluster/harness/flux.ts';
import {openClusterSession} from '../test/cluster/harness/session.ts';
import {tools} from '../test/cluster/harness/tool-list.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import type {Trial} from '../test/cluster/harness/trial.ts';
import {startDemoCluster, type DemoCluster, type Resource} from './demo/cluster.ts';
import {demoFolder, demoNow, encodeBody, readBody, Recorder} from './demo/recorder.ts';
import {stories} from './demo/releases.ts';

const recordedResources = {
	'/api/v1': ['secrets', 'configmaps', 'services', 'pods', 'persistentvolumeclaims', 'events'],
	'/apis/apps/v1': ['deployments', 'replicasets', 'statefulsets', 'controllerrevisions'],
	'/apis/autoscaling/v2': ['horizontalpodautoscalers'],
	'/apis/batch/v1': ['jobs'],
	'/apis/discovery.k8s.io/v1': ['endpointslices'],
	'/apis/helm.toolkit.fluxcd.io/v2': ['helmreleases'],
	'/apis/source.toolkit.fluxcd.io/v1': ['helmcharts'],
	'/apis/networking.k8s.io/v1': ['ingresses'],
	'/apis/policy/v1': ['poddisruptionbudgets'],
};
const eventTtlMs = 3_600_000;
const progressDeadlineMs = 600_000;
const clusterCreatedAt = Date.parse('2019-05-13T09:21:40Z');

const behaviors = parse(await readFile(path.join(demoFolder, 'behaviors.yaml'), 'utf8')) as ContainerBehavior[];

const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

const writeList = async (name: string, items: readonly unknown[]): Promise<void> => {
	const file = path.join(demoFolder, 'recording', `${name}.json`);
	const lines = items.map(item => JSON.stringify(item)).join(',\n');
	await mkdir(path.dirname(file), {recursive: true});
	await writeFile(file, `{"apiVersion":"v1","kind":"List","items":[\n${lines}\n]}\n`);
};

const buildSimulation = (name: string, content: Partial<Simulation>): unknown => ({
	apiVersion: simulationApiVersion,
	kind: 'Simulation',
	metadata: {name},
	...content,
});

/** Shifts RFC 3339 timestamps, except Go's zero time, and the Unix times in Helm's labels. */
const shiftTimes = (json: string, shift: (time: number) => number): string =>
	json
		.replaceAll(/2\d{3}-\d\d-\d\dT\d\d:\d\d:\d\d/gv, time =>
			formatServerTimestamp(shift(Date.parse(`${time}Z`))).slice(0, -1),
		)
		.replaceAll(/(?<="(?:created|modified)At":")\d+/gv, seconds => String(shift(Number(seconds) * 1000) / 1000));

const expireProgress = (condition: Mapping): Mapping => {
	const deadline = Date.parse(condition['lastUpdateTime'] as string) + progressDeadlineMs;
	return condition['reason'] === 'ReplicaSetUpdated' && deadline < demoNow
		? {
				type: 'Progressing',
				status: 'False',
				reason: 'ProgressDeadlineExceeded',
				message: (condition['message'] as string).replace('is progressing', 'has timed out progressing'),
				lastUpdateTime: formatServerTimestamp(deadline),
				lastTransitionTime: formatServerTimestamp(deadline),
			}
		: condition;
};

/** The status at demo time, in a cluster that also has an ingress controller and a metrics server. */
const statusByKind: Readonly<Record<string, (resource: Resource) => Mapping>> = {
	Pod: pod => buildPodStatus(pod as Pod, findBehavior(pod as Pod, behaviors), demoNow),
	Deployment: ({status}) => ({conditions: (status!['conditions'] as Mapping[]).map(expireProgress)}),
	Ingress: () => ({loadBalancer: {ingress: [{ip: '203.0.113.24'}]}}),
	HorizontalPodAutoscaler: ({spec}) => ({
		currentReplicas: spec['minReplicas']!,
		desiredReplicas: spec['minReplicas']!,
		currentMetrics: [{type: 'Resource', resource: {name: 'cpu', current: {averageUtilization: 46}}}],
		conditions: [{type: 'ScalingActive', status: 'True', reason: 'ValidMetricFound'}],
	}),
};

/** Triage reads field managers only on what Helm wrote. The rest would double the size of the demo. */
const trimManagedFields = (resource: Resource): unknown =>
	resource.metadata.labels?.['owner'] === 'helm' ||
	(resource.metadata.labels?.['helm.sh/chart'] !== undefined && resource.metadata.ownerReferences === undefined)
		? resource
		: removeFieldAtPath(resource, ['metadata', 'managedFields']);

const moveToDemoTime = (recorded: Resource, release: Recorder): readonly Mapping[] => {
	const shift = (json: string): string => shiftTimes(json, time => release.toDemoTime(time));
	const json = shift(JSON.stringify(trimManagedFields(recorded)));
	const resource = JSON.parse(json.replaceAll(/127\.0\.0\.1:\d+/gv, 'source-controller.flux-system')) as Resource;
	const {kind, metadata} = resource;
	if (metadata.labels?.['owner'] === 'helm') {
		const maxBytes = release.truncatedRecords.has(metadata.name) ? 3072 : undefined;
		return [{...resource, data: encodeBody(kind, shift(readBody(resource)), maxBytes)}];
	}

	const status = statusByKind[kind]?.(resource);
	return [
		status === undefined ? resource : {...resource, status: {...resource.status, ...status}},
		...(kind === 'Pod' ? buildPodEvents(resource as Pod, findBehavior(resource as Pod, behaviors), demoNow) : []),
	];
};

const isExpiredEvent = ({kind, lastTimestamp, eventTime}: Mapping): boolean =>
	kind === 'Event' && Date.parse((lastTimestamp ?? eventTime) as string) < demoNow - eventTtlMs;

const recordRelease = async (cluster: DemoCluster, id: string, flux: Flux): Promise<void> => {
	const story = stories[id]!;
	const release = new Recorder(cluster, id, story, flux);
	await story.record(release);
	await release.settle();
	const {namespace, name, renders, runningUpgrades} = release;
	const lists = await Promise.all(
		Object.entries(recordedResources).flatMap(([group, plurals]) =>
			plurals.map(async plural => cluster.list(`${group}/namespaces/${namespace}/${plural}`)),
		),
	);
	const ownName = new RegExp(String.raw`^(?:sh\.helm\.release\.v1\.|data-|${namespace}-)?${name}\b`, 'v');
	const own = lists.flat().filter(({metadata}) => ownName.test(metadata.name));
	const allVolumes = await cluster.list('/api/v1/persistentvolumes');
	const volumes = allVolumes.filter(({spec}) =>
		own.some(({metadata}) => metadata.uid === getChildMapping(spec, 'claimRef')['uid']),
	);
	const resources = [...own, ...volumes]
		.flatMap(resource => moveToDemoTime(resource, release))
		.filter(resource => !isExpiredEvent(resource));
	await writeList(id, [...resources, buildSimulation(name, {renders, runningUpgrades})]);
	log(`Recorded ${id}`);
};

const recordCluster = async (cluster: DemoCluster): Promise<void> => {
	const lists = await Promise.all(
		[
			'/api/v1/namespaces',
			'/api/v1/nodes',
			'/apis/storage.k8s.io/v1/storageclasses',
			'/apis/networking.k8s.io/v1/ingressclasses',
		].map(cluster.list),
	);
	const resources = JSON.parse(
		shiftTimes(JSON.stringify(lists.flat().map(trimManagedFields)), () => clusterCreatedAt),
	) as Resource[];
	await writeList('cluster', [...resources, buildSimulation('containers', {behaviors})]);
	const session = await openClusterSession(cluster.kubeconfigs.admin);
	const discovery = await session.cluster!.discover(AbortSignal.timeout(30_000));
	if (!discovery.ok) {
		throw new Error(discovery.problem.message);
	}

	const scenario = {
		name: 'demo',
		serverTime: formatServerTimestamp(demoNow),
		context: 'demo',
		server: 'https://demo.invalid:6443',
		namespace: 'payments',
		clusterUid: resources.find(({metadata}) => metadata.name === 'kube-system')!.metadata.uid,
		helmVersion: tools.find(({id}) => id === 'helm4')!.version,
		kubernetesVersion: tools.find(({id}) => id === 'kube-apiserver')!.version,
		kinds: discovery.value.kinds,
	};
	await writeFile(path.join(demoFolder, 'recording/scenario.json'), `${JSON.stringify(scenario, null, '\t')}\n`);
};

const startDemoFlux = async ({programs, folder, kubeconfigs: {admin}}: DemoCluster): Promise<Flux> => {
	const namespace = 'monitoring';
	const kubectl: Trial['kubectl'] = async (line, {input = ''} = {}) => {
		const {stdout, stderr} = await execa(programs.kubectl, [`--namespace=${namespace}`, ...line], {
			input,
			env: {HOME: folder, KUBECONFIG: admin},
		});
		return {exitCode: 0, stdout, stderr};
	};

	await installFlux({kubectl});
	return startFlux({kubeconfig: admin, namespace, home: folder, kubectl});
};

const allIds = Object.keys(stories);
const ids = process.argv.length > 2 ? process.argv.slice(2) : allIds;
const unknown = ids.find(id => !allIds.includes(id));
if (unknown !== undefined) {
	throw new Error(`The demo has no release ${unknown}. Choose from: ${allIds.join(', ')}.`);
}

const cluster = await startDemoCluster(await ensureTools(log), behaviors);
try {
	for (const name of new Set(allIds.map(id => path.dirname(id)))) {
		await cluster.request('POST', '/api/v1/namespaces', {metadata: {name}});
	}

	const flux = await startDemoFlux(cluster);
	const limit = pLimit(10);
	const record = async (id: string): Promise<void> =>
		recordRelease(cluster, id, flux).catch((error: unknown) => {
			log(`Could not record ${id}: ${String(error)}`);
			process.exitCode = 1;
		});
	await Promise.all(ids.map(async id => limit(record, id)));
	await flux.stop();
	await recordCluster(cluster);
} finally {
	await cluster.stop();
}
