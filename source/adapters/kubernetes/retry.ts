import {fileErrorCode} from '../../core/problem/file-error.ts';
import type {Exchanged} from './exchange.ts';

/** Client-go's limit, for `Retry-After` and reset connections. */
const maxRetries = 10;
const maxRetriesWithoutRetryAfter = 3;
const resetDelayMs = 250;

// The server's word is followed up to here; a person is waiting.
const longestWait = 10_000;

/**
Milliseconds to wait before sending a reading request again; null when it should not be.

429, 502, 503 and 504 are, and any 5xx with `Retry-After`, as client-go does. A connection that had served before and was cut meanwhile (the server closes idle ones) is opened anew at once; a new one that is reset, after a pause.
*/
export const retryDelay = (outcome: Exchanged, attempt: number): number | null => {
	if (attempt > maxRetries) {
		return null;
	}

	if (!outcome.ok) {
		if (outcome.why !== 'network') {
			return null;
		}

		const isReset = ['ECONNRESET', 'EPIPE'].includes(fileErrorCode(outcome.error) ?? '');
		return outcome.reused ? 0 : (isReset ? resetDelayMs : null);
	}

	const named = outcome.headers['retry-after'];
	const seconds = named !== undefined && /^\d{1,6}$/v.test(named) ? Number(named) : null;
	const busy = seconds === null
		? [429, 502, 503, 504].includes(outcome.status) && attempt <= maxRetriesWithoutRetryAfter
		: outcome.status === 429 || outcome.status >= 500;
	return busy ? Math.min(seconds === null ? 250 * (2 ** (attempt - 1)) : seconds * 1000, longestWait) : null;
};

/** Milliseconds to wait before sending a write again; null when it should not be. 429 alone says that the server has not looked at it; what became of one that ended in any other way must be found out by reading. */
export const writeDelay = (outcome: Exchanged, attempt: number): number | null => outcome.ok && outcome.status === 429 ? retryDelay(outcome, attempt) : null;
