import {joinAnd} from '../ledger/words.ts';
import type {Leaving} from '../ownership/types.ts';
import type {FullQuota, NamespaceState, SilentWebhook} from '../surroundings/types.ts';
import {seenAt} from './evidence.ts';
import type {Evidence, Facts} from './types.ts';

type Around = Pick<Facts, 'surroundings'>;

/** Returns the namespace if it is known to be terminating, otherwise null. */
export const leavingNamespace = ({surroundings}: Around): NamespaceState | null => {
	const state = surroundings.known && surroundings.value.namespace.known ? surroundings.value.namespace.value : null;
	return state !== null && (state.leaving !== null || state.phase === 'Terminating') ? state : null;
};

/** Empty if quotas were not read. */
export const fullQuotasOf = ({surroundings}: Around): readonly FullQuota[] => surroundings.known && surroundings.value.quotas.known ? surroundings.value.quotas.value : [];

/** Returns the unavailable webhooks that match kinds in the manifest. Empty if webhooks were not read. */
export const silentWebhooksOf = ({surroundings}: Around): readonly SilentWebhook[] => surroundings.known && surroundings.value.webhooks.known ? surroundings.value.webhooks.value : [];

export const leavingWords = ({since, finalizers}: Leaving): string => `terminating since ${since}${finalizers.length === 0 ? ', with no finalizers' : `, blocked by ${joinAnd(finalizers.map(name => `finalizer ${name}`))}`}`;

/** Reports the finalizers and conditions that keep a namespace terminating. */
export const namespaceEvidence = ({name, leaving, conditions}: NamespaceState): readonly Evidence[] => [
	seenAt(`namespace ${name} is ${leaving === null ? 'being deleted' : leavingWords(leaving)}`, `Namespace/${name}`),
	...conditions.map(({type, message}) => seenAt(`${type}${message === '' ? '' : `: ${message}`}`, `Namespace/${name}`)),
];

export const quotaEvidence = ({quota, resource, used, hard}: FullQuota): Evidence => seenAt(`quota ${quota} is exhausted: ${resource} ${used} of ${hard} used`, `ResourceQuota/${quota}`);

export const webhookEvidence = ({configuration, webhook, service, why, kinds}: SilentWebhook): Evidence => seenAt(
	`webhook ${webhook} is required for ${joinAnd(kinds.slice(0, 5))}, but its Service ${service} ${why === 'no-service' ? 'does not exist' : 'has no ready endpoints'}`,
	configuration,
);

type Part = 'namespace' | 'quotas' | 'webhooks';

const missing: Readonly<Record<Part, string>> = {
	namespace: 'whether the namespace is being deleted',
	quotas: 'whether a quota is exhausted',
	webhooks: 'whether required admission webhooks are available',
};

/** Lists the namespace, quota and webhook checks that could not run, with any missing permission. */
export const unreadSurroundings = ({surroundings}: Around): ReadonlyArray<{readonly what: string; readonly verb: string | null}> => surroundings.known
	? (Object.keys(missing) as readonly Part[]).flatMap(part => {
		const fact = surroundings.value[part];
		return fact.known || fact.why === 'not-asked' ? [] : [{what: `${missing[part]}: ${fact.why === 'forbidden' ? 'permission denied' : 'read failed'}`, verb: fact.verb ?? null}];
	})
	: [];
