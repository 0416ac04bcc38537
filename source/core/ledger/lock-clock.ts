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
export const getStaleThresholdSeconds = (staleAfter: number, timeout: number = defaultHelmTimeoutSeconds): number => Math.max(staleAfter, 3 * timeout);

/** Takes epoch milliseconds. Returns null if either time is unknown, and never a negative age. */
export const getAgeSeconds = (since: number | null, now: number | null): number | null => since === null || now === null ? null : Math.max(0, Math.floor((now - since) / 1000));

/** Returns null if the age is unknown, or is only a lower bound that is below the threshold. */
export const exceedsStaleThreshold = (since: number | null, {now, nowIsFloor, staleAfter}: LockClock, timeout: number = defaultHelmTimeoutSeconds): boolean | null => {
	const age = getAgeSeconds(since, now);
	if (age === null) {
		return null;
	}

	return age >= getStaleThresholdSeconds(staleAfter, timeout) ? true : (nowIsFloor ? null : false);
};
