import {getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import type {Revision} from '../../release/history/types.ts';
import type {RecordPatch} from '../../release/storage/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount, formatNumberRanges, joinWithAnd} from '../../shared/format.ts';
import {getMatchScore} from '../../triage/queries.ts';
import {
	deployedOffers,
	describeLabelMismatch,
	describeLiveMatch,
	findMismatchedRecords,
	findProtectedRevisions,
	findPrunableRevisions,
	formatRepairRecordLabel,
	formatRevisionNumbers,
	getTrustedSide,
	labelsOffers,
	listDeployedRecords,
	listMismatchEvidence,
	pruneOffers,
	selectRevisionToKeep,
	type MismatchedRecord,
	type RepairOptions,
} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import type {PlanStep} from '../plan/types.ts';
import {type Blocker, createBlocker} from '../plan/blocker.ts';
import {findRevisionsToSupersede} from '../unlock/plan.ts';
import {
	buildRecordDeletion,
	buildRecordPatch,
	buildStatusPatch,
	createWriteStep,
	diffRecordField,
	labelPathPrefix,
	createSupersedeStep,
} from '../plan/writes.ts';
import {type Fix, blockRepair} from './types.ts';

/** Blocks the repair if the live resources fully match a different deployed revision. */
const checkLiveRevision = (facts: Facts, kept: Revision): readonly Blocker[] => {
	const fullMatches = listDeployedRecords(facts).filter(
		({revision}) => getMatchScore(facts, revision)?.whole === 'yes',
	);
	return fullMatches.length === 0 || fullMatches.includes(kept)
		? []
		: [
				createBlocker(
					'live-is-another',
					'The live resources are ready and match revision ' +
						`${formatNumberRanges(fullMatches.flatMap(({revision}) => (revision === null ? [] : [revision])))}, ` +
						`not revision ${kept.revision}. Select the running revision with --record, or acknowledge ` +
						'this blocker.',
					kept.record.object.name,
				),
			];
};

/** Marks all but one of the deployed revisions superseded. */
export const multipleDeployedFix: Fix = {
	offers: deployedOffers,
	plan({facts, choice}) {
		const deployedRecords = listDeployedRecords(facts);
		if (deployedRecords.length < 2) {
			return blockRepair(
				'nothing-to-repair',
				deployedRecords.length === 0
					? 'No revision is deployed.'
					: `Only ${formatRepairRecordLabel(deployedRecords[0]!)} is deployed.`,
			);
		}

		const kept = selectRevisionToKeep(facts, choice);
		if (kept === null) {
			return blockRepair(
				'name-one',
				choice.record === null
					? 'None of the deployed revisions completed. Choose the one to keep with --record.'
					: `--record ${choice.record} does not match a deployed revision.`,
			);
		}

		const deployedPatch = buildStatusPatch(kept, 'deployed');
		return {
			from: kept.revision,
			writes: compact([
				deployedPatch.changes.length > 0 &&
					createWriteStep(deployedPatch, {
						title: `mark ${formatRepairRecordLabel(kept)} deployed (payload and label)`,
						effect: `Helm treats ${formatRepairRecordLabel(kept)} as the current revision; live resources do not change`,
					}),
				...findRevisionsToSupersede(facts.history, kept).map(old =>
					createSupersedeStep(
						old,
						formatRepairRecordLabel(old),
						`${formatRepairRecordLabel(kept)} becomes the only deployed revision; live resources do not change`,
					),
				),
			]),
			blockers: checkLiveRevision(facts, kept),
			notes: deployedRecords.map(
				revision => `${formatRepairRecordLabel(revision)}: ${describeLiveMatch(facts, revision)}.`,
			),
			check: `check that only ${formatRepairRecordLabel(kept)} is deployed`,
		};
	},
};

const buildLabelPatch = ({revision, mismatches: mismatched}: MismatchedRecord, choice: RepairOptions): RecordPatch => {
	const {labels: currentLabels} = revision.record.object;
	return buildRecordPatch(revision, [
		...mismatched.flatMap(entry => {
			const {field, body, label} = entry;
			// The payload's name and version identify the record to Helm, so only the status is ever copied from a
			// label.
			return field === 'status' && getTrustedSide(entry, choice) === 'label'
				? diffRecordField('info.status', body, label)
				: diffRecordField(`${labelPathPrefix}${field}`, label, body);
		}),
		...diffRecordField(`${labelPathPrefix}owner`, currentLabels['owner'] ?? null, 'helm'),
	]);
};

const checkMismatchesResolved = (
	{revision, mismatches: mismatched}: MismatchedRecord,
	choice: Pick<RepairOptions, 'believe'>,
): readonly Blocker[] =>
	mismatched
		.filter(entry => getTrustedSide(entry, choice) === null)
		.map(entry =>
			createBlocker(
				'truth-unknown',
				`Cannot determine the correct value: ${describeLabelMismatch(entry)}.` +
					`${entry.resolution.why.length === 0 ? '' : ` Evidence: ${joinWithAnd(entry.resolution.why)}.`} ` +
					'Helm uses the payload for locking and display, and the label to find the revision to upgrade ' +
					'from. Pass --believe body (the payload) or --believe label.',
				revision.record.object.name,
			),
		);

const buildLabelSyncStep = (mismatched: MismatchedRecord, choice: RepairOptions): PlanStep => {
	const sides = new Set(
		mismatched.mismatches.filter(({field}) => field === 'status').map(entry => getTrustedSide(entry, choice)),
	);
	return createWriteStep(buildLabelPatch(mismatched, choice), {
		title: `sync the labels and payload of ${formatRepairRecordLabel(mismatched.revision)}`,
		effect: `both get the value from the ${sides.has('label') ? 'label' : 'payload'}; live resources do not change`,
	});
};

/** Makes the labels of release records match their payloads. */
export const labels: Fix = {
	offers: labelsOffers,
	plan({facts, choice}) {
		const found = findMismatchedRecords(facts).filter(
			({revision}) =>
				choice.record === null ||
				choice.record === revision.record.object.name ||
				choice.record === String(revision.revision),
		);
		if (found.length === 0) {
			return blockRepair(
				'nothing-to-repair',
				'Labels and payload already match in ' +
					`${choice.record === null ? 'every record that Helm reads' : `records matching --record ${choice.record}`}. ` +
					'For a moved or copied record, use --fix aside.',
			);
		}

		return {
			from: found.length === 1 ? found[0]!.revision.revision : null,
			writes: found.map(mismatched => buildLabelSyncStep(mismatched, choice)),
			blockers: found.flatMap(mismatched => checkMismatchesResolved(mismatched, choice)),
			notes: found.flatMap(mismatched => listMismatchEvidence(mismatched)),
			check: 'check that labels and payload match',
		};
	},
};

export const pruneHistoryFix: Fix = {
	offers: pruneOffers,
	plan({facts, choice}) {
		if (choice.limit === null) {
			return blockRepair('name-one', 'Specify how many revisions to keep with --keep N.');
		}

		const prunable = findPrunableRevisions(facts, choice.limit);
		const overLimit = new Set(getRevisionsVisibleToHelm(facts.history).slice(choice.limit));
		const protectedRevisions = findProtectedRevisions(facts).filter(({revision}) => overLimit.has(revision));
		return prunable.length === 0
			? blockRepair(
					'nothing-to-repair',
					'The release has ' +
						`${formatCount(getRevisionsVisibleToHelm(facts.history).length, 'revision')}, and none ` +
						`can be pruned with a limit of ${choice.limit}.` +
						(protectedRevisions.length === 0
							? ''
							: ' Always kept: ' +
								`${protectedRevisions.map(({revision, why}) => `revision ${revision.revision} (${why})`).join(', ')}.`),
				)
			: {
					from: facts.history.helmView.last,
					writes: prunable.map(revision =>
						createWriteStep(buildRecordDeletion(revision), {
							title: `delete ${formatRepairRecordLabel(revision)}`,
							effect:
								`you can no longer roll back to this revision (${revision.status ?? 'no status'}); ` +
								'live resources do not change',
						}),
					),
					blockers: [],
					notes: protectedRevisions.map(
						({revision, why}) => `Revision ${revision.revision} is kept: ${why}.`,
					),
					check:
						`check that ${prunable.length === 1 ? 'revision' : 'revisions'} ` +
						`${formatRevisionNumbers(prunable)} ${prunable.length === 1 ? 'is' : 'are'} deleted`,
				};
	},
};
