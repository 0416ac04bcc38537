import {getContainerStartTime, getName, hasLoadBalancerAddress, textAt} from '../../kubernetes/fields.ts';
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
import {listAwaitedServices} from './init-containers.ts';
import {
	getLastWriteTime,
	getPreviousRevision,
	listManifestResources,
	listReleaseResources,
	listRevisionsLiveAt,
} from './lookup.ts';
import {readServers} from './read-servers.ts';
import {listNamespaces, ResourceReader} from './reader.ts';
import {isIngress, listClaimNames, listConfigUses, listReferences} from './references.ts';
import type {RelatedResources} from './types.ts';

/** Each manifest must be parsed, which is slow for large charts. */
const maxEarlierManifests = 6;

async function readNetworking(reader: ResourceReader, facts: Facts): Promise<void> {
	const resources = listReleaseResources(facts);
	const governingServices = listReleaseResources(facts, 'StatefulSet').flatMap(({live, namespace}) => {
		const name = textAt(live, 'spec.serviceName');
		return name === null ? [] : [{apiVersion: 'v1', kind: 'Service', namespace, name}];
	});
	const workloadNamespaces = listNamespaces(getWorkloads(facts).filter(({pods}) => pods !== null));
	// Monitoring charts put Services in kube-system that select nothing on managed control planes.
	const podNamespaces =
		getWorkloads(facts).length === 0
			? listNamespaces(listReleaseResources(facts, 'Service')).filter(
					namespace => namespace === getTargetNamespace(facts.release),
				)
			: workloadNamespaces;
	await Promise.all([
		reader.get([
			...resources.flatMap(resource => listReferences(resource)),
			...governingServices,
			...getWorkloads(facts).flatMap(workload => listAwaitedServices(workload)),
		]),
		...podNamespaces.map(async namespace => reader.list('v1', 'Pod', namespace)),
		...listNamespaces(listReleaseResources(facts, 'NetworkPolicy')).map(async namespace =>
			reader.list('networking.k8s.io/v1', 'NetworkPolicy', namespace),
		),
		...(resources.some(resource => isIngress(resource) && !hasLoadBalancerAddress(resource.live))
			? [reader.list('networking.k8s.io/v1', 'IngressClass')]
			: []),
	]);
}

async function readStorage(reader: ResourceReader, facts: Facts): Promise<readonly ApiObject[]> {
	const mounted = getWorkloads(facts).flatMap(({pods, namespace}) =>
		(pods ?? [])
			.flatMap(pod => listClaimNames(pod))
			.map(name => ({apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name})),
	);
	const claims = [
		...new Set(await reader.get([...listReleaseResources(facts, 'PersistentVolumeClaim'), ...mounted])),
	];
	const pending = claims.filter(claim => textAt(claim, 'status.phase') === 'Pending');
	if (pending.length > 0) {
		const volumes = pending.flatMap(claim => textAt(claim, 'spec.volumeName') ?? []);
		await Promise.all([
			reader.list('storage.k8s.io/v1', 'StorageClass'),
			reader.get(volumes.map(name => ({apiVersion: 'v1', kind: 'PersistentVolume', namespace: null, name}))),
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
		const live = reader.objects.get(formatResourceAddress(target));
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

/** Follows references from a release's resources. Returns null if live resources were not read or are being removed. */
export async function readRelatedResources(
	session: CachedSession,
	facts: Facts,
	signal: AbortSignal,
): Promise<RelatedResources | null> {
	const {cluster} = session;
	if (cluster === null || !facts.drift.known || isUninstallStatus(getLastRevision(facts.history)?.status)) {
		return null;
	}

	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : null;
	const reader = new ResourceReader(cluster, served ?? [], signal);
	const [upstreams, claims, crds, warnings] = await Promise.all([
		readServers(reader, facts, session, signal),
		readStorage(reader, facts),
		readCrds(reader, facts, session, signal),
		Promise.all(listNamespaces(listReleaseResources(facts)).map(async namespace => reader.listWarnings(namespace))),
		readNetworking(reader, facts),
	]);
	const manifests = new Map<number, readonly ManifestObject[]>();
	for (const {revision, record} of selectEarlierRevisions(facts)) {
		const documents = await session.documents(record.decoded?.release?.manifest ?? '', signal);
		manifests.set(
			revision ?? 0,
			resolveManifestObjects(documents, getTargetNamespace(facts.release) ?? session.location.namespace, served),
		);
	}

	return {
		objects: reader.objects,
		lists: reader.lists,
		claims,
		crds,
		events: warnings.flat(),
		manifests,
		readErrors: [...reader.errors.keys()].toSorted().map(subject => reader.errors.get(subject)!),
		upstreams,
	};
}
