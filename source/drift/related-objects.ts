import {buildGraph} from '../graph/graph.ts';
import {findFieldController} from '../graph/queries.ts';
import {getName, textAt} from '../kubernetes/fields.ts';
import type {KindVersion} from '../kubernetes/resource-name.ts';
import {buildListQuery} from '../kubernetes/selectors.ts';
import type {Cluster, Discovery} from '../kubernetes/types.ts';
import {formatGroupKind, isNamespaced} from '../manifest/address.ts';
import {toVerbatimReadFailure, type ReadFailure} from '../session/read-errors.ts';
import {uniqueBy} from '../shared/compact.ts';
import {isMapping, type JsonValue} from '../shared/json.ts';
import {managedByLabel, readHelmOwnership} from './desired.ts';
import type {DriftClusterContext} from './normalizer.ts';

export type DriftRelatedResources = {
	readonly autoscalers: readonly JsonValue[];
	/** Resources that have this release's ownership metadata. */
	readonly marked: readonly JsonValue[];
	readonly readErrors: readonly ReadFailure[];
};

type RelatedResourceScope = {
	readonly cluster: Cluster;
	readonly discovery: Discovery | null;
	readonly release: string;
	readonly namespace: string;
};

/** Always searched, because the release record that listed an orphaned resource may have been pruned. */
export const commonChartKinds: readonly KindVersion[] = [
	...['ConfigMap', 'Secret', 'Service', 'ServiceAccount', 'PersistentVolumeClaim'].map(kind => ({
		apiVersion: 'v1',
		kind,
	})),
	...['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({apiVersion: 'apps/v1', kind})),
	...['Job', 'CronJob'].map(kind => ({apiVersion: 'batch/v1', kind})),
	...['Role', 'RoleBinding'].map(kind => ({apiVersion: 'rbac.authorization.k8s.io/v1', kind})),
	...['Ingress', 'NetworkPolicy'].map(kind => ({apiVersion: 'networking.k8s.io/v1', kind})),
	{apiVersion: 'policy/v1', kind: 'PodDisruptionBudget'},
	{apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler'},
];

/** Keeps the first entry for each group and kind, so the release's own API version takes priority. */
const deduplicateKinds = (kinds: readonly KindVersion[]): readonly KindVersion[] =>
	uniqueBy(kinds.toReversed(), formatGroupKind);

/** Relates autoscalers and other controllers to the resources that they target. */
export const indexAutoscalers = (objects: readonly JsonValue[]): DriftClusterContext => {
	const graph = buildGraph(objects.filter(object => isMapping(object)));
	return {
		graph,
		scaledByAutoscaler(kind, name) {
			const controller = findFieldController(graph, {kind, namespace: null, name}, ['spec', 'replicas']);
			return controller === undefined ? null : `${textAt(controller, 'kind')} ${getName(controller)}`;
		},
	};
};

/**
 * Lists the namespace's autoscalers and the release's resources of every common or previously stored kind.
 *
 * Cluster-scoped kinds are listed cluster-wide. Failed requests are reported with the missing permission, except for
 * kinds that the backend does not have.
 */
export const readDriftRelatedResources = async (
	{cluster, discovery, release, namespace}: RelatedResourceScope,
	storedKinds: readonly KindVersion[],
	signal: AbortSignal,
): Promise<DriftRelatedResources> => {
	const served = discovery?.kinds ?? null;
	const isServed = ({apiVersion, kind}: KindVersion): boolean =>
		served?.some(entry => entry.kind === kind && entry.apiVersion === apiVersion) ?? true;
	const readErrors: ReadFailure[] = [];
	const list = async (
		{apiVersion, kind}: KindVersion,
		labelSelector: string | null,
	): Promise<readonly JsonValue[]> => {
		const found = await cluster.list(
			buildListQuery(apiVersion, kind, isNamespaced(apiVersion, kind, served) ? namespace : null, {
				labelSelector,
			}),
			signal,
		);
		if (found.ok) {
			return found.value;
		}

		if (found.problem.code !== 'not-found') {
			readErrors.push(toVerbatimReadFailure(kind, `list ${kind}`, found.problem));
		}

		return [];
	};

	const kinds = deduplicateKinds([...storedKinds, ...commonChartKinds].filter(kind => isServed(kind)));
	const [autoscalers, ...helmManaged] = await Promise.all([
		list({apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler'}, null),
		...kinds.map(async kind => list(kind, `${managedByLabel}=Helm`)),
	]);
	return {
		autoscalers: autoscalers ?? [],
		marked: helmManaged.flat().filter(object => {
			const ownership = readHelmOwnership(object);
			return ownership.release === release && ownership.namespace === namespace;
		}),
		readErrors,
	};
};
