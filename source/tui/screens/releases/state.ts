import {filterText, filterWords} from '../../../core/ledger/group-releases.ts';
import type {LockClock} from '../../../core/ledger/lock-clock.ts';
import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {urgencyOf, worstFirst} from '../../../core/ledger/urgency.ts';
import {stateKey} from '../../../core/object/stored-object.ts';
import type {Opened, ReleaseName, Releases} from '../../state/effect.ts';
import {notLoaded, type Loading} from '../../state/loading.ts';
import {atTop, type ListPosition} from '../../state/scroll.ts';
import type {Size} from '../../state/size.ts';

/** The first sort order is the default. */
export const sorts = ['worst first', 'newest first', 'by name'] as const;

type Sort = typeof sorts[number];

export type ReleasesState = {
	readonly kind: 'releases';
	readonly releases: Loading<Releases>;
	/** Rows whose records are loading, and the keys of those that failed to load. Neither is requested again. */
	readonly asked: ReadonlyMap<string, ReleaseRow>;
	readonly refused: ReadonlySet<string>;
	/** All rows in sort order. Rows built from labels are replaced as their records are decoded. */
	readonly sorted: readonly ReleaseRow[];
	/**
	 * The cache key for the summary counts. The object is replaced when rows are added, removed, reordered or change
	 * status.
	 */
	readonly order: {readonly sort: Sort; readonly filter: string};
	/** The rows that match the filter. */
	readonly rows: readonly ReleaseRow[];
	readonly filter: string;
	readonly sort: Sort;
	readonly position: ListPosition;
	/** The releases marked for a group action, in the order they were marked. */
	readonly marked: ReadonlyMap<string, ReleaseName>;
	/** The diagnosis of the selected release, loaded only if the preview pane fits. */
	readonly preview: {readonly key: string; readonly opened: Loading<Opened>} | null;
	/** Whether the first listing has completed, so that a single release is opened automatically only once. */
	readonly landed: boolean;
};

export const initialReleases: ReleasesState = {
	kind: 'releases', releases: notLoaded, asked: new Map(), refused: new Set(), sorted: [], order: {sort: 'worst first', filter: ''}, rows: [], filter: '', sort: 'worst first', position: atTop, marked: new Map(), preview: null, landed: false,
};

/** Identifies a release across refreshes and re-sorting. */
export const releaseKey = ({namespace, name, driver}: ReleaseRow): string => `${driver}/${namespace ?? ''}/${name}`;

/** Returns a key that changes whenever the latest release record changes. */
export const rowKey = (row: ReleaseRow): string => stateKey(row.newest.object);

const previewFrom = 140;

export const previewFits = ({columns}: Size): boolean => columns >= previewFrom;

/** Returns at most two lines of warnings about data that could not be read. */
export const noticesOf = ({releases}: ReleasesState): readonly string[] => {
	const listing = releases.value?.listing ?? null;
	const narrowed = listing?.narrowedTo ?? null;
	const problems = [
		...releases.problem !== null && releases.value !== null ? [`Refresh failed: ${releases.problem.message}`] : [],
		...listing === null ? [] : listing.unread.map(({message}) => message),
		...narrowed === null ? [] : [`Showing only namespace ${narrowed}: no permission to list all namespaces.`],
	];
	return problems.length > 2 ? [problems[0]!, `${problems.length - 1} more read errors.`] : problems;
};

/** Counts the summary line, the warnings and the column headings. */
const linesAbove = (state: ReleasesState): number => 2 + noticesOf(state).length;

export const listRows = (state: ReleasesState, height: number): number => Math.max(height - linesAbove(state), 1);

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

const byName = (a: ReleaseRow, b: ReleaseRow): number => compareText(`${a.namespace ?? ''}/${a.name}`, `${b.namespace ?? ''}/${b.name}`);

const byAge = (a: ReleaseRow, b: ReleaseRow): number => {
	const difference = compareText(b.updated ?? b.created ?? '', a.updated ?? a.created ?? '');
	return difference === 0 ? byName(a, b) : difference;
};

export const inOrder = (rows: readonly ReleaseRow[], sort: Sort, clock: LockClock): readonly ReleaseRow[] => {
	switch (sort) {
		case 'worst first': {
			return worstFirst(rows, clock);
		}

		case 'newest first': {
			return rows.toSorted(byAge);
		}

		case 'by name': {
			return rows.toSorted(byName);
		}
	}
};

/** Avoids re-sorting thousands of rows when a decoded record only confirms its labels. */
export const movesBy = (before: ReleaseRow, after: ReleaseRow, sort: Sort, clock: LockClock): boolean => {
	switch (sort) {
		case 'worst first': {
			return before.status !== after.status || urgencyOf(before, clock) !== urgencyOf(after, clock);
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
const texts = new WeakMap<ReleaseRow, string>();

const textOf = (row: ReleaseRow): string => {
	const known = texts.get(row);
	if (known !== undefined) {
		return known;
	}

	const text = filterText(row);
	texts.set(row, text);
	return text;
};

export const filtered = (rows: readonly ReleaseRow[], filter: string): readonly ReleaseRow[] => {
	const wanted = filter.trim();
	if (wanted === '') {
		return rows;
	}

	const words = filterWords(wanted);
	return rows.filter(row => {
		const text = textOf(row);
		return words.every(word => text.includes(word));
	});
};
