import {listConfigUses} from '../../graph/config.ts';
import {listEdges} from '../../graph/graph.ts';
import {listControllers} from '../../graph/queries.ts';
import type {Edge} from '../../graph/types.ts';
import {
	getContainerStartTime,
	getName,
	hasLoadBalancerAddress,
	textAt,
	getAnnotations,
} from '../../kubernetes/fields.ts';
import {getApiGroup} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {isUninstallStatus} from '../../release/history/status.ts';
import type {Revision} from '../../release/history/types.ts';
import {readChartCrds} from '../../release/record/chart-files.ts';
import type {CachedSession} from '../../session/types.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import {getWorkloads} from '../facts/workloads.ts';
import type {Facts} from '../types.ts';
import {buildLiveGraph, isStoredIn} from './graphs.ts';
import {listAwaitedServices} from './init-containers.ts';
import {
	getLastWriteTime,
	getPreviousRevision,
	listManifestResources,
	listReleaseResources,
	listRevisionsLiveAt,
} from './lookup.ts';
import {readPermissions} from './read-permissions.ts';
import {readPodInputs} from './read-pod-inputs.ts';
import {readServers, type ClientSearch} from './read-servers.ts';
import {listNamespaces, ResourceReader} from './reader.ts';
import type {RelatedResources} from './types.ts';

/** Each manifest must be parsed, which is slow for large charts. */
const maxEarlierManifests = 6;

/**
 * Reads the targets of references that lead out of the release. What a pod reads is checked by the kubelet, so it is
 * read only if the upgrade has removed it from the manifest or a controller should produce it.
 */
async function readReferences(reader: ResourceReader, facts: Facts): Promise<void> {
	const graph = buildLiveGraph(facts);
	const previous = getPreviousRevision(facts.history)?.record.decoded?.release;
	const isInDoubt = ({to}: Edge): boolean =>
		(previous ? isStoredIn(previous, to) : false) || listControllers(graph, to).length > 0;
	const pods = getWorkloads(facts).flatMap(workload => workload.pods ?? []);
	const edges = [
		...listReleaseResources(facts).flatMap(({live}) => [
			...graph.edgesFrom(live, 'backend', 'tls-secret', 'gateway', 'gateway-class', 'governing-service'),
			...graph
				.edgesFrom(live, 'config', 'service-account')
				.filter(edge => edge.state === 'unknown' && isInDoubt(edge)),
		]),
	];
	await Promise.all([
		reader.get([
			...edges.filter(({state}) => state === 'unknown').map(({to}) => to),
			...getWorkloads(facts).flatMap(workload => listAwaitedServices(workload)),
		]),
		readPodInputs(reader, pods),
	]);
}

async function readNetworking(reader: ResourceReader, facts: Facts): Promise<void> {
	const workloadNamespaces = listNamespaces(getWorkloads(facts).filter(({pods}) => pods !== null));
	// Monitoring charts put Services in kube-system that select nothing on managed control planes.
	const podNamespaces =
		getWorkloads(facts).length === 0
			? listNamespaces(listReleaseResources(facts, 'Service')).filter(
					namespace => namespace === getTargetNamespace(facts.release),
				)
			: workloadNamespaces;
	await Promise.all([
		...podNamespaces.map(async namespace => reader.list('v1', 'Pod', namespace)),
		...listNamespaces(listReleaseResources(facts, 'NetworkPolicy')).map(async namespace =>
			reader.list('networking.k8s.io/v1', 'NetworkPolicy', namespace),
		),
		...(listReleaseResources(facts, 'Ingress').some(({live}) => !hasLoadBalancerAddress(live))
			? [reader.list('networking.k8s.io/v1', 'IngressClass')]
			: []),
	]);
}

async function readStorage(reader: ResourceReader, facts: Facts): Promise<readonly ApiObject[]> {
	const mounted = getWorkloads(facts)
		.flatMap(({pods}) => pods ?? [])
		.flatMap(pod => listEdges(pod, 'claim').map(({to}) => to));
	const claims = [
		...new Set(await reader.get([...listReleaseResources(facts, 'PersistentVolumeClaim'), ...mounted])),
	];
	const pending = claims.filter(claim => textAt(claim, 'status.phase') === 'Pending');
	if (pending.length > 0) {
		await Promise.all([
			reader.list('storage.k8s.io/v1', 'StorageClass'),
			// A provisioner creates the volume of any other claim.
			pending.some(claim => !Object.hasOwn(getAnnotations(claim), 'volume.kubernetes.io/storage-provisioner')) &&
				reader.list('v1', 'PersistentVolume'),
			reader.get(pending.flatMap(claim => listEdges(claim, 'volume').map(({to}) => to))),
		]);
	}

	return claims;
}

/** CRDs can be megabytes long, so they are read only if something is wrong or `crds/` has changed. */
async function readCrds(
	reader: ResourceReader,
	facts: Facts,
	session: CachedSession,
	signal: AbortSignal,
): Promise<RelatedResources['crds']> {
	const releases = getRevisionsVisibleToHelm(facts.history).flatMap(({record}) => record.decoded?.release ?? []);
	const resources = listManifestResources(facts);
	const incomplete = resources.filter(
		({apiVersion, state, changes}) =>
			getApiGroup(apiVersion).includes('.') &&
			!/^(?:rbac\.authorization|\w+)\.k8s\.io\//u.test(apiVersion) &&
			(state === 'missing' || changes.length > 0),
	);
	const text = releases.length === 0 ? '' : readChartCrds(releases[0]!);
	const shouldCompare =
		text !== '' &&
		(incomplete.length > 0 ||
			getWorkloads(facts).some(({health}) => health.status !== 'ready') ||
			text !== readChartCrds(releases.at(-1)!));
	const documents = shouldCompare ? await session.documents(text, signal) : [];
	const stored = documents.flatMap(({kind, value}) =>
		kind === 'CustomResourceDefinition' && isApiObject(value) ? [value] : [],
	);
	const names = new Set([
		...stored.map(crd => getName(crd)),
		...incomplete.map(item => reader.getResourceName(item)),
	]);
	const targets = [...names].map(name => ({
		apiVersion: 'apiextensions.k8s.io/v1',
		kind: 'CustomResourceDefinition',
		namespace: null,
		name,
	}));
	await reader.get(targets);
	return targets.flatMap(target => {
		const live = reader.objects.get(formatResourceAddress(target))?.live;
		return live === undefined
			? []
			: [{name: target.name, live, stored: stored.find(crd => getName(crd) === target.name) ?? null}];
	});
}

/** Selects the preceding revisions, and those that were live when a container with outdated configuration started. */
function selectEarlierRevisions(facts: Facts): readonly Revision[] {
	const {history} = facts;
	const pods = getWorkloads(facts).flatMap(workload => workload.pods ?? []);
	const startTimes = listReleaseResources(facts, 'ConfigMap', 'Secret').flatMap(config => {
		const written = getLastWriteTime(config);
		return pods
			.flatMap(pod =>
				listConfigUses(pod, config).flatMap(({container}) => getContainerStartTime(pod, container) ?? []),
			)
			.filter(started => started < written);
	});
	const revisions = new Set([
		getPreviousRevision(history),
		getRevisionsVisibleToHelm(history)[1],
		...[...new Set(startTimes)].toSorted((a, b) => a - b).flatMap(time => listRevisionsLiveAt(history, time)),
	]);
	return [...revisions].filter(revision => revision !== undefined).slice(0, maxEarlierManifests);
}

/** Follows references from a release's resources. `related` is null if live resources were not read or are being removed. */
export async function readRelatedResources(
	session: CachedSession,
	facts: Facts,
	clients: ClientSearch,
	signal: AbortSignal,
): Promise<Pick<Facts, 'related' | 'upstreams'>> {
	const {cluster} = session;
	if (cluster === null || !facts.drift.known || isUninstallStatus(getLastRevision(facts.history)?.status)) {
		return {related: null};
	}

	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : null;
	const reader = new ResourceReader(cluster, served ?? [], signal);
	const [upstreams, claims, crds, warnings] = await Promise.all([
		readServers(reader, facts, clients),
		readStorage(reader, facts),
		readCrds(reader, facts, session, signal),
		Promise.all(listNamespaces(listReleaseResources(facts)).map(async namespace => reader.listWarnings(namespace))),
		readNetworking(reader, facts),
		readReferences(reader, facts),
		readPermissions(reader, clients.failures),
	]);
	const manifests = new Map<number, readonly ManifestObject[]>();
	for (const {revision, record} of selectEarlierRevisions(facts)) {
		const documents = await session.documents(record.decoded?.release?.manifest ?? '', signal);
		manifests.set(
			revision ?? 0,
			resolveManifestObjects(documents, getTargetNamespace(facts.release) ?? session.location.namespace, served),
		);
	}

	const related = {
		objects: reader.objects,
		lists: reader.lists,
		claims,
		crds,
		events: warnings.flat(),
		manifests,
		readErrors: [...reader.errors.keys()].toSorted().map(subject => reader.errors.get(subject)!),
	};
	return {related, upstreams};
}
