import type {ReactElement} from 'react';
import {Lines} from '../components/lines.tsx';
import type {ViewProperties} from '../components/span.ts';
import {renderStateDiagram} from '../components/state-machine.ts';
import {bind, navigationBindings} from '../keys/table.ts';
import type {TonedText} from '../state/model.ts';
import {closeModal, keepModalOpen, type Modal, type ModalEvent, type ModalUpdate} from '../state/screen.ts';
import {moveScrollTop} from '../state/scroll.ts';
import {
	drawStateDiagram,
	formatTransitions,
	type ReleaseTransitions,
	type TransitionLine,
} from '../state/state-machine.ts';

/** The state diagram with the path of every revision. */
type DiagramModalState = {readonly kind: 'machine'; readonly use: ReleaseTransitions; readonly top: number};

type DiagramModalModel = {
	readonly kind: 'machine';
	readonly drawing: ReadonlyArray<readonly TonedText[]>;
	/** The status transitions of each revision, newest first. */
	readonly paths: readonly TransitionLine[];
};

/** The rows used by the diagram and its two headings. */
const diagramRows = 9;

const selectDiagramModal = ({use, top}: DiagramModalState, height: number): DiagramModalModel => {
	const from = Math.min(top, Math.max(use.paths.length - (height - diagramRows), 0));
	return {
		kind: 'machine',
		drawing: drawStateDiagram(use),
		paths: formatTransitions(use).slice(from, from + Math.max(height, 0)),
	};
};

const updateDiagramModal = (
	state: DiagramModalState,
	event: ModalEvent,
	height: number,
): ModalUpdate<DiagramModalState> => {
	if (event.kind !== 'verb') {
		return keepModalOpen(state);
	}

	return event.verb === 'back'
		? closeModal(state)
		: keepModalOpen({
				...state,
				top:
					moveScrollTop(state.top, event.verb, state.use.paths.length, Math.max(height - diagramRows, 1)) ??
					state.top,
			});
};

export const stateDiagramModal: Modal<DiagramModalState, DiagramModalModel, Pick<DiagramModalState, 'use'>> = {
	open: ({use}) => ({kind: 'machine', use, top: 0}),
	update: updateDiagramModal,
	select: selectDiagramModal,
	bindings: [...navigationBindings, {...bind('back', {hint: true}), keys: ['escape', 'q', 'm']}],
};

export const StateDiagramView = ({model, columns, height}: ViewProperties<DiagramModalModel>): ReactElement => (
	<Lines lines={renderStateDiagram(model)} columns={columns} height={height} />
);
