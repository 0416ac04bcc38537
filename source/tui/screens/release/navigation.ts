import type {ActionRequest} from '../../../actions/action.ts';
import {getRecordCacheKey} from '../../../kubernetes/object-metadata.ts';
import type {EffectRequest} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import type {Intent, ReleaseTab} from '../../state/intent.ts';
import {notLoaded} from '../../state/loading.ts';
import {nextState, type ScreenUpdate} from '../../state/screen.ts';
import {clampListPosition} from '../../state/scroll.ts';
import {setPaneText} from '../../state/text-pane.ts';
import {ensureDriftCheck} from './drift.ts';
import {buildRecordTabLines} from './record.ts';
import {ensureSequence} from './sequence.ts';
import {
	getHistoryPageSize,
	getLoadedRevisions,
	getSelectedRevision,
	getTabRecordPart,
	isDriftTab,
	isRecordPartTab,
	type ReleaseState,
} from './state.ts';

type NavigationUpdate = ScreenUpdate<ReleaseState>;

export const requestTriage = (state: ReleaseState): EffectRequest => ({
	use: 'triage-release',
	key: 'open',
	mode: 'latest',
	input: {...state.release, clientDead: state.clientDeadOverride?.reason ?? null, settle: false},
});

const requestAuditEntries = ({release}: ReleaseState): EffectRequest => ({
	use: 'read-acts',
	key: 'acts',
	mode: 'latest',
	input: release,
});

/** Reloads the release, and the journal if it was already loaded. */
export const requestReleaseRefresh = (state: ReleaseState): readonly EffectRequest[] => [
	requestTriage(state),
	...(state.acts.value === null ? [] : [requestAuditEntries(state)]),
];

/** Loads the journal the first time the History tab is opened. */
const ensureAuditEntries = (state: ReleaseState): NavigationUpdate => {
	const {value, busy, problem} = state.acts;
	return value === null && !busy && problem === null
		? nextState({...state, acts: {...state.acts, busy: true}}, [requestAuditEntries(state)])
		: nextState(state);
};

const ensureRevisionChanges = ({state, effects}: NavigationUpdate): NavigationUpdate => {
	const history = state.opened.value?.history;
	const changesOf = getLoadedRevisions(state)
		.map(({record}) => getRecordCacheKey(record.object))
		.join(' ');
	return history === undefined || changesOf === state.changesOf
		? nextState(state, effects)
		: nextState({...state, changesOf}, [
				...effects,
				{use: 'describe-revisions', key: 'changes', mode: 'latest', input: history},
			]);
};

/** Loads the text of the active tab if the selected revision or record part has changed. */
const ensureRecordPart = (state: ReleaseState): NavigationUpdate => {
	const {tab} = state;
	const history = state.opened.value?.history ?? null;
	const revision = getSelectedRevision(state);
	if (!isRecordPartTab(tab) || history === null || revision === null) {
		return nextState(state);
	}

	const part = getTabRecordPart(state, tab);
	const cacheKey = `${part} ${getRecordCacheKey(revision.record.object)}`;
	if (state[tab].of === cacheKey) {
		return nextState(state);
	}

	// Clear another revision's text, so that it does not appear under the new title while loading.
	const subject = `${part} ${revision.record.object.name}`;
	const text = state[tab].subject === subject ? state[tab].text : notLoaded;
	return nextState({...state, [tab]: {...state[tab], of: cacheKey, subject, text}}, [
		{use: 'read-part', key: tab, mode: 'latest', input: {history, revision, part}},
	]);
};

const syncRecordTab = (state: ReleaseState): ReleaseState => {
	const revision = getSelectedRevision(state);
	return state.tab === 'record' && revision !== null
		? {
				...state,
				record: setPaneText(
					state.record,
					buildRecordTabLines(revision)
						.map(({text}) => text)
						.join('\n'),
					true,
				),
			}
		: state;
};

export const loadActiveTab = (state: ReleaseState): NavigationUpdate => {
	if (state.tab === 'history') {
		return ensureRevisionChanges(ensureAuditEntries(state));
	}

	if (state.tab === 'sequence') {
		return ensureSequence(state);
	}

	return isDriftTab(state.tab) ? ensureDriftCheck(state) : ensureRecordPart(syncRecordTab(state));
};

/** Selects a revision by its index in the history. The selection applies to all tabs. */
export const goToRevision = (state: ReleaseState, cursor: number, context: ScreenContext): NavigationUpdate => {
	const history = clampListPosition(
		{...state.history, cursor},
		getLoadedRevisions(state).length,
		getHistoryPageSize(context),
	);
	const selected = {...state, history};
	return loadActiveTab(
		history.cursor === state.history.cursor ? selected : {...selected, record: {...state.record, top: 0, left: 0}},
	);
};

export const openTab = (state: ReleaseState, tab: ReleaseTab): NavigationUpdate => loadActiveTab({...state, tab});

/** Opens the Record tab and selects the given revision if it exists. */
export const openRecord = (state: ReleaseState, revision: number | null, context: ScreenContext): NavigationUpdate => {
	const index =
		revision === null ? -1 : getLoadedRevisions(state).findIndex(candidate => candidate.revision === revision);
	return index === -1 ? openTab(state, 'record') : goToRevision({...state, tab: 'record'}, index, context);
};

export const openPlan = (state: ReleaseState, actionRequest: ActionRequest): Intent => ({
	kind: 'open-plan',
	release: state.release,
	actionRequest,
	clientDeadOverride: state.clientDeadOverride,
});

/** Returns the highest revision number below the selected one, or null if there is none. */
export const getPreviousRevisionNumber = (state: ReleaseState): number | null => {
	const selected = getSelectedRevision(state)?.revision ?? null;
	const olderRevisions = getLoadedRevisions(state).flatMap(({revision}) =>
		revision !== null && selected !== null && revision < selected ? [revision] : [],
	);
	return olderRevisions.length === 0 ? null : Math.max(...olderRevisions);
};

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
