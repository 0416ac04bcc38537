import type {Cause} from '../causes/types.ts';
import {searchChanges, type Blame} from './search.ts';
import type {Facts} from '../types.ts';

/** Blames the changes that fit a root cause. No value is offered for restoring if the cause outlasts a rollback. */
export function blameChanges(facts: Facts, cause: Cause): Blame {
	const found = searchChanges(facts, cause);
	const {survivesRollback} = cause;
	return survivesRollback === undefined || found.edits.length > 0 ? found : {...found, values: [], survivesRollback};
}
