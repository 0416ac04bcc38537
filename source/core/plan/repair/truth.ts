import {isStatus} from '../../ledger/status.ts';
import type {Revision} from '../../ledger/types.ts';
import {lastWriter, writesAsHelm} from '../../ledger/writers.ts';
import type {Mismatch} from '../../record/types.ts';
import {scoreOf} from '../../runbook/live-whole.ts';
import type {Facts} from '../../runbook/types.ts';

/** Whether the label or the payload (`body`) is correct, with the evidence. `side` is null if that is inconclusive. */
export type Truth = {readonly side: 'label' | 'body' | null; readonly why: readonly string[]};

type Vote = {readonly side: 'label' | 'body'; readonly why: string};

/** An invalid status cannot have been written by Helm. */
const byWord = ({body, label}: Mismatch): readonly Vote[] => {
	if (isStatus(body) === isStatus(label)) {
		return [];
	}

	return [isStatus(body)
		? {side: 'body', why: `the label value (${label ?? 'unset'}) is not a Helm status`}
		: {side: 'label', why: `the payload value (${body ?? 'unset'}) is not a Helm status`}];
};

/**
 * Helm writes payload and label in one request. The payload is compressed and encoded, so a later manual edit almost
 * certainly changed the label.
 */
const byHand = ({record: {object}}: Revision): readonly Vote[] => {
	const last = lastWriter(object);
	return last === null || writesAsHelm(last.manager) || last.manager === 'helm-triage'
		? []
		: [{side: 'body', why: `${last.manager} last modified the record${last.time === null ? '' : ` at ${last.time}`}, and manual edits usually change labels rather than the payload`}];
};

/** If all live resources match the revision and are ready, `deployed` is the correct status. */
const byLive = (facts: Facts, {revision}: Revision, {body, label}: Mismatch): readonly Vote[] => {
	const says = body === 'deployed' ? 'body' : 'label';
	return (body === 'deployed') !== (label === 'deployed') && scoreOf(facts, revision)?.whole === 'yes'
		? [{side: says, why: `all resources of revision ${revision} are live and ready, and the ${says === 'body' ? 'payload' : 'label'} says deployed`}]
		: [];
};

/**
 * Decides between the status in the label and in the payload, using the record's last field manager and the live
 * resources. If the evidence is missing or contradictory, the user must choose.
 * Helm uses the payload for locking and display, and the label to find the revision to upgrade from (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const statusTruth = (facts: Facts, revision: Revision, mismatch: Mismatch): Truth => {
	if (mismatch.label === null) {
		return {side: 'body', why: ['the label is missing, but the payload has a value']};
	}

	const word = byWord(mismatch);
	const votes = word.length > 0 ? word : [...byHand(revision), ...byLive(facts, revision, mismatch)];
	const sides = new Set(votes.map(({side}) => side));
	return {side: sides.size === 1 ? [...sides][0]! : null, why: votes.map(({why}) => why)};
};
