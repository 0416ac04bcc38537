import type {RecordSummary} from '../draft.ts';
import type {Anomaly} from '../types.ts';
import {capitalize, getRevisionNumbers, formatRevisionList} from '../words.ts';
import {getLastHelmWriteTime} from '../writers.ts';

/**
 * Checks whether Helm's history pruning explains a gap directly after the oldest record.
 * Pruning deletes the oldest records but never the latest deployed one (`removeLeastRecent` in Helm 3 and 4), so later
 * failures are pruned while it remains. The next success supersedes it, and the operation after that prunes it.
 */
const isGapCausedByPruning = (newer: readonly RecordSummary[], oldest: RecordSummary, completed: ReadonlyMap<RecordSummary, boolean | null>): boolean => {
	const [newest, ...between] = newer;
	if (newest === undefined || between.some(summary => completed.get(summary) === true)) {
		return false;
	}

	if (oldest.status === 'deployed') {
		return true;
	}

	const supersededAt = getLastHelmWriteTime(oldest.record.object);
	return oldest.status === 'superseded' && newest.status === 'deployed' && supersededAt !== null && newest.created !== null && supersededAt >= newest.created && between.length > 0;
};

/**
 * Finds revisions missing between existing records. Revisions before the oldest record are ignored, since Helm keeps
 * only ten by default. Undecodable records count as present. `summaries` must be sorted newest first.
 */
export const findRevisionGaps = (summaries: readonly RecordSummary[], completed: ReadonlyMap<RecordSummary, boolean | null>): readonly Anomaly[] => {
	const numbered = summaries.filter(({revision}) => revision !== null);
	const missing: number[] = [];
	for (const [index, summary] of numbered.entries()) {
		const previous = numbered[index + 1];
		if (previous === undefined || summary.revision! - previous.revision! < 2) {
			continue;
		}

		const isOldest = previous.revision === numbered.at(-1)!.revision;
		if (isOldest && isGapCausedByPruning(numbered.slice(0, index + 1), previous, completed)) {
			continue;
		}

		// Cap the list so that a huge revision number cannot exhaust memory.
		const count = Math.min(summary.revision! - previous.revision! - 1, 1000);
		missing.push(...Array.from({length: count}, (_, offset) => previous.revision! + 1 + offset));
	}

	return missing.length === 0
		? []
		: [{
			code: 'gap',
			revisions: missing.toSorted((a, b) => b - a),
			message: `${capitalize(formatRevisionList(missing))} ${missing.length === 1 ? 'is' : 'are'} missing between revisions ${getRevisionNumbers(numbered).at(-1)} and ${getRevisionNumbers(numbered)[0]} (deleted manually or lost). Helm cannot roll back to a missing revision; nothing else is affected.`,
		}];
};
