import {lastRevision} from '../ledger/believed.ts';
import {elsewhereEvidence, elsewhereOf, placesInWords} from './elsewhere.ts';
import {deployedNow, firstLine, notSeen, seenAt} from './evidence.ts';
import {lineOf, logFault} from './log-faults.ts';
import {upgradeOption} from './options.ts';
import type {Facts, Finding} from './types.ts';

/**
 * Handles a log that reports a missing release when the release has neither records nor resources here.
 *
 * Helm prints the same error for a wrong namespace, context or storage driver (verified on Helm 3.22.0 and 4.3.1). A
 * release of the same name elsewhere is therefore reported first, because installing here would duplicate it.
 */
export const notHere = (facts: Facts): Finding | null => {
	const {history, release, elsewhere, remains} = facts;
	const said = logFault(facts, 'no-deployed-release', 'history-hole');
	if (said === null || history.revisions.length > 0 || (remains.known && remains.value.length > 0)) {
		return null;
	}

	const found = elsewhereOf(facts).length > 0;
	const whole = `release ${release.name} ${release.namespace === null ? 'here' : `in namespace ${release.namespace}`}`;
	const what = whole.length < 60 ? whole : 'release of this name here';
	return {
		row: 'no-deployed-release',
		severity: 'critical',
		confidence: elsewhere.known ? 'likely' : 'cannot-tell',
		title: found ? `There is no ${what}, but one exists elsewhere.` : `There is no ${what}: nothing to upgrade.`,
		meaning: found
			? `The release is in ${placesInWords(facts)}: the command used the wrong namespace or storage driver.`
			: (elsewhere.known ? 'It was never installed here, its records were deleted, or it uses another storage driver.' : 'Other namespaces could not be checked with your permissions.'),
		evidence: [
			seenAt(`failed: ${firstLine(said.text)}`, lineOf(facts, said)),
			...elsewhereEvidence(facts),
			notSeen('records in other storage drivers or clusters', 'not read'),
		],
		options: [found
			? {
				...upgradeOption('Upgrades the existing release instead of installing a duplicate.'),
				title: 'Upgrade the existing release',
				needs: 'the release\'s namespace, context and storage driver; then your chart and values',
			}
			: {
				...upgradeOption('Installs the release here as revision 1.', 'helm upgrade --install'),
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
export const ranElsewhere = (facts: Facts): Finding | null => {
	const said = logFault(facts, 'no-deployed-release');
	const last = lastRevision(facts.history);
	if (said === null || last?.status !== 'deployed') {
		return null;
	}

	return {
		row: 'no-deployed-release',
		severity: 'warning',
		confidence: 'likely',
		title: `Revision ${last.revision} is deployed here: the command in the log ran somewhere else.`,
		meaning: 'Helm also reports "has no deployed releases" for a wrong namespace, context or storage driver. The error is not about this release.',
		evidence: [
			seenAt(`failed: ${firstLine(said.text)}`, lineOf(facts, said)),
			deployedNow(last),
			...elsewhereEvidence(facts),
			notSeen('the namespace, context and driver of the failed command', 'ask whoever ran it'),
		],
		options: [{
			...upgradeOption('The release that is here is upgraded, and nothing is installed twice.'),
			title: 'Rerun against the right release',
			needs: `the same command with the namespace, context and HELM_DRIVER of the intended release${facts.release.namespace === null ? '' : ` (this one is in namespace ${facts.release.namespace})`}`,
		}],
		recommended: null,
		avoid: ['Do not retry with upgrade --install until you have checked the namespace and context: it would install a duplicate.'],
	};
};
