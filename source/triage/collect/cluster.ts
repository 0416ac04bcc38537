import {managedByLabel, readHelmOwnership} from '../../drift/desired.ts';
import {findUnlistedResources} from '../../drift/object-state.ts';
import {commonChartKinds} from '../../drift/related-objects.ts';
import {getLabels} from '../../kubernetes/fields.ts';
import {getApiGroup, type KindVersion} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster, Discovery, ListQuery, Permission, PermissionQuery, ServedKind} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {hasLiveKeepPolicy, listManifestKinds} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import type {History} from '../../release/history/types.ts';
import type {LoadedHistory} from '../../session/load-history.ts';
import {readLatestManifestResources} from '../../session/served-apis.ts';
import type {CachedSession} from '../../session/types.ts';
import {uniqueBy} from '../../shared/compact.ts';
import {mapConcurrently} from '../../shared/concurrency.ts';
import {isApiObject, type JsonValue} from '../../shared/json.ts';
import {drainSteps} from '../../shared/progress.ts';
import {notRequested, toKnown, toUnknown, type AppError, type MaybeKnown, type Result} from '../../shared/result.ts';
import {listRequiredPermissions, parseGroupResource} from '../facts/rbac.ts';
import {readManagingControllers, readOwnership} from '../ownership/collect.ts';
import {getPendingDeletion, type ReleaseAnnotatedResource} from '../owners.ts';
import type {Facts, LogFacts} from '../types.ts';
import {
	findExhaustedQuotas,
	findMatchingWebhooks,
	hasReadyEndpoint,
	parseNamespaceState,
	type AdmissionTarget,
	type ClusterContext,
	type MatchingWebhook,
	type NamespaceState,
	type UnavailableWebhook,
} from './cluster-conditions.ts';
import {findRejectingNamespace, readRemainingResources} from './terminating-namespace.ts';

/** What the plans of triage's options are likely to ask. They then find the answers in the cache. */
function listLikelyPlanQueries(
	{revisions}: History,
	served: readonly ServedKind[],
	namespace: string,
): readonly PermissionQuery[] {
	const releases = revisions.map(({record}) => record.decoded?.release);
	const [latest = [], previous = latest] = releases.slice(0, 2).map(release => {
		const kinds = release ? listManifestKinds(release) : [];
		return served.filter(({apiVersion, kind}) =>
			kinds.some(used => used.apiVersion === apiVersion && used.kind === kind),
		);
	});
	const ask = (verb: string, kinds: readonly ServedKind[]): readonly PermissionQuery[] =>
		kinds.map(({apiVersion, plural, namespaced}) => ({
			verb,
			group: getApiGroup(apiVersion),
			resource: plural,
			namespace: namespaced ? namespace : null,
		}));
	const mayHaveStuckPods = latest.some(({kind}) => kind === 'StatefulSet' || kind === 'DaemonSet');
	const hasHookJobs = releases.some(release => release?.hooks.some(({kind}) => kind === 'Job'));
	return [
		...(mayHaveStuckPods ? ['delete', 'get'] : []).map(verb => ({verb, group: '', resource: 'pods', namespace})),
		...(hasHookJobs ? [{verb: 'delete', group: 'batch', resource: 'jobs', namespace}] : []),
		// A rollback brings back the kinds that the last upgrade removed, and deletes those that it added.
		...ask(
			'create',
			previous.filter(kind => !latest.includes(kind)),
		),
		...ask(
			'delete',
			latest.filter(kind => !previous.includes(kind)),
		),
	];
}

/**
 * Checks the RBAC permissions needed to diagnose and roll back this release. On most clusters this takes one
 * SelfSubjectRulesReview. Offline input is not checked.
 */
const readPermissions = async (
	session: CachedSession,
	cluster: Cluster,
	history: History,
	signal: AbortSignal,
): Promise<MaybeKnown<readonly Permission[]>> => {
	if (session.backend === 'folder' && session.location.snapshotTime === undefined) {
		return notRequested;
	}

	const namespace = history.release.namespace ?? session.location.namespace;
	const discovery = await cluster.discover(signal);
	const kinds = discovery.ok ? await readAppliedKinds(session, history, discovery.value, signal) : [];
	const required = listRequiredPermissions(namespace, history.release.driver, kinds);
	const queries = required.map(permission => ({
		verb: permission.verb,
		...parseGroupResource(permission.resource),
		namespace: permission.namespace,
	}));
	const likely = listLikelyPlanQueries(history, discovery.ok ? discovery.value.kinds : [], namespace);
	const results = await cluster.checkAccess([...queries, ...likely], signal);
	return results.ok
		? toKnown(required.map((permission, index) => ({...permission, allowed: results.value[index] ?? null})))
		: toUnknown(results.problem, 'create selfsubjectrulesreviews.authorization.k8s.io');
};

const clusterContextListLimit = 500;

/** Webhook Services beyond this limit are not checked. */
const maxWebhookServicesChecked = 10;

const buildContextListQuery = (
	apiVersion: string,
	kind: string,
	namespace: string | null,
	labelSelector: string | null = null,
): ListQuery => buildListQuery(apiVersion, kind, namespace, {labelSelector, limit: clusterContextListLimit});

const toUnknownFact = (verb: string, error: AppError): MaybeKnown<never> =>
	error.code === 'not-found' ? notRequested : toUnknown(error, verb);

type NamespaceLookup = {
	readonly state: MaybeKnown<NamespaceState | null>;
	readonly labels: Readonly<Record<string, string>> | null;
};

const readNamespace = async (cluster: Cluster, name: string, signal: AbortSignal): Promise<NamespaceLookup> => {
	const [lookup] = await cluster.read([{apiVersion: 'v1', kind: 'Namespace', namespace: null, name}], signal);
	if (lookup?.ok !== true) {
		return {
			state: lookup === undefined ? notRequested : toUnknownFact('get namespaces', lookup.problem),
			labels: null,
		};
	}

	const namespace = lookup.value.found === 'here' ? lookup.value.value : null;
	const parsed = parseNamespaceState(namespace);
	const state = parsed?.deletion
		? {...parsed, remaining: await readRemainingResources(cluster, parsed, signal)}
		: parsed;
	return {
		state: lookup.value.found === 'unseen' ? notRequested : toKnown(state),
		labels: isApiObject(namespace) ? getLabels(namespace) : null,
	};
};

/** Lists the kinds in the latest revision with their resources' labels, for matching against webhook rules. */
const readAppliedKinds = async (
	session: CachedSession,
	history: History,
	discovery: Discovery,
	signal: AbortSignal,
): Promise<readonly AdmissionTarget[]> => {
	const objects = await readLatestManifestResources(session, history, discovery.kinds, signal);
	return Object.values(Object.groupBy(objects, ({apiVersion, kind}) => `${apiVersion} ${kind}`)).flatMap(group => {
		const {apiVersion, kind} = group![0]!;
		const served = discovery.kinds.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
		return served === undefined
			? []
			: [{...served, labels: group!.map(({document}) => ({...document.labels, [managedByLabel]: 'Helm'}))}];
	});
};

/** Returns why a webhook's Service is unavailable, or null if it is available or its state is unknown. */
const checkWebhookService = async (
	session: CachedSession,
	cluster: Cluster,
	{service: {namespace, name}}: MatchingWebhook,
	signal: AbortSignal,
): Promise<Result<UnavailableWebhook['why'] | null>> => {
	const [[service], slices] = await Promise.all([
		cluster.read([{apiVersion: 'v1', kind: 'Service', namespace, name}], signal),
		cluster.list(
			buildContextListQuery(
				'discovery.k8s.io/v1',
				'EndpointSlice',
				namespace,
				`kubernetes.io/service-name=${name}`,
			),
			signal,
		),
	]);
	if (service?.ok !== true) {
		return service ?? {ok: true, value: null};
	}

	if (service.value.found !== 'here') {
		return {ok: true, value: service.value.found === 'absent' ? 'no-service' : null};
	}

	// Offline input may have been saved without EndpointSlices.
	return slices.ok
		? {
				ok: true,
				value:
					slices.value.some(slice => hasReadyEndpoint(slice)) ||
					(session.backend === 'folder' &&
						session.location.snapshotTime === undefined &&
						slices.value.length === 0)
						? null
						: 'no-endpoints',
			}
		: slices;
};

type WebhookCheckContext = {
	readonly session: CachedSession;
	readonly cluster: Cluster;
	readonly kinds: readonly AdmissionTarget[];
	readonly namespace: Promise<NamespaceLookup>;
};

const readUnavailableWebhooks = async (
	{session, cluster, kinds, namespace}: WebhookCheckContext,
	signal: AbortSignal,
): Promise<ClusterContext['webhooks']> => {
	const configured: JsonValue[] = [];
	const lists = await Promise.all(
		['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'].map(async kind => ({
			kind,
			found: await cluster.list(buildContextListQuery('admissionregistration.k8s.io/v1', kind, null), signal),
		})),
	);
	for (const {kind, found} of lists) {
		if (!found.ok && found.problem.code !== 'not-found') {
			return toUnknownFact(`list ${kind.toLowerCase()}s.admissionregistration.k8s.io`, found.problem);
		}

		configured.push(...(found.ok ? found.value : []));
	}

	const {labels} = await namespace;
	const matchingWebhooks = findMatchingWebhooks(configured, kinds, labels);
	const checks = await Promise.all(
		matchingWebhooks
			.slice(0, maxWebhookServicesChecked)
			.map(async webhook => ({webhook, why: await checkWebhookService(session, cluster, webhook, signal)})),
	);
	const failedCheck = checks.map(({why: reason}) => reason).find(reason => !reason.ok);
	const unavailable = checks.flatMap(({webhook: {service, ...webhook}, why: reason}): readonly UnavailableWebhook[] =>
		reason.ok && reason.value !== null
			? [{...webhook, service: `${service.namespace}/${service.name}`, why: reason.value}]
			: [],
	);
	return failedCheck?.ok === false && unavailable.length === 0
		? toUnknownFact('get services and list endpointslices.discovery.k8s.io', failedCheck.problem)
		: toKnown(unavailable);
};

/**
 * Reads cluster state that can reject a release's writes: the namespace's status, exhausted quotas, and required
 * admission webhooks without endpoints.
 * Takes four requests, plus two per webhook Service. Each part can be unknown on its own and then names the missing
 * permission.
 */
const readClusterContext = async (
	session: CachedSession,
	cluster: Cluster,
	{history, log}: {readonly history: History; readonly log: LogFacts | null},
	signal: AbortSignal,
): Promise<MaybeKnown<ClusterContext>> => {
	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	// Run discovery first, so that later reads can use it to resolve kinds.
	const discovery = await cluster.discover(signal);
	const namespacePromise = readNamespace(cluster, namespace, signal);
	const rejecting = findRejectingNamespace(history, log) ?? namespace;
	const otherPromise = rejecting === namespace ? null : readNamespace(cluster, rejecting, signal);
	const quotas = cluster.list(buildContextListQuery('v1', 'ResourceQuota', namespace), signal);
	const kinds = discovery.ok ? await readAppliedKinds(session, history, discovery.value, signal) : null;
	const webhooks =
		kinds === null
			? notRequested
			: await readUnavailableWebhooks({session, cluster, kinds, namespace: namespacePromise}, signal);
	const {state} = await namespacePromise;
	const other = await otherPromise;
	const listed = await quotas;
	return toKnown({
		namespace: state,
		...(other !== null && {otherNamespace: other.state}),
		quotas: listed.ok
			? toKnown(findExhaustedQuotas(listed.value))
			: toUnknownFact('list resourcequotas', listed.problem),
		webhooks,
	});
};

export type RelatedClusterFacts = Pick<Facts, 'ownership' | 'apis' | 'permissions' | 'clusterContext' | 'owners'>;

/**
 * Reads resource ownership, removed APIs, permissions and cluster context concurrently, sharing cached reads with drift
 * detection. Includes resources named in the log.
 * A failed read does not fail the diagnosis: that fact is marked unknown, with the reason.
 */
export const readRelatedClusterFacts = async (
	session: CachedSession,
	{history}: Pick<LoadedHistory, 'history'>,
	signal: AbortSignal,
	log: LogFacts | null = null,
): Promise<RelatedClusterFacts> => {
	const {cluster} = session;
	if (cluster === null || history.release.standIn !== undefined) {
		return {
			ownership: notRequested,
			apis: notRequested,
			permissions: notRequested,
			clusterContext:
				cluster === null ? notRequested : await readClusterContext(session, cluster, {history, log}, signal),
			owners: [],
		};
	}

	const addressesFromLog = uniqueBy(
		(log?.findings ?? []).flatMap(({object}) => object ?? []),
		formatResourceAddress,
	);
	const apisPromise = session.apis(history, signal);
	const release = {name: history.release.name, namespace: history.release.namespace ?? session.location.namespace};
	const [ownership, apis, permissions, clusterContext, controllers] = await Promise.all([
		apisPromise.then(async known =>
			readOwnership(session, cluster, {history, apis: known, named: addressesFromLog}, signal),
		),
		apisPromise,
		readPermissions(session, cluster, history, signal),
		readClusterContext(session, cluster, {history, log}, signal),
		readManagingControllers(cluster, release, signal),
	]);
	return {ownership, apis, permissions, clusterContext, owners: controllers};
};

/** These limits keep the search bounded on clusters with a thousand CRDs. */
const orphanSearchConcurrency = 8;
const maxOrphanSearchKinds = 200;

/** Kinds that charts do not normally create or that cannot be listed. */
const isExcludedFromOrphanSearch = ({apiVersion, kind}: KindVersion): boolean =>
	[
		'Event',
		'Lease',
		'Node',
		'Binding',
		'ComponentStatus',
		'ControllerRevision',
		'Endpoints',
		'EndpointSlice',
		'ReplicaSet',
		'Pod',
	].includes(kind) ||
	kind.endsWith('Review') ||
	[
		'metrics.k8s.io',
		'authentication.k8s.io',
		'authorization.k8s.io',
		'events.k8s.io',
		'apidiscovery.k8s.io',
		'resource.k8s.io',
	].includes(getApiGroup(apiVersion));

/**
 * Returns one version of each kind, starting with those most common in charts. Without discovery data, returns only the
 * common kinds.
 */
const selectKindsToSearch = (served: readonly ServedKind[] | null): readonly KindVersion[] => {
	const isServed = ({apiVersion, kind}: KindVersion): boolean =>
		served?.some(entry => entry.kind === kind && entry.apiVersion === apiVersion) ?? true;
	const all = [
		...commonChartKinds.filter(kind => isServed(kind)),
		...(served ?? []).filter(kind => !isExcludedFromOrphanSearch(kind)),
	];
	const kinds = new Map<string, KindVersion>();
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
 * Unreadable kinds are skipped, but if nothing else is found, the result is unknown.
 */
export const readOrphanedResources = async (
	session: CachedSession,
	cluster: Cluster,
	{name, namespace}: OrphanSearchTarget,
	signal: AbortSignal,
): Promise<MaybeKnown<readonly ReleaseAnnotatedResource[]>> => {
	const discovery = await cluster.discover(signal);
	if (!discovery.ok && session.backend !== 'folder') {
		return toUnknown(discovery.problem);
	}

	const served = discovery.ok ? discovery.value.kinds : null;
	const kinds = selectKindsToSearch(served);
	const isClusterScoped = ({apiVersion, kind}: KindVersion): boolean =>
		served?.find(entry => entry.kind === kind && entry.apiVersion === apiVersion)?.namespaced === false;
	const lists = await drainSteps(
		mapConcurrently(
			kinds,
			{limit: orphanSearchConcurrency, what: 'searching for leftover resources'},
			async kind =>
				cluster.list(
					buildContextListQuery(
						kind.apiVersion,
						kind.kind,
						isClusterScoped(kind) ? null : namespace,
						`${managedByLabel}=Helm`,
					),
					signal,
				),
			() => signal.aborted,
		),
	);
	const owned = lists
		.flatMap((list): readonly JsonValue[] => (list?.ok === true ? list.value : []))
		.filter(object => {
			const ownership = readHelmOwnership(object);
			return ownership.release === name && ownership.namespace === namespace;
		});
	const failed = lists.filter(list => list?.ok === false).find(({problem}) => problem.code !== 'not-found');
	if (owned.length === 0 && failed !== undefined) {
		return toUnknown(failed.problem, `list ${kinds[lists.indexOf(failed)]!.kind}`);
	}

	return session.backend === 'folder' && lists.every(list => list?.ok !== true)
		? notRequested
		: toKnown(
				findUnlistedResources(owned, new Set()).map(({live, ...object}) => ({
					...object,
					keep: hasLiveKeepPolicy(live),
					deletion: getPendingDeletion(live),
				})),
			);
};
