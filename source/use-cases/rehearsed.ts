import {fail, ok, type Result} from '../core/problem/problem.ts';

export const interrupted = fail('interrupted', 'Planning was interrupted. Nothing was changed.');

/** Fails with `interrupted` after an abort, because the plan may be based on incomplete data. */
export const rehearsed = <P>(plan: P | null, signal: AbortSignal): Result<P> => signal.aborted || plan === null ? interrupted : ok(plan);
