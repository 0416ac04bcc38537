import type {AuditEntry} from '../../../audit/entries.ts';
import type {ReleaseRow, Revision} from '../../../release/history/types.ts';
import type {Finding, LogFacts} from '../../../triage/types.ts';
import type {ChangesByRevision} from '../../state/diagnosis.ts';
import type {DiffText, LoadedRelease, ReleaseName} from '../../state/effect.ts';
import type {LockOverride, ReleaseTab} from '../../state/intent.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import {initialListPosition, type ListPosition} from '../../state/scroll.ts';
import {emptyDriftState, type DriftState} from './drift-state.ts';
import {initialLiveState, type LiveState} from './live/state.ts';
import {initialRecordState, type RecordSource, type RecordState} from './record/state.ts';

export type ReleaseState = {
	readonly kind: 'release';
	readonly release: ReleaseName;
	/** The row from the release list, which fills the header while the release loads. */
	readonly row: ReleaseRow | null;
	readonly tab: ReleaseTab;
	/** The errors that the user pasted, as further evidence. */
	readonly log: LogFacts | null;
	/** The revision to select once the history has loaded. */
	readonly requestedRevision: number | null;
	/** The rollback key was pressed before the release had loaded. */
	readonly isRollbackQueued: boolean;
	readonly opened: LoadState<LoadedRelease>;
	/** The release changed during a read. Restarting that read could keep it from finishing during a rollout. */
	readonly isOutdated: boolean;
	/** The user's confirmation that the Helm client of the pending revision is dead. */
	readonly clientDeadOverride: LockOverride | null;
	/** The indexes of the selected finding and line on the Triage tab. A null `line` selects the recommended option. */
	readonly finding: number;
	readonly line: number | null;
	/** The selected revision, which all other tabs display. It defaults to the latest. */
	readonly history: Pick<ListPosition, 'cursor'>;
	/** The revision number marked for comparison, if any. */
	readonly marked: number | null;
	/** Audit entries from the local journal, oldest first. They load when the History tab is first opened. */
	readonly acts: LoadState<readonly AuditEntry[]>;
	/** What each revision changed, and the records that were compared. */
	readonly changes: LoadState<ChangesByRevision>;
	readonly changesOf: string | null;
	/** The diff that follows the cursor on the History tab. `key` names its two revisions. */
	readonly diff: {readonly key: string; readonly text: LoadState<DiffText>};
	readonly live: LiveState;
	readonly comparison: DriftState;
	readonly record: RecordState;
};

export const createReleaseState = (release: ReleaseName, row: ReleaseRow | null, tab: ReleaseTab): ReleaseState => ({
	kind: 'release',
	release,
	row,
	tab,
	log: null,
	requestedRevision: null,
	isRollbackQueued: false,
	opened: notLoaded,
	isOutdated: false,
	clientDeadOverride: null,
	finding: 0,
	line: null,
	history: initialListPosition,
	marked: null,
	acts: notLoaded,
	changes: notLoaded,
	changesOf: null,
	diff: {key: '', text: notLoaded},
	live: initialLiveState,
	comparison: emptyDriftState,
	record: initialRecordState,
});

/** Whether a pending release is being watched. The preliminary diagnosis is displayed until the watch ends. */
export const isWatchingLock = ({opened}: Pick<ReleaseState, 'opened'>): boolean =>
	opened.busy && opened.value !== null && opened.progress?.isSkippable === true;

/** Returns the revisions, newest first, or an empty list until they have loaded. */
export const getLoadedRevisions = (state: ReleaseState): readonly Revision[] =>
	state.opened.value?.history.revisions ?? [];

export const getSelectedRevision = (state: ReleaseState): Revision | null =>
	getLoadedRevisions(state)[state.history.cursor] ?? null;

/** Returns the number of the selected revision, or null if that is the latest. */
export const getOlderSelection = (state: ReleaseState): number | null =>
	state.history.cursor === 0 ? null : (getSelectedRevision(state)?.revision ?? null);

export const getRecordSource = (state: ReleaseState): RecordSource | null => {
	const revision = getSelectedRevision(state);
	return revision && {history: state.opened.value!.history, revision, isPasted: false};
};

export const getSelectedFinding = (state: ReleaseState): Finding | null =>
	state.opened.value?.triage.findings[state.finding] ?? null;
