import {getLastRevision, getRevisionsVisibleToHelm} from '../../ledger/believed.ts';
import {isPending} from '../../ledger/status.ts';
import {capitalize} from '../../ledger/words.ts';
import {summarizeDescription, createRecordEvidence, createUncheckedEvidence, buildAnomalyEvidence, buildWriterEvidence} from '../evidence.ts';
import {buildMatchEvidence} from '../live-evidence.ts';
import {getMatchScore} from '../live-whole.ts';
import {checkReleaseNotFound, checkWrongLocation} from '../not-here.ts';
import {buildRollbackOption, buildUpgradeOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import type {Facts, Finding, OptionId, Rule} from '../types.ts';
import {isPartialHistory} from '../unknown.ts';

/**
 * Whether Helm can upgrade from a revision with this status when none is deployed (`pkg/action/upgrade.go`, Helm 3 and
 * 4).
 */
const canUpgradeFrom = (status: string | null): boolean => status === 'failed' || status === 'superseded';

const evaluateNoDeployedRelease = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	if (last === null) {
		return checkReleaseNotFound(facts);
	}

	if (history.believed.deployed !== null || isPending(last.status) || last.status === 'deployed') {
		return checkWrongLocation(facts);
	}

	if (isPartialHistory(facts)) {
		return {
			row: 'no-deployed-release',
			severity: 'warning',
			confidence: 'cannot-tell',
			title: `Revision ${last.revision} is ${last.status ?? 'without a status'}; whether another revision is deployed is unknown.`,
			meaning: 'The input has only part of the history. Save all records with `kubectl get secret -n NAMESPACE -l owner=helm -o yaml`.',
			evidence: [createRecordEvidence(last, `${last.status ?? 'no status'}: ${summarizeDescription(last)}`), createUncheckedEvidence('other revisions', 'not in the input')],
			options: [],
			recommended: null,
			avoid: ['Do not uninstall or reinstall based on a partial history: another revision may be serving.'],
		};
	}

	const {revision: to, why} = recommendRevision(history, facts.apis);
	const canUpgrade = canUpgradeFrom(last.status);
	const rollback = to === null ? [] : [buildRollbackOption(facts, {to, risk: 'medium', warning: `${capitalize(why)}.`})];
	const upgrade = canUpgrade ? [buildUpgradeOption(`Helm upgrades from revision ${last.revision}. Resources that a failed revision created remain if they are not in the chart.`)] : [];
	// A newer revision whose record is missing may still be running, and a rollback would revert it.
	const isHistoryTruncated = last.status === 'superseded' && last.completed === true && getMatchScore(facts, last.revision)?.whole !== 'yes';
	const best: OptionId | null = to === null || isHistoryTruncated ? (canUpgrade ? 'upgrade' : null) : 'rollback';
	return {
		row: 'no-deployed-release',
		severity: 'critical',
		confidence: 'certain',
		title: getRevisionsVisibleToHelm(history).length === 1
			? `Revision ${last.revision}, the only revision, ${last.status === 'failed' && last.revision === 1 ? 'failed: nothing was ever deployed' : `is ${last.status}`}.`
			: `No revision is deployed; the latest, revision ${last.revision}, ${last.status === null ? 'has no status' : `is ${last.status}`}.`,
		meaning: canUpgrade ? `An upgrade still works: Helm starts from revision ${last.revision}.` : 'Upgrades fail with "has no deployed releases".',
		evidence: [
			createRecordEvidence(null, 'no revision is labeled deployed'),
			createRecordEvidence(last, `${last.status ?? 'no status'}: ${summarizeDescription(last)}`),
			...history.anomalies.filter(({code}) => code === 'none-deployed').map(anomaly => buildAnomalyEvidence(anomaly)),
			...buildWriterEvidence(last),
			createUncheckedEvidence('releases of the same name in other namespaces and storage drivers', 'not read'),
			...buildMatchEvidence(facts),
			...(facts.drift.known ? [] : [createUncheckedEvidence('which revision is live', 'not read')]),
		],
		options: best === 'upgrade' ? [...upgrade, ...rollback] : [...rollback, ...upgrade],
		recommended: best,
		avoid: [
			'Do not uninstall to clean up: it deletes resources that are still serving.',
			'Do not set the status label to deployed manually: the record body keeps the old status.',
		],
	};
};

export const noDeployedReleaseRule: Rule = {
	id: 'no-deployed-release',
	title: 'No deployed release',
	severity: 'critical',
	page: {
		meaning: 'No revision is labeled deployed. This follows a failed first install, a rollback that failed to apply (it supersedes the latest revision first), an uninstall, or edited or deleted records.',
		impact: 'If the latest revision is failed or superseded, an upgrade works and starts from it. Otherwise it fails with "has no deployed releases". A wrong namespace, context or storage driver gives the same error.',
		evidence: 'Check each revision\'s status in both label and body, look for the release in other namespaces and drivers, and see which revision best matches the live resources.',
		safe: 'First check whether the release exists elsewhere. Then roll back to the last successful revision, or upgrade with your chart and values.',
		dangerous: 'Uninstalling in production to clean up. Editing a label manually. Running upgrade --install when the release is in another namespace, which installs a duplicate.',
		sources: ['helm/helm issues 5595, 3208, 7914, 9548 and 11553', 'pkg/action/upgrade.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateNoDeployedRelease,
};
