import type {RuleId} from '../../../explain/types.ts';
import {isMisplacedRecord} from '../../../release/history/identity.ts';
import {findBlockingRecord, getDeployedRevision, getLastRevision} from '../../../release/history/revisions.ts';
import type {Anomaly, AnomalyCode, Revision} from '../../../release/history/types.ts';
import {buildRemoveRecordOption, buildRepairOption, buildRollbackOption} from '../../options/options.ts';
import {labelsOffers} from './repairs/labels.ts';
import {deployedOffers, findUnusableRecords} from './repairs/records.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {
	buildAnomalyEvidence,
	buildDeployedEvidence,
	buildLatestRevisionEvidence,
	buildSameNameEvidence,
	buildWriterEvidence,
	createEvidence,
	createUncheckedEvidence,
	getSameNameReleases,
} from '../../causes/evidence.ts';
import {buildMatchEvidence, getMatchScore, noteIfNotLive} from '../live-state.ts';
import type {Detector} from '../../causes/types.ts';
import {checkMissingRecords} from './leftovers.ts';

const corruptionCodes: readonly AnomalyCode[] = ['newest-undecodable', 'no-info', 'undecodable', 'unknown-status'];

/** If the latest record is unreadable, Helm falls back to an older one, whose status is misleading. */
const misleadingStates: readonly RuleId[] = [
	'no-deployed-release',
	'failed-but-serving',
	'uninstalled-kept',
	'wait-timed-out',
	'wrong-rollback-target',
	'drift',
	'not-ready',
	'values-lost',
	'objects-deleted-by-upgrade',
	'rollback-no-effect',
];

const corruptionTitles: Readonly<Record<string, (anomaly: Anomaly) => string>> = {
	'newest-undecodable': ({revisions}) =>
		`The latest release record (revision ${revisions[0] ?? 'unknown'}) cannot be decoded`,
	'no-info': ({revisions}) =>
		`The record of revision ${revisions[0] ?? 'unknown'} has no info field, which crashes helm list`,
	undecodable: ({revisions}) => `An older release record (revision ${revisions[0] ?? 'unknown'}) cannot be decoded`,
	'unknown-status': ({revisions}) =>
		`Revision ${revisions[0] ?? 'unknown'} has a status that Helm does not recognize`,
};

/**
 * Whether the readable manifest lists every live resource that has this release's ownership metadata. If so, the
 * corrupt revision left nothing behind. Only common kinds are searched.
 */
const hasNoUntrackedResources = ({drift}: Facts): boolean =>
	drift.known &&
	drift.value.report.unknown.length === 0 &&
	drift.value.report.objects.every(({state}) => state !== 'unlisted');

const buildUntrackedEvidence = (facts: Facts): Evidence =>
	hasNoUntrackedResources(facts)
		? createEvidence('no live resource of a common kind belongs only to this revision')
		: createUncheckedEvidence('resources created only by this revision');

export const detectCorruptRecord: Detector = facts => {
	const {history} = facts;
	const anomalies = corruptionCodes.flatMap(code => history.anomalies.filter(anomaly => anomaly.code === code));
	const [first] = anomalies;
	if (first === undefined) {
		return [];
	}

	const last = getLastRevision(history);
	const blocking = findBlockingRecord(history);
	const isCritical = first.code === 'newest-undecodable' || first.code === 'no-info';
	const broken =
		blocking ??
		history.revisions.find(
			({revision, decodeError, record}) =>
				revision === (first.revisions[0] ?? null) && (decodeError !== null || record.decoded?.ok === false),
		) ??
		null;
	if (broken?.decodeError?.code === 'too-big') {
		return reportState(facts, {
			rule: 'corrupt-record',
			symptoms: isCritical ? misleadingStates : [],
			severity: 'warning',
			confidence: 'cannot-tell',
			summary: `The record of revision ${broken.revision ?? 'unknown'} is too large for helm-triage to read`,
			meaning: broken.decodeError.hint,
			evidence: [createEvidence(broken.decodeError.message, broken.record.object.name)],
		});
	}

	const unreadable = broken !== null && broken.record.decoded?.ok === false;
	return reportState(facts, {
		rule: 'corrupt-record',
		symptoms: isCritical ? misleadingStates : [],
		severity: isCritical ? 'critical' : 'warning',
		summary: corruptionTitles[first.code]?.(first) ?? first.message,
		meaning: describeCorruptionImpact(first, last, blocking),
		evidence: [
			...anomalies.map(anomaly => ({
				...buildAnomalyEvidence(anomaly),
				...(anomaly === first && {brief: anomaly.detail}),
			})),
			buildLatestRevisionEvidence(last),
			buildDeployedEvidence(getDeployedRevision(history)),
			...(broken === null ? [] : buildWriterEvidence(broken)),
			buildUntrackedEvidence(facts),
		],
		fixes: unreadable ? [buildRemoveRecordOption(facts, broken, last?.revision ?? null)] : [],
		recommended: unreadable && last !== null && (isCritical || hasNoUntrackedResources(facts)) ? 'set-aside' : null,
		avoid: [
			'Do not rely on helm list: it hides this record.',
			'Do not delete all records of this release: Helm needs the readable ones.',
		],
	});
};

const describeCorruptionImpact = (first: Anomaly, last: Revision | null, blocking: Revision | null): string => {
	if (first.code === 'no-info') {
		return 'helm list panics and shows no releases for the whole namespace.';
	}

	if (last === null) {
		return (
			'Helm cannot read any record of this release: the history is empty, upgrade finds no revision, and ' +
			'install treats the name as unused.'
		);
	}

	if (blocking !== null) {
		return (
			`Helm treats revision ${last.revision} as the latest. Upgrade and rollback fail with "release: ` +
			`already exists" because revision ${last.revision! + 1} exists.`
		);
	}

	return first.code === 'unknown-status'
		? 'helm list never shows a record with this status.'
		: 'Helm silently skips this record. Nothing currently depends on it.';
};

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

export const detectRecordMismatch: Detector = facts => {
	const {history} = facts;
	const anomalies = history.anomalies.filter(({code}) => mismatchCodes.has(code));
	if (anomalies.length === 0) {
		return [];
	}

	const multipleDeployed = anomalies.find(({code}) => code === 'several-deployed');
	const last = getLastRevision(history);
	const isRepairKnown =
		isLatestConfirmedLive(facts, anomalies) ||
		(multipleDeployed === undefined && labelsOffers(facts).some(({needs}) => needs === null));
	return reportState(facts, {
		rule: 'ledger-mismatch',
		symptoms: ['no-deployed-release'],
		summary:
			multipleDeployed === undefined
				? `Labels and body disagree in ${anomalies.length === 1 ? 'a release record' : `${anomalies.length} release records`}`
				: `${multipleDeployed.revisions.length} revisions are marked deployed: ` +
					[...multipleDeployed.revisions].toSorted((a, b) => a - b).join(', '),
		meaning:
			multipleDeployed === undefined
				? 'Helm finds records by label but reads their status from the body, so it behaves inconsistently.'
				: 'Upgrades work, but supersede only the highest revision. The others stay marked deployed.',
		evidence: [
			...anomalies.map(anomaly => ({...buildAnomalyEvidence(anomaly), brief: anomaly.detail})),
			buildLatestRevisionEvidence(last),
			buildDeployedEvidence(getDeployedRevision(history)),
			...(last === null ? [] : buildWriterEvidence(last)),
			...buildMatchEvidence(facts),
			noteIfNotLive(facts, 'which revision is live'),
		],
		fixes:
			multipleDeployed === undefined
				? labelsOffers(facts).map(({needs}) =>
						buildRepairOption(facts, {
							fix: 'labels',
							title: 'Make labels and body match',
							effect: 'Edits only the release records. Live resources do not change.',
							revision: null,
							needs: needs === null ? null : `${needs}; helm-triage repair --fix=labels shows both`,
						}),
					)
				: [
						...deployedOffers(facts).map(({title, needs}) =>
							buildRepairOption(facts, {
								fix: 'deployed',
								title,
								effect: 'Edits only the release records. Live resources do not change.',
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
	});
};

/** Ordered by severity. The first match determines the finding's title. */
const historyAnomalyCodes: readonly AnomalyCode[] = ['elsewhere', 'duplicate-revision', 'restored-copy', 'gap'];

const historyAnomalyTitles: Readonly<Record<string, string>> = {
	elsewhere: 'A release record was moved or copied from another location',
	'duplicate-revision': 'Two release records have the same revision: one is a copy',
	'restored-copy': 'Release records were restored or copied, so their ages are unreliable',
	gap: 'Revisions are missing in the middle of the history',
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
						choice: {record: revision.record.object.name},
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

export const detectHistoryGap: Detector = facts => {
	// A gap in saved files is reported as unknown, not as a finding.
	const anomalies = historyAnomalyCodes
		.filter(code => code !== 'gap' || facts.history.mayBePartial !== true)
		.flatMap(code => facts.history.anomalies.filter(anomaly => anomaly.code === code));
	const [first] = anomalies;
	if (first === undefined) {
		return checkMissingRecords(facts);
	}

	const isMisplaced = first.code === 'elsewhere';
	return reportState(facts, {
		rule: 'history-hole',
		confidence: first.code === 'restored-copy' ? 'likely' : 'certain',
		summary: historyAnomalyTitles[first.code]!,
		meaning: historyAnomalyImpacts[first.code]!,
		evidence: [
			...anomalies.map(anomaly => buildAnomalyEvidence(anomaly)),
			...(isMisplaced ? buildSameNameEvidence(facts) : []),
			isMisplaced && isUnusedCopy(facts)
				? createEvidence(`none of the record's resources exist in namespace ${facts.release.namespace}`)
				: createUncheckedEvidence("resources with this release's ownership metadata"),
		],
		fixes: buildHistoryRepairOptions(facts, first),
		recommended: isMisplaced && isUnusedCopy(facts) ? 'repair' : null,
		avoid: [
			isMisplaced
				? 'Do not run helm rollback, upgrade or uninstall here: it would succeed in the wrong namespace.'
				: 'Do not fill a gap by copying another record: its body, labels and name must all match.',
		],
	});
};
