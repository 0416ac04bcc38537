import {helmTimeoutPattern} from '../ledger/effective-timeout.ts';
import {formatGoDuration} from '../text/go-duration.ts';
import type {Policy} from './policy.ts';
import {formatPolicySource} from './tell-source.ts';

/** Matches a `net/http` request timeout, which is unrelated to Helm's `--timeout`. */
const httpTimeoutPattern = /client\.timeout/iv;

/** Names the responsible setting if Helm's output shows that a wait or hook timed out. Otherwise returns null. */
export const describeExpiredTimeout = ({timeout}: Pick<Policy, 'timeout'>, helmOutput: string): string | null => {
	if (!helmTimeoutPattern.test(helmOutput) || httpTimeoutPattern.test(helmOutput)) {
		return null;
	}

	const {value, source} = timeout;
	const setting = source.kind === 'built-in' ? `The default timeout of ${formatGoDuration(value)}` : `The timeout of ${formatGoDuration(value)} from ${formatPolicySource(source)}`;
	return `${setting} expired; it applies to each wait and each hook.`;
};
