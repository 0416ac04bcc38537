/** Records every version of every object in a namespace, and of the cluster-scoped ones that its releases manage. */
import {createInterface} from 'node:readline';
import {json} from 'node:stream/consumers';
import {connectToApi, type Collection} from './api.ts';

export type LiveObject = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {
		readonly name: string;
		readonly namespace?: string;
		readonly uid: string;
		readonly deletionTimestamp?: string;
		readonly labels?: Readonly<Record<string, string>>;
		readonly annotations?: Readonly<Record<string, string>>;
		readonly ownerReferences?: ReadonlyArray<{readonly kind: string}>;
	};
	readonly type?: string;
	readonly data?: Readonly<Record<string, string>>;
	readonly spec?: {readonly volumeName?: string};
};

/** `time` is when the test saw it. */
export type ObjectVersion = {readonly time: number; readonly object: LiveObject; readonly isDeleted: boolean};

/** Controllers create and delete these all the time. */
const derivedResources = new Set([
	'events',
	'leases',
	'endpoints',
	'endpointslices',
	'replicasets',
	'controllerrevisions',
]);

/** The result's `stop` returns the versions in the order seen. */
export async function recordObjects(kubeconfig: string, namespace: string) {
	const api = await connectToApi(kubeconfig);
	const versions: ObjectVersion[] = [];
	/** The existing objects by UID, for each watched collection. */
	const collections = new Map<string, Map<string, LiveObject>>();
	const record = (existing: Map<string, LiveObject>, object: LiveObject, isDeleted: boolean): void => {
		const {uid, annotations} = object.metadata;
		const home = object.metadata.namespace ?? annotations?.['meta.helm.sh/release-namespace'];
		if (home === namespace) {
			versions.push({time: Date.now(), object, isDeleted});
			existing.set(uid, object);
		}

		if (isDeleted || home !== namespace) {
			existing.delete(uid);
		}
	};

	const watch = (path: string, onObject: (object: LiveObject, isDeleted: boolean) => void): void => {
		const stream = api.get(`${path}watch=1&resourceVersion=0`).on('error', () => undefined);
		createInterface({input: stream})
			.on('error', () => undefined)
			.on('line', line => {
				const [, type] = /^\{"type":"(ADDED|MODIFIED|DELETED)".*\}$/v.exec(line) ?? [];
				if (type !== undefined) {
					onObject((JSON.parse(line) as {object: LiveObject}).object, type === 'DELETED');
				}
			});
	};

	const watchCollection = ({prefix, resource, isNamespaced}: Collection): void => {
		const path = isNamespaced
			? `${prefix}/namespaces/${namespace}/${resource}?`
			: `${prefix}/${resource}?labelSelector=app.kubernetes.io/managed-by%3DHelm&`;
		if (!collections.has(path) && !derivedResources.has(resource)) {
			const existing = new Map<string, LiveObject>();
			collections.set(path, existing);
			watch(path, (object, isDeleted) => {
				record(existing, object, isDeleted);
			});
		}
	};

	const discover = async (): Promise<void> => {
		for (const collection of await api.discover()) {
			watchCollection(collection);
		}
	};

	const refresh = async (): Promise<void> => {
		for (const [path, existing] of [...collections].filter(([, {size}]) => size > 0)) {
			const {items = [], code = 404} = (await json(api.get(path))) as {
				items?: readonly LiveObject[];
				code?: number;
			};
			if (code !== 404) {
				throw new Error(`Listing ${path} failed with status ${code}`);
			}

			for (const [uid, object] of [...existing]) {
				const current = items.find(item => item.metadata.uid === uid);
				record(existing, {...object, ...current}, current === undefined);
			}
		}
	};

	await discover();
	return {
		/** Starts to watch the kinds that have been defined since. */
		discover,
		/** Reads the known objects again, because their latest events may not have arrived. */
		refresh,
		stop(): readonly ObjectVersion[] {
			api.close();
			return versions;
		},
	};
}
