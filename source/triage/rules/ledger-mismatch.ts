import {getDeployedRevision, getLastRevision} from '../../release/history/revisions.ts';
import type {Anomaly, AnomalyCode} from '../../release/history/types.ts';
import {buildMatchEvidence, getMatchScore} from '../detect/live-state.ts';
import {
	buildAnomalyEvidence,
	buildDeployedEvidence,
	buildLatestRevisionEvidence,
	buildWriterEvidence,
	createUncheckedEvidence,
} from '../detect/evidence.ts';
import {buildRepairOption, buildRollbackOption} from '../recommend/options.ts';
import {labelsOffers} from '../repairs/labels.ts';
import {deployedOffers} from '../repairs/records.ts';
import type {Facts, Finding, Option, Rule} from '../types.ts';

const mismatchCodes: ReadonlySet<AnomalyCode> = new Set(['label-mismatch', 'several-deployed']);

/**
 * Offers a rollback to the deployed revision itself. A successful rollback supersedes every deployed revision (verified
 * on Helm 3 and 4).
 */
const buildRedeployOptions = (facts: Facts): readonly Option[] => {
	const deployed = getDeployedRevision(facts.history);
	const to = deployed?.completed === true && deployed === getLastRevision(facts.history) ? deployed.revision : null;
	return to === null
		? []
		: [
				buildRollbackOption(facts, {
					to,
					risk: 'medium',
					warning:
						'Only the new revision stays deployed. This also resets live resources, so first check ' +
						'which revision is running.',
				}),
			];
};

/**
 * Whether every anomaly involves the latest revision and that revision is fully applied and ready. Only then is the
 * correct status known.
 */
const isLatestConfirmedLive = (facts: Facts, anomalies: readonly Anomaly[]): boolean => {
	const last = getLastRevision(facts.history);
	return (
		last?.revision !== null &&
		last?.revision !== undefined &&
		last.status === 'deployed' &&
		anomalies.every(({revisions}) => revisions.includes(last.revision!)) &&
		getMatchScore(facts, last.revision)?.whole === 'yes'
	);
};

const evaluateRecordMismatch = (facts: Facts): Finding | null => {
	const {history} = facts;
	const anomalies = history.anomalies.filter(({code}) => mismatchCodes.has(code));
	if (anomalies.length === 0) {
		return null;
	}

	const multipleDeployed = anomalies.find(({code}) => code === 'several-deployed');
	const last = getLastRevision(history);
	const isRepairKnown =
		isLatestConfirmedLive(facts, anomalies) ||
		(multipleDeployed === undefined && labelsOffers(facts).some(({needs}) => needs === null));
	return {
		row: 'ledger-mismatch',
		severity: 'warning',
		confidence: 'certain',
		title:
			multipleDeployed === undefined
				? `Labels and body disagree in ${anomalies.length === 1 ? 'a release record' : `${anomalies.length} release records`}.`
				: `${multipleDeployed.revisions.length} revisions are marked deployed: ` +
					`${[...multipleDeployed.revisions].toSorted((a, b) => a - b).join(', ')}.`,
		meaning:
			multipleDeployed === undefined
				? 'Helm finds records by label but reads their status from the body, so it behaves inconsistently.'
				: 'Upgrades work, but supersede only the highest revision. The others stay marked deployed.',
		evidence: [
			...anomalies.map(anomaly => buildAnomalyEvidence(anomaly)),
			buildLatestRevisionEvidence(last),
			buildDeployedEvidence(getDeployedRevision(history)),
			...(last === null ? [] : buildWriterEvidence(last)),
			...buildMatchEvidence(facts),
			...(facts.drift.known ? [] : [createUncheckedEvidence('which revision is live', 'not read')]),
		],
		options:
			multipleDeployed === undefined
				? labelsOffers(facts).map(({needs}) =>
						buildRepairOption(facts, {
							fix: 'labels',
							title: 'Make labels and body match',
							effect: "Makes the record's body, labels and name consistent.",
							revision: null,
							needs: needs === null ? null : `${needs}; helm-triage repair --fix=labels shows both`,
						}),
					)
				: [
						...deployedOffers(facts).map(({title, needs}) =>
							buildRepairOption(facts, {
								fix: 'deployed',
								title,
								effect: 'Keeps one revision deployed and marks the others superseded. Live resources do not change.',
								revision: null,
								needs,
							}),
						),
						...buildRedeployOptions(facts),
					],
		recommended: isRepairKnown ? 'repair' : null,
		avoid: [
			'Do not edit labels manually: it silently changes the base revision of the next upgrade.',
			'Do not delete a record until you know which revision is running.',
		],
	};
};

export const recordMismatchRule: Rule = {
	id: 'ledger-mismatch',
	title: 'Inconsistent release records',
	severity: 'warning',
	page: {
		meaning:
			"A record's labels disagree with its body, usually after a manual edit, a script or a copy. " +
			'Or several revisions are marked deployed, usually after two Helm clients ran at once.',
		impact:
			'Helm reads the lock from the record body but finds the deployed revision by label. ' +
			'An upgrade supersedes only the highest deployed revision.',
		evidence:
			'Compare the name, labels and body of each record. ' +
			'Check who last modified it and which revision best matches the live resources.',
		safe:
			'Back up the records, then repair body and labels together so that the running revision stays ' +
			'deployed. If you do not know which one is running, leave them: upgrades still work.',
		dangerous: 'Editing only the label. Deleting the record of the running revision.',
		sources: [
			'helm/helm issues 11705, 2941, 7274 and 5595',
			'pkg/storage/storage.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateRecordMismatch,
};
