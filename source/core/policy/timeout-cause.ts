import {ranOut} from '../ledger/effective-timeout.ts';
import {goDuration} from '../text/go-duration.ts';
import type {Policy} from './policy.ts';
import {tellSource} from './tell-source.ts';

/** Matches a `net/http` request timeout, which is unrelated to Helm's `--timeout`. */
const ofRequest = /client\.timeout/iv;

/** Names the responsible setting if Helm's output shows that a wait or hook timed out. Otherwise returns null. */
export const timeoutCause = ({timeout}: Pick<Policy, 'timeout'>, printed: string): string | null => {
	if (!ranOut.test(printed) || ofRequest.test(printed)) {
		return null;
	}

	const {value, source} = timeout;
	const setting = source.kind === 'built-in' ? `The default timeout of ${goDuration(value)}` : `The timeout of ${goDuration(value)} from ${tellSource(source)}`;
	return `${setting} expired; it applies to each wait and each hook.`;
};
