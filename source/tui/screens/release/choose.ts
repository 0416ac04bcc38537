import type {ActionRequest} from '../../../actions/action.ts';
import {stateKey} from '../../../core/object/stored-object.ts';
import type {EffectRequest} from '../../state/effect.ts';
import type {Intent, Tab} from '../../state/intent.ts';
import {notLoaded} from '../../state/loading.ts';
import {next, type Outcome} from '../../state/outcome.ts';
import {settle} from '../../state/scroll.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {withText} from '../../state/text-pane.ts';
import {compare} from './drift/model.ts';
import {recordText} from './record.ts';
import {chosenRevision, historyRows, isDriftTab, isPartTab, partOf, revisionsOf, type ReleaseState} from './state.ts';

type Next = Outcome<ReleaseState>;

export const reading = (state: ReleaseState): EffectRequest => ({
	use: 'triage-release', key: 'open', mode: 'latest', input: {...state.release, clientDead: state.word?.reason ?? null, settle: false},
});

const readingActs = ({release}: ReleaseState): EffectRequest => ({
	use: 'read-acts', key: 'acts', mode: 'latest', input: release,
});

/** Reloads the release, and the journal if it was already loaded. */
export const readingAgain = (state: ReleaseState): readonly EffectRequest[] => [reading(state), ...state.acts.value === null ? [] : [readingActs(state)]];

/** Loads the journal the first time the History tab is opened. */
const withActs = (state: ReleaseState): Next => {
	const {value, busy, problem} = state.acts;
	return value === null && !busy && problem === null ? next({...state, acts: {...state.acts, busy: true}}, [readingActs(state)]) : next(state);
};

/** Loads the text of the active tab if the selected revision or record part has changed. */
const withPart = (state: ReleaseState): Next => {
	const {tab} = state;
	const history = state.opened.value?.history ?? null;
	const revision = chosenRevision(state);
	if (!isPartTab(tab) || history === null || revision === null) {
		return next(state);
	}

	const part = partOf(state, tab);
	const of = `${part} ${stateKey(revision.record.object)}`;
	if (state[tab].of === of) {
		return next(state);
	}

	// Clear the old text so that it does not appear under the new revision's title while loading.
	return next({...state, [tab]: {...state[tab], of, text: notLoaded}}, [{
		use: 'read-part', key: tab, mode: 'latest', input: {history, revision, part},
	}]);
};

const withRecord = (state: ReleaseState): ReleaseState => {
	const revision = chosenRevision(state);
	return state.tab === 'record' && revision !== null ? {...state, record: withText(state.record, recordText(revision).map(({text}) => text).join('\n'), true)} : state;
};

export const shown = (state: ReleaseState): Next => {
	if (state.tab === 'history') {
		return withActs(state);
	}

	return isDriftTab(state.tab) ? compare(state) : withPart(withRecord(state));
};

/** Selects a revision by its index in the history. The selection applies to all tabs. */
export const choose = (state: ReleaseState, cursor: number, surroundings: Surroundings): Next => {
	const history = settle({...state.history, cursor}, revisionsOf(state).length, historyRows(surroundings));
	const chosen = {...state, history};
	return shown(history.cursor === state.history.cursor ? chosen : {...chosen, record: {...state.record, top: 0, left: 0}});
};

export const openTab = (state: ReleaseState, tab: Tab): Next => shown({...state, tab});

/** Opens the Record tab and selects the given revision if it exists. */
export const openRecord = (state: ReleaseState, revision: number | null, surroundings: Surroundings): Next => {
	const at = revision === null ? -1 : revisionsOf(state).findIndex(candidate => candidate.revision === revision);
	return at === -1 ? openTab(state, 'record') : choose({...state, tab: 'record'}, at, surroundings);
};

export const openPlan = (state: ReleaseState, goal: ActionRequest): Intent => ({
	kind: 'open-plan', release: state.release, goal, word: state.word,
});

/** Returns the highest revision number below the selected one, or null if there is none. */
export const revisionBefore = (state: ReleaseState): number | null => {
	const chosen = chosenRevision(state)?.revision ?? null;
	const lower = revisionsOf(state).flatMap(({revision}) => revision !== null && chosen !== null && revision < chosen ? [revision] : []);
	return lower.length === 0 ? null : Math.max(...lower);
};

/** Returns null if the history has not loaded yet. */
export const openDiff = (state: ReleaseState, one: number, other: number): Intent | null => state.opened.value === null
	? null
	: {
		kind: 'open-diff', release: state.release, history: state.opened.value.history, before: Math.min(one, other), after: Math.max(one, other),
	};
