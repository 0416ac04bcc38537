import type {ActionRequest} from '../../../actions/action.ts';
import {getRecordCacheKey} from '../../../kubernetes/object-metadata.ts';
import type {EffectRequest} from '../../state/effect.ts';
import {openPlanFor, type Intent, type ReleaseTab} from '../../state/intent.ts';
import {notLoaded} from '../../state/loading.ts';
import {nextState, type ScreenUpdate} from '../../state/screen.ts';
import {clamp} from '../../state/scroll.ts';
import {ensureDriftCheck} from './drift.ts';
import {ensureLive} from './live/load.ts';
import type {RecordState} from './record/state.ts';
import {ensureRecordText} from './record/update.ts';
import {getLoadedRevisions, getRecordSource, getSelectedRevision, type ReleaseState} from './state.ts';

type NavigationUpdate = ScreenUpdate<ReleaseState>;

export const requestTriage = (state: ReleaseState): EffectRequest => ({
	use: 'triage-release',
	input: {...state.release, clientDead: state.clientDeadOverride?.reason ?? null, log: state.log},
});

const ensureRevisionChanges = ({state, effects}: NavigationUpdate): NavigationUpdate => {
	const history = state.opened.value?.history;
	const changesOf = getLoadedRevisions(state)
		.map(({record}) => getRecordCacheKey(record.object))
		.join(' ');
	return history === undefined || changesOf === state.changesOf
		? nextState(state, effects)
		: nextState({...state, changesOf}, [...effects, {use: 'describe-revisions', input: history}]);
};

/** Compares the selected revision with the marked one, or else with the one before it. */
export const getComparedRevisions = (state: ReleaseState): readonly [number, number] | null => {
	const selected = getSelectedRevision(state)?.revision ?? null;
	const other = state.marked === null || state.marked === selected ? getPreviousRevisionNumber(state) : state.marked;
	return selected === null || other === null ? null : [Math.min(selected, other), Math.max(selected, other)];
};

const ensureHistoryDiff = ({state, effects}: NavigationUpdate): NavigationUpdate => {
	const history = state.opened.value?.history;
	const compared = getComparedRevisions(state);
	const key = compared?.join(' ') ?? '';
	if (history === undefined || compared === null || key === state.diff.key) {
		return nextState(state, effects);
	}

	const [before, after] = compared;
	return nextState({...state, diff: {key, text: notLoaded}}, [
		...effects,
		{use: 'read-diff', input: {history, before, after, all: false}},
	]);
};

export const withRecordUpdate = (state: ReleaseState, update: ScreenUpdate<RecordState>): NavigationUpdate => ({
	...update,
	state: {...state, record: update.state},
});

export const loadActiveTab = (state: ReleaseState): NavigationUpdate => {
	switch (state.tab) {
		case 'decision':
		case 'live': {
			return ensureLive(state);
		}

		case 'history': {
			return ensureHistoryDiff(ensureRevisionChanges(nextState(state)));
		}

		case 'drift': {
			return ensureDriftCheck(state);
		}

		case 'record': {
			const source = getRecordSource(state);
			return source === null ? nextState(state) : withRecordUpdate(state, ensureRecordText(state.record, source));
		}
	}
};

/** Selects a revision by its index in the history. The selection applies to all tabs. */
export const goToRevision = (state: ReleaseState, cursor: number): NavigationUpdate =>
	loadActiveTab({...state, history: {cursor: clamp(cursor, 0, getLoadedRevisions(state).length - 1)}});

/** Leaving the Record tab hides its secrets again. */
export const openTab = (state: ReleaseState, tab: ReleaseTab, part = state.record.part): NavigationUpdate =>
	loadActiveTab({
		...state,
		tab,
		record: {...state.record, part, isRevealed: state.record.isRevealed && tab === 'record'},
	});

/** Opens the metadata of a revision's record, or of the selected one if there is no such revision. */
export const openRecord = (state: ReleaseState, revision: number | null): NavigationUpdate => {
	const cursor =
		revision === null ? -1 : getLoadedRevisions(state).findIndex(candidate => candidate.revision === revision);
	return openTab(cursor === -1 ? state : {...state, history: {cursor}}, 'record', 'metadata');
};

export const openPlan = (state: ReleaseState, actionRequest: ActionRequest): Intent =>
	openPlanFor(state.release, actionRequest, state.clientDeadOverride);

function findRevisionBefore(state: ReleaseState, later: number | null): number | null {
	const older = getLoadedRevisions(state).flatMap(({revision}) =>
		revision !== null && later !== null && revision < later ? [revision] : [],
	);
	return older.length === 0 ? null : Math.max(...older);
}

/** Returns the highest revision number below the selected one, or null if there is none. */
export const getPreviousRevisionNumber = (state: ReleaseState): number | null =>
	findRevisionBefore(state, getSelectedRevision(state)?.revision ?? null);

/** Compares a revision with the one before it. Returns null if there is none. */
export function openChangesOf(state: ReleaseState, revision: number | null): Intent | null {
	const before = findRevisionBefore(state, revision);
	return revision === null || before === null ? null : openDiff(state, before, revision);
}

/** Returns null if the history has not loaded yet. */
export const openDiff = (state: ReleaseState, first: number, second: number): Intent | null =>
	state.opened.value === null
		? null
		: {
				kind: 'open-diff',
				release: state.release,
				history: state.opened.value.history,
				before: Math.min(first, second),
				after: Math.max(first, second),
			};
