import type {Binding} from '../keys/binding.ts';
import type {Keystroke} from '../keys/keystroke.ts';
import type {KeyCommand} from '../keys/table.ts';
import type {Intent} from './intent.ts';
import type {TerminalSize} from './size.ts';

/** A modal receives its bound commands, unbound keys and pasted text. */
export type ModalEvent =
	| {readonly kind: 'verb'; readonly verb: KeyCommand}
	| {readonly kind: 'key'; readonly key: Keystroke}
	| {readonly kind: 'paste'; readonly text: string};

/** If `close` is set, the modal is removed before its intents are handled. */
export type ModalUpdate<S> = {readonly state: S; readonly close: boolean; readonly intents: readonly Intent[]};

export const keepModalOpen = <S>(state: S, ...intents: readonly Intent[]): ModalUpdate<S> => ({state, close: false, intents});

export const closeModal = <S>(state: S, ...intents: readonly Intent[]): ModalUpdate<S> => ({state, close: true, intents});

/** The behavior of a modal as pure functions. The modal registry pairs it with a view. */
export type Modal<State, Model, Input> = {
	/** Creates the initial state from the fields of the intent whose kind is the modal's id. */
	readonly open: (input: Input) => State;
	readonly update: (state: State, event: ModalEvent, height: number) => ModalUpdate<State>;
	readonly select: (state: State, height: number) => Model;
	readonly bindings: readonly Binding[];
	/** Height of a modal that appears below the screen. Without it, the modal covers the screen. */
	readonly footerRows?: (state: State, size: TerminalSize) => number;
};
