import {isDeepStrictEqual} from 'node:util';
import type {SafeModel} from './components/shown-model.ts';
import {selectFrame, type FrameModel} from './root/select.ts';
import type {RootState} from './root/state.ts';
import type {ModelSanitizer} from './show.ts';
import type {TerminalSize} from './state/size.ts';

type SafeFrame = {readonly frame: SafeModel<FrameModel>; readonly size: TerminalSize};

/**
 * Returns a memoized function that derives the redacted frame from the state. Rendering is the main cost of an update,
 * so a state change with no visible effect returns the previous frame object.
 */
export const createFrameSelector = (getState: () => RootState, sanitizer: ModelSanitizer): (() => SafeFrame) => {
	let lastState: RootState | null = null;
	let lastFrame: SafeFrame | null = null;
	return () => {
		const current = getState();
		if (lastFrame === null || current !== lastState) {
			lastState = current;
			const next: SafeFrame = {frame: sanitizer.model(selectFrame(current)), size: current.size};
			lastFrame = lastFrame !== null && isDeepStrictEqual(lastFrame, next) ? lastFrame : next;
		}

		return lastFrame;
	};
};
