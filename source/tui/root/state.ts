import {getModal, type ModalState} from '../modals/registry.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import type {Mode, Use} from '../state/effect.ts';
import type {FlashTone} from '../state/intent.ts';
import type {Size} from '../state/size.ts';
import type {Ground, HelmState, Surroundings} from '../state/surroundings.ts';

/** A screen on the stack; reports of effects find it by its id. */
type ScreenLayer = {readonly id: string; readonly state: ScreenState};

/** One line about what just happened. Errors stay until a key is pressed. */
type Flash = {readonly tone: FlashTone; readonly text: string; readonly at: number};

/** An effect that is under way. */
type RunningEffect = {readonly owner: string; readonly key: string; readonly use: Use; readonly mode: Mode};

/** Everything that the terminal UI knows. Screens and modals are stacks: what is open is what is on them. */
export type RootState = {
	readonly screens: readonly [ScreenLayer, ...ScreenLayer[]];
	readonly modals: readonly ModalState[];
	/** Number of the next layer. */
	readonly serial: number;
	readonly ground: Ground;
	readonly size: Size;
	/** Our clock at the last message, milliseconds since the epoch. */
	readonly now: number;
	readonly helm: HelmState;
	readonly flash: Flash | null;
	readonly running: readonly RunningEffect[];
};

/** The state at start. */
export const initialRoot = (ground: Ground, size: Size, now: number): RootState => ({
	screens: [{id: 'screen-0', state: openScreen({kind: 'open-releases'}, ground)}], modals: [], serial: 1, ground, size, now, helm: {found: null, problem: null}, flash: null, running: [],
});

/** The screen on top. */
export const topScreen = ({screens}: RootState): ScreenLayer => screens.at(-1)!;

/** The modal on top; null when none is open. */
export const topModal = ({modals}: RootState): ModalState | null => modals.at(-1) ?? null;

/** Rows that a modal takes at the foot of the screen; one that covers the body takes none. */
export const footRows = (state: RootState): number => {
	const modal = topModal(state);
	return modal === null ? 0 : getModal(modal.kind).footerRows?.(modal, state.size) ?? 0;
};

/** Rows of header, tabs and rule. */
const headRows = (state: RootState): number => getScreen(topScreen(state).state.kind).tabs === undefined ? 2 : 3;

/** Rows of flash and hints. */
const lastRows = 2;

/** Rows of the body: what is left of the terminal, so that a frame is exactly as high. */
export const bodyRows = (state: RootState): number => Math.max(state.size.rows - headRows(state) - lastRows - footRows(state), 1);

/** What a screen may look at beside its own state. */
export const surroundingsOf = (state: RootState): Surroundings => ({
	...state.ground, size: state.size, height: bodyRows(state), now: state.now, helm: state.helm,
});
