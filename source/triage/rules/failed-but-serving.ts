import {getDeployedRevision, getLastRevision, getRollbackTarget} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {parseDescription} from '../../release/history/status.ts';
import type {Revision} from '../../release/history/types.ts';
import {findStartedHooks, formatHookNames} from '../detect/hooks/hook-runs.ts';
import {buildLiveEvidence, getMatchScore} from '../detect/live-state.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../detect/evidence.ts';
import {buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';
import {offerRetry} from '../recommend/upgrade-options.ts';

const describeFailedRevision = (revision: Revision): string => {
	const {kind} = parseDescription(revision.description);
	const to = getRollbackTarget(revision);
	if (kind === 'rollback-failed' || to !== null) {
		return `Rollback${to === null ? '' : ` to revision ${to}`} failed as revision ${revision.revision}`;
	}

	return kind === 'upgrade-failed'
		? `Upgrade to revision ${revision.revision} failed`
		: `Revision ${revision.revision} failed`;
};

type ServingSummary = Pick<Finding, 'title' | 'meaning' | 'confidence' | 'recommended'>;

/** Summarizes whether the failed or the deployed revision is running, and whether it is ready. */
const summarizeServingState = (facts: Facts, last: Revision, deployed: Revision): ServingSummary => {
	const failed = describeFailedRevision(last);
	const deployedScore = getMatchScore(facts, deployed.revision);
	const failedScore = getMatchScore(facts, last.revision);
	if (failedScore === null) {
		return {
			title: `${failed}; revision ${deployed.revision} is still deployed.`,
			meaning:
				'Upgrades are not blocked. Live resources were not checked, so either revision or a mix of both may be running.',
			confidence: 'cannot-tell',
			recommended: null,
		};
	}

	if (failedScore.whole === 'yes') {
		return {
			title: `${failed}, but it is fully applied and ready.`,
			meaning:
				'No action is needed: a failed revision does not block upgrades. ' +
				`Helm still lists revision ${deployed.revision} as deployed.`,
			confidence: 'likely',
			recommended: null,
		};
	}

	if (deployedScore?.whole === 'yes') {
		return {
			title: `${failed}; revision ${deployed.revision} is still deployed and ready.`,
			meaning:
				`Revision ${deployed.revision} is still serving. Fix the cause and upgrade again: ` +
				'a failed revision does not block upgrades.',
			confidence: 'likely',
			recommended: 'upgrade',
		};
	}

	return {
		title: `${failed}; revision ${deployed.revision} is still deployed.`,
		meaning: 'Neither revision is fully applied and ready. A failed revision does not block upgrades.',
		confidence: 'likely',
		recommended: 'upgrade',
	};
};

const evaluateFailedButServing = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	const deployed = getDeployedRevision(history);
	if (last?.status !== 'failed' || deployed === null || deployed === last) {
		return null;
	}

	const {revision: to} = recommendRevision(history, facts.apis);
	const hooks = findStartedHooks(history, last, ['pre-upgrade', 'pre-rollback']);
	return {
		row: 'failed-but-serving',
		severity: 'warning',
		...summarizeServingState(facts, last, deployed),
		evidence: [
			createRecordEvidence(last, `failed: ${summarizeDescription(last)}`),
			buildDeployedEvidence(deployed),
			...(hooks.length === 0
				? []
				: [createRecordEvidence(last, `hooks that ran or may have run: ${formatHookNames(hooks)}`)]),
			...buildWriterEvidence(last),
			...buildLiveEvidence(facts),
			...(facts.drift.known
				? []
				: [createUncheckedEvidence(`whether revision ${last.revision} is applied and ready`, 'not read')]),
		],
		options: [
			offerRetry(facts, 'Fix the cause, then retry the upgrade. Helm compares against the deployed revision.'),
			...(to === null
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
					]),
		],
		avoid: [
			'Do not roll back just because the status is failed: the new revision often becomes ready after a timeout.',
			'Do not run helm rollback without a revision: it picks the previous one, even if that failed.',
		],
	};
};

export const failedButServingRule: Rule = {
	id: 'failed-but-serving',
	title: 'Failed, older revision deployed',
	severity: 'warning',
	page: {
		meaning:
			'The latest operation failed, and Helm still lists an older revision as deployed. ' +
			'Typical causes are a rejected resource, a failed hook, a timeout or an interrupted client.',
		impact:
			'Upgrades still work. The cluster may run the old revision, the new one or a mix: ' +
			'Helm continues after a rejected update, and a timeout happens after everything is applied.',
		evidence:
			'Read the description of the failed revision. ' +
			'Check which resources are not ready and why, and which revision the live resources match.',
		safe:
			'Read the error. If everything is ready now, do nothing: a failed revision does not block upgrades. ' +
			'If a resource was rejected, fix the cause and upgrade again. Roll back only for a specific reason.',
		dangerous:
			'Rolling back an upgrade that has since become healthy. ' +
			'Running helm rollback without a revision, which picks the previous one.',
		sources: [
			'helm/helm issues 12154, 30735 and 7914',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateFailedButServing,
};
