import type {Draft} from '../draft.ts';
import type {Anomaly} from '../types.ts';
import {capital, numbersOf, revisionsInWords} from '../words.ts';
import {lastHelmWrite} from '../writers.ts';

/**
 * Checks whether Helm's history pruning explains a gap directly after the oldest record.
 * Pruning deletes the oldest records but never the latest deployed one (`removeLeastRecent` in Helm 3 and 4), so later
 * failures are pruned while it remains. The next success supersedes it, and the operation after that prunes it.
 */
const isPruned = (above: readonly Draft[], oldest: Draft, completed: ReadonlyMap<Draft, boolean | null>): boolean => {
	const [newest, ...between] = above;
	if (newest === undefined || between.some(draft => completed.get(draft) === true)) {
		return false;
	}

	if (oldest.status === 'deployed') {
		return true;
	}

	const superseded = lastHelmWrite(oldest.record.object);
	return oldest.status === 'superseded' && newest.status === 'deployed' && superseded !== null && newest.created !== null && superseded >= newest.created && between.length > 0;
};

/**
 * Finds revisions missing between existing records. Revisions before the oldest record are ignored, since Helm keeps
 * only ten by default. Undecodable records count as present. `summaries` must be sorted newest first.
 */
export const gaps = (drafts: readonly Draft[], completed: ReadonlyMap<Draft, boolean | null>): readonly Anomaly[] => {
	const numbered = drafts.filter(({revision}) => revision !== null);
	const missing: number[] = [];
	for (const [index, draft] of numbered.entries()) {
		const below = numbered[index + 1];
		if (below === undefined || draft.revision! - below.revision! < 2) {
			continue;
		}

		const isOldest = below.revision === numbered.at(-1)!.revision;
		if (isOldest && isPruned(numbered.slice(0, index + 1), below, completed)) {
			continue;
		}

		// Cap the list so that a huge revision number cannot exhaust memory.
		const count = Math.min(draft.revision! - below.revision! - 1, 1000);
		missing.push(...Array.from({length: count}, (_, offset) => below.revision! + 1 + offset));
	}

	return missing.length === 0
		? []
		: [{
			code: 'gap',
			revisions: missing.toSorted((a, b) => b - a),
			message: `${capital(revisionsInWords(missing))} ${missing.length === 1 ? 'is' : 'are'} missing between revisions ${numbersOf(numbered).at(-1)} and ${numbersOf(numbered)[0]} (deleted manually or lost). Helm cannot roll back to a missing revision; nothing else is affected.`,
		}];
};
