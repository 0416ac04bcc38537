/** Combines what a row shows by itself with its diagnosis. */
import {compareStates, needsAttention, type ReleaseState} from '../../../health/release-state.ts';
import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {getReleaseRowKey} from '../../../release/history/summaries.ts';
import type {LockClock} from '../../../release/history/timeout.ts';
import {decideRowState} from '../../../triage/state.ts';
import {getRowVersion, getWatchStatus, type DiagnosisEntry, type ReleasesState} from './state.ts';

/** `isWaiting` means that nothing can be said about the release until it has been triaged. */
export type RowState = ReleaseState & {readonly isWaiting: boolean};

export type GetRowState = (row: RowWithHealth) => RowState;

function labelFluxStatus({helmRelease}: RowWithHealth): string {
	if (helmRelease?.state === 'suspended') {
		return 'Flux suspended';
	}

	if (helmRelease !== undefined && helmRelease.state !== 'ready') {
		return 'waiting for Flux';
	}

	return helmRelease?.isRemote === true ? 'remote cluster' : '';
}

/** Triage can add a problem or explain it better, but never hides one that the records or pods show. */
function combineStates(listed: ReleaseState, {result}: DiagnosisEntry): ReleaseState {
	const triaged: ReleaseState = result.ok ? result.value.state : {name: 'unknown', problem: 'triage failed'};
	const isMilder =
		triaged.name === 'at-risk' ? compareStates(listed.name, triaged.name) < 0 : !needsAttention(triaged.name);
	return isMilder && listed.problem !== '' ? listed : triaged;
}

function evaluateRow(row: RowWithHealth, clock: LockClock, entry: DiagnosisEntry | undefined): RowState {
	const listed = decideRowState(row, clock);
	const isTriaged = entry !== undefined && entry.version === getRowVersion(row);
	const {name, problem} = isTriaged ? combineStates(listed, entry) : listed;
	const flux = needsAttention(name) ? '' : labelFluxStatus(row);
	return {name, problem: flux === '' ? problem : flux, isWaiting: !isTriaged && problem === ''};
}

type CachedRow = {readonly key: string; readonly entry: DiagnosisEntry | undefined; readonly state: RowState};

/** Typing a filter recounts thousands of rows. Only deployed ones are cached, because a lock becomes stale with time. */
const deployedRows = new WeakMap<RowWithHealth, CachedRow>();

/** What worked before the connection was lost may not any more, so diagnoses are withheld while offline. */
export function createStateLookup(list: ReleasesState, clock: LockClock): GetRowState {
	const isOffline = getWatchStatus(list).kind === 'offline';
	return row => {
		if (isOffline) {
			return {...evaluateRow(row, clock, undefined), isWaiting: false};
		}

		const cached = deployedRows.get(row);
		const key = cached?.key ?? getReleaseRowKey(row);
		const entry = list.diagnoses.get(key);
		if (cached !== undefined && cached.entry === entry) {
			return cached.state;
		}

		const state = evaluateRow(row, clock, entry);
		if (row.status === 'deployed') {
			deployedRows.set(row, {key, entry, state});
		}

		return state;
	};
}
