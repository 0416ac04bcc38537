import {exitCodesByError, getErrorExitCode} from '../../shared/result.ts';
import type {Keystroke} from '../keys/keystroke.ts';
import {findBinding, type KeyCommand} from '../keys/table.ts';
import {explainUnboundKey} from '../keys/unbound.ts';
import {getModal, isModal} from '../modals/registry.ts';
import {inputQuestion} from '../screens/input/model.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import type {EffectEvent, RuntimeCommand} from '../state/effect.ts';
import {allNamespaces} from '../state/environment.ts';
import type {FlashTone, Intent} from '../state/intent.ts';
import type {ModalEvent, ScreenEvent, ScreenUpdate} from '../state/screen.ts';
import {addListedNamespaces, openContextPicker, openNamespacePicker} from './pickers.ts';
import {listReleaseCommands} from './release-keys.ts';
import {
	findActionLayer,
	getActiveBindings,
	getBodyHeight,
	getBusyReason,
	getCurrentRelease,
	getScreenContext,
	getTopModal,
	getTopScreen,
	isOffline,
	isWriting,
	listLayers,
	type InitialRelease,
	type RootState,
	type ScreenLayer,
	type UiMessage,
} from './state.ts';

type RootUpdate = {readonly state: RootState; readonly commands: readonly RuntimeCommand[]};

const toUpdate = (state: RootState, commands: readonly RuntimeCommand[] = []): RootUpdate => ({state, commands});

/** Applies another update to a result and concatenates the commands of both. */
const chainUpdate = ({state, commands}: RootUpdate, step: (state: RootState) => RootUpdate): RootUpdate => {
	const updated = step(state);
	return {state: updated.state, commands: [...commands, ...updated.commands]};
};

/** Chains one update per item, in order. */
const chainUpdates = <T>(
	start: RootUpdate,
	items: readonly T[],
	step: (state: RootState, item: T) => RootUpdate,
): RootUpdate => {
	let result = start;
	for (const item of items) {
		result = chainUpdate(result, state => step(state, item));
	}

	return result;
};

const flashDurationMs = 5000;

/** An empty text clears the message. */
const showFlash = (state: RootState, tone: FlashTone, text: string): RootState => ({
	...state,
	flash: text === '' ? null : {tone, text, at: state.now},
});

/** Errors do not expire; they stay visible until a key is pressed. */
const clearExpiredFlash = (state: RootState): RootState =>
	state.flash !== null && state.flash.tone !== 'wrong' && state.now - state.flash.at >= flashDurationMs
		? {...state, flash: null}
		: state;

function trackRunningEffects(state: RootState, owner: string, {use, report}: EffectEvent): RootState {
	if (report.kind === 'step' || report.kind === 'refused') {
		return state;
	}

	const others = state.running.filter(running => running.owner !== owner || running.use !== use);
	return report.kind === 'started'
		? {...state, running: [...others, {owner, use}]}
		: {...state, running: others, settledAt: owner === getTopScreen(state).id ? state.now : state.settledAt};
}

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

const sendToScreen = (state: RootState, id: string, event: ScreenEvent): RootUpdate => {
	const layer = listLayers(state).find(candidate => candidate.id === id);
	return layer === undefined
		? toUpdate(state)
		: applyScreenUpdate(state, id, getScreen(layer.state.kind).update(layer.state, event, getScreenContext(state)));
};

const sendToTopScreen = (state: RootState, event: ScreenEvent): RootUpdate =>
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
const setScreens = (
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

const showAction = (state: RootState): RootUpdate => {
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

const openInput = (state: RootState, text: string): RootUpdate =>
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

const handleIntent = (state: RootState, intent: Intent, sender = getTopScreen(state).id): RootUpdate => {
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

		case 'verb': {
			return handleKeyCommand(state, intent.verb);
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

const stopOrQuit = (state: RootState): RootUpdate => {
	if (isWriting(state)) {
		// Do not open a second prompt while one is already open.
		return getTopModal(state) === null || findActionLayer(state) !== getTopScreen(state)
			? chainUpdate(showAction(state), updated => sendToTopScreen(updated, {kind: 'verb', verb: 'stop'}))
			: toUpdate(state);
	}

	return state.running.length === 0
		? toUpdate(state, [{kind: 'quit'}])
		: toUpdate(showFlash({...state, running: []}, 'said', 'Loading canceled. Press ctrl-c again to quit.'), [
				{kind: 'stop', owner: null},
			]);
};

/** Returns null if the command is specific to a screen. */
const handleGlobalCommand = (state: RootState, verb: KeyCommand): RootUpdate | null => {
	switch (verb) {
		case 'help': {
			const {state: screen} = getTopScreen(state);
			return handleIntent(state, {
				kind: 'help',
				title: getScreen(screen.kind).helpTitle(screen),
				bindings: getActiveBindings(state),
			});
		}

		case 'palette': {
			const commands = getActiveBindings(state).filter(
				binding => binding.group !== 'move' && binding.verb !== 'palette',
			);
			return handleIntent(state, {kind: 'palette', bindings: commands});
		}

		case 'actions': {
			const actions = getActiveBindings(state).filter(
				({group, verb: other, unavailable}) => group === 'act' && other !== 'actions' && unavailable === null,
			);
			return handleIntent(state, {kind: 'palette', bindings: actions});
		}

		case 'input': {
			return handleIntent(state, {kind: 'ask', question: inputQuestion});
		}

		case 'resume': {
			return showAction(state);
		}

		case 'mouse': {
			const text = state.isMouseEnabled ? 'Mouse off: the terminal selects text.' : 'Mouse on.';
			return toUpdate(showFlash({...state, isMouseEnabled: !state.isMouseEnabled}, 'said', text));
		}

		case 'rules': {
			return handleIntent(state, {kind: 'open-rules'});
		}

		case 'namespace': {
			const {state: list} = state.screens[0];
			const rows = list.kind === 'releases' ? (list.releases.value?.rows ?? []) : [];
			const known = rows.flatMap(({namespace}) => namespace ?? []);
			return {
				...handleIntent(state, openNamespacePicker(state.environment, known)),
				commands: [{kind: 'run', effect: {use: 'list-namespaces', owner: 'root', input: null}}],
			};
		}

		case 'context': {
			return handleIntent(state, openContextPicker(state.environment));
		}

		case 'stop': {
			return stopOrQuit(state);
		}

		case 'redraw':
		case 'suspend':
		case 'quit': {
			return toUpdate(state, [{kind: verb}]);
		}

		default: {
			return null;
		}
	}
};

/** Passes a key to the release that the top screen is about. Returns null if that screen has its own use for it. */
function handleReleaseKey(state: RootState, verb: KeyCommand): RootUpdate | null {
	const {state: top} = getTopScreen(state);
	const release = getCurrentRelease(state);
	if (release === null || !listReleaseCommands(top).includes(verb)) {
		return null;
	}

	if (
		getScreen(top.kind)
			.bindings(top)
			.some(binding => binding.verb === verb)
	) {
		return null;
	}

	if (verb === 'logs') {
		return handleIntent(state, {kind: 'open-logs', release});
	}

	const index = state.screens.findLastIndex(
		({state: screen}) =>
			screen.kind === 'release' &&
			screen.release.name === release.name &&
			screen.release.namespace === release.namespace,
	);
	const opened =
		index === -1
			? handleIntent(state, {kind: 'open-release', release})
			: setScreens(state, state.screens.slice(0, index + 1));
	return chainUpdate(opened, updated => sendToTopScreen(updated, {kind: 'verb', verb}));
}

const handleKeyCommand = (state: RootState, verb: KeyCommand): RootUpdate =>
	handleGlobalCommand(state, verb) ?? handleReleaseKey(state, verb) ?? sendToTopScreen(state, {kind: 'verb', verb});

const sendToModal = (state: RootState, event: ModalEvent): RootUpdate => {
	const modal = getTopModal(state)!;
	const outcome = getModal(modal.kind).update(modal, event, getBodyHeight(state), state.size);
	const otherModals = state.modals.slice(0, -1);
	const result = toUpdate({...state, modals: outcome.close ? otherModals : [...otherModals, outcome.state]});
	return chainUpdates(result, outcome.intents, handleIntent);
};

const handleKeystroke = (previousState: RootState, key: Keystroke): RootUpdate => {
	const state = {...previousState, flash: null};
	const modal = getTopModal(state);
	const binding = findBinding(getActiveBindings(state), key.name);
	if (binding === null) {
		return modal === null
			? toUpdate(showFlash(state, 'said', explainUnboundKey(key.name)))
			: sendToModal(state, {kind: 'key', key});
	}

	if (binding.unavailable !== null) {
		return toUpdate(showFlash(state, 'said', `Unavailable: ${binding.unavailable}.`));
	}

	return modal === null
		? handleKeyCommand(state, binding.verb)
		: (handleGlobalCommand(state, binding.verb) ?? sendToModal(state, {kind: 'verb', verb: binding.verb}));
};

const storeHelmLookup = (state: RootState, {report}: Extract<EffectEvent, {use: 'find-helm'}>): RootState => {
	if (report.kind !== 'ended') {
		return state;
	}

	const {result} = report;
	return {...state, helm: result.ok ? {found: result.value, problem: null} : {found: null, problem: result.problem}};
};

const reloadScreen = (state: RootState, {id, state: screen}: RootState['screens'][number]): RootUpdate => {
	const release = getScreen(screen.kind).watches?.(screen);
	return release === undefined ? toUpdate(state) : sendToScreen(state, id, {kind: 'changed', release});
};

const failedReadRetryMs = 5000;
const incompleteReadRetryMs = 30_000;

/** A watch reports only changes, so nothing else would repeat a read that was throttled or denied. */
const retryFailedReads = (state: RootState): RootUpdate => {
	const top = getTopScreen(state);
	const {header, needsRefresh} = getScreen(top.state.kind);
	const {busy = false, problem = null} = header(top.state, state.environment).loading ?? {};
	const waitedMs = state.now - state.settledAt;
	const isDue =
		problem !== null && getErrorExitCode(problem) === exitCodesByError.unreachable
			? waitedMs >= failedReadRetryMs
			: waitedMs >= incompleteReadRetryMs &&
				(problem?.code === 'forbidden' || needsRefresh?.(top.state) === true);
	return isDue && !busy && state.environment.backend === 'cluster' ? reloadScreen(state, top) : toUpdate(state);
};

const handleEffectEvent = (previousState: RootState, now: number, owner: string, event: EffectEvent): RootUpdate => {
	const state = trackRunningEffects({...previousState, now}, owner, event);
	if (event.use === 'find-helm') {
		return toUpdate(storeHelmLookup(state, event));
	}

	if (event.use === 'list-namespaces') {
		return toUpdate({...state, modals: state.modals.map(modal => addListedNamespaces(modal, event.report))});
	}

	// The list shows the diagnosis of an open release too.
	const receivers = event.use === 'triage-release' ? [state.screens[0].id, owner] : [owner];
	const updated = chainUpdates(toUpdate(state), receivers, (current, id) =>
		sendToScreen(current, id, {kind: 'effect', event}),
	);
	if (isOffline(previousState) && !isOffline(updated.state)) {
		return chainUpdates(updated, updated.state.screens, reloadScreen);
	}

	const findOwnerState = (root: RootState): ScreenState | undefined =>
		listLayers(root).find(({id}) => id === owner)?.state;
	// Skip the re-render if a progress event changed nothing.
	const isUnchanged =
		event.report.kind === 'step' &&
		updated.commands.length === 0 &&
		findOwnerState(updated.state) === findOwnerState(previousState);
	return isUnchanged ? toUpdate(previousState) : updated;
};

const start = (state: RootState): RootUpdate =>
	chainUpdate(
		toUpdate(
			state,
			state.environment.backend === 'folder'
				? []
				: [{kind: 'run', effect: {use: 'find-helm', owner: 'root', input: null}}],
		),
		updated => sendToTopScreen(updated, {kind: 'opened'}),
	);

const openInitialRelease = (
	state: RootState,
	{namespace, name, revision, notice, isRecord}: InitialRelease,
): RootUpdate =>
	handleIntent(notice === undefined ? state : showFlash(state, 'said', notice), {
		kind: 'open-release',
		release: {namespace, name},
		tab: isRecord === true ? 'record' : revision === null ? 'decision' : 'history',
		revision,
	});

/** The pure reducer for all UI state. It returns the next state and the commands to run. */
export const updateRoot = (previousState: RootState, message: UiMessage): RootUpdate => {
	const state = {...previousState, now: message.now};
	switch (message.kind) {
		case 'started': {
			const {release = null} = message;
			return release === null
				? start(state)
				: chainUpdate(start(state), started => openInitialRelease(started, release));
		}

		case 'key': {
			// Keys typed after a switch were meant for the next context.
			return state.nextContext === null ? handleKeystroke(state, message.key) : toUpdate(state);
		}

		case 'paste': {
			const modal = getTopModal(state);
			return modal === null || (modal.kind === 'ask' && modal.question.id === inputQuestion.id)
				? openInput({...state, flash: null}, message.text)
				: sendToModal(state, {kind: 'paste', text: message.text});
		}

		case 'resized': {
			return sendToTopScreen({...state, size: message.size}, {kind: 'resized'});
		}

		case 'passed': {
			return retryFailedReads(clearExpiredFlash(state));
		}

		case 'effect': {
			return handleEffectEvent(previousState, message.now, message.owner, message.event);
		}
	}
};
