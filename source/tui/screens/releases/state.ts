import {getRecordCacheKey} from '../../../kubernetes/object-metadata.ts';
import {
	getReleaseSearchText,
	getReleaseUrgency,
	sortByUrgency,
	splitFilterTerms,
} from '../../../release/history/summaries.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseRow} from '../../../release/history/types.ts';
import type {LoadedRelease, LoadedReleaseList, ReleaseName} from '../../state/effect.ts';
import type {TerminalSize} from '../../state/environment.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import {initialListPosition, type ListPosition} from '../../state/scroll.ts';

/** The first sort order is the default. */
export const releaseSortOrders = ['worst first', 'newest first', 'by name'] as const;

type ReleaseSortOrder = (typeof releaseSortOrders)[number];

export type ReleasesState = {
	readonly kind: 'releases';
	readonly releases: LoadState<LoadedReleaseList>;
	/** Rows whose records are loading, and the keys of those that failed to load. Neither is requested again. */
	readonly asked: ReadonlyMap<string, ReleaseRow>;
	readonly refused: ReadonlySet<string>;
	/** All rows in sort order. Rows built from labels are replaced as their records are decoded. */
	readonly sorted: readonly ReleaseRow[];
	/**
	 * The cache key for the summary counts. The object is replaced when rows are added, removed, reordered or change
	 * status.
	 */
	readonly order: {readonly sort: ReleaseSortOrder; readonly filter: string};
	/** The rows that match the filter. */
	readonly rows: readonly ReleaseRow[];
	readonly filter: string;
	readonly sort: ReleaseSortOrder;
	readonly position: ListPosition;
	/** The releases marked for a group action, in the order they were marked. */
	readonly marked: ReadonlyMap<string, ReleaseName>;
	/** The diagnosis of the selected release, loaded only if the preview pane fits. */
	readonly preview: {readonly key: string; readonly opened: LoadState<LoadedRelease>} | null;
	/** Whether the first listing has completed, so that a single release is opened automatically only once. */
	readonly landed: boolean;
};

export const initialReleases: ReleasesState = {
	kind: 'releases',
	releases: notLoaded,
	asked: new Map(),
	refused: new Set(),
	sorted: [],
	order: {sort: 'worst first', filter: ''},
	rows: [],
	filter: '',
	sort: 'worst first',
	position: initialListPosition,
	marked: new Map(),
	preview: null,
	landed: false,
};

/** Identifies a release across refreshes and re-sorting. */
export const getReleaseRowKey = ({namespace, name, driver}: ReleaseRow): string =>
	`${driver}/${namespace ?? ''}/${name}`;

/** Returns a key that changes whenever the latest release record changes. */
export const getLatestRecordKey = (row: ReleaseRow): string => getRecordCacheKey(row.newest.object);

const minColumnsForPreview = 140;

export const canShowPreview = ({columns}: TerminalSize): boolean => columns >= minColumnsForPreview;

/** Returns at most two lines of warnings about data that could not be read. */
export const getListWarnings = ({releases}: ReleasesState): readonly string[] => {
	const listing = releases.value?.listing ?? null;
	const fallbackNamespace = listing?.narrowedTo ?? null;
	const warnings = [
		...(releases.problem !== null && releases.value !== null
			? [`Refresh failed: ${releases.problem.message}`]
			: []),
		...(listing === null ? [] : listing.readErrors.map(({message}) => message)),
		...(fallbackNamespace === null
			? []
			: [`Showing only namespace ${fallbackNamespace}: no permission to list all namespaces.`]),
		...(listing?.notes ?? []),
	];
	return warnings.length > 2
		? [warnings[0]!, `${warnings.length - 1} more warnings; \`helm-triage list\` prints them.`]
		: warnings;
};

/** Counts the summary line, the warnings and the column headings. */
const getListHeaderHeight = (state: ReleasesState): number => 2 + getListWarnings(state).length;

export const getReleaseListHeight = (state: ReleasesState, height: number): number =>
	Math.max(height - getListHeaderHeight(state), 1);

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

const compareRowsByName = (a: ReleaseRow, b: ReleaseRow): number =>
	compareText(`${a.namespace ?? ''}/${a.name}`, `${b.namespace ?? ''}/${b.name}`);

const compareRowsByAge = (a: ReleaseRow, b: ReleaseRow): number => {
	const difference = compareText(b.updated ?? b.created ?? '', a.updated ?? a.created ?? '');
	return difference === 0 ? compareRowsByName(a, b) : difference;
};

export const sortReleaseRows = (
	rows: readonly ReleaseRow[],
	sort: ReleaseSortOrder,
	clock: LockClock,
): readonly ReleaseRow[] => {
	switch (sort) {
		case 'worst first': {
			return sortByUrgency(rows, clock);
		}

		case 'newest first': {
			return rows.toSorted(compareRowsByAge);
		}

		case 'by name': {
			return rows.toSorted(compareRowsByName);
		}
	}
};

/** Avoids re-sorting thousands of rows when a decoded record only confirms its labels. */
export const affectsSortOrder = (
	before: ReleaseRow,
	after: ReleaseRow,
	sort: ReleaseSortOrder,
	clock: LockClock,
): boolean => {
	switch (sort) {
		case 'worst first': {
			return (
				before.status !== after.status || getReleaseUrgency(before, clock) !== getReleaseUrgency(after, clock)
			);
		}

		case 'newest first': {
			return before.updated !== after.updated || before.created !== after.created;
		}

		case 'by name': {
			return false;
		}
	}
};

/** Caches the searchable text of each row, because the filter runs on every key press. */
const searchTextCache = new WeakMap<ReleaseRow, string>();

const getSearchText = (row: ReleaseRow): string => {
	const cached = searchTextCache.get(row);
	if (cached !== undefined) {
		return cached;
	}

	const text = getReleaseSearchText(row);
	searchTextCache.set(row, text);
	return text;
};

export const filterReleaseRows = (rows: readonly ReleaseRow[], filter: string): readonly ReleaseRow[] => {
	const query = filter.trim();
	if (query === '') {
		return rows;
	}

	const terms = splitFilterTerms(query);
	return rows.filter(row => {
		const text = getSearchText(row);
		return terms.every(term => text.includes(term));
	});
};
