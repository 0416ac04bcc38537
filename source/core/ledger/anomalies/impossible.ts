import type {RecordSummary} from '../draft.ts';
import {isReachableRecordState} from '../legal-end.ts';
import {isReleaseStatus} from '../status.ts';
import {findReachableStatuses, getInitialTransition, type ReleaseOperation} from '../transitions.ts';
import type {Anomaly} from '../types.ts';
import {getRevisionNumbers} from '../words.ts';

const createTransitionAnomaly = (summary: RecordSummary, message: string): Anomaly => ({code: 'impossible-transition', revisions: getRevisionNumbers([summary]), message});

/** Infers the operation that created a revision from its status or description. */
const inferRevisionOperation = ({status, parsed: parsedDescription}: RecordSummary): ReleaseOperation | null => {
	if (status === 'pending-install' || parsedDescription.kind === 'install-underway' || parsedDescription.kind === 'install-complete') {
		return 'install';
	}

	if (status === 'pending-upgrade' || parsedDescription.kind === 'upgrade-preparing' || parsedDescription.kind === 'upgrade-complete' || parsedDescription.kind === 'upgrade-failed') {
		return 'upgrade';
	}

	return status === 'pending-rollback' || parsedDescription.kind === 'rollback-to' || parsedDescription.kind === 'rollback-failed' ? 'rollback' : null;
};

const operationPreconditionMessages: Readonly<Record<string, string>> = {
	install: 'Helm only installs a release that is new, failed or uninstalled',
	upgrade: 'Helm rejects an upgrade while the latest revision is pending',
};

/** The previous revision must have a status that allows the operation to start, or one reachable from such a status. */
const checkPreviousStatus = (summary: RecordSummary, previous: RecordSummary | undefined): readonly Anomaly[] => {
	const operation = inferRevisionOperation(summary);
	const allowedStatuses = operation === null ? null : getInitialTransition(operation)?.over ?? null;
	if (allowedStatuses === null || summary.revision === null) {
		return [];
	}

	if (summary.revision === 1) {
		return allowedStatuses.includes(null) || operation === 'install' ? [] : [createTransitionAnomaly(summary, `Revision 1 was created by ${operation === 'upgrade' ? 'an upgrade' : 'a rollback'}, which requires an earlier revision. A record was edited or renamed.`)];
	}

	if (previous?.revision !== summary.revision - 1 || !previous.read || !isReleaseStatus(previous.status)) {
		return [];
	}

	return findReachableStatuses(allowedStatuses.filter(status => status !== null)).has(previous.status) ? [] : [createTransitionAnomaly(summary, `Revision ${summary.revision} was created by an ${operation} after revision ${previous.revision}, which is ${previous.status}, but ${operationPreconditionMessages[operation ?? ''] ?? 'Helm does not allow that'}. One of the two records was edited or restored.`)];
};

/** A rollback always targets an older revision. */
const checkRollbackTargetIsOlder = (summary: RecordSummary): readonly Anomaly[] => summary.rollbackTo !== null && summary.revision !== null && summary.rollbackTo >= summary.revision
	? [createTransitionAnomaly(summary, `Revision ${summary.revision} is a rollback to revision ${summary.rollbackTo}, which is not older. Its number or description was edited.`)]
	: [];

/** Detects a combination of status and description that Helm never writes. */
const checkStatusMatchesDescription = (summary: RecordSummary): readonly Anomaly[] => summary.bodyRead && isReleaseStatus(summary.status) && !isReachableRecordState(summary.status, summary.parsed.kind)
	? [createTransitionAnomaly(summary, `Revision ${summary.revision ?? summary.record.object.name} is ${summary.status}, which does not match its description: ${JSON.stringify(summary.description?.split('\n')[0]?.slice(0, 80) ?? '')}. Its status was changed outside Helm.`)]
	: [];

/**
 * A successful revision supersedes the deployed one, so no older revision should still be deployed. Multiple deployed
 * revisions are reported separately.
 */
const checkDeployedWasSuperseded = (summaries: readonly RecordSummary[], completed: ReadonlyMap<RecordSummary, boolean | null>): readonly Anomaly[] => {
	const deployedIndex = summaries.findIndex(({status}) => status === 'deployed');
	const newer = deployedIndex === -1 ? undefined : summaries.slice(0, deployedIndex).findLast(summary => summary.status === 'superseded' && completed.get(summary) === true);
	return newer === undefined ? [] : [createTransitionAnomaly(summaries[deployedIndex]!, `Revision ${summaries[deployedIndex]!.revision} is still deployed, although revision ${newer.revision} succeeded later and should have superseded it. Two clients ran concurrently, or a record was edited.`)];
};

/**
 * Finds states that Helm's status transitions cannot produce, among the records that Helm can read. `summaries` must be
 * sorted newest first.
 * These states are valid: a pending or uninstalled revision followed by a rollback, a deployed revision followed by
 * failures, and a superseded failure.
 */
export const findImpossibleTransitions = (summaries: readonly RecordSummary[], completed: ReadonlyMap<RecordSummary, boolean | null>): readonly Anomaly[] => {
	const visibleToHelm = summaries.filter(summary => summary.read);
	return [
		...visibleToHelm.flatMap((summary, index) => [...checkStatusMatchesDescription(summary), ...checkPreviousStatus(summary, visibleToHelm[index + 1]), ...checkRollbackTargetIsOlder(summary)]),
		...checkDeployedWasSuperseded(visibleToHelm, completed),
	];
};
