import {managedByLabel} from '../../core/drift/desired.ts';
import type {History} from '../../core/ledger/types.ts';
import {known, notAsked, unreadable, type Known} from '../../core/problem/known.ts';
import type {Problem, Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {fullQuotas} from '../../core/surroundings/full-quotas.ts';
import {namespaceState} from '../../core/surroundings/namespace-state.ts';
import type {NamespaceState, SilentWebhook, Surroundings} from '../../core/surroundings/types.ts';
import {askedWebhooks, hasReadyEndpoint, labelsOf, type AskedWebhook, type WrittenKind} from '../../core/surroundings/webhooks.ts';
import type {Cluster, Discovery, ListQuery} from '../../ports/cluster.ts';
import type {Look} from '../look.ts';
import {newestObjects} from './revisions.ts';

const most = 500;

/** Webhook Services beyond this limit are not checked. */
const mostServices = 10;

const listOf = (apiVersion: string, kind: string, namespace: string | null, labelSelector: string | null = null): ListQuery => ({
	apiVersion, kind, namespace, labelSelector, fieldSelector: null, limit: most,
});

const unread = (verb: string, problem: Problem): Known<never> => problem.code === 'not-found' ? notAsked : unreadable(problem, verb);

type Namespace = {readonly state: Known<NamespaceState | null>; readonly labels: Readonly<Record<string, string>> | null};

const readNamespace = async (cluster: Cluster, name: string, signal: AbortSignal): Promise<Namespace> => {
	const [answer] = await cluster.read([{apiVersion: 'v1', kind: 'Namespace', namespace: null, name}], signal);
	if (answer?.ok !== true) {
		return {state: answer === undefined ? notAsked : unread('get namespaces', answer.problem), labels: null};
	}

	switch (answer.value.found) {
		case 'here': {
			return {state: known(namespaceState(answer.value.value)), labels: labelsOf(answer.value.value)};
		}

		case 'absent': {
			return {state: known(null), labels: null};
		}

		case 'unseen': {
			return {state: notAsked, labels: null};
		}
	}
};

/** Lists the kinds in the latest revision with their resources' labels, for matching against webhook rules. */
const writtenKinds = async (look: Look, history: History, discovery: Discovery, signal: AbortSignal): Promise<readonly WrittenKind[]> => {
	const objects = await newestObjects(look, history, discovery.kinds, signal);
	return Object.values(Object.groupBy(objects, ({apiVersion, kind}) => `${apiVersion} ${kind}`)).flatMap(group => {
		const {apiVersion, kind} = group![0]!;
		const served = discovery.kinds.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
		return served === undefined ? [] : [{...served, labels: group!.map(({document}) => ({...document.labels, [managedByLabel]: 'Helm'}))}];
	});
};

/** Returns why a webhook's Service is unavailable, or null if it is available or its state is unknown. */
const silence = async (look: Look, cluster: Cluster, {service: {namespace, name}}: AskedWebhook, signal: AbortSignal): Promise<Result<SilentWebhook['why'] | null>> => {
	const [service] = await cluster.read([{apiVersion: 'v1', kind: 'Service', namespace, name}], signal);
	if (service?.ok !== true) {
		return service ?? {ok: true, value: null};
	}

	if (service.value.found !== 'here') {
		return {ok: true, value: service.value.found === 'absent' ? 'no-service' : null};
	}

	const slices = await cluster.list(listOf('discovery.k8s.io/v1', 'EndpointSlice', namespace, `kubernetes.io/service-name=${name}`), signal);
	// Offline input may have been saved without EndpointSlices.
	return slices.ok ? {ok: true, value: slices.value.some(slice => hasReadyEndpoint(slice)) || (look.world === 'folder' && slices.value.length === 0) ? null : 'no-endpoints'} : slices;
};

type Writes = {readonly look: Look; readonly cluster: Cluster; readonly kinds: readonly WrittenKind[]; readonly labels: Namespace['labels']};

const readWebhooks = async ({look, cluster, kinds, labels}: Writes, signal: AbortSignal): Promise<Surroundings['webhooks']> => {
	const configured: JsonValue[] = [];
	const lists = await Promise.all(['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'].map(async kind => ({kind, found: await cluster.list(listOf('admissionregistration.k8s.io/v1', kind, null), signal)})));
	for (const {kind, found} of lists) {
		if (!found.ok && found.problem.code !== 'not-found') {
			return unread(`list ${kind.toLowerCase()}s.admissionregistration.k8s.io`, found.problem);
		}

		configured.push(...found.ok ? found.value : []);
	}

	const asked = askedWebhooks(configured, kinds, labels);
	const answers = await Promise.all(asked.slice(0, mostServices).map(async webhook => ({webhook, why: await silence(look, cluster, webhook, signal)})));
	const refused = answers.map(({why}) => why).find(why => !why.ok);
	const silent = answers.flatMap(({webhook: {service, ...webhook}, why}): readonly SilentWebhook[] => why.ok && why.value !== null
		? [{...webhook, service: `${service.namespace}/${service.name}`, why: why.value}]
		: []);
	return refused?.ok === false && silent.length === 0 ? unread('get services and list endpointslices.discovery.k8s.io', refused.problem) : known(silent);
};

/**
 * Reads cluster state that can reject a release's writes: the namespace's status, exhausted quotas, and required
 * admission webhooks without endpoints.
 * Takes four requests, plus two per webhook Service. Each part can be unknown on its own and then names the missing
 * permission.
 */
export const readSurroundings = async (look: Look, cluster: Cluster, history: History, signal: AbortSignal): Promise<Known<Surroundings>> => {
	const namespace = history.release.namespace ?? look.place.namespace;
	// Run discovery first, so that later reads can use it to resolve kinds.
	const discovery = await cluster.discover(signal);
	const around = readNamespace(cluster, namespace, signal);
	const quotas = cluster.list(listOf('v1', 'ResourceQuota', namespace), signal);
	const kinds = discovery.ok ? await writtenKinds(look, history, discovery.value, signal) : null;
	const {state, labels} = await around;
	const listed = await quotas;
	return known({
		namespace: state,
		quotas: listed.ok ? known(fullQuotas(listed.value)) : unread('list resourcequotas', listed.problem),
		webhooks: kinds === null ? notAsked : await readWebhooks({look, cluster, kinds, labels}, signal),
	});
};
