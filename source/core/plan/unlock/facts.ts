import type {UnlockWay} from '../../command/unlock-way.ts';
import {lastRevision} from '../../ledger/believed.ts';
import type {History, Lock, Revision} from '../../ledger/types.ts';
import type {Owner} from '../../ownership/types.ts';
import {setAsideFirst} from '../../runbook/blocked.ts';
import type {Stop} from '../stops/stop.ts';
import type {WriteSetting} from '../writes/plan-of-writes.ts';

/** The inputs to an unlock plan. */
export type UnlockFacts = WriteSetting & {
	readonly lock: Lock | null;
	/** The reason given with `--client-dead` to assert that the Helm client holding the lock has exited. */
	readonly clientDead: string | null;
	readonly owners: readonly Owner[];
	readonly way: UnlockWay;
	/** Why the diagnosis advises against this strategy, or null if it does not. */
	readonly against: string | null;
	/** Blockers for RBAC permissions that the user lacks. */
	readonly denied: readonly Stop[];
};

/**
 * Returns the record to edit or delete. This is the pending record, although the `aside` strategy can also select an
 * undecodable one.
 */
export const lockedRecord = (history: History, way: UnlockWay): Revision | null => way === 'aside'
	? setAsideFirst(history)
	: lastRevision(history);
