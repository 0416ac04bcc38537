import type {RecordSummary} from '../draft.ts';
import {parseTimestamp} from '../times.ts';
import type {Anomaly} from '../types.ts';
import {capitalize, getRevisionNumbers, formatRevisionList} from '../words.ts';

/** Creation timestamps have one-second resolution, and the API servers of a cluster can differ slightly. */
const creationTimeToleranceMs = 1000;

const maxClientClockSkewMs = 600_000;

const getLastDeployedTime = ({record}: RecordSummary): number | null => parseTimestamp(record.decoded?.release?.lastDeployed ?? null);

/**
 * Finds records that were restored or copied, based on their timestamps.
 * Revisions are numbered in creation order, so a record created after a higher revision came from a backup. So did a
 * record whose `last_deployed` is long before both its own creation and an older revision's `last_deployed`. Both
 * conditions are required, because client clock skew can cause one of them.
 */
export const findRestoredRecords = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const withCreationTime = summaries.filter(({created, revision}) => created !== null && revision !== null);
	const restored = new Set<RecordSummary>();
	let earliestNewerCreation = Infinity;
	for (const summary of withCreationTime) {
		if (summary.created! > earliestNewerCreation + creationTimeToleranceMs) {
			restored.add(summary);
		}

		earliestNewerCreation = Math.min(earliestNewerCreation, summary.created!);
	}

	let latestOlderDeployment = -Infinity;
	for (const summary of withCreationTime.toReversed()) {
		const time = getLastDeployedTime(summary);
		if (time === null) {
			continue;
		}

		if (time < latestOlderDeployment - maxClientClockSkewMs && time < summary.created! - maxClientClockSkewMs) {
			restored.add(summary);
		}

		latestOlderDeployment = Math.max(latestOlderDeployment, time);
	}

	const revisions = getRevisionNumbers(withCreationTime.filter(summary => restored.has(summary)));
	return revisions.length === 0
		? []
		: [{
			code: 'restored-copy',
			revisions,
			message: `${capitalize(formatRevisionList(revisions))} ${revisions.length === 1 ? 'was' : 'were'} restored or copied: the creation order does not match the deployment order. Ages are measured from the restore.`,
		}];
};
