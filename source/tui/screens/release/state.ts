import type {ReleaseRow, Revision} from '../../../core/ledger/types.ts';
import {watching} from '../../../core/lock/words.ts';
import type {ToldLine} from '../../../core/print/told.ts';
import type {Act} from '../../../core/report/acts.ts';
import type {DriftText, Opened, PartName, PartText, ReleaseName} from '../../state/effect.ts';
import type {Tab} from '../../state/intent.ts';
import {notLoaded, type Loading} from '../../state/loading.ts';
import type {TextPane} from '../../state/pane-rows.ts';
import {atTop, type ListPosition} from '../../state/scroll.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {emptyPane} from '../../state/text-pane.ts';
import type {Word} from '../../state/word.ts';

/** The state of the Values, Manifest or Hooks tab. `of` identifies the revision and part that were loaded. */
type PartTab = {readonly text: Loading<PartText>; readonly of: string | null; readonly pane: TextPane};

export type ReleaseState = {
	readonly kind: 'release';
	readonly release: ReleaseName;
	/** The row from the release list, which fills the header while the release loads. */
	readonly row: ReleaseRow | null;
	readonly tab: Tab;
	/** The revision to select once the history has loaded. */
	readonly requestedRevision: number | null;
	readonly opened: Loading<Opened>;
	/** The user's confirmation that the Helm client of the pending revision is dead. */
	readonly word: Word | null;
	/** The indexes of the selected finding and line on the Triage tab. A null `line` selects the recommended option. */
	readonly finding: number;
	readonly line: number | null;
	/** The selected revision, which all other tabs display. It defaults to the latest. */
	readonly history: ListPosition;
	/** The revision number marked for comparison, if any. */
	readonly marked: number | null;
	/** Audit entries from the local journal, oldest first. They load when the History tab is first opened. */
	readonly acts: Loading<readonly Act[]>;
	readonly computed: boolean;
	readonly values: PartTab;
	readonly manifest: PartTab;
	readonly hooks: PartTab;
	readonly record: TextPane;
	readonly comparison: DriftTab;
};

/** A line of the Drift or Live tab. `block` is the index of the resource it belongs to, if any. */
export type BlockLine = ToldLine & {readonly block: number | null};

export type ObjectsText = {
	readonly pane: TextPane;
	readonly lines: readonly BlockLine[];
	/** Whether resources are expanded by default. */
	readonly all: boolean;
	/** The addresses of resources that the user expanded or collapsed individually. */
	readonly turned: readonly string[];
};

/** The Drift and Live tabs share one drift check but scroll independently. */
type DriftTab = {
	readonly text: Loading<DriftText>;
	/** Identifies the revision and method of the last request. Null before the first one. */
	readonly of: string | null;
	readonly server: boolean;
	readonly drift: ObjectsText;
	readonly live: ObjectsText;
};

const noPart: PartTab = {text: notLoaded, of: null, pane: emptyPane};

const readable: TextPane = {...emptyPane, wrap: true};

const noObjects: ObjectsText = {
	pane: {...readable, cursor: 0}, lines: [], all: false, turned: [],
};

const noComparison: DriftTab = {
	text: notLoaded, of: null, server: false, drift: noObjects, live: noObjects,
};

export const initialRelease = (release: ReleaseName, row: ReleaseRow | null, tab: Tab): ReleaseState => ({
	kind: 'release', release, row, tab, requestedRevision: null, opened: notLoaded, word: null, finding: 0, line: null, history: atTop, marked: null, acts: notLoaded, computed: false, values: noPart, manifest: noPart, hooks: noPart, record: {...emptyPane, wrap: true}, comparison: noComparison,
});

export type PartTabName = 'values' | 'manifest' | 'hooks';

export type DriftTabName = 'drift' | 'live';

export const isDriftTab = (tab: Tab): tab is DriftTabName => tab === 'drift' || tab === 'live';

export const isPartTab = (tab: Tab): tab is PartTabName => ['values', 'manifest', 'hooks'].includes(tab);

export const partOf = (state: ReleaseState, tab: PartTabName): PartName => tab === 'values' && state.computed ? 'all-values' : tab;

/** Whether a pending release is being watched. The preliminary diagnosis is displayed until the watch ends. */
export const isWatching = ({opened}: Pick<ReleaseState, 'opened'>): boolean => opened.busy && opened.value !== null && opened.progress?.what.startsWith(watching) === true;

/** Returns the revisions, newest first, or an empty list until they have loaded. */
export const revisionsOf = (state: ReleaseState): readonly Revision[] => state.opened.value?.history.revisions ?? [];

export const chosenRevision = (state: ReleaseState): Revision | null => revisionsOf(state)[state.history.cursor] ?? null;

/** The terminal width at which the state diagram fits beside the history. */
export const machineFrom = 150;

/** Excludes the rows of the table header and the summary. */
export const historyRows = ({height}: Surroundings): number => Math.max(height - 6, 1);
