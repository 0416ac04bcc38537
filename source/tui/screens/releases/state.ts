import {filterText, filterWords} from '../../../core/ledger/group-releases.ts';
import type {LockClock} from '../../../core/ledger/lock-clock.ts';
import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {urgencyOf, worstFirst} from '../../../core/ledger/urgency.ts';
import {stateKey} from '../../../core/object/stored-object.ts';
import type {Opened, ReleaseName, Releases} from '../../state/effect.ts';
import {type Loading, notLoaded} from '../../state/loading.ts';
import {atTop, type ListPosition} from '../../state/scroll.ts';
import type {Size} from '../../state/size.ts';

/** Orders of the list; the first is where it starts. */
export const sorts = ['worst first', 'newest first', 'by name'] as const;

type Sort = typeof sorts[number];

/** The list of releases. */
export type ReleasesState = {
	readonly kind: 'releases';
	readonly releases: Loading<Releases>;
	/** Rows whose bodies are being read, and keys of those that could not be read: neither is asked for again. */
	readonly asked: ReadonlyMap<string, ReleaseRow>;
	readonly refused: ReadonlySet<string>;
	/** All rows in order; what a body told stands in place of what labels alone did. */
	readonly sorted: readonly ReleaseRow[];
	/** Stands for this order of rows: another one when rows came, went, moved or changed their standing, so that what was counted of them can be kept. */
	readonly order: {readonly sort: Sort; readonly filter: string};
	/** Those that the filter lets through. */
	readonly rows: readonly ReleaseRow[];
	readonly filter: string;
	readonly sort: Sort;
	readonly position: ListPosition;
	/** Releases that are acted on as one, by their keys, in the order in which they were marked. */
	readonly marked: ReadonlyMap<string, ReleaseName>;
	/** The decision about the release under the cursor, where there is room to show it. */
	readonly preview: {readonly key: string; readonly opened: Loading<Opened>} | null;
	/** Whether a world of one release has opened it already. */
	readonly landed: boolean;
};

export const initialReleases: ReleasesState = {
	kind: 'releases', releases: notLoaded, asked: new Map(), refused: new Set(), sorted: [], order: {sort: 'worst first', filter: ''}, rows: [], filter: '', sort: 'worst first', position: atTop, marked: new Map(), preview: null, landed: false,
};

/** Tells one release from another, however its rows move. */
export const releaseKey = ({namespace, name, driver}: ReleaseRow): string => `${driver}/${namespace ?? ''}/${name}`;

/** Tells one state of a row's newest record from another. */
export const rowKey = (row: ReleaseRow): string => stateKey(row.newest.object);

/** Columns from which the decision about the release under the cursor stands at the right. */
const previewFrom = 140;

/** Whether the preview is drawn. */
export const previewFits = ({columns}: Size): boolean => columns >= previewFrom;

/** What could not be read, in words; at most two lines, the rest as a number. */
export const noticesOf = ({releases}: ReleasesState): readonly string[] => {
	const listing = releases.value?.listing ?? null;
	const narrowed = listing?.narrowedTo ?? null;
	const problems = [
		...releases.problem !== null && releases.value !== null ? [`Not read again: ${releases.problem.message}`] : [],
		...listing === null ? [] : listing.unread.map(({message}) => message),
		...narrowed === null ? [] : [`Only namespace ${narrowed} is shown: you may not list all namespaces.`],
	];
	return problems.length > 2 ? [problems[0]!, `${problems.length - 1} more things could not be read.`] : problems;
};

/** Lines above the first release: the summary, what could not be read, the titles of the columns. */
const linesAbove = (state: ReleasesState): number => 2 + noticesOf(state).length;

/** Rows that the list has for releases. */
export const listRows = (state: ReleasesState, height: number): number => Math.max(height - linesAbove(state), 1);

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

const byName = (a: ReleaseRow, b: ReleaseRow): number => compareText(`${a.namespace ?? ''}/${a.name}`, `${b.namespace ?? ''}/${b.name}`);

const byAge = (a: ReleaseRow, b: ReleaseRow): number => {
	const difference = compareText(b.updated ?? b.created ?? '', a.updated ?? a.created ?? '');
	return difference === 0 ? byName(a, b) : difference;
};

/** Rows in the order that was chosen. */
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

/** Whether the order that was chosen may change when one row takes another's place: thousands are not sorted again for a body that says what its labels said. */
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

/** Texts of rows, made once: a filter is typed letter by letter over thousands of them. */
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

/** The rows that a filter lets through. */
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
