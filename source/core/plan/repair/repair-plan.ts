import {buildClientDeadNotes, buildClusterIdentityNotes, buildResumeNotes} from '../shared-notes.ts';
import {createHistoryBackupStep, createCheckStep, watchStep} from '../shared-steps.ts';
import {checkActiveLock, checkManagedByOtherTool} from '../stops/others.ts';
import type {Plan} from '../types.ts';
import {buildWritePlan} from '../writes/plan-of-writes.ts';
import {checkRecordSizes} from '../writes/too-large.ts';
import {getFix} from './fixes.ts';
import type {RepairFacts} from './types.ts';

export type RepairPlan = Plan & {readonly action: 'repair'};

/**
 * Builds a repair plan that lists every field to be written.
 * A lock whose Helm client may still be running blocks every repair, because that client would overwrite it. If the
 * release is locked, the plan ends by watching the records for late writes.
 */
export const buildRepairPlan = (repair: RepairFacts): RepairPlan => {
	const {facts, history, choice} = repair;
	const {from, writes, blockers, notes, check} = getFix(choice.fix).plan(repair);
	const isLocked = facts.lock !== null && facts.lock.verdict !== 'none';
	return buildWritePlan('repair', repair, {
		from,
		steps: writes.length === 0 ? [] : [createHistoryBackupStep(history), ...writes, createCheckStep(check, 'all writes have completed'), ...isLocked ? [watchStep] : []],
		blockers: [
			...writes.length === 0 ? [] : [...checkActiveLock(facts), ...checkManagedByOtherTool(facts)],
			...blockers,
			...checkRecordSizes(writes, history.revisions),
			...repair.denied,
		],
		notes: [...buildClientDeadNotes(facts), ...notes, ...buildResumeNotes(facts.owners), ...buildClusterIdentityNotes(repair)],
	});
};
