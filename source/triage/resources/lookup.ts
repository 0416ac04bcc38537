import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import type {ObjectDrift} from '../../drift/types.ts';
import type {NodeName} from '../../graph/types.ts';
import type {EventRecord} from '../../health/types.ts';
import type {Release} from '../../helm/types.ts';
import {textAt, timeAt} from '../../kubernetes/fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {splitManifest} from '../../manifest/split.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {isApiObject, type ApiObject, type JsonValue} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {getWorkloads, isSameResource} from '../facts/workloads.ts';
import {getReleaseResources} from '../revisions.ts';
import type {Facts, ResourceReference, Workload} from '../types.ts';
import {getLiveGraph} from './graphs.ts';

export type LiveResource = ObjectName & {readonly live: ApiObject};

/** A resource of the latest revision that exists in the cluster. */
export type ReleaseResource = Omit<ObjectDrift, 'live'> & LiveResource & {readonly desired: ApiObject};

export const listManifestResources = ({drift}: Facts): readonly ObjectDrift[] =>
	drift.known ? drift.value.report.objects.filter(({document}) => document !== null) : [];

export const listReleaseResources = (facts: Facts, ...kinds: readonly string[]): readonly ReleaseResource[] =>
	listManifestResources(facts).flatMap(resource => {
		const {live, kind, document, state} = resource;
		return (kinds.length === 0 || kinds.includes(kind)) &&
			state !== 'foreign' &&
			isApiObject(live) &&
			isApiObject(document?.value)
			? [{...resource, live, desired: document.value}]
			: [];
	});

export const isInManifest = (facts: Facts, target: ResourceReference): boolean =>
	listManifestResources(facts).some(resource => isSameResource(resource, target));

export const findWorkload = (facts: Facts, target: ResourceReference): Workload | undefined =>
	getWorkloads(facts).find(workload => isSameResource(workload, target));

/** Returns when a field manager, or any if none is given, last changed a resource. */
export const getLastWriteTime = ({live}: Pick<LiveResource, 'live'>, manager?: string): number =>
	Math.max(
		...readManagedFields(live as JsonValue)
			.filter(entry => entry.manager === (manager ?? entry.manager))
			.map(({time}) => parseTimestamp(time) ?? 0),
	);

/** Returns the error of the latest revision, which is empty unless it failed. */
export function getHelmError({history}: Facts): string {
	const last = getLastRevision(history);
	return last?.status === 'failed' ? (last.description ?? '') : '';
}

/** Returns null if the resource does not exist, and undefined if that is unknown. */
export const findLive = (facts: Facts, target: NodeName): ApiObject | null | undefined =>
	getLiveGraph(facts).find(target);

/** Returns undefined if the kind was not listed. */
export function listLive(
	facts: Facts,
	kind: string,
	namespace: string | null = null,
): readonly ApiObject[] | undefined {
	const graph = getLiveGraph(facts);
	return graph.isListed(kind, namespace) ? graph.list(kind, namespace) : undefined;
}

/** Lists a resource's warning events, newest first. */
export const listWarnings = ({related}: Facts, {kind, namespace, name, live}: LiveResource): readonly EventRecord[] =>
	(related?.events ?? []).filter(
		({about}) =>
			about.kind === kind &&
			about.name === name &&
			about.namespace === namespace &&
			(about.uid === null || about.uid === textAt(live, 'metadata.uid')),
	);

/** Returns the last successful revision before the latest one. */
export const getPreviousRevision = (history: History): Revision | undefined =>
	getRevisionsVisibleToHelm(history).find(({completed}, index) => index > 0 && completed !== false);

/**
 * Lists the revisions whose resources may have been live at a time, newest first. A revision that failed, or was
 * created in that same second, may not have been applied, so the list continues to the previous successful one.
 * The oldest revision stands in for pruned ones.
 */
export function listRevisionsLiveAt(history: History, time: number): readonly Revision[] {
	const revisions = getRevisionsVisibleToHelm(history);
	const earlier = revisions.slice(revisions.findIndex(({created}) => (parseTimestamp(created) ?? 0) <= time));
	const successful = earlier.findIndex(
		({completed, created}) => completed !== false && parseTimestamp(created) !== time,
	);
	return successful === -1 ? earlier : earlier.slice(0, successful + 1);
}

export const listStored = (
	{related, history}: Facts,
	revision = getPreviousRevision(history),
): readonly ManifestObject[] => related?.manifests.get(revision?.revision ?? 0) ?? [];

/** Finds a resource in an earlier manifest, by default that of the last successful revision. */
export function findStored(
	facts: Facts,
	{kind, namespace, name}: Omit<ObjectName, 'apiVersion'>,
	revision = getPreviousRevision(facts.history),
): ApiObject | null {
	const value = listStored(facts, revision).find(
		stored => stored.kind === kind && stored.name === name && stored.namespace === namespace,
	)?.document.value;
	return isApiObject(value) ? value : null;
}

const provisioningGracePeriodMs = 5 * 60_000;

/** Whether controllers have had time to act on a new resource, or Helm has already given up waiting. */
export const isPastGracePeriod = ({now, history}: Facts, live: ApiObject): boolean =>
	history.revisions[0]?.status === 'failed' ||
	now === null ||
	now - (timeAt(live, 'metadata.creationTimestamp') ?? 0) > provisioningGracePeriodMs;

export function findStoredDocument(release: Release, resource: ResourceReference): ManifestDocument | null {
	const hook = release.hooks.find(({kind, name}) => kind === resource.kind && name === resource.name);
	return (
		getReleaseResources(release).find(object => isSameResource(object, resource))?.document ??
		splitManifest(hook?.manifest ?? '').find(({kind}) => kind === resource.kind) ??
		null
	);
}
