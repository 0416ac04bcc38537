import type {Glyphs} from '../theme/glyphs.ts';
import {gap, piece, type TextPiece} from './piece.ts';

/** Renders the three-column gutter of a selectable line. */
export const renderCursor = (isSelected: boolean, {cursor}: Pick<Glyphs, 'cursor'>): TextPiece[] => [gap(1), isSelected ? piece(cursor) : gap(1), gap(1)];
