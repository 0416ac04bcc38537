import {managedByLabel} from '../../core/drift/desired.ts';
import type {Surroundings} from '../../core/drift/fold.ts';
import {marksOf} from '../../core/drift/marks.ts';
import {groupOf, isNamespaced} from '../../core/manifest/address.ts';
import {objectAt, textAt} from '../../core/object/api-value.ts';
import {isMapping} from '../../core/record/json-kinds.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster, Discovery} from '../../ports/cluster.ts';
import {unreadFor, type Unread} from '../unread.ts';
import type {KindName} from './read-stored.ts';

export type Neighbours = {
	readonly surroundings: Surroundings;
	/** Resources that have this release's ownership metadata. */
	readonly marked: readonly JsonValue[];
	readonly unread: readonly Unread[];
};

type Where = {readonly cluster: Cluster; readonly discovery: Discovery | null; readonly release: string; readonly namespace: string};

/** Always searched, because the release record that listed an orphaned resource may have been pruned. */
export const usualKinds: readonly KindName[] = [
	...['ConfigMap', 'Secret', 'Service', 'ServiceAccount', 'PersistentVolumeClaim'].map(kind => ({apiVersion: 'v1', kind})),
	...['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({apiVersion: 'apps/v1', kind})),
	...['Job', 'CronJob'].map(kind => ({apiVersion: 'batch/v1', kind})),
	...['Role', 'RoleBinding'].map(kind => ({apiVersion: 'rbac.authorization.k8s.io/v1', kind})),
	...['Ingress', 'NetworkPolicy'].map(kind => ({apiVersion: 'networking.k8s.io/v1', kind})),
	{apiVersion: 'policy/v1', kind: 'PodDisruptionBudget'},
	{apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler'},
];

/** Keeps the first entry for each group and kind, so the release's own API version takes priority. */
const distinct = (kinds: readonly KindName[]): readonly KindName[] => new Map(kinds.toReversed().map(kind => [`${groupOf(kind.apiVersion)}/${kind.kind}`, kind])).values().toArray();

/** Indexes HorizontalPodAutoscalers by their scale target. */
export const autoscalersOf = (objects: readonly JsonValue[]): Surroundings => {
	const scaled = new Map(objects.filter(object => isMapping(object)).map(object => {
		const target = objectAt(objectAt(object, 'spec'), 'scaleTargetRef');
		return [`${textAt(target, 'kind') ?? ''}/${textAt(target, 'name') ?? ''}`, `HorizontalPodAutoscaler ${textAt(objectAt(object, 'metadata'), 'name') ?? ''}`] as const;
	}));
	return {scaledByAutoscaler: (kind, name) => scaled.get(`${kind}/${name}`) ?? null};
};

/**
 * Lists the namespace's autoscalers and the release's resources of every common or previously stored kind.
 *
 * Cluster-scoped kinds are listed cluster-wide. Failed requests are reported with the missing permission, except for
 * kinds that the backend does not have.
 */
export const readNeighbours = async ({cluster, discovery, release, namespace}: Where, stored: readonly KindName[], signal: AbortSignal): Promise<Neighbours> => {
	const served = discovery?.kinds ?? null;
	const isServed = ({apiVersion, kind}: KindName): boolean => served?.some(entry => entry.kind === kind && entry.apiVersion === apiVersion) ?? true;
	const unread: Unread[] = [];
	const list = async ({apiVersion, kind}: KindName, labelSelector: string | null): Promise<readonly JsonValue[]> => {
		const found = await cluster.list({
			apiVersion,
			kind,
			namespace: isNamespaced(apiVersion, kind, served) ? namespace : null,
			labelSelector,
			fieldSelector: null,
			limit: null,
		}, signal);
		if (found.ok) {
			return found.value;
		}

		if (found.problem.code !== 'not-found') {
			unread.push(unreadFor(kind, `list ${kind}`, found.problem));
		}

		return [];
	};

	const kinds = distinct([...stored, ...usualKinds].filter(kind => isServed(kind)));
	const [autoscalers, ...marked] = await Promise.all([
		list({apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler'}, null),
		...kinds.map(async kind => list(kind, `${managedByLabel}=Helm`)),
	]);
	return {
		surroundings: autoscalersOf(autoscalers ?? []),
		marked: marked.flat().filter(object => {
			const marks = marksOf(object);
			return marks.release === release && marks.namespace === namespace;
		}),
		unread,
	};
};
