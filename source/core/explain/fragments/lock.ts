import type {ErrorSignature} from '../types.ts';
import {errorDepths, defineErrorSignature} from './fragment.ts';

/**
 * Causes of a lock other than an interrupted upgrade. Helm's error gives neither the age of the lock nor the pending
 * operation.
 */
const alternativeLockRules = ['operation-in-progress', 'first-install-stuck', 'pending-rollback', 'final-write-lost'] as const;

/**
 * Errors about pending operations and missing revisions (`pkg/action/{upgrade,install,rollback}.go` in Helm 3 and 4).
 */
export const lockErrorSignatures: readonly ErrorSignature[] = [
	defineErrorSignature('stale-upgrade-lock', errorDepths.schema, ['another operation (install/upgrade/rollback) is in progress'], {confidence: 'cannot-tell', alternatives: alternativeLockRules}),
	// The status of the latest revision, as printed by `helm history` and `helm status`.
	defineErrorSignature('stale-upgrade-lock', errorDepths.ledger, ['status: pending-upgrade'], {confidence: 'cannot-tell', alternatives: alternativeLockRules.filter(rule => rule === 'operation-in-progress' || rule === 'final-write-lost')}),
	defineErrorSignature('first-install-stuck', errorDepths.ledger, ['status: pending-install'], {confidence: 'cannot-tell', alternatives: ['operation-in-progress']}),
	defineErrorSignature('pending-rollback', errorDepths.ledger, ['status: pending-rollback'], {confidence: 'cannot-tell', alternatives: ['operation-in-progress']}),
	defineErrorSignature('uninstall-stuck', errorDepths.ledger, ['status: uninstalling'], {confidence: 'likely', alternatives: ['operation-in-progress']}),
	defineErrorSignature('no-deployed-release', errorDepths.schema, ['has no deployed releases'], {alternatives: ['uninstall-stuck', 'ledger-mismatch']}),
	defineErrorSignature('no-deployed-release', errorDepths.wait, ['unable to find a previously successful release when attempting to rollback'], {confidence: 'likely', alternatives: ['first-install-stuck']}),
	defineErrorSignature('name-in-use', errorDepths.schema, ['a name that is still in use'], {needs: /use\s+a\s+name/v, alternatives: ['first-install-stuck', 'uninstalled-kept']}),
	defineErrorSignature('wrong-rollback-target', errorDepths.ledger, ['release has no'], {needs: /\brelease\s+has\s+no\s+\d{1,9}\s+version/v}),
	defineErrorSignature('wrong-rollback-target', errorDepths.ledger, ['invalid release revision'], {confidence: 'likely'}),
	defineErrorSignature('history-hole', errorDepths.ledger, ['release: not found'], {confidence: 'likely', needs: /(?:^|[\s:])release:\s+not\s+found/v, alternatives: ['no-deployed-release', 'wrong-rollback-target']}),
];
