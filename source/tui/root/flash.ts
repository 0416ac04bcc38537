import type {FlashTone} from '../state/intent.ts';
import type {RootState} from './state.ts';

const flashDurationMs = 5000;

/** An empty text clears the message. */
export const showFlash = (state: RootState, tone: FlashTone, text: string): RootState => ({
	...state,
	flash: text === '' ? null : {tone, text, at: state.now},
});

/** Errors do not expire; they stay visible until a key is pressed. */
export const clearExpiredFlash = (state: RootState): RootState =>
	state.flash !== null && state.flash.tone !== 'wrong' && state.now - state.flash.at >= flashDurationMs
		? {...state, flash: null}
		: state;
