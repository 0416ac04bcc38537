import {saysDeployed} from '../../ledger/believed.ts';
import {describeText} from '../../ledger/description.ts';
import type {History, Revision} from '../../ledger/types.ts';
import type {RecordPatch} from '../types.ts';
import {statusPatch} from '../writes/record-patch.ts';

/**
 * A completed rollback keeps its description, which before Helm 4.3 is the only record of its target. Other
 * descriptions are replaced because they would still suggest an operation in progress.
 */
const descriptionAfter = ({status, description}: Revision, way: 'failed' | 'deployed'): string | null => {
	if (way === 'failed') {
		return `Marked failed by helm-triage, was ${status ?? 'without a status'}`;
	}

	return describeText(description).kind === 'rollback-to' ? description : `Completed by helm-triage, was ${status ?? 'without a status'}`;
};

export const endPatch = (revision: Revision, way: 'failed' | 'deployed'): RecordPatch => statusPatch(revision, way, descriptionAfter(revision, way));

/** Returns the other deployed revisions, which Helm would mark superseded at the end of an upgrade. */
export const replacedBy = (history: History, completed: Revision): readonly Revision[] => history.revisions.filter(revision => revision !== completed
	&& revision.record.decoded?.ok === true
	&& saysDeployed(revision));

/**
 * Detects an unlock that was interrupted after marking the latest revision deployed but before superseding the previous
 * one.
 */
export const isHalfCompleted = (history: History, record: Revision): boolean => record.status === 'deployed'
	&& record.revision === history.believed.last
	&& record.writer === 'helm-triage'
	&& replacedBy(history, record).length > 0;
