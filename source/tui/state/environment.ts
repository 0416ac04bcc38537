import type {ProtectionConfig} from '../../config/protected.ts';
import type {TeamNotes} from '../../config/types.ts';
import type {HelmBinary} from '../../helm/types.ts';
import type {LockClock} from '../../release/history/timeout.ts';
import type {ClusterLocation} from '../../session/types.ts';
import type {AppError, Result} from '../../shared/result.ts';
import type {KubeContext} from '../../startup/contexts.ts';
import type {ReleaseName} from './effect.ts';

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
export const estimateServerTime = ({time, floor, at}: ServerClock, now: number): number | null =>
	time === null ? null : floor ? time : time + Math.max(now - at, 0);

/** Builds the clock used to detect stale pending revisions. `staleAfter` is in seconds. */
export const toLockClock = (clock: ServerClock, now: number, staleAfter: number): LockClock => ({
	now: estimateServerTime(clock, now),
	nowIsFloor: clock.floor,
	staleAfter,
});

/** Returns null if the timestamp or the server time is unknown. The age is never negative. */
export const getServerAgeSeconds = (timestamp: string | null, clock: ServerClock, now: number): number | null => {
	const from = timestamp === null ? NaN : Date.parse(timestamp);
	const until = estimateServerTime(clock, now);
	return until === null || Number.isNaN(from) ? null : Math.max(0, Math.floor((until - from) / 1000));
};

/** The terminal's size in cells. */
export type TerminalSize = {readonly columns: number; readonly rows: number};

/** Below this size, the UI displays only a request to enlarge the terminal. */
const minTerminalSize: TerminalSize = {columns: 40, rows: 10};

export const isTerminalLargeEnough = ({columns, rows}: TerminalSize): boolean =>
	columns >= minTerminalSize.columns && rows >= minTerminalSize.rows;

/** Whether a detail pane fits beside the main one. */
export const isWideLayout = ({columns}: Pick<TerminalSize, 'columns'>): boolean => columns >= 120;

/** The result of looking for the Helm binary. Both fields are null until the lookup finishes. */
export type HelmState = {readonly found: HelmBinary | null; readonly problem: AppError | null};

/** Settings for one kube context. Only the namespace in `location` can change. */
export type UiSettings = {
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly location: ClusterLocation;
	readonly readOnly: boolean;
	/** The number of seconds after which a pending revision is considered stale. */
	readonly staleAfter: number;
	/** The team's notes on runbook rules. */
	readonly notes: TeamNotes;
	/** Which contexts and namespaces the header marks as production. Absent without a cluster. */
	readonly protection?: ProtectionConfig;
	/** The `--client-dead` reason, the release named on the command line and the local start time. */
	readonly clientDead?: {readonly reason: string; readonly release: ReleaseName | null; readonly at: number};
	/** A screen reader gets no pane that follows the cursor of the list. */
	readonly isScreenReaderEnabled?: boolean;
	/** The contexts to switch to, or why that is not possible. Absent without a cluster. */
	readonly contexts?: Result<readonly KubeContext[]> | undefined;
};

/** Shared data that every screen receives along with its own state. */
export type ScreenContext = UiSettings & {
	readonly size: TerminalSize;
	/** The number of rows available to the screen body. */
	readonly height: number;
	/** The local time in milliseconds since the epoch. */
	readonly now: number;
};
/** Not a valid namespace name. */
export const allNamespaces = '*';

export const namespacePattern = /^[\da-z](?:[\da-z-]{0,61}[\da-z])?$/u;
