import {isUnhealthy} from '../../../health/releases/evaluate.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import {ok} from '../../../shared/result.ts';
import {summarizeRelease, type Diagnosis} from '../../state/diagnosis.ts';
import type {EffectReport, LoadedRelease} from '../../state/effect.ts';
import {isWideLayout, type ScreenContext} from '../../state/environment.ts';
import {nextState} from '../../state/screen.ts';
import {getSelectedRow, sortAndSetRows} from './rows.ts';
import {
	debounceMs,
	findDiagnosis,
	getReleaseListHeight,
	getRowVersion,
	getWatchStatus,
	hasProblem,
	type DiagnosisEntry,
	type ReleasesState,
	type ListUpdate,
} from './state.ts';

/** Triages the visible releases one at a time, the selected one first. */

/** The average rate of the API requests that nobody is waiting for. */
const requestsPerSecond = 10;

/** Drift and logs can change without any sign in the list's watches. Only a list in use looks again. */
const maxAgeMs = 300_000;

const provisionalAgeMs = 30_000;

const startTriage = (
	state: ReleasesState,
	row: RowWithHealth,
	priority: NonNullable<ReleasesState['triaging']>['priority'],
	delayMs: number,
): ListUpdate =>
	nextState(
		{...state, triaging: {key: getReleaseRowKey(row), name: row.name, version: getRowVersion(row), priority}},
		[{use: 'summarize-release', delayMs, input: {namespace: row.namespace, name: row.name}}],
	);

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

export function requestDiagnosis(state: ReleasesState, {size, height, now, backend}: ScreenContext): ListUpdate {
	const {health, triaging, position, rows} = state;
	if ((health.value === null && health.problem === null) || getWatchStatus(state).kind === 'offline') {
		return nextState(state);
	}

	const isDue = (row: RowWithHealth): boolean =>
		row.newest !== null && state.usedAt - (findDiagnosis(state, row)?.at ?? -Infinity) > maxAgeMs;
	const selected = getSelectedRow(state);
	const isAwaited = selected !== null && isWideLayout(size) && isDue(selected);
	const isBusy = isAwaited
		? triaging?.priority === 'awaited' && triaging.key === getReleaseRowKey(selected)
		: triaging !== null && triaging.priority !== 'recheck';
	if (isBusy) {
		return nextState(state);
	}

	if (isAwaited) {
		return startTriage(state, selected, 'awaited', debounceMs);
	}

	const visible = rows.slice(position.top, position.top + getReleaseListHeight(state, height));
	const due = visible
		.filter(row => isDue(row))
		// A crash loop changes its row all the time, and the row already shows that problem.
		.filter(row => !isUnhealthy(row.health) || !state.diagnoses.has(getReleaseRowKey(row)));
	// Problems that the list cannot see by itself come first.
	const row = due.find(({status, health: {problem}}) => status === 'deployed' && problem === null) ?? due[0];
	if (row === undefined) {
		return triaging === null && backend === 'cluster' ? recheckProvisional(state, visible, now) : nextState(state);
	}

	return startTriage(
		state,
		row,
		'background',
		backend === 'cluster' ? Math.max(state.nextTriageAt - now, 1000) : debounceMs,
	);
}

function storeDiagnosis(
	state: ReleasesState,
	{key, name}: {readonly key: string; readonly name: string},
	entry: DiagnosisEntry,
	context: ScreenContext,
): ReleasesState {
	const stored = {
		...state,
		diagnoses: new Map(state.diagnoses).set(key, entry),
		diagnosedNames: new Set(state.diagnosedNames).add(name),
		order: {},
	};
	const hadProblem = hasProblem(state.diagnoses.get(key));
	return hadProblem || hasProblem(entry) ? sortAndSetRows(stored, state.sorted, context) : stored;
}

export function applyDiagnosis(
	state: ReleasesState,
	report: EffectReport<Diagnosis>,
	context: ScreenContext,
): ReleasesState {
	const {triaging} = state;
	if (triaging === null || report.kind !== 'ended') {
		return report.kind === 'stopped' ? {...state, triaging: null} : state;
	}

	const {result} = report;
	const {now} = context;
	const requests = result.ok ? result.value.requests : 5 * requestsPerSecond;
	return storeDiagnosis(
		{...state, triaging: null, nextTriageAt: now + (1000 * requests) / requestsPerSecond},
		triaging,
		{version: triaging.version, at: now, result},
		context,
	);
}

/** Takes over the diagnosis of a release that the user has opened. */
export function adoptDiagnosis(state: ReleasesState, release: LoadedRelease, context: ScreenContext): ReleasesState {
	const {
		release: {namespace, name},
		revisions,
	} = release.history;
	const row = state.sorted.find(other => other.name === name && other.namespace === namespace);
	if (row === undefined || row.revision !== revisions[0]?.revision) {
		return state;
	}

	const key = getReleaseRowKey(row);
	const previous = state.diagnoses.get(key)?.result;
	const changes = new Map(
		previous?.ok === true ? previous.value.revisions.map(item => [item.revision, item.changes]) : [],
	);
	// The cheaper background triage must not replace this one.
	return storeDiagnosis(
		{...state, triaging: state.triaging?.key === key ? null : state.triaging},
		{key, name},
		{version: getRowVersion(row), at: context.now, result: ok(summarizeRelease(release, changes))},
		context,
	);
}
