import {extractRejectionReason} from '../../explain/error-text.ts';
import {buildClusterBlockerEvidence, checkClusterBlockers} from '../detect/cluster/blockers.ts';
import {classifyClusterRejection} from '../detect/cluster/conditions.ts';
import {buildFailureFinding, findOperationFailure, formatFailedOperation} from '../detect/operations/failure.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateClusterBlocks = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'cluster-blocks');
	if (failure === null) {
		return checkClusterBlockers(facts);
	}

	const operation = formatFailedOperation(failure);
	const {block: cause, remedy: fix} = classifyClusterRejection(failure.parsed.text) ?? {
		block: 'the cluster did not accept the request',
		remedy: 'a reachable cluster that accepts the request (see the error message)',
	};
	const reason = extractRejectionReason(failure.revision?.description ?? failure.parsed.text);
	const finding = buildFailureFinding(facts, failure, {
		title: `${operation} failed: ${cause}${reason === null ? '' : `: ${reason}`}.`,
		meaning:
			'The chart may be correct. Until the cluster accepts the request, every retry or rollback fails the same way.',
		needs: fix,
		effect: 'The same upgrade succeeds once the cluster accepts it.',
		notChecked: 'whether the cluster still rejects the request',
		isRollbackIneffective: true,
		avoid: [
			'Do not roll back to work around this: a rollback faces the same check.',
			'Do not delete the webhook configurations or policies of security tools.',
		],
	});
	const liveBlockers = buildClusterBlockerEvidence(facts);
	return liveBlockers.length === 0
		? finding
		: {...finding, evidence: [...finding.evidence.filter(({seen}) => seen), ...liveBlockers]};
};

export const clusterBlocksRule: Rule = {
	id: 'cluster-blocks',
	title: 'Blocked by the cluster',
	severity: 'warning',
	page: {
		meaning:
			'The API server rejected a resource because a quota is exhausted, a webhook denied it or is ' +
			'unavailable, a policy denied it, the namespace is terminating, or the kind is not served.',
		impact: 'The operation failed. Helm continues after a rejected update but stops at a rejected create. Nothing is deleted.',
		evidence:
			'The revision description names the quota, webhook or policy. ' +
			'In the cluster, look for quotas at their hard limit and webhook Services without ready endpoints. ' +
			"Also check the namespace's phase, conditions and finalizers, which release records do not show.",
		safe:
			"Restore the webhook's pods, raise the quota or reduce usage, comply with the policy, or install the " +
			'missing CRDs. Then retry the upgrade.',
		dangerous: 'Deleting the webhook configurations of security tools. Rolling back, which faces the same check.',
		sources: [
			'prometheus-community/helm-charts issues 1041 and 3074',
			'fluxcd/flux2 issue 1462',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateClusterBlocks,
};
