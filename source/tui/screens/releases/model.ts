import {listGroupActions} from '../../../actions/registry.ts';
import type {LockClock} from '../../../core/ledger/lock-clock.ts';
import type {ReleaseRow, Revision} from '../../../core/ledger/types.ts';
import {thousands} from '../../../core/text/numbers.ts';
import {noun} from '../../../core/text/plural.ts';
import {span} from '../../../core/text/times.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import {glyphTone, toned, type Glyph, type Tone, type Toned} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {settle} from '../../state/scroll.ts';
import {ageOf, lockClock, type ServerClock} from '../../state/server-clock.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {judgeRow, kindOf, type RowKind} from './judge-row.ts';
import {initialReleases, listRows, noticesOf, previewFits, releaseKey, type ReleasesState} from './state.ts';
import {clockOf, updateReleases} from './update.ts';

const releasesBindings = (state: ReleasesState): readonly Binding[] => {
	const none = state.rows.length === 0 ? 'no release is selected' : null;
	const many = state.marked.size > 0;
	const nothing = many ? null : 'there is no previous screen, filter or selection';
	return [
		...moving,
		bind('open', {hint: many ? false : 'open', unavailable: none}),
		bind('filter', {hint: 'filter', label: 'filter the releases'}),
		bind('sort', {hint: many ? false : 'sort', label: 'sort: worst first, newest first, by name'}),
		bind('mark', {hint: 'mark', label: 'mark the release for a group action', unavailable: none}),
		...many
			? listGroupActions().map(action => bind(action, {hint: `${action.group.verb.base} ${state.marked.size}`, label: `${action.group.verb.base} the marked releases (opens a plan)`}))
			: [bind('rollback', {hint: true, label: 'roll back the release (opens a plan)', unavailable: none})],
		bind('undo', {label: 'list and restore backups for this cluster'}),
		bind('reload', {hint: state.releases.problem === null ? false : 'retry'}),
		bind('back', {hint: state.filter === '' ? (many ? 'unmark all' : false) : 'clear filter', label: state.filter === '' && many ? 'unmark all releases' : 'clear the filter', unavailable: state.filter === '' ? nothing : null}),
	];
};

/** A short diagnosis of the selected release. */
type PreviewModel = {
	readonly glyph: Glyph | null;
	readonly tone: Tone;
	readonly title: string;
	readonly confidence: string | null;
	readonly meaning: string | null;
	/** Chart, app version and last writer of the newest record. */
	readonly about: string | null;
	readonly recommended: string | null;
	readonly avoid: string | null;
};

const said = (title: string, tone: Tone): PreviewModel => ({
	glyph: null, tone, title, confidence: null, meaning: null, about: null, recommended: null, avoid: null,
});

const glyphs = {critical: 'broken', warning: 'attention', info: 'fine'} as const;

const aboutOf = (newest: Revision | undefined): string | null => {
	if (newest === undefined) {
		return null;
	}

	const {chart, chartVersion, appVersion, writer} = newest;
	const parts = [
		...chart === null ? [] : [`chart ${chart}${chartVersion === null ? '' : `-${chartVersion}`}`],
		...appVersion === null ? [] : [`app ${appVersion}`],
		...writer === null ? [] : [`written by ${writer}`],
	];
	return parts.length === 0 ? null : parts.join(', ');
};

const selectPreview = (preview: ReleasesState['preview']): PreviewModel => {
	const opened = preview?.opened ?? null;
	const triage = opened?.value?.triage ?? null;
	if (triage === null) {
		const problem = opened?.problem ?? null;
		return problem === null ? said('Loading …', 'quiet') : said(problem.message, 'attention');
	}

	const about = aboutOf(opened?.value?.history.revisions[0]);
	const [finding] = triage.findings;
	if (finding === undefined) {
		return {...said('Nothing to do.', 'fine'), glyph: 'fine', about};
	}

	const glyph = glyphs[finding.severity];
	return {
		glyph,
		tone: glyphTone[glyph],
		title: finding.title,
		confidence: finding.confidence === 'cannot-tell' ? 'uncertain' : finding.confidence,
		meaning: finding.meaning,
		about,
		recommended: triage.recommended?.title ?? null,
		avoid: finding.avoid[0] ?? null,
	};
};

type RowModel = {
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly status: string;
	readonly namespace: string | null;
	readonly name: string;
	readonly revision: string;
	readonly age: string;
	readonly chart: string;
	readonly app: string;
	readonly writer: string;
	readonly what: string;
	/** Whether the row is based only on labels because its release record is not decoded yet. */
	readonly unchecked: boolean;
	readonly current: boolean;
	/** Whether the release is marked for a group action. */
	readonly marked: boolean;
};

export type ReleasesModel = {
	readonly kind: 'releases';
	readonly summary: readonly Toned[];
	/** The marked count, filter, sort order and scroll position, where they apply. */
	readonly aside: string | null;
	readonly notices: readonly string[];
	readonly rows: readonly RowModel[];
	/** The length of the longest `NAMESPACE/NAME`, used to size its column. */
	readonly widest: number;
	/** The notice to display when there are no rows. */
	readonly empty: {readonly title: string; readonly hint: string | null; readonly tone: Tone} | null;
	readonly preview: PreviewModel | null;
};

const rowModel = (row: ReleaseRow, clock: ServerClock, {now, staleAfter}: Surroundings, {current, marked}: Pick<RowModel, 'current' | 'marked'>): RowModel => {
	const verdict = judgeRow(row, lockClock(clock, now, staleAfter));
	const unchecked = row.newest.decoded === null;
	const age = ageOf(row.updated ?? row.created, clock, now);
	return {
		glyph: verdict.glyph,
		tone: glyphTone[verdict.glyph],
		status: verdict.status,
		namespace: row.namespace,
		name: row.name,
		revision: row.revision === null ? '·' : String(row.revision),
		age: clock.floor && age !== null ? `${span(age)}+` : span(age),
		chart: row.chart === null ? '·' : `${row.chart}${row.chartVersion === null ? '' : `-${row.chartVersion}`}`,
		app: row.appVersion ?? '·',
		writer: row.writer ?? '·',
		what: [verdict.what, ...unchecked ? ['from labels'] : []].filter(part => part !== '').join(' · '),
		unchecked,
		current,
		marked,
	};
};

const count = (number: number, text: string, tone: Tone): readonly Toned[] => number === 0 ? [] : [toned(`${thousands(number)} ${text}`, tone)];

type Counts = {readonly ten: number; readonly kinds: Readonly<Partial<Record<RowKind, number>>>; readonly widest: number};

/**
 * Avoids recounting thousands of rows on each key press. Entries expire within ten seconds because a pending release
 * can become stale.
 */
const counted = new WeakMap<ReleasesState['order'], Counts>();

const countsOf = ({rows, order}: ReleasesState, clock: LockClock): Counts => {
	const ten = Math.floor((clock.now ?? 0) / 10_000);
	const before = counted.get(order);
	if (before?.ten === ten) {
		return before;
	}

	const kinds: Partial<Record<RowKind, number>> = {};
	let widest = 0;
	for (const row of rows) {
		const kind = kindOf(row, clock);
		kinds[kind] = (kinds[kind] ?? 0) + 1;
		widest = Math.max(widest, (row.namespace ?? '').length + row.name.length + 1);
	}

	const counts = {
		ten, kinds, widest,
	};
	counted.set(order, counts);
	return counts;
};

const summaryOf = ({rows}: ReleasesState, {kinds}: Counts, {size}: Surroundings): readonly Toned[] => {
	const need = kinds.needs ?? 0;
	const bodies = size.columns < 100 ? '' : ' (per release records)';
	return rows.length === 0
		? []
		: [
			...need === 0 ? [toned('none need attention', 'fine')] : count(need, `${noun(need, 'needs', 'need')} attention`, 'bad'),
			...count(kinds.running ?? 0, 'may be in progress', 'progress'),
			...count(kinds.fine ?? 0, `deployed${rows.some(row => row.newest.decoded === null) ? ' (per labels)' : bodies}`, 'plain'),
			...count(kinds.helm2 ?? 0, 'from Helm 2', 'odd'),
			...count(kinds.gone ?? 0, 'uninstalled', 'quiet'),
		];
};

const emptyOf = (state: ReleasesState, {place, world}: Surroundings): ReleasesModel['empty'] => {
	const {value, problem, busy} = state.releases;
	if (state.rows.length > 0) {
		return null;
	}

	if (problem !== null && value === null) {
		return {title: problem.message, hint: problem.hint, tone: 'bad'};
	}

	if (value === null || busy) {
		return {title: 'Loading releases …', hint: null, tone: 'quiet'};
	}

	if (state.filter !== '') {
		return {title: `No release matches ${state.filter}.`, hint: 'Press Escape to clear the filter.', tone: 'plain'};
	}

	const where = world === 'folder' ? 'here' : (place.allNamespaces ? 'in any namespace that you can access' : `in namespace ${place.namespace}`);
	return {title: `No Helm releases found ${where}.`, hint: value.listing.others === 0 ? null : `Found ${thousands(value.listing.others)} other ${noun(value.listing.others, 'resource')}.`, tone: 'plain'};
};

/** Builds models for the visible rows only. */
const selectReleases = (state: ReleasesState, surroundings: Surroundings): ReleasesModel => {
	const {
		height, size, now, staleAfter,
	} = surroundings;
	const clock = clockOf(state, now);
	const rows = listRows(state, height);
	const {cursor, top} = settle(state.position, state.rows.length, rows);
	const counts = countsOf(state, lockClock(clock, now, staleAfter));
	const total = state.sorted.length;
	const aside = [
		...state.marked.size === 0 ? [] : [`${thousands(state.marked.size)} marked`],
		...state.filter === '' ? [] : [`/ ${state.filter}: ${thousands(state.rows.length)} of ${thousands(total)}`],
		...state.sort === 'worst first' ? [] : [state.sort],
		...state.rows.length > rows ? [`${thousands(cursor + 1)} of ${thousands(state.rows.length)}`] : [],
	].join(' '.repeat(3));
	return {
		kind: 'releases',
		summary: summaryOf(state, counts, surroundings),
		aside: aside === '' ? null : aside,
		notices: noticesOf(state),
		rows: state.rows.slice(top, top + rows).map((row, index) => rowModel(row, clock, surroundings, {current: top + index === cursor, marked: state.marked.has(releaseKey(row))})),
		widest: counts.widest,
		empty: emptyOf(state, surroundings),
		preview: previewFits(size) && state.rows.length > 0 ? selectPreview(state.preview) : null,
	};
};

export const releasesScreen: Screen<ReleasesState, ReleasesModel, unknown> = {
	open: () => initialReleases,
	update: updateReleases,
	select: selectReleases,
	bindings: releasesBindings,
	helpTitle: () => 'release list',
	header: ({releases}, {world, place}) => ({crumbs: world === 'folder' ? [] : [place.allNamespaces ? 'all namespaces' : place.namespace], loading: releases}),
};
