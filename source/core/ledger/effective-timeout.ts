import {defaultHelmTimeoutSeconds} from './lock-clock.ts';
import type {History, Revision} from './types.ts';

/** Matches Helm's error when a wait or hook times out (`pkg/kube`; verified on 3.22.0 and 4.3.1). */
export const helmTimeoutPattern = /timed out waiting for the condition|context deadline exceeded/v;

const getTimedOutDuration = ({status, description, took}: Revision): number => took !== null && status === 'failed' && description !== null && helmTimeoutPattern.test(description) ? took : 0;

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
export const estimateEffectiveTimeout = ({revisions}: Pick<History, 'revisions'>, policy: PolicyTimeout | null = null): EffectiveTimeout => {
	const longest = revisions.toSorted((a, b) => getTimedOutDuration(b) - getTimedOutDuration(a))[0];
	const observedSeconds = longest === undefined ? 0 : getTimedOutDuration(longest);
	if (policy !== null && policy.seconds > Math.max(observedSeconds, defaultHelmTimeoutSeconds)) {
		return {seconds: policy.seconds, of: null, from: policy.from};
	}

	return longest === undefined || observedSeconds <= defaultHelmTimeoutSeconds ? {seconds: defaultHelmTimeoutSeconds, of: null, from: null} : {seconds: observedSeconds, of: longest.revision, from: null};
};
