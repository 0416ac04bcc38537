import {extractRejectionReason} from '../../../explain/error-text.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatCount} from '../../../shared/format.ts';
import {buildWaitOption} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import type {Evidence, Facts} from '../../types.ts';
import {detectFirst, formatResource, reportState} from '../../causes/cause.ts';
import {buildStatusEvidence, createEvidence} from '../../causes/evidence.ts';
import {describeUnreadyReason, findUnreadyResources} from '../live-state.ts';
import {createFailureCause} from '../operations/failure.ts';
import {detectRejection} from '../operations/rejection.ts';
import type {Cause} from '../../causes/types.ts';
import {
	buildQuotaEvidence,
	buildWebhookEvidence,
	classifyClusterRejection,
	getExhaustedQuotas,
	getUnavailableWebhooks,
} from './conditions.ts';
import {describeFinishedDeletion, detectTerminatingNamespace} from './namespace.ts';

/** Reports unavailable admission webhooks that match a kind in the manifest. They will reject the next write. */
const checkUnavailableWebhooks = (facts: Facts): readonly Cause[] => {
	const unavailable = getUnavailableWebhooks(facts);
	const [first] = unavailable;
	if (first === undefined) {
		return [];
	}

	return reportState(facts, {
		rule: 'cluster-blocks',
		// If the release is already failed or locked for another reason, this is only context.
		severity: getLastRevision(facts.history)?.status === 'deployed' ? 'warning' : 'info',
		summary:
			`${unavailable.length === 1 ? `Webhook ${first.webhook} is` : `${unavailable.length} webhooks are`} ` +
			'unavailable and will block the next write',
		meaning:
			'The release itself may be healthy. The next upgrade or rollback that writes one of these ' +
			'kinds will be rejected and may end up failed or pending.',
		evidence: [
			...unavailable.map(webhook => buildWebhookEvidence(webhook)),
			...getExhaustedQuotas(facts).map(quota => buildQuotaEvidence(quota)),
		],
		fixes: [
			buildWaitOption(
				`ready pods behind Service ${first.service} before you run Helm`,
				'Writes succeed again once the webhook responds.',
			),
		],
		recommended: 'wait',
		avoid: ['Do not upgrade or roll back until the webhook is available.'],
	});
};

/** Finds workloads of the latest revision whose controller reports that pod creation was rejected. */
const findRejectedWorkloads = (facts: Facts) =>
	findUnreadyResources(facts).flatMap(object => {
		const {podRejection} = object.health;
		const rejection = podRejection === undefined ? null : classifyClusterRejection(podRejection);
		return rejection === null ? [] : [{object, ...rejection}];
	});

/**
 * Reports pods rejected at admission. Helm has applied everything and is waiting or done, while the controllers keep
 * retrying (verified on Kubernetes 1.37.2 with a ResourceQuota).
 */
const checkRejectedPods = (facts: Facts): readonly Cause[] => {
	const rejected = findRejectedWorkloads(facts);
	const [first] = rejected;
	if (first === undefined) {
		return [];
	}

	const last = getLastRevision(facts.history);
	const isFailed = last?.status === 'failed';
	return reportState(facts, {
		rule: 'cluster-blocks',
		summary:
			`Pods of ${formatResource(first.object)}` +
			`${rejected.length === 1 ? '' : ` and ${formatCount(rejected.length - 1, 'other')}`} are rejected: ` +
			first.block,
		meaning:
			'All resources were applied. The controller keeps retrying and creates the pods as soon as the cluster admits them.',
		evidence: [
			...rejected.map(({object}) => ({
				...createEvidence(`${formatResource(object)}: ${describeUnreadyReason(object)}`, object.address),
				unready: {kind: object.kind, name: object.name},
			})),
			...getExhaustedQuotas(facts).map(quota => buildQuotaEvidence(quota)),
			last === null ? null : {...buildStatusEvidence(last), kind: 'status'},
		],
		fixes: [
			isFailed
				? offerUpgrade(facts, {
						effect:
							'The upgrade succeeds once the pods are admitted. ' +
							'Hooks run again, and manual edits are reverted or cause conflicts.',
						needs: first.remedy,
					})
				: buildWaitOption(first.remedy, 'The controller creates the pods as soon as they are admitted.'),
		],
		recommended: isFailed ? 'upgrade' : 'wait',
	});
};

/** An exhausted quota blocks only requests for more of the same resource, so this finding is informational. */
const checkExhaustedQuotas = (facts: Facts): readonly Cause[] => {
	const exhausted = getExhaustedQuotas(facts);
	const [first] = exhausted;
	if (first === undefined) {
		return [];
	}

	return reportState(facts, {
		rule: 'cluster-blocks',
		severity: 'info',
		summary: `ResourceQuota ${first.quota} is exhausted for ${first.resource}`,
		meaning: 'Running workloads are not affected. An upgrade or rollback that needs more will be rejected.',
		evidence: exhausted.map(quota => buildQuotaEvidence(quota)),
	});
};

/** Lists the cluster conditions that still block the release after a recorded failure. */
const buildClusterBlockerEvidence = (facts: Facts): readonly Evidence[] => [
	...getExhaustedQuotas(facts).map(quota => buildQuotaEvidence(quota)),
	...getUnavailableWebhooks(facts).map(webhook => buildWebhookEvidence(webhook)),
];

const detectClusterBlocks = detectRejection('cluster-blocks', (facts, failure) => {
	const {block, remedy, code} = classifyClusterRejection(failure.parsed.text) ?? {
		code: 'cluster-blocks',
		block: 'the cluster did not accept the request',
		remedy: 'a reachable cluster that accepts the request (see the error message)',
	};
	const reason = extractRejectionReason(failure.revision?.description ?? failure.parsed.text);
	const cause = createFailureCause(facts, failure, {
		problem: `${block}${reason === null ? '' : `: ${reason}`}`,
		meaning:
			'The chart may be correct. Until the cluster accepts the request, every retry or rollback fails the same way.',
		needs: remedy,
		effect: 'The same upgrade succeeds once the cluster accepts it.',
		notChecked: 'whether the cluster still rejects the request',
		liveEvidence: buildClusterBlockerEvidence(facts),
		isRollbackIneffective: true,
		avoid: ['Do not roll back to work around this: a rollback faces the same check.'],
		...(code === 'namespace-terminating' && describeFinishedDeletion(facts)),
	});
	return {...cause, code};
});

/** Reports the most severe cluster condition that blocks the release, even if no revision has failed yet. */
export const detectClusterBlockers = detectFirst(
	detectTerminatingNamespace,
	detectClusterBlocks,
	checkRejectedPods,
	checkUnavailableWebhooks,
	checkExhaustedQuotas,
);
