import {isMisplacedRecord} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {joinWithAnd} from '../../ledger/words.ts';
import type {RecordMismatch} from '../../record/types.ts';
import type {Facts} from '../../runbook/types.ts';
import type {Blocker} from '../stops/stop.ts';
import type {PlanStep, RecordPatch} from '../types.ts';
import {diffRecordField, labelPathPrefix, buildRecordPatch} from '../writes/record-patch.ts';
import {createWriteStep} from '../writes/write-step.ts';
import {isDecodedRevision} from './find-record.ts';
import {createRepairSuggestion} from './offer.ts';
import {resolveStatusMismatch, type MismatchResolution} from './truth.ts';
import type {Fix, RepairOptions, RepairSuggestion} from './types.ts';
import {formatRepairRecordLabel, createBlocker, createBlockedRepair} from './words.ts';

/** A label that disagrees with the record's payload, and which of the two is correct. */
type LabelMismatch = {readonly field: 'name' | 'status' | 'version'; readonly body: string; readonly label: string | null; readonly resolution: MismatchResolution};

const getFieldMismatch = (revision: Revision, field: LabelMismatch['field'], body: string, label: string | null): RecordMismatch => revision.mismatches.find(found => found.field === field) ?? {field, body, label, object: null};

/** The Secret or ConfigMap name also contains the release name and version, so it can confirm the payload. */
const resolveByRecordName = ({label}: RecordMismatch): MismatchResolution => ({side: 'body', why: [label === null ? 'the label is missing, but the payload has a value' : 'the record name matches the payload']});

const findLabelMismatches = (facts: Facts, revision: Revision): readonly LabelMismatch[] => {
	const release = revision.record.decoded?.release ?? null;
	if (release === null || !isDecodedRevision(revision) || isMisplacedRecord(revision)) {
		return [];
	}

	const {labels} = revision.record.object;
	const payloadFields = [
		['name', release.name],
		['status', release.status],
		['version', release.version === null ? null : String(release.version)],
	] as const;
	return payloadFields.flatMap(([field, body]): readonly LabelMismatch[] => {
		const label = labels[field] ?? null;
		if (body === null || body === label) {
			return [];
		}

		const mismatch = getFieldMismatch(revision, field, body, label);
		return [{field, body, label, resolution: field === 'status' ? resolveStatusMismatch(facts, revision, {...mismatch, label}) : resolveByRecordName(mismatch)}];
	});
};

/** Helm's queries do not find a record without the `owner=helm` label. */
const isOwnerLabelMissing = (revision: Revision): boolean => isDecodedRevision(revision) && !isMisplacedRecord(revision) && revision.record.object.labels['owner'] !== 'helm';

type MismatchedRecord = {readonly revision: Revision; readonly mismatches: readonly LabelMismatch[]};

const findMismatchedRecords = (facts: Facts): readonly MismatchedRecord[] => facts.history.revisions
	.map(revision => ({revision, mismatches: findLabelMismatches(facts, revision)}))
	.filter(({revision, mismatches: mismatched}) => mismatched.length > 0 || isOwnerLabelMissing(revision));

const getTrustedSide = ({resolution}: LabelMismatch, {believe}: Pick<RepairOptions, 'believe'>): MismatchResolution['side'] => believe ?? resolution.side;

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

const describeLabelMismatch = ({field, body, label}: LabelMismatch): string => `${field} is ${body} in the payload but ${label ?? 'unset'} in the label`;

const listMismatchEvidence = ({revision, mismatches: mismatched}: MismatchedRecord): readonly string[] => [
	...mismatched.map(entry => `${formatRepairRecordLabel(revision)}: ${describeLabelMismatch(entry)}${entry.resolution.why.length === 0 ? '' : `; ${joinWithAnd(entry.resolution.why)}`}`),
	...isOwnerLabelMissing(revision) ? [`${formatRepairRecordLabel(revision)} has no owner=helm label, so Helm does not see it`] : [],
];

const checkMismatchesResolved = ({revision, mismatches: mismatched}: MismatchedRecord, choice: Pick<RepairOptions, 'believe'>): readonly Blocker[] => mismatched.filter(entry => getTrustedSide(entry, choice) === null).map(entry => createBlocker(
	'truth-unknown',
	`Cannot determine the correct value: ${describeLabelMismatch(entry)}.${entry.resolution.why.length === 0 ? '' : ` Evidence: ${joinWithAnd(entry.resolution.why)}.`} Helm uses the payload for locking and display, and the label to find the revision to upgrade from. Pass --believe body (the payload) or --believe label.`,
	revision.record.object.name,
));

const buildLabelSyncStep = (mismatched: MismatchedRecord, choice: RepairOptions): PlanStep => {
	const sides = new Set(mismatched.mismatches.filter(({field}) => field === 'status').map(entry => getTrustedSide(entry, choice)));
	return createWriteStep(buildLabelPatch(mismatched, choice), {
		title: `sync the labels and payload of ${formatRepairRecordLabel(mismatched.revision)}`,
		effect: `both get the value from the ${sides.has('label') ? 'label' : 'payload'}; live resources do not change`,
	});
};

/** Makes the labels of release records match their payloads. */
export const labels: Fix = {
	code: 'labels',
	offers: labelsOffers,
	plan({facts, choice}) {
		const found = findMismatchedRecords(facts).filter(({revision}) => choice.record === null || choice.record === revision.record.object.name || choice.record === String(revision.revision));
		if (found.length === 0) {
			return createBlockedRepair(createBlocker('nothing-to-repair', `Labels and payload already match in ${choice.record === null ? 'every record that Helm reads' : `records matching --record ${choice.record}`}. For a moved or copied record, use --fix aside.`));
		}

		const entry = found.length === 1 ? found[0]! : null;
		return {
			from: entry?.revision.revision ?? null,
			writes: found.map(mismatched => buildLabelSyncStep(mismatched, choice)),
			blockers: found.flatMap(mismatched => checkMismatchesResolved(mismatched, choice)),
			notes: found.flatMap(mismatched => listMismatchEvidence(mismatched)),
			check: 'check that labels and payload match',
		};
	},
};

export const labelsOffers = (facts: Facts): readonly RepairSuggestion[] => {
		const found = findMismatchedRecords(facts);
		return found.length === 0
			? []
			: [createRepairSuggestion(facts, {
				fix: 'labels',
				title: `Sync the labels and payload of ${joinWithAnd(found.map(({revision}) => formatRepairRecordLabel(revision)))}`,
				risk: 'medium',
				evidence: found.flatMap(entry => listMismatchEvidence(entry)),
				effect: 'Labels and payload match again, so Helm finds the right records. Live resources do not change.',
				needs: found.some(({mismatches: mismatched}) => mismatched.some(entry => getTrustedSide(entry, {believe: null}) === null)) ? 'your choice of which value is correct: --believe body or --believe label' : null,
			})];
	};
