import type {UnlockStrategy} from '../../command/unlock-way.ts';
import {getLastRevision} from '../../ledger/believed.ts';
import type {History, Lock, Revision} from '../../ledger/types.ts';
import type {ExternalOwner} from '../../ownership/types.ts';
import {findRecordToRemove} from '../../runbook/blocked.ts';
import type {Blocker} from '../stops/stop.ts';
import type {WritePlanContext} from '../writes/plan-of-writes.ts';

/** The inputs to an unlock plan. */
export type UnlockFacts = WritePlanContext & {
	readonly lock: Lock | null;
	/** The reason given with `--client-dead` to assert that the Helm client holding the lock has exited. */
	readonly clientDead: string | null;
	readonly owners: readonly ExternalOwner[];
	readonly strategy: UnlockStrategy;
	/** Why the diagnosis advises against this strategy, or null if it does not. */
	readonly against: string | null;
	/** Blockers for RBAC permissions that the user lacks. */
	readonly denied: readonly Blocker[];
};

/**
 * Returns the record to edit or delete. This is the pending record, although the `aside` strategy can also select an
 * undecodable one.
 */
export const findRecordToUnlock = (history: History, strategy: UnlockStrategy): Revision | null => strategy === 'aside'
	? findRecordToRemove(history)
	: getLastRevision(history);
