import {isPending} from '../../ledger/status.ts';
import type {Revision} from '../../ledger/types.ts';
import {lockNotStale, ownedElsewhere} from '../stops/others.ts';
import type {Stop} from '../stops/stop.ts';
import type {PlanStep} from '../types.ts';
import {tooLarge} from '../writes/too-large.ts';
import type {UnlockFacts} from './facts.ts';
import {isHalfCompleted} from './patches.ts';

const noLock = ({way, history}: UnlockFacts, record: Revision | null): readonly Stop[] => {
	if (record === null) {
		return [{code: 'no-lock', message: `${history.release.name} has no release record to unlock.`, object: null}];
	}

	return way === 'aside' || isPending(record.status) || (way === 'deployed' && isHalfCompleted(history, record))
		? []
		: [{code: 'no-lock', message: `The release is not locked: revision ${record.revision}, the latest that Helm can read, is ${record.status ?? 'missing a status'}.`, object: record.record.object.name}];
};

/**
 * A Helm client that is still running would overwrite the unlock when it finishes. With `final-write-lost`, the
 * evidence shows that the client has exited.
 */
const clientMayLive = ({lock, clientDead}: UnlockFacts): readonly Stop[] => lock?.verdict === 'final-write-lost' ? [] : lockNotStale({lock, clientDead});

const unfit = ({against}: UnlockFacts): readonly Stop[] => against === null ? [] : [{code: 'way-not-fit', message: against, object: null}];

/** Returns the blockers in display order. */
export const findUnlockStops = (facts: UnlockFacts, record: Revision | null, steps: readonly PlanStep[]): readonly Stop[] => [
	...noLock(facts, record),
	...clientMayLive(facts),
	...ownedElsewhere(facts),
	...unfit(facts),
	...tooLarge(steps, facts.history.revisions),
	...facts.denied,
];
