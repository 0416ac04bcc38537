import {getModal, type ModalState} from '../modals/registry.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import type {EffectMode, EffectName} from '../state/effect.ts';
import type {FlashTone} from '../state/intent.ts';
import type {TerminalSize} from '../state/size.ts';
import type {UiSettings, HelmState, ScreenContext} from '../state/surroundings.ts';

/** A screen on the navigation stack. Effect events are routed to it by `id`. */
type ScreenLayer = {readonly id: string; readonly state: ScreenState};

/** A temporary status message. Errors stay visible until a key is pressed. */
type FlashMessage = {readonly tone: FlashTone; readonly text: string; readonly at: number};

type RunningEffect = {readonly owner: string; readonly key: string; readonly use: EffectName; readonly mode: EffectMode};

/** The complete UI state. `screens` and `modals` are stacks whose last entry is active. */
export type RootState = {
	readonly screens: readonly [ScreenLayer, ...ScreenLayer[]];
	readonly modals: readonly ModalState[];
	/** The counter used for the next screen id. */
	readonly serial: number;
	readonly environment: UiSettings;
	readonly size: TerminalSize;
	/** The local time of the last message, in milliseconds since the epoch. */
	readonly now: number;
	readonly helm: HelmState;
	readonly flash: FlashMessage | null;
	readonly running: readonly RunningEffect[];
};

export const createRootState = (ground: UiSettings, size: TerminalSize, now: number): RootState => ({
	screens: [{id: 'screen-0', state: openScreen({kind: 'open-releases'}, ground)}], modals: [], serial: 1, environment: ground, size, now, helm: {found: null, problem: null}, flash: null, running: [],
});

export const getTopScreen = ({screens}: RootState): ScreenLayer => screens.at(-1)!;

export const getTopModal = ({modals}: RootState): ModalState | null => modals.at(-1) ?? null;

/** Returns the height of a modal docked below the screen, or 0 if there is none. */
export const getFooterHeight = (state: RootState): number => {
	const modal = getTopModal(state);
	return modal === null ? 0 : getModal(modal.kind).footerRows?.(modal, state.size) ?? 0;
};

/** Counts the header line, the tab bar if any, and the horizontal rule. */
const getHeaderHeight = (state: RootState): number => getScreen(getTopScreen(state).state.kind).tabs === undefined ? 2 : 3;

/** One row for the status message and one for the hint bar. */
const statusBarRows = 2;

export const getBodyHeight = (state: RootState): number => Math.max(state.size.rows - getHeaderHeight(state) - statusBarRows - getFooterHeight(state), 1);

export const getScreenContext = (state: RootState): ScreenContext => ({
	...state.environment, size: state.size, height: getBodyHeight(state), now: state.now, helm: state.helm,
});
