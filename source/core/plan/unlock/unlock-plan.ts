import {clientDeadNotes, clusterNotes, resumeNotes} from '../shared-notes.ts';
import type {Plan} from '../types.ts';
import {planOfWrites} from '../writes/plan-of-writes.ts';
import {lockedRecord, type UnlockFacts} from './facts.ts';
import {unlockSteps} from './steps.ts';
import {findUnlockStops} from './stops.ts';

/** A plan that unlocks a release by editing its records without running Helm. */
export type UnlockPlan = Plan & {readonly action: 'unlock'};

/**
 * After the latest revision is marked failed, the next upgrade diffs against the deployed one. On Helm 3.22.0, an
 * annotation added only by the interrupted revision stayed on the pods; 4.3.1 removed it with server-side apply.
 */
const leftLive = ({believed, revisions}: UnlockFacts['history']): readonly string[] => {
	const base = revisions.find(({revision}) => revision === believed.deployed);
	return base === undefined || base.applyMethod === 'ssa'
		? []
		: [`The next upgrade compares against revision ${base.revision}. With client-side apply (Helm 3), fields added only by revision ${believed.last} stay on live resources. Check for drift afterward.`];
};

const notesOf = ({history, way, ...facts}: UnlockFacts): readonly string[] => [
	...clientDeadNotes(facts),
	...way === 'failed' ? leftLive(history) : [],
	...way === 'failed' && history.believed.deployed === null ? ['No revision is deployed: the next upgrade starts from the failed one.'] : [],
	...resumeNotes(facts.owners),
	...clusterNotes(facts),
];

/** Builds an unlock plan that lists every release record field to be written. */
export const unlockPlan = (facts: UnlockFacts): UnlockPlan => {
	const {history, way} = facts;
	const record = lockedRecord(history, way);
	const steps = record === null ? [] : unlockSteps(history, record, way);
	return planOfWrites('unlock', facts, {
		from: record?.revision ?? null,
		steps,
		stops: findUnlockStops(facts, record, steps),
		notes: notesOf(facts),
	});
};
