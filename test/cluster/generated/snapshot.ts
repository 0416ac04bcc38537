/** Reads everything in a case's namespace, once the controllers have nothing left to do. */
import {once} from 'node:events';
import {connectToApi} from '../harness/api.ts';
import {until, type Trial} from '../harness/trial.ts';
import {getAddress, getAt, type Resource} from './objects.ts';

/** Objects by address. */
export type Snapshot = ReadonlyMap<string, Resource>;

export const isWorkload = ({kind}: Resource): boolean => ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind);

/** Follows owners, so it includes the pods of a Deployment's ReplicaSets. */
export const listPods = (snapshot: Snapshot, owner: Resource): readonly Resource[] =>
	[...snapshot.values()]
		.filter(({metadata}) => metadata.ownerReferences?.some(({uid}) => uid === owner.metadata.uid))
		.flatMap(dependent => (dependent.kind === 'Pod' ? [dependent] : listPods(snapshot, dependent)));

function isRolledOut(workload: Resource, snapshot: Snapshot): boolean {
	const count = (path: string): number => Number(getAt(workload, path) ?? 0);
	const isDaemonSet = workload.kind === 'DaemonSet';
	const desired = count(isDaemonSet ? 'status.desiredNumberScheduled' : 'spec.replicas');
	const updated = count(isDaemonSet ? 'status.updatedNumberScheduled' : 'status.updatedReplicas');
	const exempt =
		getAt(workload, 'spec.updateStrategy.type') === 'OnDelete'
			? desired
			: count('spec.updateStrategy.rollingUpdate.partition');
	return (
		count('status.observedGeneration') === count('metadata.generation') &&
		updated >= desired - exempt &&
		count(isDaemonSet ? 'status.numberReady' : 'status.readyReplicas') === desired &&
		listPods(snapshot, workload).length === desired
	);
}

const settledConditions: Readonly<Record<string, (object: Resource) => boolean>> = {
	Pod: pod => getAt(pod, 'status.phase') !== 'Pending',
	Job: job => getAt(job, 'status.completionTime') !== undefined,
	CustomResourceDefinition: crd =>
		JSON.stringify(getAt(crd, 'status.conditions') ?? []).includes('InitialNamesAccepted'),
};

function isSettled(object: Resource, snapshot: Snapshot): boolean {
	const {deletionTimestamp, ownerReferences = [], annotations} = object.metadata;
	const exists = (uid: string | undefined): boolean => snapshot.values().some(({metadata}) => metadata.uid === uid);
	if (deletionTimestamp !== undefined || !ownerReferences.every(({uid}) => exists(uid))) {
		return false;
	}

	if (object['type'] === 'kubernetes.io/service-account-token') {
		return exists(annotations?.['kubernetes.io/service-account.uid']);
	}

	return isWorkload(object) ? isRolledOut(object, snapshot) : (settledConditions[object.kind]?.(object) ?? true);
}

/** These only mirror other objects. */
const ignoredResources = new Set(['events', 'endpoints', 'endpointslices', 'controllerrevisions']);

export async function openNamespaceReader(trial: Trial, group: string): Promise<() => Promise<Snapshot>> {
	const {namespace} = trial;
	const api = await connectToApi(trial.kubeconfig);
	trial.atEnd(async () => {
		api.close();
	});

	const collections = await api.discover();
	// The custom resources of other tests come and go, and are not in this namespace.
	const builtIn = collections.filter(
		({prefix, resource, isNamespaced}) =>
			isNamespaced &&
			!ignoredResources.has(resource) &&
			/^\/api\/|^\/apis\/\w+(?:[\w.]+k8s\.io)?\//v.test(prefix),
	);
	const paths = [
		...builtIn.map(({prefix, resource}) => `${prefix}/namespaces/${namespace}/${resource}`),
		`/apis/${group}/v1/namespaces/${namespace}/widgets`,
		`/apis/apiextensions.k8s.io/v1/customresourcedefinitions?fieldSelector=metadata.name%3Dwidgets.${group}`,
	];

	const request = async (path: string): Promise<{status: number; body: string}> => {
		const response = api.get(path).setEncoding('utf8');
		const reply = {status: 0, body: ''};
		// Iterating over an HTTP/2 stream sometimes fails with "Premature close" after a complete response.
		response.on('response', headers => (reply.status = headers[':status'] ?? 0));
		response.on('data', (chunk: string) => (reply.body += chunk));
		await once(response, 'close');
		return reply;
	};

	const list = async (path: string): Promise<readonly Resource[]> => {
		let reply = await request(path);
		if (reply.status === 429) {
			await until('the storage of a changed CRD is initialized', async () => {
				reply = await request(path);
				return reply.status !== 429;
			});
		}

		if (reply.status === 404) {
			return [];
		}

		const body = JSON.parse(reply.body) as {apiVersion: string; kind: string; items?: Resource[]};
		if (body.items === undefined) {
			throw new Error(`Listing ${path} failed: ${reply.body}`);
		}

		return body.items.map(item => ({...item, apiVersion: body.apiVersion, kind: body.kind.replace(/List$/v, '')}));
	};

	const lists = new Map<string, readonly Resource[]>();
	const read = async (selected: readonly string[]): Promise<Snapshot> => {
		await Promise.all(selected.map(async path => lists.set(path, await list(path))));
		return new Map([...lists.values()].flat().map(object => [getAddress(object), object]));
	};

	const listUnsettled = (snapshot: Snapshot): readonly string[] => [
		...[`ServiceAccount/${namespace}/default`, `ConfigMap/${namespace}/kube-root-ca.crt`].filter(
			address => !snapshot.has(address),
		),
		...snapshot.keys().filter(address => !isSettled(snapshot.get(address)!, snapshot)),
	];

	return async () => {
		let snapshot = await read(paths);
		if (listUnsettled(snapshot).length === 0) {
			return snapshot;
		}

		const polled = paths.filter(
			path => lists.get(path)!.length > 0 || /(?:pods|replicasets|serviceaccounts|configmaps)$/v.test(path),
		);
		await until('the controllers are idle', async () => {
			snapshot = await read(polled);
			return listUnsettled(snapshot).length === 0;
		}).catch((error: unknown) => {
			throw new Error(`Not settled: ${listUnsettled(snapshot).join(', ')}`, {cause: error});
		});
		return read(paths);
	};
}
