/** Routes a key to the top modal, a global command, the current release or the top screen. */
import type {Keystroke} from '../keys/keystroke.ts';
import {findBinding, type KeyCommand} from '../keys/table.ts';
import {explainUnboundKey} from '../keys/unbound.ts';
import {getModal} from '../modals/registry.ts';
import {inputQuestion} from '../screens/input/model.ts';
import {getScreen} from '../screens/registry.ts';
import type {ModalEvent} from '../state/screen.ts';
import {chainUpdate, chainUpdates, toUpdate, type RootUpdate} from './chain.ts';
import {showFlash} from './flash.ts';
import {handleIntent, sendToTopScreen, setScreens, showAction} from './navigation.ts';
import {openContextPicker, openNamespacePicker} from './pickers.ts';
import {listReleaseCommands} from './release-keys.ts';
import {
	findActionLayer,
	getActiveBindings,
	getBodyHeight,
	getCurrentRelease,
	getTopModal,
	getTopScreen,
	isWriting,
	type RootState,
} from './state.ts';

const stopOrQuit = (state: RootState): RootUpdate => {
	if (isWriting(state)) {
		// Do not open a second prompt while one is already open.
		return getTopModal(state) === null || findActionLayer(state) !== getTopScreen(state)
			? chainUpdate(showAction(state), updated => sendToTopScreen(updated, {kind: 'verb', verb: 'stop'}))
			: toUpdate(state);
	}

	return state.running.length === 0 || state.hasCanceled
		? toUpdate(state, [{kind: 'quit'}])
		: toUpdate(
				showFlash(
					{...state, running: [], hasCanceled: true},
					'said',
					'Loading canceled. Press ctrl-c again to quit.',
				),
				[{kind: 'stop', owner: null}],
			);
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

export const sendToModal = (state: RootState, event: ModalEvent): RootUpdate => {
	const modal = getTopModal(state)!;
	const outcome = getModal(modal.kind).update(modal, event, getBodyHeight(state), state.size);
	const otherModals = state.modals.slice(0, -1);
	const result = toUpdate({...state, modals: outcome.close ? otherModals : [...otherModals, outcome.state]});
	return chainUpdates(result, outcome.intents, (updated, intent) =>
		intent.kind === 'verb' ? handleKeyCommand(updated, intent.verb) : handleIntent(updated, intent),
	);
};

export const handleKeystroke = (previousState: RootState, key: Keystroke): RootUpdate => {
	const binding = findBinding(getActiveBindings(previousState), key.name);
	const state = {...previousState, flash: null, hasCanceled: previousState.hasCanceled && binding?.verb === 'stop'};
	const modal = getTopModal(state);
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
