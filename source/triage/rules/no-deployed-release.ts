import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {isPending} from '../../release/history/status.ts';
import {capitalize} from '../../shared/format.ts';
import {findLogError, formatLogLocation} from '../detect/operations/failure.ts';
import {buildMatchEvidence, getMatchScore} from '../detect/live-state.ts';
import {
	buildAnomalyEvidence,
	buildDeployedEvidence,
	buildSameNameEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	formatSameNameLocations,
	getFirstLine,
	getSameNameReleases,
	summarizeDescription,
} from '../detect/evidence.ts';
import {offerKeepLiveChanges} from '../recommend/keep-live-changes.ts';
import {isPartialHistory} from '../render/not-checked.ts';
import {buildRollbackOption, buildUpgradeOption} from '../recommend/options.ts';
import type {Facts, Finding, Option, OptionId, Rule} from '../types.ts';
import {offerRetry} from '../recommend/upgrade-options.ts';

/**
 * Handles a log that reports a missing release when the release has neither records nor resources here.
 *
 * Helm prints the same error for a wrong namespace, context or storage driver (verified on Helm 3.22.0 and 4.3.1). A
 * release of the same name elsewhere is therefore reported first, because installing here would duplicate it.
 */
const checkReleaseNotFound = (facts: Facts): Finding | null => {
	const {history, release, elsewhere, leftovers: remains} = facts;
	const logError = findLogError(facts, 'no-deployed-release', 'history-hole');
	if (logError === null || history.revisions.length > 0 || (remains.known && remains.value.length > 0)) {
		return null;
	}

	const existsElsewhere = getSameNameReleases(facts).length > 0;
	const fullSubject = `release ${release.name} ${release.namespace === null ? 'here' : `in namespace ${release.namespace}`}`;
	const subject = fullSubject.length < 60 ? fullSubject : 'release of this name here';
	return {
		row: 'no-deployed-release',
		severity: 'critical',
		confidence: elsewhere.known ? 'likely' : 'cannot-tell',
		title: existsElsewhere
			? `There is no ${subject}, but one exists elsewhere.`
			: `There is no ${subject}: nothing to upgrade.`,
		meaning: existsElsewhere
			? `The release is in ${formatSameNameLocations(facts)}: the command used the wrong namespace or storage driver.`
			: elsewhere.known
				? 'It was never installed here, its records were deleted, or it uses another storage driver.'
				: 'Other namespaces could not be checked with your permissions.',
		evidence: [
			createEvidence(`failed: ${getFirstLine(logError.text)}`, formatLogLocation(facts, logError)),
			...buildSameNameEvidence(facts),
			createUncheckedEvidence('records in other storage drivers or clusters', 'not read'),
		],
		options: [
			existsElsewhere
				? {
						...buildUpgradeOption('Upgrades the existing release instead of installing a duplicate.'),
						title: 'Upgrade the existing release',
						needs: "the release's namespace, context and storage driver",
					}
				: {
						...buildUpgradeOption('Installs the release here as revision 1.', 'helm upgrade --install'),
						needs:
							'confirmation that the namespace, context and HELM_DRIVER are correct; ' +
							'then run helm upgrade --install',
					},
		],
		recommended: null,
		avoid: [
			'Do not run upgrade --install here until you have located the release: it would install a duplicate.',
			'Do not uninstall anything to clean up.',
		],
	};
};

/**
 * Handles a log that reports no deployed release although one is deployed here. The command must have used another
 * namespace, context or storage driver.
 */
const checkWrongLocation = (facts: Facts): Finding | null => {
	const logError = findLogError(facts, 'no-deployed-release');
	const last = getLastRevision(facts.history);
	if (logError === null || last?.status !== 'deployed') {
		return null;
	}

	return {
		row: 'no-deployed-release',
		severity: 'warning',
		confidence: 'likely',
		title: `Revision ${last.revision} is deployed here: the command in the log ran somewhere else.`,
		meaning:
			'Helm also reports "has no deployed releases" for a wrong namespace, context or storage driver. ' +
			'The error is not about this release.',
		evidence: [
			createEvidence(`failed: ${getFirstLine(logError.text)}`, formatLogLocation(facts, logError)),
			buildDeployedEvidence(last),
			...buildSameNameEvidence(facts),
			createUncheckedEvidence('the namespace, context and driver of the failed command', 'ask whoever ran it'),
		],
		options: [
			{
				...buildUpgradeOption('The release that is here is upgraded, and nothing is installed twice.'),
				title: 'Rerun against the right release',
				needs:
					'the same command with the namespace, context and HELM_DRIVER of the intended ' +
					`release${facts.release.namespace === null ? '' : ` (this one is in namespace ${facts.release.namespace})`}`,
			},
		],
		recommended: null,
		avoid: [
			'Do not retry with upgrade --install until you have checked the namespace and context: it would install a duplicate.',
		],
	};
};

/**
 * Whether Helm can upgrade from a revision with this status when none is deployed (`pkg/action/upgrade.go`, Helm 3 and
 * 4).
 */
const canUpgradeFrom = (status: string | null): boolean => status === 'failed' || status === 'superseded';

/** The record of a newer revision is gone, but what it deployed may still be running. */
const offerLostChanges = (facts: Facts): Option | null =>
	getLastRevision(facts.history)?.status === 'superseded' && facts.drift.known
		? offerKeepLiveChanges(facts, facts.drift.value.report.objects)
		: null;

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
			meaning:
				'The input has only part of the history. Save all records with `kubectl get secret -n ' +
				'NAMESPACE -l owner=helm -o yaml`.',
			evidence: [
				createRecordEvidence(last, `${last.status ?? 'no status'}: ${summarizeDescription(last)}`),
				createUncheckedEvidence('other revisions', 'not in the input'),
			],
			options: [],
			recommended: null,
			avoid: ['Do not uninstall or reinstall based on a partial history: another revision may be serving.'],
		};
	}

	const {revision: to, why} = recommendRevision(history, facts.apis);
	const canUpgrade = canUpgradeFrom(last.status);
	const rollback =
		to === null ? [] : [buildRollbackOption(facts, {to, risk: 'medium', warning: `${capitalize(why)}.`})];
	const upgrade = canUpgrade
		? [
				offerLostChanges(facts) ??
					offerRetry(
						facts,
						`Helm upgrades from revision ${last.revision}. ` +
							'Resources that a failed revision created remain if they are not in the chart.',
					),
			]
		: [];
	// A newer revision whose record is missing may still be running, and a rollback would revert it.
	const isHistoryTruncated =
		last.status === 'superseded' && last.completed === true && getMatchScore(facts, last.revision)?.whole !== 'yes';
	const best: OptionId | null = to === null || isHistoryTruncated ? (canUpgrade ? 'upgrade' : null) : 'rollback';
	return {
		row: 'no-deployed-release',
		severity: 'critical',
		confidence: 'certain',
		title:
			getRevisionsVisibleToHelm(history).length === 1
				? `Revision ${last.revision}, the only revision, ` +
					`${last.status === 'failed' && last.revision === 1 ? 'failed: nothing was ever deployed' : `is ${last.status}`}.`
				: `No revision is deployed; the latest, revision ${last.revision}, ` +
					`${last.status === null ? 'has no status' : `is ${last.status}`}.`,
		meaning: canUpgrade
			? `An upgrade still works: Helm starts from revision ${last.revision}.`
			: 'Upgrades fail with "has no deployed releases".',
		evidence: [
			createRecordEvidence(null, 'no revision is labeled deployed'),
			createRecordEvidence(last, `${last.status ?? 'no status'}: ${summarizeDescription(last)}`),
			...history.anomalies
				.filter(({code}) => code === 'none-deployed')
				.map(anomaly => buildAnomalyEvidence(anomaly)),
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
		meaning:
			'No revision is labeled deployed. This follows a failed first install, a rollback that failed to ' +
			'apply (it supersedes the latest revision first), an uninstall, or edited or deleted records.',
		impact:
			'If the latest revision is failed or superseded, an upgrade works and starts from it. ' +
			'Otherwise it fails with "has no deployed releases". ' +
			'A wrong namespace, context or storage driver gives the same error.',
		evidence:
			"Check each revision's status in both label and body, look for the release in other namespaces and " +
			'drivers, and see which revision best matches the live resources.',
		safe:
			'First check whether the release exists elsewhere. ' +
			'Then roll back to the last successful revision, or run helm-triage upgrade.',
		dangerous:
			'Uninstalling in production to clean up. Editing a label manually. ' +
			'Running upgrade --install when the release is in another namespace, which installs a duplicate.',
		sources: [
			'helm/helm issues 5595, 3208, 7914, 9548 and 11553',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateNoDeployedRelease,
};
