import {deployedRevision, lastRevision} from '../../ledger/believed.ts';
import {describeText} from '../../ledger/description.ts';
import type {Revision} from '../../ledger/types.ts';
import {deployedNow, described, inRecord, notSeen, writtenBy} from '../evidence.ts';
import {hookNames, startedHooks} from '../hooks.ts';
import {liveEvidence} from '../live-evidence.ts';
import {scoreOf} from '../live-whole.ts';
import {rollbackOption, upgradeOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import {rollbackTarget} from '../rollback-target.ts';
import type {Facts, Finding, Row} from '../types.ts';

const whatFailed = (revision: Revision): string => {
	const {kind} = describeText(revision.description);
	const to = rollbackTarget(revision);
	if (kind === 'rollback-failed' || to !== null) {
		return `Rollback${to === null ? '' : ` to revision ${to}`} failed as revision ${revision.revision}`;
	}

	return kind === 'upgrade-failed' ? `Upgrade to revision ${revision.revision} failed` : `Revision ${revision.revision} failed`;
};

type Told = Pick<Finding, 'title' | 'meaning' | 'confidence' | 'recommended'>;

/** Summarizes whether the failed or the deployed revision is running, and whether it is ready. */
const tell = (facts: Facts, last: Revision, deployed: Revision): Told => {
	const failed = whatFailed(last);
	const serving = scoreOf(facts, deployed.revision);
	const tried = scoreOf(facts, last.revision);
	if (tried === null) {
		return {
			title: `${failed}; revision ${deployed.revision} is still deployed.`,
			meaning: 'Upgrades are not blocked. Live resources were not checked, so either revision or a mix of both may be running.',
			confidence: 'cannot-tell',
			recommended: null,
		};
	}

	if (tried.whole === 'yes') {
		return {
			title: `${failed}, but it is fully applied and ready.`,
			meaning: `No action is needed: a failed revision does not block upgrades. Helm still lists revision ${deployed.revision} as deployed.`,
			confidence: 'likely',
			recommended: null,
		};
	}

	if (serving?.whole === 'yes') {
		return {
			title: `${failed}; revision ${deployed.revision} is still deployed and ready.`,
			meaning: `Revision ${deployed.revision} is still serving. Fix the cause and upgrade again: a failed revision does not block upgrades.`,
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

const judge = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = lastRevision(history);
	const deployed = deployedRevision(history);
	if (last?.status !== 'failed' || deployed === null || deployed === last) {
		return null;
	}

	const {revision: to} = recommendRevision(history, facts.apis);
	const hooks = startedHooks(history, last, ['pre-upgrade', 'pre-rollback']);
	return {
		row: 'failed-but-serving',
		severity: 'warning',
		...tell(facts, last, deployed),
		evidence: [
			inRecord(last, `failed: ${described(last)}`),
			deployedNow(deployed),
			...(hooks.length === 0 ? [] : [inRecord(last, `hooks that ran or may have run: ${hookNames(hooks)}`)]),
			...writtenBy(last),
			...liveEvidence(facts),
			...(facts.drift.known ? [] : [notSeen(`whether revision ${last.revision} is applied and ready`, 'not read')]),
		],
		options: [
			upgradeOption('Fix the cause, then retry the upgrade. Helm compares against the deployed revision.'),
			...(to === null
				? []
				: [rollbackOption(facts, {
					to,
					risk: hooks.length > 0 ? 'high' : 'medium',
					warning: hooks.length === 0 ? null : `${hookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`,
				})]),
		],
		avoid: [
			'Do not roll back just because the status is failed: the new revision often becomes ready after a timeout.',
			'Do not run helm rollback without a revision: it picks the previous one, even if that failed.',
		],
	};
};

export const failedButServing: Row = {
	id: 'failed-but-serving',
	title: 'Failed, older revision deployed',
	severity: 'warning',
	words: {
		meaning: 'The latest operation failed, and Helm still lists an older revision as deployed. Typical causes are a rejected resource, a failed hook, a timeout or an interrupted client.',
		impact: 'Upgrades still work. The cluster may run the old revision, the new one or a mix: Helm continues after a rejected update, and a timeout happens after everything is applied.',
		evidence: 'Read the description of the failed revision. Check which resources are not ready and why, and which revision the live resources match.',
		safe: 'Read the error. If everything is ready now, do nothing: a failed revision does not block upgrades. If a resource was rejected, fix the cause and upgrade again. Roll back only for a specific reason.',
		dangerous: 'Rolling back an upgrade that has since become healthy. Running helm rollback without a revision, which picks the previous one.',
		sources: ['helm/helm issues 12154, 30735 and 7914', 'pkg/action/upgrade.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
