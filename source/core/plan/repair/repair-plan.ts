import {clientDeadNotes, clusterNotes, resumeNotes} from '../shared-notes.ts';
import {backupOfAll, checkStep, watchStep} from '../shared-steps.ts';
import {lockNotStale, ownedElsewhere} from '../stops/others.ts';
import type {Plan} from '../types.ts';
import {planOfWrites} from '../writes/plan-of-writes.ts';
import {tooLarge} from '../writes/too-large.ts';
import {fixBy} from './fixes.ts';
import type {RepairFacts} from './types.ts';

export type RepairPlan = Plan & {readonly action: 'repair'};

/**
 * Builds a repair plan that lists every field to be written.
 * A lock whose Helm client may still be running blocks every repair, because that client would overwrite it. If the
 * release is locked, the plan ends by watching the records for late writes.
 */
export const repairPlan = (repair: RepairFacts): RepairPlan => {
	const {facts, history, choice} = repair;
	const {from, writes, stops, notes, check} = fixBy(choice.fix).plan(repair);
	const isLocked = facts.lock !== null && facts.lock.verdict !== 'none';
	return planOfWrites('repair', repair, {
		from,
		steps: writes.length === 0 ? [] : [backupOfAll(history), ...writes, checkStep(check, 'all writes have completed'), ...isLocked ? [watchStep] : []],
		stops: [
			...writes.length === 0 ? [] : [...lockNotStale(facts), ...ownedElsewhere(facts)],
			...stops,
			...tooLarge(writes, history.revisions),
			...repair.denied,
		],
		notes: [...clientDeadNotes(facts), ...notes, ...resumeNotes(facts.owners), ...clusterNotes(repair)],
	});
};
