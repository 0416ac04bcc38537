import {isDeepStrictEqual} from 'node:util';
import type {ShownModel} from './components/shown-model.ts';
import {selectFrame, type FrameSource} from './root/select.ts';
import type {RootState} from './root/state.ts';
import type {Show} from './show.ts';
import type {Size} from './state/size.ts';

type ShownFrame = {readonly frame: ShownModel<FrameSource>; readonly size: Size};

/**
 * Returns a memoized function that derives the redacted frame from the state. Rendering is the main cost of an update,
 * so a state change with no visible effect returns the previous frame object.
 */
export const createFrames = (state: () => RootState, show: Show): (() => ShownFrame) => {
	let seen: RootState | null = null;
	let last: ShownFrame | null = null;
	return () => {
		const current = state();
		if (last === null || current !== seen) {
			seen = current;
			const next: ShownFrame = {frame: show.model(selectFrame(current)), size: current.size};
			last = last !== null && isDeepStrictEqual(last, next) ? last : next;
		}

		return last;
	};
};
