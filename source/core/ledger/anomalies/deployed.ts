import type {RecordSummary} from '../draft.ts';
import {isPending} from '../status.ts';
import type {Anomaly} from '../types.ts';
import {capitalize, joinWithAnd, formatNumberRanges, getRevisionNumbers, formatRevisionList} from '../words.ts';

const hasDeployedStatus = ({labelStatus, status}: RecordSummary): boolean => labelStatus === 'deployed' || status === 'deployed';

/**
 * Finds multiple revisions marked deployed in their label or body, which concurrent clients or manual edits can cause.
 * Helm uses the highest one labeled deployed. An upgrade supersedes only that one, so the others stay deployed
 * (verified on Helm 3 and 4).
 */
export const findMultipleDeployedRevisions = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const found = summaries.filter(summary => summary.read && hasDeployedStatus(summary));
	if (new Set(found.map(({record}) => record.object)).size < 2) {
		return [];
	}

	const mismatched = found.filter(({labelStatus, status}) => labelStatus !== status);
	const labeledDeployed = found.filter(({labelStatus}) => labelStatus === 'deployed').map(({revision}) => revision ?? -1);
	return [{
		code: 'several-deployed',
		revisions: getRevisionNumbers(found),
		message: [
			`${capitalize(formatRevisionList(getRevisionNumbers(found)))} are marked deployed at the same time.`,
			...mismatched.map(({revision, labelStatus, status}) => `Revision ${revision}: label ${labelStatus ?? 'none'}, body ${status ?? 'none'}.`),
			labeledDeployed.length === 0 ? 'None is labeled deployed, so Helm finds no deployed revision.' : `Helm treats revision ${Math.max(...labeledDeployed)} as deployed.`,
		].join(' '),
	}];
};

const explainsMissingDeployedRevision = (status: string | null): boolean => isPending(status) || status === 'failed' || status === 'uninstalling' || status === 'uninstalled';

/**
 * Reports a history with no deployed revision, unless the latest record is pending, failed, uninstalled or unreadable.
 * Helm itself leaves nothing deployed during a first install, after a failed rollback and between the last two writes
 * of an upgrade.
 */
export const findMissingDeployedRevision = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const visibleToHelm = summaries.filter(summary => summary.read);
	const [newest] = visibleToHelm;
	const hasNewerUnreadable = newest !== undefined && summaries.some(summary => !summary.read && (summary.revision ?? 0) > (newest.revision ?? 0));
	if (newest === undefined || hasNewerUnreadable || visibleToHelm.some(summary => hasDeployedStatus(summary)) || explainsMissingDeployedRevision(newest.status)) {
		return [];
	}

	return [{
		code: 'none-deployed',
		revisions: getRevisionNumbers([newest]),
		message: newest.status === 'superseded'
			? `No revision is deployed. Revision ${newest.revision}, the latest that Helm can read, is superseded, but its successor is missing.`
			: `No revision is deployed, and the status of revision ${newest.revision} (${newest.status ?? 'none'}) does not explain why.`,
	}];
};

/**
 * An `uninstalling` record means a running or interrupted uninstall. Helm never updates it once a newer revision
 * exists.
 */
export const findUnfinishedUninstalls = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const visibleToHelm = summaries.filter(summary => summary.read);
	const found = visibleToHelm.filter(({status}) => status === 'uninstalling');
	const older = found.filter(summary => summary !== visibleToHelm[0]);
	return [
		...(found.length > older.length ? [{code: 'uninstalling-left-behind' as const, revisions: getRevisionNumbers([visibleToHelm[0]!]), message: `Revision ${visibleToHelm[0]!.revision} is uninstalling: the uninstall is still running, or was interrupted and left resources behind.`}] : []),
		...(older.length === 0
			? []
			: [{
				code: 'uninstalling-left-behind' as const,
				revisions: getRevisionNumbers(older),
				message: `${capitalize(formatRevisionList(getRevisionNumbers(older)))} ${older.length === 1 ? 'is' : 'are'} still marked uninstalling after an interrupted uninstall. Deleted resources were recreated only if a newer revision includes them.`,
			}]),
	];
};

export const findDuplicateRevisions = (summaries: readonly RecordSummary[]): readonly Anomaly[] => {
	const byRevision = Map.groupBy(summaries.filter(summary => summary.read && summary.revision !== null), ({revision}) => revision!);
	return [...byRevision].filter(([, copies]) => copies.length > 1).map(([revision, copies]) => ({
		code: 'duplicate-revision' as const,
		revisions: [revision],
		message: `${copies.length} release records contain revision ${formatNumberRanges([revision])}: ${joinWithAnd(copies.map(({record}) => record.object.name + (record.object.origin === null ? '' : ` (${record.object.origin})`)))}. Helm picks one of them arbitrarily.`,
	}));
};
