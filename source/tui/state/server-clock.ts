import type {LockClock} from '../../core/ledger/lock-clock.ts';

/**
 * The API server's time from its last response. Ages use this clock because the local one may be wrong. `floor` marks
 * the time as a lower bound, such as the newest timestamp in local files.
 */
export type ServerClock = {
	/** Milliseconds since the epoch, or null if unknown. */
	readonly time: number | null;
	readonly floor: boolean;
	/** The local time at which the response arrived. */
	readonly at: number;
};

/** Adds the locally elapsed time to the last server time. A lower bound does not advance. */
export const estimateServerTime = ({time, floor, at}: ServerClock, now: number): number | null => time === null ? null : (floor ? time : time + Math.max(now - at, 0));

/** Builds the clock used to detect stale pending revisions. `staleAfter` is in seconds. */
export const toLockClock = (clock: ServerClock, now: number, staleAfter: number): LockClock => ({now: estimateServerTime(clock, now), nowIsFloor: clock.floor, staleAfter});

/** Returns null if the timestamp or the server time is unknown. The age is never negative. */
export const getServerAgeSeconds = (timestamp: string | null, clock: ServerClock, now: number): number | null => {
	const from = timestamp === null ? NaN : Date.parse(timestamp);
	const until = estimateServerTime(clock, now);
	return until === null || Number.isNaN(from) ? null : Math.max(0, Math.floor((until - from) / 1000));
};
