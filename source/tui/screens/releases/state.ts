import type {ListStatusUpdate} from '../../../health/releases/list-status.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {getRecordCacheKey} from '../../../kubernetes/object-metadata.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import type {ReleaseSummary} from '../../../release/history/types.ts';
import type {ListedReleases} from '../../../session/list-releases.ts';
import {getWorstStatus, type WatchStatus} from '../../../session/reflector.ts';
import type {AppError, Result} from '../../../shared/result.ts';
import type {Diagnosis} from '../../state/diagnosis.ts';
import type {LoadedRelease, ReleaseName} from '../../state/effect.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import type {ScreenUpdate} from '../../state/screen.ts';
import {initialListPosition, type ListPosition} from '../../state/scroll.ts';
import {getListLayout, type Viewport} from './layout.ts';

/** The first sort order is the default. */
export const releaseSortOrders = ['worst first', 'newest first', 'by name'] as const;

/** Scrolling past a release makes no requests. */
export const debounceMs = 150;

type ReleaseSortOrder = (typeof releaseSortOrders)[number];

/** `version` is that of the row when it was triaged. */
export type DiagnosisEntry = {readonly version: string; readonly at: number; readonly result: Result<Diagnosis>};

type Preview = {readonly entry: DiagnosisEntry; readonly release: LoadedRelease};

export type ReleasesState = {
	readonly kind: 'releases';
	readonly releases: LoadState<ListedReleases>;
	readonly recordWatch: WatchStatus;
	readonly health: LoadState<ListStatusUpdate>;
	readonly gitOpsError?: AppError | undefined;
	/** The keys of records that are loading, and of those that failed to load. Neither is requested again. */
	readonly asked: ReadonlySet<string>;
	readonly refused: ReadonlySet<string>;
	/** All rows in sort order. Rows built from labels are replaced as their records are decoded. */
	readonly sorted: readonly RowWithHealth[];
	/**
	 * The cache key for the summary counts. The object is replaced when rows are added, removed, reordered or change
	 * status.
	 */
	readonly order: object;
	/** The rows that match the filter. */
	readonly rows: readonly RowWithHealth[];
	readonly filter: string;
	readonly sort: ReleaseSortOrder;
	readonly position: ListPosition;
	/** Until the user chooses a release, the cursor stays on the first row, whichever release that is. */
	readonly hasSelection: boolean;
	/** The releases marked for a group action, in the order they were marked. */
	readonly marked: ReadonlyMap<string, ReleaseName>;
	readonly diagnoses: ReadonlyMap<string, DiagnosisEntry>;
	/** The complete diagnoses of the releases that were selected last. */
	readonly previews: readonly Preview[];
	/** The diff key was pressed before the selected release had been read. */
	readonly isDiffQueued: boolean;
	/** When the user last pressed a key in the list. */
	readonly usedAt: number;
	/** The release being triaged. `awaited` means that the preview is waiting for it. */
	readonly triaging: {
		readonly key: string;
		readonly version: string;
		readonly priority: 'awaited' | 'background' | 'recheck';
	} | null;
	/** When the request budget allows the next background triage. */
	readonly nextTriageAt: number;
	/** Whether the first listing has completed, so that a single release is opened automatically only once. */
	readonly landed: boolean;
};

export type ListUpdate = ScreenUpdate<ReleasesState>;

export const initialReleases: ReleasesState = {
	kind: 'releases',
	releases: notLoaded,
	recordWatch: {kind: 'connecting'},
	health: notLoaded,
	asked: new Set(),
	refused: new Set(),
	sorted: [],
	order: {},
	rows: [],
	filter: '',
	sort: 'worst first',
	position: initialListPosition,
	hasSelection: false,
	marked: new Map(),
	diagnoses: new Map(),
	previews: [],
	isDiffQueued: false,
	usedAt: 0,
	triaging: null,
	nextTriageAt: 0,
	landed: false,
};

export const getWatchStatus = ({recordWatch, health}: ReleasesState): WatchStatus =>
	getWorstStatus([recordWatch, health.value?.status ?? {kind: 'connecting'}]);

/** Returns a key that changes whenever the latest release record changes. */
export const getLatestRecordKey = (row: ReleaseSummary): string =>
	row.newest === null ? '' : getRecordCacheKey(row.newest.object);

/** Changes when a diagnosis no longer applies, but not with every restart of a failing pod. */
export const getRowVersion = (row: RowWithHealth): string =>
	[
		getLatestRecordKey(row),
		row.health.status,
		row.health.ready,
		row.gitOpsProblem,
		row.helmRelease?.state ?? row.application?.status?.version,
	].join(' ');

export function findDiagnosis({diagnoses}: ReleasesState, row: RowWithHealth): DiagnosisEntry | undefined {
	const entry = diagnoses.get(getReleaseRowKey(row));
	return entry !== undefined && entry.version === getRowVersion(row) ? entry : undefined;
}

/** A preview lasts as long as the diagnosis that came with it. */
export function findPreview(state: ReleasesState, row: RowWithHealth): Preview | undefined {
	const entry = findDiagnosis(state, row);
	return state.previews.find(preview => preview.entry === entry);
}

/** Returns at most two lines of warnings about data that could not be read. */
export const getListWarnings = (state: ReleasesState): readonly string[] => {
	const {releases, health} = state;
	const status = getWatchStatus(state);
	const healthError = health.problem ?? health.value?.index.readErrors[0] ?? state.gitOpsError;
	const connectionWarning =
		releases.problem === null
			? status.kind === 'offline'
				? `Reconnecting: ${status.problem.message}`
				: null
			: `Refresh failed: ${releases.problem.message}`;
	const listing = releases.value?.listing ?? null;
	const fallbackNamespace = listing?.narrowedTo ?? null;
	const warnings = [
		...(connectionWarning === null || releases.value === null ? [] : [connectionWarning]),
		...(listing === null ? [] : listing.readErrors.map(({message}) => message)),
		...(fallbackNamespace === null
			? []
			: [`Showing only namespace ${fallbackNamespace}: no permission to list all namespaces.`]),
		...(healthError === undefined ? [] : [`Health is incomplete: ${healthError.message}`]),
		...(listing?.notes ?? []),
	];
	return warnings.length > 2
		? [warnings[0]!, `${warnings.length - 1} more warnings; \`helm-triage list\` prints them.`]
		: warnings;
};

/** Counts the summary line, the warnings and the column headings. */
const getListHeaderHeight = (state: ReleasesState): number => 2 + getListWarnings(state).length;

export const getReleaseListHeight = (state: ReleasesState, viewport: Viewport): number =>
	Math.max(getListLayout(viewport).list.rows - getListHeaderHeight(state), 1);
