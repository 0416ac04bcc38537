/** The test cluster, with the demo's kubelet and a volume provisioner in place of kwok. */
import {readFile} from 'node:fs/promises';
import type {IncomingMessage} from 'node:http';
import https from 'node:https';
import path from 'node:path';
import {json} from 'node:stream/consumers';
import {setTimeout} from 'node:timers/promises';
import {isPodReady} from '../../source/kubernetes/fields.ts';
import {buildPodStatus, findBehavior, type KubernetesObject, type Pod} from '../../source/offline/memory/kubelet.ts';
import {formatServerTimestamp} from '../../source/offline/memory/objects.ts';
import type {ContainerBehavior} from '../../source/offline/memory/simulation.ts';
import {getObjectField, isJsonSuperset, type Mapping} from '../../source/shared/json.ts';
import {startCluster, type RunningCluster} from '../../test/cluster/harness/start.ts';
import type {Programs} from '../../test/cluster/harness/tool-list.ts';

export type Resource = KubernetesObject & Mapping;

type Api = {
	readonly request: (method: string, url: string, body?: unknown) => Promise<Resource>;
	readonly list: (url: string) => Promise<readonly Resource[]>;
};

export type DemoCluster = RunningCluster & Api;

const connect = async ({server, folder, kubeconfigs}: RunningCluster): Promise<Api> => {
	const {users} = JSON.parse(await readFile(kubeconfigs.admin, 'utf8')) as {users: [{user: {token: string}}]};
	const ca = await readFile(path.join(folder, 'certs/apiserver.crt'));
	const request: Api['request'] = async (method, url, body) => {
		const headers = {
			authorization: `Bearer ${users[0].user.token}`,
			'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
		};
		const response = await new Promise<IncomingMessage>((resolve, reject) => {
			https
				.request(server + url, {method, headers, ca}, resolve)
				.on('error', reject)
				.end(JSON.stringify(body));
		});
		const result = (await json(response)) as Resource;
		// The kubelet and the provisioner race with the controllers, and try again in their next pass.
		const lostRace = [404, 409].includes(response.statusCode!) && /\/(?:pods\/|persistentvolumes$)/v.test(url);
		if (response.statusCode! >= 400 && !lostRace) {
			throw new Error(`${method} ${url}: ${JSON.stringify(result)}`);
		}

		return result;
	};

	return {
		request,
		async list(url) {
			const {apiVersion, kind, items} = await request('GET', url);
			return (items as Resource[]).map(item => ({...item, apiVersion, kind: kind.replace(/List$/v, '')}));
		},
	};
};

const runPods = async (api: Api, behaviors: readonly ContainerBehavior[]): Promise<void> => {
	const pods = (await api.list('/api/v1/pods?fieldSelector=spec.nodeName!=')) as readonly Pod[];
	await Promise.all(
		pods.map(async pod => {
			const {namespace, name, deletionTimestamp, resourceVersion} = pod.metadata as Pod['metadata'] & Mapping;
			const url = `/api/v1/namespaces/${namespace}/pods/${name}`;
			const status = buildPodStatus(pod, findBehavior(pod, behaviors), Date.now());
			if (deletionTimestamp !== undefined) {
				await api.request('DELETE', `${url}?gracePeriodSeconds=0`);
			} else if (!isPodReady(pod) && !isJsonSuperset(pod.status ?? {}, status)) {
				await api.request('PATCH', `${url}/status`, {metadata: {resourceVersion}, status});
			}
		}),
	);
};

const provisionVolumes = async (api: Api): Promise<void> => {
	const claims = await api.list('/api/v1/persistentvolumeclaims');
	for (const {metadata, spec} of claims.filter(({status}) => status?.['phase'] === 'Pending')) {
		await api.request('POST', '/api/v1/persistentvolumes', {
			metadata: {name: `pvc-${metadata.uid}`},
			spec: {
				accessModes: spec['accessModes'],
				storageClassName: spec['storageClassName'],
				capacity: getObjectField(spec, 'resources')['requests'],
				claimRef: {namespace: metadata.namespace, name: metadata.name, uid: metadata.uid},
				csi: {driver: 'disk.csi.example.com', volumeHandle: metadata.uid},
			},
		});
	}
};

const reportNodesReady = async (api: Api): Promise<void> => {
	const lastHeartbeatTime = formatServerTimestamp(Date.now());
	for (const {metadata} of await api.list('/api/v1/nodes')) {
		await api.request('PATCH', `/api/v1/nodes/${metadata.name}/status`, {
			status: {conditions: [{type: 'Ready', status: 'True', reason: 'KubeletReady', lastHeartbeatTime}]},
		});
	}
};

export const startDemoCluster = async (
	programs: Programs,
	behaviors: readonly ContainerBehavior[],
): Promise<DemoCluster> => {
	const cluster = await startCluster({...programs, kwok: 'true'});
	const api = await connect(cluster);
	await api.request('POST', '/apis/storage.k8s.io/v1/storageclasses', {
		metadata: {name: 'ssd'},
		provisioner: 'disk.csi.example.com',
	});
	await api.request('POST', '/apis/networking.k8s.io/v1/ingressclasses', {
		metadata: {name: 'traefik'},
		spec: {controller: 'traefik.io/ingress-controller'},
	});
	const stopped = new AbortController();
	const running = (async () => {
		while (!stopped.signal.aborted) {
			await Promise.all([reportNodesReady(api), runPods(api, behaviors), provisionVolumes(api), setTimeout(700)]);
		}
	})();
	return {
		...cluster,
		...api,
		async stop() {
			stopped.abort();
			await running;
			await cluster.stop();
		},
	};
};
