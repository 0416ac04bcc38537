import type {ReleaseRow, Revision} from '../../../release/history/types.ts';
import type {Finding, LogFacts, Triage} from '../../../triage/types.ts';
import type {ChangesByRevision} from '../../state/diagnosis.ts';
import type {DiffText, LoadedRelease, ReleaseName} from '../../state/effect.ts';
import {estimateServerTime} from '../../state/environment.ts';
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
	/** A key that was pressed before the release had loaded. */
	readonly queued: 'rollback' | 'diff' | null;
	readonly opened: LoadState<LoadedRelease>;
	/** The release changed during a read. Restarting that read could keep it from finishing during a rollout. */
	readonly isOutdated: boolean;
	/** The user's confirmation that the Helm client of the pending revision is dead. */
	readonly clientDeadOverride: LockOverride | null;
	/** The index of the finding and the id of the line on the Triage tab. Each is null until the user chooses one. */
	readonly finding: number | null;
	readonly line: string | null;
	/** The selected revision, which all other tabs display. It defaults to the latest. */
	readonly history: Pick<ListPosition, 'cursor'>;
	/** The revision number marked for comparison, if any. */
	readonly marked: number | null;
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
	queued: null,
	opened: notLoaded,
	isOutdated: false,
	clientDeadOverride: null,
	finding: null,
	line: null,
	history: initialListPosition,
	marked: null,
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
	state.opened.value?.triage.findings[state.finding ?? 0] ?? null;

/** The revision that a Helm client may still be working on. */
export function getLockedRevision(state: ReleaseState): number | null {
	const [latest] = getLoadedRevisions(state);
	return state.opened.value?.triage.lock?.revision ?? (latest?.status === 'uninstalling' ? latest.revision : null);
}

/** Returns the diagnosis with the clock of its evidence advanced to the local time `now`, so that its ages run. */
export function getCurrentTriage({opened: {value, at}}: ReleaseState, now: number): Triage | null {
	if (value === null) {
		return null;
	}

	const {triage, serverTimeIsFloor: floor} = value;
	const time = estimateServerTime({time: triage.evidence.now, floor, at: at ?? now}, now);
	return {...triage, evidence: {...triage.evidence, now: time}};
}
