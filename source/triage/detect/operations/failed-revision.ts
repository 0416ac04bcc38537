import {getDeployedRevision, getLastRevision, getRollbackTarget} from '../../../release/history/revisions.ts';
import {parseDescription} from '../../../release/history/status.ts';
import type {Revision} from '../../../release/history/types.ts';
import {implicitTargetWarning, offerLastGoodRevision, warnAboutHooks} from '../../options/options.ts';
import {offerRetry} from '../../options/upgrade-options.ts';
import {isRollback} from '../../revisions.ts';
import type {Facts, Option} from '../../types.ts';
import {formatResource, reportState, type ReleaseCauseInput} from '../../causes/cause.ts';
import {
	buildDeployedEvidence,
	buildStatusEvidence,
	buildWriterEvidence,
	createRecordEvidence,
} from '../../causes/evidence.ts';
import {findStartedHooks, formatHookNames} from '../../facts/hook-runs.ts';
import {
	buildLiveEvidence,
	buildMatchEvidence,
	buildUnreadyEvidence,
	findUnreadyResources,
	getMatchScore,
	noteIfNotLive,
} from '../live-state.ts';
import type {Detector} from '../../causes/types.ts';
import {quoteUnknownError} from './failure.ts';

/** The timeout errors in Helm's `pkg/kube` (verified on Helm 3.22.0 and 4.3.1). */
const timeoutPattern =
	/timed out waiting for the condition|context deadline exceeded|client rate limiter wait returned an error|progress deadline exceeded/iu;

/** Helm 4 gives up at once on a resource that has failed, such as a StatefulSet with a crashing pod. */
const unfinishedWaitPattern = /^(?!.*status: Failed).*not ready\. status:/isu;

/** A hook timeout produces the same errors, with one of these prefixes. */
const hookFailurePattern = /hooks failed:|failed (?:pre|post)-/iu;

const isWaitTimeout = ({description}: Revision): boolean =>
	description !== null &&
	(timeoutPattern.test(description) || unfinishedWaitPattern.test(description)) &&
	!hookFailurePattern.test(description);

type Outcome = Pick<ReleaseCauseInput, 'summary' | 'meaning' | 'confidence' | 'recommended'>;

const describeTimeout = (facts: Facts, last: Revision): Outcome => {
	const score = getMatchScore(facts, last.revision);
	const [worst, ...others] = findUnreadyResources(facts);
	if (score === null) {
		return {
			summary: `Timed out waiting for revision ${last.revision}`,
			meaning:
				'All resources were applied, but their current readiness was not checked. Upgrades are not blocked.',
			confidence: 'cannot-tell',
			recommended: null,
		};
	}

	if (score.whole === 'yes') {
		return {
			summary: `Timed out waiting for revision ${last.revision}, but it is now fully applied and ready`,
			meaning: 'No action is needed: the new revision is running, and its failed status does not block upgrades.',
			confidence: 'likely',
			recommended: null,
		};
	}

	if (worst !== undefined) {
		return {
			summary:
				`Timed out waiting for revision ${last.revision}: ` +
				`${others.length === 0 ? '1 resource is' : `${others.length + 1} resources are`} not ready`,
			meaning: `Check ${formatResource(worst)} first. A failed revision does not block upgrades.`,
			confidence: 'likely',
			recommended: 'upgrade',
		};
	}

	return {
		summary: `Timed out waiting for revision ${last.revision}, and live resources do not match it`,
		meaning: 'No resource reports a readiness problem. A failed revision does not block upgrades.',
		confidence: score.whole === 'unknown' ? 'cannot-tell' : 'likely',
		recommended: null,
	};
};

const describeFailedRevision = (revision: Revision): string => {
	const {kind} = parseDescription(revision.description);
	const to = getRollbackTarget(revision);
	if (isRollback(revision)) {
		return `Rollback${to === null ? '' : ` to revision ${to}`} failed as revision ${revision.revision}`;
	}

	return kind === 'upgrade-failed'
		? `Upgrade to revision ${revision.revision} failed`
		: `Revision ${revision.revision} failed`;
};

/** Summarizes whether the failed or the deployed revision is running, and whether it is ready. */
const summarizeServingState = (facts: Facts, last: Revision, deployed: Revision): Outcome => {
	const failed = describeFailedRevision(last);
	const deployedScore = getMatchScore(facts, deployed.revision);
	const failedScore = getMatchScore(facts, last.revision);
	if (failedScore === null) {
		return {
			summary: `${failed}; revision ${deployed.revision} is still deployed`,
			meaning:
				'Upgrades are not blocked. Live resources were not checked, so either revision or a mix of both may be running.',
			confidence: 'cannot-tell',
			recommended: null,
		};
	}

	if (failedScore.whole === 'yes') {
		return {
			summary: `${failed}, but it is fully applied and ready`,
			meaning:
				'No action is needed: a failed revision does not block upgrades. ' +
				`Helm still lists revision ${deployed.revision} as deployed.`,
			confidence: 'likely',
			recommended: null,
		};
	}

	if (deployedScore?.whole === 'yes') {
		return {
			summary: `${failed}; revision ${deployed.revision} is still deployed and ready`,
			meaning:
				`Revision ${deployed.revision} is still serving. Fix the cause and upgrade again: ` +
				'a failed revision does not block upgrades.',
			confidence: 'likely',
			recommended: 'upgrade',
		};
	}

	return {
		summary: `${failed}; revision ${deployed.revision} is still deployed`,
		meaning: 'Neither revision is fully applied and ready. A failed revision does not block upgrades.',
		confidence: 'likely',
		recommended: 'upgrade',
	};
};

const preHookEvents = ['pre-upgrade', 'pre-rollback'];

export function offerRollbackOfFailure(facts: Facts): Option | null {
	const warning = warnAboutHooks(facts, preHookEvents);
	return offerLastGoodRevision(facts, warning, warning === null ? 'medium' : 'high');
}

/** Reports a failed latest revision by what is running now, whatever made it fail. */
export const detectFailedRevision: Detector = facts => {
	const last = getLastRevision(facts.history);
	const deployed = getDeployedRevision(facts.history);
	if (last?.status !== 'failed') {
		return [];
	}

	const records = [buildStatusEvidence(last), buildDeployedEvidence(deployed), ...buildWriterEvidence(last)];
	const unchecked = noteIfNotLive(facts, `whether revision ${last.revision} is applied and ready`);
	const advise = (effect: string) => ({
		fixes: [offerRetry(facts, effect), offerRollbackOfFailure(facts)],
		rollbackWarning: 'A failed status alone is no reason to roll back: the revision may still become ready.',
		avoid: [implicitTargetWarning],
	});
	if (isWaitTimeout(last)) {
		return reportState(facts, {
			rule: 'wait-timed-out',
			...describeTimeout(facts, last),
			evidence: [...buildUnreadyEvidence(facts), ...records, ...buildMatchEvidence(facts), unchecked],
			...advise('Hooks run again, and manual edits are reverted or cause conflicts.'),
		});
	}

	if (deployed === null || deployed === last) {
		return [];
	}

	const outcome = summarizeServingState(facts, last, deployed);
	const hooks = formatHookNames(findStartedHooks(facts.history, last, preHookEvents));
	return reportState(facts, {
		rule: 'failed-but-serving',
		...outcome,
		summary: outcome.summary + quoteUnknownError(facts, last),
		evidence: [
			...records,
			hooks === '' ? null : createRecordEvidence(last, `hooks that ran or may have run: ${hooks}`),
			...buildLiveEvidence(facts),
			unchecked,
		],
		...advise('Helm compares against the deployed revision.'),
	});
};
