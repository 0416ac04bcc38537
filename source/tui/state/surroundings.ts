import type {HelmFound} from '../../core/helm/found.ts';
import type {Problem} from '../../core/problem/problem.ts';
import type {TeamNotes} from '../../core/runbook/team-note.ts';
import type {Place} from '../../ports/session.ts';
import type {Size} from './size.ts';

/** The result of looking for the Helm binary. Both fields are null until the lookup finishes. */
export type HelmState = {readonly found: HelmFound | null; readonly problem: Problem | null};

/** Settings that stay constant while the UI runs. */
export type Ground = {
	readonly world: 'cluster' | 'folder' | 'demo';
	readonly place: Place;
	readonly readOnly: boolean;
	/** The number of seconds after which a pending revision is considered stale. */
	readonly staleAfter: number;
	/** The team's notes on runbook rules. */
	readonly notes: TeamNotes;
};

/** Shared data that every screen receives along with its own state. */
export type Surroundings = Ground & {
	readonly size: Size;
	/** The number of rows available to the screen body. */
	readonly height: number;
	/** The local time in milliseconds since the epoch. */
	readonly now: number;
	readonly helm: HelmState;
};
