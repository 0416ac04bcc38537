import {safeText, safeLiteral, joinSafeText} from '../../shared/safe-text.ts';
import {fitToWidth} from '../../shared/text-layout.ts';
import {createLinesView} from '../components/lines.tsx';
import {renderHeading, piece, line, gap, blankLine} from '../components/span.ts';
import {bind, navigationBindings} from '../keys/table.ts';
import type {TonedText} from '../state/model.ts';
import type {Modal} from '../state/screen.ts';
import {updateScrollingModal} from '../state/scroll.ts';
import {drawStateDiagram, type ReleaseTransitions} from '../state/state-machine.ts';

/** The state diagram with the path of every revision. */
type DiagramModalState = {readonly kind: 'machine'; readonly use: ReleaseTransitions; readonly top: number};

type DiagramModalModel = {
	readonly drawing: ReadonlyArray<readonly TonedText[]>;
	/** The status transitions of each revision, newest first. */
	readonly paths: ReleaseTransitions['paths'];
};

/** The rows used by the diagram and its two headings. */
const diagramRows = 9;

const selectDiagramModal = ({use, top}: DiagramModalState, height: number): DiagramModalModel => {
	const from = Math.min(top, Math.max(use.paths.length - (height - diagramRows), 0));
	return {drawing: drawStateDiagram(use), paths: use.paths.slice(from, from + Math.max(height, 0))};
};

export const stateDiagramModal: Modal<DiagramModalState, DiagramModalModel, Pick<DiagramModalState, 'use'>> = {
	open: ({use}) => ({kind: 'machine', use, top: 0}),
	update: (state, event, height) =>
		updateScrollingModal(state, event, state.use.paths.length, Math.max(height - diagramRows, 1)),
	select: selectDiagramModal,
	bindings: [...navigationBindings, {...bind('back', {hint: true}), keys: ['escape', 'q', 'm']}],
};

export const StateDiagramView = createLinesView<DiagramModalModel>(({drawing, paths}) => [
	renderHeading(safeLiteral('Revision states (current state in brackets)')),
	blankLine,
	...drawing.map(row => line(gap(1), ...row)),
	blankLine,
	renderHeading(safeLiteral('Transitions by revision')),
	...paths.map(({revision, steps, note}) =>
		line(
			gap(1),
			piece(fitToWidth(revision, 5, 'right'), 'strong'),
			piece(safeText`  ${joinSafeText(steps, safeLiteral(' ▸ '))}  `),
			piece(note, 'quiet'),
		),
	),
]);
