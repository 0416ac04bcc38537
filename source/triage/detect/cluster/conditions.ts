import {joinWithAnd} from '../../../shared/format.ts';
import type {ExhaustedQuota, NamespaceState, UnavailableWebhook} from '../../collect/cluster-conditions.ts';
import type {PendingDeletion} from '../../owners.ts';
import type {Evidence, Facts} from '../../types.ts';
import {createEvidence} from '../../causes/evidence.ts';

/** Error pattern, cause, fix and cause code for each kind of rejection (verified on Helm 3.22.0 and 4.3.1). */
const clusterRejectionPatterns: ReadonlyArray<readonly [RegExp, string, string, string]> = [
	[
		/exceeded quota|failed quota/iu,
		'the namespace quota is exhausted',
		'a higher ResourceQuota or lower usage',
		'quota-exceeded',
	],
	[
		/denied the request/iu,
		'an admission webhook denied the request',
		"the change that the webhook's message asks for",
		'admission-denied',
	],
	[
		/failed calling webhook|failed to call webhook|no endpoints available/iu,
		'an admission webhook did not respond',
		'a webhook that responds, or the removal of its configuration',
		'webhook-unavailable',
	],
	[
		/validatingadmissionpolicy/iu,
		'an admission policy denied the request',
		"the change that the policy's message asks for",
		'admission-denied',
	],
	[
		/violates podsecurity/iu,
		'Pod Security admission denied the request',
		"pods that meet the namespace's Pod Security level",
		'pod-security',
	],
	[
		/being terminated/iu,
		'the namespace is being deleted',
		'a recreated or different namespace',
		'namespace-terminating',
	],
	[
		/no matches for kind|crds? /iu,
		'the cluster does not serve a kind',
		'the missing CRDs installed',
		'kind-not-served',
	],
];

/** Maps an error message to its cause (`block`) and fix (`remedy`). Returns null if it is not a cluster rejection. */
export const classifyClusterRejection = (
	text: string,
): {readonly block: string; readonly remedy: string; readonly code: string} | null => {
	const found = clusterRejectionPatterns.find(([pattern]) => pattern.test(text));
	return found === undefined ? null : {block: found[1], remedy: found[2], code: found[3]};
};

type ClusterContextFacts = Pick<Facts, 'clusterContext'>;

/** Returns the namespace if it is known to be terminating, otherwise null. */
export const getTerminatingNamespace = ({clusterContext}: ClusterContextFacts): NamespaceState | null => {
	const state =
		clusterContext.known && clusterContext.value.namespace.known ? clusterContext.value.namespace.value : null;
	return state !== null && (state.deletion !== null || state.phase === 'Terminating') ? state : null;
};

/** Empty if quotas were not read. */
export const getExhaustedQuotas = ({clusterContext}: ClusterContextFacts): readonly ExhaustedQuota[] =>
	clusterContext.known && clusterContext.value.quotas.known ? clusterContext.value.quotas.value : [];

/** Returns the unavailable webhooks that match kinds in the manifest. Empty if webhooks were not read. */
export const getUnavailableWebhooks = ({clusterContext}: ClusterContextFacts): readonly UnavailableWebhook[] =>
	clusterContext.known && clusterContext.value.webhooks.known ? clusterContext.value.webhooks.value : [];

export const describeTermination = ({since, finalizers}: PendingDeletion): string =>
	`terminating since ${since}` +
	(finalizers.length === 0
		? ', with no finalizers'
		: `, blocked by ${joinWithAnd(finalizers.map(name => `finalizer ${name}`))}`);

/** Reports the finalizers and conditions that keep a namespace terminating. */
export const buildNamespaceEvidence = ({name, deletion, conditions}: NamespaceState): readonly Evidence[] => [
	createEvidence(
		`namespace ${name} is ${deletion === null ? 'being deleted' : describeTermination(deletion)}`,
		`Namespace/${name}`,
	),
	...conditions.map(({type, message}) =>
		createEvidence(`${type}${message === '' ? '' : `: ${message}`}`, `Namespace/${name}`),
	),
];

export const buildQuotaEvidence = ({quota, resource, used, hard}: ExhaustedQuota): Evidence =>
	createEvidence(`quota ${quota} is exhausted: ${resource} ${used} of ${hard} used`, `ResourceQuota/${quota}`);

export const buildWebhookEvidence = ({configuration, webhook, service, why, kinds}: UnavailableWebhook): Evidence =>
	createEvidence(
		`webhook ${webhook} is required for ${joinWithAnd(kinds.slice(0, 5))}, but its Service ${service} ` +
			(why === 'no-service' ? 'does not exist' : 'has no ready endpoints'),
		configuration,
	);
