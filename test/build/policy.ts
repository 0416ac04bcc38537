/** A rollback's policy where no config file says anything. */
import {resolvePolicy} from '../../source/core/policy/policy-for.ts';
import type {Policy, PolicyFlags} from '../../source/core/policy/policy.ts';
import {emptyReleasePolicies} from '../../source/core/policy/types.ts';

export const policyOf = (flags: PolicyFlags): Policy => resolvePolicy('rollback', {
	context: 'kind', namespace: 'shop', name: 'web', isOwned: false,
}, emptyReleasePolicies, flags);
