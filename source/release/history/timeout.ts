import {formatPolicySource} from '../../config/describe-policy.ts';
import type {Policy, PolicyOperation} from '../../config/policy.ts';
import {helmTimeoutPattern} from '../../helm/options.ts';
import {getLastRevision} from './revisions.ts';
import type {History, Revision} from './types.ts';

/** The time inputs for deciding whether a lock is stale. */
export type LockClock = {
	/** Server time in epoch milliseconds, or null if unknown. */
	readonly now: number | null;
	/** True if `now` is only a lower bound, as when reading from files. */
	readonly nowIsFloor: boolean;
	/** The value of `--stale-after`, in seconds. */
	readonly staleAfter: number;
};

/** Helm's default `--timeout`. It applies to each wait and each hook, not to the whole operation. */
export const defaultHelmTimeoutSeconds = 300;

/** Returns the minimum age of a stale lock: `--stale-after` or three times the timeout, whichever is longer. */
export const getStaleThresholdSeconds = (staleAfter: number, timeout: number = defaultHelmTimeoutSeconds): number =>
	Math.max(staleAfter, 3 * timeout);

/** Takes epoch milliseconds. Returns null if either time is unknown, and never a negative age. */
export const getAgeSeconds = (since: number | null, now: number | null): number | null =>
	since === null || now === null ? null : Math.max(0, Math.floor((now - since) / 1000));

/** Returns null if the age is unknown, or is only a lower bound that is below the threshold. */
export const exceedsStaleThreshold = (
	since: number | null,
	{now, nowIsFloor, staleAfter}: LockClock,
	timeout: number = defaultHelmTimeoutSeconds,
): boolean | null => {
	const age = getAgeSeconds(since, now);
	if (age === null) {
		return null;
	}

	return age >= getStaleThresholdSeconds(staleAfter, timeout) ? true : nowIsFloor ? null : false;
};

const getTimedOutDuration = ({status, description, took}: Revision): number =>
	took !== null && status === 'failed' && description !== null && helmTimeoutPattern.test(description) ? took : 0;

/** A timeout from the config file. `from` describes where it is set. */
export type PolicyTimeout = {readonly seconds: number; readonly from: string};

/**
 * `of` is the timed-out revision and `from` the policy that the estimate is based on. Both are null for Helm's default.
 */
export type EffectiveTimeout = {readonly seconds: number; readonly of: number | null; readonly from: string | null};

/**
 * Estimates the `--timeout` used for operations on a release, which Helm does not record.
 * A revision that timed out ran for at least its timeout, and the same pipeline usually starts the next one. Pipelines
 * may also use the policy's timeout. Returns the longest of these and Helm's five-minute default.
 */
export const estimateEffectiveTimeout = (
	{revisions}: Pick<History, 'revisions'>,
	policy: PolicyTimeout | null = null,
): EffectiveTimeout => {
	const longest = revisions.toSorted((a, b) => getTimedOutDuration(b) - getTimedOutDuration(a))[0];
	const observedSeconds = longest === undefined ? 0 : getTimedOutDuration(longest);
	if (policy !== null && policy.seconds > Math.max(observedSeconds, defaultHelmTimeoutSeconds)) {
		return {seconds: policy.seconds, of: null, from: policy.from};
	}

	return longest === undefined || observedSeconds <= defaultHelmTimeoutSeconds
		? {seconds: defaultHelmTimeoutSeconds, of: null, from: null}
		: {seconds: observedSeconds, of: longest.revision, from: null};
};

/**
 * Returns the configured timeout for the latest revision's operation, or null if none is set. A lock is not stale until
 * three times this timeout has passed.
 */
export const getLockPolicyTimeout = (
	policies: Readonly<Record<PolicyOperation, Policy>>,
	history: History,
): PolicyTimeout | null => {
	const {timeout} = policies[getLastRevision(history)?.status === 'pending-rollback' ? 'rollback' : 'upgrade'];
	return timeout.source.kind === 'built-in'
		? null
		: {seconds: timeout.value, from: formatPolicySource(timeout.source)};
};
