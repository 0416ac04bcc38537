import {words, type Shown} from '../../core/text/shown.ts';
import {fit} from '../../core/text/width.ts';
import type {Tone} from '../theme/tones.ts';
import {blankLine, gap, line, piece, type LineSpec} from './piece.ts';

/** The state diagram and the status transitions of each revision. */
type DrawingModel = {
	readonly drawing: ReadonlyArray<ReadonlyArray<{readonly text: Shown; readonly tone: Tone}>>;
	readonly paths: ReadonlyArray<{readonly revision: Shown; readonly way: Shown; readonly note: Shown}>;
};

export const drawingLines = ({drawing, paths}: DrawingModel): LineSpec[] => [
	line(gap(1), piece(words('Revision states (current state in brackets)'), 'strong')),
	blankLine,
	...drawing.map(row => line(gap(1), ...row.map(({text, tone}) => piece(text, tone)))),
	blankLine,
	line(gap(1), piece(words('Transitions by revision'), 'strong')),
	...paths.map(({revision, way, note}) => line(gap(1), piece(fit(revision, 5, 'right'), 'strong'), gap(2), piece(way), gap(2), piece(note, 'quiet'))),
];
