import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth} from '../../shared/text-layout.ts';
import type {Tone} from '../state/model.ts';
import {blankLine, gap, line, piece, type LineSpec} from './span.ts';

/** The state diagram and the status transitions of each revision. */
type StateDiagramModel = {
	readonly drawing: ReadonlyArray<ReadonlyArray<{readonly text: SafeText; readonly tone: Tone}>>;
	readonly paths: ReadonlyArray<{
		readonly revision: SafeText;
		readonly transitions: SafeText;
		readonly note: SafeText;
	}>;
};

export const renderDrawing = (drawing: StateDiagramModel['drawing']): LineSpec[] =>
	drawing.map(row => line(gap(1), ...row));

export const renderStateDiagram = ({drawing, paths}: StateDiagramModel): LineSpec[] => [
	line(gap(1), piece(safeLiteral('Revision states (current state in brackets)'), 'strong')),
	blankLine,
	...renderDrawing(drawing),
	blankLine,
	line(gap(1), piece(safeLiteral('Transitions by revision'), 'strong')),
	...paths.map(({revision, transitions, note}) =>
		line(
			gap(1),
			piece(fitToWidth(revision, 5, 'right'), 'strong'),
			gap(2),
			piece(transitions),
			gap(2),
			piece(note, 'quiet'),
		),
	),
];
