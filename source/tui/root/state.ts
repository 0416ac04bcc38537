import type {Keystroke} from '../keys/keystroke.ts';
import {bind, type Binding} from '../keys/table.ts';
import {getModal, type ModalState} from '../modals/registry.ts';
import {getScreen, openScreen, type ScreenState} from '../screens/registry.ts';
import {getSelectedRow} from '../screens/releases/rows.ts';
import {getWatchStatus} from '../screens/releases/state.ts';
import {getEffectMode, type EffectEvent, type EffectName, type ReleaseName} from '../state/effect.ts';
import type {HelmState, ScreenContext, TerminalSize, UiSettings} from '../state/environment.ts';
import {type FlashTone, toReleaseName} from '../state/intent.ts';
import {bindPickers} from './pickers.ts';
import {bindReleaseKeys, shareLogsKey} from './release-keys.ts';
import {disableRecordKeys} from './stand-in-keys.ts';

/** A screen on the navigation stack. Effect events are routed to it by `id`. */
export type ScreenLayer = {readonly id: string; readonly state: ScreenState};

/** A temporary status message. Errors stay visible until a key is pressed. */
type FlashMessage = {readonly tone: FlashTone; readonly text: string; readonly at: number};

type RunningEffect = {readonly owner: string; readonly use: EffectName};

/** The complete UI state. `screens` and `modals` are stacks whose last entry is active. */
export type RootState = {
	readonly screens: readonly [ScreenLayer, ...ScreenLayer[]];
	readonly modals: readonly ModalState[];
	/** Screens that the user left while their action ran. They stay until the user returns to them. */
	readonly background: readonly ScreenLayer[];
	readonly isMouseEnabled: boolean;
	/** The counter used for the next screen id. */
	readonly serial: number;
	readonly environment: UiSettings;
	readonly size: TerminalSize;
	/** The local time of the last message, in milliseconds since the epoch. */
	readonly now: number;
	readonly helm: HelmState;
	readonly flash: FlashMessage | null;
	/** The previous key canceled loading, so the same key now quits, even if another read has started. */
	readonly hasCanceled: boolean;
	readonly running: readonly RunningEffect[];
	/** When an effect of the top screen last finished. */
	readonly settledAt: number;
	/** The kube context in which to start again after this UI has closed. */
	readonly nextContext: string | null;
};

export const createRootState = (environment: UiSettings, size: TerminalSize, now: number): RootState => ({
	screens: [{id: 'screen-0', state: openScreen({kind: 'open-releases'}, environment)}],
	modals: [],
	background: [],
	isMouseEnabled: true,
	serial: 1,
	environment,
	size,
	now,
	helm: {found: null, problem: null},
	flash: null,
	hasCanceled: false,
	running: [],
	settledAt: now,
	nextContext: null,
});

export const getTopScreen = ({screens}: RootState): ScreenLayer => screens.at(-1)!;

export const getTopModal = ({modals}: RootState): ModalState | null => modals.at(-1) ?? null;

/** Returns the height of a modal docked below the screen, or 0 if there is none. */
export const getFooterHeight = (state: RootState): number => {
	const modal = getTopModal(state);
	return modal === null ? 0 : (getModal(modal.kind).footerRows?.(modal, state.size) ?? 0);
};

/** Counts the header line, the tab bar if any, and the horizontal rule. */
const getHeaderHeight = (state: RootState): number =>
	getScreen(getTopScreen(state).state.kind).tabs === undefined ? 2 : 3;

/** One row for the status message and one for the hint bar. */
const statusBarRows = 2;

export const getBodyHeight = (state: RootState): number =>
	Math.max(state.size.rows - getHeaderHeight(state) - statusBarRows - getFooterHeight(state), 1);

export const getScreenContext = (state: RootState): ScreenContext => ({
	...state.environment,
	size: state.size,
	height: getBodyHeight(state),
	now: state.now,
});

/** Whether the watches of the release list, which keep all screens current, have lost the cluster. */
export const isOffline = ({screens: [{state: list}]}: RootState): boolean =>
	list.kind === 'releases' && getWatchStatus(list).kind === 'offline';

/** Whether an action is currently changing the cluster. */
export const isWriting = ({running}: RootState): boolean =>
	running.some(effect => getEffectMode(effect) === 'exclusive');

export const listLayers = ({screens, background}: RootState): readonly ScreenLayer[] => [...screens, ...background];

export const getBusyReason = ({state}: ScreenLayer): string | null => getScreen(state.kind).busyReason?.(state) ?? null;

/** The screen of the running action, or else the last one that was left running. */
export const findActionLayer = (state: RootState): ScreenLayer | undefined =>
	listLayers(state).find(({id}) =>
		state.running.some(effect => effect.owner === id && getEffectMode(effect) === 'exclusive'),
	) ?? state.background.at(-1);

/** The release that the top screen is about. */
export function getCurrentRelease(state: RootState): ReleaseName | null {
	const {state: screen} = getTopScreen(state);
	const release = screen.kind === 'releases' ? getSelectedRow(screen) : 'release' in screen ? screen.release : null;
	return release && toReleaseName(release);
}

function getGlobalBindings(state: RootState): readonly Binding[] {
	const isList = state.screens.length === 1;
	const action = findActionLayer(state);
	const busyReason =
		action !== undefined && isWriting(state) ? (getBusyReason(action) ?? 'an action is running') : null;
	const top = getTopScreen(state);
	return [
		...bindReleaseKeys(top.state),
		bind('input'),
		bind('palette', {hint: isList}),
		bind('help', {hint: true}),
		bind('rules'),
		...bindPickers(state.environment, busyReason),
		...(action === undefined || action === top ? [] : [bind('resume')]),
		bind('mouse', {label: state.isMouseEnabled ? 'turn the mouse off, to select text' : 'turn the mouse on'}),
		bind('redraw'),
		bind('suspend'),
		bind('stop', {label: state.running.length === 0 ? 'quit' : 'cancel loading; press again to quit'}),
		{...bind('quit', {hint: isList, unavailable: busyReason}), ...(!isList && {keys: []})},
	];
}

const disableIfReadOnly = (binding: Binding, isReadOnly: boolean): Binding =>
	isReadOnly && binding.danger && binding.unavailable === null
		? {...binding, unavailable: 'this session was started with --read-only'}
		: binding;

const disableIfOffline = (binding: Binding, {backend}: RootState['environment']): Binding =>
	backend === 'folder' && binding.verb === 'server'
		? {...binding, unavailable: 'there is no API server when viewing local files'}
		: binding;

/** Returns the bindings of the top modal or screen, followed by the global bindings. */
export const getActiveBindings = (state: RootState): readonly Binding[] => {
	const modal = getTopModal(state);
	const {state: screen} = getTopScreen(state);
	// Above the release list, q goes back instead of quitting.
	const localBindings =
		modal === null
			? getScreen(screen.kind)
					.bindings(screen)
					.map(binding =>
						binding.verb === 'back' && state.screens.length > 1
							? {...binding, keys: [...binding.keys, 'q']}
							: binding,
					)
			: getModal(modal.kind).bindings;
	// A modal may accept text input, so only non-printing global keys stay active.
	const globalBindings =
		modal === null
			? getGlobalBindings(state)
			: getGlobalBindings(state).filter(({verb}) => ['stop', 'suspend', 'redraw'].includes(verb));
	// Local files are read-only too, but a rollback can still be previewed. The plan itself reports that it cannot run.
	const isReadOnly = state.environment.readOnly && state.environment.backend !== 'folder';
	const verbs = new Set(localBindings.map(({verb}) => verb));
	const bindings = shareLogsKey([...localBindings, ...globalBindings.filter(({verb}) => !verbs.has(verb))]);
	const isStandIn = modal === null && getCurrentRelease(state)?.standIn !== undefined;
	return (isStandIn ? disableRecordKeys(screen, bindings) : bindings).map(binding =>
		disableIfOffline(disableIfReadOnly(binding, isReadOnly), state.environment),
	);
};

/** The release named on the command line, as `NAME` or `NAME@REVISION`. */
export type InitialRelease = ReleaseName & {
	readonly revision: number | null;
	/** Explains why this release was opened for the name of a pod or another resource. */
	readonly notice?: string;
	/** The release was named by its Secret. */
	readonly isRecord?: boolean;
};

/** An event dispatched to the UI store. `now` is the local time in milliseconds since the epoch. */
export type UiMessage =
	| {readonly kind: 'started'; readonly now: number; readonly release?: InitialRelease | null | undefined}
	| {readonly kind: 'key'; readonly key: Keystroke; readonly now: number}
	| {readonly kind: 'paste'; readonly text: string; readonly now: number}
	| {readonly kind: 'resized'; readonly size: TerminalSize; readonly now: number}
	| {readonly kind: 'passed'; readonly now: number}
	| {readonly kind: 'effect'; readonly owner: string; readonly event: EffectEvent; readonly now: number};
