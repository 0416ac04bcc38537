import {getLastRevision} from '../ledger/believed.ts';
import type {PolicyTimeout} from '../ledger/effective-timeout.ts';
import type {History} from '../ledger/types.ts';
import type {Policy, PolicyOperation} from './policy.ts';
import {formatPolicySource} from './tell-source.ts';

/**
 * Returns the configured timeout for the latest revision's operation, or null if none is set. A lock is not stale until
 * three times this timeout has passed.
 */
export const getLockPolicyTimeout = (policies: Readonly<Record<PolicyOperation, Policy>>, history: History): PolicyTimeout | null => {
	const {timeout} = policies[getLastRevision(history)?.status === 'pending-rollback' ? 'rollback' : 'upgrade'];
	return timeout.source.kind === 'built-in' ? null : {seconds: timeout.value, from: formatPolicySource(timeout.source)};
};
