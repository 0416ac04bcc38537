import {parseGroupRequest} from '../../../actions/arguments.ts';
import {findAction} from '../../../actions/registry.ts';
import {hasRecords, maxReleasesToCheck} from '../../../health/releases/rows.ts';
import {isPending} from '../../../release/history/status.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import type {ReleaseSummary} from '../../../release/history/types.ts';
import {parseRecordReference} from '../../../release/record/storage-object.ts';
import type {ListedReleases} from '../../../session/list-releases.ts';
import type {KeyCommand} from '../../keys/table.ts';
import {getStartupOverride} from '../../state/client-dead.ts';
import type {EffectEvent, EffectReport, EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {toReleaseName, openPlanFor, flash, releaseTabs, type Intent, type ReleaseTab} from '../../state/intent.ts';
import {applyEffectReport, notLoaded} from '../../state/loading.ts';
import {nextState, withIntents, type ScreenEvent} from '../../state/screen.ts';
import {clampListPosition, moveCursor} from '../../state/scroll.ts';
import {adoptDiagnosis, applyDiagnosis, requestDiagnosis} from './background-triage.ts';
import {openQueuedDiff} from './diff.ts';
import {
	getListingClock,
	getRowsToCheck,
	getSelectedRow,
	mergeDecodedRows,
	mergeListedRows,
	setFilter,
	setSortedRows,
	sortAndSetRows,
} from './rows.ts';
import {
	debounceMs,
	getLatestRecordKey,
	getReleaseListHeight,
	releaseSortOrders,
	type ReleasesState,
	type ListUpdate,
} from './state.ts';

/** Requests the release records of visible rows that are not decoded yet. */
const requestVisibleRecords = (state: ReleasesState, context: ScreenContext): ListUpdate => {
	const visible = getRowsToCheck(state, context).filter(row => hasRecords(row));
	const undecoded = visible.filter(row => row.newest.decoded === null && !state.refused.has(getLatestRecordKey(row)));
	const delay = state.hasSelection && state.sorted.length > maxReleasesToCheck ? {delayMs: debounceMs} : {};
	return undecoded.every(row => state.asked.has(getLatestRecordKey(row)))
		? nextState(state)
		: nextState({...state, asked: new Set(undecoded.map(row => getLatestRecordKey(row)))}, [
				{use: 'check-releases', ...delay, input: {rows: undecoded}},
			]);
};

const loadVisibleData = (state: ReleasesState, context: ScreenContext, intents: readonly Intent[] = []): ListUpdate => {
	const checked = requestVisibleRecords(state, context);
	const diffed = openQueuedDiff(checked.state, context);
	const previewed = requestDiagnosis(diffed.state, context);
	return nextState(previewed.state, [...checked.effects, ...previewed.effects], [...intents, ...diffed.intents]);
};

const getNamespace = ({location}: ScreenContext): string | null => (location.allNamespaces ? null : location.namespace);

const requestReleaseList = (context: ScreenContext): EffectRequest => ({
	use: 'list-releases',
	input: {namespace: getNamespace(context)},
});

const requestHealth = ({listing}: ListedReleases, context: ScreenContext): EffectRequest => ({
	use: 'watch-health',
	input: {namespace: listing.narrowedTo ?? getNamespace(context), serverTime: listing.serverTime},
});

const addEffects = (update: ListUpdate, effects: readonly EffectRequest[]): ListUpdate => ({
	...update,
	effects: [...update.effects, ...effects],
});

const announceChanges = (releases: readonly ReleaseName[]): readonly Intent[] =>
	releases.length === 0 ? [] : [{kind: 'updated', releases}];

const openReleaseRow = (row: ReleaseSummary, tab: ReleaseTab, revision: number | null = null): Intent => ({
	revision,
	kind: 'open-release',
	release: toReleaseName(row),
	row: hasRecords(row) ? row : null,
	tab,
});

function openRow(
	state: ReleasesState,
	row: ReleaseSummary,
	verb: 'open' | 'logs' | 'events' | 'rollback',
	context: ScreenContext,
): Intent {
	if (verb === 'rollback') {
		const {revision, status, created} = row;
		const override =
			revision !== null && isPending(status)
				? getStartupOverride(context, row, {revision, since: created}, getListingClock(state, context.now))
				: null;
		return openPlanFor(row, {kind: 'rollback', to: null, force: false}, override);
	}

	if (verb !== 'open') {
		return {kind: `open-${verb}`, release: toReleaseName(row)};
	}

	// A release that was found by the name of a Secret opens at that record.
	const record = parseRecordReference(state.filter.trim());
	return record === null ? openReleaseRow(row, 'decision') : openReleaseRow(row, 'record', record.revision);
}

/** If a local file or folder contains exactly one release, opens it immediately. */
const openSingleRelease = (state: ReleasesState, {backend}: ScreenContext): readonly Intent[] => {
	const [only, ...others] = state.rows;
	return backend === 'folder' && only !== undefined && others.length === 0
		? [openReleaseRow(only, only.revisions === 1 ? 'record' : 'decision')]
		: [];
};

/** Toggles the mark on the selected release and moves the cursor down. */
const toggleReleaseMark = (state: ReleasesState, context: ScreenContext): ListUpdate => {
	const row = getSelectedRow(state);
	if (row === null) {
		return nextState(state);
	}

	const key = getReleaseRowKey(row);
	const marked = new Map(state.marked);
	if (!marked.delete(key)) {
		marked.set(key, toReleaseName(row));
	}

	const position =
		moveCursor(state.position, 'down', state.rows.length, getReleaseListHeight(state, context)) ?? state.position;
	const isFirst = marked.size === 1 && state.marked.size === 0;
	const notice = flash('Marked. Press R to roll back or D to uninstall all marked releases.');
	return loadVisibleData({...state, marked, position}, context, isFirst ? [notice] : []);
};

/** Null if the selected row is an Argo CD application. */
function getSelectedRelease(state: ReleasesState): ReleaseSummary | null {
	const row = getSelectedRow(state);
	return row?.standIn === undefined ? row : null;
}

const handleReleaseListCommand = (state: ReleasesState, verb: KeyCommand, context: ScreenContext): ListUpdate => {
	const position = moveCursor(state.position, verb, state.rows.length, getReleaseListHeight(state, context));
	if (position !== null) {
		return loadVisibleData({...state, position}, context);
	}

	const row = getSelectedRow(state);
	const tab = releaseTabs.find(name => verb === `tab-${name}`);
	if (tab !== undefined && row !== null) {
		return withIntents(state, openReleaseRow(row, tab));
	}

	const action = findAction(verb);
	if (action?.group !== undefined && state.marked.size > 0) {
		const request = parseGroupRequest(action);
		return withIntents(
			state,
			request.ok
				? {kind: 'open-group', actionRequest: request.value, releases: state.marked.values().toArray()}
				: flash(request.problem.message, 'wrong'),
		);
	}

	switch (verb) {
		case 'open':
		case 'logs':
		case 'events':
		case 'rollback': {
			return row === null ? nextState(state) : withIntents(state, openRow(state, row, verb, context));
		}

		case 'diff': {
			return loadVisibleData({...state, isDiffQueued: true}, context, [flash('Loading the diff …')]);
		}

		case 'mark': {
			return toggleReleaseMark(state, context);
		}

		case 'changes': {
			return withIntents(state, {kind: 'open-changes', release: getSelectedRelease(state)});
		}

		case 'adopt': {
			const release = getSelectedRelease(state);
			return withIntents(state, {kind: 'adopt', release: release && toReleaseName(release)});
		}

		case 'undo': {
			return withIntents(state, {kind: 'open-backups', release: null});
		}

		case 'sort': {
			const sort = releaseSortOrders[(releaseSortOrders.indexOf(state.sort) + 1) % releaseSortOrders.length]!;
			return loadVisibleData(sortAndSetRows({...state, sort}, state.sorted, context, true), context, [
				flash(`Sorted: ${sort}.`),
			]);
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: state.filter});
		}

		case 'back': {
			return state.filter === ''
				? nextState({...state, marked: new Map()})
				: loadVisibleData(setSortedRows({...state, filter: ''}, state.sorted, context, true), context);
		}

		case 'reload': {
			return nextState({...state, refused: new Set(), diagnoses: new Map(), order: {}}, [
				requestReleaseList(context),
			]);
		}

		default: {
			return nextState(state);
		}
	}
};

/** Shows a listing and, once it has ended, starts the watches from it. After a failure, the watch retries. */
const handleListing = (
	state: ReleasesState,
	report: EffectReport<ListedReleases>,
	context: ScreenContext,
): ListUpdate => {
	if (state.landed && report.kind === 'step' && report.step.kind === 'partial') {
		// The rows on screen are more complete.
		return nextState(state);
	}

	const releases = applyEffectReport(state.releases, report, context.now);
	const listed =
		releases.value === null || releases.value === state.releases.value
			? {...state, releases}
			: mergeListedRows({...state, releases}, releases.value.rows, context).state;
	if (report.kind !== 'ended') {
		return loadVisibleData(listed, context);
	}

	const {result} = report;
	const watch: EffectRequest = {use: 'watch-releases', input: {namespace: getNamespace(context), listed: result}};
	return addEffects(
		loadVisibleData(
			{...listed, landed: state.landed || result.ok},
			context,
			result.ok && !state.landed ? openSingleRelease(listed, context) : [],
		),
		[
			...(context.backend === 'folder' ? [] : [watch]),
			...(result.ok ? [requestHealth(result.value, context)] : []),
		],
	);
};

const handleRecordWatch = (
	state: ReleasesState,
	{report}: Extract<EffectEvent, {use: 'watch-releases'}>,
	context: ScreenContext,
): ListUpdate => {
	if (report.kind === 'ended' && !report.result.ok) {
		const {problem} = report.result;
		return nextState({
			...state,
			releases: {...state.releases, problem},
			recordWatch: {kind: 'offline', since: context.now, problem},
		});
	}

	if (report.kind !== 'step' || report.step.kind !== 'partial') {
		return nextState(state);
	}

	const {list, status} = report.step.value;
	const previous = state.recordWatch;
	if (list === null || status.kind === 'offline') {
		// A refresh restarts the watch, but not the outage.
		const isSameOutage = status.kind === 'offline' && previous.kind === 'offline';
		return nextState({...state, recordWatch: isSameOutage ? {...status, since: previous.since} : status});
	}

	const isReconnected = previous.kind === 'offline';
	const merged = mergeListedRows(
		{
			...state,
			releases: {...state.releases, value: list, problem: null, at: context.now},
			recordWatch: status,
			landed: true,
			// Reads that failed during the outage are repeated.
			...(isReconnected && {refused: new Set(), diagnoses: new Map(), order: {}}),
		},
		list.rows,
		context,
	);
	return addEffects(
		loadVisibleData(
			merged.state,
			context,
			announceChanges(isReconnected ? [...merged.changed, ...list.rows] : merged.changed),
		),
		state.landed ? [] : [requestHealth(list, context)],
	);
};

const handleReleaseListEffect = (state: ReleasesState, event: EffectEvent, context: ScreenContext): ListUpdate => {
	switch (event.use) {
		case 'list-releases': {
			return handleListing(state, event.report, context);
		}

		case 'watch-releases': {
			return handleRecordWatch(state, event, context);
		}

		case 'watch-health': {
			if (event.report.kind === 'stopped') {
				return nextState(state);
			}

			const health = applyEffectReport(notLoaded, event.report, context.now);
			const merged = mergeListedRows(
				{...state, health},
				state.sorted.filter(row => hasRecords(row)),
				context,
			);
			return loadVisibleData(
				merged.state,
				context,
				state.health.value === null ? [] : announceChanges(merged.changed),
			);
		}

		case 'check-releases': {
			const {report} = event;
			if (report.kind === 'step' || report.kind === 'started') {
				return nextState(state);
			}

			if (report.kind !== 'ended') {
				return nextState({...state, asked: new Set()});
			}

			const rows = report.result.ok ? report.result.value : [];
			const loaded = new Set(rows.filter(row => row.newest.decoded !== null).map(row => getLatestRecordKey(row)));
			const refused = state.refused.union(state.asked.difference(loaded));
			return loadVisibleData({...mergeDecodedRows(state, rows, context), refused, asked: new Set()}, context);
		}

		case 'summarize-release': {
			const diagnosed = applyDiagnosis(state, event.report, context);
			return diagnosed === state ? nextState(state) : loadVisibleData(diagnosed, context);
		}

		case 'triage-release': {
			const {value} = applyEffectReport(notLoaded, event.report, context.now);
			return value === null ? nextState(state) : loadVisibleData(adoptDiagnosis(state, value, context), context);
		}

		default: {
			return nextState(state);
		}
	}
};

export const updateReleases = (state: ReleasesState, event: ScreenEvent, context: ScreenContext): ListUpdate => {
	switch (event.kind) {
		case 'opened':
		case 'changed': {
			const isChanged = (key: string): boolean =>
				event.kind === 'changed' &&
				state.sorted.some(row => row.name === event.release.name && getReleaseRowKey(row) === key);
			return nextState(
				{...state, order: {}, diagnoses: new Map([...state.diagnoses].filter(([key]) => !isChanged(key)))},
				[requestReleaseList(context)],
			);
		}

		case 'verb': {
			return handleReleaseListCommand(
				{
					...state,
					usedAt: context.now,
					isDiffQueued: false,
					hasSelection: state.hasSelection || state.rows.length > 0,
				},
				event.verb,
				context,
			);
		}

		case 'effect': {
			return handleReleaseListEffect(state, event.event, context);
		}

		case 'filtered': {
			return loadVisibleData(setFilter(state, event.text, context), context);
		}

		case 'resized': {
			const height = getReleaseListHeight(state, context);
			return loadVisibleData(
				{...state, position: clampListPosition(state.position, state.rows.length, height)},
				context,
			);
		}

		case 'answer': {
			return nextState(state);
		}
	}
};
