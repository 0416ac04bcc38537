import {formatRollbackFailureHint, describeRollbackFailure, describeRollbackSuccess, didRollbackSucceed} from './ending.ts';
import type {HelmResultEvaluator} from './helm-judge.ts';
import {findConcurrentlyCompletedOperations, findRollbackRevision, findConcurrentStatusChanges, findWritesDuringRollback, findWritesBeforeRollback} from './strangers.ts';
import type {RollbackPlan} from './types.ts';

/** Evaluates a rollback by the revision that it created. */
export const rollbackEvaluator: HelmResultEvaluator<RollbackPlan> = {
	atFirstWrite: findWritesBeforeRollback,
	afterwards: (plan, before, after) => ({
		revision: findRollbackRevision(plan, after)?.revision ?? null,
		strangers: [...findWritesDuringRollback(plan, after), ...findConcurrentStatusChanges(before, after), ...findConcurrentlyCompletedOperations(plan, before, after)],
	}),
	hasSucceeded: didRollbackSucceed,
	alive: ({before, after}) => after === null ? [] : findConcurrentStatusChanges(before, after),
	describeSuccess: describeRollbackSuccess,
	describeFailure: describeRollbackFailure,
	failureHint: formatRollbackFailureHint,
	wasDone: ({to}) => `The rollback to revision ${to} completed`,
};
