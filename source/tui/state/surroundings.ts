import type {HelmBinary} from '../../core/helm/found.ts';
import type {AppError} from '../../core/problem/problem.ts';
import type {TeamNotes} from '../../core/runbook/team-note.ts';
import type {ClusterLocation} from '../../ports/session.ts';
import type {TerminalSize} from './size.ts';

/** The result of looking for the Helm binary. Both fields are null until the lookup finishes. */
export type HelmState = {readonly found: HelmBinary | null; readonly problem: AppError | null};

/** Settings that stay constant while the UI runs. */
export type UiSettings = {
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly location: ClusterLocation;
	readonly readOnly: boolean;
	/** The number of seconds after which a pending revision is considered stale. */
	readonly staleAfter: number;
	/** The team's notes on runbook rules. */
	readonly notes: TeamNotes;
};

/** Shared data that every screen receives along with its own state. */
export type ScreenContext = UiSettings & {
	readonly size: TerminalSize;
	/** The number of rows available to the screen body. */
	readonly height: number;
	/** The local time in milliseconds since the epoch. */
	readonly now: number;
	readonly helm: HelmState;
};
