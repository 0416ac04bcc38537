import type {ReactElement} from 'react';
import {Lines} from '../components/lines.tsx';
import {drawingLines} from '../components/machine.ts';
import type {ViewProperties} from '../components/shown-model.ts';
import {bind, moving} from '../keys/binding.ts';
import {drawMachine, pathLines, type MachineUse, type PathLine} from '../state/machine.ts';
import {close, stay, type Modal, type ModalEvent, type ModalOutcome} from '../state/modal.ts';
import type {Toned} from '../state/model.ts';
import {moveTop} from '../state/scroll.ts';

/** The state diagram as a modal, for terminals too narrow to fit it beside the history. */
type MachineState = {readonly kind: 'machine'; readonly use: MachineUse; readonly top: number};

type MachineModel = {
	readonly kind: 'machine';
	readonly drawing: ReadonlyArray<readonly Toned[]>;
	/** The status transitions of each revision, newest first. */
	readonly paths: readonly PathLine[];
};

/** The rows used by the diagram and its two headings. */
const linesAbove = 9;

const selectMachine = ({use, top}: MachineState, height: number): MachineModel => {
	const from = Math.min(top, Math.max(use.paths.length - (height - linesAbove), 0));
	return {
		kind: 'machine',
		drawing: drawMachine(use),
		paths: pathLines(use).slice(from, from + Math.max(height, 0)),
	};
};

const updateMachine = (state: MachineState, event: ModalEvent, height: number): ModalOutcome<MachineState> => {
	if (event.kind !== 'verb') {
		return stay(state);
	}

	return event.verb === 'back' ? close(state) : stay({...state, top: moveTop(state.top, event.verb, state.use.paths.length, Math.max(height - linesAbove, 1)) ?? state.top});
};

export const machineModal: Modal<MachineState, MachineModel, Pick<MachineState, 'use'>> = {
	open: ({use}) => ({kind: 'machine', use, top: 0}),
	update: updateMachine,
	select: selectMachine,
	bindings: [...moving, {...bind('back', {hint: true}), keys: ['escape', 'm']}],
};

export const MachineView = ({model, columns, height}: ViewProperties<MachineModel>): ReactElement => <Lines lines={drawingLines(model)} columns={columns} height={height}/>;
