import {getFileErrorCode} from '../../core/problem/file-error.ts';
import type {HttpResult} from './exchange.ts';

/** Client-go's limit, for `Retry-After` and reset connections. */
const maxRetries = 10;
const maxRetriesWithoutRetryAfter = 3;
const resetDelayMs = 250;

// Caps `Retry-After`, because a user is waiting.
const maxRetryDelayMs = 10_000;

/**
 * Returns the delay before retrying a read, or null if it should not be retried.
 *
 * Retries 429, 502, 503 and 504, and like client-go any 5xx with `Retry-After`. A failure on a reused connection is
 * retried immediately, because servers close idle ones. A reset on a new connection is retried after a pause.
 */
export const getReadRetryDelayMs = (outcome: HttpResult, attempt: number): number | null => {
	if (attempt > maxRetries) {
		return null;
	}

	if (!outcome.ok) {
		if (outcome.why !== 'network') {
			return null;
		}

		const isReset = ['ECONNRESET', 'EPIPE'].includes(getFileErrorCode(outcome.error) ?? '');
		return outcome.reused ? 0 : (isReset ? resetDelayMs : null);
	}

	const retryAfter = outcome.headers['retry-after'];
	const seconds = retryAfter !== undefined && /^\d{1,6}$/v.test(retryAfter) ? Number(retryAfter) : null;
	const isRetryable = seconds === null
		? [429, 502, 503, 504].includes(outcome.status) && attempt <= maxRetriesWithoutRetryAfter
		: outcome.status === 429 || outcome.status >= 500;
	return isRetryable ? Math.min(seconds === null ? 250 * (2 ** (attempt - 1)) : seconds * 1000, maxRetryDelayMs) : null;
};

/**
 * Returns the delay before retrying a write, or null if it should not be retried. Only a 429 guarantees that the server
 * did not process it; other failures require rereading the resource.
 */
export const getWriteRetryDelayMs = (outcome: HttpResult, attempt: number): number | null => outcome.ok && outcome.status === 429 ? getReadRetryDelayMs(outcome, attempt) : null;
