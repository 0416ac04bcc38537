import {getLastRevision} from '../ledger/believed.ts';
import type {Revision} from '../ledger/types.ts';
import {getMatchScore} from './live-whole.ts';
import type {Facts} from './types.ts';

/** Finds the revision that Helm continues from once `record` is removed. */
const findPreviousReadableRevision = ({history}: Facts, record: Revision): Revision | null => history.revisions
	.filter(({revision, record: {decoded}}) => decoded?.ok === true && revision !== null && revision < (record.revision ?? Infinity))
	.toSorted((a, b) => b.revision! - a.revision!)[0] ?? null;

/**
 * Explains why a record must not be removed, or returns null if removal is safe.
 *
 * An undecodable record can always be removed, because Helm ignores it. A readable record can be removed only if none
 * of it was applied: the cluster must match the previous revision, and no resource that it adds may exist.
 */
export const findRecordRemovalBlocker = (facts: Facts, record: Revision): string | null => {
	if (record.record.decoded?.ok !== true) {
		return null;
	}

	if (record.revision !== facts.history.believed.last || getLastRevision(facts.history) === null) {
		return 'Only the latest record or an undecodable one can be removed: older records are the release history.';
	}

	const base = findPreviousReadableRevision(facts, record);
	const score = base === null ? null : getMatchScore(facts, base.revision);
	if (!facts.drift.known || base === null || score === null) {
		return `Cannot determine whether revision ${record.revision} was partly applied: ${base === null ? 'there is no older revision to compare with' : 'live resources were not read'}.`;
	}

	if (score.unknown > 0) {
		return `Cannot determine whether revision ${record.revision} was partly applied: ${score.unknown} of the resources could not be read.`;
	}

	const matchingBase = new Set(score.equalTo);
	const changed = facts.drift.value.report.objects.filter(({address, state}) => state !== 'missing' && state !== 'unlisted' && !matchingBase.has(address));
	return score.equal === score.objects && changed.length === 0
		? null
		: `Revision ${record.revision} may have been partly applied: ${changed.length === 0 ? `${score.objects - score.equal} of ${score.objects} resources differ from revision ${base.revision}` : changed.slice(0, 3).map(({address}) => address).join(', ')}${changed.length > 3 ? ` and ${changed.length - 3} more` : ''}. Without its record, Helm would lose track of those changes.`;
};
