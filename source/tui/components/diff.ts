import {layOutDiff, layOutPlainLine, type DiffSpan} from '../../shared/diff/layout.ts';
import {diffLineTones, type DiffRow} from '../state/text-pane.ts';
import {gap, piece, type LineSpec, type SafeModel, type TextPiece} from './span.ts';
import {highlightYaml} from './yaml.ts';

const toPiece = ({text, style, isHighlighted}: DiffSpan): TextPiece =>
	piece(text, isHighlighted ? (style === 'before' ? 'removedWord' : 'addedWord') : diffLineTones[style]);

/** Returns the screen rows of one line of a diff. `isYaml` colors the syntax of unchanged lines. */
export const renderDiffRow = (
	{text, tone, diff}: SafeModel<DiffRow>,
	columns: number,
	isYaml = false,
): ReadonlyArray<readonly TextPiece[]> =>
	diff === undefined
		? layOutPlainLine(text, columns).map(spans => spans.map(span => piece(span.text, tone)))
		: layOutDiff(diff, columns).map(spans =>
				spans.flatMap(span =>
					isYaml && diff.kind === 'line' && span.style === 'plain'
						? highlightYaml(diff.after ?? span.text, [span.text])[0]!
						: toPiece(span),
				),
			);

/** Draws a diff that has no cursor, such as a preview, with a margin of one column. */
export const renderDiffRows = (rows: ReadonlyArray<SafeModel<DiffRow>>, columns: number): LineSpec[] =>
	rows.flatMap(row => renderDiffRow(row, columns - 2)).map(pieces => ({pieces: [gap(1), ...pieces]}));
