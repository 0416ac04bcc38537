import {buildImportCommand} from '../../../explain/tool-resources.ts';
import type {ToolResource} from '../../../explain/types.ts';
import {quoteCommand} from '../../../helm/command.ts';
import {getDeployedRevision, getLastRevision, getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import {recommendRevision} from '../../../release/history/rollback-target.ts';
import {isPending} from '../../../release/history/status.ts';
import type {Revision} from '../../../release/history/types.ts';
import {capitalize, formatCount} from '../../../shared/format.ts';
import {offerKeepAllEdits} from '../../edits/keep-edits.ts';
import {buildRollbackOption, buildUpgradeOption, offerLastGoodRevision} from '../../options/options.ts';
import {offerRetry} from '../../options/upgrade-options.ts';
import {isPartialHistory} from '../../revisions.ts';
import type {Facts, Option, OptionId} from '../../types.ts';
import {buildFix, reportState} from '../../causes/cause.ts';
import {
	buildAnomalyEvidence,
	buildDeployedEvidence,
	buildSameNameEvidence,
	buildStatusAgeEvidence,
	buildStatusEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	formatSameNameLocations,
	getFirstLine,
	getSameNameReleases,
	summarizeDescription,
} from '../../causes/evidence.ts';
import {buildMatchEvidence, getMatchScore, noteIfNotLive} from '../live-state.ts';
import {
	buildFailureEvidence,
	findLogError,
	findOperationFailure,
	formatLogLocation,
	linkFailure,
	quoteUnknownError,
} from '../operations/failure.ts';
import type {Cause, Detector} from '../../causes/types.ts';

/**
 * Handles a log that reports a missing release when the release has neither records nor resources here.
 *
 * Helm prints the same error for a wrong namespace, context or storage driver (verified on Helm 3.22.0 and 4.3.1). A
 * release of the same name elsewhere is therefore reported first, because installing here would duplicate it.
 */
const checkReleaseNotFound = (facts: Facts): readonly Cause[] => {
	const {history, release, elsewhere, leftovers: remains} = facts;
	const logError = findLogError(facts, 'no-deployed-release', 'history-hole');
	if (logError === null || history.revisions.length > 0 || (remains.known && remains.value.length > 0)) {
		return [];
	}

	const existsElsewhere = getSameNameReleases(facts).length > 0;
	const fullSubject = `release ${release.name} ${release.namespace === null ? 'here' : `in namespace ${release.namespace}`}`;
	const subject = fullSubject.length < 60 ? fullSubject : 'release of this name here';
	return reportState(facts, {
		rule: 'no-deployed-release',
		logError,
		confidence: elsewhere.known ? 'likely' : 'cannot-tell',
		summary: existsElsewhere
			? `There is no ${subject}, but that name exists elsewhere`
			: `There is no ${subject}: nothing to upgrade`,
		meaning: existsElsewhere
			? `A release of that name is in ${formatSameNameLocations(facts)}. It may be unrelated, so check which one the command was meant for.`
			: elsewhere.known
				? 'It was never installed here, its records were deleted, or it uses another storage driver.'
				: 'Other namespaces could not be checked with your permissions.',
		evidence: [
			createEvidence(`failed: ${getFirstLine(logError.text)}`, formatLogLocation(facts, logError)),
			...buildSameNameEvidence(facts),
			createUncheckedEvidence('records in other storage drivers or clusters'),
		],
		fixes: [
			existsElsewhere
				? {
						...buildUpgradeOption('Upgrades the existing release instead of installing a duplicate.'),
						title: 'If you meant that release, upgrade it there',
						needs: ["the release's namespace, context and storage driver"],
					}
				: {
						...buildUpgradeOption('Installs the release here as revision 1.', 'helm upgrade --install'),
						needs: [
							'confirmation that the namespace, context and HELM_DRIVER are correct; ' +
								'then run helm upgrade --install',
						],
					},
		],
		avoid: [
			'Do not run upgrade --install here until you have checked the location: it may install a duplicate.',
			'Do not uninstall anything to clean up.',
		],
	});
};

/**
 * Handles a log that reports no deployed release although one is deployed here. The command must have used another
 * namespace, context or storage driver.
 */
const checkWrongLocation = (facts: Facts): readonly Cause[] => {
	const logError = findLogError(facts, 'no-deployed-release');
	const last = getLastRevision(facts.history);
	if (logError === null || last?.status !== 'deployed') {
		return [];
	}

	return reportState(facts, {
		rule: 'no-deployed-release',
		severity: 'warning',
		logError,
		confidence: 'likely',
		summary: `Revision ${last.revision} is deployed here: the log is older, or from somewhere else`,
		meaning: 'Helm also reports "has no deployed releases" for a wrong namespace, context or storage driver.',
		evidence: [
			createEvidence(`failed: ${getFirstLine(logError.text)}`, formatLogLocation(facts, logError)),
			buildDeployedEvidence(last),
			...buildSameNameEvidence(facts),
			createUncheckedEvidence('the namespace, context and driver of the failed command', 'ask whoever ran it'),
		],
		fixes: [
			{
				...buildUpgradeOption('The release that is here is upgraded, and nothing is installed twice.'),
				title: 'Rerun against the right release',
				needs: [
					'the same command with the namespace, context and HELM_DRIVER of the intended ' +
						`release${facts.release.namespace === null ? '' : ` (this one is in namespace ${facts.release.namespace})`}`,
				],
			},
		],
		avoid: [
			'Do not retry with upgrade --install until you have checked the namespace and context: it would install a duplicate.',
		],
	});
};

/**
 * Whether Helm can upgrade from a revision with this status when none is deployed (`pkg/action/upgrade.go`, Helm 3 and
 * 4).
 */
const canUpgradeFrom = (status: string | null): boolean => status === 'failed' || status === 'superseded';

/** The record of a newer revision is gone, but what it deployed may still be running. */
const offerLostChanges = (facts: Facts): Option | null =>
	getLastRevision(facts.history)?.status === 'superseded' && facts.drift.known
		? offerKeepAllEdits(facts, facts.drift.value.report.objects)
		: null;

export const detectNoDeployedRelease: Detector = facts => {
	const {history} = facts;
	const last = getLastRevision(history);
	if (last === null) {
		return checkReleaseNotFound(facts);
	}

	if (history.helmView.deployed !== null || isPending(last.status) || last.status === 'deployed') {
		return checkWrongLocation(facts);
	}

	if (isPartialHistory(facts)) {
		return reportState(facts, {
			rule: 'no-deployed-release',
			severity: 'warning',
			confidence: 'cannot-tell',
			summary: `Revision ${last.revision} is ${last.status ?? 'without a status'}; whether another revision is deployed is unknown`,
			meaning:
				'The input has only part of the history. Save all records with `kubectl get secret -n ' +
				'NAMESPACE -l owner=helm -o yaml`.',
			evidence: [buildStatusEvidence(last), createUncheckedEvidence('other revisions', 'not in the input')],
			avoid: ['Do not uninstall or reinstall based on a partial history: another revision may be serving.'],
		});
	}

	const {revision: to, why} = recommendRevision(history, facts.apis);
	const canUpgrade = canUpgradeFrom(last.status);
	const rollback = to === null ? [] : [buildRollbackOption(facts, {to, warning: `${capitalize(why)}.`})];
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
	const status = last.status === null ? 'has no status' : `is ${last.status}`;
	const failed =
		getMatchScore(facts, last.revision)?.whole === 'yes'
			? 'is marked failed, although its resources are applied and ready'
			: 'failed: nothing was ever deployed';
	const best: OptionId | null = to === null || isHistoryTruncated ? (canUpgrade ? 'upgrade' : null) : 'rollback';
	return reportState(facts, {
		rule: 'no-deployed-release',
		summary:
			(getRevisionsVisibleToHelm(history).length === 1
				? `Revision ${last.revision}, the only revision, ${last.status === 'failed' && last.revision === 1 ? failed : status}`
				: `No revision is deployed; the latest, revision ${last.revision}, ${status}`) +
			quoteUnknownError(facts, last),
		meaning: canUpgrade
			? `An upgrade still works: Helm starts from revision ${last.revision}.`
			: 'Upgrades fail with "has no deployed releases".',
		evidence: [
			buildDeployedEvidence(null),
			buildStatusEvidence(last),
			...history.anomalies
				.filter(({code}) => code === 'none-deployed')
				.map(anomaly => buildAnomalyEvidence(anomaly)),
			...buildWriterEvidence(last),
			createUncheckedEvidence('releases of the same name in other namespaces and storage drivers'),
			...buildMatchEvidence(facts),
			noteIfNotLive(facts, 'which revision is live'),
		],
		fixes: best === 'upgrade' ? [...upgrade, ...rollback] : [...rollback, ...upgrade],
		recommended: best,
		avoid: [
			'Do not uninstall to clean up: it deletes resources that are still serving.',
			'Do not set the status label to deployed manually: the record body keeps the old status.',
		],
	});
};

const describeNameConflict = (last: Revision): string => {
	if (isPending(last.status)) {
		return 'Resolve the pending operation first.';
	}

	return last.status === 'uninstalled' || last.status === 'uninstalling'
		? 'The release was uninstalled with --keep-history, or only partly, so the name is still in use.'
		: 'Use the existing release instead.';
};

function offerExistingRelease({release}: Facts, last: Revision, toolResource: ToolResource | undefined): Option {
	if (last.status === 'uninstalled') {
		return buildUpgradeOption(
			'Recreates the resources and continues the revision numbers.',
			'helm upgrade --install',
		);
	}

	if (toolResource === undefined) {
		return buildUpgradeOption('Upgrades the existing release to the chart.', 'helm upgrade --install');
	}

	const command = quoteCommand(
		buildImportCommand(toolResource, {namespace: release.namespace, release: release.name}),
	);
	return buildFix(
		`Import the release into ${capitalize(toolResource.tool)}`,
		{command, needs: ["the project's directory and state"]},
		'Changes only the state. The next run upgrades the release instead of installing it.',
		'Remove the resource from the state.',
	);
}

export const detectNameInUse: Detector = facts => {
	const {history} = facts;
	const failure = findOperationFailure(facts, 'name-in-use');
	if (failure === null) {
		return [];
	}

	const last = getLastRevision(history);
	const {toolResource} = failure.parsed;
	const fix = last && offerExistingRelease(facts, last, toolResource);
	const isBusy = last === null || isPending(last.status) || last.status === 'uninstalling';
	return reportState(facts, {
		rule: 'name-in-use',
		...linkFailure(failure),
		confidence: last === null ? 'cannot-tell' : 'certain',
		summary:
			last === null
				? 'Helm reported that the name is in use, but no such release exists here'
				: `The release name is in use: revision ${last.revision} ` +
					(last.status === null ? 'has no status' : `is ${last.status}`),
		meaning:
			last === null
				? 'The install ran in another namespace or cluster, or the release has since been removed.'
				: `helm install rejects a name that has any release record in the namespace. ${describeNameConflict(last)}`,
		evidence: [
			...buildFailureEvidence(facts, failure).filter(({where}) => where === failure.where),
			...(last === null
				? buildSameNameEvidence(facts)
				: [
						buildStatusAgeEvidence(last, facts),
						createRecordEvidence(last, summarizeDescription(last)),
						createRecordEvidence(
							null,
							`${formatCount(getRevisionsVisibleToHelm(history).length, 'record')} with this release name`,
						),
						buildDeployedEvidence(getDeployedRevision(history)),
					]),
			createUncheckedEvidence('live resources from an earlier install'),
		],
		fixes: [
			fix && isBusy
				? {...fix, command: null, needs: ['the unfinished operation resolved first (see its finding)']}
				: fix,
		],
		recommended: isBusy ? null : fix!.id,
		avoid: [
			'Do not delete the records to free the name while the resources exist: the next install may conflict with them.',
			'Do not install under another name: both releases would claim the same resources.',
			"Do not uninstall to reinstall: the chart's PVCs and their data would be deleted.",
		],
	});
};

/**
 * From this revision on, `helm upgrade --install` may mistake an older record for the latest, because Kubernetes lists
 * records by name (verified on Helm 3 and 4).
 */
const firstMisorderedRevision = 10;

export const detectUninstalledKept: Detector = facts => {
	const {history} = facts;
	const last = getLastRevision(history);
	if (last?.status !== 'uninstalled') {
		return [];
	}

	const {why} = recommendRevision(history, facts.apis);
	return reportState(facts, {
		rule: 'uninstalled-kept',
		symptoms: ['no-deployed-release'],
		summary: 'The release was uninstalled and its history kept',
		meaning: 'This is not an error, but a plain helm upgrade or helm install with this name will fail.',
		evidence: [
			buildStatusEvidence(last),
			...buildWriterEvidence(last),
			createUncheckedEvidence('resources retained by the keep policy'),
		],
		fixes: [
			offerLastGoodRevision(facts, `This restores the release (${why}) and recreates the deleted resources.`),
			buildUpgradeOption('Reinstalls the chart and continues the revision numbers.', 'helm upgrade --install'),
		],
		recommended: findLogError(facts, 'no-deployed-release', 'name-in-use') === null ? null : 'upgrade',
		avoid: [
			'Do not run a plain helm install: it fails because the name is in use.',
			...((last.revision ?? 0) >= firstMisorderedRevision
				? [
						'Do not rely on helm upgrade --install: with ten or more revisions, it may mistake an older ' +
							'record for the latest and fail. helm install --replace works.',
					]
				: []),
		],
	});
};
