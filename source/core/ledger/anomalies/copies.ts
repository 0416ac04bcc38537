import type {Draft} from '../draft.ts';
import {millisecondsOf} from '../times.ts';
import type {Anomaly} from '../types.ts';
import {capital, numbersOf, revisionsInWords} from '../words.ts';

/** Creation timestamps have one-second resolution, and the API servers of a cluster can differ slightly. */
const tie = 1000;

const clockSkew = 600_000;

const deployedAt = ({record}: Draft): number | null => millisecondsOf(record.decoded?.release?.lastDeployed ?? null);

/**
 * Finds records that were restored or copied, based on their timestamps.
 * Revisions are numbered in creation order, so a record created after a higher revision came from a backup. So did a
 * record whose `last_deployed` is long before both its own creation and an older revision's `last_deployed`. Both
 * conditions are required, because client clock skew can cause one of them.
 */
export const restoredCopies = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const dated = drafts.filter(({created, revision}) => created !== null && revision !== null);
	const found = new Set<Draft>();
	let firstOfNewer = Infinity;
	for (const draft of dated) {
		if (draft.created! > firstOfNewer + tie) {
			found.add(draft);
		}

		firstOfNewer = Math.min(firstOfNewer, draft.created!);
	}

	let latestOfOlder = -Infinity;
	for (const draft of dated.toReversed()) {
		const time = deployedAt(draft);
		if (time === null) {
			continue;
		}

		if (time < latestOfOlder - clockSkew && time < draft.created! - clockSkew) {
			found.add(draft);
		}

		latestOfOlder = Math.max(latestOfOlder, time);
	}

	const revisions = numbersOf(dated.filter(draft => found.has(draft)));
	return revisions.length === 0
		? []
		: [{
			code: 'restored-copy',
			revisions,
			message: `${capital(revisionsInWords(revisions))} ${revisions.length === 1 ? 'was' : 'were'} restored or copied: the creation order does not match the deployment order. Ages are measured from the restore.`,
		}];
};
