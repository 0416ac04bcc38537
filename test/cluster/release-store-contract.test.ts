/** Runs the release storage contracts on a dedicated API server, because they list records in all namespaces. */
import {execa} from 'execa';
import {afterAll, beforeAll, describe, inject} from 'vitest';
import {releaseStoreContract, type ApiObject} from '../support/contracts/release-store.ts';
import {releaseWriterContract} from '../support/contracts/release-writer.ts';
import {openClusterSession} from './harness/session.ts';
import {isOwnCluster} from './harness/start-trial.ts';
import {startCluster, type RunningCluster} from './harness/start.ts';

let cluster: RunningCluster;

const kubectl = async (arguments_: readonly string[], input = ''): Promise<string> => {
	const {stdout} = await execa(
		cluster.programs.kubectl,
		[...arguments_, `--kubeconfig=${cluster.kubeconfigs.admin}`],
		{input},
	);
	return stdout;
};

/** Keeps only the metadata that a client may set on creation. */
const toCreateRequest = ({metadata: {name, namespace, labels, annotations}, ...object}: ApiObject): unknown => ({
	...object,
	metadata: {name, namespace, labels, annotations},
});

const getKey = ({metadata: {namespace, name}}: ApiObject): string => `${namespace}/${name}`;

describe.runIf(isOwnCluster())('on a dedicated cluster', () => {
	beforeAll(async () => {
		cluster = await startCluster(inject('cluster').programs);
		await Promise.all(['payments', 'shop'].map(async namespace => kubectl(['create', 'namespace', namespace])));
	});

	afterAll(async () => {
		await cluster.stop();
	});

	const create = async (objects: readonly ApiObject[]): Promise<void> => {
		await kubectl(
			['create', '-f', '-'],
			JSON.stringify({apiVersion: 'v1', kind: 'List', items: objects.map(object => toCreateRequest(object))}),
		);
	};

	const remove = async ({kind, metadata: {name, namespace}}: ApiObject): Promise<void> => {
		await kubectl(['delete', kind, name, `--namespace=${namespace}`]);
	};

	const close = async (): Promise<void> => {
		await kubectl(['delete', 'secrets,configmaps', '--all-namespaces', '--selector=owner=helm', '--wait=false']);
	};

	releaseStoreContract('a real API server', async (objects, driver) => {
		if (objects.length > 0) {
			await create(objects);
		}

		const created = JSON.parse(
			await kubectl([
				'get',
				'secrets,configmaps',
				'--all-namespaces',
				'--selector=owner=helm',
				'-o',
				'json',
				'--show-managed-fields',
			]),
		) as {items: readonly ApiObject[]};
		const seen = new Map(created.items.map(object => [getKey(object), object]));
		const session = await openClusterSession(cluster.kubeconfigs.admin, {driver, namespace: 'payments'});
		return {store: session.store, seen: object => seen.get(getKey(object))!, remove, close};
	});

	releaseWriterContract('a real API server', async (objects, driver) => {
		await create(objects);
		const {store, writer} = await openClusterSession(cluster.kubeconfigs.admin, {driver, namespace: 'payments'});
		return {
			store,
			writer: writer!,
			async touch({kind, metadata: {name, namespace}}) {
				await kubectl(['label', kind, name, `--namespace=${namespace}`, 'touched=yes']);
			},
			remove,
			close,
		};
	});
});
