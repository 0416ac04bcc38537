import type {Blocker} from '../stops/stop.ts';
import type {PlanStep} from '../types.ts';

/**
 * How to revert one write. The write is still in effect (`as-left`), not in effect (`as-before`), overwritten by
 * another client (`other`) or a permanent deletion (`gone`).
 */
export type WriteReversal = {
	readonly relation: 'as-left' | 'as-before' | 'other' | 'gone';
	/** Null if reverting is unnecessary or impossible. */
	readonly step: PlanStep | null;
	/** A blocker that prevents the whole undo, if any. */
	readonly stop: Blocker | null;
};
