import {pickerModal, PickerView} from './picker.tsx';
import type {ComponentType} from 'react';
import type {ViewProperties} from '../components/span.ts';
import type {Modal} from '../state/screen.ts';
import {adoptModal} from './adopt.ts';
import {promptModal, PromptView} from './ask.tsx';
import {filterModal, FilterView} from './filter.tsx';
import {FormView} from './form.tsx';
import {helpModal, HelpView} from './help.tsx';
import {stateDiagramModal, StateDiagramView} from './machine.tsx';
import {optionsModal} from './options.ts';
import {paletteModal, PaletteView} from './palette.tsx';

const modals = {
	adopt: {...adoptModal, view: FormView},
	ask: {...promptModal, view: PromptView},
	filter: {...filterModal, view: FilterView},
	help: {...helpModal, view: HelpView},
	machine: {...stateDiagramModal, view: StateDiagramView},
	options: {...optionsModal, view: FormView},
	palette: {...paletteModal, view: PaletteView},
	picker: {...pickerModal, view: PickerView},
};

type ModalId = keyof typeof modals;
export type ModalState<Id extends ModalId = ModalId> = ReturnType<(typeof modals)[Id]['open']>;
export type ModalModel<Id extends ModalId = ModalId> = ReturnType<(typeof modals)[Id]['select']>;
type ModalInput<Id extends ModalId> = Parameters<(typeof modals)[Id]['open']>[0];
export type OpenModalIntent = {[Id in ModalId]: {readonly kind: Id} & ModalInput<Id>}[ModalId];

type ModalEntry<Id extends ModalId> = Modal<ModalState<Id> & {readonly kind: Id}, ModalModel<Id>, ModalInput<Id>> & {
	readonly view: ComponentType<ViewProperties<ModalModel<Id>>>;
};

// This annotation makes the compiler check that each entry's id, state, model and view belong together.
const modalRegistry: {readonly [Id in ModalId]: ModalEntry<Id>} = modals;

export const getModal = <Id extends ModalId>(id: Id): ModalEntry<Id> => modalRegistry[id];

/** Whether an intent or a model belongs to a modal. */
export const isModal = <T extends {readonly kind: string}>(value: T): value is Extract<T, {readonly kind: ModalId}> =>
	Object.hasOwn(modals, value.kind);
