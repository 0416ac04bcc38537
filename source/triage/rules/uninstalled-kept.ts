import {getLastRevision} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../detect/evidence.ts';
import {buildRollbackOption, buildUpgradeOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

/**
 * From this revision on, `upgrade --install` mistakes an older record for the latest, because Kubernetes lists records
 * by name (verified on Helm 3 and 4).
 */
const firstTwoDigitRevision = 10;

const evaluateUninstalledKept = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	if (last?.status !== 'uninstalled') {
		return null;
	}

	const {revision: to, why} = recommendRevision(history, facts.apis);
	const mayBeMisordered = (last.revision ?? 0) >= firstTwoDigitRevision;
	return {
		row: 'uninstalled-kept',
		severity: 'info',
		confidence: 'certain',
		title: 'The release was uninstalled and its history kept.',
		meaning: 'This is not an error, but a plain helm upgrade or helm install with this name will fail.',
		evidence: [
			createRecordEvidence(last, `uninstalled: ${summarizeDescription(last)}`),
			...buildWriterEvidence(last),
			createUncheckedEvidence('resources retained by the keep policy', 'not read'),
		],
		options: [
			...(to === null
				? []
				: [
						buildRollbackOption(facts, {
							to,
							risk: 'medium',
							warning: `This restores the release (${why}) and recreates the deleted resources.`,
						}),
					]),
			buildUpgradeOption(
				mayBeMisordered
					? 'Reinstalls the chart. With ten or more revisions, Helm may mistake an older record for the latest and fail.'
					: 'Reinstalls the chart and continues the revision numbers.',
				'helm upgrade --install',
			),
		],
		recommended: null,
		avoid: ['Do not run a plain helm install: it fails because the name is in use.'],
	};
};

export const uninstalledKeptRule: Rule = {
	id: 'uninstalled-kept',
	title: 'Uninstalled, history kept',
	severity: 'info',
	page: {
		meaning: 'The release was uninstalled with --keep-history. Its resources were deleted, but its records remain.',
		impact: 'A plain upgrade fails with "has no deployed releases", and a plain install with "cannot re-use a name that is still in use".',
		evidence: 'The latest revision has status uninstalled. Resources with the keep policy may still exist.',
		safe:
			'To restore the release, run helm upgrade --install, which continues the revision numbers, or roll ' +
			'back to a successful revision. To delete the records, uninstall again without --keep-history.',
		dangerous: "Expecting a rollback to restore data: the chart's PVCs were deleted.",
		sources: [
			'helm/helm issues 5595 and 10550',
			'pkg/action/uninstall.go and cmd/helm/upgrade.go',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateUninstalledKept,
};
