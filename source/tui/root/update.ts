import {bindingFor} from '../keys/binding.ts';
import type {Keystroke} from '../keys/keystroke.ts';
import type {Verb} from '../keys/table.ts';
import {getModal, isModal} from '../modals/registry.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import {writes, type Command, type EffectEvent} from '../state/effect.ts';
import type {FlashTone, Intent} from '../state/intent.ts';
import type {ModalEvent} from '../state/modal.ts';
import type {Outcome, ScreenEvent} from '../state/outcome.ts';
import {bindingsInForce, isWriting} from './bindings.ts';
import type {InitialRelease, Message} from './message.ts';
import {bodyRows, surroundingsOf, topModal, topScreen, type RootState} from './state.ts';

type Next = {readonly state: RootState; readonly commands: readonly Command[]};

const done = (state: RootState, commands: readonly Command[] = []): Next => ({state, commands});

/** Applies another update to a result and concatenates the commands of both. */
const andThen = ({state, commands}: Next, step: (state: RootState) => Next): Next => {
	const following = step(state);
	return {state: following.state, commands: [...commands, ...following.commands]};
};

/** Chains one update per item, in order. */
const each = <T>(start: Next, items: readonly T[], step: (state: RootState, item: T) => Next): Next => {
	let reached = start;
	for (const item of items) {
		reached = andThen(reached, state => step(state, item));
	}

	return reached;
};

const flashFor = 5000;

const flash = (state: RootState, tone: FlashTone, text: string): RootState => ({...state, flash: {tone, text, at: state.now}});

/** Errors do not expire; they stay visible until a key is pressed. */
const fade = (state: RootState): RootState => state.flash !== null && state.flash.tone !== 'wrong' && state.now - state.flash.at >= flashFor ? {...state, flash: null} : state;

const track = (state: RootState, owner: string, {use, key, report}: EffectEvent): RootState => {
	const others = state.running.filter(running => running.owner !== owner || running.key !== key);
	switch (report.kind) {
		case 'started': {
			return {
				...state, running: [...others, {
					owner, key, use, mode: writes.has(use) ? 'exclusive' : 'latest',
				}],
			};
		}

		case 'ended':
		case 'stopped': {
			return {...state, running: others};
		}

		case 'step':
		case 'refused': {
			return state;
		}
	}
};

const replaceScreen = (state: RootState, id: string, screen: ScreenState): RootState => {
	const [first, ...rest] = state.screens.map(layer => layer.id === id ? {id, state: screen} : layer);
	return {...state, screens: [first!, ...rest]};
};

/** Stores a screen's new state, schedules its effects and handles its intents. */
const settleScreen = (state: RootState, id: string, {state: screen, effects, intents}: Outcome<ScreenState>): Next => {
	const placed = replaceScreen(state, id, screen);
	const commands = effects.map((effect): Command => ({kind: 'run', effect: {...effect, owner: id}}));
	// A screen that finishes loading in the background must not cover the one in use.
	const allowed = intents.filter(({kind}) => id === topScreen(state).id || !kind.startsWith('open-'));
	return each(done(placed, commands), allowed, obey);
};

const toScreen = (state: RootState, id: string, event: ScreenEvent): Next => {
	const layer = state.screens.find(candidate => candidate.id === id);
	return layer === undefined ? done(state) : settleScreen(state, id, getScreen(layer.state.kind).update(layer.state, event, surroundingsOf(state)));
};

const toTop = (state: RootState, event: ScreenEvent): Next => toScreen(state, topScreen(state).id, event);

const push = (state: RootState, screen: ScreenState): Next => {
	const id = `screen-${state.serial}`;
	return toScreen({...state, screens: [...state.screens, {id, state: screen}], modals: [], serial: state.serial + 1}, id, {kind: 'opened'});
};

const pop = (state: RootState): Next => {
	const [first, ...rest] = state.screens;
	const gone = rest.at(-1);
	return gone === undefined
		? done(state)
		: andThen(
			done({...state, screens: [first, ...rest.slice(0, -1)], modals: []}, [{
				kind: 'stop', owner: gone.id, key: null, writes: false,
			}]),
			following => toTop(following, {kind: 'resized'}),
		);
};

const obey = (state: RootState, intent: Intent): Next => {
	switch (intent.kind) {
		case 'back': {
			return pop(state);
		}

		case 'flash': {
			return done(flash(state, intent.tone, intent.text));
		}

		case 'copy': {
			return done(flash(state, 'done', intent.said), [{kind: 'copy', text: intent.text}]);
		}

		case 'stop': {
			return done(state, [{
				kind: 'stop', owner: topScreen(state).id, key: intent.key, writes: true,
			}]);
		}

		case 'answer': {
			return toTop(state, {kind: 'answer', question: intent.question, texts: intent.texts});
		}

		case 'filtered': {
			return toTop(state, {kind: 'filtered', text: intent.text});
		}

		case 'verb': {
			return onVerb(state, intent.verb);
		}

		case 'changed': {
			return each(done(state), state.screens.slice(0, -1), (following, {id}) => toScreen(following, id, {kind: 'changed', release: intent.release}));
		}

		default: {
			return isModal(intent)
				? done({...state, modals: [...state.modals, getModal(intent.kind).open(intent)]})
				: push(state, openScreen(intent, state.ground));
		}
	}
};

const stopOrQuit = (state: RootState): Next => {
	if (isWriting(state)) {
		// Do not open a second prompt while one is already open.
		return topModal(state) === null ? toTop(state, {kind: 'verb', verb: 'stop'}) : done(state);
	}

	return state.running.length === 0
		? done(state, [{kind: 'quit'}])
		: done(flash({...state, running: []}, 'said', 'Loading canceled. Press ctrl-c again to quit.'), [{
			kind: 'stop', owner: null, key: null, writes: false,
		}]);
};

/** Returns null if the command is specific to a screen. */
const onOwnVerb = (state: RootState, verb: Verb): Next | null => {
	switch (verb) {
		case 'help': {
			const {state: screen} = topScreen(state);
			return obey(state, {kind: 'help', title: getScreen(screen.kind).helpTitle(screen), bindings: bindingsInForce(state)});
		}

		case 'palette': {
			const commands = bindingsInForce(state).filter(binding => binding.group !== 'move' && binding.verb !== 'palette');
			return obey(state, {kind: 'palette', bindings: commands});
		}

		case 'redraw': {
			return done(state, [{kind: 'redraw'}]);
		}

		case 'suspend': {
			return done(state, [{kind: 'suspend'}]);
		}

		case 'stop': {
			return stopOrQuit(state);
		}

		case 'quit': {
			return done(state, [{kind: 'quit'}]);
		}

		default: {
			return null;
		}
	}
};

const onVerb = (state: RootState, verb: Verb): Next => onOwnVerb(state, verb) ?? toTop(state, {kind: 'verb', verb});

const toModal = (state: RootState, event: ModalEvent): Next => {
	const modal = topModal(state)!;
	const outcome = getModal(modal.kind).update(modal, event, bodyRows(state));
	const below = state.modals.slice(0, -1);
	const settled = done({...state, modals: outcome.close ? below : [...below, outcome.state]});
	return each(settled, outcome.intents, obey);
};

const onKey = (before: RootState, key: Keystroke): Next => {
	const state = {...before, flash: null};
	const modal = topModal(state);
	const binding = bindingFor(bindingsInForce(state), key.name);
	if (binding === null) {
		return modal === null ? done(state) : toModal(state, {kind: 'key', key});
	}

	if (binding.unavailable !== null) {
		return done(flash(state, 'said', `Unavailable: ${binding.unavailable}.`));
	}

	return modal === null ? onVerb(state, binding.verb) : onOwnVerb(state, binding.verb) ?? toModal(state, {kind: 'verb', verb: binding.verb});
};

const helmOf = (state: RootState, {report}: Extract<EffectEvent, {use: 'find-helm'}>): RootState => {
	if (report.kind !== 'ended') {
		return state;
	}

	const {result} = report;
	return {...state, helm: result.ok ? {found: result.value, problem: null} : {found: null, problem: result.problem}};
};

const onEffect = (before: RootState, now: number, owner: string, event: EffectEvent): Next => {
	const state = track({...before, now}, owner, event);
	if (event.use === 'find-helm') {
		return done(helmOf(state, event));
	}

	const following = toScreen(state, owner, {kind: 'effect', event});
	const layerOf = ({screens}: RootState): ScreenState | undefined => screens.find(({id}) => id === owner)?.state;
	// Skip the re-render if a progress event changed nothing.
	const isIdle = event.report.kind === 'step' && following.commands.length === 0 && layerOf(following.state) === layerOf(before);
	return isIdle ? done(before) : following;
};

const start = (state: RootState): Next => andThen(
	done(state, state.ground.world === 'folder'
		? []
		: [{
			kind: 'run', effect: {
				use: 'find-helm', owner: 'root', key: 'helm', mode: 'latest', input: null,
			},
		}]),
	following => toTop(following, {kind: 'opened'}),
);

const openInitialRelease = (state: RootState, {namespace, name, revision}: InitialRelease): Next => obey(state, {
	kind: 'open-release', release: {namespace, name}, row: null, tab: revision === null ? 'decision' : 'history', revision,
});

/** The pure reducer for all UI state. It returns the next state and the commands to run. */
export const update = (before: RootState, message: Message): Next => {
	const state = {...before, now: message.now};
	switch (message.kind) {
		case 'started': {
			const {release = null} = message;
			return release === null ? start(state) : andThen(start(state), started => openInitialRelease(started, release));
		}

		case 'key': {
			return onKey(state, message.key);
		}

		case 'paste': {
			return topModal(state) === null ? done(flash(state, 'said', 'Paste ignored: no text input is open.')) : toModal(state, {kind: 'paste', text: message.text});
		}

		case 'resized': {
			return toTop({...state, size: message.size}, {kind: 'resized'});
		}

		case 'passed': {
			return done(fade(state));
		}

		case 'effect': {
			return onEffect(before, message.now, message.owner, message.event);
		}
	}
};
