import {getDeployedRevision, getLastRevision} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import type {Revision} from '../../release/history/types.ts';
import {findStartedHooks, formatHookNames} from '../detect/hooks/hook-runs.ts';
import {
	buildMatchEvidence,
	buildUnreadyEvidence,
	findUnreadyResources,
	formatKindAndName,
	getMatchScore,
} from '../detect/live-state.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../detect/evidence.ts';
import {buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Option, Rule} from '../types.ts';
import {offerRetry} from '../recommend/upgrade-options.ts';

/** The timeout errors in Helm's `pkg/kube` (verified on Helm 3.22.0 and 4.3.1). */
const timeoutPattern =
	/timed out waiting for the condition|context deadline exceeded|client rate limiter wait returned an error|not ready\. status:/iv;

/** A hook timeout produces the same errors, with one of these prefixes. */
const hookFailurePattern = /hooks failed:|failed (?:pre|post)-/iv;

const isWaitTimeout = ({description}: Revision): boolean =>
	description !== null && timeoutPattern.test(description) && !hookFailurePattern.test(description);

const buildTimeoutRollbackOptions = (facts: Facts, last: Revision): readonly Option[] => {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	const hooks = findStartedHooks(facts.history, last, ['pre-upgrade', 'pre-rollback']);
	return to === null
		? []
		: [
				buildRollbackOption(facts, {
					to,
					risk: hooks.length > 0 ? 'high' : 'medium',
					warning:
						hooks.length === 0
							? null
							: `${formatHookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`,
				}),
			];
};

type TimeoutSummary = Pick<Finding, 'title' | 'meaning' | 'confidence' | 'recommended'>;

const describeTimeout = (facts: Facts, last: Revision): TimeoutSummary => {
	const score = getMatchScore(facts, last.revision);
	const [worst, ...others] = findUnreadyResources(facts);
	if (score === null) {
		return {
			title: `Timed out waiting for revision ${last.revision}.`,
			meaning:
				'All resources were applied, but their current readiness was not checked. Upgrades are not blocked.',
			confidence: 'cannot-tell',
			recommended: null,
		};
	}

	if (score.whole === 'yes') {
		return {
			title: `Timed out waiting for revision ${last.revision}, but it is now fully applied and ready.`,
			meaning: 'No action is needed: the new revision is running, and its failed status does not block upgrades.',
			confidence: 'likely',
			recommended: null,
		};
	}

	if (worst !== undefined) {
		return {
			title:
				`Timed out waiting for revision ${last.revision}: ` +
				`${others.length === 0 ? '1 resource is' : `${others.length + 1} resources are`} not ready.`,
			meaning: `Check ${formatKindAndName(worst)} first. A failed revision does not block upgrades.`,
			confidence: 'likely',
			recommended: 'upgrade',
		};
	}

	return {
		title: `Timed out waiting for revision ${last.revision}, and live resources do not match it.`,
		meaning: 'No resource reports a readiness problem. A failed revision does not block upgrades.',
		confidence: score.whole === 'unknown' ? 'cannot-tell' : 'likely',
		recommended: null,
	};
};

const evaluateWaitTimedOut = (facts: Facts): Finding | null => {
	const last = getLastRevision(facts.history);
	if (last?.status !== 'failed' || !isWaitTimeout(last)) {
		return null;
	}

	return {
		row: 'wait-timed-out',
		severity: 'warning',
		...describeTimeout(facts, last),
		evidence: [
			...buildUnreadyEvidence(facts),
			createRecordEvidence(last, `failed: ${summarizeDescription(last)}`),
			buildDeployedEvidence(getDeployedRevision(facts.history)),
			...buildWriterEvidence(last),
			...buildMatchEvidence(facts),
			...(facts.drift.known
				? []
				: [createUncheckedEvidence(`whether revision ${last.revision} is applied and ready`, 'not read')]),
		],
		options: [
			offerRetry(
				facts,
				'Fix the resources that are not ready, then retry the upgrade. ' +
					'Hooks run again, and manual edits are reverted or cause conflicts.',
			),
			...buildTimeoutRollbackOptions(facts, last),
		],
		avoid: [
			'Do not roll back just because the status is failed: the new revision often becomes ready after a timeout.',
			'Do not run helm rollback without a revision: it picks the previous one, even if that failed.',
		],
	};
};

export const waitTimedOutRule: Rule = {
	id: 'wait-timed-out',
	title: 'Timed out waiting for resources',
	severity: 'warning',
	page: {
		meaning:
			'Helm applied everything, but the resources did not become ready within --timeout. ' +
			'The revision stays failed even if they become ready later.',
		impact: 'The new revision is applied but may be only partly ready. A failed revision does not block upgrades.',
		evidence:
			'Check which resources are still not ready and why: ' +
			'pod status, events, a missing image or a Pending PVC. ' +
			'The failed revision may have become ready since.',
		safe:
			'If everything is ready, do nothing. Otherwise fix the resource that is not ready and upgrade again. ' +
			'Roll back only for a specific reason.',
		dangerous:
			'Rolling back an upgrade that has since become healthy. Running helm rollback without a revision. ' +
			'Raising client rate limits for an ordinary timeout.',
		sources: [
			'helm/helm issues 12154, 30735, 31824 and 32615',
			'pkg/kube of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateWaitTimedOut,
};
