import {isPending} from '../../ledger/status.ts';
import type {Revision} from '../../ledger/types.ts';
import {checkActiveLock, checkManagedByOtherTool} from '../stops/others.ts';
import type {Blocker} from '../stops/stop.ts';
import type {PlanStep} from '../types.ts';
import {checkRecordSizes} from '../writes/too-large.ts';
import type {UnlockFacts} from './facts.ts';
import {isUnlockInterrupted} from './patches.ts';

const checkReleaseLocked = ({strategy, history}: UnlockFacts, record: Revision | null): readonly Blocker[] => {
	if (record === null) {
		return [{code: 'no-lock', message: `${history.release.name} has no release record to unlock.`, object: null}];
	}

	return strategy === 'aside' || isPending(record.status) || (strategy === 'deployed' && isUnlockInterrupted(history, record))
		? []
		: [{code: 'no-lock', message: `The release is not locked: revision ${record.revision}, the latest that Helm can read, is ${record.status ?? 'missing a status'}.`, object: record.record.object.name}];
};

/**
 * A Helm client that is still running would overwrite the unlock when it finishes. With `final-write-lost`, the
 * evidence shows that the client has exited.
 */
const checkClientExited = ({lock, clientDead}: UnlockFacts): readonly Blocker[] => lock?.verdict === 'final-write-lost' ? [] : checkActiveLock({lock, clientDead});

const checkUnlockStrategy = ({against: objection}: UnlockFacts): readonly Blocker[] => objection === null ? [] : [{code: 'way-not-fit', message: objection, object: null}];

/** Returns the blockers in display order. */
export const findUnlockBlockers = (facts: UnlockFacts, record: Revision | null, steps: readonly PlanStep[]): readonly Blocker[] => [
	...checkReleaseLocked(facts, record),
	...checkClientExited(facts),
	...checkManagedByOtherTool(facts),
	...checkUnlockStrategy(facts),
	...checkRecordSizes(steps, facts.history.revisions),
	...facts.denied,
];
