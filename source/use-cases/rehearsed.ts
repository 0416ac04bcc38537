import {fail, ok, type Result} from '../core/problem/problem.ts';

export const planningInterruptedFailure = fail('interrupted', 'Planning was interrupted. Nothing was changed.');

/** Fails with `interrupted` after an abort, because the plan may be based on incomplete data. */
export const finishPlanning = <P>(plan: P | null, signal: AbortSignal): Result<P> => signal.aborted || plan === null ? planningInterruptedFailure : ok(plan);
