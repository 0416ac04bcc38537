import type {AuditEntry} from '../../audit/entries.ts';
import type {Intent} from '../../audit/journal-format.ts';
import type {Progress} from '../../audit/unfinished.ts';

/** An action of helm-triage on this machine that made only some of its changes. */
export type UnfinishedPlan = Pick<AuditEntry, 'action' | 'began' | 'person' | 'result' | 'why' | 'backupId'> &
	Intent &
	Progress & {
		/** Whether it began within the last day, and no other action has run since. */
		readonly isRecent: boolean;
		/** Whether a deploy has begun since, usually the action's own, and has not succeeded. */
		readonly hasFailedDeploy: boolean;
		/** The written resources that `undo` can restore from the backup. */
		readonly restorable: readonly string[];
	};

export type UnfinishedPlanFacts = {readonly unfinishedPlan?: UnfinishedPlan};

/** The state of such a resource is helm-triage's doing, not a manual edit. */
export const wasDeletedByPlan = (
	{unfinishedPlan}: UnfinishedPlanFacts,
	{address}: {readonly address: string},
): boolean =>
	unfinishedPlan !== undefined &&
	unfinishedPlan.deletes.includes(address) &&
	unfinishedPlan.written.includes(address);
