import type {Glyphs} from '../theme/glyphs.ts';
import {gap, piece, type Piece} from './piece.ts';

/** Renders the three-column gutter of a selectable line. */
export const cursorPieces = (current: boolean, {cursor}: Pick<Glyphs, 'cursor'>): Piece[] => [gap(1), current ? piece(cursor) : gap(1), gap(1)];
