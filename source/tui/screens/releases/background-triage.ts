import {isUnhealthy} from '../../../health/releases/evaluate.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import {ok} from '../../../shared/result.ts';
import {summarizeRelease, type ListedDiagnosis} from '../../state/diagnosis.ts';
import type {EffectReport, LoadedRelease} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {toReleaseName} from '../../state/intent.ts';
import {nextState} from '../../state/screen.ts';
import {getListLayout} from './layout.ts';
import {getSelectedRow, getVisibleRows, sortAndSetRows} from './rows.ts';
import {
	debounceMs,
	findDiagnosis,
	findPreview,
	getRowVersion,
	getWatchStatus,
	type DiagnosisEntry,
	type ReleasesState,
	type ListUpdate,
} from './state.ts';

/** Triages every release, one at a time: the selected one, then those on screen, then the rest. */

/** The average rate of the API requests that nobody is waiting for. */
const requestsPerSecond = 10;

/** Drift and logs can change without any sign in the list's watches. Only a list in use looks again. */
const maxAgeMs = 300_000;

const provisionalAgeMs = 30_000;

const maxPreviews = 8;

const startTriage = (
	state: ReleasesState,
	row: RowWithHealth,
	priority: NonNullable<ReleasesState['triaging']>['priority'],
	delayMs: number,
): ListUpdate =>
	nextState({...state, triaging: {key: getReleaseRowKey(row), version: getRowVersion(row), priority}}, [
		{use: 'summarize-release', delayMs, input: {...toReleaseName(row), isSelected: row === getSelectedRow(state)}},
	]);

/** No watch reports that a new pod has lasted, so its release is triaged again. */
function recheckProvisional(state: ReleasesState, visible: readonly RowWithHealth[], now: number): ListUpdate {
	for (const row of visible) {
		const entry = findDiagnosis(state, row);
		if (entry?.result.ok === true && entry.result.value.isProvisional) {
			const at = Math.max(entry.at + provisionalAgeMs, state.nextTriageAt, now);
			return startTriage(state, row, 'recheck', at - now);
		}
	}

	return nextState(state);
}

const isDue = (state: ReleasesState, row: RowWithHealth): boolean =>
	state.usedAt - (findDiagnosis(state, row)?.at ?? -Infinity) > maxAgeMs;

/** Whether the preview or the diff key waits for the selected release. */
function isAwaited(state: ReleasesState, selected: RowWithHealth, context: ScreenContext): boolean {
	if (!state.isDiffQueued && getListLayout(context).preview === null) {
		return false;
	}

	const hasFailed = findDiagnosis(state, selected)?.result.ok === false;
	return isDue(state, selected) || (!hasFailed && findPreview(state, selected) === undefined);
}

function findNextRow(state: ReleasesState, visible: readonly RowWithHealth[]): RowWithHealth | undefined {
	// A crash loop changes its row all the time, and the row already shows that problem.
	const needsTriage = (row: RowWithHealth): boolean =>
		isDue(state, row) && (!isUnhealthy(row.health) || !state.diagnoses.has(getReleaseRowKey(row)));
	const due = visible.filter(row => needsTriage(row));
	return (
		// Problems that the list cannot see by itself come first.
		due.find(({status, health: {problem}}) => status === 'deployed' && problem === null) ??
		due[0] ??
		state.rows.find(row => needsTriage(row)) ??
		state.sorted.find(row => needsTriage(row))
	);
}

export function requestDiagnosis(state: ReleasesState, context: ScreenContext): ListUpdate {
	const {health, triaging} = state;
	if ((health.value === null && health.problem === null) || getWatchStatus(state).kind === 'offline') {
		return nextState(state);
	}

	const selected = getSelectedRow(state);
	if (selected !== null && isAwaited(state, selected, context)) {
		return triaging?.priority === 'awaited' && triaging.key === getReleaseRowKey(selected)
			? nextState(state)
			: startTriage(state, selected, 'awaited', state.isDiffQueued ? 0 : debounceMs);
	}

	if (triaging !== null && triaging.priority !== 'recheck') {
		return nextState(state);
	}

	const {now, backend} = context;
	const visible = getVisibleRows(state, context);
	const row = findNextRow(state, visible);
	if (row === undefined) {
		return triaging === null && backend === 'cluster' ? recheckProvisional(state, visible, now) : nextState(state);
	}

	const delayMs = backend === 'cluster' ? Math.max(state.nextTriageAt - now, 1000) : debounceMs;
	return startTriage(state, row, 'background', delayMs);
}

function storeDiagnosis(
	state: ReleasesState,
	key: string,
	{entry, release}: {readonly entry: DiagnosisEntry; readonly release: LoadedRelease | null},
	context: ScreenContext,
): ReleasesState {
	const previews = release === null ? state.previews : [{entry, release}, ...state.previews].slice(0, maxPreviews);
	const diagnoses = new Map(state.diagnoses).set(key, entry);
	return sortAndSetRows({...state, diagnoses, previews, order: {}}, state.sorted, context);
}

export function applyDiagnosis(
	state: ReleasesState,
	report: EffectReport<ListedDiagnosis>,
	context: ScreenContext,
): ReleasesState {
	const {triaging} = state;
	if (triaging === null || report.kind !== 'ended') {
		return report.kind === 'stopped' ? {...state, triaging: null} : state;
	}

	const {result} = report;
	const {now} = context;
	const requests = result.ok ? result.value.diagnosis.requests : 5 * requestsPerSecond;
	return storeDiagnosis(
		{...state, triaging: null, nextTriageAt: now + (1000 * requests) / requestsPerSecond},
		triaging.key,
		{
			entry: {version: triaging.version, at: now, result: result.ok ? ok(result.value.diagnosis) : result},
			release: result.ok ? result.value.release : null,
		},
		context,
	);
}

/** Takes over the diagnosis of a release that the user has opened. */
export function adoptDiagnosis(state: ReleasesState, release: LoadedRelease, context: ScreenContext): ReleasesState {
	const {
		release: {namespace, name, standIn},
		revisions,
	} = release.history;
	const row = state.sorted.find(
		other => other.name === name && other.namespace === namespace && other.standIn?.type === standIn?.type,
	);
	if (row === undefined || (standIn === undefined && row.revision !== revisions[0]?.revision)) {
		return state;
	}

	const key = getReleaseRowKey(row);
	// The cheaper background triage must not replace this one.
	return storeDiagnosis(
		{...state, triaging: state.triaging?.key === key ? null : state.triaging},
		key,
		{entry: {version: getRowVersion(row), at: context.now, result: ok(summarizeRelease(release))}, release},
		context,
	);
}
