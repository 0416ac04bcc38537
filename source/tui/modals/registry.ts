import type {ComponentType} from 'react';
import type {ViewProperties} from '../components/shown-model.ts';
import type {Modal} from '../state/modal.ts';
import {askModal, AskView} from './ask.tsx';
import {filterModal, FilterView} from './filter.tsx';
import {helpModal, HelpView} from './help.tsx';
import {machineModal, MachineView} from './machine.tsx';
import {paletteModal, PaletteView} from './palette.tsx';

const modals = {
	ask: {...askModal, view: AskView},
	filter: {...filterModal, view: FilterView},
	help: {...helpModal, view: HelpView},
	machine: {...machineModal, view: MachineView},
	palette: {...paletteModal, view: PaletteView},
};

type ModalId = keyof typeof modals;
export type ModalState<Id extends ModalId = ModalId> = ReturnType<typeof modals[Id]['open']>;
export type ModalModel<Id extends ModalId = ModalId> = ReturnType<typeof modals[Id]['select']>;
type Input<Id extends ModalId> = Parameters<typeof modals[Id]['open']>[0];
export type OpenModalIntent = {[Id in ModalId]: {readonly kind: Id} & Input<Id>}[ModalId];

type Entry<Id extends ModalId> = Modal<ModalState<Id> & {readonly kind: Id}, ModalModel<Id> & {readonly kind: Id}, Input<Id>> & {
	readonly view: ComponentType<ViewProperties<ModalModel<Id>>>;
};

// This annotation makes the compiler check that each entry's id, state, model and view belong together.
const registry: {readonly [Id in ModalId]: Entry<Id>} = modals;

export const getModal = <Id extends ModalId>(id: Id): Entry<Id> => registry[id];

/** Whether an intent or a model belongs to a modal. */
export const isModal = <T extends {readonly kind: string}>(value: T): value is Extract<T, {readonly kind: ModalId}> => Object.hasOwn(modals, value.kind);
