/** The screen stack, and the intents by which screens and modals change it. */
import {getModal, isModal} from '../modals/registry.ts';
import {inputQuestion} from '../screens/input/model.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import type {RuntimeCommand} from '../state/effect.ts';
import {allNamespaces} from '../state/environment.ts';
import type {Intent} from '../state/intent.ts';
import type {ScreenEvent, ScreenUpdate} from '../state/screen.ts';
import {chainUpdate, chainUpdates, toUpdate, type RootUpdate} from './chain.ts';
import {showFlash} from './flash.ts';
import {
	findActionLayer,
	getBusyReason,
	getCurrentRelease,
	getScreenContext,
	getTopScreen,
	listLayers,
	type RootState,
	type ScreenLayer,
} from './state.ts';

const replaceScreen = (state: RootState, id: string, screen: ScreenState): RootState => {
	const replace = (layer: ScreenLayer): ScreenLayer => (layer.id === id ? {id, state: screen} : layer);
	const [first, ...rest] = state.screens.map(layer => replace(layer));
	return {...state, screens: [first!, ...rest], background: state.background.map(layer => replace(layer))};
};

/** Stores a screen's new state, schedules its effects and handles its intents. */
const applyScreenUpdate = (
	state: RootState,
	id: string,
	{state: screen, effects, intents}: ScreenUpdate<ScreenState>,
): RootUpdate => {
	const updatedState = replaceScreen(state, id, screen);
	const commands = effects.map((effect): RuntimeCommand => ({kind: 'run', effect: {...effect, owner: id}}));
	// A screen that finishes loading in the background must not cover the one in use.
	const allowed = intents.filter(
		({kind}) => id === getTopScreen(state).id || ['flash', 'stop', 'updated', 'changed'].includes(kind),
	);
	return chainUpdates(toUpdate(updatedState, commands), allowed, (updated, intent) =>
		handleIntent(updated, intent, id),
	);
};

export const sendToScreen = (state: RootState, id: string, event: ScreenEvent): RootUpdate => {
	const layer = listLayers(state).find(candidate => candidate.id === id);
	return layer === undefined
		? toUpdate(state)
		: applyScreenUpdate(state, id, getScreen(layer.state.kind).update(layer.state, event, getScreenContext(state)));
};

export const sendToTopScreen = (state: RootState, event: ScreenEvent): RootUpdate =>
	sendToScreen(state, getTopScreen(state).id, event);

const pushScreen = (state: RootState, screen: ScreenState): RootUpdate => {
	const id = `screen-${state.serial}`;
	return sendToScreen(
		{...state, screens: [...state.screens, {id, state: screen}], modals: [], serial: state.serial + 1},
		id,
		{kind: 'opened'},
	);
};

/** Makes `screens` the stack. Of the screens that leave it, one that is running an action continues in the background. */
export const setScreens = (
	state: RootState,
	screens: readonly ScreenLayer[],
	kind: 'resized' | 'opened' = 'resized',
): RootUpdate => {
	const closed = state.screens.filter(layer => !screens.includes(layer));
	const busy = closed.filter(layer => getBusyReason(layer) !== null);
	const background = [...state.background.filter(layer => !screens.includes(layer)), ...busy];
	return chainUpdate(
		toUpdate(
			{...state, screens: [screens[0]!, ...screens.slice(1)], background, modals: []},
			closed.filter(layer => !busy.includes(layer)).map(({id}) => ({kind: 'stop', owner: id})),
		),
		updated => sendToTopScreen(updated, {kind}),
	);
};

export const showAction = (state: RootState): RootUpdate => {
	const layer = findActionLayer(state);
	if (layer === undefined || layer === getTopScreen(state)) {
		return toUpdate(state);
	}

	const index = state.screens.indexOf(layer);
	return setScreens(state, index === -1 ? [...state.screens, layer] : state.screens.slice(0, index + 1));
};

/** Replaces every screen with a new release list, which discards open plans and marked releases. */
const switchNamespace = (state: RootState, choice: string): RootUpdate => {
	const {location} = state.environment;
	const isAll = choice === allNamespaces;
	const environment = {
		...state.environment,
		location: {...location, allNamespaces: isAll, namespace: isAll ? location.namespace : choice},
	};
	const list = {id: `screen-${state.serial}`, state: openScreen({kind: 'open-releases'}, environment)};
	return setScreens({...state, environment, serial: state.serial + 1}, [list], 'opened');
};

export const openInput = (state: RootState, text: string): RootUpdate =>
	text.trim() === ''
		? toUpdate(state)
		: handleIntent(state, {kind: 'open-input', text, release: getCurrentRelease(state)});

const handleAnswer = (state: RootState, answer: Extract<Intent, {kind: 'answer'}>): RootUpdate => {
	const [choice = ''] = answer.texts;
	if (answer.question === inputQuestion.id) {
		return openInput(state, choice);
	}

	if (answer.question === 'context') {
		return choice === state.environment.location.context
			? toUpdate(state)
			: toUpdate({...state, nextContext: choice}, [{kind: 'quit'}]);
	}

	return answer.question === 'namespace' ? switchNamespace(state, choice) : sendToTopScreen(state, answer);
};

export const handleIntent = (state: RootState, intent: Intent, sender = getTopScreen(state).id): RootUpdate => {
	switch (intent.kind) {
		case 'back': {
			return state.screens.length === 1 ? toUpdate(state) : setScreens(state, state.screens.slice(0, -1));
		}

		case 'flash': {
			return toUpdate(showFlash(state, intent.tone, intent.text));
		}

		case 'copy': {
			return toUpdate(showFlash(state, 'done', intent.notice), [intent]);
		}

		case 'stop': {
			return toUpdate(state, [{kind: 'stop', owner: sender, use: intent.use}]);
		}

		case 'answer': {
			return handleAnswer(state, intent);
		}

		case 'filtered': {
			return sendToTopScreen(state, intent);
		}

		case 'updated': {
			return chainUpdates(toUpdate(state), listLayers(state), (updated, {id, state: screen}) => {
				const watched = getScreen(screen.kind).watches?.(screen);
				const release = intent.releases.find(
					({namespace, name}) => name === watched?.name && namespace === watched.namespace,
				);
				return release === undefined
					? toUpdate(updated)
					: sendToScreen(updated, id, {kind: 'changed', release});
			});
		}

		case 'changed': {
			return chainUpdates(
				toUpdate(state),
				state.screens.filter(({id}) => id !== sender),
				(updated, {id}) =>
					sendToScreen(updated, id, {kind: 'changed', release: intent.release, isByAction: true}),
			);
		}

		default: {
			return isModal(intent)
				? toUpdate({...state, modals: [...state.modals, getModal(intent.kind).open(intent)]})
				: pushScreen(state, openScreen(intent, state.environment));
		}
	}
};
