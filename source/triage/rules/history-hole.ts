import {isMisplacedRecord} from '../../release/history/identity.ts';
import type {Anomaly, AnomalyCode} from '../../release/history/types.ts';
import {checkMissingRecords} from '../detect/records/leftovers.ts';
import {
	buildAnomalyEvidence,
	buildSameNameEvidence,
	createEvidence,
	createUncheckedEvidence,
	getSameNameReleases,
} from '../detect/evidence.ts';
import {buildRepairOption} from '../recommend/options.ts';
import {findUnusableRecords} from '../repairs/records.ts';
import type {Facts, Finding, Option, Rule} from '../types.ts';

/** Ordered by severity. The first match determines the finding's title. */
const historyAnomalyCodes: readonly AnomalyCode[] = ['elsewhere', 'duplicate-revision', 'restored-copy', 'gap'];

const historyAnomalyTitles: Readonly<Record<string, string>> = {
	elsewhere: 'A release record was moved or copied from another location.',
	'duplicate-revision': 'Two release records have the same revision: one is a copy.',
	'restored-copy': 'Release records were restored or copied, so their ages are unreliable.',
	gap: 'Revisions are missing in the middle of the history.',
};

const historyAnomalyImpacts: Readonly<Record<string, string>> = {
	elsewhere:
		'Helm would apply the copied release in this namespace and report success, so no Helm command is offered.',
	'duplicate-revision': 'Helm picks one of the two unpredictably.',
	'restored-copy': 'A lock may be older than its record appears. Helm itself ignores these timestamps.',
	gap: 'Helm cannot roll back to a missing revision. Everything else works.',
};

const buildHistoryRepairOptions = (facts: Facts, {code}: Anomaly): readonly Option[] =>
	code === 'elsewhere' || code === 'duplicate-revision'
		? findUnusableRecords(facts.history)
				.filter(({why}) => why !== 'unreadable')
				.map(({revision, why}) =>
					buildRepairOption(facts, {
						fix: 'aside',
						more: [`--record=${revision.record.object.name}`],
						title: why === 'copy' ? 'Remove the duplicate record' : 'Remove the misplaced record',
						effect:
							why === 'copy'
								? 'Backs up and deletes the copy.'
								: 'Backs up and deletes the record, so Helm no longer finds the release here. ' +
									'Live resources do not change.',
						revision: revision.revision,
					}),
				)
		: [];

/**
 * Whether the misplaced records are unused copies: the release exists in its original namespace and has no resources
 * here.
 */
const isUnusedCopy = (facts: Facts): boolean => {
	const originalNamespaces = facts.history.revisions
		.filter(revision => isMisplacedRecord(revision))
		.map(({record}) => record.decoded?.release?.namespace ?? null);
	const {namespace} = facts.release;
	return (
		originalNamespaces.every(
			original =>
				original !== null &&
				original !== namespace &&
				getSameNameReleases(facts).some(location => location.namespace === original),
		) &&
		facts.ownership.known &&
		facts.ownership.value.every(({owner}) => owner.kind === 'absent')
	);
};

const evaluateHistoryGap = (facts: Facts): Finding | null => {
	// A gap in saved files is reported as unknown, not as a finding.
	const anomalies = historyAnomalyCodes
		.filter(code => code !== 'gap' || facts.history.mayBePartial !== true)
		.flatMap(code => facts.history.anomalies.filter(anomaly => anomaly.code === code));
	const [first] = anomalies;
	if (first === undefined) {
		return checkMissingRecords(facts);
	}

	const isMisplaced = first.code === 'elsewhere';
	return {
		row: 'history-hole',
		severity: 'warning',
		confidence: first.code === 'restored-copy' ? 'likely' : 'certain',
		title: historyAnomalyTitles[first.code]!,
		meaning: historyAnomalyImpacts[first.code]!,
		evidence: [
			...anomalies.map(anomaly => buildAnomalyEvidence(anomaly)),
			...(isMisplaced ? buildSameNameEvidence(facts) : []),
			isMisplaced && isUnusedCopy(facts)
				? createEvidence(
						`none of the record's resources exist in namespace ${facts.release.namespace}`,
						'live resources',
					)
				: createUncheckedEvidence("resources with this release's ownership metadata", 'not read'),
		],
		options: buildHistoryRepairOptions(facts, first),
		recommended: isMisplaced && isUnusedCopy(facts) ? 'repair' : null,
		avoid: [
			isMisplaced
				? 'Do not run helm rollback, upgrade or uninstall here: it would succeed in the wrong namespace.'
				: 'Do not fill a gap by copying another record: its body, labels and name must all match.',
		],
	};
};

export const historyGapRule: Rule = {
	id: 'history-hole',
	title: 'Missing, copied or moved records',
	severity: 'warning',
	page: {
		meaning:
			'Revisions are missing that pruning does not explain, resources exist without any release record, ' +
			'or records were restored, copied or moved by a backup tool, a namespace copy or a user.',
		impact:
			'You cannot roll back to a missing revision. A restored record looks newer than it is. ' +
			'With a record in the wrong namespace, Helm acts in that namespace and reports success.',
		evidence:
			'Compare revision numbers, creation times and last_deployed. ' +
			"Compare each record's namespace and name with those in its body. " +
			"Look for resources with this release's ownership metadata.",
		safe:
			'Leave gaps alone. If all records are missing but the resources exist, reinstall over them or restore ' +
			'the records. Restore only exact copies, including labels and type, and never as deployed if a newer ' +
			'revision exists. Do not run Helm on a moved record until it is back in its namespace.',
		dangerous:
			'Copying a record without updating its body, labels and name together. Running Helm on a moved record.',
		sources: [
			'helm/helm issues 10531, 12598 and 8247',
			'vmware-tanzu/velero issue 3029',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateHistoryGap,
};
