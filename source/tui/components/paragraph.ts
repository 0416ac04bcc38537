import type {SafeText} from '../../core/text/shown.ts';
import {wrapText} from '../../core/text/wrap.ts';
import type {Tone} from '../theme/tones.ts';
import {gap, piece, type LineSpec} from './piece.ts';

/** Wraps and indents text. `hanging` is the indent of continuation lines. */
export const renderParagraph = (text: SafeText, columns: number, {indent = 1, hanging = indent, tone = 'plain'}: {readonly indent?: number; readonly hanging?: number; readonly tone?: Tone} = {}): LineSpec[] =>
	wrapText(text, Math.max(columns - Math.max(indent, hanging) - 1, 8)).map((part, index) => ({pieces: [gap(index === 0 ? indent : hanging), piece(part, tone)]}));
