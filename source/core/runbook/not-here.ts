import {getLastRevision} from '../ledger/believed.ts';
import {buildSameNameEvidence, getSameNameReleases, formatSameNameLocations} from './elsewhere.ts';
import {buildDeployedEvidence, getFirstLine, createUncheckedEvidence, createEvidence} from './evidence.ts';
import {formatLogLocation, findLogError} from './log-faults.ts';
import {buildUpgradeOption} from './options.ts';
import type {Facts, Finding} from './types.ts';

/**
 * Handles a log that reports a missing release when the release has neither records nor resources here.
 *
 * Helm prints the same error for a wrong namespace, context or storage driver (verified on Helm 3.22.0 and 4.3.1). A
 * release of the same name elsewhere is therefore reported first, because installing here would duplicate it.
 */
export const checkReleaseNotFound = (facts: Facts): Finding | null => {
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
		title: existsElsewhere ? `There is no ${subject}, but one exists elsewhere.` : `There is no ${subject}: nothing to upgrade.`,
		meaning: existsElsewhere
			? `The release is in ${formatSameNameLocations(facts)}: the command used the wrong namespace or storage driver.`
			: (elsewhere.known ? 'It was never installed here, its records were deleted, or it uses another storage driver.' : 'Other namespaces could not be checked with your permissions.'),
		evidence: [
			createEvidence(`failed: ${getFirstLine(logError.text)}`, formatLogLocation(facts, logError)),
			...buildSameNameEvidence(facts),
			createUncheckedEvidence('records in other storage drivers or clusters', 'not read'),
		],
		options: [existsElsewhere
			? {
				...buildUpgradeOption('Upgrades the existing release instead of installing a duplicate.'),
				title: 'Upgrade the existing release',
				needs: 'the release\'s namespace, context and storage driver; then your chart and values',
			}
			: {
				...buildUpgradeOption('Installs the release here as revision 1.', 'helm upgrade --install'),
				needs: 'confirmation that the namespace, context and HELM_DRIVER are correct; then your chart and values: run helm upgrade --install',
			}],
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
export const checkWrongLocation = (facts: Facts): Finding | null => {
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
		meaning: 'Helm also reports "has no deployed releases" for a wrong namespace, context or storage driver. The error is not about this release.',
		evidence: [
			createEvidence(`failed: ${getFirstLine(logError.text)}`, formatLogLocation(facts, logError)),
			buildDeployedEvidence(last),
			...buildSameNameEvidence(facts),
			createUncheckedEvidence('the namespace, context and driver of the failed command', 'ask whoever ran it'),
		],
		options: [{
			...buildUpgradeOption('The release that is here is upgraded, and nothing is installed twice.'),
			title: 'Rerun against the right release',
			needs: `the same command with the namespace, context and HELM_DRIVER of the intended release${facts.release.namespace === null ? '' : ` (this one is in namespace ${facts.release.namespace})`}`,
		}],
		recommended: null,
		avoid: ['Do not retry with upgrade --install until you have checked the namespace and context: it would install a duplicate.'],
	};
};
