import type {Keystroke} from '../keys/keystroke.ts';
import type {Binding, KeyCommand} from '../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from './effect.ts';
import type {ScreenContext, TerminalSize, UiSettings} from './environment.ts';
import type {Intent} from './intent.ts';
import type {LoadState} from './loading.ts';
import type {TonedText} from './model.ts';

/** A modal receives its bound commands, unbound keys and pasted text. */
export type ModalEvent =
	| {readonly kind: 'verb'; readonly verb: KeyCommand}
	| {readonly kind: 'key'; readonly key: Keystroke}
	| {readonly kind: 'paste'; readonly text: string};

/** A modal can also run a command, as if its key had been pressed. */
export type ModalIntent = Intent | {readonly kind: 'verb'; readonly verb: KeyCommand};

/** If `close` is set, the modal is removed before its intents are handled. */
export type ModalUpdate<S> = {readonly state: S; readonly close: boolean; readonly intents: readonly ModalIntent[]};

export const keepModalOpen = <S>(state: S, ...intents: readonly ModalIntent[]): ModalUpdate<S> => ({
	state,
	close: false,
	intents,
});

export const closeModal = <S>(state: S, ...intents: readonly ModalIntent[]): ModalUpdate<S> => ({
	state,
	close: true,
	intents,
});

/** The behavior of a modal as pure functions. The modal registry pairs it with a view. */
export type Modal<State, Model, Input> = {
	/** Creates the initial state from the fields of the intent whose kind is the modal's id. */
	readonly open: (input: Input) => State;
	readonly update: (state: State, event: ModalEvent, height: number, size: TerminalSize) => ModalUpdate<State>;
	readonly select: (state: State, height: number, size: TerminalSize) => Model;
	readonly bindings: readonly Binding[];
	/** Height of a modal that appears below the screen. Without it, the modal covers the screen. */
	readonly footerRows?: (state: State, size: TerminalSize) => number;
};

export type ScreenEvent =
	| {readonly kind: 'opened'}
	| {readonly kind: 'verb'; readonly verb: KeyCommand}
	| {readonly kind: 'effect'; readonly event: EffectEvent}
	| {readonly kind: 'answer'; readonly question: string; readonly texts: readonly string[]}
	| {readonly kind: 'filtered'; readonly text: string}
	| {readonly kind: 'resized'}
	/** `isByAction` means that one of our own actions made the change. */
	| {readonly kind: 'changed'; readonly release: ReleaseName; readonly isByAction?: boolean};

export const isReloadEvent = (event: ScreenEvent): boolean =>
	event.kind === 'opened' || event.kind === 'changed' || (event.kind === 'verb' && event.verb === 'reload');

/** The next state of a screen, with the effects to run and the intents for the root reducer. */
export type ScreenUpdate<S> = {
	readonly state: S;
	readonly effects: readonly EffectRequest[];
	readonly intents: readonly Intent[];
};

export const nextState = <S>(
	state: S,
	effects: readonly EffectRequest[] = [],
	intents: readonly Intent[] = [],
): ScreenUpdate<S> => ({state, effects, intents});

export const withIntents = <S>(state: S, ...intents: readonly Intent[]): ScreenUpdate<S> => ({
	state,
	effects: [],
	intents,
});

export type TabLabel = {readonly digit: string; readonly label: string; readonly current: boolean};

/** A screen's contribution to the header. */
type ScreenHeader = {
	/** Breadcrumbs after the kube context. */
	readonly crumbs: readonly string[];
	readonly title?: TonedText | null;
	/** Whether the release works. */
	readonly verdict?: TonedText | null;
	/** The request whose progress or age the header shows. */
	readonly loading?: LoadState<unknown>;
};

/** The behavior of a screen as pure functions. The screen registry pairs it with a view. */
export type Screen<State, Model, Input> = {
	/** Creates the initial state from the fields of the screen's `open-<id>` intent. */
	readonly open: (input: Input, settings: UiSettings) => State;
	readonly update: (state: State, event: ScreenEvent, context: ScreenContext) => ScreenUpdate<State>;
	/** Returns the data to render. Every string in it is redacted before the view receives it. */
	readonly select: (state: State, context: ScreenContext) => Model;
	readonly bindings: (state: State) => readonly Binding[];
	readonly helpTitle: (state: State) => string;
	readonly header: (state: State, settings: UiSettings) => ScreenHeader;
	readonly tabs?: (state: State) => readonly TabLabel[];
	/** The screen receives `changed` whenever a watch sees this release change. */
	readonly watches?: (state: State) => ReleaseName;
	/** Whether the loaded data is incomplete or ages quickly. A screen that `watches` is then reloaded now and then. */
	readonly needsRefresh?: (state: State) => boolean;
	/** Explains why the user cannot quit while this screen is writing to the cluster. */
	readonly busyReason?: (state: State) => string | null;
	/** Reports on an action in the status line, after the user has left it running. */
	readonly backgroundStatus?: (state: State, now: number) => TonedText;
};

export const getReleaseBreadcrumbs = ({namespace, name}: ReleaseName): readonly string[] =>
	namespace === null ? [name] : [namespace, name];
