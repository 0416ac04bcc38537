import type {ReactElement} from 'react';
import {Lines} from '../components/lines.tsx';
import {drawingLines} from '../components/machine.ts';
import type {ViewProperties} from '../components/shown-model.ts';
import {bind, moving} from '../keys/binding.ts';
import {drawMachine, type MachineUse, type PathLine, pathLines} from '../state/machine.ts';
import {close, type Modal, type ModalEvent, type ModalOutcome, stay} from '../state/modal.ts';
import type {Toned} from '../state/model.ts';
import {moveTop} from '../state/scroll.ts';

/** The state machine drawn, where the history has no room for it. */
type MachineState = {readonly kind: 'machine'; readonly use: MachineUse; readonly top: number};

type MachineModel = {
	readonly kind: 'machine';
	readonly drawing: ReadonlyArray<readonly Toned[]>;
	/** How each revision went, newest first. */
	readonly paths: readonly PathLine[];
};

/** Lines above the paths: a title, the drawing, and the paths' own title. */
const linesAbove = 9;

/** The drawing as it is drawn. */
const selectMachine = ({use, top}: MachineState, height: number): MachineModel => {
	const from = Math.min(top, Math.max(use.paths.length - (height - linesAbove), 0));
	return {
		kind: 'machine',
		drawing: drawMachine(use),
		paths: pathLines(use).slice(from, from + Math.max(height, 0)),
	};
};

/** Scrolls the ways of the revisions, or closes the drawing. */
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

/** Helm's states and the way of this release through them. */
export const MachineView = ({model, columns, height}: ViewProperties<MachineModel>): ReactElement => <Lines lines={drawingLines(model)} columns={columns} height={height}/>;
