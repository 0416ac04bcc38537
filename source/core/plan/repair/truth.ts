import {isReleaseStatus} from '../../ledger/status.ts';
import type {Revision} from '../../ledger/types.ts';
import {getLastFieldManager, isHelmRecordManager} from '../../ledger/writers.ts';
import type {RecordMismatch} from '../../record/types.ts';
import {getMatchScore} from '../../runbook/live-whole.ts';
import type {Facts} from '../../runbook/types.ts';

/** Whether the label or the payload (`body`) is correct, with the evidence. `side` is null if that is inconclusive. */
export type MismatchResolution = {readonly side: 'label' | 'body' | null; readonly why: readonly string[]};

type StatusEvidence = {readonly side: 'label' | 'body'; readonly why: string};

/** An invalid status cannot have been written by Helm. */
const inferFromValidStatus = ({body, label}: RecordMismatch): readonly StatusEvidence[] => {
	if (isReleaseStatus(body) === isReleaseStatus(label)) {
		return [];
	}

	return [isReleaseStatus(body)
		? {side: 'body', why: `the label value (${label ?? 'unset'}) is not a Helm status`}
		: {side: 'label', why: `the payload value (${body ?? 'unset'}) is not a Helm status`}];
};

/**
 * Helm writes payload and label in one request. The payload is compressed and encoded, so a later manual edit almost
 * certainly changed the label.
 */
const inferFromLastManager = ({record: {object}}: Revision): readonly StatusEvidence[] => {
	const last = getLastFieldManager(object);
	return last === null || isHelmRecordManager(last.manager) || last.manager === 'helm-triage'
		? []
		: [{side: 'body', why: `${last.manager} last modified the record${last.time === null ? '' : ` at ${last.time}`}, and manual edits usually change labels rather than the payload`}];
};

/** If all live resources match the revision and are ready, `deployed` is the correct status. */
const inferFromLiveResources = (facts: Facts, {revision}: Revision, {body, label}: RecordMismatch): readonly StatusEvidence[] => {
	const deployedSide = body === 'deployed' ? 'body' : 'label';
	return (body === 'deployed') !== (label === 'deployed') && getMatchScore(facts, revision)?.whole === 'yes'
		? [{side: deployedSide, why: `all resources of revision ${revision} are live and ready, and the ${deployedSide === 'body' ? 'payload' : 'label'} says deployed`}]
		: [];
};

/**
 * Decides between the status in the label and in the payload, using the record's last field manager and the live
 * resources. If the evidence is missing or contradictory, the user must choose.
 * Helm uses the payload for locking and display, and the label to find the revision to upgrade from (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const resolveStatusMismatch = (facts: Facts, revision: Revision, mismatch: RecordMismatch): MismatchResolution => {
	if (mismatch.label === null) {
		return {side: 'body', why: ['the label is missing, but the payload has a value']};
	}

	const validityEvidence = inferFromValidStatus(mismatch);
	const evidence = validityEvidence.length > 0 ? validityEvidence : [...inferFromLastManager(revision), ...inferFromLiveResources(facts, revision, mismatch)];
	const sides = new Set(evidence.map(({side}) => side));
	return {side: sides.size === 1 ? [...sides][0]! : null, why: evidence.map(({why}) => why)};
};
