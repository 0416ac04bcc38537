import {getModal, type ModalState} from '../modals/registry.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import type {Mode, Use} from '../state/effect.ts';
import type {FlashTone} from '../state/intent.ts';
import type {Size} from '../state/size.ts';
import type {Ground, HelmState, Surroundings} from '../state/surroundings.ts';

/** A screen on the navigation stack. Effect events are routed to it by `id`. */
type ScreenLayer = {readonly id: string; readonly state: ScreenState};

/** A temporary status message. Errors stay visible until a key is pressed. */
type Flash = {readonly tone: FlashTone; readonly text: string; readonly at: number};

type RunningEffect = {readonly owner: string; readonly key: string; readonly use: Use; readonly mode: Mode};

/** The complete UI state. `screens` and `modals` are stacks whose last entry is active. */
export type RootState = {
	readonly screens: readonly [ScreenLayer, ...ScreenLayer[]];
	readonly modals: readonly ModalState[];
	/** The counter used for the next screen id. */
	readonly serial: number;
	readonly ground: Ground;
	readonly size: Size;
	/** The local time of the last message, in milliseconds since the epoch. */
	readonly now: number;
	readonly helm: HelmState;
	readonly flash: Flash | null;
	readonly running: readonly RunningEffect[];
};

export const initialRoot = (ground: Ground, size: Size, now: number): RootState => ({
	screens: [{id: 'screen-0', state: openScreen({kind: 'open-releases'}, ground)}], modals: [], serial: 1, ground, size, now, helm: {found: null, problem: null}, flash: null, running: [],
});

export const topScreen = ({screens}: RootState): ScreenLayer => screens.at(-1)!;

export const topModal = ({modals}: RootState): ModalState | null => modals.at(-1) ?? null;

/** Returns the height of a modal docked below the screen, or 0 if there is none. */
export const footRows = (state: RootState): number => {
	const modal = topModal(state);
	return modal === null ? 0 : getModal(modal.kind).footerRows?.(modal, state.size) ?? 0;
};

/** Counts the header line, the tab bar if any, and the horizontal rule. */
const headRows = (state: RootState): number => getScreen(topScreen(state).state.kind).tabs === undefined ? 2 : 3;

/** One row for the status message and one for the hint bar. */
const lastRows = 2;

export const bodyRows = (state: RootState): number => Math.max(state.size.rows - headRows(state) - lastRows - footRows(state), 1);

export const surroundingsOf = (state: RootState): Surroundings => ({
	...state.ground, size: state.size, height: bodyRows(state), now: state.now, helm: state.helm,
});
