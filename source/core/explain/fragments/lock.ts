import type {Fragment} from '../types.ts';
import {depths, fragment} from './fragment.ts';

/**
 * Causes of a lock other than an interrupted upgrade. Helm's error gives neither the age of the lock nor the pending
 * operation.
 */
const otherLocks = ['operation-in-progress', 'first-install-stuck', 'pending-rollback', 'final-write-lost'] as const;

/**
 * Errors about pending operations and missing revisions (`pkg/action/{upgrade,install,rollback}.go` in Helm 3 and 4).
 */
export const lockFragments: readonly Fragment[] = [
	fragment('stale-upgrade-lock', depths.schema, ['another operation (install/upgrade/rollback) is in progress'], {confidence: 'cannot-tell', alternatives: otherLocks}),
	// The status of the latest revision, as printed by `helm history` and `helm status`.
	fragment('stale-upgrade-lock', depths.ledger, ['status: pending-upgrade'], {confidence: 'cannot-tell', alternatives: otherLocks.filter(row => row === 'operation-in-progress' || row === 'final-write-lost')}),
	fragment('first-install-stuck', depths.ledger, ['status: pending-install'], {confidence: 'cannot-tell', alternatives: ['operation-in-progress']}),
	fragment('pending-rollback', depths.ledger, ['status: pending-rollback'], {confidence: 'cannot-tell', alternatives: ['operation-in-progress']}),
	fragment('uninstall-stuck', depths.ledger, ['status: uninstalling'], {confidence: 'likely', alternatives: ['operation-in-progress']}),
	fragment('no-deployed-release', depths.schema, ['has no deployed releases'], {alternatives: ['uninstall-stuck', 'ledger-mismatch']}),
	fragment('no-deployed-release', depths.wait, ['unable to find a previously successful release when attempting to rollback'], {confidence: 'likely', alternatives: ['first-install-stuck']}),
	fragment('name-in-use', depths.schema, ['a name that is still in use'], {needs: /use\s+a\s+name/v, alternatives: ['first-install-stuck', 'uninstalled-kept']}),
	fragment('wrong-rollback-target', depths.ledger, ['release has no'], {needs: /\brelease\s+has\s+no\s+\d{1,9}\s+version/v}),
	fragment('wrong-rollback-target', depths.ledger, ['invalid release revision'], {confidence: 'likely'}),
	fragment('history-hole', depths.ledger, ['release: not found'], {confidence: 'likely', needs: /(?:^|[\s:])release:\s+not\s+found/v, alternatives: ['no-deployed-release', 'wrong-rollback-target']}),
];
