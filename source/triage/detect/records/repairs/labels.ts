import {isMisplacedRecord} from '../../../../release/history/identity.ts';
import {isReleaseStatus} from '../../../../release/history/status.ts';
import type {Revision} from '../../../../release/history/types.ts';
import {getLastFieldManager, isHelmRecordManager} from '../../../../release/history/writers.ts';
import type {RecordMismatch} from '../../../../release/record/types.ts';
import {joinWithAnd} from '../../../../shared/format.ts';
import {getMatchScore} from '../../live-state.ts';
import type {Facts} from '../../../types.ts';
import {
	createRepairSuggestion,
	formatRepairRecordLabel,
	isDecodedRevision,
	type RepairOptions,
	type RepairSuggestion,
} from './offer.ts';

/** Whether the label or the payload (`body`) is correct, with the evidence. `side` is null if that is inconclusive. */
type MismatchResolution = {readonly side: 'label' | 'body' | null; readonly why: readonly string[]};

type StatusEvidence = {readonly side: 'label' | 'body'; readonly why: string};

/** An invalid status cannot have been written by Helm. */
const inferFromValidStatus = ({body, label}: RecordMismatch): readonly StatusEvidence[] => {
	if (isReleaseStatus(body) === isReleaseStatus(label)) {
		return [];
	}

	return [
		isReleaseStatus(body)
			? {side: 'body', why: `the label value (${label ?? 'unset'}) is not a Helm status`}
			: {side: 'label', why: `the payload value (${body ?? 'unset'}) is not a Helm status`},
	];
};

/**
 * Helm writes payload and label in one request. The payload is compressed and encoded, so a later manual edit almost
 * certainly changed the label.
 */
const inferFromLastManager = ({record: {object}}: Revision): readonly StatusEvidence[] => {
	const last = getLastFieldManager(object);
	return last === null || isHelmRecordManager(last.manager) || last.manager === 'helm-triage'
		? []
		: [
				{
					side: 'body',
					why:
						`${last.manager} last modified the record${last.time === null ? '' : ` at ${last.time}`}, ` +
						'and manual edits usually change labels rather than the payload',
				},
			];
};

/** If all live resources match the revision and are ready, `deployed` is the correct status. */
const inferFromLiveResources = (
	facts: Facts,
	{revision}: Revision,
	{body, label}: RecordMismatch,
): readonly StatusEvidence[] => {
	const deployedSide = body === 'deployed' ? 'body' : 'label';
	return (body === 'deployed') !== (label === 'deployed') && getMatchScore(facts, revision)?.whole === 'yes'
		? [
				{
					side: deployedSide,
					why:
						`all resources of revision ${revision} are live and ready, and the ` +
						`${deployedSide === 'body' ? 'payload' : 'label'} says deployed`,
				},
			]
		: [];
};

/**
 * Decides between the status in the label and in the payload, using the record's last field manager and the live
 * resources. If the evidence is missing or contradictory, the user must choose.
 * Helm uses the payload for locking and display, and the label to find the revision to upgrade from (verified on Helm
 * 3.22.0 and 4.3.1).
 */
const resolveStatusMismatch = (facts: Facts, revision: Revision, mismatch: RecordMismatch): MismatchResolution => {
	if (mismatch.label === null) {
		return {side: 'body', why: ['the label is missing, but the payload has a value']};
	}

	const validityEvidence = inferFromValidStatus(mismatch);
	const evidence =
		validityEvidence.length > 0
			? validityEvidence
			: [...inferFromLastManager(revision), ...inferFromLiveResources(facts, revision, mismatch)];
	const sides = new Set(evidence.map(({side}) => side));
	return {side: sides.size === 1 ? [...sides][0]! : null, why: evidence.map(({why}) => why)};
};

/** A label that disagrees with the record's payload, and which of the two is correct. */
type LabelMismatch = {
	readonly field: 'name' | 'status' | 'version';
	readonly body: string;
	readonly label: string | null;
	readonly resolution: MismatchResolution;
};

const getFieldMismatch = (
	revision: Revision,
	field: LabelMismatch['field'],
	body: string,
	label: string | null,
): RecordMismatch => revision.mismatches.find(found => found.field === field) ?? {field, body, label, object: null};

/** The Secret or ConfigMap name also contains the release name and version, so it can confirm the payload. */
const resolveByRecordName = ({label}: RecordMismatch): MismatchResolution => ({
	side: 'body',
	why: [label === null ? 'the label is missing, but the payload has a value' : 'the record name matches the payload'],
});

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
		return [
			{
				field,
				body,
				label,
				resolution:
					field === 'status'
						? resolveStatusMismatch(facts, revision, {...mismatch, label})
						: resolveByRecordName(mismatch),
			},
		];
	});
};

/** Helm's queries do not find a record without the `owner=helm` label. */
const isOwnerLabelMissing = (revision: Revision): boolean =>
	isDecodedRevision(revision) && !isMisplacedRecord(revision) && revision.record.object.labels['owner'] !== 'helm';

export type MismatchedRecord = {readonly revision: Revision; readonly mismatches: readonly LabelMismatch[]};

export const findMismatchedRecords = (facts: Facts): readonly MismatchedRecord[] =>
	facts.history.revisions
		.map(revision => ({revision, mismatches: findLabelMismatches(facts, revision)}))
		.filter(({revision, mismatches: mismatched}) => mismatched.length > 0 || isOwnerLabelMissing(revision));

export const getTrustedSide = (
	{resolution}: LabelMismatch,
	{believe}: Pick<RepairOptions, 'believe'>,
): MismatchResolution['side'] => believe ?? resolution.side;

export const describeLabelMismatch = ({field, body, label}: LabelMismatch): string =>
	`${field} is ${body} in the payload but ${label ?? 'unset'} in the label`;

export const listMismatchEvidence = ({revision, mismatches: mismatched}: MismatchedRecord): readonly string[] => [
	...mismatched.map(
		entry =>
			`${formatRepairRecordLabel(revision)}: ${describeLabelMismatch(entry)}` +
			(entry.resolution.why.length === 0 ? '' : `; ${entry.resolution.why.join('; ')}`),
	),
	...(isOwnerLabelMissing(revision)
		? [`${formatRepairRecordLabel(revision)} has no owner=helm label, so Helm does not see it`]
		: []),
];

export const labelsOffers = (facts: Facts): readonly RepairSuggestion[] => {
	const found = findMismatchedRecords(facts);
	return found.length === 0
		? []
		: [
				createRepairSuggestion(facts, {
					fix: 'labels',
					title: `Sync the labels and payload of ${joinWithAnd(found.map(({revision}) => formatRepairRecordLabel(revision)))}`,
					risk: 'medium',
					evidence: found.flatMap(entry => listMismatchEvidence(entry)),
					effect: 'Labels and payload match again, so Helm finds the right records. Live resources do not change.',
					needs: found.some(({mismatches: mismatched}) =>
						mismatched.some(entry => getTrustedSide(entry, {believe: null}) === null),
					)
						? 'your choice of which value is correct: --believe body or --believe label'
						: null,
				}),
			];
};
