import type {HelmBinary} from '../helm/found.ts';
import type {Policy} from './policy.ts';
import {formatPolicySource} from './tell-source.ts';

const legacyZeroTimeoutBehavior = 'times out immediately on resources and waits indefinitely for hooks';

/**
 * Returns a clause that explains a zero timeout, or null for any other timeout.
 * Helm 3 and Helm 4's `legacy` strategy fail a resource wait immediately but wait indefinitely for hooks. Otherwise
 * Helm 4 uses 30 seconds (verified on 3.22.0 and 4.3.1).
 */
export const describeZeroTimeout = ({timeout, wait}: Policy, helm: HelmBinary | null): string | null => {
	if (timeout.value !== 0) {
		return null;
	}

	const helm3Behavior = `Helm 3 ${legacyZeroTimeoutBehavior}`;
	const helm4Behavior = wait.value === 'legacy' ? `Helm 4 with --wait=legacy ${legacyZeroTimeoutBehavior}` : 'Helm 4 uses 30s instead, for each wait and each hook';
	const behavior = helm === null ? `${helm3Behavior}; ${helm4Behavior}` : (helm.major >= 4 ? helm4Behavior : helm3Behavior);
	return `the timeout is zero (${formatPolicySource(timeout.source)}): ${behavior}`;
};
