import {listGroupActions} from '../../../actions/registry.ts';
import {formatReadyPods, isUnhealthy} from '../../../health/releases/evaluate.ts';
import {describeFluxStatus, type RowWithHealth} from '../../../health/releases/rows.ts';
import {formatChartWithVersion} from '../../../release/history/revisions.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import type {Revision} from '../../../release/history/types.ts';
import {formatInteger, pluralize} from '../../../shared/format.ts';
import {formatLocalTime, formatShortDuration} from '../../../shared/time.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import {getServerAgeSeconds, toLockClock, type ScreenContext, type ServerClock} from '../../state/environment.ts';
import {tonesByGlyph, withGlyphTone, withTone, type Glyph, type Tone, type TonedText} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {clampListPosition} from '../../state/scroll.ts';
import {categorizeRelease, evaluateReleaseRow, type ReleaseCategory} from './row-status.ts';
import {getListingClock} from './rows.ts';
import {
	canShowPreview,
	getListWarnings,
	getReleaseListHeight,
	getWatchStatus,
	initialReleases,
	type ReleasesState,
} from './state.ts';
import {updateReleases} from './update.ts';

const getReleaseListBindings = (state: ReleasesState): readonly Binding[] => {
	const noSelectionReason = state.rows.length === 0 ? 'no release is selected' : null;
	const hasMarked = state.marked.size > 0;
	const backDisabledReason = hasMarked ? null : 'no filter or marks';
	return [
		...navigationBindings,
		bind('open', {hint: hasMarked ? false : 'open', unavailable: noSelectionReason}),
		bind('filter', {hint: 'filter', label: 'filter, as in status:failed ns:prod'}),
		bind('sort', {label: 'sort: worst first, newest first, by name'}),
		bind('mark', {hint: hasMarked, label: 'mark the release for a group action', unavailable: noSelectionReason}),
		...(hasMarked
			? listGroupActions().map(action =>
					bind(action, {
						hint: `${action.group.verb.base} ${state.marked.size}`,
						label: `${action.group.verb.base} the marked releases (opens a plan)`,
					}),
				)
			: [
					bind('rollback', {
						hint: true,
						label: 'roll back the release (opens a plan)',
						unavailable: noSelectionReason,
					}),
				]),
		bind('changes', {hint: !hasMarked}),
		bind('logs', {unavailable: noSelectionReason}),
		bind('events', {unavailable: noSelectionReason}),
		bind('adopt', {hint: state.rows.length === 0, label: 'adopt resources, also before a first install'}),
		bind('undo', {label: 'list and restore backups for this cluster'}),
		bind('reload', {hint: state.releases.problem === null ? false : 'retry'}),
		bind('back', {
			hint: state.filter === '' ? (hasMarked ? 'unmark all' : false) : 'clear filter',
			label: state.filter === '' && hasMarked ? 'unmark all releases' : 'clear the filter',
			unavailable: state.filter === '' ? backDisabledReason : null,
		}),
	];
};

/** The header's connection indicator. Null while connecting, and for files. */
export const selectLiveStatus = (state: ReleasesState): TonedText | null => {
	const status = getWatchStatus(state);
	if (status.kind === 'connecting' || state.releases.value === null) {
		return null;
	}

	if (status.kind === 'offline') {
		const [time] = formatLocalTime(status.since, -new Date(status.since).getTimezoneOffset()).split(' ');
		return withTone(`✖ offline since ${time}`, 'bad');
	}

	return status.kind === 'live' ? withTone('● live', 'fine') : withTone('○ polling', 'attention');
};

/** What was healthy before the connection was lost may not be any more. */
const isListOffline = (state: ReleasesState): boolean => getWatchStatus(state).kind === 'offline';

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

const createPreviewNotice = (title: string, tone: Tone): PreviewModel => ({
	glyph: null,
	tone,
	title,
	confidence: null,
	meaning: null,
	about: null,
	recommended: null,
	avoid: null,
});

const previewSeverityGlyphs = {critical: 'broken', warning: 'attention', info: 'fine'} as const;

const formatChartSummary = (newest: Revision | undefined): string | null => {
	if (newest === undefined) {
		return null;
	}

	const {appVersion, writer} = newest;
	const chart = formatChartWithVersion(newest);
	const parts = [
		...(chart === null ? [] : [`chart ${chart}`]),
		...(appVersion === null ? [] : [`app ${appVersion}`]),
		...(writer === null ? [] : [`written by ${writer}`]),
	];
	return parts.length === 0 ? null : parts.join(', ');
};

const selectFluxPreview = (row: RowWithHealth): PreviewModel | null =>
	row.fluxProblem === undefined && row.newest !== null
		? null
		: {
				...createPreviewNotice(describeFluxStatus(row), row.fluxProblem === undefined ? 'plain' : 'attention'),
				meaning: 'Press Enter for the diagnosis.',
			};

const selectPreview = (state: ReleasesState, {health}: RowWithHealth): PreviewModel => {
	const opened = state.preview?.opened ?? null;
	const triage = opened?.value?.triage ?? null;
	if (triage === null) {
		const problem = opened?.problem ?? null;
		return problem === null
			? createPreviewNotice('Loading …', 'quiet')
			: createPreviewNotice(problem.message, 'attention');
	}

	const about = formatChartSummary(opened?.value?.history.revisions[0]);
	const [finding] = triage.findings;
	// The preview diagnoses only the records, so it must not call a release with unready pods healthy.
	if (health.problem !== null && (finding === undefined || finding.severity === 'info')) {
		const glyph = isUnhealthy(health) ? 'broken' : 'progress';
		const title = `${formatReadyPods(health)} ready: ${health.problem}`;
		return {
			...createPreviewNotice(title, tonesByGlyph[glyph]),
			glyph,
			meaning: 'Press Enter for the diagnosis.',
			about,
		};
	}

	if (finding === undefined && (health.status !== 'ready' || isListOffline(state))) {
		return {...createPreviewNotice('No problem in the release records.', 'plain'), about};
	}

	if (finding === undefined) {
		return {
			...createPreviewNotice('Pods are ready.', 'fine'),
			glyph: 'fine',
			meaning: 'Press Enter to check logs, Services and drift.',
			about,
		};
	}

	const glyph = previewSeverityGlyphs[finding.severity];
	return {
		glyph,
		tone: tonesByGlyph[glyph],
		title: finding.title,
		confidence: finding.confidence === 'cannot-tell' ? 'uncertain' : finding.confidence,
		meaning: finding.meaning,
		about,
		recommended: triage.recommended?.title ?? null,
		avoid: finding.avoid[0] ?? null,
	};
};

type ReleaseRowModel = {
	readonly glyph: Glyph | null;
	readonly tone: Tone;
	readonly status: string;
	readonly namespace: string | null;
	readonly name: string;
	readonly ready: string;
	readonly revision: string;
	readonly age: string;
	readonly chart: string;
	readonly app: string;
	readonly writer: string;
	readonly what: string;
	readonly current: boolean;
	/** Whether the release is marked for a group action. */
	readonly marked: boolean;
};

export type ReleasesModel = {
	readonly kind: 'releases';
	readonly summary: readonly TonedText[];
	/** The marked count, filter, sort order and scroll position, where they apply. */
	readonly aside: string | null;
	readonly notices: readonly string[];
	readonly rows: readonly ReleaseRowModel[];
	/** The length of the longest `NAMESPACE/NAME`, used to size its column. */
	readonly widest: number;
	/** The notice to display when there are no rows. */
	readonly empty: {readonly title: string; readonly hint: string | null; readonly tone: Tone} | null;
	readonly preview: PreviewModel | null;
};

const toReleaseRowModel = (
	row: RowWithHealth,
	clock: ServerClock,
	{now, staleAfter}: ScreenContext,
	{current, marked, isOffline}: Pick<ReleaseRowModel, 'current' | 'marked'> & {readonly isOffline: boolean},
): ReleaseRowModel => {
	const verdict = evaluateReleaseRow(row, toLockClock(clock, now, staleAfter));
	const glyph = verdict.glyph === 'fine' && isOffline ? null : verdict.glyph;
	const age = getServerAgeSeconds(row.updated ?? row.created, clock, now);
	return {
		...withGlyphTone(glyph),
		ready: formatReadyPods(row.health),
		status: verdict.status,
		namespace: row.namespace,
		name: row.name,
		revision: row.revision === null ? '·' : String(row.revision),
		age: clock.floor && age !== null ? `${formatShortDuration(age)}+` : formatShortDuration(age),
		chart: formatChartWithVersion(row) ?? '·',
		app: row.appVersion ?? '·',
		writer: row.writer ?? '·',
		what: verdict.what,
		current,
		marked,
	};
};

const formatSummaryCount = (number: number, text: string, tone: Tone): readonly TonedText[] =>
	number === 0 ? [] : [withTone(`${formatInteger(number)} ${text}`, tone)];

type ReleaseListCounts = {
	readonly timeBucket: number;
	readonly kinds: Readonly<Partial<Record<ReleaseCategory, number>>>;
	readonly widest: number;
};

/**
 * Avoids recounting thousands of rows on each key press. Entries expire within ten seconds because a pending release
 * can become stale.
 */
const releaseCountsCache = new WeakMap<ReleasesState['order'], ReleaseListCounts>();

const countReleases = ({rows, order}: ReleasesState, clock: LockClock): ReleaseListCounts => {
	const ten = Math.floor((clock.now ?? 0) / 10_000);
	const cached = releaseCountsCache.get(order);
	if (cached?.timeBucket === ten) {
		return cached;
	}

	const kinds: Partial<Record<ReleaseCategory, number>> = {};
	let widest = 0;
	for (const row of rows) {
		const kind = categorizeRelease(row, clock);
		kinds[kind] = (kinds[kind] ?? 0) + 1;
		widest = Math.max(widest, (row.namespace ?? '').length + row.name.length + 1);
	}

	const counts = {timeBucket: ten, kinds, widest};
	releaseCountsCache.set(order, counts);
	return counts;
};

const selectListSummary = (state: ReleasesState, {kinds}: ReleaseListCounts): readonly TonedText[] => {
	const attentionCount = kinds.needs ?? 0;
	const {fine = 0, unchecked = 0} = kinds;
	const healthyCount = isListOffline(state) ? 0 : fine;
	return state.rows.length === 0
		? []
		: [
				...formatSummaryCount(attentionCount, `${pluralize(attentionCount, 'needs', 'need')} attention`, 'bad'),
				...formatSummaryCount(kinds.running ?? 0, 'in progress', 'progress'),
				...formatSummaryCount(healthyCount, 'healthy', 'fine'),
				...formatSummaryCount(unchecked + fine - healthyCount, 'not checked', 'plain'),
				...formatSummaryCount(kinds.empty ?? 0, 'without workloads', 'plain'),
				...formatSummaryCount(kinds.helm2 ?? 0, 'from Helm 2', 'odd'),
				...formatSummaryCount(kinds.gone ?? 0, 'uninstalled', 'quiet'),
			];
};

const selectEmptyNotice = (state: ReleasesState, {location, backend}: ScreenContext): ReleasesModel['empty'] => {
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
		return {
			title: `No release matches ${state.filter}.`,
			hint: 'Press Escape to clear the filter. Its fields are status:, health:, ns: and name:.',
			tone: 'plain',
		};
	}

	const scopeLabel =
		backend === 'folder'
			? 'here'
			: location.allNamespaces
				? 'in any namespace that you can access'
				: `in namespace ${location.namespace}`;
	return {
		title: `No Helm releases found ${scopeLabel}.`,
		hint:
			value.listing.others === 0
				? null
				: `Found ${formatInteger(value.listing.others)} other ${pluralize(value.listing.others, 'resource')}.`,
		tone: 'plain',
	};
};

/** Builds models for the visible rows only. */
const selectReleases = (state: ReleasesState, context: ScreenContext): ReleasesModel => {
	const {height, size, now, staleAfter} = context;
	const clock = getListingClock(state, now);
	const rows = getReleaseListHeight(state, height);
	const {cursor, top} = clampListPosition(state.position, state.rows.length, rows);
	const counts = countReleases(state, toLockClock(clock, now, staleAfter));
	const total = state.sorted.length;
	const aside = [
		...(state.marked.size === 0 ? [] : [`${formatInteger(state.marked.size)} marked`]),
		...(state.filter === ''
			? []
			: [`/ ${state.filter}: ${formatInteger(state.rows.length)} of ${formatInteger(total)}`]),
		...(state.sort === 'worst first' ? [] : [state.sort]),
		...(state.rows.length > rows ? [`${formatInteger(cursor + 1)} of ${formatInteger(state.rows.length)}`] : []),
	].join(' '.repeat(3));
	return {
		kind: 'releases',
		summary: selectListSummary(state, counts),
		aside: aside === '' ? null : aside,
		notices: getListWarnings(state),
		rows: state.rows
			.slice(top, top + rows)
			.map((row, index) =>
				toReleaseRowModel(row, clock, context, {
					current: top + index === cursor,
					isOffline: isListOffline(state),
					marked: state.marked.has(getReleaseRowKey(row)),
				}),
			),
		widest: counts.widest,
		empty: selectEmptyNotice(state, context),
		preview:
			canShowPreview(size) && state.rows.length > 0
				? (selectFluxPreview(state.rows[cursor]!) ?? selectPreview(state, state.rows[cursor]!))
				: null,
	};
};

export const releasesScreen: Screen<ReleasesState, ReleasesModel, unknown> = {
	open: () => initialReleases,
	update: updateReleases,
	select: selectReleases,
	bindings: getReleaseListBindings,
	helpTitle: () => 'release list',
	header: ({releases}, {backend, location}) => ({
		crumbs: backend === 'folder' ? [] : [location.allNamespaces ? 'all namespaces' : location.namespace],
		loading: releases,
	}),
};
