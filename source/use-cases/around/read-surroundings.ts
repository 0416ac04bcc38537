import {managedByLabel} from '../../core/drift/desired.ts';
import type {History} from '../../core/ledger/types.ts';
import {toKnown, notRequested, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {AppError, Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {findExhaustedQuotas} from '../../core/surroundings/full-quotas.ts';
import {parseNamespaceState} from '../../core/surroundings/namespace-state.ts';
import type {NamespaceState, UnavailableWebhook, ClusterContext} from '../../core/surroundings/types.ts';
import {findMatchingWebhooks, hasReadyEndpoint, getResourceLabels, type MatchingWebhook, type AdmissionTarget} from '../../core/surroundings/webhooks.ts';
import type {Cluster, Discovery, ListQuery} from '../../ports/cluster.ts';
import type {CachedSession} from '../look.ts';
import {readLatestManifestResources} from './revisions.ts';

const clusterContextListLimit = 500;

/** Webhook Services beyond this limit are not checked. */
const maxWebhookServicesChecked = 10;

const buildContextListQuery = (apiVersion: string, kind: string, namespace: string | null, labelSelector: string | null = null): ListQuery => ({
	apiVersion, kind, namespace, labelSelector, fieldSelector: null, limit: clusterContextListLimit,
});

const toUnknownFact = (verb: string, error: AppError): MaybeKnown<never> => error.code === 'not-found' ? notRequested : toUnknown(error, verb);

type NamespaceLookup = {readonly state: MaybeKnown<NamespaceState | null>; readonly labels: Readonly<Record<string, string>> | null};

const readNamespace = async (cluster: Cluster, name: string, signal: AbortSignal): Promise<NamespaceLookup> => {
	const [lookup] = await cluster.read([{apiVersion: 'v1', kind: 'Namespace', namespace: null, name}], signal);
	if (lookup?.ok !== true) {
		return {state: lookup === undefined ? notRequested : toUnknownFact('get namespaces', lookup.problem), labels: null};
	}

	switch (lookup.value.found) {
		case 'here': {
			return {state: toKnown(parseNamespaceState(lookup.value.value)), labels: getResourceLabels(lookup.value.value)};
		}

		case 'absent': {
			return {state: toKnown(null), labels: null};
		}

		case 'unseen': {
			return {state: notRequested, labels: null};
		}
	}
};

/** Lists the kinds in the latest revision with their resources' labels, for matching against webhook rules. */
const readAppliedKinds = async (session: CachedSession, history: History, discovery: Discovery, signal: AbortSignal): Promise<readonly AdmissionTarget[]> => {
	const objects = await readLatestManifestResources(session, history, discovery.kinds, signal);
	return Object.values(Object.groupBy(objects, ({apiVersion, kind}) => `${apiVersion} ${kind}`)).flatMap(group => {
		const {apiVersion, kind} = group![0]!;
		const served = discovery.kinds.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
		return served === undefined ? [] : [{...served, labels: group!.map(({document}) => ({...document.labels, [managedByLabel]: 'Helm'}))}];
	});
};

/** Returns why a webhook's Service is unavailable, or null if it is available or its state is unknown. */
const checkWebhookService = async (session: CachedSession, cluster: Cluster, {service: {namespace, name}}: MatchingWebhook, signal: AbortSignal): Promise<Result<UnavailableWebhook['why'] | null>> => {
	const [service] = await cluster.read([{apiVersion: 'v1', kind: 'Service', namespace, name}], signal);
	if (service?.ok !== true) {
		return service ?? {ok: true, value: null};
	}

	if (service.value.found !== 'here') {
		return {ok: true, value: service.value.found === 'absent' ? 'no-service' : null};
	}

	const slices = await cluster.list(buildContextListQuery('discovery.k8s.io/v1', 'EndpointSlice', namespace, `kubernetes.io/service-name=${name}`), signal);
	// Offline input may have been saved without EndpointSlices.
	return slices.ok ? {ok: true, value: slices.value.some(slice => hasReadyEndpoint(slice)) || (session.backend === 'folder' && slices.value.length === 0) ? null : 'no-endpoints'} : slices;
};

type WebhookCheckContext = {readonly session: CachedSession; readonly cluster: Cluster; readonly kinds: readonly AdmissionTarget[]; readonly labels: NamespaceLookup['labels']};

const readUnavailableWebhooks = async ({session, cluster, kinds, labels}: WebhookCheckContext, signal: AbortSignal): Promise<ClusterContext['webhooks']> => {
	const configured: JsonValue[] = [];
	const lists = await Promise.all(['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'].map(async kind => ({kind, found: await cluster.list(buildContextListQuery('admissionregistration.k8s.io/v1', kind, null), signal)})));
	for (const {kind, found} of lists) {
		if (!found.ok && found.problem.code !== 'not-found') {
			return toUnknownFact(`list ${kind.toLowerCase()}s.admissionregistration.k8s.io`, found.problem);
		}

		configured.push(...found.ok ? found.value : []);
	}

	const matchingWebhooks = findMatchingWebhooks(configured, kinds, labels);
	const checks = await Promise.all(matchingWebhooks.slice(0, maxWebhookServicesChecked).map(async webhook => ({webhook, why: await checkWebhookService(session, cluster, webhook, signal)})));
	const failedCheck = checks.map(({why: reason}) => reason).find(reason => !reason.ok);
	const unavailable = checks.flatMap(({webhook: {service, ...webhook}, why: reason}): readonly UnavailableWebhook[] => reason.ok && reason.value !== null
		? [{...webhook, service: `${service.namespace}/${service.name}`, why: reason.value}]
		: []);
	return failedCheck?.ok === false && unavailable.length === 0 ? toUnknownFact('get services and list endpointslices.discovery.k8s.io', failedCheck.problem) : toKnown(unavailable);
};

/**
 * Reads cluster state that can reject a release's writes: the namespace's status, exhausted quotas, and required
 * admission webhooks without endpoints.
 * Takes four requests, plus two per webhook Service. Each part can be unknown on its own and then names the missing
 * permission.
 */
export const readClusterContext = async (session: CachedSession, cluster: Cluster, history: History, signal: AbortSignal): Promise<MaybeKnown<ClusterContext>> => {
	const namespace = history.release.namespace ?? session.location.namespace;
	// Run discovery first, so that later reads can use it to resolve kinds.
	const discovery = await cluster.discover(signal);
	const namespacePromise = readNamespace(cluster, namespace, signal);
	const quotas = cluster.list(buildContextListQuery('v1', 'ResourceQuota', namespace), signal);
	const kinds = discovery.ok ? await readAppliedKinds(session, history, discovery.value, signal) : null;
	const {state, labels} = await namespacePromise;
	const listed = await quotas;
	return toKnown({
		namespace: state,
		quotas: listed.ok ? toKnown(findExhaustedQuotas(listed.value)) : toUnknownFact('list resourcequotas', listed.problem),
		webhooks: kinds === null ? notRequested : await readUnavailableWebhooks({session, cluster, kinds, labels}, signal),
	});
};
