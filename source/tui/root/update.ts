import {inputQuestion} from '../screens/input/model.ts';
import {chainUpdate, toUpdate, type RootUpdate} from './chain.ts';
import {handleEffectEvent, retryFailedReads} from './effect-events.ts';
import {clearExpiredFlash, showFlash} from './flash.ts';
import {handleKeystroke, sendToModal} from './keys.ts';
import {handleIntent, openInput, sendToTopScreen} from './navigation.ts';
import {getTopModal, type InitialRelease, type RootState, type UiMessage} from './state.ts';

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

const openInitialRelease = (state: RootState, {revision, notice, isRecord, ...release}: InitialRelease): RootUpdate =>
	handleIntent(notice === undefined ? state : showFlash(state, 'said', notice), {
		kind: 'open-release',
		release,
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
