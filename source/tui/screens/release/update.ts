import type {Verb} from '../../keys/table.ts';
import type {EffectEvent} from '../../state/effect.ts';
import {tabs, type Tab} from '../../state/intent.ts';
import {follow} from '../../state/loading.ts';
import {ask, next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import {textRoom, type TextPane} from '../../state/pane-rows.ts';
import {settle} from '../../state/scroll.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {readOn, search, withText} from '../../state/text-pane.ts';
import {askWord, otherLock} from '../../state/word.ts';
import {onAct, onActionAnswer} from './act.ts';
import {choose, openTab, reading, readingAgain, shown} from './choose.ts';
import {onDecision} from './decision/model.ts';
import {onCompared, onDrift} from './drift/model.ts';
import {onHistory} from './history/model.ts';
import {chosenRevision, historyRows, isDriftTab, isPartTab, isWatching, revisionsOf, type PartTabName, type ReleaseState} from './state.ts';

type Next = Outcome<ReleaseState>;

const paneOf = (state: ReleaseState): TextPane | null => {
	if (state.tab === 'record') {
		return state.record;
	}

	if (isDriftTab(state.tab)) {
		return state.comparison[state.tab].pane;
	}

	return isPartTab(state.tab) ? state[state.tab].pane : null;
};

const withPane = (state: ReleaseState, pane: TextPane): ReleaseState => {
	const {tab} = state;
	if (tab === 'record') {
		return {...state, record: pane};
	}

	if (isDriftTab(tab)) {
		return {...state, comparison: {...state.comparison, [tab]: {...state.comparison[tab], pane}}};
	}

	return isPartTab(tab) ? {...state, [tab]: {...state[tab], pane}} : state;
};

const searchText = (state: ReleaseState, query: string, surroundings: Surroundings): ReleaseState => {
	const pane = paneOf(state);
	return pane === null ? state : withPane(state, search(pane, query, textRoom(surroundings)));
};

/** Returns null if text tabs do not handle the command. */
const onText = (state: ReleaseState, verb: Verb, surroundings: Surroundings): Next | null => {
	if (verb === 'next' || verb === 'previous') {
		return choose(state, state.history.cursor + (verb === 'previous' ? 1 : -1), surroundings);
	}

	if (verb === 'all' && state.tab === 'values') {
		return shown({...state, computed: !state.computed});
	}

	const pane = paneOf(state);
	const moved = pane === null ? null : readOn(pane, verb, textRoom(surroundings));
	return moved === null ? null : next(withPane(state, moved));
};

const onPart = (state: ReleaseState, tab: PartTabName, event: Extract<EffectEvent, {use: 'read-part'}>, now: number): ReleaseState => {
	const before = state[tab];
	const text = follow(before.text, event.report, now);
	const pane = text.value === null || text.value === before.text.value ? before.pane : withText(before.pane, text.value.text, true);
	return {...state, [tab]: {...before, text, pane}};
};

const askClientDead = (state: ReleaseState): Next => {
	const revision = state.opened.value?.triage.lock?.revision ?? null;
	return revision === null ? next(state) : ask(state, {kind: 'ask', question: askWord(state.release.name, revision)});
};

const verbTabs: Readonly<Partial<Record<Verb, Tab>>> = {
	'tab-decision': 'decision', 'tab-history': 'history', 'tab-drift': 'drift', 'tab-live': 'live', 'tab-values': 'values', 'tab-manifest': 'manifest', 'tab-hooks': 'hooks', 'tab-record': 'record',
};

/** Returns null if the active tab does not handle the command. */
const onTab = (state: ReleaseState, verb: Verb, surroundings: Surroundings): Next | null => {
	switch (state.tab) {
		case 'decision': {
			return onDecision(state, verb, surroundings);
		}

		case 'history': {
			return onHistory(state, verb, surroundings);
		}

		case 'drift':
		case 'live': {
			return onDrift(state, state.tab, verb, surroundings);
		}

		default: {
			return onText(state, verb, surroundings);
		}
	}
};

const onVerb = (state: ReleaseState, verb: Verb, surroundings: Surroundings): Next => {
	const tab = verbTabs[verb];
	if (tab !== undefined) {
		return openTab(state, tab);
	}

	if (verb === 'next-tab' || verb === 'previous-tab') {
		const {length} = tabs;
		return openTab(state, tabs[(tabs.indexOf(state.tab) + (verb === 'next-tab' ? 1 : -1) + length) % length]!);
	}

	const own = onTab(state, verb, surroundings) ?? onAct(state, verb);
	if (own !== null) {
		return own;
	}

	switch (verb) {
		case 'client-dead': {
			return askClientDead(state);
		}

		case 'skip-watch': {
			return isWatching(state) ? ask(state, {kind: 'stop', key: 'open'}) : next(state);
		}

		case 'filter': {
			const pane = paneOf(state);
			return pane === null ? next(state) : ask(state, {kind: 'filter', text: pane.query, prompt: '/'});
		}

		case 'reload': {
			return next(state, readingAgain(state));
		}

		case 'back': {
			return ask(state, {kind: 'back'});
		}

		default: {
			return next(state);
		}
	}
};

const onTriage = (state: ReleaseState, event: Extract<EffectEvent, {use: 'triage-release'}>, surroundings: Surroundings): Next => {
	const chosen = state.history.cursor === 0 ? state.requestedRevision : chosenRevision(state)?.revision ?? null;
	const opened = follow(state.opened, event.report, surroundings.now);
	const lock = opened.value?.triage.lock ?? null;
	if (state.word !== null && lock !== null && lock.revision !== state.word.revision) {
		const unsaid = {...state, word: null};
		return next(unsaid, [reading(unsaid)], [{kind: 'flash', tone: 'said', text: otherLock(state.word)}]);
	}

	const read = {...state, opened, finding: Math.min(state.finding, Math.max((opened.value?.triage.findings.length ?? 0) - 1, 0))};
	if (opened.value === state.opened.value) {
		return next(read);
	}

	const at = chosen === null ? 0 : opened.value?.history.revisions.findIndex(({revision}) => revision === chosen) ?? 0;
	return choose({...read, requestedRevision: null}, Math.max(at, 0), surroundings);
};

const onEffect = (state: ReleaseState, event: EffectEvent, surroundings: Surroundings): Next => {
	switch (event.use) {
		case 'triage-release': {
			return onTriage(state, event, surroundings);
		}

		case 'read-drift': {
			return next(onCompared(state, event, surroundings.now));
		}

		case 'read-acts': {
			return next({...state, acts: follow(state.acts, event.report, surroundings.now)});
		}

		case 'read-part': {
			const tab = tabs.find(name => name === event.key);
			return next(tab !== undefined && isPartTab(tab) ? onPart(state, tab, event, surroundings.now) : state);
		}

		default: {
			return next(state);
		}
	}
};

export const updateRelease = (state: ReleaseState, event: ScreenEvent, surroundings: Surroundings): Next => {
	switch (event.kind) {
		case 'opened': {
			return next(state, [reading(state)]);
		}

		case 'changed': {
			return next(state, readingAgain(state));
		}

		case 'verb': {
			return onVerb(state, event.verb, surroundings);
		}

		case 'effect': {
			return onEffect(state, event.event, surroundings);
		}

		case 'answer': {
			const planned = onActionAnswer(state, event.question, event.texts[0] ?? '');
			if (planned !== null) {
				return planned;
			}

			const revision = state.opened.value?.triage.lock?.revision ?? null;
			const [reason = ''] = event.texts;
			const told = {...state, word: revision === null ? null : {revision, reason}, line: null};
			return event.question === 'client-dead' ? next(told, [reading(told)]) : next(state);
		}

		case 'filtered': {
			return next(searchText(state, event.text, surroundings));
		}

		case 'resized': {
			return next({...state, history: settle(state.history, revisionsOf(state).length, historyRows(surroundings))});
		}
	}
};
