import type {HelmFound} from '../helm/found.ts';
import type {Policy} from './policy.ts';
import {tellSource} from './tell-source.ts';

const atOnce = 'times out immediately on resources and waits indefinitely for hooks';

/**
 * Returns a clause that explains a zero timeout, or null for any other timeout.
 * Helm 3 and Helm 4's `legacy` strategy fail a resource wait immediately but wait indefinitely for hooks. Otherwise
 * Helm 4 uses 30 seconds (verified on 3.22.0 and 4.3.1).
 */
export const zeroTimeout = ({timeout, wait}: Policy, helm: HelmFound | null): string | null => {
	if (timeout.value !== 0) {
		return null;
	}

	const of3 = `Helm 3 ${atOnce}`;
	const of4 = wait.value === 'legacy' ? `Helm 4 with --wait=legacy ${atOnce}` : 'Helm 4 uses 30s instead, for each wait and each hook';
	const words = helm === null ? `${of3}; ${of4}` : (helm.major >= 4 ? of4 : of3);
	return `the timeout is zero (${tellSource(timeout.source)}): ${words}`;
};
