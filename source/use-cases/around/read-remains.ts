import {managedByLabel} from '../../core/drift/desired.ts';
import {readHelmOwnership} from '../../core/drift/marks.ts';
import {findUnlistedResources} from '../../core/drift/unlisted.ts';
import {getApiGroup} from '../../core/manifest/address.ts';
import {hasLiveKeepPolicy} from '../../core/object/resource-policy.ts';
import {getPendingDeletion} from '../../core/ownership/owner-of.ts';
import type {ReleaseAnnotatedResource} from '../../core/ownership/types.ts';
import {toKnown, notRequested, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster, ServedKind} from '../../ports/cluster.ts';
import {commonChartKinds} from '../drift/read-neighbours.ts';
import type {ApiVersionKind} from '../drift/read-stored.ts';
import {mapConcurrently} from '../in-parallel.ts';
import type {CachedSession} from '../look.ts';
import {drainSteps} from '../progress.ts';

/** These limits keep the search bounded on clusters with a thousand CRDs. */
const orphanSearchConcurrency = 8;
const maxOrphanSearchKinds = 200;
const maxOrphansPerKind = 500;

/** Kinds that charts do not normally create or that cannot be listed. */
const isExcludedFromOrphanSearch = ({apiVersion, kind}: ApiVersionKind): boolean => ['Event', 'Lease', 'Node', 'Binding', 'ComponentStatus', 'ControllerRevision', 'Endpoints', 'EndpointSlice', 'ReplicaSet', 'Pod'].includes(kind)
	|| kind.endsWith('Review')
	|| ['metrics.k8s.io', 'authentication.k8s.io', 'authorization.k8s.io', 'events.k8s.io', 'apidiscovery.k8s.io', 'resource.k8s.io'].includes(getApiGroup(apiVersion));

/**
 * Returns one version of each kind, starting with those most common in charts. Without discovery data, returns only the
 * common kinds.
 */
const selectKindsToSearch = (served: readonly ServedKind[] | null): readonly ApiVersionKind[] => {
	const isServed = ({apiVersion, kind}: ApiVersionKind): boolean => served?.some(entry => entry.kind === kind && entry.apiVersion === apiVersion) ?? true;
	const all = [...commonChartKinds.filter(kind => isServed(kind)), ...(served ?? []).filter(kind => !isExcludedFromOrphanSearch(kind))];
	const kinds = new Map<string, ApiVersionKind>();
	for (const kind of all) {
		const key = `${getApiGroup(kind.apiVersion)}/${kind.kind}`;
		kinds.set(key, kinds.get(key) ?? kind);
	}

	return kinds.values().take(maxOrphanSearchKinds).toArray();
};

type OrphanSearchTarget = {readonly name: string; readonly namespace: string};

/**
 * Finds live resources that have the ownership metadata of a release with no remaining records, by listing served kinds
 * with Helm's managed-by label. Includes cluster-scoped kinds.
 * Forbidden kinds are skipped, but if nothing else is found, the result is unknown.
 */
export const readOrphanedResources = async (session: CachedSession, cluster: Cluster, {name, namespace}: OrphanSearchTarget, signal: AbortSignal): Promise<MaybeKnown<readonly ReleaseAnnotatedResource[]>> => {
	const discovery = await cluster.discover(signal);
	if (!discovery.ok && session.backend !== 'folder') {
		return toUnknown(discovery.problem);
	}

	const served = discovery.ok ? discovery.value.kinds : null;
	const kinds = selectKindsToSearch(served);
	const isClusterScoped = ({apiVersion, kind}: ApiVersionKind): boolean => served?.find(entry => entry.kind === kind && entry.apiVersion === apiVersion)?.namespaced === false;
	const lists = await drainSteps(mapConcurrently(kinds, orphanSearchConcurrency, async kind => cluster.list({
		apiVersion: kind.apiVersion,
		kind: kind.kind,
		namespace: isClusterScoped(kind) ? null : namespace,
		labelSelector: `${managedByLabel}=Helm`,
		fieldSelector: null,
		limit: maxOrphansPerKind,
	}, signal), () => signal.aborted));
	const owned = lists.flatMap((list): readonly JsonValue[] => list?.ok === true ? list.value : []).filter(object => {
		const ownership = readHelmOwnership(object);
		return ownership.release === name && ownership.namespace === namespace;
	});
	const forbidden = kinds.find((_, index) => {
		const list = lists[index];
		return list?.ok === false && list.problem.code === 'forbidden';
	});
	if (owned.length === 0 && forbidden !== undefined) {
		return {known: false, why: 'forbidden', verb: `list ${forbidden.kind}`};
	}

	return session.backend === 'folder' && lists.every(list => list?.ok !== true)
		? notRequested
		: toKnown(findUnlistedResources(owned, new Set()).map(({live, ...object}) => ({...object, keep: hasLiveKeepPolicy(live), deletion: getPendingDeletion(live)})));
};
