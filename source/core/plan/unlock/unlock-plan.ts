import {buildClientDeadNotes, buildClusterIdentityNotes, buildResumeNotes} from '../shared-notes.ts';
import type {Plan} from '../types.ts';
import {buildWritePlan} from '../writes/plan-of-writes.ts';
import {findRecordToUnlock, type UnlockFacts} from './facts.ts';
import {buildUnlockSteps} from './steps.ts';
import {findUnlockBlockers} from './stops.ts';

/** A plan that unlocks a release by editing its records without running Helm. */
export type UnlockPlan = Plan & {readonly action: 'unlock'};

/**
 * After the latest revision is marked failed, the next upgrade diffs against the deployed one. On Helm 3.22.0, an
 * annotation added only by the interrupted revision stayed on the pods; 4.3.1 removed it with server-side apply.
 */
const describeLeftoverFields = ({believed: helmView, revisions}: UnlockFacts['history']): readonly string[] => {
	const base = revisions.find(({revision}) => revision === helmView.deployed);
	return base === undefined || base.applyMethod === 'ssa'
		? []
		: [`The next upgrade compares against revision ${base.revision}. With client-side apply (Helm 3), fields added only by revision ${helmView.last} stay on live resources. Check for drift afterward.`];
};

const buildUnlockNotes = ({history, strategy, ...facts}: UnlockFacts): readonly string[] => [
	...buildClientDeadNotes(facts),
	...strategy === 'failed' ? describeLeftoverFields(history) : [],
	...strategy === 'failed' && history.believed.deployed === null ? ['No revision is deployed: the next upgrade starts from the failed one.'] : [],
	...buildResumeNotes(facts.owners),
	...buildClusterIdentityNotes(facts),
];

/** Builds an unlock plan that lists every release record field to be written. */
export const buildUnlockPlan = (facts: UnlockFacts): UnlockPlan => {
	const {history, strategy} = facts;
	const record = findRecordToUnlock(history, strategy);
	const steps = record === null ? [] : buildUnlockSteps(history, record, strategy);
	return buildWritePlan('unlock', facts, {
		from: record?.revision ?? null,
		steps,
		blockers: findUnlockBlockers(facts, record, steps),
		notes: buildUnlockNotes(facts),
	});
};
