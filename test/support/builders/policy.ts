/** Resolves a rollback policy from flags, without a config file. */
import {emptyReleasePolicies, type Policy, type PolicyFlags} from '../../../source/config/policy.ts';
import {resolvePolicy} from '../../../source/config/resolve-policy.ts';

export const buildRollbackPolicy = (flags: PolicyFlags): Policy =>
	resolvePolicy(
		'rollback',
		{context: 'kind', namespace: 'shop', name: 'web', isOwned: false},
		emptyReleasePolicies,
		flags,
	);
