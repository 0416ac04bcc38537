import {safeLiteral, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth, wrapText} from '../../shared/text-layout.ts';
import {gap, measurePieces, piece, type TextPiece} from './span.ts';

/** The whole words at the start of a text that fit the width. */
function takeLeadingWords(text: SafeText, columns: number): SafeText {
	const [first = safeLiteral('')] = wrapText(text, columns);
	return text.startsWith(`${first} `) && getDisplayWidth(first) <= columns ? first : safeLiteral('');
}

/** Joins pieces with spaces and wraps them. A piece that fits on one line is never split. */
export function wrapPieces(parts: readonly TextPiece[], availableColumns: number): TextPiece[][] {
	const columns = Math.max(availableColumns, 8);
	const lines: TextPiece[][] = [];
	for (const part of parts.filter(({text}) => text !== '')) {
		const last = lines.at(-1);
		const room = last === undefined ? 0 : columns - measurePieces(last) - 1;
		const width = getDisplayWidth(part.text);
		if (last !== undefined && width <= room) {
			last.push(gap(1), part);
			continue;
		}

		const start = width > columns && room > 0 ? takeLeadingWords(part.text, room) : safeLiteral('');
		if (start !== '') {
			last!.push(gap(1), piece(start, part.tone));
		}

		const rest = start === '' ? part.text : sliceSafeText(part.text, start.length + 1);
		lines.push(...wrapText(rest, columns).map(text => [piece(text, part.tone)]));
	}

	return lines;
}
