import {isMarkedDeployed} from '../../ledger/believed.ts';
import {parseDescription} from '../../ledger/description.ts';
import type {History, Revision} from '../../ledger/types.ts';
import type {RecordPatch} from '../types.ts';
import {buildStatusPatch} from '../writes/record-patch.ts';

/**
 * A completed rollback keeps its description, which before Helm 4.3 is the only record of its target. Other
 * descriptions are replaced because they would still suggest an operation in progress.
 */
const getUnlockedDescription = ({status, description}: Revision, strategy: 'failed' | 'deployed'): string | null => {
	if (strategy === 'failed') {
		return `Marked failed by helm-triage, was ${status ?? 'without a status'}`;
	}

	return parseDescription(description).kind === 'rollback-to' ? description : `Completed by helm-triage, was ${status ?? 'without a status'}`;
};

export const buildUnlockPatch = (revision: Revision, strategy: 'failed' | 'deployed'): RecordPatch => buildStatusPatch(revision, strategy, getUnlockedDescription(revision, strategy));

/** Returns the other deployed revisions, which Helm would mark superseded at the end of an upgrade. */
export const findRevisionsToSupersede = (history: History, completed: Revision): readonly Revision[] => history.revisions.filter(revision => revision !== completed
	&& revision.record.decoded?.ok === true
	&& isMarkedDeployed(revision));

/**
 * Detects an unlock that was interrupted after marking the latest revision deployed but before superseding the previous
 * one.
 */
export const isUnlockInterrupted = (history: History, record: Revision): boolean => record.status === 'deployed'
	&& record.revision === history.believed.last
	&& record.writer === 'helm-triage'
	&& findRevisionsToSupersede(history, record).length > 0;
