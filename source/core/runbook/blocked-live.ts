import {podsRefused} from '../health/words.ts';
import {lastRevision} from '../ledger/believed.ts';
import {counted} from '../text/plural.ts';
import {blockOf} from './cluster-refusals.ts';
import {described, inRecord, seenAt} from './evidence.ts';
import {leavingOwned, leftEvidence} from './leaving-objects.ts';
import {notReady, objectName, whyNotReady} from './live-evidence.ts';
import {upgradeOption, waitOption} from './options.ts';
import {fullQuotasOf, leavingNamespace, namespaceEvidence, quotaEvidence, silentWebhooksOf, webhookEvidence} from './surroundings-evidence.ts';
import type {Evidence, Facts, Finding} from './types.ts';

const ofRecord = ({history}: Facts): readonly Evidence[] => {
	const last = lastRevision(history);
	return last === null ? [] : [inRecord(last, `${last.status ?? 'no status'}: ${described(last)}; the release records do not show this problem`)];
};

/** Nothing can be created in a terminating namespace (verified on Kubernetes 1.37.2). */
const byNamespace = (facts: Facts): Finding | null => {
	const state = leavingNamespace(facts);
	if (state === null) {
		return null;
	}

	const holders = state.conditions.length > 0 || leavingOwned(facts).length > 0;
	return {
		row: 'cluster-blocks',
		severity: 'warning',
		confidence: 'certain',
		title: `Namespace ${state.name} is being deleted, along with the release.`,
		meaning: 'The deletion cannot be canceled. Until it finishes, every install, upgrade and rollback in the namespace is rejected.',
		evidence: [...namespaceEvidence(state), ...leftEvidence(facts), ...ofRecord(facts)],
		options: [
			waitOption(
				holders ? 'a running controller for each blocking finalizer, which removes the finalizer after cleanup' : 'the deletion to finish; kubectl get namespace shows what it is waiting for',
				'The deletion finishes. Anything stored outside the namespace remains.',
			),
			{...upgradeOption('Reinstalls the release in a new namespace.', 'helm upgrade --install'), needs: 'a recreated or different namespace; then your chart and values'},
		],
		recommended: holders ? 'wait' : null,
		avoid: [
			'Do not remove finalizers from resources or the namespace: external resources are orphaned, and old resources may reappear if the namespace is recreated.',
			'Do not roll back: it is rejected too, and may leave a pending revision.',
		],
	};
};

/** Reports unavailable admission webhooks that match a kind in the manifest. They will reject the next write. */
const byWebhooks = (facts: Facts): Finding | null => {
	const silent = silentWebhooksOf(facts);
	const [first] = silent;
	return first === undefined
		? null
		: {
			row: 'cluster-blocks',
			// If the release is already failed or locked for another reason, this is only context.
			severity: lastRevision(facts.history)?.status === 'deployed' ? 'warning' : 'info',
			confidence: 'certain',
			title: `${silent.length === 1 ? `Webhook ${first.webhook} is` : `${silent.length} webhooks are`} unavailable and will block the next write.`,
			meaning: 'The release itself may be healthy. The next upgrade or rollback that writes one of these kinds will be rejected and may end up failed or pending.',
			evidence: [...silent.map(webhook => webhookEvidence(webhook)), ...fullQuotasOf(facts).map(quota => quotaEvidence(quota)), ...ofRecord(facts)],
			options: [waitOption(`ready pods behind Service ${first.service} before you run Helm`, 'Writes succeed again once the webhook responds.')],
			recommended: 'wait',
			avoid: [
				'Do not upgrade or roll back until the webhook is available.',
				'Do not delete the webhook configurations of security tools.',
			],
		};
};

/** Finds workloads of the latest revision whose controller reports that pod creation was rejected. */
const refusedWorkloads = (facts: Facts) => notReady(facts).flatMap(object => {
	const [, said = null] = (object.health.reason ?? '').split(`${podsRefused}: `);
	const block = said === null ? null : blockOf(said);
	return block === null ? [] : [{object, ...block}];
});

/**
 * Reports pods rejected at admission. Helm has applied everything and is waiting or done, while the controllers keep
 * retrying (verified on Kubernetes 1.37.2 with a ResourceQuota).
 */
const byRefusedPods = (facts: Facts): Finding | null => {
	const refused = refusedWorkloads(facts);
	const [first] = refused;
	if (first === undefined) {
		return null;
	}

	const last = lastRevision(facts.history);
	const isFailed = last?.status === 'failed';
	return {
		row: 'cluster-blocks',
		severity: 'warning',
		confidence: 'certain',
		title: `Pods of ${objectName(first.object)}${refused.length === 1 ? '' : ` and ${counted(refused.length - 1, 'other')}`} are rejected: ${first.block}.`,
		meaning: 'All resources were applied. The controller keeps retrying and creates the pods as soon as the cluster admits them.',
		evidence: [
			...refused.map(({object}) => seenAt(`${objectName(object)}: ${whyNotReady(object)}`, object.address)),
			...fullQuotasOf(facts).map(quota => quotaEvidence(quota)),
			...(last === null ? [] : [inRecord(last, `${last.status ?? 'no status'}: ${described(last)}`)]),
		],
		options: [isFailed
			? {...upgradeOption('The upgrade succeeds once the pods are admitted. Hooks run again, and manual edits are reverted or cause conflicts.'), needs: `${first.mend}; then your chart and values: run helm upgrade as your pipeline does`}
			: waitOption(first.mend, 'The controller creates the pods as soon as they are admitted.')],
		recommended: isFailed ? 'upgrade' : 'wait',
		avoid: [
			'Do not roll back to work around this: new pods face the same admission check.',
			'Do not delete quotas, webhook configurations or policies that you do not own.',
		],
	};
};

/** An exhausted quota blocks only requests for more of the same resource, so this finding is informational. */
const byQuotas = (facts: Facts): Finding | null => {
	const full = fullQuotasOf(facts);
	const [first] = full;
	return first === undefined
		? null
		: {
			row: 'cluster-blocks',
			severity: 'info',
			confidence: 'certain',
			title: `ResourceQuota ${first.quota} is exhausted for ${first.resource}.`,
			meaning: 'Running workloads are not affected. An upgrade or rollback that needs more will be rejected.',
			evidence: full.map(quota => quotaEvidence(quota)),
			options: [],
			recommended: null,
			avoid: ['Do not roll back to work around a quota: the same quota applies.'],
		};
};

/** Returns the most severe cluster condition that blocks the release now, even if no revision has failed yet. */
export const blockedLive = (facts: Facts): Finding | null => byNamespace(facts) ?? byRefusedPods(facts) ?? byWebhooks(facts) ?? byQuotas(facts);

/** Lists the cluster conditions that still block the release after a recorded failure. */
export const blockedNow = (facts: Facts): readonly Evidence[] => {
	const state = leavingNamespace(facts);
	return [
		...(state === null ? [] : namespaceEvidence(state)),
		...fullQuotasOf(facts).map(quota => quotaEvidence(quota)),
		...silentWebhooksOf(facts).map(webhook => webhookEvidence(webhook)),
	];
};
